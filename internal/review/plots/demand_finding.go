package plots

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/report/figure"
)

// demandFinding says how often the demand exceeds the capacity, in the panel where it does so most. A queue also grows beside
// free GPUs, as at quotas, so the title alone would read as a reason to buy.
func demandFinding(panels []figure.Panel) []answer.SlideSentence {
	panels = lists.Filter(panels, func(p figure.Panel) bool { return p.Stack != nil })
	if panels == nil {
		return nil
	}
	worst := slices.MaxFunc(panels, func(a, b figure.Panel) int { return cmp.Compare(excessOf(a).share, excessOf(b).share) })
	e := excessOf(worst)
	if e.share == 0 {
		return []answer.SlideSentence{{Text: "The running and the waiting jobs together fit the cluster."}}
	}

	title := "The running and the waiting jobs together exceed the capacity " + e.frequency()
	free := "At those times, " + percent(e.freeShare) + " of the GPUs are free"

	// The first sentence that does not hold for all panels names its own.
	name, _, _ := strings.Cut(worst.Title, cutOffMark)
	frequencies := lists.Distinct(lists.Map(panels, func(p figure.Panel) string { return excessOf(p).frequency() }))
	switch {
	case len(frequencies) > 1:
		title += " (" + name + ")"
	case len(panels) > 1:
		free += " (" + name + ")"
	}
	return []answer.SlideSentence{{Text: title + "."}, {Text: free + ".", Qualifies: true}}
}

// An excess is the intervals of a panel in which the jobs have and ask for more GPUs than there are.
type excess struct {
	share     float64 // of the drawn period
	freeShare float64 // of the capacity in those intervals
}

func (e excess) frequency() string {
	switch {
	case e.share == 0:
		return "never"
	case e.share < 0.5:
		return "at times"
	}
	return "most of the time"
}

// excessOf finds none for the jobs that take several models, which have no capacity of their own.
func excessOf(p figure.Panel) excess {
	capacity, waiting, edges := capacityOf(&p), waitingOf(&p), p.Stack.Edges
	var period, seconds, gpuSeconds, freeGPUSeconds float64
	for i := 0; i+1 < len(edges) && edges[i] < p.X.Max; i++ {
		length, gpus := edges[i+1]-edges[i], heightOf(p.Stack, i)
		period += length
		if capacity[i] > 0 && gpus > capacity[i]+halfGPU {
			seconds += length
			gpuSeconds += float64(capacity[i] * length)
			freeGPUSeconds += float64(max(0, capacity[i]-gpus+waiting[i]) * length)
		}
	}

	if seconds == 0 {
		return excess{}
	}
	return excess{share: seconds / period, freeShare: freeGPUSeconds / gpuSeconds}
}
