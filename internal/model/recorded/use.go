package recorded

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/workloads"
)

// Use is what the jobs of a log kept busy in its period, with the demand of a what-if. It is a floor of the load: the submitted
// work lacks both ends of an export, and the copies of a few large jobs miss their factor.
type Use struct {
	From, To int64
	GPUs     float64 // the mean over the period

	// Sources has the log, and then the lists of added jobs. A caller may put in copies whose jobs have other queues or labels.
	Sources []Jobs
	parts   []part
}

// A part is the use of all jobs that share the template of one job.
type part struct {
	source, job int32
	gpus        float64
}

// UseOf sums some sources, as in Use, from one time to a later one. factorOf gives the factor of demand of a logged job.
func (l *Log) UseOf(sources []Jobs, from, to int64, factorOf func(*workloads.Job) float64) *Use {
	use := &Use{From: from, To: to, Sources: sources}
	standing := l.standingShare()

	for source, jobs := range sources {
		positions := map[*workloads.Job]int{} // in parts
		for i := range jobs.Len() {
			job, template := jobs.Job(i), jobs.Template(i)
			work := workAtOnce(&job, from, to)
			if isLogged := source == 0; isLogged {
				work = float64(factorOf(template) * l.workOf(&job, from, to, standing))
			}
			if work == 0 {
				continue
			}

			at, isKnown := positions[template]
			if !isKnown {
				at = len(use.parts)
				positions[template] = at
				use.parts = append(use.parts, part{source: int32(source), job: int32(i)})
			}
			gpus := work / float64(to-from)
			use.parts[at].gpus += gpus
			use.GPUs += gpus
		}
	}
	return use
}

// ByTemplate yields the parts of GPUs, each with the template of its jobs.
func (u *Use) ByTemplate() iter.Seq2[*workloads.Job, float64] {
	return func(yield func(*workloads.Job, float64) bool) {
		for _, p := range u.parts {
			if !yield(u.Sources[p.source].Template(int(p.job)), p.gpus) {
				return
			}
		}
	}
}

// workOf returns the milli-GPU x ns that a logged job adds to the use between two times.
func (l *Log) workOf(j *workloads.Job, from, to int64, standingShare float64) (work float64) {
	earlier, isEarlier := l.EarlierOf(j)

	// A log that was cut keeps no times of its carried jobs. Those that were running are at time 0, and the backlog follows them.
	if wasRunningAtCut := j.Carried && !isEarlier && j.Submit == 0; wasRunningAtCut {
		return workAtOnce(j, from, to)
	}

	for attempt := range l.AttemptsOf(j) {
		attempt.Length = withinLimit(j, attempt.Length)
		work += attempt.WorkWithin(from, to)
	}
	if earlier.IsBacklog() {
		return work * standingShare
	}
	return work
}

// workAtOnce is for a job that starts at its submission.
func workAtOnce(j *workloads.Job, from, to int64) float64 {
	job := demand.JobOf(j)
	job.Duration = withinLimit(j, job.Duration)
	return job.WorkWithin(from, to)
}

// withinLimit cuts a length at the job's time limit, which a what-if may have lowered.
func withinLimit(j *workloads.Job, length int64) int64 {
	return min(length, cmp.Or(j.TimeLimit, length))
}

// standingShare returns the part of the backlog at the start that is lasting demand. As far as the queue is as long at the end,
// the backlog stands in for the pending jobs, whose work no log shows. The rest of it arrives only once.
func (l *Log) standingShare() float64 {
	backlog := 0
	for _, earlier := range l.Earlier {
		if earlier.IsBacklog() {
			backlog++
		}
	}
	return min(1, float64(l.Pending)/float64(max(1, backlog)))
}

// Within returns the log for the UseOf a window of its jobs, which ends with the log if to is 0. The jobs that were running or
// waiting at the start of the window are then the earlier ones, and those that waited at its end are pending.
func (l *Log) Within(jobs Jobs, from, to int64) *Log {
	cut := *l
	cut.Earlier = map[int64]Earlier{}
	endsEarly := to > 0 && to <= jobs.Job(jobs.Len()-1).Submit
	if endsEarly {
		cut.Pending = 0
	}

	for i := range jobs.Len() {
		job := jobs.Job(i)
		first, hasStarted := l.First(&job)
		if !hasStarted {
			continue
		}
		if endsEarly && job.Submit < to && first.Start >= to {
			cut.Pending++
		}

		before, isEarlier := l.EarlierOf(&job)
		current, isLeft := l.attemptAt(&job, from)
		switch {
		case job.Submit < from && isLeft:
			start := max(from, current.Start)
			cut.Earlier[job.Row] = Earlier{Wait: start - from, Length: current.End() - start, Age: before.Age + from - job.Submit}
		case job.Submit >= from && isEarlier:
			cut.Earlier[job.Row] = before
		}
	}
	return &cut
}

// Retimed returns the log of jobs that keep only some shares of their run times, which are by row. The other attempts follow from
// the jobs' own durations. l may be nil.
func (l *Log) Retimed(shares map[int64]float64) *Log {
	if l == nil || len(shares) == 0 {
		return l
	}

	own := new(*l)
	own.Earlier, own.Interrupted = maps.Clone(l.Earlier), maps.Clone(l.Interrupted)
	for row, share := range shares {
		if earlier, isEarlier := own.Earlier[row]; isEarlier {
			earlier.Length = int64(float64(earlier.Length) * share)
			own.Earlier[row] = earlier
		}
		if attempts := slices.Clone(own.Interrupted[row]); attempts != nil {
			for i := range attempts {
				attempts[i].Length = int64(float64(attempts[i].Length) * share)
			}
			own.Interrupted[row] = attempts
		}
	}
	return own
}
