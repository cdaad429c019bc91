package sim

import (
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology/fabric"
)

// Bottleneck is where what a job exchanges in a step is bound.
type Bottleneck uint8

// The places, from the GPU outwards: the NVLink domain, the NICs, and the uplinks of the
// levels above the host, of which the third stands for all that are above it as well.
const (
	BottleneckNone Bottleneck = iota // nothing is exchanged
	BottleneckNVLink
	BottleneckNIC
	BottleneckTier1
	BottleneckTier2
	BottleneckTier3
	NumBottlenecks
)

var bottleneckNames = [NumBottlenecks]string{"none", "nvlink", "nic", "tier1", "tier2", "tier3"}

// String returns the place's name in metrics.
func (p Bottleneck) String() string { return bottleneckNames[p] }

// Name is what a place is called in a cluster whose levels are given, from the highest down
// to the host.
func (p Bottleneck) Name(levels []string) string {
	if at := len(levels) - 1 - int(p-BottleneckNIC); p > BottleneckNIC && at >= 0 {
		return levels[at]
	}
	return p.String()
}

// bottleneckOf is the place of a level that a cost names.
func (e *Engine) bottleneckOf(level int8) Bottleneck {
	switch {
	case level == fabric.NoLevel:
		return BottleneckNone
	case level == fabric.InDomain:
		return BottleneckNVLink
	}
	above := e.cfg.Cluster.HostLevel() - int32(level)
	return min(BottleneckTier3, BottleneckNIC+Bottleneck(above))
}

// Bounds is what bound what a job exchanges, in milli-GPU x ns.
type Bounds struct {
	Ran     [NumBottlenecks]ledger.Uint128 // running time, lost progress included
	Stalled [NumBottlenecks]ledger.Uint128 // what was lost of the time that was kept: both stalls
}

// Bottleneck is the place that bound the job for most of its running time, the innermost of
// equals; false for a job that exchanges nothing or never ran.
func (b *Bounds) Bottleneck() (Bottleneck, bool) {
	most := Bottleneck(0)
	for p := range NumBottlenecks {
		if b.Ran[most].Less(b.Ran[p]) {
			most = p
		}
	}
	return most, most != BottleneckNone
}

// Stalls are the accounts stall_locality and stall_contention by the place that bound.
type Stalls struct {
	Locality, Contention [NumBottlenecks]ledger.Uint128
}

// setBottlenecks notes where a running job is bound from now on. What it ran so far is a stretch of
// its own if that was elsewhere, so that each stretch has one place for either stall.
func (e *Engine) setBottlenecks(j int32, idle, now Bottleneck) {
	jb := &e.jobs[j]
	if idle == jb.idleBottleneck && now == jb.bottleneck {
		return
	}
	if jb.wall > 0 {
		jb.parts = e.closeParts(j, jb.parts)
	}
	jb.idleBottleneck, jb.bottleneck = idle, now
}

// settleBottlenecks books a stretch by its places. One in which neighbours slowed nothing can still
// have a nanosecond of contention, a fraction that was carried over: it belongs to where they
// did so last.
func (e *Engine) settleBottlenecks(j int32, p *part, kept bool) {
	if e.network.bounds == nil {
		return
	}
	b := &e.network.bounds[j]
	b.Ran[p.bottleneck].AddProduct(uint64(p.Milli), uint64(p.Wall))
	if !kept {
		return
	}
	local, shared := p.Wall-p.Unshared, p.Unshared-p.Useful
	b.Stalled[p.idleBottleneck].AddProduct(uint64(p.Milli), uint64(local))
	addAt(&b.Stalled, p.sharedBottleneck, p.Milli, shared)
	e.network.stalls.add(p)
}

func (s *Stalls) add(p *part) {
	s.Locality[p.idleBottleneck].AddProduct(uint64(p.Milli), uint64(p.Wall-p.Unshared))
	addAt(&s.Contention, p.sharedBottleneck, p.Milli, p.Unshared-p.Useful)
}

// addAt adds milli x ns at a place. Contention can be -1 ns, by a fraction that was carried
// over from a stretch before, perhaps elsewhere (see ledger.Stretch): what the place has not
// got is taken from the others.
func addAt(sums *[NumBottlenecks]ledger.Uint128, at Bottleneck, milli, ns int64) {
	if ns >= 0 {
		sums[at].AddProduct(uint64(milli), uint64(ns))
		return
	}
	var owed ledger.Uint128
	owed.AddProduct(uint64(milli), uint64(-ns))
	for p := range NumBottlenecks {
		from := &sums[(at+p)%NumBottlenecks]
		if from.Less(owed) {
			owed.Sub(*from)
			*from = ledger.Uint128{}
			continue
		}
		from.Sub(owed)
		return
	}
}

// stallsAdd reports whether the stalls by place add up to the accounts.
func (e *Engine) stallsAdd() bool {
	var want, got [2]ledger.Uint128
	for m := range e.ledger.Models() {
		want[0].Add(e.ledger.Sum(m, ledger.StallLocality))
		want[1].Add(e.ledger.Sum(m, ledger.StallContention))
	}
	for p := range NumBottlenecks {
		got[0].Add(e.network.stalls.Locality[p])
		got[1].Add(e.network.stalls.Contention[p])
	}
	return want == got
}
