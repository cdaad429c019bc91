package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
)

const unrankedSettings notice.Code = "unranked-settings"

// check decides the notes of a finding whose rankings are made.
func (g *pointGrid) check(f *Finding) (notes notice.List) {
	switch {
	case f.steps != nil:
		notes = slices.Concat(f.stepNotes(), ranking.DeclinedNotes(g.recommendation()))
		if f.hasChoiceInTable() {
			notes.Add(f.centralSteps().whole.LossNotes()...)
		}
		if !g.Warnings.Has(notice.OtherStart) {
			notes.Add(ranking.StartNotes(f.otherStart())...)
		}
		if ranking.BasisOf(candidates(g.points)).Replays == 1 {
			notes = slices.Insert(notes, 0, notice.Warning(notice.Chance, ranking.OneReplay))
		}
		return notes
	case g.onlySizes() != nil: // no size wins, so none has losers
		today := &g.points[slices.IndexFunc(g.points, g.isTodaysSize)].Candidate
		notes = append(verdictsFrom(today, g.all()), ranking.HoldNotes(notSmaller(today, g.all()), nil)...)
		if ranking.BasisOf(candidates(g.points)).Replays == 1 {
			notes.Add(notice.Warning(notice.Chance, ranking.OneReplay))
		}
		return notes
	case g.nothingMatters():
		return append(ranking.TimeLimitNotes(g.all()), ranking.RunNotes(g.all())...)
	case len(f.Rankings) == 0:
		notes = ranking.RunNotes(g.all())
		if ranking.BasisOf(candidates(g.points)).Replays == 1 {
			notes.Add(notice.Doubt(notice.Chance, ranking.OneReplay))
		}
		return notes
	}
	if f.alone != nil {
		notes.Add(notice.Doubt(unrankedSettings, "No ranking includes %s, whose jobs or their ideal speed differ from all others.", text.Few(f.alone, 2)))
	}
	if f.sizes != nil {
		caveats := ranking.Notes(f.Central().Finding).OfWeight(notice.MayChange)
		return append(ranking.TallyNotes(g.cases(f.sizes.rankings), g.all()), caveats...)
	}
	if f.ranksAll() {
		return append(notes, ranking.Notes(f.Rankings[0].Finding)...)
	}
	return append(notes, ranking.TallyNotes(g.cases(f.Rankings), g.all())...)
}

// stepNotes covers the rows that the headline is about. Another scheduler's faults are no doubt about today's.
func (f *Finding) stepNotes() notice.List {
	g := f.grid
	all, firsts := g.all(), []*ranking.Candidate{}
	if f.steps[0].BeginsAtToday() {
		all = nil
	}
	for _, l := range f.steps {
		setting := g.name(l.first, g.except(g.policyAxis()))
		named := lists.Map(l.All, func(step *ranking.Candidate) *ranking.Candidate {
			return &ranking.Candidate{Name: step.Name + "/" + setting, Setting: setting, Runs: step.Runs}
		})
		firsts = append(firsts, named[0])
		if l.BeginsAtToday() {
			all = append(all, named...)
		}
	}
	if f.sizes == nil {
		return append(ranking.MinorVerdicts(all), ranking.HoldNotes(firsts, nil)...)
	}

	base := f.centralSteps().All[0]
	return append(verdictsFrom(base, all), ranking.HoldNotes(notSmaller(base, firsts), nil)...)
}

// verdictsFrom is ranking.MinorVerdicts that keeps the faults of sizes below a base out of the headline, unless the sweep has only such others.
func verdictsFrom(base *ranking.Candidate, all []*ranking.Candidate) notice.List {
	notes, measured := ranking.MinorVerdicts(all), notSmaller(base, all)
	isLarger := func(c *ranking.Candidate) bool { return c.Amount("gpus.capacity") > base.Amount("gpus.capacity") }
	if !slices.ContainsFunc(measured, isLarger) {
		return notes
	}

	ofMeasured := ranking.MinorVerdicts(measured).OfWeight(notice.MayReverse)
	for i, n := range notes {
		if n.Weight == notice.MayReverse && !ofMeasured.Has(n.Code) {
			notes[i] = n.Weighing(notice.MayChange)
		}
	}
	return notes
}

func notSmaller(base *ranking.Candidate, all []*ranking.Candidate) []*ranking.Candidate {
	return lists.Filter(all, func(c *ranking.Candidate) bool { return c.Amount("gpus.capacity") >= base.Amount("gpus.capacity") })
}

func (g *pointGrid) cases(rankings []Ranking) []ranking.Case {
	return lists.Map(rankings, func(r Ranking) ranking.Case {
		return ranking.Case{Setting: r.Setting, Finding: r.Finding, BestSet: g.tiedSet(&r)}
	})
}

// mismatch compares the log with the cells that are the scenario as written. The others are meant to differ from it.
func (s *Sweep) mismatch(log record.Reference) notice.List {
	runs := lists.Map(lists.Filter(s.cells(), s.IsToday), (*Cell).Run)
	if today := s.runOfToday(); today != nil && today.Setup != nil && today.Setup.Step != nil {
		if today.Setup.Step.Start == metrics.AtToday {
			runs = nil
		}
		runs = append(runs, today)
	}
	return log.Mismatch(lists.Map(runs, record.WaitsOf))
}
