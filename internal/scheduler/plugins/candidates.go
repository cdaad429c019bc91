package plugins

import (
	"math/bits"
	"slices"
)

// Candidate is a feasible node as the score plugins see it.
type Candidate struct {
	Node   int32
	Rating int64 // weighted score; Profile.Compare adds the normalised plugins
	Raw    Raw
}

// Raw holds scores before normalisation, by plugin.
type Raw [InterPodAffinity + 1]int64

// Compares reports whether a pod's node preferences distinguish any nodes.
func (f *Fleet) Compares(w *PodRequest) bool { return f.devices == nil && !f.plain[w.Liking] }

// Candidate returns a node as a candidate, if it is feasible.
func (f *Fleet) Candidate(w *PodRequest, node int32) (c Candidate, ok bool) {
	score := f.Score(w, node)
	if score == NotFeasible {
		return c, false
	}
	return f.candidate(w, node, score), true
}

func (f *Fleet) candidate(w *PodRequest, node, score int32) Candidate {
	l := f.rawScores[f.kindOf[node]][w.Liking]
	return Candidate{node, int64(score), Raw{TaintToleration: l.taints, NodeAffinity: l.preference}}
}

// Classes returns the number of node classes, for tests of growth. Each nominated node counts as one.
func (f *Fleet) Classes() int { return len(f.groups.Live()) + len(f.nominated) }

// Rank prepares BestAmong for a pod. It is valid until the next Sync, First or sample.
func (f *Fleet) Rank(w *PodRequest) {
	slices.SortStableFunc(f.listFeasible(w), func(a, b feasibleClass) int { return int(b.score - a.score) })
}

// BestAmong appends the first node in a bit set of each feasible class that can win: those with the
// highest Score, or all if the pod's node preferences matter.
func (f *Fleet) BestAmong(w *PodRequest, nodes []uint64, to []Candidate) []Candidate {
	best := int32(NotFeasible)
	for _, c := range f.feasible {
		if c.score < best && !f.Compares(w) {
			break
		}
		if n := f.firstAmong(c, nodes); n >= 0 {
			to, best = append(to, f.candidate(w, n, c.score)), c.score
		}
	}
	return to
}

func (f *Fleet) firstAmong(c feasibleClass, nodes []uint64) int32 {
	if nodes[c.first>>6]>>(c.first&63)&1 == 1 {
		return c.first
	}
	if c.size > 1 {
		for i, word := range f.groups.Nodes(c.class) {
			if word &= nodes[i]; word != 0 {
				return int32(i<<6 + bits.TrailingZeros64(word))
			}
		}
	}
	return -1
}

// Mark sets the bits of the feasible nodes in [first, last).
func (f *Fleet) Mark(w *PodRequest, first, last int32, marks []uint64) {
	row := f.row(w.Shape)
	for _, class := range f.groups.Live() {
		if f.scoreClass(row, w, class) != NotFeasible {
			f.groups.Mark(class, first, last, marks)
		}
	}
	for i, n := range f.nominated {
		if n >= first && n < last && f.scoreNominated(w, i) != NotFeasible {
			marks[n>>6] |= 1 << (n & 63)
		}
	}
}

// Full reports whether a schedulable node in [first, last) rejects a pod only for resources.
func (f *Fleet) Full(w *PodRequest, first, last int32) bool {
	row := f.row(w.Shape)
	for _, class := range f.groups.Live() {
		if f.scoreClass(row, w, class) == NotFeasible && !f.kinds[f.groups.Key(class).kind].refuses(w) && f.groups.Next(class, first, last) >= 0 {
			return true
		}
	}
	for i, n := range f.nominated {
		if n >= first && n < last && f.scoreNominated(w, i) == NotFeasible && !f.Refuses(w, n) {
			return true
		}
	}
	return false
}

// Next returns a class's first node in [first, last), or -1.
func (g *Groups[K]) Next(class, first, last int32) int32 {
	if first <= g.first[class] {
		if g.first[class] < last {
			return g.first[class]
		}
		return -1
	}
	nodes := g.classes[class].nodes
	for word := int(first >> 6); word<<6 < int(last); word++ {
		w := nodes[word]
		if word == int(first>>6) {
			w &^= 1<<(first&63) - 1
		}
		if w != 0 {
			if n := int32(word<<6 + bits.TrailingZeros64(w)); n < last {
				return n
			}
			return -1
		}
	}
	return -1
}

// Mark sets the bits of a class's nodes in [first, last).
func (g *Groups[K]) Mark(class, first, last int32, marks []uint64) {
	nodes := g.classes[class].nodes
	for word := int(first >> 6); word<<6 < int(last); word++ {
		marks[word] |= nodes[word] & rangeMask(word, first, last)
	}
}

// rangeMask returns the bits of a word that are in [first, last).
func rangeMask(word int, first, last int32) uint64 {
	mask := ^uint64(0)
	if from := int(first) - word<<6; from > 0 {
		mask &^= 1<<from - 1
	}
	if to := int(last) - word<<6; to < 64 {
		mask &= 1<<to - 1
	}
	return mask
}

// AnyMarked reports whether a bit in [first, last) is set.
func AnyMarked(marks []uint64, first, last int32) bool {
	for word := int(first >> 6); word<<6 < int(last); word++ {
		if marks[word]&rangeMask(word, first, last) != 0 {
			return true
		}
	}
	return false
}

// Compare adds the normalised, weighted raw scores to the totals and returns its scratch buffer.
func (p *Profile) Compare(list []Candidate, avail []int64) []int64 {
	for plugin, normalize := range [...]func([]int64){NormalizeTaints, NormalizePreference, NormalizeSpread, NormalizeAffinity} {
		different := false
		for i := 1; i < len(list) && !different; i++ {
			different = list[i].Raw[plugin] != list[0].Raw[plugin]
		}
		if !different || p.Weights[plugin] == 0 {
			continue // the plugin cannot change the order
		}
		avail = avail[:0]
		for i := range list {
			avail = append(avail, list[i].Raw[plugin])
		}
		normalize(avail)
		for i := range list {
			list[i].Rating += p.Weights[plugin] * avail[i]
		}
	}
	return avail
}
