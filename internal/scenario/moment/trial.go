package moment

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// A trial is a run of a moment.
type trial struct {
	moment     *Moment
	view       sim.View
	holders    int           // they are the first jobs of the run
	positions  map[int]int32 // of the waiting jobs in the run
	unrestored []int32       // holders
	started    map[int32]bool
	lost       map[int32]map[int32]bool // by job: the ranks of its pods that were evicted, or wholeJob
	victims    []int32
}

const wholeJob = -1

// A waitCounter is a Binder with a rule that depends on how long a job has waited. The function gives the ns before the run.
type waitCounter interface {
	CountEarlierWaits(waited func(job int32) int64)
}

// An enqueuer is a Binder with a gate that a job passes only once. The function says which jobs have passed it before the run.
type enqueuer interface {
	KeepEnqueued(isEnqueued func(job int32) bool)
}

// run takes the position of the waiting job that the setup replaces, or -1. With errNotRestored it returns the trial as
// it was before the waiting jobs came.
func (q *Inquiry) run(setup *obstacle.Setup, changed int) (*trial, error) {
	m := q.moment
	config, positions := m.config(setup, q.holders, q.waiters, changed)
	policy := m.Policy.New(setup.Params)
	q.overrun.apply(config, policy)

	before := make([]Waiter, len(config.Jobs))
	for _, waiter := range q.waiters {
		before[positions[waiter]] = m.Waiting[waiter]
	}
	if binder, countsWaits := policy.Binder.(waitCounter); countsWaits {
		binder.CountEarlierWaits(func(job int32) int64 { return before[job].Waited })
	}
	if binder, hasGate := policy.Binder.(enqueuer); hasGate {
		binder.KeepEnqueued(func(job int32) bool { return before[job].IsEnqueued })
	}

	t := &trial{moment: m, holders: len(m.Holders), positions: positions, started: map[int32]bool{}, lost: map[int32]map[int32]bool{}}
	engine, err := sim.New(config, policy, t)
	if err != nil {
		return nil, err
	}

	var next int64
	for more := true; more && next < admittedAt; t.view, next = engine.Inspect() {
		more = engine.Step()
	}
	for i, h := range m.Holders {
		job := int32(i)
		if t.view.State(job) != sim.Admitted || int(t.view.Status(job).Bound) != h.boundPods() {
			t.unrestored = append(t.unrestored, job)
		}
	}
	if t.unrestored != nil {
		return t, errNotRestored
	}

	for engine.Step() {
	}
	return t, nil
}

func (h Holder) boundPods() int {
	return lists.Sum(lists.Map(h.Nodes, func(nodes []int32) int { return len(nodes) }))
}

// Record implements sim.Recorder.
func (t *trial) Record(x sim.Transition) {
	switch isHolder := int(x.Job) < t.holders; {
	case x.Kind == sim.Barrier:
		t.started[x.Job] = true
	case x.Kind == sim.Evict && isHolder && t.lost[x.Job] == nil:
		t.victims, t.lost[x.Job] = append(t.victims, x.Job), map[int32]bool{x.Rank: true}
	case x.Kind == sim.Evict && isHolder:
		t.lost[x.Job][x.Rank] = true
	}
}

func (t *trial) hasStarted(waiter int) bool { return t.started[t.positions[waiter]] }

// obstacles accepts nil, as does lacksDomain.
func (t *trial) obstacles(waiter int) []obstacle.Obstacle {
	if t == nil {
		return nil
	}
	return t.moment.onRealNodes(t.view.Obstacles(t.positions[waiter]))
}

// lacksDomain reports whether enough GPUs are free for a job, but not in one domain of its topology.
func (t *trial) lacksDomain(waiter int) bool {
	return t != nil && t.view.Status(t.positions[waiter]).Reason == sim.ReasonTopology
}

// gpuQuota returns the milli-GPU of all nominal quotas.
func (t *trial) gpuQuota() (sum int64) {
	tree := t.view.Quota()
	for node := range int32(tree.Nodes()) {
		for flavor := range int32(tree.Flavors()) {
			sum += tree.Nominal(node, quota.Of(flavor, int(topology.GPU)))
		}
	}
	return sum
}
