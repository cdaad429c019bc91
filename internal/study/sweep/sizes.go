package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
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
	if !f.ranksAll() || f.Rankings[0].Outcome == ranking.Unranked || weighsBills {
		return nil
	}
	sizes := lists.GroupBy(g.points, (*point).gpus)
	at := slices.IndexFunc(g.except(g.policyAxis()), func(axis int) bool {
		return slices.EqualFunc(sizes, lists.GroupBy(g.points, func(p *point) int { return p.at(axis) }), slices.Equal)
	})
	lacksChoices := func(points []*point) bool { return len(points) < 2 || len(points) != len(sizes[0]) }
	if at < 0 || slices.ContainsFunc(sizes, lacksChoices) {
		return nil
	}
	slices.SortFunc(sizes, func(a, b []*point) int { return cmp.Compare(a[0].gpus(), b[0].gpus()) })

	s := &sizeRankings{axis: g.except(g.policyAxis())[at], inNodes: true}
	for i := range sizes[1:] {
		s.inNodes = s.inNodes && sizes[i][0].cells[0].Nodes < sizes[i+1][0].cells[0].Nodes
	}
	for i, points := range sizes {
		_, named := g.nameWithin(points)
		named = g.withoutCopies(named)
		s.rankings = append(s.rankings, Ranking{Setting: text.Count(s.sizeOf(points[0]), s.unit()), Finding: g.rank(named), points: named})
		isToday := g.Today != nil && points[0].gpus() == int(math.Round(g.Today.GPUs))
		if isToday && i < len(sizes)-1 { // a match needs a larger size
			s.base = i
		}
	}
	return s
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
	need := func(name string) string {
		return s.need("more "+s.unit(), func(size int) bool { return matches(s.rankings[size].pointNamed(name), best) })
	}
	var parts []string
	for _, same := range lists.GroupBy(losers, need) {
		who := text.List(same)
		if len(same) > shownGroups {
			who = text.Few(same, 2)
		}
		parts = append(parts, who+text.Plural(len(same), " needs ", " need ")+need(same[0]))
	}
	if parts == nil {
		return ""
	}
	match := fmt.Sprintf("To match %s on %s, %s", best.Name, base.Setting, strings.Join(parts, "; "))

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

// need bounds what a loser has to add: more than at the largest size at which it is still behind, and no more
// than at the next.
func (s *sizeRankings) need(unit string, isMatched func(size int) bool) string {
	added := func(i int) int { return s.sizeOf(s.rankings[i].points[0]) - s.sizeOf(s.rankings[s.base].points[0]) }
	more := func(i int) string { return text.Count(added(i), unit) }
	last := len(s.rankings) - 1
	behind := last
	for behind > s.base && isMatched(behind) {
		behind--
	}
	switch {
	case behind == last:
		return "over " + more(last)
	case added(behind)+1 == added(behind+1):
		return more(behind + 1)
	}
	return fmt.Sprintf("%d to %s", added(behind)+1, more(behind+1))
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
