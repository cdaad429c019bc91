package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// This file words the title of the demand.

// A drawnDemand has the figures of one panel.
type drawnDemand struct {
	excess
	run   int    // its position in the chart
	where string // as in the row of that run
	model string // "" for the whole cluster
}

// demandIn describes the demand that a panel draws. An empty panel has none.
func demandIn(p figure.Panel, runs []Run, run int, model string) []drawnDemand {
	if p.Stack == nil {
		return nil
	}
	return []drawnDemand{{excessOf(p), run, runs[run].row.where, model}}
}

func demandsOfRun(all []drawnDemand, run int) []drawnDemand {
	return lists.Filter(all, func(d drawnDemand) bool { return d.run == run })
}

// mostExceeded returns the panel in which the demand exceeds the capacity most often. It is nil if none has a capacity.
func mostExceeded(all []drawnDemand) *drawnDemand {
	all = lists.Filter(all, func(d drawnDemand) bool { return d.capacity > 0 })
	if all == nil {
		return nil
	}
	return new(slices.MaxFunc(all, func(a, b drawnDemand) int {
		return cmp.Or(cmp.Compare(a.share, b.share), cmp.Compare(a.peak/a.capacity, b.peak/b.capacity))
	}))
}

// unit is "GPU", or has the model before that.
func (d *drawnDemand) unit() string {
	if d.model == "" {
		return "GPU"
	}
	return text.OneLine(d.model) + " GPU"
}

// peakClause follows "peak at".
func (d *drawnDemand) peakClause() string {
	peak, capacity := text.Count(int(math.Round(d.peak)), d.unit()), text.Number(d.capacity, 0)
	if d.model == "" {
		return fmt.Sprintf("%s on a cluster of %s", peak, capacity)
	}
	return fmt.Sprintf("%s, of which the cluster has %s", peak, capacity)
}

// demandFinding describes the mostExceeded of some panels. It leads with the free GPUs, since a backlog also grows beside those,
// as at quotas, and its peak would read as a reason to buy.
func demandFinding(all []drawnDemand) []answer.SlideSentence {
	d := mostExceeded(all)
	if d == nil {
		return nil
	}
	if d.share == 0 {
		return []answer.SlideSentence{{Text: sentenceAt(d.where, "running and waiting jobs peak at "+d.peakClause())}}
	}

	title := fmt.Sprintf("jobs queue up while %s of the %ss are free", FormatPercent(d.freeShare), d.unit())
	if FormatPercent(d.freeShare) == FormatPercent(0) {
		title = fmt.Sprintf("jobs queue up while no %s is free", d.unit())
	}

	const format = "That is the mean over the %s of the time in which running and waiting jobs exceed the %s GPUs. With the backlog, they peak at %s."
	method := fmt.Sprintf(format, FormatPercent(d.share), text.Number(d.capacity, 0), text.Number(d.peak, 0))
	return []answer.SlideSentence{{Text: sentenceAt(d.where, title)}, {Text: method, Qualifies: true}}
}

// blameQuotas keeps a reader from taking a backlog at the quotas for a lack of nodes. check may be nil.
func (c *Chart) blameQuotas(check *metrics.LogCheck, cause ranking.UnchangedCause) {
	switch {
	case check != nil && check.Waiting.IsAtStatedQuotas():
		c.qualify("In the log, " + FormatPercent(check.Waiting.QuotaShare) + " of the waiting was at quotas.")
	case cause.Lever == ranking.QuotaLever:
		// The sentence before it ends in a number, with which an opening share would read as a decimal.
		c.qualify("Of the remaining wait, " + FormatPercent(cause.Share) + " is for quota.")
	}
}

// demandChange compares the panels of two runs by the GPUs of all models for which jobs wait. Unless those clearly differ, it is
// the finding on the second run, which the headline names.
func demandChange(all []drawnDemand) []answer.SlideSentence {
	before, after := demandsOfRun(all, 0), demandsOfRun(all, 1)
	busiest := mostExceeded(after)
	if before == nil || busiest == nil || before[0].where == "" || busiest.where == "" {
		return demandFinding(all)
	}

	from, to := waitingGPUs(before), waitingGPUs(after)
	if !ranking.DifferByATenth(from, to) || math.Abs(from-to) < 1 {
		return demandFinding(after)
	}

	direction := "down"
	if to > from {
		direction = "up"
	}
	title := fmt.Sprintf("waiting jobs ask for %s GPUs on average, %s from %s %s", meanGPUs(to), direction, meanGPUs(from), before[0].where)
	peak := fmt.Sprintf("Running and waiting jobs then peak at %s.", busiest.peakClause())
	return []answer.SlideSentence{{Text: sentenceAt(busiest.where, title)}, {Text: peak}}
}

func waitingGPUs(panels []drawnDemand) float64 {
	return lists.Sum(lists.Map(panels, func(d drawnDemand) float64 { return d.waiting }))
}

// meanGPUs gives a small mean a decimal, since "0 GPUs" would deny the waiting that the chart shows.
func meanGPUs(gpus float64) string {
	if gpus < 9.95 {
		return text.Number(gpus, 1)
	}
	return text.Number(gpus, 0)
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
