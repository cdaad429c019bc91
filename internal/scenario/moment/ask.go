package moment

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// ErrWouldStart says that the model does not keep a job waiting, so that something else does.
var ErrWouldStart = errors.New("the model would start the job")

var errNotRestored = errors.New("the model would not place the running pods as they are")

// An Inquiry is a restored moment in which no waiting job starts.
type Inquiry struct {
	moment  *Moment
	holders []workloads.Job
	waiters []int    // positions in Moment.Waiting, without the jobs that the model would start
	overrun *overrun // nil if the limits admit all holders
	today   *trial
	tried   map[string]*trial // by their changes, which the jobs of one queue often share
}

// Restore runs a moment. A waiting job that starts would falsify what the others find in use, so it is left out of a
// further run. The error says why the moment cannot be restored.
func (m *Moment) Restore() (*Inquiry, error) {
	const maxRuns = 3
	q := &Inquiry{moment: m, holders: m.restored(), tried: map[string]*trial{}}
	for i := range m.Waiting {
		q.waiters = append(q.waiters, i)
	}
	for range maxRuns {
		t, err := q.run(m.setup(-1), -1)
		if errors.Is(err, errNotRestored) && q.overrun == nil {
			q.allowFor(t)
			t, err = q.run(m.setup(-1), -1)
		}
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

// Obstacles returns those of a job by its position in Moment.Waiting, and tries no change. The error is ErrWouldStart.
func (q *Inquiry) Obstacles(waiter int) ([]obstacle.Obstacle, error) {
	if !slices.Contains(q.waiters, waiter) {
		return nil, ErrWouldStart
	}
	return q.today.obstacles(waiter), nil
}

// LackOfNodes says how the nodes keep a job waiting, or returns "" if they have room.
func (q *Inquiry) LackOfNodes(waiter int) string {
	v, job := q.today.view, q.today.positions[waiter]
	for set, last := v.SetsOf(job); set < last; set++ {
		if v.Total(sim.Physical, v.Shape(set)) < int64(v.BarrierPods(set)) {
			return "the nodes have no room for it"
		}
	}
	if q.today.lacksDomain(waiter) {
		return "no domain of its topology has room for it"
	}
	return ""
}

// GPUFlavors returns the flavors in which the queue of a waiting job has GPUs.
func (q *Inquiry) GPUFlavors(waiter int) (flavors []topology.Flavor) {
	v := q.today.view
	if v.Flavors() == 0 {
		return nil
	}
	for _, group := range v.Quota().Groups(v.Queue(q.today.positions[waiter])) {
		for _, f := range group.Flavors {
			if group.Covers[topology.GPU] {
				flavors = append(flavors, q.moment.Config.Flavors[f.Flavor])
			}
		}
	}
	return flavors
}

// Ask returns the obstacles of a job, and the least harmful remedy that a run confirms:
//
//  1. Each obstacle's change is tried alone, and the one that stops the fewest GPUs wins. If both do equal harm, that is
//     the change of the rule that spares the holder, since it says openly what it does.
//  2. If a change only leads to another obstacle, that one is added, and both changes are tried together.
//     So are those of a limit and a topology, since the job needs both.
//  3. The jobs that seem to be in the way are taken out; see TryWithout.
//
// An answer has at most two obstacles beside that of its topology. The error is ErrWouldStart.
func (q *Inquiry) Ask(waiter int) (answer obstacle.Answer, err error) {
	answer.Obstacles, err = q.Obstacles(waiter)
	if err != nil {
		return answer, err
	}
	answer = q.withRemedy(waiter, answer)
	answer.InTheWay, answer.Ahead = q.TryWithout(waiter, occupantsOf(answer.Obstacles))
	if answer.InTheWay != nil && answer.Remedy == nil { // a change that leads nowhere would only distract from those jobs
		answer.Obstacles = lists.Filter(answer.Obstacles, func(o obstacle.Obstacle) bool { return !o.IsNext })
	}

	// A job that preempts once it requires less is kept from that by its topology.
	domain, remedy := obstacle.OfTopology(answer.Obstacles), answer.Remedy
	preemptsElsewhere := domain != nil && remedy != nil && len(remedy.Victims) > 0 && remedy.Changes[0] == domain.Change
	for i, o := range answer.Obstacles {
		if o.Rule == obstacle.Unexplained && preemptsElsewhere {
			answer.Obstacles[i].Rule = obstacle.VictimsApart
			answer.Obstacles[i].Value = domain.Domain.Level
		}
	}
	return answer, nil
}

func (q *Inquiry) withRemedy(waiter int, answer obstacle.Answer) obstacle.Answer {
	var last *trial
	var steps []*obstacle.Change // that it has tried
	for i, o := range answer.Obstacles {
		isHarmless := answer.Remedy != nil && len(answer.Remedy.Victims) == 0
		if o.Change == nil || isHarmless {
			continue
		}
		last, steps = q.tryEnough(waiter, o)
		change := steps[len(steps)-1]
		answer.Obstacles[i].Change = change
		if last.lacksDomain(waiter) && !slices.ContainsFunc(q.waiters, last.hasStarted) {
			answer.Obstacles[i].NodesHaveRoom = false
		}
		remedy := q.remedy(last, waiter, change)
		if remedy != nil && (answer.Remedy == nil || !remedy.HarmsMoreThan(answer.Remedy)) {
			answer.Remedy = remedy
		}
	}
	domain := obstacle.OfTopology(answer.Obstacles)
	if answer.Remedy == nil && domain != nil && answer.Obstacles[0].IsLimit() && answer.Obstacles[0].Change != nil {
		both := []*obstacle.Change{answer.Obstacles[0].Change, domain.Change}
		answer.Remedy = q.remedy(q.try(waiter, both...), waiter, both...)
	}
	if answer.Remedy != nil {
		return q.namingAVictim(answer)
	}

	isKnown := func(o obstacle.Obstacle) bool {
		return o.Rule == obstacle.NoLowerPriority || o.Rule == obstacle.Unexplained || slices.ContainsFunc(answer.Obstacles, func(known obstacle.Obstacle) bool { return known.SameField(&o) })
	}
	further := slices.DeleteFunc(last.obstacles(waiter), isKnown)
	if len(further) == 0 {
		return answer
	}
	next := further[0]
	most := 2
	if domain != nil {
		most++
	}
	if len(answer.Obstacles) < most {
		next.IsNext, next.NodesHaveRoom = true, false
		answer.Obstacles = append(answer.Obstacles, next)
	}
	if next.Change == nil {
		return answer
	}

	named := []*obstacle.Change{steps[len(steps)-1], next.Change}
	hasTheFirstInIt := named[0].Object == "" && next.Change.Object == ""
	if hasTheFirstInIt {
		named = named[1:]
	}
	answer.Remedy = q.remedy(q.try(waiter, append(steps, next.Change)...), waiter, named...)
	return q.namingAVictim(answer)
}

// tryEnough tries the change of an obstacle. If earlier jobs take what that adds to a limit, it raises the limit further.
// It returns the last trial with its changes, of which the last has the value that results.
func (q *Inquiry) tryEnough(waiter int, o obstacle.Obstacle) (t *trial, steps []*obstacle.Change) {
	const maxSteps = 3 // cluster inspect asks about three waits, which may share a queue
	for {
		steps = append(steps, o.Change)
		t = q.try(waiter, steps...)

		raised := lists.Find(t.obstacles(waiter), func(again *obstacle.Obstacle) bool {
			return again.SameField(&o) && !again.SameAs(&o) && again.Change != nil
		})
		if raised == nil || len(steps) == maxSteps {
			return t, steps
		}
		o = *raised
	}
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
	if changesJob := slices.ContainsFunc(changes, func(c *obstacle.Change) bool { return c.Resubmits }); changesJob {
		key += fmt.Sprint(waiter)
	}

	t, isTried := q.tried[key]
	if !isTried {
		if finished, err := q.run(setup, waiter); err == nil {
			t = finished
		}
		q.tried[key] = t
	}
	return t
}

// remedy returns nil unless the job has started in a trial, and still runs. t may be nil.
//
// It is also nil if Kueue admits the job without room, so that kube-scheduler preempts. That ignores the queues, and
// leaves its victims admitted and incomplete.
func (q *Inquiry) remedy(t *trial, waiter int, changes ...*obstacle.Change) *obstacle.Remedy {
	if t == nil || !t.view.Status(t.positions[waiter]).Running {
		return nil
	}
	m := q.moment
	isAdmittedByKueue := !m.Waiting[waiter].IsAdmitted && t.view.Charged(t.positions[waiter])

	r := &obstacle.Remedy{Changes: changes, Victims: []obstacle.Victim{}}
	for _, j := range t.victims {
		losesSinglePods := len(t.lost[j]) > 1 || !t.lost[j][wholeJob]
		if isAdmittedByKueue && losesSinglePods {
			return nil
		}
		r.Victims = append(r.Victims, victimOf(&q.holders[j], m.Holders[j].boundPods(), t.lost[j]))
	}

	if raised := t.gpuQuota(); raised > q.today.gpuQuota() {
		r.ExcessQuota = float64(max(0, raised-m.Config.Cluster.Capacity()[topology.GPU])) / topology.Milli
	}
	return r
}

// victimOf takes a restored holder, whose bound pods have the first ranks, and the ranks that it has lost.
func victimOf(holder *workloads.Job, bound int, lost map[int32]bool) obstacle.Victim {
	v := obstacle.Victim{Job: holder.ID}
	var rank int32
	var evicted, kept int64
	for s := 0; int(rank) < bound; s++ {
		set := &holder.PodSets[s]
		for range set.Count {
			if lost[wholeJob] || lost[rank] {
				v.Pods++
				evicted += set.Request[topology.GPU]
			} else {
				kept += set.Request[topology.GPU]
			}
			rank++
		}
	}

	v.Stops = bound-v.Pods < max(1, int(holder.MinMember))
	if v.Stops {
		v.IdleGPUs = float64(kept) / topology.Milli
	}
	v.StoppedGPUs = float64(evicted)/topology.Milli + v.IdleGPUs
	return v
}
