package plots

import (
	"testing"
	"time"
)

func TestWeeksHaveTheDatesOfTheirFirstDays(t *testing.T) {
	axis := weekAxis(13, time.Date(2026, 9, 30, 21, 0, 0, 0, time.UTC))
	if first, last := axis.Format(1), axis.Format(13); first != "2026-07-01" || last != "2026-09-23" {
		t.Errorf("the weeks begin from %s to %s, want 2026-07-01 to 2026-09-23", first, last)
	}
	if undated := weekAxis(13, time.Time{}); undated.Format != nil {
		t.Error("the weeks of a log without dates have lost their numbers")
	}
}
