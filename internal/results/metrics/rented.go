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
		var sum ledger.Uint128
		for _, use := range uses {
			sum.Add(times[i].InWindow[use])
		}
		gpuHours += Hours(sum)
		cost += poolCost(r, pool, sum)
	}
	return gpuHours, cost, times != nil
}

// poolCost prices milli-GPU x ns of a pool that has nodes.
func poolCost(r *sim.Result, pool *rental.Pool, time ledger.Uint128) float64 {
	gpus := r.Config.Cluster.Nodes[pool.Nodes[0]].Allocatable[topology.GPU] / topology.Milli
	return float64(Hours(time)*pool.NodeHour) / float64(gpus) // never fused
}

// FurtherBill is what rented nodes cost beyond RentedCost, which covers only the measurement window.
type FurtherBill struct {
	OutsideWindow float64 `json:"outside_window"` // before the window, and from its end to that of the run
	HeldPerHour   float64 `json:"held_per_hour"`  // of the nodes that partial gangs still hold when the run ends
}

// furtherBill returns nil if there is none.
func furtherBill(r *sim.Result) *FurtherBill {
	var bill FurtherBill
	for i, time := range rental.TimesOf(r) {
		pool := &rental.PoolsOf(r.Config)[i]
		if len(pool.Nodes) > 0 {
			bill.OutsideWindow += poolCost(r, pool, time.Outside)
			bill.HeldPerHour += float64(float64(time.Held) * pool.NodeHour) // never fused
		}
	}
	if bill == (FurtherBill{}) {
		return nil
	}
	return &bill
}

// ownedCost prices the owned GPUs from their delivery to their retirement, whether they work or not.
// ok is false if there are some and the scenario has no prices.
func ownedCost(r *sim.Result) (cost float64, ok bool) {
	if r.Config == nil || r.Config.Cluster == nil {
		return 0, false
	}
	cluster, pools := r.Config.Cluster, rental.PoolsOf(r.Config)
	for m, milli := range rental.OwnedGPUs(cluster, pools) {
		if milli == 0 {
			continue
		}
		if r.Config.Prices == nil {
			return 0, false
		}
		present := uint128.Product(uint64(milli), uint64(r.Window.To-r.Window.From))
		if r.Unavailable != nil {
			present.Add(unrentedTime(r, int32(m)))
			present.Sub(r.Unavailable[m][ledger.Absent])
		}
		cost += float64(Hours(present) * r.Config.Prices.GPUHour[m]) // never fused
	}
	return cost, r.Config.Prices != nil || pools != nil
}

const allModels = -1

// unrentedTime returns the part of the window's account Absent that is due to pools of a model: the
// milli-GPU x ns in which their nodes were not launched, or booted.
func unrentedTime(r *sim.Result, model int32) (sum ledger.Uint128) {
	for i, time := range rental.TimesOf(r) {
		nodes := rental.PoolsOf(r.Config)[i].Nodes
		if len(nodes) == 0 {
			continue
		}
		node := &r.Config.Cluster.Nodes[nodes[0]]
		if model != allModels && model != node.Model {
			continue
		}
		sum.AddProduct(uint64(node.Allocatable[topology.GPU])*uint64(len(nodes)), uint64(r.Window.To-r.Window.From))
		for _, present := range time.InWindow[rental.Booting+1:] {
			sum.Sub(present)
		}
	}
	return sum
}

func (f *aggregates) unrentedHours() float64 { return Hours(unrentedTime(f.run, allModels)) }

// rentedGPUs returns the milli-GPU of all pools at their largest.
func rentedGPUs(r *sim.Result) (milli int64) {
	cluster := r.Config.Cluster
	for _, node := range cluster.Nodes[rental.OwnedNodes(cluster, rental.PoolsOf(r.Config)):] {
		milli += node.Allocatable[topology.GPU]
	}
	return milli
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
