package workload

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/workloads"
)

// These are shares of the work that a factor of demand should give.
const (
	toleratedMiss = 0.04
	largeJobShare = 0.01
)

// A drawnJob is in the last, partial layer of copies if its draw is below the fraction of its factor.
type drawnJob struct {
	work float64
	draw *float64
}

// The draws that put a job into any partial layer, and into none.
const alwaysDrawn, neverDrawn = 0, 1 - 1e-9

// redrawLargeJobs changes some of the evenDraws, so that the jobs of each factor get that multiple of their work.
func redrawLargeJobs(jobs *joblist.List, factors *demandFactors, draws []float64) {
	byFactor := map[float64][]drawnJob{}
	for i, j := range jobs.All() {
		if j.Duration < workloads.MaxTime {
			factor := factors.of(j)
			work := float64(j.TotalGPUs()) * float64(j.Work())
			byFactor[factor] = append(byFactor[factor], drawnJob{work, &draws[i]})
		}
	}

	for factor, drawn := range byFactor {
		fitLastLayer(drawn, factor)
	}
}

// fitLastLayer chooses the large jobs anew if the copies would miss their work. The small jobs keep their draws, since their
// number decides the quantiles of the wait.
func fitLastLayer(jobs []drawnJob, factor float64) {
	// 1. Sum the work that the layer lacks. That is negative if it has too much.
	_, fraction := math.Modf(factor)
	var intended, lacking float64
	for _, j := range jobs {
		intended += float64(factor * j.work)
		lacking += float64(fraction * j.work)
		if *j.draw < fraction {
			lacking -= j.work
		}
	}
	if math.Abs(lacking) <= toleratedMiss*intended {
		return
	}

	// 2. Take the large jobs out of it.
	large := slices.DeleteFunc(jobs, func(j drawnJob) bool { return j.work < largeJobShare*intended })
	for _, j := range large {
		if *j.draw < fraction {
			lacking += j.work
		}
		*j.draw = neverDrawn
	}

	// 3. Put in those that fit, the largest first.
	slices.SortStableFunc(large, func(a, b drawnJob) int { return cmp.Compare(b.work, a.work) })
	var smallestLeft *drawnJob
	for _, j := range large {
		if j.work > lacking {
			smallestLeft = &j
			continue
		}
		*j.draw = alwaysDrawn
		lacking -= j.work
	}

	// 4. One more may exceed the work by less than the layer lacks without it.
	if smallestLeft != nil && smallestLeft.work < 2*lacking {
		*smallestLeft.draw = alwaysDrawn
	}
}
