package fabric

import "math/bits"

// Collective is a collective operation. Its size S is that of the whole array, which a rank holds
// before a reduce-scatter and after an all-gather.
type Collective uint8

// The collectives. An all-reduce is a reduce-scatter and an all-gather. FullyShard is what a
// step of fully sharded data parallelism (FSDP, ZeRO-3) exchanges: the parameters gathered
// twice, for the forward and the backward pass, and the gradients scattered once.
const (
	AllReduce Collective = iota
	ReduceScatter
	AllGather
	FullyShard
	// AllToAll sends an equal part of each rank's S bytes to every rank. Like the next two it needs
	// Traffic.Group.
	AllToAll
	// SendRecv sends S bytes from each rank to the next and to the previous one.
	SendRecv
	// SendRecvRing is SendRecv in which the last rank and the first are neighbours too.
	SendRecvRing
)

// pointToPoint reports whether ranks send to their peers directly, whatever the Algorithm.
func (c Collective) pointToPoint() bool { return c >= AllToAll }

// Collectives holds the nccl-tests names, indexed by Collective.
var Collectives = []string{"all_reduce", "reduce_scatter", "all_gather"}

// Traffic is one exchange of a training step, by default of gradients. One model replica spans
// Tensor x Pipeline ranks, and ranks that hold the same shard exchange it. As in Megatron, ranks
// are numbered by tensor shard, then replica, then stage.
type Traffic struct {
	Collective       Collective
	Bytes            int64 // size of one rank's shard
	Tensor, Pipeline int32 // 0 is 1

	// Group and Stride describe any other groups, in place of Tensor and Pipeline: each run of
	// Group x Stride ranks has Stride groups of Group ranks that lie Stride apart. All groups
	// communicate at once. A Stride of 0 is 1.
	Group, Stride int32
	// Calls is the number of consecutive collectives into which Bytes is divided; 0 is 1.
	Calls int64
}

// parallelism returns the tensor, pipeline and data-parallel degrees.
func (t *Traffic) parallelism(ranks int64) (tensor, stages, copies int64) {
	if t.Group > 0 {
		return 1, 1, min(ranks, int64(t.Group))
	}
	tensor, stages = max(1, int64(t.Tensor)), max(1, int64(t.Pipeline))
	return tensor, stages, ranks / (tensor * stages)
}

// Algorithm is the collective algorithm between NVLink domains.
type Algorithm uint8

const (
	// Ring is NCCL's flat ring with one channel per NIC: 2(n-1)/n bytes leave a domain for
	// each byte reduced. It is what large messages use. Over two domains NCCL takes its tree,
	// where each domain sends every byte once.
	Ring Algorithm = iota
	// Tree is the pipelined double binary tree: 2 bytes, over two domains 1.
	Tree
	// Hierarchical reduces inside the domain first: 2(m-1)/m bytes. It is the textbook form
	// and is faster than what NCCL was measured to do.
	Hierarchical
	// InNetwork lets switches add (SHARP): each byte is sent up once.
	InNetwork
	// HalvingDoubling exchanges halves with partners at doubling distances, nearest first. It sends
	// as much as Hierarchical in fewer steps.
	HalvingDoubling
	// Direct sends a piece from each rank to every other, so a domain's traffic grows with its
	// ranks.
	Direct
	numAlgorithms
)

// Algorithms holds the names, indexed by Algorithm.
var Algorithms = []string{"ring", "tree", "hierarchical", "in-network", "halving-doubling", "direct"}

// String returns the algorithm's name.
func (a Algorithm) String() string { return Algorithms[a] }

// passes decomposes op into repetitions of a basic collective. An all-reduce is not split, because
// over two domains it costs less than its halves.
func passes(op Collective) (int64, Collective) {
	if op == FullyShard {
		return 3, AllGather
	}
	return 1, op
}

// BusFactor converts algorithm bandwidth S/t to bus bandwidth, as in nccl-tests: 2(n-1)/n for an
// all-reduce, and half that for a reduce-scatter or all-gather.
func BusFactor(op Collective, n int64) float64 {
	switch op {
	case AllReduce:
		return ringShare(n)
	case FullyShard:
		return 3 * ringShare(n) / 2
	case SendRecv, SendRecvRing:
		return 2
	}
	return ringShare(n) / 2
}

// ringShare is 2(n-1)/n, the bytes each of n ranks sends per byte reduced.
func ringShare(n int64) float64 { return float64(2*(n-1)) / float64(n) }

// terms are the parts of the formula of the package's doc, in ns.
type terms struct {
	private float64 // bandwidth term of unshared links: NVLink, NICs, per-host cap
	level   int8    // bottleneck of private
	sent    float64 // bytes that the rings of a stage send from a domain to the next; 0 within one
	small   float64 // time under the small-message protocol
	latency float64 // added to the bandwidth term of a large message
}

// termsOf requires more than one replica.
func (f *Fabric) termsOf(t *Traffic, sh *shape) terms {
	count, op := passes(t.Collective)
	times, size := float64(count)*float64(max(1, t.Calls)), float64(count)*float64(t.Bytes)
	out := terms{private: size * BusFactor(op, sh.ranks) / f.busBandwidth(sh), level: InDomain}
	line, hops, far := f.profile.Intra, 0.0, 0.0
	if sh.domains > 1 {
		span := sh.domains
		if op.pointToPoint() {
			span = 2 // one step
		}
		line, hops = f.profile.Inter, float64(times*f.hops(op, span))
		far = float64(times * float64(phases(op)*logSteps(span)) * sh.delay)
		if p := &f.profile; p.SpanEfficiency > 0 && f.Joined() && !op.pointToPoint() {
			keepsBandwidth := op == AllReduce && sh.domains == 2
			if !keepsBandwidth {
				out.private /= p.SpanEfficiency
			}
			hops += float64(times * float64(phases(op)*(sh.ranks-1)) * p.SpanMicros * 1000)
		}
		bundle, _, _ := t.parallelism(sh.ranks)
		out.sent = size * f.phi(op, sh) * float64(bundle)
		if t := out.sent / sh.nics; t > out.private {
			out.private, out.level = t, int8(f.cluster.HostLevel())
		}
	}
	out.small = float64(times*(line.A0*1000)) + size/line.B0 + far
	out.latency = float64(times*(line.A1*1000)) + hops + far
	return out
}

// cost is the closed form of the package's doc.
func (f *Fabric) cost(t *Traffic, sh *shape) Cost {
	if sh.ranks <= 1 || t.Bytes <= 0 {
		return Cost{0, NoLevel}
	}
	terms := f.termsOf(t, sh)
	bw, level := terms.private, terms.level
	if t := float64(terms.sent * sh.uplink); t > bw {
		bw, level = t, sh.level
	}
	if t := terms.sent / sh.cap; sh.cap > 0 && t > bw {
		bw, level = t, sh.capAt
	}
	return Cost{ceilNanos(max(bw, min(terms.small, terms.latency+bw))), level}
}

// busBandwidth returns B_N. In a mesh it scales with the peers that the gang uses; with a switch it
// is constant.
func (f *Fabric) busBandwidth(sh *shape) float64 {
	if !f.profile.Mesh || sh.inside < 2 {
		return f.profile.DomainBusBW
	}
	return f.profile.DomainBusBW * float64(sh.inside-1) / float64(max(sh.inside, f.meshGPUs)-1)
}

// phi is the bytes that leave a domain per byte of the array, for m > 1, on one ring.
func (f *Fabric) phi(op Collective, sh *shape) float64 {
	alg := f.profile.Algorithm
	if op.pointToPoint() || op == AllReduce && sh.domains == 2 && alg != Direct {
		return 1
	}
	switch alg {
	case Tree:
		if op == AllReduce {
			return 2
		}
	case InNetwork:
		return 1
	case Hierarchical, HalvingDoubling:
		return BusFactor(op, sh.domains)
	case Direct:
		return BusFactor(op, sh.domains) * float64(sh.ranks) / float64(sh.domains)
	}
	return BusFactor(op, sh.ranks) // NCCL uses a ring for the other collectives
}

// hops is the latency of the steps between m domains in nanoseconds.
func (f *Fabric) hops(op Collective, m int64) float64 {
	var steps int64 // one way
	switch f.profile.Algorithm {
	case Tree, HalvingDoubling:
		steps = logSteps(m)
	case InNetwork, Direct:
		steps = 1
	default:
		steps = m - 1
	}
	return float64(float64(phases(op)*steps) * (f.profile.HopMicros * 1000))
}

// phases is 2 for an all-reduce, which scatters and gathers, and otherwise 1.
func phases(op Collective) int64 {
	if op == AllReduce {
		return 2
	}
	return 1
}

// logSteps is the logarithm of m rounded up to an integer: math.Log2 differs in the last bit
// between processors.
func logSteps(m int64) int64 { return int64(bits.Len64(uint64(m - 1))) }
