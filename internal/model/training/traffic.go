package training

import (
	"cmp"

	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

// Kind is the parallelism that causes an exchange.
type Kind uint8

// The kinds. Hybrid sharding has both Data and FSDP.
const (
	Data Kind = iota
	FSDP
	Tensor
	Pipeline
	Context
	Expert
	MPI
	NumKinds
)

// Kinds holds the names, indexed by Kind.
var Kinds = [NumKinds]string{"data", "fsdp", "tensor", "pipeline", "context", "expert", "mpi"}

// ValueBytes is the size of a parameter, gradient or activation in bf16.
const ValueBytes = 2

// Exchange is the traffic of one set of groups in a step.
type Exchange struct {
	Kind    Kind
	Traffic fabric.Traffic
	Window  int64 // ns that the computation hides
}

// Exposed returns the ns that an exchange of a cost adds to the step.
func (x *Exchange) Exposed(c fabric.Cost) int64 { return max(0, bounded(c)-x.Window) }

// bounded returns a cost in ns such that those of a step can be added.
func bounded(c fabric.Cost) int64 { return min(c.Nanos, 1<<59) }

// Gradients returns a model's gradient exchange, which is all its traffic if it has no layout.
func Gradients(m *workloads.ModelProfile) fabric.Traffic {
	t := fabric.Traffic{Bytes: m.GradientBytes, Tensor: m.Tensor, Pipeline: m.Pipeline}
	if m.FullyShard {
		t.Collective = fabric.FullyShard
	}
	return t
}

// Degrees are the group sizes of a gang. As in Megatron, ranks are numbered by tensor shard, then
// by context shard or expert, then by replica, then by stage. Data includes Context and Expert.
type Degrees struct{ Tensor, Context, Expert, Data, Pipeline int64 }

// DegreesOf lowers the degrees of a model with a layout until they divide the ranks, and reports
// whether they did so already.
func DegreesOf(m *workloads.ModelProfile, ranks int64) (d Degrees, exact bool) {
	d.Tensor = divisor(ranks, int64(m.Tensor))
	d.Pipeline = divisor(ranks/d.Tensor, int64(m.Pipeline))
	d.Data = ranks / (d.Tensor * d.Pipeline)
	d.Context, d.Expert = divisor(d.Data, m.Layout.Context), divisor(d.Data, m.Layout.Expert)
	return d, d.Tensor*d.Pipeline == m.Parts() && d.Context >= m.Layout.Context && d.Expert >= m.Layout.Expert
}

// divisor returns the largest divisor of n up to most, at least 1.
func divisor(n, most int64) int64 {
	d := max(1, min(n, most))
	for n%d != 0 {
		d--
	}
	return d
}

// builder lists the exchanges of a model with a layout.
type builder struct {
	*Plan
	Degrees
	model           *workloads.ModelProfile
	layout          *workloads.Layout
	batches, layers int64 // micro-batches of a step; layers of a stage, rounded up
	windows         [NumKinds]float64
}

// newPlan returns the step of a model on at least one rank, without its ideal costs.
func newPlan(m *workloads.ModelProfile, ranks int64) *Plan {
	l := m.Layout
	if l == nil {
		x := Exchange{Data, Gradients(m), m.Hidden()}
		if m.FullyShard {
			x.Kind = FSDP
		}
		return &Plan{Compute: m.Compute, Exchanges: []Exchange{x}}
	}
	b := builder{Plan: &Plan{Compute: m.Compute - m.Compute/1000*l.IncludedMilli}, model: m, layout: l}
	b.Degrees, _ = DegreesOf(m, ranks)
	b.batches, b.layers = max(1, l.MicroBatches), (max(1, l.Layers)+b.Pipeline-1)/b.Pipeline
	b.setWindows()
	if l.Messages > 0 {
		b.add(MPI, fabric.AllReduce, group{ranks, 1}, float64(m.GradientBytes), l.Messages)
	} else {
		b.addParameters()
		b.addActivations()
	}
	b.shareWindows()
	if len(b.Exchanges) == 1 {
		// A ring over all ranks is what fabric.Best bounds.
		if x := &b.Exchanges[0]; int64(x.Traffic.Group) == ranks && x.Kind != Pipeline && x.Kind != Expert {
			x.Traffic.Group, x.Traffic.Stride = 0, 0
		}
	}
	return b.Plan
}

// setWindows sets the share of the computation that hides each kind.
func (b *builder) setWindows() {
	l, overlap := b.layout, float64(b.model.OverlapMilli)/1000
	// Gradients leave in the backward pass of the last micro-batch, and those of all chunks but the
	// first also while the pipeline drains.
	chunks := max(1, l.Interleave)
	last := 1 + float64((b.Pipeline-1)*(chunks-1))/float64(chunks)
	b.windows[Data] = overlap * 2 / 3 * min(1, last/float64(b.batches))
	b.windows[FSDP] = overlap
	if chunks > 1 {
		b.windows[Pipeline] = overlap
	}
	// Per token, causal attention takes 6 x layers x hidden x tokens FLOPs and the rest 6 x parameters.
	attention := float64(float64(l.Layers*l.Hidden) * float64(l.Tokens))
	parameters := float64(float64(b.model.GradientBytes/ValueBytes) * float64(b.model.Parts()))
	b.windows[Context] = attention / max(1, attention+parameters)
	for kind, name := range Kinds {
		if milli, ok := l.WindowMilli[name]; ok {
			b.windows[kind] = min(1, max(0, float64(milli)/1000))
		}
	}
}

// shareWindows divides the window of each kind among its exchanges, by bytes.
func (b *builder) shareWindows() {
	var bytes [NumKinds]int64
	for _, x := range b.Exchanges {
		bytes[x.Kind] += x.Traffic.Bytes
	}
	for i := range b.Exchanges {
		x := &b.Exchanges[i]
		part := float64(x.Traffic.Bytes) / float64(bytes[x.Kind])
		x.Window = int64(float64(b.Compute) * b.windows[x.Kind] * part)
	}
}

// group is size ranks that lie stride apart.
type group struct{ size, stride int64 }

func (b *builder) add(kind Kind, op fabric.Collective, g group, bytes float64, calls int64) {
	if g.size > 1 && bytes >= 1 {
		b.Exchanges = append(b.Exchanges, Exchange{Kind: kind, Traffic: fabric.Traffic{Collective: op,
			Bytes: int64(min(bytes, 1<<60)), Calls: calls, Group: int32(g.size), Stride: int32(g.stride)}})
	}
}

// addParameters adds the traffic between ranks that hold the same parameters.
func (b *builder) addParameters() {
	bytes := float64(b.model.GradientBytes) * float64(b.model.Parts()) / float64(b.Tensor*b.Pipeline)
	if b.Expert > 1 {
		experts := bytes * float64(b.layout.ExpertMilli) / 1000
		bytes -= experts
		b.addReplicas(group{b.Data / b.Expert, b.Tensor * b.Expert}, experts/float64(b.Expert))
	}
	b.addReplicas(group{b.Data, b.Tensor}, bytes)
}

func (b *builder) addReplicas(g group, bytes float64) {
	shard := int64(1)
	if b.model.FullyShard {
		shard = divisor(g.size, cmp.Or(b.layout.Shard, g.size))
	}
	b.add(FSDP, fabric.FullyShard, group{shard, g.stride}, bytes*float64(b.batches), b.batches*b.layers)
	b.add(Data, fabric.AllReduce, group{g.size / shard, g.stride * shard}, bytes/float64(shard), 1)
}

// addActivations adds the traffic within a replica.
func (b *builder) addActivations() {
	l := b.layout
	if l.Hidden == 0 {
		return
	}
	// A replica with lowered degrees takes fewer tokens, so that each GPU computes as much.
	replica := float64(b.Tensor*b.Pipeline*b.Context) / float64(b.model.Parts()*max(1, l.Context))
	tokens := float64(b.batches) * float64(max(1, l.Tokens)) * replica / float64(b.Context)
	layer := tokens * float64(l.Hidden) * ValueBytes
	stage := layer * float64(max(1, l.Layers)) / float64(b.Pipeline)
	tensor, calls := float64(b.Tensor), b.batches*b.layers

	b.add(Tensor, fabric.AllGather, group{b.Tensor, 1}, 8*stage, 8*calls)
	chunks, op := max(1, l.Interleave), fabric.SendRecv
	if chunks > 1 {
		op = fabric.SendRecvRing
	}
	b.add(Pipeline, op, group{b.Pipeline, b.Tensor * b.Data}, layer*float64(chunks)/tensor, 2*b.batches*chunks)
	keys := stage * float64(cmp.Or(l.KVHidden, l.Hidden)) / float64(l.Hidden) / tensor
	b.add(Context, fabric.AllGather, group{b.Context, b.Tensor}, 6*keys*float64(b.Context), 3*calls)
	b.add(Expert, fabric.AllToAll, group{b.Expert, b.Tensor}, 4*stage*float64(max(1, l.TopK))/tensor, 4*calls)
}
