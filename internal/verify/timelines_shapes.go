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

// shapes are what the seeds of a case produce.
type shapes struct {
	placements []jsonObject              // by seed
	counts     map[string]map[string]int // the seeds with each shape, by set of jobs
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
			return given[want]*shapePart >= len(c.shapes.placements)
		}
	}
	return least <= sum && sum <= most
}

// simulatedShapes counts the combined shapes of the named jobs over the seeds.
func (c *timelineCase) simulatedShapes(names []string) map[string]int {
	s := &c.shapes
	if s.counts == nil {
		s.counts = map[string]map[string]int{}
		p, err := c.scenario.prepare(c.starts()[0][0])
		for seed := uint64(1); err == nil && seed <= shapeSeeds; seed++ {
			var r *watch.Record
			if r, err = p.run(seed); err == nil {
				jobs, _ := fieldsOf(r.Outcome())[placementNodes].(jsonObject)
				s.placements = append(s.placements, jobs)
			}
		}
	}

	key := strings.Join(names, " ")
	if s.counts[key] == nil {
		s.counts[key] = map[string]int{}
		for _, jobs := range s.placements {
			shape, _ := shapeOf(jobs, names)
			s.counts[key][shape]++
		}
	}
	return s.counts[key]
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
