package metrics

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// This file measures the GPU models of a cluster that has several. The waits of a model are those of the jobs that need it.
// Its GPU-hours are those of its nodes, whichever jobs ran there.

// The metrics of a model's nodes.
const (
	BusyShare        = "window.utilisation"
	BusyGPUHours     = "window.useful_gpu_hours"
	CapacityGPUHours = "window.capacity_gpu_hours"
	modelGPUs        = "gpus.capacity"
)

var nodeMetrics = []Metric{
	{Name: BusyShare, Unit: "ratio", Better: Higher, Exact: true, Doc: "useful GPU-hours over capacity in the measurement window, 0 to 1"},
	{Name: BusyGPUHours, Unit: "GPU-hours", Better: Higher, Exact: true, Doc: "work at ideal speed that was kept, in the measurement window"},
	{Name: CapacityGPUHours, Unit: "GPU-hours", Better: Neutral, Exact: true, Doc: "GPUs times their time in service in the measurement window"},
	{Name: modelGPUs, Unit: "GPUs", Better: Neutral, Exact: true, Doc: "GPUs of all nodes, with spares and rented ones"},
}

func isOfNodes(metric string) bool {
	return slices.ContainsFunc(nodeMetrics, func(m Metric) bool { return m.Name == metric })
}

// ModelGroups returns the groups ByModel of a configuration, or nil unless its cluster has several models.
func ModelGroups(c *sim.Config) *needs.Groups {
	site := c.Site()
	if !site.HasSeveralModels() { // a table asks for each job
		return nil
	}
	return needs.NewGroups(site, c.DistinctTemplates())
}

// measureModels returns a group for each model that the cluster has or had, and for each further name that has jobs.
func measureModels(sums grouping[int], names []string, r *sim.Result) []Group {
	for model := range len(r.Config.Cluster.Models) + len(hardware.Of(r.Config).RetiredModels) {
		sums.of(model)
	}
	groups := sums.groups(ByModel, nil, func(group int) string { return names[group] })

	gpus := r.Config.Cluster.GPUsByModel()
	for model, useful := range r.UsefulByModel {
		var capacity ledger.Uint128
		capacity.AddProduct(uint64(gpus[model]), uint64(r.Window.To-r.Window.From))
		capacity.Sub(r.Unavailable[model][ledger.Absent])

		groups[model].Metrics = append(groups[model].Metrics,
			newValue(BusyShare, useful.Float64()/capacity.Float64(), !capacity.IsZero()),
			Value{Name: BusyGPUHours, Number: Hours(useful)},
			Value{Name: CapacityGPUHours, Number: Hours(capacity)},
			Value{Name: modelGPUs, Number: float64(gpus[model]) / topology.Milli})
	}
	return groups
}

// A ModelLoad has the figures that an answer gives of a group ByModel. They are means over any replays.
type ModelLoad struct {
	Name             string   `json:"name"`
	GPUs             float64  `json:"gpus"`
	BusyGPUHours     float64  `json:"busy_gpu_hours"`
	CapacityGPUHours float64  `json:"capacity_gpu_hours"` // 0 for a group without nodes
	HasJobs          bool     `json:"has_jobs"`
	P95              *float64 `json:"wait_p95_seconds"` // null without jobs, or if it falls on a job that has not started
}

// ModelLoads has one entry for each group ByModel, or is nil.
type ModelLoads []ModelLoad

// Busy is the share of the model's capacity that does useful work, or 0 without any.
func (l ModelLoad) Busy() float64 {
	if l.CapacityGPUHours == 0 {
		return 0
	}
	return l.BusyGPUHours / l.CapacityGPUHours
}

// Named returns the entry of a model, or nil.
func (loads ModelLoads) Named(model string) *ModelLoad {
	return lists.Find(loads, func(l *ModelLoad) bool { return l.Name == model })
}

// Resized returns the only model that has another number of GPUs than before, or "". It is "" too if that model is gone, or
// if one of the clusters has a single model.
func (loads ModelLoads) Resized(before ModelLoads) string {
	var resized []string
	for _, l := range slices.Concat(loads, before) {
		if loads.gpusOf(l.Name) != before.gpusOf(l.Name) {
			resized = lists.AppendNew(resized, l.Name)
		}
	}
	if before == nil || len(resized) != 1 || loads.gpusOf(resized[0]) == 0 {
		return ""
	}
	return resized[0]
}

func (loads ModelLoads) gpusOf(model string) float64 {
	return cmp.Or(loads.Named(model), &ModelLoad{}).GPUs
}

// GPUsByModel returns ModelLoads that have only the GPUs of a cluster, or nil unless it has several models.
func GPUsByModel(c *topology.Cluster) (loads ModelLoads) {
	for model, milli := range c.GPUsByModel() {
		loads = append(loads, ModelLoad{Name: c.Models[model], GPUs: float64(milli) / topology.Milli})
	}
	if len(loads) < 2 {
		return nil
	}
	return loads
}

func modelLoadsOf(groups []Group) (loads ModelLoads) {
	for _, g := range groups {
		if g.Kind != ByModel {
			continue
		}
		jobs, _ := g.Metrics.Get(groupJobs)
		load := ModelLoad{Name: g.Name, HasJobs: jobs > 0}
		load.GPUs, _ = g.Metrics.Get(modelGPUs)
		load.BusyGPUHours, _ = g.Metrics.Get(BusyGPUHours)
		load.CapacityGPUHours, _ = g.Metrics.Get(CapacityGPUHours)
		load.P95 = g.Metrics.Known("wait.p95_seconds")
		loads = append(loads, load)
	}
	return loads
}

// MeanLoads returns the means over several runs or replays, for the groups of the first.
func MeanLoads(all []ModelLoads) ModelLoads {
	return lists.Map(all[0], func(mean ModelLoad) ModelLoad {
		var busy, capacity []float64
		var waits []*float64
		for _, loads := range all {
			same := cmp.Or(loads.Named(mean.Name), &ModelLoad{})
			busy = append(busy, same.BusyGPUHours)
			capacity = append(capacity, same.CapacityGPUHours)
			if same.HasJobs {
				waits = append(waits, same.P95)
			}
		}

		mean.BusyGPUHours, mean.CapacityGPUHours = stats.Mean(busy), stats.Mean(capacity)
		mean.HasJobs, mean.P95 = waits != nil, meanOfAll(waits)
		return mean
	})
}

// A ModelDemand is the Demand of a group ByModel: its nodes, and the GPUs that the jobs which need it wait for.
type ModelDemand struct {
	Model  string `json:"model"`
	Demand Demand `json:"demand"`
}

// DemandByModel is DemandOf for each group ByModel. It is nil unless the cluster has several models.
func DemandByModel(r *sim.Result) (all []ModelDemand) {
	groups := ModelGroups(r.Config)
	if groups == nil || r.Timeline == nil {
		return nil
	}

	for group, name := range groups.Names {
		demand := intervalsOf(r, func(d *DemandInterval, bucket int, length int64) {
			if hasNodes := group < r.Books.Models(); hasNodes {
				d.addNodes(r, bucket, length, group, group+1)
			}
			d.Wanted += meanGPUs(r.WantedOfModel(bucket, group), length)
		})
		all = append(all, ModelDemand{name, demand})
	}
	return all
}

// AsRecorded returns the loads of the logged cluster with the busy shares of its log, if that has any. check may be nil.
func (loads ModelLoads) AsRecorded(check *LogCheck) ModelLoads {
	if check == nil || check.BusyByModel == nil {
		return loads
	}
	return lists.Map(loads, func(l ModelLoad) ModelLoad {
		l.BusyGPUHours = check.BusyByModel[l.Name] * l.CapacityGPUHours
		return l
	})
}

// toleratedBusyGap is the difference between a recorded and a replayed busy share that other windows and starts can explain.
const toleratedBusyGap = 0.1

// Misplace reports whether a replay of the logged cluster keeps a model far more or less busy than it really was. Jobs with a
// choice then went elsewhere, and so the model's share on another size says little. check may be nil.
func (loads ModelLoads) Misplace(model string, check *LogCheck) bool {
	replayed, recorded := loads.Named(model), loads.AsRecorded(check).Named(model)
	return replayed != nil && math.Abs(replayed.Busy()-recorded.Busy()) > toleratedBusyGap
}
