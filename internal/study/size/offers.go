package size

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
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

	position int    // among the scenario's offers
	unstated string // how to state the speeds that the scenario lacks
}

// BreakEven says from which speed an offer costs less than the cheapest one of another GPU model. All
// speeds are those of its GPUs over the rival's.
type BreakEven struct {
	Rival      string `json:"rival"`
	RivalModel string `json:"rival_gpu_model"`

	Speed     *float64   `json:"speed"`  // null if it is dearer at every speed up to fastestTried
	Stated    *float64   `json:"stated"` // by the scenario, or null
	Published *Published `json:"published"`
}

// A break-even is searched in steps of speedStep up to fastestTried.
const (
	speedStep    = 0.05
	fastestTried = 8
)

// A catalogue is a scenario's offers, with what it knows of their speeds.
type catalogue struct {
	offers      []file.Offer
	today       *topology.Cluster
	models      []string           // of the offers
	tooSmallFor []float64          // likewise; see Offer
	base        string             // the model on which the durations were measured
	speeds      map[string]float64 // as stated, or else 1 for the base alone
	rules       []file.Rule
	topGPUs     float64 // more GPUs of the base's speed shorten no wait

	keepPrices bool // for a target on a cost; they may not suit the new nodes, which have their own
}

// catalogueOf returns nil for a scenario without offers.
func catalogueOf(s *scenario.Scenario, f *file.File, targets []Target) (*catalogue, error) {
	if len(f.Offers) == 0 {
		return nil, nil
	}
	c := &catalogue{offers: f.Offers, today: s.Config.Cluster, speeds: f.Speeds, rules: f.Workload.Rules, topGPUs: ampleGPUs(s)}
	c.keepPrices = slices.ContainsFunc(targets, func(t Target) bool { return !t.BoundsTime() })
	for i := range f.Offers {
		if f.Offers[i].Buy > 0 {
			return nil, fmt.Errorf("offers[%s].buy: the search for nodes chooses it: remove it, or list the bought nodes in the cluster", f.Offers[i].Name)
		}
		c.models = append(c.models, clusters.ModelOf(&f.Offers[i], c.today))
		c.tooSmallFor = append(c.tooSmallFor, workInLargerPods(s.Config, f.Offers[i].GPUs))
	}
	c.base = cmp.Or(file.Or(f.Reference, file.Reference{}).GPUModel, clusters.ModelOf(&file.Offer{}, c.today))
	if len(f.Speeds) == 0 {
		c.speeds = map[string]float64{c.base: 1}
	}
	return c, nil
}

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

// howToState returns the sentence that asks for the missing speeds, with the scenario's own names of the models.
func (c *catalogue) howToState() string {
	var entries []string
	for _, model := range lists.Distinct(slices.Concat([]string{c.base}, c.today.Models, c.models)) {
		speed := "?"
		if stated, isKnown := c.speeds[model]; isKnown {
			speed = ratioText(stated)
		}
		entries = append(entries, model+": "+speed)
	}
	return fmt.Sprintf("State them as reference: {gpuModel: %s} and speeds: {%s}.", c.base, strings.Join(entries, ", "))
}

// baseSpeed returns the speed of the base in the scale of the scenario's speeds.
func (c *catalogue) baseSpeed() float64 { return cmp.Or(c.speeds[c.base], 1) }

// overrides buys some units of the i-th offer, whose model gets a speed in the scale of the scenario's.
func (c *catalogue) overrides(i, units int, speed float64) ([]file.Override, error) {
	pairs := []string{fmt.Sprintf("offers[%d].buy", i), strconv.Itoa(units)}
	if !c.keepPrices {
		pairs = append(pairs, "prices", "null")
	}
	if speed == c.speeds[c.models[i]] {
		return record.Sets(pairs...)
	}
	speeds := maps.Clone(c.speeds)
	for _, model := range c.today.Models {
		speeds[model] = cmp.Or(speeds[model], c.baseSpeed())
	}
	model := c.models[i]
	speeds[model] = speed
	for r, rule := range c.rules { // jobs with speeds of their own change in proportion
		if own := maps.Clone(rule.Set.Speeds); own[model] > 0 {
			own[model] *= speed / c.speeds[model]
			pairs = append(pairs, fmt.Sprintf("workload.rules[%d].set.speeds", r), file.Block(own))
		}
	}
	return record.Sets(append(pairs, "speeds", file.Block(speeds), "reference.gpuModel", strconv.Quote(c.base))...)
}

// compareOffers finds the purchase of each offer, and returns them with the cheapest first.
func (s *search) compareOffers(today *Today) (Offers, error) {
	c := s.q.catalogue
	if c == nil || today == nil || s.q.doubts != nil {
		return nil, nil
	}
	if s.q.rents && today.suffices() { // a purchase of nothing would hide that an offer may cost less than the rent
		return nil, nil
	}

	// 1. Each offer needs the fewest units that meet the targets. One of unknown speed gets no cost, since
	// a GPU model that is assumed to be as fast as today's would lose or win by its price alone.
	offers := make(Offers, len(c.offers))
	for i := range offers {
		given, o := &c.offers[i], &offers[i]
		*o = Offer{Name: given.Name, GPUModel: c.models[i], GPUs: given.GPUs, TooSmallFor: c.tooSmallFor[i], position: i, unstated: c.howToState()}
		speed, isKnown := c.speeds[o.GPUModel]
		if isKnown {
			o.Speed = new(speed / c.baseSpeed())
		}
		if today.suffices() {
			o.Nodes, o.CostPerHour = new(0), new(0.0)
			continue
		}
		units, point, err := s.fewestUnits(i, cmp.Or(speed, c.baseSpeed()))
		if err != nil {
			return nil, err
		}
		nodes := units * given.Unit()
		switch {
		case point == nil:
		case isKnown:
			o.Nodes, o.CostPerHour, o.Point = &nodes, new(float64(nodes)*given.NodeHour), point
		default:
			o.NodesAtEqualSpeed = &nodes
		}
	}
	cost := func(o Offer) float64 { return file.Or(o.CostPerHour, math.Inf(1)) }
	slices.SortStableFunc(offers, func(a, b Offer) int { return cmp.Compare(cost(a), cost(b)) })

	// 2. Nobody knows the speed of a new model on the site's jobs, so each gets the speed at which it would
	// undercut its cheapest rival. The speed of a model that the cluster has would change that rival too.
	for i := range offers {
		o := &offers[i]
		isRival := func(other Offer) bool { return other.Point != nil && other.GPUModel != o.GPUModel }
		rival := slices.IndexFunc(offers, isRival)
		isNewModel := o.GPUModel != c.base && !slices.Contains(c.today.Models, o.GPUModel)
		if rival < 0 || !isNewModel {
			continue
		}
		var err error
		o.BreakEven, err = s.breakEven(o, &offers[rival])
		if err != nil {
			return nil, err
		}
	}
	return offers, nil
}

// fewestUnits returns the units of the i-th offer that meet the targets at a speed, and their point or nil.
func (s *search) fewestUnits(i int, speed float64) (int, *Point, error) {
	c := s.q.catalogue
	offer := &c.offers[i]
	gpusOfUnit := float64(offer.GPUs*offer.Unit()) * min(1, speed/c.baseSpeed())
	room := (limits.Nodes.Int() - len(c.today.Nodes)) / offer.Unit()
	most := int(max(1, min(math.Ceil(c.topGPUs/gpusOfUnit), float64(room))))
	at, point, err := s.firstAccepted(most, func(at int) ([]file.Override, error) { return c.overrides(i, at+1, speed) })
	if point != nil {
		point.Values = []string{strconv.Itoa(s.q.todaysNodes + (at+1)*offer.Unit())}
	}
	return at + 1, point, err
}

// breakEven takes the most units of an offer that cost less than a rival's purchase, and finds the lowest speed at
// which they meet the targets.
func (s *search) breakEven(o, rival *Offer) (*BreakEven, error) {
	c := s.q.catalogue
	b := &BreakEven{Rival: rival.Name, RivalModel: rival.GPUModel, Published: publishedRatio(o.GPUModel, rival.GPUModel)}
	if o.Speed != nil {
		b.Stated = new(*o.Speed / *rival.Speed)
	}
	const rounding = 1e-9
	offer := &c.offers[o.position]
	affordable := math.Ceil(*rival.CostPerHour/(offer.NodeHour*float64(offer.Unit()))-rounding) - 1
	units := int(min(affordable, math.Ceil(c.topGPUs/float64(offer.GPUs*offer.Unit()))))
	if units == 0 {
		return b, nil
	}
	ratio := func(at int) float64 { return float64(at+1) / (1 / speedStep) }
	at, point, err := s.firstAccepted(fastestTried/speedStep, func(at int) ([]file.Override, error) {
		return c.overrides(o.position, units, ratio(at)*c.speeds[rival.GPUModel])
	})
	if point != nil {
		b.Speed = new(ratio(at))
	}
	return b, err
}

// firstAccepted bisects n variants of the scenario, each with more capacity than the one before, for the first
// that a purchase may rest on. Its point is nil if not even the last one is.
func (s *search) firstAccepted(n int, overrides func(at int) ([]file.Override, error)) (int, *Point, error) {
	variants := s.over(make([][]string, n), func(at int) (*scenario.Scenario, error) {
		changes, err := overrides(at)
		if err != nil {
			return nil, err
		}
		variant, _, err := s.q.evaluator.Resolve(changes)
		return variant, err
	})
	defer variants.ahead.Close()
	if err := variants.visit(n - 1); err != nil || !s.accepts(variants.points[n-1]) {
		return 0, nil, err
	}
	if err := variants.bisect(n-1, s.accepts); err != nil {
		return 0, nil, err
	}
	at := variants.firstWith(s.accepts)
	return at, variants.points[at], nil
}

// accepts reports whether a point, also one of another search, meets the targets as simulated and as corrected,
// and fits the jobs that the points of s fit.
func (s *search) accepts(p *Point) bool {
	fitsFewer := !s.q.AllowNeverFits && slices.ContainsFunc(s.points, p.fitsFewerThan)
	isContradicted := p.Corrected != nil && !p.meetsCorrected() && !s.unconfirmed
	return p.Met && !isContradicted && !fitsFewer
}
