package flow

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/uint128"
)

// Never is the time of an event that does not happen.
const Never = math.MaxInt64

// Nano is a nanosecond in picoseconds, this package's unit. Rounding each flow's end to nanoseconds
// would distort short flows and accumulate over long chains.
const Nano = 1000

const picosPerSecond = 1_000_000_000_000

// CeilNanos is a time in nanoseconds, rounded up.
func CeilNanos(t int64) int64 { return (t + Nano - 1) / Nano }

// Net is a set of links and the flows that are on them now.
type Net struct {
	capacity []int64
	now      int64
	stale    bool // rates are those of an earlier set of flows

	ids     []int32 // of the flows on the net, in the order they joined
	routes  [][]int32
	weights []int64
	rates   []int64
	left    []uint128.Uint128 // remaining size in 1e-12 bytes
	ended   []int32
}

// NewNet returns a network at time 0. Link capacities are in bytes per second.
func NewNet(capacity []int64) *Net { return &Net{capacity: capacity} }

// Join starts a flow now. Its id is the caller's; the route is kept and must not change.
func (n *Net) Join(id int32, route []int32, weight, bytes int64) {
	n.ids = append(n.ids, id)
	n.routes = append(n.routes, route)
	n.weights = append(n.weights, weight)
	n.rates = append(n.rates, 0)
	n.left = append(n.left, uint128.Product(uint64(bytes), picosPerSecond))
	n.stale = true
}

// Next returns when the next flow ends if no other joins, and Never if none will.
func (n *Net) Next() int64 {
	n.refresh()
	next := int64(Never)
	for i := range n.ids {
		next = min(next, n.endOf(i))
	}
	return next
}

// AdvanceTo moves the time on to t, which must not be beyond Next, and returns the ids of
// the flows that end there, in the order they joined. The slice is reused.
func (n *Net) AdvanceTo(t int64) []int32 {
	n.refresh()
	dt := t - n.now
	n.ended = n.ended[:0]
	keep := 0
	for i, id := range n.ids {
		done := n.endOf(i) <= t
		n.left[i].SubProduct(uint64(dt), uint64(n.rates[i]))
		if done {
			n.ended = append(n.ended, id)
			continue
		}
		n.ids[keep], n.routes[keep], n.weights[keep], n.left[keep], n.rates[keep] =
			id, n.routes[i], n.weights[i], n.left[i], n.rates[i]
		keep++
	}
	n.now = t
	if keep < len(n.ids) {
		n.stale = true
		n.ids, n.routes, n.weights, n.left, n.rates = n.ids[:keep], n.routes[:keep], n.weights[:keep], n.left[:keep], n.rates[:keep]
	}
	return n.ended
}

func (n *Net) refresh() {
	if n.stale {
		Shares(n.capacity, n.routes, n.weights, n.rates)
		n.stale = false
	}
}

// endOf returns when a flow ends at its present rate. A flow without links takes no time.
func (n *Net) endOf(i int) int64 {
	if len(n.routes[i]) == 0 || n.left[i].IsZero() {
		return n.now
	}
	if n.rates[i] <= 0 {
		return Never
	}
	d, ok := n.left[i].CeilDiv(uint64(n.rates[i]))
	if !ok || d >= Never-n.now {
		return Never
	}
	return n.now + d
}
