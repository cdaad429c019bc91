package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
)

const unrankedSettings notice.Code = "unranked-settings"

// check decides the notes of a finding whose rankings are made.
func (g *pointGrid) check(f *Finding) (notes notice.List) {
	switch {
	case f.steps != nil:
		notes = ranking.MinorVerdicts(g.all())
		if ranking.BasisOf(candidates(g.points)).Replays == 1 {
			notes = slices.Insert(notes, 0, notice.Warning(notice.Chance, ranking.OneReplay))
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

func (g *pointGrid) cases(rankings []Ranking) []ranking.Case {
	return lists.Map(rankings, func(r Ranking) ranking.Case {
		return ranking.Case{Setting: r.Setting, Finding: r.Finding, BestSet: g.tiedSet(&r)}
	})
}

// mismatch compares the log with the cells that are the scenario as written. The others are meant to differ from it.
func (s *Sweep) mismatch(log record.Reference) notice.List {
	var means []float64
	for _, c := range lists.Filter(s.cells(), s.IsToday) {
		if mean, ok := c.Metrics.Get("wait.mean_seconds"); ok {
			means = append(means, mean)
		}
	}
	return log.Mismatch(means)
}
