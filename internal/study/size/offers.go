package size

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Offer is the smallest purchase of one offer with which today's cluster meets the targets.
type Offer struct {
	Name     string `json:"name"`
	GPUModel string `json:"gpu_model"`

	// Nodes are added to today's. Both are null if no number meets the targets, or if the speed is unknown.
	Nodes       *int     `json:"nodes"`
	CostPerHour *float64 `json:"cost_per_hour"`

	// Speed is that of its GPUs over those on which the durations were measured. It is null if nobody has stated it,
	// and NodesAtEqualSpeed then has the nodes that a speed of 1 would take.
	Speed             *float64 `json:"speed"`
	NodesAtEqualSpeed *int     `json:"nodes_at_equal_speed,omitempty"`

	// TooSmallFor is the share of the work whose pods have more than the GPUs of one of its nodes.
	TooSmallFor float64 `json:"too_small_for,omitempty"`
	GPUs        int     `json:"gpus_per_node"`

	BreakEven *BreakEven `json:"break_even,omitempty"`
	Point     *Point     `json:"point,omitempty"` // the cluster with Nodes

	unstated string // how to state the speeds that the scenario lacks
}

// BreakEven says from which speed an offer costs less than the cheapest one of another GPU model. All
// speeds are those of its GPUs over the rival's.
type BreakEven struct {
	Rival      string `json:"rival"`
	RivalModel string `json:"rival_gpu_model"`

	Speed     *float64   `json:"speed"`  // null if it is cheaper at no speed up to fastestTried
	Stated    *float64   `json:"stated"` // by the scenario, or null
	Published *Published `json:"published"`
}

// A break-even is searched in steps of speedStep up to fastestTried.
const (
	speedStep    = 0.05
	fastestTried = 8
)

// workInLargerPods returns the share of the work that jobs have whose pods need more than some GPUs.
func workInLargerPods(c *sim.Config, gpus int) float64 {
	isLarger := func(set workloads.PodSet) bool { return set.Request[topology.GPU] > int64(gpus)*topology.Milli }
	var all, larger float64
	for i := range c.NumJobs() {
		j := c.Job(i)
		work := float64(float64(j.TotalGPUs()) * float64(j.Work()))
		all += work
		if slices.ContainsFunc(j.PodSets, isLarger) {
			larger += work
		}
	}
	return larger / max(1, all)
}

// offer describes the i-th offer, without a purchase.
func (c *catalogue) offer(i int) Offer {
	given := &c.offers[i]
	o := Offer{Name: given.Name, GPUModel: modelOf(given), GPUs: given.GPUs, TooSmallFor: workInLargerPods(c.today, given.GPUs), unstated: c.howToState()}
	if c.knowsSpeed(o.GPUModel) {
		o.Speed = new(c.speedOf(o.GPUModel))
	}
	return o
}

func (c *catalogue) unneededOffers() (offers Offers) {
	for _, listed := range c.file.Offers {
		o := c.offer(slices.IndexFunc(c.offers, func(o file.Offer) bool { return o.Name == listed.Name }))
		o.Nodes, o.CostPerHour = new(0), new(0.0)
		offers = append(offers, o)
	}
	return offers
}

// buysOnly selects the candidates that have a price, and buy nothing but one certain lot.
func buysOnly(is func(Lot) bool) func(*candidate) bool {
	return func(c *candidate) bool {
		bought := c.Owned.Bought()
		return len(bought) == 1 && is(bought[0]) && c.ExtraPerHour != nil
	}
}

// offers returns the purchase of each offer alone, with the cheapest first.
func (h *chooser) offers() (offers Offers, err error) {
	c := h.q.catalogue
	for i := range c.offers {
		o := c.offer(i)
		if alone := h.cheapest(buysOnly(func(l Lot) bool { return l.IsOffer && l.Name == o.Name })); alone != nil {
			o.Nodes, o.CostPerHour, o.Point = new(alone.Owned.Bought().nodes()), alone.ExtraPerHour, alone.point
		}
		counts := h.q.ampleCounts(0, c.offers[i].Unit(), o.GPUs, o.GPUModel)[1:]
		if o.Speed == nil {
			at, err := h.firstAccepted(len(counts), func(at int) []string { return h.buying(i, counts[at], 1) })
			if err != nil {
				return nil, err
			}
			if at >= 0 {
				o.NodesAtEqualSpeed = &counts[at]
			}
		}

		// Nobody knows the speed of a new model on the site's jobs, so it gets the speed at which it would undercut its
		// cheapest rival. The speed of a model that the cluster has would change that rival too.
		rival := h.cheapest(buysOnly(func(l Lot) bool { return l.GPUModel != o.GPUModel }))
		isNewModel := o.GPUModel != c.base && !slices.Contains(c.today.Cluster.Models, o.GPUModel)
		if rival != nil && isNewModel {
			o.BreakEven, err = h.breakEven(i, counts, rival)
			if err != nil {
				return nil, err
			}
		}
		offers = append(offers, o)
	}
	cost := func(o Offer) float64 { return file.Or(o.CostPerHour, math.Inf(1)) }
	slices.SortStableFunc(offers, func(a, b Offer) int { return cmp.Compare(cost(a), cost(b)) })
	return offers, nil
}

// buying returns the paths and values that add nodes of the i-th offer to today's cluster, at a speed over the base's.
func (h *chooser) buying(i, nodes int, speed float64) []string {
	c, lots := h.q.catalogue, h.lotsAt(h.todays)
	lots[len(h.q.kinds)+i].Nodes = nodes
	return append(h.q.pairsOf(&Choice{Owned: lots, Pools: namesOf(c.pools)}), c.atSpeed(map[string]float64{modelOf(&c.offers[i]): speed})...)
}

// breakEven takes the most nodes of the i-th offer that cost less than a rival's purchase, and finds the lowest speed
// at which they meet the targets.
func (h *chooser) breakEven(i int, counts []int, rival *candidate) (*BreakEven, error) {
	c, other := h.q.catalogue, rival.Owned.Bought()[0]
	model, rivalsSpeed := modelOf(&c.offers[i]), c.speedOf(other.GPUModel)
	b := &BreakEven{Rival: other.Name, RivalModel: other.GPUModel, Published: publishedRatio(model, other.GPUModel)}
	if c.speeds[model] > 0 {
		b.Stated = new(c.speedOf(model) / rivalsSpeed)
	}
	limit := *rival.ExtraPerHour * (1 - costRounding)
	for _, nodes := range slices.Backward(counts) {
		if float64(nodes)*c.offers[i].NodeHour >= limit {
			continue
		}
		bought, err := h.q.with(h.buying(i, nodes, 1))
		if err != nil {
			return nil, err
		}
		if withSpares := metrics.OwnedBetween(bought.Config, rival.bill.From, rival.bill.To); withSpares.PerHour >= rival.bill.OwnedPerHour*(1-costRounding) {
			continue
		}
		ratio := func(at int) float64 { return float64(at+1) / (1 / speedStep) }
		at, err := h.firstAccepted(fastestTried/speedStep, func(at int) []string { return h.buying(i, nodes, ratio(at)*rivalsSpeed) })
		if at >= 0 {
			b.Speed = new(ratio(at))
		}
		return b, err
	}
	return b, nil
}

// firstAccepted bisects n variants of the scenario, each with more capacity than the one before, for the first
// that a purchase may rest on. It returns decide.None if not even the last one is.
func (h *chooser) firstAccepted(n int, pairs func(at int) []string) (int, error) {
	variants := h.over(make([][]string, n), func(at int) (*scenario.Scenario, error) { return h.q.with(pairs(at)) })
	at, err := variants.narrow(n-1, h.accepts)
	if at == decide.None {
		return at, err
	}
	return decide.Least(at, decide.Doubling(at, n-1), func(at int) (bool, error) {
		if err := variants.visit(at); err != nil {
			return false, err
		}
		err := variants.confirm(variants.points[at])
		return h.accepts(variants.points[at]), err
	})
}
