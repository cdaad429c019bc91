package kube

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A job works from the moment at which enough of its pods run until the last one ends. The times of
// containers show that. A controller's status stands in only where the pods are gone.

// jobRun is what the objects show of a job's run.
type jobRun struct {
	first   time.Time     // the first start; zero if it is unknown
	last    interval      // the last attempt; zero if the job has not started
	work    time.Duration // a lower bound if open
	startup time.Duration // from the binding of the last pod to the last start
	open    bool          // the job may need more work
	doubt   doubt         // why the work of a job that is not open is a guess
	held    []holding     // the GPUs of its pods, if they are the evidence
}

// holding is a number of GPUs, in thousandths, that were in use for a time.
type holding struct {
	interval
	gpus int64
}

// doubt completes the sentence "the run time of 3 jobs (a, b, c): ".
type doubt string

const (
	doubtOpen        doubt = "the dump shows no end, so it is the median of the jobs that ran at least as long"
	doubtNoPods      doubt = "no pod is left, and the controller's times may include a wait for nodes"
	doubtSomePods    doubt = "some pods are gone, and those that are left may have waited for them"
	doubtInterrupted doubt = "only the last attempt counts, which is too little if it resumed from a checkpoint"
	doubtDeleted     doubt = "a deletion between two dumps hides the end, which is taken to lie halfway"
)

// gangSize says how many pods a job needs in order to work.
type gangSize struct {
	pods, devicePods int
	width            int      // the most pods at a time
	completions      int      // 0 unless its pods run in rounds
	tasks            []string // PodSets that run before or after the work
	staged           bool     // some pods are created only once others run
}

func hasDevice(s *workloads.PodSet) bool {
	for name, n := range s.Extended {
		if n > 0 && isDevice(name) {
			return true
		}
	}
	return s.Request[topology.GPU] > 0
}

func sizeOf(sets []workloads.PodSet) (size gangSize) {
	for i := range sets {
		s := &sets[i]
		role := cmp.Or(s.Role, &workloads.Role{})
		size.staged = size.staged || len(role.After) > 0
		if role.Duration != 0 {
			size.tasks = append(size.tasks, strings.ToLower(s.Name))
			continue
		}
		size.width += int(s.Count)
		if role.Optional {
			continue
		}
		needed := int(cmp.Or(role.MinReady, s.Count))
		size.pods += needed
		if hasDevice(s) {
			size.devicePods += needed
		}
	}
	return size
}

// runOf combines the evidence on a job, the best first.
func (d *Dump) runOf(all []*podRun, size gangSize, status jobStatus) jobRun {
	pods := podsWhere(all, func(p *podRun) bool { return !slices.Contains(size.tasks, p.role) })
	r, complete := d.runOfGang(pods, size, status)
	finished := !status.end.IsZero()
	waiting := slices.ContainsFunc(pods, func(p *podRun) bool { return p.phase == "Pending" })
	switch {
	case complete:
	case status.exact:
		r = d.runOfStatus(status)
	case !finished && (waiting || len(pods) == 0 && d.pods.exists):
		return jobRun{open: true}
	default:
		r = d.runOfRemains(pods, size, status)
	}
	failed := podsWhere(all, func(p *podRun) bool { return p.phase == "Failed" })
	if status.restarts > 0 || status.failedPods > len(failed) {
		r.doubt = cmp.Or(r.doubt, doubtInterrupted)
		if r.first.Equal(r.last.from) {
			r.first = time.Time{}
		}
	}
	if r.open && !status.deleted.to.IsZero() && !r.last.from.IsZero() {
		r.open, r.doubt = false, doubtDeleted
	}
	return r
}

// runOfGang reports whether the pods show the whole gang, or at least all its pods with devices.
func (d *Dump) runOfGang(pods []*podRun, size gangSize, status jobStatus) (jobRun, bool) {
	r, ok := d.runOfPods(pods, size, status)
	if ok || status.exact || size.devicePods == 0 {
		return r, ok
	}
	// Ray's submitter, for example, is created only once the other pods run.
	waiting := slices.ContainsFunc(pods, func(p *podRun) bool { return p.phase == "Pending" })
	if status.end.IsZero() && waiting {
		return r, false
	}
	size.pods, size.width = size.devicePods, size.devicePods
	return d.runOfPods(podsWhere(pods, func(p *podRun) bool { return p.device }), size, status)
}

// runOfRemains estimates the run of a job that has lost some or all of its pods.
func (d *Dump) runOfRemains(pods []*podRun, size gangSize, status jobStatus) jobRun {
	for _, p := range pods {
		status.begin = later(status.begin, p.started)
	}
	r := d.runOfStatus(status)
	r.first, r.doubt = time.Time{}, doubtNoPods
	if slices.ContainsFunc(pods, func(p *podRun) bool { return !p.started.IsZero() }) {
		r.doubt = doubtSomePods
	}
	if size.completions == 0 {
		return r
	}
	size.pods = 1
	if rounds, ok := d.runOfPods(pods, size, status); ok {
		r.work = rounds.work
	}
	return r
}

func (d *Dump) runOfStatus(status jobStatus) jobRun {
	if status.begin.IsZero() {
		return jobRun{open: true}
	}
	last := interval{status.begin, cmp.Or(status.end, d.lastKnown(status.deleted))}
	return jobRun{first: last.from, last: last, work: last.length(), open: status.end.IsZero()}
}

// lastKnown returns the time until which an object that has not finished is taken to run.
func (d *Dump) lastKnown(deleted interval) time.Time {
	if deleted.to.IsZero() {
		return d.latest
	}
	return deleted.middle()
}

// podSpan is the time for which a pod ran.
type podSpan struct {
	interval
	*podRun
	lasts bool // it succeeded or still runs, so its end does not interrupt the gang
}

// spansOf returns the runs of the pods that started, up to the end of their job.
func (d *Dump) spansOf(pods []*podRun, status jobStatus) (spans []podSpan) {
	for _, p := range pods {
		failedAtUnknownTime := p.phase == "Failed" && p.ended.IsZero()
		if p.started.IsZero() || !status.end.IsZero() && p.started.After(status.end) {
			continue
		}
		s := podSpan{interval{p.started, p.ended}, p, p.phase != "Failed"}
		if s.to.IsZero() {
			s.to = cmp.Or(status.end, d.lastKnown(status.deleted))
		}
		if failedAtUnknownTime || p.ended.IsZero() && !p.finished() && !p.deleted.to.IsZero() {
			s.endWithoutRecord(pods, status)
		}
		s.to = earlier(s.to, status.end)
		spans = append(spans, s)
	}
	return spans
}

// endWithoutRecord ends a pod when its replacement was created, or else with its job. A pod that
// was deleted earlier than that ends halfway between two dumps.
func (s *podSpan) endWithoutRecord(pods []*podRun, status jobStatus) {
	var replaced time.Time
	for _, p := range pods {
		if p.role == s.role && p.created.After(later(s.from, s.deleted.from)) {
			replaced = earlier(replaced, p.created)
		}
	}
	jobEnd := cmp.Or(status.end, status.deleted.to)
	outlived := !s.deleted.to.IsZero() && (jobEnd.IsZero() || jobEnd.After(s.deleted.to))
	if outlived {
		s.to, s.lasts = s.deleted.middle(), false
	}
	if !replaced.IsZero() {
		s.to, s.lasts = earlier(s.to, replaced), false
	}
}

// attempt is a time for which enough pods ran.
type attempt struct {
	interval
	endedBy *podRun // nil if nothing interrupted it
}

// attemptsOf finds the times at which a number of pods ran or had succeeded.
func attemptsOf(spans []podSpan, needed int) (attempts []attempt) {
	type change struct {
		at    time.Time
		order int // at one instant: the ends of earlier runs, starts, the ends of runs of no length
		pod   *podRun
	}
	const start = 1
	var changes []change
	for _, s := range spans {
		changes = append(changes, change{s.from, start, s.podRun})
		if !s.lasts && s.to.After(s.from) {
			changes = append(changes, change{s.to, start - 1, s.podRun})
		} else if !s.lasts {
			changes = append(changes, change{s.from, start + 1, s.podRun})
		}
	}
	slices.SortStableFunc(changes, func(a, b change) int { return cmp.Or(a.at.Compare(b.at), a.order-b.order) })
	running := 0
	for _, c := range changes {
		if c.order == start {
			running++
			if running == needed {
				attempts = append(attempts, attempt{interval: interval{from: c.at}})
			}
			continue
		}
		if running == needed {
			last := &attempts[len(attempts)-1]
			last.to, last.endedBy = c.at, c.pod
		}
		running--
	}
	return attempts
}

// runOfPods reports false if the pods never made up the gang.
//
// An attempt that ended because a container failed counts as work, since no simulation would repeat
// that failure. One that was evicted does not, since the simulated scheduler decides on evictions.
func (d *Dump) runOfPods(pods []*podRun, size gangSize, status jobStatus) (r jobRun, ok bool) {
	spans := d.spansOf(pods, status)
	attempts := attemptsOf(spans, max(1, size.pods))
	if len(attempts) == 0 {
		return r, false
	}
	last := attempts[len(attempts)-1]
	r = jobRun{first: attempts[0].from, last: last.interval, open: status.end.IsZero()}
	var bound time.Time
	independent := size.completions > 0
	for _, s := range spans {
		if !r.open || last.endedBy == nil {
			r.last.to = later(r.last.to, s.to)
		}
		if !s.from.After(last.from) {
			bound = later(bound, s.bound)
		}
		independent = independent || s.phase == "Succeeded" && s.to.Before(last.from) && !size.staged
		r.held = append(r.held, holding{s.interval, s.gpus})
	}
	r.work = r.last.length()
	if !bound.IsZero() {
		r.startup = interval{bound, last.from}.length()
	}
	if independent {
		r.spread(spans, size)
		return r, true
	}
	for _, a := range attempts[:len(attempts)-1] {
		if a.endedBy.phase == "Failed" && !a.endedBy.evicted {
			r.work += a.length()
		} else {
			r.doubt = doubtInterrupted
		}
	}
	if len(attempts) == 1 && !size.staged && hasLatePod(spans, last.from) {
		r.first = time.Time{}
	}
	return r, true
}

// spread handles pods that did not wait for each other. The work is the time that they would take
// side by side, so that their GPU-time is kept.
func (r *jobRun) spread(spans []podSpan, size gangSize) {
	var seconds float64
	for _, s := range spans {
		seconds += s.length().Seconds()
		r.first = earlier(r.first, s.from)
	}
	if !r.open && size.completions > len(spans) && !slices.ContainsFunc(spans, func(s podSpan) bool { return !s.lasts }) {
		seconds *= float64(size.completions) / float64(len(spans))
		r.doubt = doubtSomePods
	}
	seconds = min(seconds/float64(max(1, size.width)), time.Duration(workloads.MaxTime).Seconds())
	r.work = time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

// hasLatePod reports whether a pod that the gang waited for was created well after the others. It
// then replaces one that is gone, and the job may have run before.
func hasLatePod(spans []podSpan, begin time.Time) bool {
	var created []time.Time
	for _, s := range spans {
		if !s.created.IsZero() && !s.from.After(begin) {
			created = append(created, s.created)
		}
	}
	slices.SortFunc(created, time.Time.Compare)
	for i := 1; i < len(created); i++ {
		ranBefore := func(s podSpan) bool { return s.from.Before(created[i]) }
		if created[i].Sub(created[i-1]) > 2*controllerLag && slices.ContainsFunc(spans, ranBefore) {
			return true
		}
	}
	return false
}

// statusOfPods stands in for the controller that plain pods lack. They have finished when all have.
// known is false if they have finished, and the dump lacks the time.
func statusOfPods(pods []*podRun) (s jobStatus, known bool) {
	unfinished, present := false, false
	for _, p := range pods {
		s.end = later(s.end, p.ended)
		if p.deleted.to.After(s.deleted.to) {
			s.deleted = p.deleted
		}
		present = present || p.deleted.to.IsZero()
	}
	for _, p := range pods {
		replaced := !p.deleted.to.IsZero() && (present || p.deleted.to.Before(s.deleted.to))
		unfinished = unfinished || !p.finished() && !replaced
	}
	if present {
		s.deleted = interval{}
	}
	if unfinished {
		s.end = time.Time{}
	}
	return s, unfinished || !s.end.IsZero()
}
