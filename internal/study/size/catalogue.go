package size

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// A catalogue is what a scenario can own and rent, with what it knows of the prices and speeds.
type catalogue struct {
	file   *file.File
	today  *sim.Config
	offers []file.Offer // by name, so that their order decides nothing
	pools  []pool       // those that can have nodes

	flavorPools map[string][]string // see scenario.PoolsByFlavor

	models  []string           // of the owned GPUs
	base    string             // the model on which the durations were measured
	speeds  map[string]float64 // as stated, or else 1 for each owned model
	pinned  bool               // each job accepts only one model, so that none can replace another
	topGPUs float64            // more GPUs of the base's speed shorten no wait
}

type pool struct {
	*rental.Pool
	model string
}

func catalogueOf(s *scenario.Scenario, kinds []clusters.Kind) (*catalogue, error) {
	f, cluster := s.Parsed(), s.Config.Cluster
	if bought := lists.Find(f.Offers, func(o *file.Offer) bool { return o.Buy > 0 }); bought != nil {
		return nil, fmt.Errorf("offers[%s].buy: the search for nodes chooses it: remove it, or list the bought nodes in the cluster", bought.Name)
	}
	c := &catalogue{file: f, today: s.Config, speeds: f.Speeds, pinned: keepToOneModel(s), topGPUs: ampleGPUs(s)}
	c.flavorPools = scenario.PoolsByFlavor(s.Config)
	c.offers = slices.SortedFunc(slices.Values(f.Offers), func(a, b file.Offer) int { return cmp.Compare(a.Name, b.Name) })
	for i := range c.offers {
		c.complete(&c.offers[i], kinds)
	}
	for _, p := range rental.PoolsOf(s.Config) {
		if len(p.Nodes) > 0 {
			c.pools = append(c.pools, pool{&p, cluster.Models[cluster.Nodes[p.Nodes[0]].Model]})
		}
	}
	for _, k := range kinds {
		if k.GPUs > 0 {
			c.models = lists.AppendNew(c.models, k.Model)
		}
	}
	c.base = cmp.Or(file.Or(f.Reference, file.Reference{}).GPUModel, kinds[0].Model, topology.UnnamedModel)
	if len(f.Speeds) == 0 {
		c.speeds = map[string]float64{c.base: 1}
		for _, model := range c.models {
			c.speeds[model] = 1
		}
	}
	return c, nil
}

// complete fills in the GPU model and the kind of an offer. Single nodes with the GPUs of one of today's kinds are more
// of that kind. Under other names and in other racks they would get other jobs, and a quote would change the purchase.
func (c *catalogue) complete(o *file.Offer, kinds []clusters.Kind) {
	stated := slices.IndexFunc(kinds, func(k clusters.Kind) bool { return k.Name == o.Kind })
	model := kinds[max(0, stated)].Model
	if o.GPUModel == "" && model != topology.UnnamedModel {
		o.GPUModel = model
	}
	like := clusters.KindsLike(&file.Offer{GPUs: o.GPUs, GPUModel: modelOf(o)}, kinds)
	if len(like) == 1 && o.Unit() == 1 && !c.file.Cluster.ListsNoNodes() {
		o.Kind = like[0]
	}
}

// keepToOneModel reports whether no purchase can move a job to another GPU model. The nodes of an offer or a rented pool join
// today's partitions and flavors whatever their model, so beside those only a named model keeps a job.
func keepToOneModel(s *scenario.Scenario) bool {
	question := needs.InReplay
	if len(s.Parsed().Offers)+len(s.Parsed().Rented) > 0 {
		question = needs.ByNames
	}

	finder := needs.NewFinder(s.Config.Site(), question)
	for j := range s.Config.DistinctTemplates() {
		if j.TotalGPUs() > 0 && finder.OnlyModel(j) == "" {
			return false
		}
	}
	return true
}

func modelOf(o *file.Offer) string { return cmp.Or(o.GPUModel, topology.UnnamedModel) }

// guessesSpeeds reports whether jobs can change between owned models that are merely assumed to be equally fast.
func (c *catalogue) guessesSpeeds() bool {
	return len(c.file.Speeds) == 0 && len(c.models) > 1 && !c.pinned
}

// knowsSpeed reports whether the search may choose a model. One that is merely assumed to be as fast as another would
// win or lose by its price alone. Without pools, owned models are compared by their GPUs instead; see levelPrices.
func (c *catalogue) knowsSpeed(model string) bool {
	if c.guessesSpeeds() && c.pools != nil {
		return model == c.models[0]
	}
	return c.speeds[model] > 0 || c.pinned && len(c.file.Speeds) == 0
}

// baseSpeed returns the speed of the base in the scale of the scenario's speeds.
func (c *catalogue) baseSpeed() float64 { return cmp.Or(c.speeds[c.base], 1) }

// speedOf returns the speed of a model over the base's, or 1 if that is unknown.
func (c *catalogue) speedOf(model string) float64 { return cmp.Or(c.speeds[model]/c.baseSpeed(), 1) }

// howToState returns the sentence that asks for the missing speeds, with the scenario's own names of the models.
func (c *catalogue) howToState() string {
	var entries []string
	offered := lists.Map(c.offers, func(o file.Offer) string { return modelOf(&o) })
	for _, model := range lists.Distinct(slices.Concat([]string{c.base}, c.models, c.today.Cluster.Models, offered)) {
		speed := "?"
		if c.file.Speeds[model] > 0 || model == c.base {
			speed = ratioText(cmp.Or(c.speeds[model], 1))
		}
		entries = append(entries, model+": "+speed)
	}
	return fmt.Sprintf("State the speeds as reference: {gpuModel: %s} and speeds: {%s}.", c.base, strings.Join(entries, ", "))
}

// atSpeed returns the paths and values that give some models a speed over the base's.
func (c *catalogue) atSpeed(over map[string]float64) (pairs []string) {
	speeds := maps.Clone(c.speeds)
	for _, model := range c.today.Cluster.Models {
		speeds[model] = cmp.Or(speeds[model], c.baseSpeed())
	}
	for model, speed := range over {
		speeds[model] = speed * c.baseSpeed()
	}
	for r, rule := range c.file.Workload.Rules { // jobs with speeds of their own change in proportion
		own := maps.Clone(rule.Set.Speeds)
		for model := range own {
			own[model] *= speeds[model] / c.speeds[model]
		}
		if len(own) > 0 {
			pairs = append(pairs, fmt.Sprintf("workload.rules[%d].set.speeds", r), file.Block(own))
		}
	}
	return append(pairs, "speeds", file.Block(speeds), "reference.gpuModel", strconv.Quote(c.base))
}

func namesOf(pools []pool) []string { return lists.Map(pools, func(p pool) string { return p.Name }) }

// poolSets returns the sets of some pools to try, with all of them first. A pool rents for every job that waits, also
// where the targets allow the wait or its nodes get lost, so fewer pools can cost less.
func poolSets(names []string) [][]string {
	const mostCombined = 3
	if len(names) > mostCombined {
		return slices.Concat([][]string{names}, slices.Collect(slices.Chunk(names, 1)), [][]string{nil})
	}
	sets := [][]string{nil}
	for _, name := range names {
		sets = append(lists.Map(sets, func(set []string) []string { return append(slices.Clone(set), name) }), sets...)
	}
	return sets
}

// WithoutRenting returns the paths and values that give a scenario its owned nodes alone. Its pools stay without stock if the cluster
// lists no nodes, or if an event or a flavor could name theirs.
func WithoutRenting(f *file.File) []string {
	if f.Cluster.ListsNoNodes() || f.HasEvents() || len(f.Flavors) > 0 {
		return rentingOnly(f, nil)
	}
	return []string{"rented", "null"}
}

// rentingOnly takes the stock from all pools but some. The pools themselves stay, so that quotas which count their nodes are the same
// whether or not anything is rented.
func rentingOnly(f *file.File, pools []string) (pairs []string) {
	for i := range f.Rented {
		if !slices.Contains(pools, f.Rented[i].Name) {
			pairs = append(pairs, fmt.Sprintf("rented[%d].stock", i), "[{at: 0s, nodes: 0}]")
		}
	}
	return pairs
}
