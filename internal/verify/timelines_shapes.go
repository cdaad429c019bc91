package verify

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/verify/watch"
)

// kube-scheduler breaks ties at random, so placements differ between repetitions. They are compared
// by shape: the sorted pod counts per node, for each job and for all jobs together.

// shapes counts the seeds that produce each shape, by set of jobs.
type shapes struct {
	seeds int
	of    map[string]map[string]int
}

// A shape common to all repetitions must occur in 1/shapePart of shapeSeeds runs.
const (
	shapeSeeds = 50
	shapePart  = 5
)

// sameShape reports whether placements have recorded shapes. If the shape varies in both the
// recordings and the simulations, only the pod count is compared.
func (c *timelineCase) sameShape(values []any, got any) bool {
	jobs, _ := got.(map[string]any)
	names := slices.Sorted(maps.Keys(jobs))
	for _, name := range names {
		if !c.shapeMatches(values, jobs, name) {
			return false
		}
	}
	return c.shapeMatches(values, jobs, names...)
}

// shapeMatches compares the combined shape of the named jobs.
func (c *timelineCase) shapeMatches(values []any, got map[string]any, names ...string) bool {
	shape, sum := shapeOf(got, names)
	wanted := map[string]bool{}
	least, most := math.Inf(1), math.Inf(-1)
	for _, v := range values {
		of, _ := v.(map[string]any)
		want, n := shapeOf(of, names)
		wanted[want] = true
		least, most = min(least, n), max(most, n)
	}
	given := c.simulatedShapes(names)
	switch {
	case len(given) == 1:
		return wanted[shape]
	case len(wanted) == 1:
		for want := range wanted {
			return given[want]*shapePart >= c.shapes.seeds
		}
	}
	return least <= sum && sum <= most
}

// simulatedShapes counts the combined shapes of the named jobs over the seeds.
func (c *timelineCase) simulatedShapes(names []string) map[string]int {
	if c.shapes.of == nil {
		c.shapes.of = map[string]map[string]int{}
		p, err := c.scenario.prepare(c.phases[0])
		for seed := uint64(1); err == nil && seed <= shapeSeeds; seed++ {
			var r *watch.Record
			if r, err = p.run(seed); err == nil {
				c.shapes.add(fieldsOf(r.Outcome())[placementNodes])
			}
		}
	}
	return c.shapes.of[strings.Join(names, " ")]
}

func (s *shapes) add(placements any) {
	s.seeds++
	jobs, _ := placements.(map[string]any)
	names := slices.Sorted(maps.Keys(jobs))
	subjects := [][]string{names}
	if len(names) > 1 {
		for i := range names {
			subjects = append(subjects, names[i:i+1])
		}
	}
	for _, names := range subjects {
		key := strings.Join(names, " ")
		if s.of[key] == nil {
			s.of[key] = map[string]int{}
		}
		shape, _ := shapeOf(jobs, names)
		s.of[key][shape]++
	}
}

// shapeOf returns the numbers of pods per node, sorted, and their sum.
func shapeOf(jobs map[string]any, names []string) (shape string, sum float64) {
	on := map[string]float64{}
	for _, name := range names {
		list, _ := jobs[name].([]any)
		for _, pair := range list {
			if p, _ := pair.([]any); len(p) == 2 {
				on[asString(p[0])] += number(p[1])
				sum += number(p[1])
			}
		}
	}
	return fmt.Sprint(slices.Sorted(maps.Values(on))), sum
}
