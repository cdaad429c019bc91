package compare

import (
	"time"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Job is what became of a job in one run.
type Job struct {
	wait, delay float64 // seconds, if it started and if it finished
	queue       int32

	started, finished bool
	undone, neverFits bool // it can never finish, and is not merely cut off

	endedByPreemption bool // a baseline does not store it, since only the cause of a newly lost job is told
}

func seconds(ns int64) float64 { return time.Duration(ns).Seconds() }

// JobsOfReplays returns a function that lists the jobs of a replay of cfg in the order of cfg, which postponed
// submissions do not keep. The function may be called concurrently.
func JobsOfReplays(cfg *sim.Config) func(*sim.Result) []Job {
	type key struct {
		id  string
		row int64
	}
	positions := make(map[key]int, cfg.NumJobs())
	for j := range cfg.NumJobs() {
		job := cfg.Job(j)
		positions[key{job.ID, job.Row}] = j
	}
	return func(r *sim.Result) []Job {
		jobs := make([]Job, cfg.NumJobs())
		for j := range r.NumJobs() {
			job := r.Config.Job(j)
			jobs[positions[key{job.ID, job.Row}]] = jobOf(r.Outcome(j))
		}
		return jobs
	}
}

func jobOf(row sim.JobRow, final bool) Job {
	j := Job{queue: row.Queue}
	if row.Carried || row.State == sim.Future {
		return j
	}
	j.started, j.finished, j.neverFits = row.FirstStart >= 0, row.Finish >= 0, row.NeverFits
	j.endedByPreemption = row.EndedByPreemption
	j.wait, j.delay = seconds(row.Wait()), seconds(row.Finish-row.Eligible()-row.Work)
	j.undone = final && !j.finished && row.State != sim.Cancelled && row.Work < workloads.MaxTime
	return j
}

// JobsOfTransitions lists the jobs of a recorded run, which is r itself if isOwn, or else one of the same jobs.
// Transitions end at `until`, so only r knows whether a job that they leave unfinished could finish later.
func JobsOfTransitions(transitions sim.Transitions, r *sim.Result, isOwn bool) []Job {
	jobs, eligible := make([]Job, r.NumJobs()), make([]int64, r.NumJobs())
	for _, t := range transitions {
		if t.Job < 0 || int(t.Job) >= len(jobs) || r.Config.Template(int(t.Job)).Carried {
			continue
		}
		switch j, elapsed := &jobs[t.Job], t.Time-eligible[t.Job]; {
		case t.Kind == sim.Submit, t.Kind == sim.Release:
			eligible[t.Job], j.undone = t.Time, r.Config.Until == 0
		case t.Kind == sim.Barrier && !j.started:
			j.started, j.wait = true, seconds(elapsed)
		case t.Kind == sim.Finish:
			j.finished, j.undone, j.delay = true, false, seconds(elapsed-r.Row(int(t.Job)).Work)
		case t.Kind == sim.Cancel:
			j.undone = false
		}
	}
	for i := range jobs {
		known := jobOf(r.Outcome(i))
		jobs[i].queue = known.queue
		if isOwn {
			jobs[i].undone, jobs[i].neverFits, jobs[i].endedByPreemption = known.undone, known.neverFits, known.endedByPreemption
		}
	}
	return jobs
}
