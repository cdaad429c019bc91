package volcano

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/param"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

const second = int64(1e9)

var (
	actionNames = []string{"enqueue", "allocate", "backfill", "preempt", "reclaim"}
	pluginNames = []string{"priority", "gang", "conformance", "overcommit", "drf", "predicates",
		"proportion", "capacity", "nodeorder", "binpack", "network-topology-aware"}
)

// config is the scheduler's configuration, resolved into what each extension point does.
type config struct {
	actions    []string
	period     int64 // ns; negative: by the timing
	queueSpecs map[string]queueSpec
	growth     *hardware.LimitGrowth // of the run; may be nil

	allPodsAtOnce bool // every job counts as a batch Job
	randomTies    bool
	quotaLimits   bool

	jobOrder                 []string // plugins
	preemptable, reclaimable []voterTier
	enqueueVoters            []string // of the first tier that has any
	starvingVoters           []string // likewise

	gang, gangReady, gangPipelined bool
	overcommitFactor               float64

	sharing                                                     string // proportion, capacity or ""
	ordersQueues, checksOverused, checksQuota, checksPreemptive bool
	hierarchy                                                   bool

	leastWeight, mostWeight, balancedWeight int64
	balanced                                plugins.BalancedScorer
	binpack                                 packing
	network                                 networkConfig
}

type networkConfig struct {
	packing
	enabled, scoresNodes, packsOrdinaryPods bool
	fading                                  float64
	onlyIfRequested                         bool // not in Volcano: the plugin is off unless a job or mode asks for a topology
}

func newConfig(s policies.Settings) config {
	c := batch.Must(parseTiers(s.Get("tiers")))
	c.actions = batch.Must(parseActions(s.Get("actions")))
	c.period = batch.Must(parsePeriod(s.Get("period")))
	c.queueSpecs = batch.Must(parseQueues(s.Get("queues")))
	c.allPodsAtOnce = s.Get("pods") == "at-once"
	c.randomTies = s.Get("ties") == "random"
	c.balanced = plugins.BalancedScorer{Resources: quotaResources, Compared: s.Get("release") == upstream.VolcanoBalance}
	c.quotaLimits = param.HasQuotaLimits(s)
	if c.actions[0] != "enqueue" {
		c.enqueueVoters = nil
	}
	return c
}

func parsePeriod(text string) (int64, error) {
	if text == "" {
		return -1, nil
	}
	return clauses.ParseDuration(text)
}

func unknown(kind, name string, names []string) error {
	return fmt.Errorf("%s %q is not modelled: expected some of %s%s", kind, name,
		strings.Join(names, ", "), text.Hint(name, names))
}

func parseActions(text string) ([]string, error) {
	names := strings.Fields(strings.ReplaceAll(text, ",", " "))
	for i, name := range names {
		switch {
		case !slices.Contains(actionNames, name):
			return nil, unknown("action", name, actionNames)
		case slices.Contains(names[:i], name):
			return nil, fmt.Errorf("%q is listed twice", name)
		case name == "enqueue" && i > 0:
			return nil, errors.New("expected enqueue to be the first action")
		}
	}
	if !slices.Contains(names, "allocate") {
		return nil, errors.New("expected the action allocate, without which no job starts")
	}
	return names, nil
}

func parseTiers(text string) (c config, _ error) {
	seen := map[string]bool{}
	for tier := range strings.SplitSeq(cmp.Or(text, defaultTiers), ";") {
		list, err := clauses.Parse(tier)
		if err != nil {
			return c, err
		}
		c.addVoters(list)
		for _, p := range list {
			if !slices.Contains(pluginNames, p.Name) {
				return c, unknown("plugin", p.Name, pluginNames)
			}
			if seen[p.Name] {
				return c, fmt.Errorf("%q is listed twice", p.Name)
			}
			seen[p.Name] = true
			if c.addPlugin(p); p.Err() != nil {
				return c, p.Err()
			}
		}
	}
	if seen["proportion"] && seen["capacity"] {
		return c, errors.New("proportion and capacity exclude each other: remove one")
	}
	return c, nil
}

// addVoters registers a tier's plugins at the extension points where their order matters.
func (c *config) addVoters(tier []*clauses.Clause) {
	enabled := func(key string, implementers ...string) (names []string) {
		for _, p := range tier {
			if p.Enabled(key) && slices.Contains(implementers, p.Name) {
				names = append(names, p.Name)
			}
		}
		return names
	}
	c.jobOrder = append(c.jobOrder, enabled("enableJobOrder", "priority", "gang", "drf")...)
	c.preemptable = append(c.preemptable,
		newVoterTier(enabled("enablePreemptable", "priority", "gang", "conformance", "drf")))
	c.reclaimable = append(c.reclaimable,
		newVoterTier(enabled("enableReclaimable", "gang", "conformance", "proportion", "capacity")))
	if v := enabled("enableJobEnqueued", "overcommit", "proportion",
		"capacity"); c.enqueueVoters == nil {
		c.enqueueVoters = v
	}
	if v := enabled("enableJobStarving", "priority", "gang"); c.starvingVoters == nil {
		c.starvingVoters = v
	}
}

func (c *config) addPlugin(p *clauses.Clause) {
	switch scores := p.Enabled("enableNodeOrder"); p.Name {
	case "gang":
		c.gang, c.gangReady = true, p.Enabled("enableJobReady")
		c.gangPipelined = p.Enabled("enableJobPipelined")
	case "overcommit":
		c.overcommitFactor = p.Number("overcommit-factor", 1.2, 1)
	case "proportion", "capacity":
		c.sharing, c.ordersQueues = p.Name, p.Enabled("enableQueueOrder")
		c.checksOverused = p.Enabled("enabledOverused") && p.Name == "proportion"
		c.checksQuota, c.checksPreemptive = p.Enabled("enabledAllocatable"), p.Enabled("enablePreemptive")
		if p.Name == "capacity" {
			c.hierarchy = p.Choice("enableHierarchy", "true", "false") == "true"
		}
	case "nodeorder":
		least, most := p.Integer("leastrequested.weight", 1, 0), p.Integer("mostrequested.weight", 0, 0)
		if balanced := p.Integer("balancedresource.weight", 1, 0); scores {
			c.leastWeight, c.mostWeight, c.balancedWeight = least, most, balanced
		}
	case "binpack":
		if weights := parsePacking(p, "binpack.weight", "binpack."); scores {
			c.binpack = weights
		}
	case "network-topology-aware":
		c.network = networkConfig{enabled: true, scoresNodes: scores,
			onlyIfRequested:   p.Choice("onlyIfRequested", "true", "false") == "true",
			packing:           parsePacking(p, "weight", "hypernode.binpack."),
			packsOrdinaryPods: p.Enabled("hypernode.binpack.normal-pod.enable"),
			fading:            p.Number("hypernode.binpack.normal-pod.fading", 0.8, 0)}
	}
}

func parsePacking(p *clauses.Clause, weightKey, prefix string) (w packing) {
	gpu := topology.GPU.String()
	w.scale = float64(100 * p.Integer(weightKey, 1, 0))
	w.weights[topology.CPU] = float64(p.Integer(prefix+"cpu", 1, 0))
	w.weights[topology.Memory] = float64(p.Integer(prefix+"memory", 1, 0))
	if weight := p.Integer(prefix+"resources."+gpu, 1, 0); p.Choice(prefix+"resources", gpu) != "" {
		w.weights[topology.GPU] = float64(weight)
	}
	return w
}

// queueSpec is the spec of a Queue.
type queueSpec struct {
	weight, priority                int64
	reclaimable, closed             bool
	parent                          string
	capability, deserved, guarantee clauses.Limits
	fromQuota                       bool // what is unset, including a weight of 0, is derived from the quota
}

func parseQueues(text string) (map[string]queueSpec, error) {
	list, err := clauses.Parse(text)
	specs := map[string]queueSpec{}
	for _, q := range list {
		spec := queueSpec{weight: q.Integer("weight", 1, 1), priority: q.Integer("priority", 0, 0),
			reclaimable: q.Enabled("reclaimable"), capability: q.Limits("capability"),
			deserved: q.Limits("deserved"), guarantee: q.Limits("guarantee"),
			parent: q.Text("parent"), closed: q.Choice("state", "Open", "Closed") == "Closed",
			fromQuota: q.Choice(clauses.FromQuota, "true", "false") == "true"}
		if spec.fromQuota && q.Text("weight") == "" {
			spec.weight = 0
		}
		specs[q.Name] = spec
		err = cmp.Or(err, q.Err())
	}
	return specs, cmp.Or(err, checkParents(specs))
}

// statedSpec returns an entry of the parameter queues, with its amounts for the size of the cluster.
func (c *config) statedSpec(name string) queueSpec {
	spec := c.queueSpecs[name]
	ofShares, ofLimit := c.growth.FactorsOf(name)
	spec.capability = batch.Scaled(spec.capability, ofLimit)
	spec.deserved = batch.Scaled(spec.deserved, ofShares)
	spec.guarantee = batch.Scaled(spec.guarantee, ofShares)
	return spec
}

// specOf returns the given spec of a scenario's queue or cohort, or else derives one from its quota.
func (c *config) specOf(t *quota.Tree, index int32) queueSpec {
	spec := c.statedSpec(t.Name(index))
	if _, isGiven := c.queueSpecs[t.Name(index)]; !isGiven {
		spec = queueSpec{reclaimable: true, fromQuota: true}
	}
	if int(index) < t.Len() && t.Queue(index).Stopped {
		spec.closed = true
	}
	if !spec.fromQuota {
		return spec
	}
	if cohort := t.Parent(index); c.hierarchy && cohort != quota.None {
		spec.parent = cmp.Or(spec.parent, t.Name(cohort))
	}
	q := c.quotaOf(t, index)
	q.Max[topology.Pods], q.Nominal[topology.Pods] = quota.Limit{}, quota.Limit{}
	spec.weight = cmp.Or(spec.weight, max(1, q.Nominal[topology.GPU].N/topology.Milli))
	spec.capability = spec.capability.Or(q.Max)
	spec.deserved = spec.deserved.Or(q.Nominal)
	spec.guarantee = spec.guarantee.Or(q.Kept)
	return spec
}

func (c *config) quotaOf(t *quota.Tree, index int32) batch.Quota {
	q := batch.QuotaOf(t, index)
	if !c.quotaLimits {
		q.Max = clauses.Limits{}
	}
	return q
}
