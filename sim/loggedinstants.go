package sim

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/workloads"
)

// This file decides whether the run that records a calibration can stand for the one that applies it to the same cluster.
//
// A job that runs once gets exactly the work that it did, and so ends at the same time in both. But the applying run
// expects each finish from the present rate. If that rate changes, the run has a further event, at which the job goes
// on or has ended already. The instant of such an event moves the samples of the waits, which loggedwaits.go
// repeats. It changes nothing else, unless
//
//   - the job has lost work, writes checkpoints, or does not finish, so that the events are not known;
//   - the job finishes together with another completion, which it then follows instead of precedes;
//   - a further rounding of its floating-point weights can move a nanosecond of a stall to another kind of traffic;
//   - the instant lies between the end of a backoff and its event, and so changes a claim earlier, or lets the policy
//     do something that it leaves to the next instant, as Slurm does with a job that is past its requested time;
//   - something acts in any instant: a user's code, rented pools, or controllers that a livelock has paused;
//   - some job never ends, so that the run goes on for as long as it has events.

// recordedProgress is that of a logged job in the run that records a calibration.
type recordedProgress struct {
	hardware.Progress
	rates         []recordedRate
	highestRate   uint64
	varies        bool // not all rates are equal
	isInterrupted bool
}

// A recordedRate holds from a time until the next one.
type recordedRate struct {
	from        int64
	rate        uint64
	reschedules bool // the finish is scheduled anew
}

// furtherInstants are those that only the applying run has.
type furtherInstants struct {
	finishes    []furtherFinish
	latePeriods [][2]int64 // the periods [from, to) in which an instant would have changed a claim or the policy
	varied      []int32    // the jobs whose rate has varied, until their finishes are known
	hasPaused   bool
	waits       *waitLog // nil until a rate varies, and in a run that measures no waits
}

// A lazyAdmitter leaves some work to whichever instant comes first after a time, which is Never if there is none.
type lazyAdmitter interface{ ActsFrom() int64 }

// A furtherFinish is an event that the applying run has scheduled for another time than the job's end.
type furtherFinish struct {
	at      int64
	isStale bool // the job has been rescheduled before it is due
}

// recordRate sees each rate that a job gets.
func (e *Engine) recordRate(j int32, reschedules bool) {
	jb := &e.jobs[j]
	p := jb.recorded
	if p == nil || e.calibration.recording.DiffersFromRun {
		return
	}

	p.rates = append(p.rates, recordedRate{e.now, jb.rate, reschedules})
	p.highestRate = max(p.highestRate, jb.rate)
	if !p.varies && jb.rate != p.rates[0].rate {
		p.varies = true
		e.calibration.further.varied = append(e.calibration.further.varied, j)
		e.startWaitLog()
	}

	whole, part := e.shareOf(j)
	isRounded := e.pace != nil || jb.template.Completions > 0 || part < whole
	if isRounded || jb.duration >= workloads.MaxTime {
		e.recordingDiffers()
	}
}

// recordStall sees each part of a job's running time that is settled.
func (e *Engine) recordStall(j int32, of *part) {
	p := e.jobs[j].recorded
	if p == nil || !p.varies {
		return
	}

	// In both runs a weight is the sum of a few terms for each rate, and a share is the ratio of two such sums.
	relativeError := float64(3*len(p.rates)+16) * 0x1p-51
	if of.weights.contention.isSensitive(of.Unshared-of.Useful, relativeError) {
		e.recordingDiffers()
	}
}

// isSensitive reports whether divide could give other parts of some ns if the shares had a relative error.
func (w *kindWeights) isSensitive(ns int64, relativeError float64) bool {
	total, heaviest := 0.0, slices.Index(w[:], slices.Max(w[:]))
	for _, weight := range w {
		total += weight
	}

	for k, weight := range w {
		if k == heaviest || weight == 0 {
			continue
		}
		part := float64(ns) * (weight / total)
		mayBeHeaviest := weight*(1+relativeError) >= w[heaviest]
		if mayBeHeaviest || math.Trunc(part*(1-relativeError)) != math.Trunc(part*(1+relativeError)) {
			return true
		}
	}
	return false
}

// recordBackoff notes the time from the end of an evicted job's backoff until the next instant that it causes.
func (e *Engine) recordBackoff(j int32) {
	jb := &e.jobs[j]
	if e.calibration.recording == nil || jb.requeueAt <= e.now {
		return
	}

	next := jb.requeueAt + e.cfg.Timing.Requeue
	if e.isSuspended(j) {
		next = Never
	} else if jb.charged {
		next = max(next, e.now+e.releaseDelay(j))
	}
	further := &e.calibration.further
	further.latePeriods = append(further.latePeriods, [2]int64{jb.requeueAt, next})
}

// recordInstant precedes the instant at t.
func (e *Engine) recordInstant(t int64) {
	further := &e.calibration.further
	further.hasPaused = further.hasPaused || e.livelock.paused

	if e.calibration.recording.DiffersFromRun {
		return
	}

	if lazy, isLazy := e.policy.Admitter.(lazyAdmitter); isLazy {
		from := max(lazy.ActsFrom(), e.now)
		if from < t {
			further.latePeriods = append(further.latePeriods, [2]int64{from, t})
		}
	}
	if e.mayReorderCompletions(t) || !e.resampleKnownPeriods() {
		e.recordingDiffers()
	}
}

// mayReorderCompletions reports whether the applying run may handle the completions at t in another order. That is the
// order in which they were scheduled, and a job that has gone on after a further finish was scheduled anew then.
func (e *Engine) mayReorderCompletions(t int64) bool {
	completions := make([]*event, 0, 8)
	hasVariedFinish := false
	for ev := range e.events.firstAt(t) {
		if rankOf[ev.kind] == rankOf[evJobFinish] && (ev.kind == evPodGone || e.alive(ev)) {
			completions = append(completions, ev)
			hasVariedFinish = hasVariedFinish || e.isVariedFinish(ev)
		}
	}
	if !hasVariedFinish || len(completions) == 1 {
		return false
	}
	slices.SortStableFunc(completions, func(a, b *event) int { return cmp.Compare(a.seq, b.seq) })

	lastMove := int64(-1) // when an earlier completion was scheduled anew
	for _, ev := range completions {
		scheduled := int64(0) // at the earliest
		if ev.kind == evJobFinish {
			scheduled = e.jobs[ev.id].runningSince
		}
		moved := int64(-1)
		if e.isVariedFinish(ev) {
			jb := &e.jobs[ev.id]
			if !jb.runsWithoutBreak() {
				return true
			}
			_, moved = jb.recordedUntil(t).furtherFinishes()
		}

		if max(scheduled, moved) <= lastMove {
			return true
		}
		lastMove = max(lastMove, moved)
	}
	return false
}

func (e *Engine) isVariedFinish(ev *event) bool {
	return ev.kind == evJobFinish && e.jobs[ev.id].recorded != nil && e.jobs[ev.id].recorded.varies
}

func (jb *job) runsWithoutBreak() bool {
	return !jb.recorded.isInterrupted && jb.template.CheckpointInterval == 0
}

// recordedUntil returns the progress that a running job will have at t.
func (jb *job) recordedUntil(t int64) *recordedProgress {
	p := *jb.recorded
	p.Work.AddProduct(uint64(t-jb.settledAt), jb.rate)
	p.Nanos += t - jb.settledAt
	return &p
}

// addFurtherInstants takes a job whose rate has varied, when it ends or the run does.
func (e *Engine) addFurtherInstants(j int32) {
	jb := &e.jobs[j]
	if jb.state != Finished || !jb.runsWithoutBreak() {
		e.recordingDiffers()
		return
	}

	further := &e.calibration.further
	finishes, _ := jb.recorded.furtherFinishes()
	further.finishes = append(further.finishes, finishes...)
	further.varied = slices.DeleteFunc(further.varied, func(other int32) bool { return other == j })
}

func (f *furtherInstants) sortFinishes() {
	slices.SortStableFunc(f.finishes, func(a, b furtherFinish) int { return cmp.Compare(a.at, b.at) })
}

// furtherFinishes returns those of a job that has ended. moved is the time of the one that has scheduled its end, or -1.
func (p *recordedProgress) furtherFinishes() (finishes []furtherFinish, moved int64) {
	end, left := p.rates[0].from+p.Nanos, p.Work
	due := int64(Never)
	schedule := func(now int64, rate uint64, isStale bool) {
		if due != end && due != Never {
			finishes = append(finishes, furtherFinish{due, isStale})
		}
		due = Never
		d, ok := left.CeilDiv(rate)
		if ok && d < Never-now {
			due = now + d
		}
	}

	for i, r := range p.rates {
		from, to := r.from, end
		if i+1 < len(p.rates) {
			to = p.rates[i+1].from
		}
		if r.reschedules {
			schedule(from, r.rate, true)
			moved = -1
		}
		if due <= to && due < end { // as in finishDue
			left.SubProduct(uint64(due-from), r.rate)
			from, moved = due, due
			schedule(from, r.rate, false)
		}
		left.SubProduct(uint64(to-from), r.rate)
	}
	return finishes, moved
}

// applyFurtherInstants ends the run as if it had had them. It returns false if they change more than the samples.
func (e *Engine) applyFurtherInstants() bool {
	further := &e.calibration.further
	further.sortFinishes()

	actsInAnyInstant := e.hasOwnCode() || e.rented.nodes != nil || further.hasPaused || e.livelock.paused
	if len(further.finishes) > 0 && actsInAnyInstant {
		return false
	}
	mayRunLonger := e.activity.ended < len(e.jobs) && (len(further.finishes) > 0 || further.waits != nil)
	if mayRunLonger || slices.ContainsFunc(further.latePeriods, further.hasFinishIn) {
		return false
	}
	return further.waits == nil || further.waits.resample(further.finishes, Never)
}

// hasFinishIn needs sorted finishes.
func (f *furtherInstants) hasFinishIn(period [2]int64) bool {
	at, _ := slices.BinarySearchFunc(f.finishes, period[0], func(finish furtherFinish, t int64) int { return cmp.Compare(finish.at, t) })
	return at < len(f.finishes) && f.finishes[at].at < period[1]
}

// recordingDiffers notes that the run can stand for no other. Nobody then reads its accounts.
func (e *Engine) recordingDiffers() {
	e.calibration.recording.DiffersFromRun = true
	e.SkipClaims()
	e.usage = nil
	e.calibration.further = furtherInstants{}
}
