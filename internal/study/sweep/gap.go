package sweep

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
)

// A gap lies between two neighbouring sizes of a sweep, which it gives by their distance from the base size.
// far is 0 if the gap lies beyond the last size.
type gap struct {
	near, far int
	unit      string
}

// looksDown reports whether the base size is the largest, so that only smaller ones can be set against it.
func (s *sizeRankings) looksDown() bool { return s.base == len(s.rankings)-1 }

func (s *sizeRankings) distance(size int) int {
	d := s.sizeOf(s.rankings[size].points[0]) - s.sizeOf(s.rankings[s.base].points[0])
	return max(d, -d)
}

// gapAbove returns the gap after the largest size at which a loser is still behind.
func (s *sizeRankings) gapAbove(isMatched func(size int) bool) gap {
	g := gap{unit: s.unit()}
	size := len(s.rankings) - 1
	for size > s.base && isMatched(size) {
		g.far = s.distance(size)
		size--
	}
	g.near = s.distance(size)
	return g
}

// gapBelow returns the gap after the last size down to which a winner keeps up.
func (s *sizeRankings) gapBelow(keepsUp func(size int) bool) gap {
	g := gap{unit: s.unit()}
	for size := s.base - 1; size >= 0; size-- {
		if !keepsUp(size) {
			g.far = s.distance(size)
			break
		}
		g.near = s.distance(size)
	}
	return g
}

// need bounds the whole nodes or GPUs that a loser has to add.
func (g gap) need() string {
	unit := "more " + g.unit
	switch g.far {
	case 0:
		return "over " + text.Count(g.near, unit)
	case g.near + 1:
		return text.Count(g.far, unit)
	}
	return fmt.Sprintf("%d to %s", g.near+1, text.Count(g.far, unit))
}

// worth bounds a gain. Unlike need, it does not round up: the gain may be a small part of a node.
func (g gap) worth() string {
	switch {
	case g.far == 0:
		return "over " + text.Count(g.near, g.unit)
	case g.near == 0:
		return "at most " + text.Count(g.far, g.unit)
	}
	return fmt.Sprintf("%d to %s", g.near, text.Count(g.far, g.unit))
}

// spared bounds the whole nodes or GPUs that a winner can do without.
func (g gap) spared() string {
	switch {
	case g.far == 0:
		return "at least " + text.Count(g.near, g.unit)
	case g.far == 1:
		return "no whole " + g.unit
	case g.near == 0:
		return "fewer than " + text.Count(g.far, g.unit)
	case g.far == g.near+1:
		return text.Count(g.near, g.unit)
	}
	return fmt.Sprintf("%d to %s", g.near, text.Count(g.far-1, g.unit))
}

// narrowing returns the distances of a few sizes that would narrow the gap. There are none between neighbouring nodes.
func (g gap) narrowing() (distances []int) {
	if g.far == 0 {
		return slices.Compact([]int{(3*g.near + 1) / 2, 2 * g.near, 3 * g.near})
	}
	const parts = 4
	for i := 1; i < parts; i++ {
		if d := g.near + i*(g.far-g.near)/parts; d > g.near {
			distances = append(distances, d)
		}
	}
	return slices.Compact(distances)
}
