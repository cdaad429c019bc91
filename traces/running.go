package traces

import (
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/workloads"
)

// A job with a start and no end runs until the log's last time. That time is known only after the last row, so:
//
//  1. readRunTime gives such a job no duration, and notes its start. Every row advances the last time.
//  2. emit holds the job back.
//  3. emitRunning adds the time from its start to the last time, and passes it on.
//
// A running job whose row states its time so far, as sacct's Elapsed does, keeps that time and is not held back.

// runningJobs is the jobs that had not ended when the log was taken.
type runningJobs struct {
	lastTime int64 // ns: the latest submission, start or end
	held     []heldJob
	stated   int // records with their time so far
}

// openRun says that a job's duration lacks the time from since, in ns, to the log's last time.
type openRun struct {
	isOpen bool
	since  int64
}

type heldJob struct {
	job   job
	since int64
	file  string
}

func (r *reading) advanceTo(t int64) { r.running.lastTime = max(r.running.lastTime, t) }

// advanceToSubmission is for a job that has not started. Its row is skipped, so an error in it does not matter.
func (r *reading) advanceToSubmission() {
	clocks := r.clocks
	submit := r.instant(roleSubmit, absent)
	if r.err == nil {
		r.advanceTo(submit)
	}
	r.err, r.clocks = nil, clocks
}

// readRunTime sets the duration of a job from the times of its row, any of which may be absent.
func (r *reading) readRunTime(e *entry, submit, start, wait, length int64) {
	phase := r.phase()
	began := start
	impliesStart := length > 0 || !r.has(roleStart) && (wait >= 0 || phase == phaseRunning)
	if start == absent && submit != absent && impliesStart {
		began = submit + max(0, wait)
	}
	mayRun := began != absent && e.end == absent && (phase == phaseRunning || phase == phaseUnknown)
	zeroMeansBlank := r.has(roleEnd) || phase == phaseRunning
	if mayRun && (length == absent || length == 0 && zeroMeansBlank) {
		e.openRun = openRun{true, began}
		r.advanceTo(max(submit, began))
		return
	}

	e.job.Duration, r.err = r.runTime(start, e.end, length)
	r.advanceTo(submit)
	switch {
	case phase == phaseWaiting: // its start and end are estimates
	case phase == phaseRunning && e.end != absent: // its end is one
		r.advanceTo(began)
	case e.end != absent:
		r.advanceTo(e.end)
	case began != absent:
		r.advanceTo(began + e.job.Duration)
	}
	if mayRun && phase == phaseRunning && !r.isRepeat {
		r.running.stated++
	}
}

// emitRunning passes on the jobs that were held back.
func (r *reading) emitRunning() {
	count := r.running.stated
	for i := range r.running.held {
		h := &r.running.held[i]
		if r.isInAnotherFile(h) {
			r.jobs--
			r.trace.Skipped[string(repeatedRecord)]++
			continue
		}
		h.job.Duration = min(h.job.Duration+r.running.lastTime-h.since, workloads.MaxTime)
		if runs := attemptsOf(&h.job); runs != nil {
			runs[len(runs)-1].Length += r.running.lastTime - h.since
		}
		r.passOn(&h.job)
		count++
	}
	if count > 0 {
		r.assume("running-jobs", "%s still running when the log was taken; the work until then counts",
			text.CountOf(count, "job was", "jobs were"))
	}
}

// Without ids, a job that runs in one export and has ended in the next would also run to the end of the last.
// Its submission, start, size and tenant identify it instead.

func (r *reading) comparesStarts() bool { return len(r.More) > 0 && r.similar.lacksIDs }

func startHashes(j *job, file string) (inLog, inFile uint64) {
	inLog = rng.ID2(rng.StableID(j.Tenant, j.Submit), rng.ID2(uint64(j.RecordedWait), uint64(milliGPUs(j))))
	return inLog, rng.StableID(file, int64(inLog))
}

func (r *reading) noteStart(j *job, file string) {
	inLog, inFile := startHashes(j, file)
	r.seen.add(inLog)
	r.seen.add(inFile)
}

// isInAnotherFile reports whether a job with the same start counts already, and is from another file.
func (r *reading) isInAnotherFile(h *heldJob) bool {
	if !r.comparesStarts() {
		return false
	}
	inLog, inFile := startHashes(&h.job, h.file)
	if r.seen.has(inLog) && !r.seen.has(inFile) {
		return true
	}
	r.noteStart(&h.job, h.file)
	return false
}
