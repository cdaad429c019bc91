package demand

import (
	"testing"
	"time"
)

func TestExcessCountsStartsAndNoRoundedTimes(t *testing.T) {
	const hour = int64(time.Hour)
	steps := Hold(nil, 0, 10*hour, 8)
	steps = Hold(steps, 2*hour, 4*hour, 4)
	steps = Hold(steps, 10*hour-int64(time.Second), hour, 8) // the log has rounded its start

	got := ExcessOf(steps, 8)
	if got.LastStart != 2*hour || got.End != 6*hour || got.Peak != 16 {
		t.Errorf("excess = %+v, want the last start at 2h, the end at 6h and a peak of 16", got)
	}
	if within := ExcessOf(steps, 16); within.Above != 0 || within.End != 0 || within.All != got.All {
		t.Errorf("excess under the peak = %+v, want none", within)
	}
}
