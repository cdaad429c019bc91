package gate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// Priority covers the jobs that have one priority in the log. Its fields are those of Queue.
type Priority struct {
	Value  int32   `json:"priority"`
	Wait   Measure `json:"mean_wait_seconds"`
	Delay  Measure `json:"job_delay_seconds"`
	Harmed bool    `json:"harmed,omitempty"`
}

// A loser is a queue or priority that fares worse without losing a job.
type loser struct {
	name                   string
	wait, delay, workDelay Measure
	fails                  bool
}

// losers returns the worst first.
func (o *Outcome) losers() (all []loser) {
	for _, q := range o.Queues {
		name := q.Name
		if q.Violated {
			name = "the protected queue " + name
		}
		if q.Lost == 0 && (q.Trend == Worsened || q.Violated) {
			all = append(all, loser{name, q.Wait, q.Delay, q.WorkDelay, q.Harmed || q.Violated})
		}
	}
	for _, p := range o.Priorities {
		if p.Delay.Trend == Worsened {
			all = append(all, loser{name: fmt.Sprint("priority ", p.Value), wait: p.Wait, delay: p.Delay, fails: p.Harmed})
		}
	}
	slices.SortStableFunc(all, func(a, b loser) int {
		return cmp.Or(stats.OneIf(b.fails)-stats.OneIf(a.fails), cmp.Compare(b.delay.Rise(), a.delay.Rise()))
	})
	return all
}

// clause gives the wait, as the table does, unless the loss lies elsewhere: in large jobs, evictions or slower runs.
func (l loser) clause() string {
	label, m := "mean wait", l.wait
	switch {
	case l.delay.Trend != Worsened && l.workDelay.Trend == Worsened:
		label, m = "delay by GPU-hours", l.workDelay
	case 2*l.wait.Rise() < l.delay.Rise():
		label, m = "mean job delay", l.delay
	}
	return fmt.Sprintf("the %s of %s rises %s", label, l.name, m.span(tableprint.Rounded))
}

// Rise is After minus Before, or 0 if either is unknown.
func (m Measure) Rise() float64 {
	if m.Before == nil || m.After == nil {
		return 0
	}
	return *m.After - *m.Before
}
