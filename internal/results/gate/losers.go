package gate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Priority covers the jobs that have one priority in the log. Its fields are those of Queue.
type Priority struct {
	Value  int32   `json:"priority"`
	Wait   Measure `json:"mean_wait_seconds"`
	Delay  Measure `json:"job_delay_seconds"`
	Harmed bool    `json:"harmed,omitempty"`
	Tier   string  `json:"tier,omitempty"` // the name of the jobs' class, if they have one
}

// Tenant covers the jobs of one team or user. Its fields are those of Queue.
type Tenant struct {
	Name   string  `json:"name"`
	Wait   Measure `json:"mean_wait_seconds"`
	Delay  Measure `json:"job_delay_seconds"`
	Harmed bool    `json:"harmed,omitempty"`
}

// Size covers the jobs of one size class. Its fields are those of Queue.
type Size struct {
	Name   string  `json:"name"` // as in the names of metrics
	Label  string  `json:"label"`
	Delay  Measure `json:"job_delay_seconds"`
	Harmed bool    `json:"harmed,omitempty"`
}

// A loser is a queue, priority, tenant or size class that fares worse without losing a job.
type loser struct {
	name                   string
	wait, delay, workDelay Measure
	fails, isSize          bool
	isTenant, isQueue      bool
}

func (p *Priority) loser() loser {
	name := fmt.Sprint("priority ", p.Value)
	if p.Tier != "" {
		name = "tier " + p.Tier
	}
	return loser{name: name, wait: p.Wait, delay: p.Delay, fails: p.Harmed}
}

func (t *Tenant) loser() loser {
	return loser{name: metrics.TeamsInWords(t.Name), wait: t.Wait, delay: t.Delay, fails: t.Harmed, isTenant: true}
}

// losers returns the worst first, but a queue, priority or tenant, which has an owner, before a size class.
func (o *Outcome) losers() (all []loser) {
	for _, q := range o.Queues {
		name := q.Name
		if q.Violated {
			name = "the protected queue " + name
		}
		if q.Lost == 0 && (q.Trend == Worsened || q.Violated) {
			all = append(all, loser{name: name, isQueue: true, wait: q.Wait, delay: q.Delay, workDelay: q.WorkDelay, fails: q.Harmed || q.Violated})
		}
	}
	all = append(all, o.protectedTiers()...)
	for _, p := range o.Priorities {
		if p.Delay.Trend == Worsened && !o.isProtected(p) {
			all = append(all, p.loser())
		}
	}

	// If the gate fails for another reason, most tenants and sizes share that loss, and would only repeat it.
	for _, t := range o.Tenants {
		if t.Harmed || t.Delay.Trend == Worsened && !o.fails() {
			all = append(all, t.loser())
		}
	}
	for _, size := range o.Sizes {
		if size.Harmed || size.Delay.Trend == Worsened && !o.fails() {
			all = append(all, loser{name: size.Label, isSize: true, delay: size.Delay, fails: size.Harmed})
		}
	}
	slices.SortStableFunc(all, func(a, b loser) int {
		return cmp.Or(
			stats.OneIf(b.fails)-stats.OneIf(a.fails),
			stats.OneIf(a.isSize)-stats.OneIf(b.isSize),
			stats.OneIf(a.isTenant)-stats.OneIf(b.isTenant), // the loss of a queue explains those of its tenants
			cmp.Compare(b.delay.Rise(), a.delay.Rise()))
	})
	return all
}

// protectedTiers returns those whose protection is violated.
func (o *Outcome) protectedTiers() (all []loser) {
	for _, t := range o.Tiers {
		if t.Violated {
			all = append(all, loser{name: "the protected tier " + t.Name, wait: t.Wait, delay: t.Delay, workDelay: t.WorkDelay, fails: true})
		}
	}
	return all
}

// isProtected reports whether protectedTiers has the jobs of a priority.
func (o *Outcome) isProtected(p Priority) bool {
	name := cmp.Or(p.Tier, p.loser().name)
	return slices.ContainsFunc(o.Tiers, func(t Queue) bool { return t.Violated && t.Name == name })
}

// namedLosers leaves out a lone queue.
func (o *Outcome) namedLosers() []loser {
	return slices.DeleteFunc(o.losers(), func(l loser) bool { return l.isQueue && o.hasLoneQueue() })
}

// clause gives the wait, as the table does, unless the loss lies elsewhere: in large jobs, evictions or slower runs.
func (l loser) clause() string {
	if l.isSize {
		return fmt.Sprintf("the mean delay of jobs of %s rises %s", l.name, l.delay.span(tableprint.Rounded))
	}
	label, m := "mean wait", l.wait
	switch {
	case l.delay.Trend != Worsened && l.workDelay.Trend == Worsened:
		label, m = "work delay", l.workDelay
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
