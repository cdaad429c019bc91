package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheWaitOfAGrowingQueueIsALowerBound(t *testing.T) {
	overload, backlog := &metrics.GrowingQueue{Load: 1.1}, &metrics.GrowingQueue{Backlog: 0.1}
	for _, c := range []struct {
		name    string
		growing *metrics.GrowingQueue
		hours   float64 // 10 today
		want    bool
	}{
		{"the cluster keeps up", nil, 20, false},
		{"an overload", overload, 20, true},
		{"a milder overload", overload, 5, true},
		{"an overload of few jobs", overload, 10, false},
		{"a backlog", backlog, 20, true},
		{"a backlog beside a shorter wait", backlog, 5, false},
	} {
		today := measuredAs("gang", 0, map[string]float64{tailWait: 10 * 3600})
		whatIf := measuredAs("gang", 0, map[string]float64{tailWait: c.hours * 3600})
		whatIf.Runs[0].Setup = &metrics.Setup{GrowingQueue: c.growing}
		if got := NewEffect("more", &today, &whatIf).waitIsLowerBound(); got != c.want {
			t.Errorf("%s: lower bound = %v, want %v", c.name, got, c.want)
		}
	}
}

// The recorded waits correct the replay of today's queue, and say nothing about one that grows.
func TestTheExpectedWaitOfAGrowingQueueIsALowerBound(t *testing.T) {
	today := measuredAs("gang", 0, map[string]float64{tailWait: 10 * 3600})
	whatIf := measuredAs("gang", 0, map[string]float64{tailWait: 20 * 3600})
	whatIf.Runs[0].Setup = &metrics.Setup{GrowingQueue: &metrics.GrowingQueue{Load: 1.1}}

	effect := NewEffect("more", &today, &whatIf)
	effect.Before.ExpectedWait, effect.After.ExpectedWait = &WaitRange{7 * 3600, 8 * 3600}, &WaitRange{16 * 3600, 18 * 3600}
	if !effect.waitIsLowerBound() {
		t.Error("lower bound = false, want true")
	}
}

func TestASlideKeepsWhyAWaitIsALowerBound(t *testing.T) {
	for growing, want := range map[*metrics.GrowingQueue]int{{Load: 1.1}: 1, nil: 0} {
		today := measuredAs("gang", 0, map[string]float64{tailWait: 10 * 3600})
		whatIf := measuredAs("gang", 0, map[string]float64{tailWait: 20 * 3600})
		whatIf.Runs[0].Setup = &metrics.Setup{GrowingQueue: growing}

		var b answer.Brief
		NewEffect("more", &today, &whatIf).AddTo(&b)
		if len(answer.Only(b.EffectSentences, answer.Reservation)) != want {
			t.Errorf("with %+v: reservations = %v, want %d", growing, answer.Only(b.EffectSentences, answer.Reservation), want)
		}
	}
}

func TestTheMatchOfAWhatIfQuotesTodaysRow(t *testing.T) {
	today := measuredAs("gang", 0, map[string]float64{tailWait: 100})
	whatIf := measuredAs("gang", 0, map[string]float64{tailWait: 900})
	for scheduler, want := range map[string]float64{"": 100, "Slurm": 120} {
		b := answer.Brief{Check: &metrics.LogCheck{Scheduler: scheduler, P95: &metrics.WaitPair{ReplaySeconds: 120}}}
		NewEffect("more", &today, &whatIf).addToRuns(&b)
		if got := b.Check.P95.ReplaySeconds; got != want {
			t.Errorf("a check under %q: the replay's wait is %gs, want %gs", scheduler, got, want)
		}
	}
}
