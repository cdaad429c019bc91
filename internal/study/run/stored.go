package run

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A Ranked is some stored runs with their ranking, from which a page or a plot takes its rows and its answer.
type Ranked struct {
	Finding *ranking.Finding
}

// RankStored ranks stored runs as their command has. Each candidate needs at least one run.
func RankStored(candidates []ranking.Candidate) Ranked {
	return Ranked{Finding: ranking.Rank(candidates)}
}

// Answer tells the ranking. warnings are the notes that the runs and their scenario have, and more are further columns of
// its table.
func (r Ranked) Answer(warnings notice.List, more ...ranking.Measure) *answer.Answer {
	findings := ranking.Findings(ranking.Notes(r.Finding), nil, warnings)
	a := ranking.Answer(r.Finding, findings, more...)
	a.Warnings = warnings
	return a
}
