package sim

import (
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology/fabric"
)

// Bottleneck is the kind of link that limits a job's communication.
type Bottleneck uint8

// The bottlenecks from the GPU outwards. Tiers are the uplinks of the levels above the host; the
// third includes all higher ones.
const (
	BottleneckNone Bottleneck = iota // no communication
	BottleneckNVLink
	BottleneckNIC
	BottleneckTier1
	BottleneckTier2
	BottleneckTier3
	NumBottlenecks
)

var bottleneckNames = [NumBottlenecks]string{"none", "nvlink", "nic", "tier1", "tier2", "tier3"}

// String returns the name used in metrics.
func (p Bottleneck) String() string { return bottleneckNames[p] }

// Name returns the bottleneck's name in a cluster with the given levels, highest first.
func (p Bottleneck) Name(levels []string) string {
	if at := len(levels) - 1 - int(p-BottleneckNIC); p > BottleneckNIC && at >= 0 {
		return levels[at]
	}
	return p.String()
}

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

// Bounds splits one job's GPU-time by bottleneck, in milli-GPU x ns.
type Bounds struct {
	Ran     [NumBottlenecks]ledger.Uint128 // running time, lost progress included
	Stalled [NumBottlenecks]ledger.Uint128 // locality and contention stalls
}

// Bottleneck returns the link that limited the job longest, the innermost at a tie. It returns
// false for a job that never communicated.
func (b *Bounds) Bottleneck() (Bottleneck, bool) {
	most := Bottleneck(0)
	for p := range NumBottlenecks {
		if b.Ran[most].Less(b.Ran[p]) {
			most = p
		}
	}
	return most, most != BottleneckNone
}

// Stalls splits the accounts stall_locality and stall_contention by bottleneck.
type Stalls struct {
	Locality, Contention [NumBottlenecks]ledger.Uint128
	// The same by kind of traffic: data, fsdp, tensor, pipeline, context, expert, mpi.
	LocalityByKind, ContentionByKind [training.NumKinds]ledger.Uint128
}

// setBottlenecks starts a new stretch if a bottleneck changes, so that each stall has one.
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

// settleBottlenecks attributes a stretch to its bottlenecks. A nanosecond of contention that was
// carried over belongs to the last contended link.
func (e *Engine) settleBottlenecks(j int32, p *part, kept bool) {
	b := e.jobs[j].bounds
	if b == nil {
		return
	}
	b.Ran[p.bottleneck].AddProduct(uint64(p.Milli), uint64(p.Wall))
	if !kept {
		return
	}
	local, shared := p.Wall-p.Unshared, p.Unshared-p.Useful
	b.Stalled[p.idleBottleneck].AddProduct(uint64(p.Milli), uint64(local))
	addAt(b.Stalled[:], int(p.sharedBottleneck), p.Milli, shared)
	e.network.stalls.add(p)
}

func (s *Stalls) add(p *part) {
	s.Locality[p.idleBottleneck].AddProduct(uint64(p.Milli), uint64(p.Wall-p.Unshared))
	addAt(s.Contention[:], int(p.sharedBottleneck), p.Milli, p.Unshared-p.Useful)
	p.weights.locality.divide(s.LocalityByKind[:], p.Milli, p.Wall-p.Unshared)
	p.weights.contention.divide(s.ContentionByKind[:], p.Milli, p.Unshared-p.Useful)
}

// divide adds milli x ns to the kinds in proportion. The heaviest takes what rounding leaves.
func (w *kindWeights) divide(sums []ledger.Uint128, milli, ns int64) {
	if ns == 0 {
		return
	}
	total, heaviest, rest := 0.0, 0, ns
	for k := range w {
		if total += w[k]; w[k] > w[heaviest] {
			heaviest = k
		}
	}
	for k := range w {
		if k != heaviest && w[k] > 0 {
			part := int64(float64(ns) * (w[k] / total))
			addAt(sums, k, milli, part)
			rest -= part
		}
	}
	addAt(sums, heaviest, milli, rest)
}

// addAt adds milli x ns to one of the sums. ns can be -1 (see ledger.Stretch); the others
// then cover what this one lacks.
func addAt(sums []ledger.Uint128, at int, milli, ns int64) {
	if ns >= 0 {
		sums[at].AddProduct(uint64(milli), uint64(ns))
		return
	}
	var owed ledger.Uint128
	owed.AddProduct(uint64(milli), uint64(-ns))
	for p := range sums {
		from := &sums[(at+p)%len(sums)]
		if from.Less(owed) {
			owed.Sub(*from)
			*from = ledger.Uint128{}
			continue
		}
		from.Sub(owed)
		return
	}
}

// stallsBalanced reports whether the stalls by bottleneck and by kind sum to their accounts.
func (e *Engine) stallsBalanced() bool {
	var want, got, byKind [2]ledger.Uint128
	for m := range e.ledger.Models() {
		want[0].Add(e.ledger.Sum(m, ledger.StallLocality))
		want[1].Add(e.ledger.Sum(m, ledger.StallContention))
	}
	for p := range NumBottlenecks {
		got[0].Add(e.network.stalls.Locality[p])
		got[1].Add(e.network.stalls.Contention[p])
	}
	for k := range training.NumKinds {
		byKind[0].Add(e.network.stalls.LocalityByKind[k])
		byKind[1].Add(e.network.stalls.ContentionByKind[k])
	}
	return want == got && want == byKind
}
