package training

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

// Plan is the step of one model on one gang. It is shared and immutable.
type Plan struct {
	Compute   int64 // ns
	Exchanges []Exchange
	// Ideal is the cost of each exchange at the ideal placement, on the faster of the fabric and its
	// reference. Slowdowns are relative to it.
	Ideal []fabric.Cost
	// Measured is the ideal step on the reference fabric in ns, at which durations hold.
	Measured int64
	// Oversized means that the gang does not fit the reference's cluster, which is then not used.
	Oversized bool

	podGPUs []int32
}

// Times are the length of a step and of all its exchanges, hidden or not, in ns.
type Times struct{ Step, Exchange int64 }

// Times returns the times for one cost per exchange.
func (p *Plan) Times(costs []fabric.Cost) Times {
	t := Times{Step: p.Compute}
	for i, c := range costs {
		t.Step += p.Exchanges[i].Exposed(c)
		t.Exchange += bounded(c)
	}
	return t
}

// AtLeast returns the larger of each time.
func (t Times) AtLeast(least Times) Times {
	return Times{max(t.Step, least.Step), max(t.Exchange, least.Exchange)}
}

// faster returns the costs with the shorter step. Nil costs lose.
func (p *Plan) faster(a, b []fabric.Cost) []fabric.Cost {
	x, y := p.Times(a), p.Times(b)
	if a == nil || b != nil && cmp.Or(cmp.Compare(y.Step, x.Step), cmp.Compare(y.Exchange, x.Exchange)) < 0 {
		return b
	}
	return a
}

// Planner makes each plan once. It is not safe for concurrent use.
type Planner struct {
	own, reference network
	plans          map[planKey][]*Plan
}

type network struct {
	*fabric.Fabric
	scratch *fabric.Scratch
}

type planKey struct {
	model *workloads.ModelProfile
	pods  int
}

// NewPlanner returns a planner for a fabric. reference is the fabric on which durations were
// measured; nil means the same.
func NewPlanner(f, reference *fabric.Fabric) *Planner {
	p := &Planner{own: network{f, fabric.NewScratch(f)}, plans: map[planKey][]*Plan{}}
	if reference != nil {
		p.reference = network{reference, fabric.NewScratch(reference)}
	}
	return p
}

// Plan returns the step of a model on pods of the given milli-GPU, in rank order.
func (p *Planner) Plan(m *workloads.ModelProfile, podGPUs []int32) *Plan {
	key := planKey{m, len(podGPUs)}
	for _, plan := range p.plans[key] {
		if slices.Equal(plan.podGPUs, podGPUs) {
			return plan
		}
	}
	plan := p.build(m, podGPUs)
	p.plans[key] = append(p.plans[key], plan)
	return plan
}

func (p *Planner) build(m *workloads.ModelProfile, podGPUs []int32) *Plan {
	ranks := Ranks(podGPUs)
	plan := newPlan(m, int64(max(1, len(ranks))))
	plan.podGPUs = slices.Clone(podGPUs)
	if plan.Ideal = p.own.ideal(plan, podGPUs); plan.Ideal == nil {
		plan.Ideal = p.own.ideal(plan, ranks) // unequal pods may fit only in another order
	}
	measured := plan.Ideal
	switch r := p.reference; {
	case r.Fabric == nil:
	case r.Packings(podGPUs) != nil:
		measured = r.ideal(plan, podGPUs)
	case r.Packings(ranks) != nil: // its hosts are smaller than the pods
		measured = r.ideal(plan, ranks)
	default:
		plan.Oversized = true
	}
	plan.Measured, plan.Ideal = plan.Times(measured).Step, plan.faster(plan.Ideal, measured)
	return plan
}

// Ranks splits the milli-GPU of pods into those of their ranks.
func Ranks(podGPUs []int32) []int32 {
	var ranks []int32
	for _, g := range podGPUs {
		for ; g > 0; g -= topology.Milli {
			ranks = append(ranks, min(g, topology.Milli))
		}
	}
	return ranks
}

// ideal returns the costs at the ideal placement, or nil if there is none. No placement need be best
// for several exchanges at once, so these take the fastest packing instead of their bounds.
func (n network) ideal(p *Plan, podGPUs []int32) []fabric.Cost {
	if len(p.Exchanges) == 1 && p.Exchanges[0].Traffic.Group == 0 {
		return []fabric.Cost{n.Best(n.scratch, podGPUs, p.Exchanges[0].Traffic)}
	}
	var best []fabric.Cost
	for _, pods := range n.Packings(podGPUs) {
		costs := make([]fabric.Cost, len(p.Exchanges))
		for i := range costs {
			costs[i] = n.Collect(n.scratch, pods, p.Exchanges[i].Traffic)
		}
		best = p.faster(best, costs)
	}
	return best
}

// WithShare returns a copy of a model whose step on the reference fabric is exposed communication
// for the given share. It chooses GradientBytes if that is 0, and otherwise Compute.
func (p *Planner) WithShare(m *workloads.ModelProfile, podGPUs []int32, share float64) *workloads.ModelProfile {
	own := *m
	if len(Ranks(podGPUs)) < 2 {
		return &own
	}
	free, low, high, raises := &own.Compute, int64(1), int64(workloads.MaxStep), false
	if m.GradientBytes == 0 {
		free, high, raises = &own.GradientBytes, workloads.MaxGradient, true
	}
	for low < high {
		*free = low + (high-low)/2
		plan := p.build(&own, podGPUs)
		if below := float64(plan.Measured-plan.Compute) < share*float64(plan.Measured); below == raises {
			low = *free + 1
		} else {
			high = *free
		}
	}
	*free = low
	return &own
}
