package kube

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A job's work is the time that it ran over all its admissions, converted to its full size. If it
// has not ended, that is a lower bound, which guessDurations raises.

func condition(list []Condition, name string) Condition {
	for _, c := range list {
		if c.Type == name {
			return c
		}
	}
	return Condition{}
}

// since returns when a condition became true, or the zero time if it is not true.
func (c Condition) since() time.Time {
	if c.Status != "True" {
		return time.Time{}
	}
	return parseTime(c.LastTransitionTime)
}

// started returns when the work of the last admission began, or the zero time. PodsReady is not
// that time if it dates from a recovery or an earlier admission.
func (w *Workload) started(end time.Time) time.Time {
	admitted, ready := w.Since("Admitted"), condition(w.Status.Conditions, "PodsReady")
	switch at := ready.since(); {
	case condition(w.Status.Conditions, "Admitted").Status == "False" && w.pastWork() > 0:
		return time.Time{} // the last admission is part of the past
	case ready.Reason == "WaitForStart" && w.Since("Finished").IsZero():
		return time.Time{}
	case at.IsZero(), ready.Reason == "Recovered", at.Before(admitted), at.After(end):
		return admitted
	default:
		return at
	}
}

// pastWork returns the time of earlier admissions, unless all of them timed out before they started.
func (w *Workload) pastWork() time.Duration {
	evictions := w.Status.SchedulingStats.Evictions
	started := len(evictions) == 0
	for _, e := range evictions {
		started = started || e.UnderlyingCause != "WaitForStart"
	}
	if !started {
		return 0
	}
	return time.Duration(max(w.Status.PastSeconds, w.Status.PastSecondsV1beta1)) * time.Second
}

// assignment returns the admitted pods of a PodSet and the quota booked for each, or nil.
func (w *Workload) assignment(set *workloads.PodSet) (count int32, booked requests) {
	if w.Status.Admission == nil {
		return set.Count, nil
	}
	for _, a := range w.Status.Admission.PodSets {
		if cmp.Or(a.Name, "main") != set.Name {
			continue
		}
		count = *cmp.Or(a.Count, &set.Count)
		if count > 0 && len(a.Usage) > 0 {
			booked = requestsOf(a.Usage)
		}
		for name := range booked {
			booked[name] /= int64(count)
		}
		return count, booked
	}
	return set.Count, nil
}

// atFullSize converts a time at the admitted size, by GPUs or else by pods, as the engine does.
func (w *Workload) atFullSize(job *workloads.Job, d time.Duration) time.Duration {
	var admitted, all time.Duration
	for i := range job.PodSets {
		set, weight := &job.PodSets[i], time.Duration(1)
		if job.TotalGPUs() > 0 {
			weight = time.Duration(set.Request[topology.GPU])
		}
		count, _ := w.assignment(set)
		admitted += weight * time.Duration(min(count, set.Count))
		all += weight * time.Duration(set.Count)
	}
	return d/all*admitted + d%all*admitted/all
}

// ownerKeys returns the keys of the objects that a Workload stands for.
func (w *Workload) ownerKeys(namespace string) (keys []string) {
	for _, o := range w.Metadata.OwnerReferences {
		keys = append(keys, keyOf(o.Kind, namespace, o.Name))
	}
	return keys
}

// lastAdmission returns the run of a Workload's last admission. Its pods are the best evidence.
// Kueue's conditions show for how long it held its quota.
func (d *Dump) lastAdmission(w *Item[Workload], job *workloads.Job) jobRun {
	status := jobStatus{end: w.T.Since("Finished"), deleted: w.deleted}
	end := cmp.Or(status.end, d.lastKnown(w.deleted))
	begin, admitted := w.T.started(end), w.T.Since("Admitted")
	if begin.IsZero() || begin.After(end) {
		return jobRun{open: true}
	}
	sets := slices.Clone(job.PodSets)
	for i := range sets {
		sets[i].Count, _ = w.T.assignment(&sets[i])
	}
	pods := podsWhere(d.pods.of(time.Time{}, w.T.ownerKeys(w.Namespace)...), func(p *podRun) bool {
		return p.started.IsZero() || !p.started.Before(admitted.Add(-controllerLag))
	})
	size := sizeOf(sets)
	// A Workload does not say how many completions its job needs, or which PodSets wait for others.
	size.staged = len(sets) > 1
	r, complete := d.runOfGang(pods, size, status)
	if complete {
		return r
	}
	status.begin = begin
	return d.runOfStatus(status)
}

// setDuration sets the work that a Workload has had, and reports whether it may need more.
func (b *jobBuilder) setDuration(item *Item[Workload], job *workloads.Job) (open bool) {
	w, r := &item.T, b.dump.lastAdmission(item, job)
	finished, work := w.Since("Finished"), w.pastWork()
	ran := !r.last.from.IsZero()
	if job.Guessed = work > 0; job.Guessed {
		b.evicted = append(b.evicted, job.ID)
	}
	if work > 0 || len(w.Status.SchedulingStats.Evictions) > 0 {
		r.first = time.Time{}
	}
	if ran {
		work += w.atFullSize(job, min(r.work, time.Duration(workloads.MaxTime+1)))
	}
	if r.open && work > 0 && !item.deleted.to.IsZero() {
		finished, r.open, r.doubt = item.deleted.middle(), false, doubtDeleted
	}
	if r.doubt != "" && !r.open {
		job.Guessed = true
		b.doubts[r.doubt] = append(b.doubts[r.doubt], job.ID)
	}
	b.dump.keepRecord(job, w.trace.created, &r)
	switch job.Duration = int64(work); {
	case finished.IsZero() && !w.deactivated():
		b.unfinished = append(b.unfinished, job.ID)
	case !finished.IsZero() && !ran && work == 0:
		b.inconsistent = append(b.inconsistent, job.ID)
	default:
		return false
	}
	return true
}

func (w *Workload) deactivated() bool {
	return w.Spec.Active != nil && !*w.Spec.Active && w.Since("Finished").IsZero()
}

// guessDurations gives each open job the median of the known durations that are at least what it
// has had. If there is none, it keeps that time, or gets an hour if it has had nothing.
func guessDurations(open []*workloads.Job, known []int64) {
	slices.Sort(known)
	for _, j := range open {
		j.Guessed = true
		if from, _ := slices.BinarySearch(known, j.Duration); from < len(known) {
			j.Duration = known[from+(len(known)-from-1)/2]
		} else if j.Duration == 0 {
			j.Duration = int64(time.Hour)
		}
	}
}

// readHistory finds the status and the pods of a job.
func (m *Manifests) readHistory(o *Object, g *gang) (err error) {
	g.pods = m.dump.pods.of(parseTime(g.meta.CreationTimestamp), o.key())
	if o.Kind == "Pod" {
		g.status.deleted = o.deleted
		g.plain = true
		return nil
	}
	var pods int64
	for i := range g.parts {
		pods += g.parts[i].count
	}
	g.status, err = readStatus(o, pods)
	return err
}

// runOfPlainPods is runOf for pods that have no controller, or several.
func (d *Dump) runOfPlainPods(pods []*podRun, size gangSize) jobRun {
	status, known := statusOfPods(pods)
	r := d.runOf(pods, size, status)
	if !known {
		return jobRun{first: r.first, open: true}
	}
	return r
}

// observe sets the duration of a job from its run, and reports whether it has started.
func (m *Manifests) observe(g *gang, j *workloads.Job) bool {
	size := sizeOf(j.PodSets)
	if p := &g.parts[0]; len(g.parts) == 1 && p.completions > p.count {
		size.completions = int(min(p.completions, math.MaxInt32))
	}
	if g.plain {
		g.run = m.dump.runOfPlainPods(g.pods, size)
	} else {
		g.run = m.dump.runOf(g.pods, size, g.status)
	}
	if g.run.last.from.IsZero() {
		return false
	}
	m.setObserved(j, &g.run)
	return true
}

// endedWaiting reports whether a job was aborted or deleted, and nothing shows that it ever ran.
func (g *gang) endedWaiting() bool {
	if slices.ContainsFunc(g.pods, func(p *podRun) bool { return !p.started.IsZero() }) {
		return false
	}
	return g.status.neverRan || !g.status.deleted.to.IsZero() && g.run.last.from.IsZero()
}

func (m *Manifests) setObserved(j *workloads.Job, r *jobRun) {
	j.Duration = min(int64(r.work), workloads.MaxTime-1)
	j.Guessed = r.open || r.doubt != ""
	if r.open {
		j.Duration = max(j.Duration, m.options.Duration)
	}
}

// observeGroup replaces the durations of a group's members with that of the whole gang.
func (m *Manifests) observeGroup(key string, group *podGroup) {
	j, r := &m.Jobs[group.job], &m.runs[group.job]
	pods := m.dump.pods.of(time.Time{}, key)
	if len(pods) == 0 || group.annotated || j.Duration == workloads.MaxTime {
		return
	}
	size := sizeOf(j.PodSets)
	if group.minimum > 0 && group.minimum < int64(size.pods) {
		size.pods = int(group.minimum)
	}
	if group.end.IsZero() {
		*r = m.dump.runOfPlainPods(pods, size)
	} else {
		*r = m.dump.runOf(pods, size, jobStatus{end: group.end})
	}
	m.setObserved(j, r)
}

// minStartup is the shortest start-up that a job keeps. Shorter ones are left to the scenario's
// timing, since jobs that differ in it cannot share a template.
const minStartup = time.Minute

// keepRecord gives a job its recorded wait and start-up, and keeps the run for checkHistory.
func (d *Dump) keepRecord(j *workloads.Job, created time.Time, r *jobRun) {
	if j.Startup < 0 && r.startup >= minStartup {
		j.Startup = min(int64(r.startup), workloads.MaxTime)
	}
	if !created.IsZero() && !r.first.IsZero() && !r.first.Before(created) {
		j.RecordedWait = workloads.DelayOf(min(int64(r.first.Sub(created)), workloads.MaxTime))
	}
}

// guess completes the jobs that have not ended, unless the user gave a default duration, and
// reports every run time that is a guess.
func (m *Manifests) guess() {
	var open []*workloads.Job
	var known []int64
	doubts := map[doubt][]string{}
	for i := range m.Jobs {
		j, r := &m.Jobs[i], &m.runs[i]
		if j.Submit < 0 {
			m.dump.keepRecord(j, m.created[i], r)
		}
		switch {
		case j.Duration >= workloads.MaxTime:
		case r.open && m.options.Duration == 0:
			open = append(open, j)
			doubts[doubtOpen] = append(doubts[doubtOpen], j.ID)
		case !r.open:
			known = append(known, j.Duration)
			doubts[r.doubt] = append(doubts[r.doubt], j.ID)
		}
	}
	guessDurations(open, known)
	m.Warnings = append(m.Warnings, doubtNotices(doubts)...)
}

// doubtNotices returns a notice for each reason for which the run times of some jobs are guesses.
func doubtNotices(jobs map[doubt][]string) (notices []string) {
	for _, why := range sortedKeys(jobs) {
		if names := jobs[why]; why != "" {
			notices = append(notices, notice.Guessed("the run time of %s (%s): %s",
				text.Count(len(names), "job"), text.Few(names, maxListed), why))
		}
	}
	return notices
}
