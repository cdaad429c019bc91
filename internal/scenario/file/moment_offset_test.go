package file

import (
	"testing"
	"time"
)

func TestADateWithAnOffsetIsOneInstantInEveryZone(t *testing.T) {
	east := time.FixedZone("east", 2*3600)
	for text, want := range map[string][2]time.Duration{ // since midnight in UTC, and since midnight in the east
		"2026-09-17T09:00":          {9 * time.Hour, 9 * time.Hour},
		"2026-09-17T09:00:00-07:00": {16 * time.Hour, 18 * time.Hour},
		"2026-09-17T09:00-07:00":    {16 * time.Hour, 18 * time.Hour},
		"2026-09-17T09:00:00Z":      {9 * time.Hour, 11 * time.Hour},
	} {
		var m, again Moment
		if err := m.FromText(text); err != nil {
			t.Fatal(err)
		}
		if err := again.FromText(m.String()); err != nil || again != m {
			t.Errorf("%s is written as %s, which is read as %s (%v)", text, m, again, err)
		}
		for i, zone := range []*time.Location{time.UTC, east} {
			if got := time.Duration(m.Since(time.Date(2026, 9, 17, 0, 0, 0, 0, zone))); got != want[i] {
				t.Errorf("%s is %v after midnight in %s, want %v", text, got, zone, want[i])
			}
		}
	}
}
