package plots

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/run"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file gives the runs of a plot the names, the order and the rows that they have in their answer.

const maxRuns = 12

// A runSet is the runs of a plot with their answer.
type runSet struct {
	Runs    []Run
	ranking *ranking.Finding // nil for the cells of a sweep
	answer  *answer.Answer
}

// runsOf returns the runs themselves, or the cells of a sweep as runs.
func runsOf(in *Input, where []string) (*runSet, error) {
	switch {
	case in.Sweep != nil:
		return cellsOf(in, where)
	case where != nil:
		return nil, fmt.Errorf("--where chooses among the cells of a sweep, got runs")
	case len(in.Runs) == 0:
		return nil, fmt.Errorf("expected at least one run")
	case len(in.Runs) > maxRuns:
		return nil, fmt.Errorf("got %d runs; at most %d fit in one plot", len(in.Runs), maxRuns)
	}
	seen := map[string]bool{}
	for _, r := range in.Runs {
		if seen[r.Label] {
			return nil, fmt.Errorf("two runs are called %q", r.Label)
		}
		seen[r.Label] = true
	}
	return ranked(in.Runs), nil
}

// ranked judges some runs as a page does.
func ranked(runs []Run) *runSet {
	// 1. Rank them under the names of their schedulers.
	named := ranking.AsSchedulers(lists.Map(runs, func(r Run) ranking.Candidate {
		return ranking.Candidate{Name: r.Label, Runs: []*metrics.Run{&r.Summary.Run}, Origin: ranking.Origin{Scenario: r.scenario}}
	}))
	judged := run.RankStored(named)
	set := &runSet{Runs: slices.Clone(runs), ranking: judged.Finding}

	all := make([]*ranking.Candidate, len(named))
	for i := range named {
		all[i] = &named[i]
	}
	for i, c := range all {
		set.Runs[i].Label, set.Runs[i].row = c.Name, rowUnder(c, all)
	}

	// 2. Follow the rows of the table. The steps may give a run none.
	rows := ranking.TableRows(set.ranking)
	position := func(r Run) uint {
		return uint(slices.IndexFunc(rows, func(c *ranking.Candidate) bool { return c.Runs[0] == &r.Summary.Run }))
	}
	slices.SortStableFunc(set.Runs, func(a, b Run) int { return cmp.Compare(position(a), position(b)) })

	// 3. No title may pass a what-if off as today's cluster.
	stored := lists.Map(lists.Filter(runs, func(r Run) bool { return r.stored != nil }), func(r Run) *rundir.Run { return r.stored })
	set.answer = judged.Answer(study.NotesOf(stored))
	if e := ranking.EffectIn(set.ranking); e != nil {
		whatIf := &set.answer.Brief.WhatIf
		whatIf.Changes = lists.AppendNew(slices.Clone(whatIf.Changes), e.Change)
	}
	return set
}

// cellsOf opens the chosen cells of a sweep.
func cellsOf(in *Input, where []string) (*runSet, error) {
	cells, err := Cells(in.Sweep, where)
	if err != nil {
		return nil, err
	}
	if len(cells) > maxRuns {
		return nil, fmt.Errorf("the sweep has %d runs; choose at most %d with --where axis=value", len(cells), maxRuns)
	}
	stored, err := sweep.Open(cells)
	if err != nil {
		return nil, err
	}
	selection, err := in.Select(where)
	if err != nil {
		return nil, err
	}

	r := selection.Review.OfAllPolicies()
	setups := lists.Map(cells, r.SetupOfCell)
	set := &runSet{answer: selection.Answer}
	for i, s := range setups {
		own := NewRun(s.Name, stored[i])
		if len(s.Runs) > 1 {
			own.Label += fmt.Sprint(", seed ", cells[i].Seed)
		}
		own.row = row{&s.Candidate, r.Apart(s, setups)}
		set.Runs = append(set.Runs, own)
	}

	return set, nil
}

// rows returns those of the runs. The seeds of a sweep share one.
func (set *runSet) rows() []row {
	distinct := lists.GroupBy(set.Runs, func(r Run) *metrics.Run { return r.row.Runs[0] })
	return lists.Map(distinct, func(same []Run) row { return same[0].row })
}

// replays returns the most that one of some runs has.
func replays(runs []Run) (most int) {
	for _, r := range runs {
		most = max(most, len(r.Summary.Replays))
	}
	return most
}

// chartOfTables returns a chart that draws the stored tables of the runs.
func (set *runSet) chartOfTables(title, caption string) *Chart {
	c := NewChart(title, caption)
	c.showsFirstOf(replays(set.Runs))
	return c
}

// compare gives such a chart the means of the answer as its finding, and says so.
func (set *runSet) compare(c *Chart, q quantity) {
	if why := q.ruledOut(set.rows()); why != nil {
		c.finding = why
		return
	}

	c.finding = q.among(set.rows())
	hasMeans := replays(set.Runs) > 1 || len(set.rows()) < len(set.Runs)
	if c.finding != nil && hasMeans {
		c.onFinding = "Quoted figures are means."
	}
}
