package plots

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// halfGPU is the least difference between two panels of the demand that is no rounding.
const halfGPU = 0.5

// An outage is the first period in which a what-if lacks more of today's capacity than it does at other times. Its times are in
// seconds, and +Inf if the panel ends before them.
type outage struct {
	end      float64
	recovery float64 // from the end on, the first time at which no more GPUs wait than today
	peakGPUs float64 // of the demand, until the recovery
}

// markOutage takes a chart of the demand with today's panel and that of a what-if, or with such a pair for each GPU model. It
// reports whether the what-if has an outage.
func markOutage(c *Chart) (hasOutage bool) {
	for pair := range slices.Chunk(c.Panels, 2) {
		if markOutageIn(pair) {
			hasOutage = true
		}
	}

	if slices.ContainsFunc(c.Panels, func(p figure.Panel) bool { return p.Uprights != nil }) {
		c.explain("The queue has recovered once no more GPUs wait than today.")
	}
	return hasOutage
}

func markOutageIn(pair []figure.Panel) bool {
	today, whatIf := &pair[0], &pair[1]
	o := findOutage(today, whatIf)
	if o == nil {
		return false
	}

	// The queue that the outage causes is the answer, so the axis must have room for it.
	for i := range pair {
		p := &pair[i]
		p.Lines[0].Bold = true
		p.Y.Max = max(p.Y.Max, float64(1.05*o.peakGPUs))
		if highestOf(p.Stack) <= p.Y.Max {
			p.Title, _, _ = strings.Cut(p.Title, cutOffMark)
		}
	}

	switch {
	case math.IsInf(o.end, 1):
	case math.IsInf(o.recovery, 1):
		whatIf.Title += ": the queue does not recover in this period"
	case o.recovery == o.end:
		whatIf.Title += ": the queue is no longer than today's when the nodes return"
	default:
		whatIf.Title += ": the queue recovers about " + tableprint.Rounded(o.recovery-o.end) + " after the nodes return"
		whatIf.Uprights = append(whatIf.Uprights, figure.Upright{X: o.recovery, Text: "recovered"})
	}
	return true
}

// findOutage returns nil if the capacities differ by the same amount throughout.
func findOutage(today, whatIf *figure.Panel) *outage {
	if today.Stack == nil || whatIf.Stack == nil {
		return nil
	}

	// A longer run has wider intervals, so today's values are means over those of the what-if.
	edges := whatIf.Stack.Edges
	end := min(whatIf.X.Max, slices.Max(today.Stack.Edges))
	excess := func(valuesOf func(*figure.Panel) []float64) (differences []float64) {
		own, others := valuesOf(whatIf), valuesOf(today)
		for i := 0; i+1 < len(edges) && edges[i] < end; i++ {
			differences = append(differences, own[i]-meanOver(today.Stack.Edges, others, edges[i], min(end, edges[i+1])))
		}
		return differences
	}
	capacity, waiting := excess(capacityOf), excess(waitingOf)

	isDown := func(gpus float64) bool { return gpus < min(0, slices.Max(capacity))-halfGPU }
	first := slices.IndexFunc(capacity, isDown)
	if first < 0 {
		return nil
	}

	o := &outage{end: math.Inf(1), recovery: math.Inf(1)}
	for i := first; i < len(capacity); i++ {
		if !isDown(capacity[i]) {
			o.end = min(o.end, edges[i])
		}
		if edges[i] >= o.end && waiting[i] < halfGPU {
			o.recovery = edges[i]
			break
		}
		o.peakGPUs = max(o.peakGPUs, heightOf(whatIf.Stack, i))
	}
	return o
}

func capacityOf(p *figure.Panel) []float64 {
	return lists.Map(p.Lines[0].Points, func(at figure.Point) float64 { return at.Y })
}

func waitingOf(p *figure.Panel) []float64 { return p.Stack.Layers[len(p.Stack.Layers)-1].Values }

// meanOver averages the values between some edges over a period that those cover.
func meanOver(edges, values []float64, from, to float64) (mean float64) {
	for i := range len(edges) - 1 {
		overlap := max(0, min(to, edges[i+1])-max(from, edges[i]))
		mean += values[i] * overlap / (to - from)
	}
	return mean
}

func heightOf(s *figure.Stack, interval int) float64 {
	return lists.Sum(lists.Map(s.Layers, func(l figure.Layer) float64 { return l.Values[interval] }))
}

func highestOf(s *figure.Stack) (highest float64) {
	for i := range len(s.Edges) - 1 {
		highest = max(highest, heightOf(s, i))
	}
	return highest
}
