package metrics

import (
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// The metrics of what the nodes cost in the measurement window.
const (
	RentedHours = "rented.gpu_hours"
	RentedCost  = "cost.rented"
	OwnedCost   = "cost.owned"
	TotalCost   = "cost.total"
	CostPerHour = "cost.per_hour"
)

// A BillPart is time for which rented nodes are paid and do no work.
type BillPart struct {
	Hours, Cost string // the names of its metrics
	Nodes       string // what is paid for, as in "booting nodes"
	use         rental.Use
}

// BillParts lists the parts of RentedHours and RentedCost. The rest is for nodes in use.
var BillParts = []BillPart{
	{"rented.booting_gpu_hours", "cost.rented.booting", "booting nodes", rental.Booting},
	{"rented.idle_gpu_hours", "cost.rented.idle", "idle nodes", rental.Idle},
	{"rented.partial_gang_gpu_hours", "cost.rented.partial_gang", "partial gangs", rental.PartialGang},
}

var allUses = []rental.Use{rental.Booting, rental.Idle, rental.PartialGang, rental.InUse}

// rentedBill sums the time of all pools in some uses. ok is false for a run without a pool.
func rentedBill(r *sim.Result, uses ...rental.Use) (gpuHours, cost float64, ok bool) {
	times := rental.TimesOf(r)
	for i := range times {
		pool := &rental.PoolsOf(r.Config)[i]
		if len(pool.Nodes) == 0 {
			continue
		}
		var nodeNanos ledger.Uint128
		for _, use := range uses {
			nodeNanos.Add(times[i][use])
		}
		const nanosPerHour = 3600e9
		gpus := r.Config.Cluster.Nodes[pool.Nodes[0]].Allocatable[topology.GPU] / topology.Milli
		gpuHours += float64(nodeNanos.Float64()*float64(gpus)) / nanosPerHour // never fused
		cost += float64(nodeNanos.Float64()*pool.NodeHour) / nanosPerHour
	}
	return gpuHours, cost, times != nil
}

// ownedCost prices the owned GPUs from their delivery to their retirement, whether they work or not.
// ok is false if there are some and the scenario has no prices.
func ownedCost(r *sim.Result) (cost float64, ok bool) {
	if r.Config == nil || r.Config.Cluster == nil {
		return 0, false
	}
	cluster, pools := r.Config.Cluster, rental.PoolsOf(r.Config)
	all, owned := cluster.GPUsByModel(), rental.OwnedGPUs(cluster, pools)
	for m := range owned {
		if owned[m] == 0 {
			continue
		}
		if r.Config.Prices == nil {
			return 0, false
		}
		// The ledger knows when GPUs were present, and the pools know which of these were rented.
		present := uint128.Product(uint64(all[m]), uint64(r.Window.To-r.Window.From))
		if r.Unavailable != nil {
			present.Sub(r.Unavailable[m][ledger.Absent])
		}
		hours := Hours(present)
		for i, time := range rental.TimesOf(r) {
			if nodes := pools[i].Nodes; len(nodes) > 0 && int(cluster.Nodes[nodes[0]].Model) == m {
				hours -= presentHours(time, cluster.Nodes[nodes[0]].Allocatable[topology.GPU])
			}
		}
		cost += float64(max(0, hours) * r.Config.Prices.GPUHour[m]) // never fused
	}
	return cost, r.Config.Prices != nil || pools != nil
}

// presentHours returns the GPU-hours of a pool's nodes after their boot.
func presentHours(time rental.Time, milliGPUs int64) float64 {
	var nodeNanos ledger.Uint128
	for _, sum := range time[rental.Booting+1:] {
		nodeNanos.Add(sum)
	}
	return float64(nodeNanos.Float64()*float64(milliGPUs)) / float64(milliNanosPerHour)
}

func (f *aggregates) totalCost() (float64, bool) {
	owned, ok := ownedCost(f.run)
	_, rented, _ := rentedBill(f.run, allUses...)
	return owned + rented, ok
}

func billMetrics() []Metric {
	hours := func(name, doc string, uses ...rental.Use) Metric {
		return Metric{name, "GPU-hours", Lower, true, doc, func(f *aggregates) (float64, bool) {
			gpuHours, _, ok := rentedBill(f.run, uses...)
			return gpuHours, ok
		}}
	}
	cost := func(name, hours string, uses ...rental.Use) Metric {
		return Metric{name, Money, Lower, true, hours + " at the prices of the pools", func(f *aggregates) (float64, bool) {
			_, cost, ok := rentedBill(f.run, uses...)
			return cost, ok
		}}
	}
	ms := []Metric{hours(RentedHours, "rented GPUs in the measurement window, from launch to removal; null without a pool", allUses...)}
	for _, part := range BillParts {
		ms = append(ms, hours(part.Hours, "the part of "+RentedHours+" that is paid for "+part.Nodes, part.use))
	}
	ms = append(ms, cost(RentedCost, RentedHours, allUses...))
	for _, part := range BillParts {
		ms = append(ms, cost(part.Cost, part.Hours, part.use))
	}
	return append(ms,
		Metric{OwnedCost, Money, Neutral, true, "the owned GPUs in the measurement window, whether they work or not; null if they have no price",
			func(f *aggregates) (float64, bool) { return ownedCost(f.run) }},
		Metric{TotalCost, Money, Lower, true, OwnedCost + " and " + RentedCost + " together; null if owned GPUs have no price", (*aggregates).totalCost},
		Metric{CostPerHour, Money, Lower, true, TotalCost + " for each hour of the measurement window",
			func(f *aggregates) (float64, bool) {
				total, ok := f.totalCost()
				nanos := f.span.To - f.span.From
				return total / (float64(nanos) / 3600e9), ok && nanos > 0
			}})
}
