package metrics

import (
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
	Heading     string // of its column, as in "booting"
	use         rental.Use
}

// BillParts lists the parts of RentedHours and RentedCost. The rest is for nodes in use.
var BillParts = []BillPart{
	{"rented.booting_gpu_hours", "cost.rented.booting", "booting nodes", "booting", rental.Booting},
	{"rented.idle_gpu_hours", "cost.rented.idle", "idle nodes", "idle", rental.Idle},
	{"rented.partial_gang_gpu_hours", "cost.rented.partial_gang", "partial gangs", "partial gangs", rental.PartialGang},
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

	PutOff      float64 `json:"put_off,omitempty"`      // the part of OutsideWindow that CostPerHour includes
	PeriodHours float64 `json:"period_hours,omitempty"` // of CostPerHour, if that is shorter than the window
}

// furtherBill returns nil if there is none.
func furtherBill(r *sim.Result) *FurtherBill {
	bill := FurtherBill{OutsideWindow: rentOutsideWindow(r), PutOff: rentPutOff(r)}
	for i, time := range rental.TimesOf(r) {
		bill.HeldPerHour += float64(float64(time.Held) * rental.PoolsOf(r.Config)[i].NodeHour) // never fused
	}
	if rental.TimesOf(r) != nil {
		if from, to := billedPeriod(r); to < r.Window.To {
			bill.PeriodHours = float64(to-from) / 3600e9
		}
	}
	if bill == (FurtherBill{}) {
		return nil
	}
	return &bill
}

func rentOutsideWindow(r *sim.Result) (rent float64) {
	for i, time := range rental.TimesOf(r) {
		if pool := &rental.PoolsOf(r.Config)[i]; len(pool.Nodes) > 0 {
			rent += poolCost(r, pool, time.Outside)
		}
	}
	return rent
}

// ownedCost covers the measurement window.
func ownedCost(r *sim.Result) (cost float64, ok bool) {
	if !isPriced(r.Config) {
		return 0, false
	}
	return OwnedBetween(r.Config, r.Window.From, r.Window.To).total, true
}

// unrentedTime returns the part of the window's account Absent that is due to pools: the
// milli-GPU x ns in which their nodes were not launched, or booted.
func unrentedTime(r *sim.Result) (sum ledger.Uint128) {
	for i, time := range rental.TimesOf(r) {
		nodes := rental.PoolsOf(r.Config)[i].Nodes
		if len(nodes) == 0 {
			continue
		}
		node := &r.Config.Cluster.Nodes[nodes[0]]
		sum.AddProduct(uint64(node.Allocatable[topology.GPU])*uint64(len(nodes)), uint64(r.Window.To-r.Window.From))
		for _, present := range time.InWindow[rental.Booting+1:] {
			sum.Sub(present)
		}
	}
	return sum
}

func (f *aggregates) unrentedHours() float64 { return Hours(unrentedTime(f.run)) }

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
		Metric{CostPerHour, Money, Lower, true, "all nodes for each hour in which the measured jobs arrive, with the rent of work that is put off",
			func(f *aggregates) (float64, bool) {
				if !isPriced(f.run.Config) {
					return 0, false
				}
				bill := BillOf(f.run)
				window := OwnedBetween(f.run.Config, f.span.From, f.span.To)
				if isConstant := bill.Rent == 0 && bill.OwnedPerHour == window.PerHour; isConstant { // rounds as in stored baselines
					bill.From, bill.To, bill.owned = f.span.From, f.span.To, window.total
				}
				return (bill.owned + bill.Rent) / bill.hours(), bill.To > bill.From
			}})
}
