package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOnlyAFallFromAnOverstatedWaitRestsOnAnError(t *testing.T) {
	const hour = 3600
	for name, c := range map[string]struct {
		match                    string
		recorded, replay, change float64 // p95 waits in hours
		want                     bool
	}{
		"a replay that waits too long":  {"poor", 6, 18, 6, true},
		"a wait far below the log's":    {"fair", 4, 5.5, 0, false},
		"a good match":                  {"good", 17, 18, 6, false},
		"a replay that waits too short": {"poor", 40, 18, 6, false},
		"a longer wait":                 {"poor", 6, 18, 30, false},
		"about the same wait":           {"poor", 6, 18, 17.5, false},
	} {
		e := &Effect{Before: EffectSide{P95WaitSeconds: new(c.replay * hour)}, After: EffectSide{P95WaitSeconds: new(c.change * hour)}}
		check := &metrics.LogCheck{Match: c.match, P95: &metrics.WaitPair{RecordedSeconds: c.recorded * hour, ReplaySeconds: c.replay * hour}}
		if got := e.gainRestsOnError(check); got != c.want {
			t.Errorf("%s: the gain rests on an error = %t, want %t", name, got, c.want)
		}
	}
}

func TestAWhatIfBeginsWithTheDelayIfOnlyThatMoves(t *testing.T) {
	for _, c := range []struct {
		wait, delay float64
		want        string
	}{{3600, 1200, "work delay"}, {7200, 1200, "p95 wait"}, {3600, 600, "p95 wait"}} {
		e := effectOnTeams(nil, nil)
		e.Before.P95WaitSeconds, e.Before.WorkDelaySeconds = new(3600.0), new(600.0)
		e.After.P95WaitSeconds, e.After.WorkDelaySeconds = &c.wait, &c.delay
		if got, _ := e.figures(false); !strings.Contains(got, c.want) {
			t.Errorf("with a wait of %gs and a delay of %gs, the headline begins with %q, want the %s", c.wait, c.delay, got, c.want)
		}
	}
}
