package metrics

import (
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// Cost prices the GPU-hours of the measurement window. Causes add up to Wasted, and so do Tenants
// with Unattributed.
type Cost struct {
	Currency string                `json:"currency,omitempty"`
	Capacity float64               `json:"capacity"`
	Unused   float64               `json:"unused"`
	Wasted   float64               `json:"wasted"`
	Causes   map[string]float64    `json:"wasted_by_cause"` // by account
	Tenants  map[string]TenantCost `json:"wasted_by_tenant"`
	// Unattributed can arise after a run's own end, if holds expire without a transition.
	Unattributed float64 `json:"unattributed,omitempty"`

	// Badput is Wasted plus the causes in Unproductive: stalls, lost progress, checkpoints and reserved nodes.
	Badput       float64            `json:"badput"`
	Unproductive map[string]float64 `json:"unproductive_by_cause,omitempty"` // by account

	// OutOfService is the capacity that was down, cordoned or spare, by account. It is no badput.
	OutOfService map[string]float64 `json:"out_of_service_by_cause,omitempty"`
}

// TenantCost is the part of the waste that concerns one tenant's jobs.
type TenantCost struct {
	Allocated float64 `json:"allocated_idle"` // its pods had the GPUs and did not run
	Blocked   float64 `json:"blocked"`        // the GPUs were free while its jobs waited for them
}

// newCost returns nil for a run without prices.
func newCost(r *sim.Result) *Cost {
	if r.Idle == nil {
		return nil
	}
	prices, capacity := r.Config.Prices, r.Config.Cluster.GPUsByModel()
	c := &Cost{Currency: prices.Currency, Causes: map[string]float64{}, Tenants: map[string]TenantCost{},
		Unproductive: map[string]float64{}}
	for m, price := range prices.GPUHour {
		cost := func(u ledger.Uint128) float64 { return float64(Hours(u) * price) } // never fused
		var t totals
		copy(t.accounts[:], r.Idle.Accounts[m][:])
		present := uint128.Product(uint64(capacity[m]), uint64(r.Window.To-r.Window.From))
		if r.Unavailable != nil {
			present.Sub(r.Unavailable[m][ledger.Absent])
			c.addUnavailable(&r.Unavailable[m], cost)
		}
		c.Capacity += cost(present)
		c.Unused += cost(t.unused())
		c.Wasted += cost(t.wasted())
		for a := range ledger.NoDemand {
			if a.Idle() {
				c.Causes[a.String()] += cost(t.accounts[a])
			}
		}
		c.Badput += cost(t.wasted())
		for a := range ledger.NumAccounts {
			if IsBadput(a) && !a.Idle() && r.Idle.Unproductive != nil {
				c.Unproductive[a.String()] += cost(r.Idle.Unproductive[m][a])
				c.Badput += cost(r.Idle.Unproductive[m][a])
			}
		}
		rest := t.wasted()
		for i, name := range r.Idle.Tenants {
			allocated, claimed := r.Idle.Allocated[i*len(capacity)+m], r.Idle.Claimed[i*len(capacity)+m]
			c.Tenants[name] = TenantCost{c.Tenants[name].Allocated + cost(allocated), c.Tenants[name].Blocked + cost(claimed)}
			rest.Sub(allocated)
			rest.Sub(claimed)
		}
		c.Unattributed += cost(rest)
	}
	return c
}

func (c *Cost) addUnavailable(sums *ledger.Sums, cost func(ledger.Uint128) float64) {
	for _, a := range ledger.Accounts() {
		switch {
		case sums[a].IsZero():
		case IsBadput(a):
			c.Unproductive[a.String()] += cost(sums[a])
			c.Badput += cost(sums[a])
		default:
			if c.OutOfService == nil {
				c.OutOfService = map[string]float64{}
			}
			c.OutOfService[a.String()] += cost(sums[a])
		}
	}
}

// Money is the unit of the metrics that need prices.
const Money = "money"

func pricedMetric(name, hours string, better Direction, of func(c *Cost) float64) Metric {
	return Metric{name, Money, better, true, hours + " at the scenario's prices; null without prices",
		func(f *aggregates) (float64, bool) {
			if c := newCost(f.run); c != nil {
				return of(c), true
			}
			return 0, false
		}}
}

func costMetrics() []Metric {
	return []Metric{
		pricedMetric("cost.capacity", "window.gpu_hours.capacity", Neutral, func(c *Cost) float64 { return c.Capacity }),
		pricedMetric("cost.unused", "window.unused_gpu_hours", Lower, func(c *Cost) float64 { return c.Unused }),
		pricedMetric("cost.wasted", "window.wasted_gpu_hours", Lower, func(c *Cost) float64 { return c.Wasted }),
	}
}

// HoursOfMonth is the period for which answers, pages and plots price a cluster: 30 days.
const HoursOfMonth = 30 * 24

// MonthlyCost prices some GPUs for HoursOfMonth, at the price of one GPU-hour.
func MonthlyCost(gpus, gpuHour float64) float64 {
	return float64(float64(gpus*HoursOfMonth) * gpuHour) // never fused
}

// PerHour divides a total of the window, such as cost.capacity, by the window's length in hours.
func PerHour(vs Values, name string) (float64, bool) {
	total, ok := vs.Get(name)
	seconds, _ := vs.Get("window.seconds")
	return total / seconds * 3600, ok && seconds > 0
}
