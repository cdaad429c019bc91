package plots

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file chooses the rows that the pages of the teams and of the demand show.

// A Pair has today's row or else the baseline, and then the row that the headline names. It has one row if the headline names
// no other.
type Pair struct {
	rows   []row
	stored []Run             // those of the rows that have their demand, in the same order
	shared string            // the values of both rows that today's cluster lacks, as "with 16 nodes"
	check  *metrics.LogCheck // may be nil

	cause ranking.UnchangedCause // that which the headline gives

	overloaded []row
}

// namesRow reports whether the headline leads with the advice of a row, and not with something else such as a cause of
// waiting.
func namesRow(a *answer.Answer) bool {
	outranksCause := a.Brief.ChoiceLeads && a.Lead() == answer.CauseLeads && a.Brief.Overload == nil
	return a.Lead() == answer.DecisionLeads || outranksCause
}

// PairOfRuns takes the finding on some runs, its answer, and those of the runs that are stored.
func PairOfRuns(f *ranking.Finding, a *answer.Answer, stored []*rundir.Run) *Pair {
	p := &Pair{check: a.Brief.Check, cause: ranking.UnchangedCauseIn(f)}
	_, p.rows = rowsOfRuns(f)
	slices.Reverse(p.rows)

	steps := ranking.StepsIn(f)
	if steps != nil && !namesRow(a) {
		p.rows = p.rows[:1]
	}
	if steps != nil && steps.BeginsAtToday() && a.Brief.WhatIf.Changes == nil {
		p.rows[0].where = todaysPlace
	}
	p.overloaded = overloadedOf(p.rows)
	for _, r := range p.rows {
		if run := storedRunOf(r.Candidate, stored); run != nil {
			p.add(r, NewRun(r.Name, run))
		} else if run := runOfRow(r.Name, r.Runs[0]); run != nil {
			p.add(r, *run)
		}
	}
	return p
}

// runOfRow serves only the kind demand. It is nil unless a row without a folder has stored that.
func runOfRow(name string, run *metrics.Run) *Run {
	if run.Demand == nil {
		return nil
	}
	return &Run{Label: name, Summary: &metrics.Summary{Run: *run}}
}

// storedRunOf returns the stored run of a row. It returns nil for a row that has no folder, such as a packed one.
func storedRunOf(c *ranking.Candidate, stored []*rundir.Run) *rundir.Run {
	wanted, _ := c.Runs[0].Metrics.Get("gpus.capacity")
	for _, r := range stored {
		capacity, _ := r.Summary.Metrics.Get("gpus.capacity") // clusters of different sizes can have one digest
		if r.Summary.Digest == c.Runs[0].Digest && capacity == wanted {
			return r
		}
	}
	return nil
}

// pairOfSweep fails if one of the two cells is damaged.
func pairOfSweep(r *sweep.Review, a *answer.Answer) (*Pair, error) {
	setups := r.Pair()
	if !namesRow(a) {
		setups = setups[len(setups)-1:]
	}

	p := &Pair{shared: r.Shared(setups), check: a.Brief.Check}
	for _, s := range slices.Backward(setups) {
		own := row{&ranking.Candidate{Runs: s.Runs}, r.Apart(s, setups)}
		own.Name = cmp.Or(r.NameApart(s, setups), s.Name)
		p.rows = append(p.rows, own)
		if s.IsOverloaded() {
			p.overloaded = append(p.overloaded, own)
		}

		run, err := runOfSetup(r, s, own.Name)
		if err != nil {
			return nil, err
		}
		if run != nil {
			own.Runs = withGroupsOf(run, own.Runs)
			p.add(own, *run)
		}
	}
	return p, nil
}

// withGroupsOf gives the first of some runs the groups of its folder. The index of a sweep lacks the waits of the smaller teams.
func withGroupsOf(stored *Run, runs []*metrics.Run) []*metrics.Run {
	first := *runs[0]
	first.Groups = stored.Summary.Groups
	return append([]*metrics.Run{&first}, runs[1:]...)
}

// runOfSetup returns the run from which a chart draws the demand of a setup, or nil if the sweep has not stored that demand.
func runOfSetup(r *sweep.Review, s *sweep.Setup, name string) (*Run, error) {
	dir, run := r.StoredDemand(s)
	if dir == "" {
		return runOfRow(name, run), nil
	}
	stored, err := rundir.Open(dir)
	if err != nil {
		return nil, err
	}
	return new(NewRun(name, stored)), nil
}

func (p *Pair) add(r row, run Run) {
	run.row = r
	p.stored = append(p.stored, run)
}

// Teams returns the chart of the teams under both rows, or nil if the rows have not stored several teams.
func (p *Pair) Teams() *Chart {
	c := teamsOfRows(p.rows, &teamComparison{check: p.check})
	if c != nil {
		p.qualify(c, p.rows)
	}
	return c
}

// Demand returns the chart of the demand under both rows, or nil if no row has its tables. It fails if those are damaged.
func (p *Pair) Demand() (*Chart, error) {
	if p.stored == nil {
		return nil, nil
	}
	c, err := demandOfChange(p.stored)
	if c != nil {
		p.qualify(c, lists.Map(p.stored, func(r Run) row { return r.row }))
		c.blameQuotas(p.check, p.cause)
	}
	return c, err
}

// qualify says what the names of the drawn rows leave out.
func (p *Pair) qualify(c *Chart, drawn []row) {
	if p.shared != "" {
		c.remark("The simulated figures are " + p.shared + ".")
	}
	if scheduler := matchingScheduler(p.check); scheduler != "" { // which may not be a drawn row
		c.remark("Over all jobs, the replay under " + scheduler + " matches the log.")
	}
	c.remarkOnOverload(lists.Filter(p.overloaded, func(r row) bool { return slices.Contains(drawn, r) }))
}

// matchingScheduler names the one among several whose replay is a good match for the log, and is "" otherwise. check may be nil.
func matchingScheduler(check *metrics.LogCheck) string {
	if check == nil || check.Match != string(record.Good) {
		return ""
	}
	return check.Scheduler
}

func overloadedOf(rows []row) []row {
	return lists.Filter(rows, func(r row) bool { return !r.KeepsUp() })
}

// remarkOnOverload takes the quoted rows whose figures would grow with a longer log.
func (c *Chart) remarkOnOverload(rows []row) {
	if len(rows) > 0 {
		c.remark(strings.TrimSpace("The nodes or a quota are overloaded "+whereAll(rows)) + ".")
	}
}
