package plugins

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/rng"
)

// NormalizeTaints scales SoftTaints counts in place. Fewer is better, and none scores MaxScore.
func NormalizeTaints(scores []int64) { normalize(scores, true) }

// NormalizePreference scales preferred node affinity weights in place. No match scores 0.
func NormalizePreference(scores []int64) { normalize(scores, false) }

// normalize scales by the highest raw score; reversed, it subtracts from MaxScore.
func normalize(scores []int64, reverse bool) {
	highest := int64(0)
	for _, s := range scores {
		highest = max(highest, s)
	}
	for i := range scores {
		if highest > 0 {
			scores[i] = MaxScore * scores[i] / highest
		}
		if reverse {
			scores[i] = MaxScore - scores[i]
		}
	}
}

// NormalizeAffinity scales signed pod affinity weights in place. If all are equal, all score 0.
func NormalizeAffinity(scores []int64) {
	lowest, highest := int64(math.MaxInt64), int64(math.MinInt64)
	for _, s := range scores {
		lowest, highest = min(lowest, s), max(highest, s)
	}
	for i := range scores {
		if highest == lowest {
			scores[i] = 0
			continue
		}
		scores[i] = int64(MaxScore * (float64(scores[i]-lowest) / float64(highest-lowest)))
	}
}

// SpreadTerm is a ScheduleAnyway spread constraint evaluated on one node.
type SpreadTerm struct {
	Matching int64 // pods that match, in the node's domain
	MaxSkew  int64
	Domains  int64 // domains among the feasible nodes
}

// NoSpread is the raw score of a node without the topology key. It normalises to 0.
const NoSpread = -1

// SpreadScore returns PodTopologySpread's raw score: matching pods, weighted by log(domains + 2).
func SpreadScore(terms []SpreadTerm) int64 {
	sum := 0.0
	for _, t := range terms {
		sum += float64(float64(t.Matching)*rng.Log(float64(t.Domains+2))) + float64(t.MaxSkew-1)
	}
	return int64(math.Round(sum))
}

// NormalizeSpread turns raw scores of PodTopologySpread into scores: fewest is best.
func NormalizeSpread(scores []int64) {
	lowest, highest := int64(math.MaxInt64), int64(0)
	for _, s := range scores {
		if s != NoSpread {
			lowest, highest = min(lowest, s), max(highest, s)
		}
	}
	for i, s := range scores {
		switch {
		case s == NoSpread:
			scores[i] = 0
		case highest == 0:
			scores[i] = MaxScore
		default:
			scores[i] = MaxScore * (highest + lowest - s) / highest
		}
	}
}

// ImageScore is the score of ImageLocality: the bytes of a pod's images that a node has,
// each scaled by the share of nodes that have it, between 23 MB and 1000 MB a container.
func ImageScore(bytes, containers int64) int64 {
	const mb = 1024 * 1024
	lowest, highest := int64(23*mb), 1000*mb*containers
	bytes = max(lowest, min(bytes, highest))
	return MaxScore * (bytes - lowest) / (highest - lowest)
}
