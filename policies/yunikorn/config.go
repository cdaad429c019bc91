package yunikorn

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/param"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// config holds the parameters. Times are ns.
type config struct {
	style                                      string
	timeout, reservationDelay, preemptionDelay int64
	schedulingInterval                         int64
	binpacking, reservations, preemption       bool
	quotaLimits                                bool
	weights                                    [topology.NumResources]float64
	queueSpecs                                 []queueSpec
	adjustments                                []queueSpec // entries with fromQuota, which take no place in the tree

	// Only a restored moment sets these.
	limitsFrom int64                 // no queue has a max before then
	waited     func(job int32) int64 // before the run
}

func newConfig(s policies.Settings) config {
	duration := func(name string) int64 { return batch.Must(clauses.ParseDuration(s.Get(name))) }
	c := config{style: s.Get("style"), timeout: duration("timeout"),
		reservationDelay: duration("reservationDelay"), preemptionDelay: duration("preemptionDelay"),
		schedulingInterval: duration("schedulingInterval"),
		binpacking:         s.Get("nodeSort") == "binpacking", reservations: s.Get("reservations") == "on",
		preemption: s.Get("preemption") == "on", weights: batch.Must(parseWeights(s.Get("weights"))),
		quotaLimits: param.HasQuotaLimits(s)}
	for _, spec := range batch.Must(parseQueues(s.Get("queues"))) {
		if spec.fromQuota {
			c.adjustments = append(c.adjustments, spec)
		} else {
			c.queueSpecs = append(c.queueSpecs, spec)
		}
	}
	return c
}

func parsePositive(text string) (int64, error) {
	d, err := clauses.ParseDuration(text)
	if err == nil && d == 0 {
		err = errors.New("expected a duration above 0s")
	}
	return d, err
}

func parseWeights(text string) (weights [topology.NumResources]float64, _ error) {
	list, err := clauses.Parse("weights(" + strings.ReplaceAll(text, ",", " ") + ")")
	if err != nil || len(list) != 1 || strings.TrimSpace(text) == "" {
		return weights, fmt.Errorf("%q: expected weights such as gpu=3 cpu=1", text)
	}
	for r, key := range clauses.ResourceKeys {
		weights[r] = list[0].Number(key, 0, 0)
	}
	return weights, list[0].Err()
}

// queueSpec is an entry of queues.yaml.
type queueSpec struct {
	path             string
	guaranteed, max  clauses.Limits
	sort             string // fifo, fair, or "" to inherit
	priorityOffset   int64
	priorityFence    bool
	preemptionPolicy string // fence, disabled, default or ""
	preemptionDelay  int64  // ns, or 0 to inherit
	fromQuota        bool   // the entry changes single settings of the scenario's queue NAME, as root.NAME
}

// dropZeroLimits removes a max or guarantee without any positive amount, as YuniKorn does. It
// reports whether there was one.
func (q *queueSpec) dropZeroLimits() (dropped bool) {
	for _, limits := range []*clauses.Limits{&q.guaranteed, &q.max} {
		positive := slices.ContainsFunc(limits[:], func(l quota.Limit) bool { return l.N > 0 })
		if !positive && *limits != (clauses.Limits{}) {
			*limits, dropped = clauses.Limits{}, true
		}
	}
	return dropped
}

// scaled returns the entry with its amounts for the size of the cluster.
func (q queueSpec) scaled(growth *hardware.LimitGrowth) queueSpec {
	ofShares, ofLimit := growth.FactorsOf(strings.TrimPrefix(q.path, "root."))
	q.guaranteed = batch.Scaled(q.guaranteed, ofShares)
	q.max = batch.Scaled(q.max, ofLimit)
	return q
}

// adjust takes over the settings that an entry with fromQuota gives.
func (q *queueSpec) adjust(given *queueSpec) {
	q.guaranteed, q.max = given.guaranteed.Or(q.guaranteed), given.max.Or(q.max)
	q.sort = cmp.Or(given.sort, q.sort)
	q.priorityOffset = cmp.Or(given.priorityOffset, q.priorityOffset)
	q.priorityFence = given.priorityFence || q.priorityFence
	q.preemptionPolicy = cmp.Or(given.preemptionPolicy, q.preemptionPolicy)
	q.preemptionDelay = cmp.Or(given.preemptionDelay, q.preemptionDelay)
}

func parseQueues(text string) (specs []queueSpec, _ error) {
	list, err := clauses.Parse(text)
	for _, q := range list {
		names := strings.Split(q.Name, ".")
		lacksName := slices.Contains(names, "") && q.Text(clauses.FromQuota) != "true" // a scenario's queue may end in a dot
		if names[0] != "root" || lacksName {
			return nil, fmt.Errorf("%q: expected a path such as root.research", q.Name)
		}
		spec := queueSpec{path: q.Name, guaranteed: q.Limits("guaranteed"), max: q.Limits("max"),
			sort:             q.Choice("application.sort.policy", "fifo", "fair"),
			priorityOffset:   q.Integer("priority.offset", 0, math.MinInt32),
			priorityFence:    q.Choice("priority.policy", "default", "fence") == "fence",
			preemptionPolicy: q.Choice("preemption.policy", "default", "fence", "disabled"),
			preemptionDelay:  q.Duration("preemption.delay"),
			fromQuota:        q.Choice(clauses.FromQuota, "true", "false") == "true"}
		if q.Name == "root" && (spec.max != clauses.Limits{} || spec.guaranteed != clauses.Limits{}) {
			return nil, errors.New("root always has the whole cluster: remove its resources")
		}
		specs, err = append(specs, spec), cmp.Or(err, q.Err())
	}
	return specs, err
}
