package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// sizeRankings ranks the policies or settings of a sweep at each size of the cluster. One ranking of all cells would
// only find that a larger cluster is faster and dearer.
type sizeRankings struct {
	axis     int
	rankings []Ranking // the smallest cluster first
	base     int       // the ranking whose best the others have to match
	inNodes  bool      // sizes count nodes, and else GPUs
}

func (p *point) gpus() int {
	gpus, _ := p.cells[0].Metrics.Get("gpus.capacity")
	return int(math.Round(gpus))
}

// rankBySize returns nil unless one axis alone sets the size of the cluster, and each size has the same choices to rank.
func (g *pointGrid) rankBySize(f *Finding) *sizeRankings {
	weighsBills := ranking.DecidesBy(metrics.TotalCost, candidates(g.points))
	compared := g.points
	switch {
	case f.steps != nil: // another axis may change the jobs, and then only those of one setting count
		groups, central := g.byJobs(), g.nearestToToday(f.steps).first
		compared = groups[slices.IndexFunc(groups, func(same []*point) bool { return slices.Contains(same, central) })]
	case !f.ranksAll() || f.Rankings[0].Outcome == ranking.Unranked || weighsBills:
		return nil
	}
	sizes := lists.GroupBy(compared, (*point).gpus)
	at := slices.IndexFunc(g.except(g.policyAxis()), func(axis int) bool {
		return slices.EqualFunc(sizes, lists.GroupBy(compared, func(p *point) int { return p.at(axis) }), slices.Equal)
	})
	lacksChoices := func(points []*point) bool { return len(points) < 2 || len(points) != len(sizes[0]) }
	if at < 0 || len(sizes) < 2 || slices.ContainsFunc(sizes, lacksChoices) {
		return nil
	}
	slices.SortFunc(sizes, func(a, b []*point) int { return cmp.Compare(a[0].gpus(), b[0].gpus()) })

	s := &sizeRankings{axis: g.except(g.policyAxis())[at], inNodes: true}
	for i := range sizes[1:] {
		s.inNodes = s.inNodes && sizes[i][0].cells[0].Nodes < sizes[i+1][0].cells[0].Nodes
	}
	s.base = g.baseSize(sizes)
	for _, points := range sizes {
		_, named := g.nameWithin(points)
		named = g.withoutCopies(named)
		s.rankings = append(s.rankings, Ranking{Setting: text.Count(s.sizeOf(points[0]), s.unit()), Finding: g.rank(named), points: named})
	}
	return s
}

// baseSize returns the position of today's size. If the sweep lacks it, the nearest that carries the load takes its
// place, and without a today the smallest.
func (g *pointGrid) baseSize(sizes [][]*point) int {
	smallest := max(0, slices.IndexFunc(sizes[:len(sizes)-1], carriesLoad))
	if g.Today == nil {
		return smallest
	}
	distance := func(size int) float64 { return math.Abs(float64(sizes[size][0].gpus()) - math.Round(g.Today.GPUs)) }
	base := smallest
	for size, points := range sizes {
		if distance(size) == 0 || distance(size) < distance(base) && carriesLoad(points) {
			base = size
		}
	}
	return base
}

// carriesLoad reports whether some choice at a size finishes all jobs and keeps up with them.
func carriesLoad(points []*point) bool {
	return slices.ContainsFunc(points, func(p *point) bool {
		notes := ranking.RunNotes([]*ranking.Candidate{&p.Candidate})
		return len(notes.Only(notice.UndoneWork, notice.Overloaded)) == 0
	})
}

func (s *sizeRankings) sizeOf(p *point) int {
	if s.inNodes {
		return p.cells[0].Nodes
	}
	return p.gpus()
}

func (s *sizeRankings) unit() string {
	if s.inNodes {
		return "node"
	}
	return "GPU"
}

// sizeSentences says who wins at which size, and what the others need to match that.
func (g *pointGrid) sizeSentences(s *sizeRankings) []string {
	base := s.rankings[s.base]
	sentences := ranking.Tally(g.cases(s.rankings))
	if len(sentences) == 1 && len(base.Best) <= shownGroups {
		sentences[0] = ranking.Summary(base.Finding) + " at every size."
	}
	sentences = []string{strings.Join(sentences, " "), s.matchSentence(g.medium), ranking.WhyGangLoses(base.Finding)}
	return lists.Filter(sentences, func(sentence string) bool { return sentence != "" })
}

// matchSentence returns "" if nothing loses at the base size.
func (s *sizeRankings) matchSentence(medium answer.Medium) string {
	base := s.rankings[s.base]
	best := base.pointNamed(base.Best[0])
	losers := lists.Filter(base.Beaten, func(name string) bool { return !matches(base.pointNamed(name), best) })
	losers = lists.Filter(losers, func(name string) bool { return !base.pointNamed(name).RestsOnHold() })
	amount := func(name string) string {
		if s.looksDown() {
			return s.gapBelow(func(size int) bool { return matches(s.rankings[size].pointNamed(best.Name), base.pointNamed(name)) }).spared()
		}
		return s.gapAbove(func(size int) bool { return matches(s.rankings[size].pointNamed(name), best) }).need()
	}
	var parts []string
	for _, same := range lists.GroupBy(losers, amount) {
		who := text.List(same)
		if len(same) > shownGroups {
			who = text.Few(same, 2)
		}
		part := who + text.Plural(len(same), " needs ", " need ") + amount(same[0])
		if s.looksDown() {
			part = amount(same[0]) + " at the delays of " + who
		}
		parts = append(parts, part)
	}
	if parts == nil {
		return ""
	}
	match := fmt.Sprintf("To match %s on %s, %s", best.Name, base.Setting, strings.Join(parts, "; "))
	if s.looksDown() {
		match = fmt.Sprintf("On %s, %s spares %s", base.Setting, best.Name, strings.Join(parts, "; "))
	}

	// More nodes do not remove stalls, so a guess of them can make the count arbitrarily large.
	stallsMore := func(name string) bool { return best.GainsByGuessedModels(&base.pointNamed(name).Candidate) }
	if !slices.ContainsFunc(losers, stallsMore) {
		return match + "."
	}
	match += " if the guessed training models are right."
	if medium == answer.Page {
		return match
	}
	return match + " For a purchase, repeat with --set workload.models=null."
}

// matches reports whether p, which may be nil, is behind best in no measure of the ranking.
func matches(p, best *point) bool {
	if p == nil {
		return false
	}
	c, _ := ranking.Compare(&best.Candidate, &p.Candidate)
	return !slices.Contains([]ranking.Side{c.JobDelay, c.WorkDelay, c.Undone, c.Speed}, ranking.A)
}

// pointNamed returns nil if the ranking has no such point.
func (r *Ranking) pointNamed(name string) *point {
	// withoutCopies names a policy alone at the sizes at which its settings do not matter.
	standsFor := func(p *point) bool {
		return p.Name == name || strings.HasPrefix(name, p.Name+"/") || strings.HasPrefix(p.Name, name+"/")
	}
	if at := slices.IndexFunc(r.points, standsFor); at >= 0 {
		return r.points[at]
	}
	return nil
}
