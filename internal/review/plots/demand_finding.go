package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/report/figure"
)

// demandFinding describes the panel in which the demand exceeds the capacity most often. It leads with the free GPUs, since a
// backlog also grows beside those, as at quotas, and its peak would read as a reason to buy.
// where names the setup of all panels, and may be "".
func demandFinding(panels []figure.Panel, where string) []answer.SlideSentence {
	panels = lists.Filter(panels, func(p figure.Panel) bool { return p.Stack != nil && excessOf(p).capacity > 0 })
	if panels == nil {
		return nil
	}
	worst := slices.MaxFunc(panels, func(a, b figure.Panel) int {
		ofA, ofB := excessOf(a), excessOf(b)
		return cmp.Or(cmp.Compare(ofA.share, ofB.share), cmp.Compare(ofA.peak/ofA.capacity, ofB.peak/ofB.capacity))
	})
	e := excessOf(worst)

	peak, capacity := text.Number(e.peak, 0), text.Number(e.capacity, 0)
	title := fmt.Sprintf("running and waiting jobs peak at %s GPUs on a cluster of %s", peak, capacity)
	switch {
	case e.freeShare > 0:
		title = fmt.Sprintf("jobs queue up while %s of the GPUs are free", percent(e.freeShare))
	case e.share > 0:
		title = "jobs queue up while no GPU is free"
	}
	if name, _, _ := strings.Cut(worst.Title, cutOffMark); len(panels) > 1 {
		title += " (" + name + ")"
	}

	finding := []answer.SlideSentence{{Text: sentenceAt(where, title)}}
	if e.share > 0 {
		const format = "That is the mean over the %s of the time in which running and waiting jobs exceed the %s GPUs. With the backlog, they peak at %s."
		finding = append(finding, answer.SlideSentence{Text: fmt.Sprintf(format, percent(e.share), capacity, peak), Qualifies: true})
	}
	return finding
}

// blameQuotas keeps a reader from taking a backlog at the quotas for a lack of nodes. check may be nil.
func (c *Chart) blameQuotas(check *metrics.LogCheck) {
	if check != nil && check.Waiting != nil && check.Waiting.QuotaShare > 0.5 {
		c.qualify("In the log, " + percent(check.Waiting.QuotaShare) + " of the waiting was at quotas.")
	}
}

// demandChange compares the panels of two runs by the GPUs for which jobs wait. It is nil unless those clearly differ.
func demandChange(panels []figure.Panel, before, after row) []answer.SlideSentence {
	if len(panels) != 2 || panels[0].Stack == nil || panels[1].Stack == nil || before.where == "" || after.where == "" {
		return nil
	}
	from, to := excessOf(panels[0]), excessOf(panels[1])
	if !ranking.DifferByATenth(from.waiting, to.waiting) || math.Abs(from.waiting-to.waiting) < 1 {
		return nil
	}

	direction := "down"
	if to.waiting > from.waiting {
		direction = "up"
	}
	whole := func(gpus float64) string { return text.Number(gpus, 0) }
	title := fmt.Sprintf("waiting jobs ask for %s GPUs on average, %s from %s %s", whole(to.waiting), direction, whole(from.waiting), before.where)
	peaks := fmt.Sprintf("Running and waiting jobs then peak at %s GPUs on a cluster of %s.", whole(to.peak), whole(to.capacity))
	return []answer.SlideSentence{{Text: sentenceAt(after.where, title)}, {Text: peaks}}
}

// An excess sets the GPUs that the jobs of a panel have and ask for against those that there are.
type excess struct {
	share     float64 // of the drawn period, in which they are more
	freeShare float64 // of the capacity in those intervals

	peak, capacity float64 // in GPUs, at the highest interval
	waiting        float64 // the mean GPUs that waiting jobs ask for
}

// excessOf finds none for the jobs that take several models, which have no capacity of their own.
func excessOf(p figure.Panel) excess {
	capacity, waiting, edges := capacityOf(&p), waitingOf(&p), p.Stack.Edges
	var e excess
	var period, seconds, gpuSeconds, freeGPUSeconds, waitingGPUSeconds float64
	for i := 0; i+1 < len(edges) && edges[i] < p.X.Max; i++ {
		length, gpus := edges[i+1]-edges[i], heightOf(p.Stack, i)
		period += length
		waitingGPUSeconds += float64(waiting[i] * length)
		if gpus > e.peak || i == 0 {
			e.peak, e.capacity = gpus, capacity[i]
		}
		if capacity[i] > 0 && gpus > capacity[i]+halfGPU {
			seconds += length
			gpuSeconds += float64(capacity[i] * length)
			freeGPUSeconds += float64(max(0, capacity[i]-gpus+waiting[i]) * length)
		}
	}

	if period > 0 {
		e.waiting = waitingGPUSeconds / period
	}
	if seconds > 0 {
		e.share, e.freeShare = seconds/period, freeGPUSeconds/gpuSeconds
	}
	return e
}
