package sim

import "github.com/gangplan/gangplan/workloads"

// A job with workloads.Conditions is Held from its submission until its dependencies are met, its begin
// time has come and its array has room. No policy hears of it before, and it claims no GPUs. It then
// joins its queue, at the place of its submission.

// conditionSource is a JobSource that can return a job's Conditions without building the job.
type conditionSource interface {
	Conditions(i int) *workloads.Conditions
}

// Conditions returns those of job j, or nil. The caller must not modify them.
func (c *Config) Conditions(j int) *workloads.Conditions {
	if c.Source == nil {
		return c.Jobs[j].Conditions
	}
	if source, ok := c.Source.(conditionSource); ok {
		return source.Conditions(j)
	}
	return c.Source.Job(j).Conditions
}

// conditionTable finds the jobs that others wait for.
type conditionTable struct {
	awaited map[string]bool      // the names in all dependencies
	groups  map[string]*jobGroup // by ID or array, as of the last arrival
}

// jobGroup is one awaited job, or the tasks of an array that have arrived.
type jobGroup struct {
	jobs, started, ended int // a job that ends without a start counts as started
	failed, cancelled    int // among those that ended
	lastStart, lastEnd   int64
	neverFits            bool    // some job can never end
	dependents           []int32 // held jobs that wait for it

	released  int32   // tasks that have become eligible and have not ended
	throttled []int32 // tasks that wait only for the array's limit, oldest first
}

// jobConditions is the part of jobState that only a job with Conditions or dependents has.
type jobConditions struct {
	workloads.Conditions
	own, array *jobGroup   // in which the job counts; either may be nil
	awaits     []*jobGroup // by dependency; nil where no such job has arrived

	started, ended bool
	throttled      bool  // it is in array.throttled
	inheritsNever  bool  // its verdict NeverFits is that of a job that it waits for
	eligibleAt     int64 // -1 while it is held
}

// newConditionTable returns nil if no job is held or cancelled.
func newConditionTable(cfg *Config) *conditionTable {
	t := &conditionTable{awaited: map[string]bool{}, groups: map[string]*jobGroup{}}
	needed := false
	for j := range cfg.NumJobs() {
		c := cfg.Conditions(j)
		if c == nil {
			continue
		}
		needed = needed || len(c.After) > 0 || c.Begin > 0 || c.ArrayLimit > 0 || c.CancelAfter > 0
		for _, d := range c.After {
			t.awaited[d.Job] = true
		}
	}
	if !needed {
		return nil
	}
	return t
}

// trackConditions gives an arriving job its jobConditions, if it needs any.
func (e *Engine) trackConditions(j int32) {
	t := e.conditions
	job := e.cfg.Job(int(j))
	if job.Conditions == nil && !t.awaited[job.ID] {
		return
	}
	c := &jobConditions{eligibleAt: e.now}
	if job.Conditions != nil {
		c.Conditions = *job.Conditions
	}
	for _, d := range c.After {
		c.awaits = append(c.awaits, t.groups[d.Job])
	}
	if c.ArrayLimit > 0 || t.awaited[c.Array] {
		if t.groups[c.Array] == nil {
			t.groups[c.Array] = &jobGroup{}
		}
		c.array = t.groups[c.Array]
		c.array.jobs++
	}
	if t.awaited[job.ID] && job.ID != c.Array {
		c.own = &jobGroup{jobs: 1} // Slurm recycles IDs, so this replaces any earlier job
		t.groups[job.ID] = c.own
	}
	if c.CancelAfter > 0 {
		e.events.push(e.now+c.CancelAfter, evCancel, j, 0)
	}
	e.jobs[j].conditions = c
}

// cancels reports whether a live job has a time at which it is cancelled.
func (jb *job) cancels() bool { return jb.conditions != nil && jb.conditions.CancelAfter > 0 }

// startHold reports whether a job that was just submitted must wait for its conditions.
func (e *Engine) startHold(j int32) bool {
	jb := &e.jobs[j]
	c := jb.conditions
	if c == nil {
		return false
	}
	e.inheritNeverFits(j)
	at, _ := e.eligibleFrom(j)
	if at <= e.now && c.arrayHasRoom() {
		c.takeArrayRoom()
		return false
	}
	jb.state, c.eligibleAt = Held, -1
	for _, g := range c.awaits {
		if g != nil && g.ended < g.jobs {
			g.dependents = append(g.dependents, j)
		}
	}
	e.events.push(e.now, evEligible, j, 0)
	return true
}

// inheritNeverFits passes the verdict on to a job that waits for one that never fits, because a larger
// cluster is the remedy for both.
func (e *Engine) inheritNeverFits(j int32) {
	jb := &e.jobs[j]
	c := jb.conditions
	if jb.cancels() {
		return
	}
	for i, g := range c.awaits {
		if g != nil && g.neverFits && g.ended < g.jobs && !c.AnyOf && !jb.neverFits {
			jb.neverFits, c.inheritsNever = true, true
			e.addVerdict(Finding{Kind: NeverFits, Time: e.now, Jobs: []int32{j}, Detail: "it depends on " + c.After[i].Job + ", which never fits"})
		}
	}
	for _, g := range [...]*jobGroup{c.own, c.array} {
		if g != nil && jb.neverFits {
			g.neverFits = true
		}
	}
}

func (c *jobConditions) arrayHasRoom() bool {
	return c.ArrayLimit == 0 || c.array.released < c.ArrayLimit && len(c.array.throttled) == 0
}

func (c *jobConditions) takeArrayRoom() {
	if c.array != nil {
		c.array.released++
	}
}

// eligibleFrom returns when a job's dependencies and begin time allow it to run, or Never if that is
// not known yet. If they never will, outcome is the state in which the job ends, and otherwise Held.
func (e *Engine) eligibleFrom(j int32) (at int64, outcome JobState) {
	jb := &e.jobs[j]
	c := jb.conditions
	var earliest, latest int64 = Never, 0
	impossible := 0
	outcome = Cancelled
	for i, g := range c.awaits {
		met, instead := g.meets(&c.After[i])
		earliest, latest = min(earliest, met), max(latest, met)
		if instead != Held {
			impossible++
		}
		if instead == Failed {
			outcome = Failed
		}
	}
	if impossible > 0 && (!c.AnyOf || impossible == len(c.awaits)) {
		return Never, outcome
	}
	if c.AnyOf && len(c.awaits) > 0 {
		latest = earliest
	}
	return max(latest, jb.submit+c.Begin), Held
}

// meets is eligibleFrom for one dependency. A job that needed the result of a failed one fails too,
// since its work is left undone. In the other cases nobody wants it to run any more.
func (g *jobGroup) meets(d *workloads.JobDependency) (at int64, outcome JobState) {
	switch {
	case g == nil:
		return 0, Held
	case d.Kind == workloads.AfterStart && g.started == g.jobs:
		return g.lastStart + d.Delay, Held
	case g.ended < g.jobs:
		return Never, Held
	case d.Kind == workloads.AfterSuccess && g.failed > 0:
		return Never, Failed
	case d.Kind == workloads.AfterSuccess && g.cancelled > 0, d.Kind == workloads.AfterFailure && g.failed+g.cancelled == 0:
		return Never, Cancelled
	}
	return g.lastEnd + d.Delay, Held
}

// checkEligible releases a held job if it can, ends it if it never will, or schedules the next check.
func (e *Engine) checkEligible(j int32) {
	c := e.jobs[j].conditions
	at, outcome := e.eligibleFrom(j)
	switch {
	case outcome != Held:
		e.endHeld(j, outcome)
	case at == Never:
	case at > e.now:
		e.events.push(at, evEligible, j, 0)
	case c.ArrayLimit == 0:
		e.release(j)
	default:
		if !c.throttled {
			c.throttled, c.array.throttled = true, append(c.array.throttled, j)
		}
		e.releaseTasks(c.array)
	}
}

// releaseTasks releases the oldest throttled tasks of an array while it has room.
func (e *Engine) releaseTasks(g *jobGroup) {
	for ; len(g.throttled) > 0; g.throttled = g.throttled[1:] {
		j := g.throttled[0]
		if e.jobs[j].state != Held {
			continue
		}
		if g.released >= e.jobs[j].conditions.ArrayLimit {
			return
		}
		e.release(j)
	}
}

func (e *Engine) release(j int32) {
	jb := &e.jobs[j]
	c := jb.conditions
	jb.state, c.eligibleAt = Queued, e.now
	c.takeArrayRoom()
	if c.inheritsNever {
		e.withdrawNeverFits(j)
	}
	e.emit(Release, j, -1, -1, jb.pods)
	visible := int64(0)
	if e.policy.Readiness {
		visible = e.cfg.Timing.JobVisible
	}
	e.joinQueue(j, visible)
}

// informDependents counts a transition of a job in its groups. The engine may be in the middle of a
// change, so the held jobs that this affects are checked by events of the same instant.
func (e *Engine) informDependents(k TransitionKind, j int32) {
	c := e.jobs[j].conditions
	ends := k == Finish || k == Fail || k == Cancel || k == Deactivate && e.actions.activations == 0
	starts := (ends || k == Barrier) && !c.started
	if c.ended || !starts && !ends {
		return
	}
	c.started, c.ended = true, ends
	for _, g := range [...]*jobGroup{c.own, c.array} {
		if g == nil {
			continue
		}
		g.count(k, starts, ends, e.now)
		if starts && g.started == g.jobs || ends && g.ended == g.jobs {
			for _, dependent := range g.dependents {
				e.events.push(e.now, evEligible, dependent, 0)
			}
		}
		if g.ended == g.jobs {
			g.dependents = nil
		}
	}
	if g := c.array; ends && g != nil {
		if c.eligibleAt >= 0 {
			g.released--
		}
		e.wakeNextTask(g, j)
	}
}

func (g *jobGroup) count(k TransitionKind, starts, ends bool, now int64) {
	if starts {
		g.started, g.lastStart = g.started+1, now
	}
	if !ends {
		return
	}
	g.ended, g.lastEnd = g.ended+1, now
	if k == Cancel {
		g.cancelled++
	} else if k != Finish {
		g.failed++
	}
}

// wakeNextTask checks the oldest throttled task of an array, in which the task ended has just ended.
func (e *Engine) wakeNextTask(g *jobGroup, ended int32) {
	for len(g.throttled) > 0 && (g.throttled[0] == ended || e.jobs[g.throttled[0]].state != Held) {
		g.throttled = g.throttled[1:]
	}
	if len(g.throttled) > 0 {
		e.events.push(e.now, evEligible, g.throttled[0], 0)
	}
}

// heldFor returns for how long a job has not been eligible, in ns.
func (e *Engine) heldFor(j int32) int64 {
	jb := &e.jobs[j]
	switch c := jb.conditions; {
	case c == nil:
		return 0
	case c.eligibleAt >= 0:
		return c.eligibleAt - jb.submit
	case jb.state == Held:
		return max(0, e.now-jb.submit)
	}
	return jb.finishedAt - jb.submit
}

// HoldCause is what keeps a Held job from its queue.
type HoldCause uint8

// The causes, which Slurm calls Dependency, BeginTime and JobArrayTaskLimit.
const (
	HoldNone HoldCause = iota
	HoldDependency
	HoldBeginTime
	HoldArrayLimit
)

// String returns the name of the cause, "" for HoldNone.
func (c HoldCause) String() string {
	return [...]string{"", "dependency", "begin_time", "array_limit"}[c]
}

// HoldCause returns HoldNone unless the job is Held. A begin time goes before a dependency.
func (v View) HoldCause(j int32) HoldCause {
	switch jb := &v.e.jobs[j]; {
	case jb.state != Held:
		return HoldNone
	case jb.conditions.throttled:
		return HoldArrayLimit
	case v.e.now < jb.submit+jb.conditions.Begin:
		return HoldBeginTime
	}
	return HoldDependency
}
