package metrics

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A Bill is what the nodes of a run cost for the jobs of a period. It is the source of CostPerHour, and of every
// cost by which a search chooses a cluster.
type Bill struct {
	From, To     int64 // the period, in ns
	OwnedPerHour float64
	OwnedGPUs    float64 // the mean over the period
	Priced       bool    // false if owned GPUs have no price
	Rent         float64 // in the period, and for the work that is put off beyond it

	owned float64 // for the whole period
}

// PerHour is the cost of all nodes for each hour of the period.
func (b Bill) PerHour() float64 { return b.OwnedPerHour + b.Rent/b.hours() }

func (b Bill) hours() float64 { return float64(max(1, b.To-b.From)) / 3600e9 }

// BillOf prices a run.
func BillOf(r *sim.Result) (b Bill) {
	b.From, b.To = billedPeriod(r)
	owned := OwnedBetween(r.Config, b.From, b.To)
	b.OwnedPerHour, b.owned, b.Priced = owned.PerHour, owned.total, isPriced(r.Config)
	b.OwnedGPUs = owned.GPUs
	_, b.Rent, _ = rentedBill(r, allUses...)
	b.Rent += rentPutOff(r)
	return b
}

// billedPeriod is the measurement window, in ns. A window that ends with its run is cut at the last submission, so
// that all clusters get the same period, and one long job does not dilute the rent. Jobs that all arrive within their
// mean duration are a batch, which has no period but that of its run.
func billedPeriod(r *sim.Result) (from, to int64) {
	c, w := r.Config, r.Window
	endsWithRun := w.Kind == sim.WindowOwn || c.Window.Kind == sim.WindowFixed && c.Window.To == 0 && c.Until == 0
	if !endsWithRun {
		return w.From, w.To
	}
	var last int64
	var jobs, durations float64
	for i := range c.NumJobs() {
		if j := c.Job(i); j.Submit <= w.To && j.Work() < workloads.MaxTime {
			last, jobs, durations = j.Submit, jobs+1, durations+float64(j.Work())
		}
	}
	if isBatch := jobs*float64(last-w.From) <= durations; isBatch {
		return w.From, w.To
	}
	return w.From, last
}

// rentPutOff returns the part of the rent outside the window that is paid for the window's jobs. That is all of it
// if the window has every job. Otherwise earlier jobs also use the window, so only the growth of the backlog counts.
func rentPutOff(r *sim.Result) float64 {
	rent := rentOutsideWindow(r)
	if rent == 0 {
		return 0
	}
	w := r.Window.Window
	var submitted, doneInside, doneOutside float64
	hasEveryJob := true
	for _, row := range r.Rows() {
		isOwn := inWindow(row, w) && (row.Submit < w.To || w.Kind != sim.WindowFixed)
		hasEveryJob = hasEveryJob && (isOwn || row.State == sim.Future)
		if row.Finish <= row.FirstStart {
			continue
		}
		work := idealGPUHours(row)
		overlap := max(0, min(row.Finish, w.To)-max(row.FirstStart, w.From))
		inside := work * float64(overlap) / float64(row.Finish-row.FirstStart)
		doneInside, doneOutside = doneInside+inside, doneOutside+work-inside
		if isOwn {
			submitted += work
		}
	}
	switch {
	case hasEveryJob:
		return rent
	case submitted <= doneInside || doneOutside <= 0:
		return 0
	}
	return float64(rent * min(1, (submitted-doneInside)/doneOutside)) // never fused
}

// GPUHour returns the price of one GPU of an owned node for one hour, or 0 without prices.
func GPUHour(c *sim.Config, node int) float64 {
	n := &c.Cluster.Nodes[node]
	if c.Prices == nil || n.Model < 0 {
		return 0
	}
	if own := hardware.Of(c).NodeHour; own != nil {
		return own[node] / (float64(n.Allocatable[topology.GPU]) / topology.Milli)
	}
	return c.Prices.GPUHour[n.Model]
}

// isPriced reports whether a run has prices, or rents all its GPUs.
func isPriced(c *sim.Config) bool {
	if c == nil || c.Cluster == nil {
		return false
	}
	pools := rental.PoolsOf(c)
	return c.Prices != nil || pools != nil && lists.Sum(rental.OwnedGPUs(c.Cluster, pools)) == 0
}

// Owned is the owned nodes of a period, spares too, whether they work or not. A node counts from its delivery to its
// retirement.
type Owned struct {
	GPUs, PerHour float64 // means, which do not depend on the period if no node comes or goes
	total         float64
}

// OwnedBetween takes two times in ns. Stored baselines have the total to its last bit, so it is summed by model.
func OwnedBetween(c *sim.Config, from, to int64) (o Owned) {
	type rate struct {
		model   int32
		gpuHour float64
	}
	type sums struct {
		milli  int64
		absent uint128.Uint128 // milli-GPU x ns
	}
	absent, byRate := absentTimes(c, from, to), map[rate]sums{}
	for node := range rental.OwnedNodes(c.Cluster, rental.PoolsOf(c)) {
		n := &c.Cluster.Nodes[node]
		r := rate{n.Model, GPUHour(c, node)}
		s := byRate[r]
		s.milli += n.Allocatable[topology.GPU]
		s.absent.AddProduct(uint64(n.Allocatable[topology.GPU]), uint64(absent[int32(node)]))
		byRate[r] = s
	}
	byModel := func(a, b rate) int { return cmp.Or(cmp.Compare(a.model, b.model), cmp.Compare(a.gpuHour, b.gpuHour)) }
	for _, r := range slices.SortedFunc(maps.Keys(byRate), byModel) {
		s := byRate[r]
		present := uint128.Product(uint64(s.milli), uint64(to-from))
		present.Sub(s.absent)
		gpus := (float64(s.milli) - s.absent.Float64()/float64(max(1, to-from))) / topology.Milli
		o.GPUs += gpus
		o.PerHour += float64(gpus * r.gpuHour) // never fused
		o.total += float64(Hours(present) * r.gpuHour)
	}
	return o
}

// absentTimes returns, by node, the ns between two times in which it is retired or not yet delivered.
func absentTimes(c *sim.Config, from, to int64) map[int32]int64 {
	type change struct {
		at    int64
		nodes []int32
		goes  bool
	}
	var changes []change
	for _, a := range c.Actions {
		if a.Do == sim.DoAdd || a.Do == sim.DoRetire {
			changes = append(changes, change{a.Time, []int32{a.Node}, a.Do == sim.DoRetire})
		}
	}
	for _, e := range c.Calendar {
		if e.Do != sim.DoAdd && e.Do != sim.DoRetire {
			continue
		}
		for at, count := e.At, int64(1); at < to; at, count = at+e.Every, count+1 {
			changes = append(changes, change{at, e.Nodes, e.Do == sim.DoRetire})
			if e.Ends {
				changes = append(changes, change{at + e.For, e.Nodes, true})
			}
			if e.Every == 0 || count == e.Times {
				break
			}
		}
	}
	slices.SortStableFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })

	absent, isGone := map[int32]int64{}, map[int32]bool{}
	for _, ch := range changes {
		rest := max(0, to-max(from, ch.at))
		if !ch.goes {
			rest = -rest
		}
		for _, node := range ch.nodes {
			if isGone[node] != ch.goes {
				absent[node], isGone[node] = absent[node]+rest, ch.goes
			}
		}
	}
	return absent
}
