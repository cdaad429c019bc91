package ranking

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Steps is a comparison in which each candidate adds one thing to the one before: packing, gang admission, topology.
// The three policies differ in all of these at once, so their ranking does not say which one matters.
type Steps struct {
	All    []*Candidate
	Others []*Candidate // the policies that are no step
	Enough int          // the position of the simplest step that suffices
}

var stepOrder = []metrics.StepName{metrics.DefaultStep, metrics.PackingStep, metrics.GangStep, metrics.TopologyStep}

// Step returns "" for a candidate that is no step.
func (c *Candidate) Step() metrics.StepName {
	if step := c.setup().Step; step != nil {
		return step.Name
	}
	return ""
}

// withPacking returns the candidate's runs with packing, or nil.
func (c *Candidate) withPacking() *Candidate {
	runs := lists.Map(c.Runs, func(r *metrics.Run) *metrics.Run { return r.Packed })
	if slices.Contains(runs, nil) {
		return nil
	}
	return &Candidate{Name: c.Name, Runs: runs, Origin: c.Origin}
}

// StepsOf returns nil unless the candidates are the policies of one scenario, were run with their steps, and can be ranked.
func StepsOf(policies []*Candidate) *Steps {
	const fewestPolicies = 3
	s := &Steps{}
	byStep := map[metrics.StepName]*Candidate{}
	for _, policy := range policies {
		for _, c := range []*Candidate{new(*policy), policy.withPacking()} {
			switch {
			case c == nil:
			case c.Scenario != policies[0].Scenario, !c.rankable(), c.amount("work.jobs") == 0:
				return nil
			case c.Step() != "" && byStep[c.Step()] == nil:
				byStep[c.Step()] = c
			case c.Runs[0] == policy.Runs[0]:
				s.Others = append(s.Others, c)
			}
		}
	}
	for _, name := range stepOrder {
		if c := byStep[name]; c != nil {
			s.All = append(s.All, c)
		} else if name != metrics.GangStep {
			return nil
		}
	}
	if len(policies) < fewestPolicies || !slices.ContainsFunc(s.All, (*Candidate).finishesAJob) {
		return nil
	}
	for slices.ContainsFunc(s.All[s.Enough+1:], s.All[s.Enough].yieldsTo) {
		s.Enough++
	}
	s.nameRows()
	return s
}

// yieldsTo reports whether a step is not enough beside a later one. The delays of a step with interventions rest
// on how soon the operator comes, which is an assumption.
func (c *Candidate) yieldsTo(later *Candidate) bool {
	return beats(later, c) || c.Interventions() > 0 && later.Interventions() == 0
}

// Interventions returns how often an operator separated gangs: the mean of the replays, rounded up.
func (c *Candidate) Interventions() int {
	counts := observations(metrics.Interventions, c.Runs...)
	if counts == nil {
		return 0
	}
	return int(math.Ceil(stats.Mean(counts)))
}

func (s *Steps) beginsAtKueue() bool { return len(s.All) < len(stepOrder) }
func (s *Steps) hasGangs() bool      { return s.All[0].setup().Step.HasGangs }

// kueueAlone returns gang without packing, unless that is a step.
func (s *Steps) kueueAlone() *Candidate {
	at := slices.IndexFunc(s.Others, func(c *Candidate) bool { return c.withPacking() != nil && c.Step() == "" })
	if at < 0 {
		return nil
	}
	return s.Others[at]
}

var stepRows = map[metrics.StepName]string{
	metrics.DefaultStep: "kube-scheduler", metrics.PackingStep: "+ packing", metrics.GangStep: "+ Kueue", metrics.TopologyStep: "+ topology",
}

func (s *Steps) nameRows() {
	for _, c := range s.All {
		c.Name = stepRows[c.Step()]
	}
	if alone := s.kueueAlone(); alone != nil {
		alone.Name = "Kueue alone"
	}
	if s.beginsAtKueue() {
		s.All[0].Name = "Kueue"
		// It ignores the quotas, so its short waits are no choice that the site has.
		s.Others = lists.Filter(s.Others, func(c *Candidate) bool { return c.Runs[0].Policy != "per-pod" })
	}
}

// Rows returns the steps, and then the other policies.
func (s *Steps) Rows() []*Candidate { return slices.Concat(s.All, s.Others) }

// StepsIn returns the steps of a finding, or nil.
func StepsIn(f *Finding) *Steps { return f.steps }

// Notes returns what qualifies the setup of the headline.
func (s *Steps) Notes() notice.List {
	first, chosen, enough := s.All[0], s.chosen(), s.All[s.Enough]
	notes := MinorVerdicts([]*Candidate{chosen})
	losses := Losses(chosen, first)
	if s.Enough > 0 && len(losses) > 0 {
		notes.Add(notice.Warning(notice.GroupsLose, "With that, %s.", shortLosses(losses)))
	}
	if len(enough.Runs) == 1 && enough.Runs[0].Replays == nil {
		notes.Add(notice.Warning(notice.Chance, OneReplay))
	}
	return notes
}

// MinorVerdicts is RunNotes that keeps the verdicts out of the headline if every job ends, since the delays then show their cost.
func MinorVerdicts(all []*Candidate) notice.List {
	notes := RunNotes(all)
	allEnd := !slices.ContainsFunc(all, func(c *Candidate) bool { return c.mostUndoneJobs() > 0 || c.verdict(deadlock) != nil })
	for i, n := range notes {
		if allEnd && n.Code == notice.EngineVerdict {
			notes[i] = n.Weighing(notice.MayChange)
		}
	}
	return notes
}
