package compare

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
)

// rankingMetrics are judged by the rules of the ranking instead of a test.
var rankingMetrics = []string{metrics.JobDelay, metrics.WorkDelay, metrics.UndoneWork}

// idleMetrics fall when jobs run slower or are refused, so they are judged only on request.
var idleMetrics = []string{
	metrics.IdleHours, "window.unused_gpu_hours", "window.wasted_gpu_hours", "window.gpu_hours.held", "gpu_hours.held", "gpu_hours.unused",
}

var utilisationMetrics = []string{"window.utilisation", "utilisation"}

// candidates returns the sides of a group for the ranking. Of paired sides it takes only the pairs.
func (c *Comparison) candidates(g *group) []ranking.Candidate {
	sides := []ranking.Candidate{{Name: c.A.Name}, {Name: c.B.Name}}
	for i, runs := range [][]*run{g.a, g.b} {
		sides[i].Runs = lists.Map(runs, func(r *run) *metrics.Run { return &r.Summary.Run })
		sides[i].Origin = study.OriginOf(runs[0].Run)
	}
	sides, _ = ranking.OnCommonSeeds(sides) // warnOfSeeds counts the other runs
	if arePolicies := c.A.Name == sides[0].Label() && c.B.Name == sides[1].Label(); arePolicies {
		return ranking.AsSchedulers(sides)
	}
	return sides
}

// applyRanking ranks the sides of a group, and lets the ranking judge its own metrics.
func (c *Comparison) applyRanking(g *Group) {
	sides := c.candidates(g.runs)
	g.Finding = ranking.Rank(sides)
	ranked, ok := ranking.Compare(&sides[0], &sides[1])
	if !ok || ranking.HasUnknownSpeeds(g.Finding) {
		return
	}
	if !ranking.IsIncomparable(g.Finding) {
		g.bWins = ranked.Winner == ranking.B
	}
	for _, n := range g.changedJobs() {
		g.Finding.Sentences[0] += " " + n.Text
	}
	better := map[string]ranking.Side{metrics.JobDelay: ranked.JobDelay, metrics.WorkDelay: ranked.WorkDelay}
	if ranked.Outright {
		better[metrics.UndoneWork] = ranked.Undone
	}
	for i := range g.Rows {
		r := &g.Rows[i]
		if slices.Contains(rankingMetrics, r.Metric) && r.Verdict != Same {
			*r = g.values.rankedRow(r, better[r.Metric])
		}
	}
}

// rankedRow replaces the medians and the test of a row by the means and the verdict of the ranking.
func (v *values) rankedRow(tested *Row, better ranking.Side) Row {
	a, _ := numbers(v.a, tested.Metric)
	b, _ := numbers(v.b, tested.Metric)
	meanA, meanB := stats.Mean(a), stats.Mean(b)
	r := rowOf(tested.metric, []float64{meanA}, []float64{meanB}, minus(meanB, meanA))
	r.Pairs, r.Lower, r.Higher, r.Test = tested.Pairs, tested.Lower, tested.Higher, byRanking
	switch {
	case better == ranking.A:
		r.Verdict = Worse
	case better == ranking.B:
		r.Verdict = Better
	case r.Metric == metrics.UndoneWork:
		r.Verdict = Changed
	case ranking.FarApart(meanA, meanB):
		r.Verdict = Unclear
	default:
		r.Verdict = Negligible
	}
	return r
}

// discountIdle withdraws the verdicts on idle time. Between clusters of different sizes it also
// withdraws those on utilisation, which added GPUs lower however well they serve the jobs.
func (g *Group) discountIdle() {
	rows := g.Rows
	sizesDiffer := slices.ContainsFunc(g.runs.pairs, capacitiesDiffer)
	for i := range rows {
		r := &rows[i]
		if r.Verdict != Better && r.Verdict != Worse {
			continue
		}
		if sizesDiffer && slices.Contains(utilisationMetrics, r.Metric) {
			r.Verdict = Changed
		}
		if slices.Contains(idleMetrics, r.Metric) {
			r.Verdict = Changed
			r.hidden = slices.Contains(extended, r.Metric) && slices.ContainsFunc(rows, showsWindow)
		}
	}
}

func capacitiesDiffer(pair [2]*run) bool {
	a, inA := pair[0].Summary.Metrics.Get("gpus.capacity")
	b, inB := pair[1].Summary.Metrics.Get("gpus.capacity")
	return inA && inB && a != b
}

func showsWindow(r Row) bool { return inWindow(r.metric) }

// worsened reports whether the group sets the exit code. Among the default metrics, a win of B
// outweighs everything but a deadlock, since a better schedule often starts some job later.
func (g *Group) worsened() bool {
	return slices.ContainsFunc(g.Rows, func(r Row) bool {
		outweighed := g.bWins && !g.explicit && r.Metric != "verdicts.deadlock"
		return r.Verdict == Worse && !outweighed
	})
}

// details has the finding of one of several groups, and explains rows that are worse and do not fail the comparison.
func (c *Comparison) details(g *Group) (sentences []string) {
	if len(c.Groups) > 1 { // the headline only counts them
		sentences = slices.Clone(g.Finding.Sentences)
	}
	if len(named(g.Rows, Worse)) > 0 && !g.worsened() {
		sentences = append(sentences, "Because "+c.B.Name+" wins, the metrics in which it is worse do not fail the comparison.")
	}
	return sentences
}

// isUnranked reports whether the sides differ in a way that rules out a winner.
func (g *Group) isUnranked() bool { return ranking.IsIncomparable(g.Finding) }

// rankingFirst orders the metrics of the ranking before the others.
func rankingFirst(a, b *metrics.Metric) int {
	return cmp.Compare(stats.OneIf(slices.Contains(rankingMetrics, b.Name)), stats.OneIf(slices.Contains(rankingMetrics, a.Name)))
}

// cases returns the finding of each group, and the sides of all under names that include their groups.
func (c *Comparison) cases() (cases []ranking.Case, sides []*ranking.Candidate) {
	for i := range c.Groups {
		g := &c.Groups[i]
		var setting []string // without commas, because sentences list such names
		for _, d := range g.Of {
			setting = append(setting, d.Name+"="+d.Value)
		}
		cases = append(cases, ranking.Case{Setting: strings.Join(setting, "/"), Finding: g.Finding})
		for _, side := range ranking.Candidates(g.Finding) {
			own := *side
			own.Name = strings.Join(append([]string{side.Name}, setting...), "/")
			sides = append(sides, &own)
		}
	}
	return cases, sides
}
