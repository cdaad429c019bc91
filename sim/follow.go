package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/workloads"
)

// followed holds what became of the jobs that Config.Until cut off.
type followed struct {
	jobs     []int32 // ascending
	rows     *rowLog
	complete bool    // false if the budget ran out first
	holders  []int32 // of the deadlock in which following ended
}

// Following may schedule followFactor times as many events as the run did, and followEvents more.
// The budget counts events rather than time, so that equal inputs still give equal results.
const followFactor, followEvents = 4, 2_000_000

// Follow continues a run that Config.Until cut off, until its submitted jobs have ended or can
// never finish. Later jobs and events still arrive, so each job gets the outcome that it has without
// Until. Only Result.Outcome shows these outcomes: the rest of r does not change, and the recorder
// receives nothing more.
//
// r is the result of Finish. The work is bounded by a small multiple of the run's own, and ends
// early once cancelled returns true. cancelled may be nil.
func (e *Engine) Follow(r *Result, cancelled func() bool) {
	if e.cfg.Until <= 0 {
		return
	}
	f := &followed{complete: true}
	for j := range int32(len(e.jobs)) {
		if state := e.jobs[j].state; state != Future && !state.final() {
			f.jobs = append(f.jobs, j)
		}
	}
	if f.jobs == nil {
		return
	}
	e.detach(r)
	budget := (1+followFactor)*e.events.seq + followEvents
	for open := f.jobs; len(open) > 0; {
		if !e.mayStillEnd(open[0]) {
			open = open[1:]
			continue
		}
		if e.events.seq > budget || cancelled != nil && cancelled() {
			f.complete = false
			break
		}
		// Only the finish of an endless job is due that late.
		if _, next := e.Inspect(); next >= workloads.MaxTime || !e.Step() {
			if e.endsInDeadlock() {
				f.holders = e.deadlockAt(e.now).Jobs
			}
			break
		}
	}
	for _, j := range f.jobs {
		if e.live(j) {
			e.writeRow(j)
		}
	}
	f.rows, r.followed = e.slots.rows, f
}

// mayStillEnd reports whether simulating on can change the outcome of a job.
func (e *Engine) mayStillEnd(j int32) bool {
	jb := &e.jobs[j]
	switch {
	case jb.state.final():
		return false
	case jb.cancels():
		return true
	case jb.state == Deactivated:
		return e.actions.activations > 0
	case jb.duration >= workloads.MaxTime:
		return jb.firstStart < 0 && !jb.neverFits
	}
	return !jb.neverFits
}

// detach lifts Until, and replaces all that the engine shares with a result that it has returned.
func (e *Engine) detach(r *Result) {
	r.Books = &ledger.Ledger{}
	r.Books.CopyFrom(e.ledger)
	unlimited := *e.cfg
	unlimited.Until = 0
	e.cfg = &unlimited
	e.recorder, e.observer, e.idle = nil, nil, nil
	e.findings = slices.Clone(e.findings)
	e.sampler.next = Never
	e.SkipTimeline()
	e.slots.rows = &rowLog{at: make([]rowPlace, len(e.jobs))}
}

// Outcome returns the row of job j at the job's own end. That is Row, except for a job that
// Engine.Follow followed past Config.Until, of whose row only the state and the times are meaningful.
// final is false for a job that was cut off and might yet finish.
func (r *Result) Outcome(j int) (row JobRow, final bool) {
	final = r.Config == nil || r.Config.Until <= 0
	if f := r.followed; f != nil && f.has(j) {
		f.rows.read(j, &row)
		final = f.complete
	} else {
		row = r.Row(j)
	}
	return row, final || row.State.final() || row.NeverFits
}

// Deadlocked returns the jobs that hold GPUs in a deadlock and never finish, in ascending order. Like
// Outcome it sees past Config.Until, where jobs that still run keep a deadlock from getting its verdict.
func (r *Result) Deadlocked() (jobs []int32) {
	if r.followed != nil {
		jobs = slices.Clone(r.followed.holders)
	}
	for _, f := range r.Findings {
		if f.Kind == Deadlock {
			jobs = append(jobs, f.Jobs...)
		}
	}
	slices.Sort(jobs)
	return slices.DeleteFunc(slices.Compact(jobs), func(j int32) bool {
		row, _ := r.Outcome(int(j))
		return row.Finish >= 0
	})
}

func (f *followed) has(j int) bool {
	_, found := slices.BinarySearch(f.jobs, int32(j))
	return found
}
