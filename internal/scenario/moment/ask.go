package moment

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// ErrWouldStart says that the model does not keep a job waiting, so that something else does.
var ErrWouldStart = errors.New("the model would start the job")

// An Inquiry is a restored moment in which no waiting job starts.
type Inquiry struct {
	moment  *Moment
	holders []workloads.Job
	waiters []int // positions in Moment.Waiting, without the jobs that the model would start
	today   *trial
	tried   map[string]*trial // by their changes, which the jobs of one queue often share
}

// Restore runs a moment. A waiting job that starts would falsify what the others find in use, so it is left out of a
// further run. The error, which may be a *Refusal, says why the moment cannot be restored.
func (m *Moment) Restore() (*Inquiry, error) {
	const maxRuns = 3
	q := &Inquiry{moment: m, holders: m.restored(), tried: map[string]*trial{}}
	for i := range m.Waiting {
		q.waiters = append(q.waiters, i)
	}
	for range maxRuns {
		t, err := q.run(m.setup(-1), -1)
		if err != nil {
			return nil, err
		}
		stillWaiting := lists.Filter(q.waiters, func(i int) bool { return !t.hasStarted(i) })
		if len(stillWaiting) == len(q.waiters) {
			q.today = t
			return q, nil
		}
		q.waiters = stillWaiting
	}
	return nil, errors.New("the model would start many of the waiting jobs")
}

// Ask returns the obstacles of a job by its position in Moment.Waiting, and the first remedy that a run confirms:
//
//  1. Each obstacle's change is tried alone, the limit first, since raising it evicts nobody.
//  2. If a change only leads to another obstacle, that one is added, and both changes are tried together.
//
// An answer has at most two obstacles. The error is ErrWouldStart.
func (q *Inquiry) Ask(waiter int) (obstacle.Answer, error) {
	if !slices.Contains(q.waiters, waiter) {
		return obstacle.Answer{}, ErrWouldStart
	}
	answer := obstacle.Answer{Obstacles: q.today.obstacles(waiter)}

	var last *trial
	var first obstacle.Obstacle // whose change that has tried
	for _, o := range answer.Obstacles {
		if o.Change == nil {
			continue
		}
		last, first = q.try(waiter, o.Change), o
		answer.Remedy = last.remedy(waiter, o.Change)
		if answer.Remedy != nil {
			return q.namingAVictim(answer), nil
		}
	}

	isKnown := func(o obstacle.Obstacle) bool {
		return o.Rule == obstacle.NoLowerPriority || slices.ContainsFunc(answer.Obstacles, func(known obstacle.Obstacle) bool { return known.SameAs(&o) })
	}
	further := slices.DeleteFunc(last.obstacles(waiter), isKnown)
	if len(further) == 0 {
		return answer, nil
	}
	next := further[0]
	isSameLimit := next.SameField(&first) // earlier jobs have taken what the change has added
	const most = 2
	if len(answer.Obstacles) < most && !isSameLimit {
		next.IsNext, next.NodesHaveRoom = true, false
		answer.Obstacles = append(answer.Obstacles, next)
	}
	if next.Change == nil {
		return answer, nil
	}

	named := []*obstacle.Change{first.Change, next.Change}
	if hasTheFirstInIt := isSameLimit || first.Change.Object == "" && next.Change.Object == ""; hasTheFirstInIt {
		named = named[1:]
	}
	answer.Remedy = q.try(waiter, first.Change, next.Change).remedy(waiter, named...)
	return q.namingAVictim(answer), nil
}

// namingAVictim replaces a spared holder by an equal one that the remedy evicts, so that an answer speaks of one job.
func (q *Inquiry) namingAVictim(a obstacle.Answer) obstacle.Answer {
	if a.Remedy == nil || len(a.Remedy.Victims) == 0 {
		return a
	}
	jobOf := func(id string) *workloads.Job {
		return lists.Find(q.holders, func(j *workloads.Job) bool { return j.ID == id })
	}
	victim := jobOf(a.Remedy.Victims[0].Job)
	for i, o := range a.Obstacles {
		holder := jobOf(o.Holder)
		isEqual := holder != nil && holder.Queue == victim.Queue && holder.Priority == victim.Priority
		if isEqual && o.Rule != obstacle.AtMinimum { // its amounts are the holder's own
			a.Obstacles[i].Holder = victim.ID
		}
	}
	return a
}

// try returns nil if the changes keep a holder from being restored, which shows nothing about the waiting job.
func (q *Inquiry) try(waiter int, changes ...*obstacle.Change) *trial {
	setup := q.moment.setup(waiter)
	key := ""
	for _, c := range changes {
		c.Apply(setup)
		key += fmt.Sprintf("%q ", []string{c.Object, c.Field, c.Value})
	}
	if changesJob := setup.Job.NoPreempt != q.moment.Waiting[waiter].Job.NoPreempt; changesJob {
		key += fmt.Sprint(waiter)
	}

	t, isTried := q.tried[key]
	if !isTried {
		t, _ = q.run(setup, waiter)
		q.tried[key] = t
	}
	return t
}

// A trial is a finished run of a moment.
type trial struct {
	view      sim.View
	positions map[int]int32 // of the waiting jobs in the run
	started   map[int32]bool
	lost      map[int32]map[int32]bool // by job: the ranks of its pods that were evicted, or -1 for all
	victims   []int32
	holders   []Holder
}

func (q *Inquiry) run(setup *obstacle.Setup, changed int) (*trial, error) {
	m := q.moment
	config, positions := m.config(setup, q.holders, q.waiters, changed)
	t := &trial{positions: positions, started: map[int32]bool{}, lost: map[int32]map[int32]bool{}, holders: m.Holders}
	engine, err := sim.New(config, m.Policy.New(setup.Params), t)
	if err != nil {
		return nil, err
	}

	var next int64
	for more := true; more && next < admittedAt; t.view, next = engine.Inspect() {
		more = engine.Step()
	}
	for i, h := range m.Holders {
		if bound := int(t.view.Status(int32(i)).Bound); t.view.State(int32(i)) != sim.Admitted || bound != h.boundPods() {
			return nil, q.refusalOf(t, i)
		}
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
	switch isHolder := int(x.Job) < len(t.holders); {
	case x.Kind == sim.Barrier:
		t.started[x.Job] = true
	case x.Kind == sim.Evict && isHolder && t.lost[x.Job] == nil:
		t.victims, t.lost[x.Job] = append(t.victims, x.Job), map[int32]bool{x.Rank: true}
	case x.Kind == sim.Evict && isHolder:
		t.lost[x.Job][x.Rank] = true
	}
}

func (t *trial) hasStarted(waiter int) bool { return t.started[t.positions[waiter]] }

// obstacles accepts nil, as does remedy.
func (t *trial) obstacles(waiter int) []obstacle.Obstacle {
	if t == nil {
		return nil
	}
	return t.view.Obstacles(t.positions[waiter])
}

// remedy returns nil unless the job has started and still runs.
func (t *trial) remedy(waiter int, changes ...*obstacle.Change) *obstacle.Remedy {
	if t == nil || !t.view.Status(t.positions[waiter]).Running {
		return nil
	}

	r := &obstacle.Remedy{Changes: changes, Victims: []obstacle.Victim{}}
	for _, j := range t.victims {
		victim := obstacle.Victim{Job: t.holders[j].Job.ID, Pods: len(t.lost[j])}
		if t.lost[j][-1] {
			victim.Pods = t.holders[j].boundPods()
		}
		r.Victims = append(r.Victims, victim)
	}
	return r
}
