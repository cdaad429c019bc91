package explain

import (
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/scenario/moment"
)

// longestWait is the period of a job's life for which remedies are tried. Each trial is a run, so it is only one.
type longestWait struct {
	stretch *Stretch
	length  int64
	moment  *moment.Moment
	waiter  int
}

// askIfLongest asks the policy about a period of a stretch, unless it has answered for a longer one. Asking about every
// period would take time for each job in the cluster at each of its events.
func (w *watcher) askIfLongest(job *Job, s *Stretch, length int64) {
	if length > s.askedFor {
		w.ask(job, s, length)
	}
}

func (w *watcher) ask(job *Job, s *Stretch, length int64) {
	if s.Reason == "" {
		return
	}
	s.Obstacles, s.askedFor = w.cluster.Obstacles(job.Index), length
	if o := obstacle.OfTopology(s.Obstacles); o != nil {
		o.Domain.Search = nil // it has a copy of all nodes
	}

	isShown := w.at == nil || s == job.At
	isLongest := job.longest == nil || length > job.longest.length
	isOfSlurm := s.SchedulerReason != "" // a moment lacks the rules of a site
	if s.Obstacles == nil || w.policy == nil || isOfSlurm || w.overview || !isShown || !isLongest {
		return
	}
	m, waiter := moment.Of(w.cluster.View, w.cluster.cfg, w.policy.Declaration, w.policy.Params, job.Index)
	job.longest = &longestWait{s, length, m, waiter}
}

// tryRemedies restores the moment of the wait. A moment lacks the past and the events of its run, so its answer counts
// only if it begins with the obstacle that the run itself has named. l may be nil.
func (l *longestWait) tryRemedies() {
	if l == nil || l.stretch.Obstacles == nil {
		return
	}
	inquiry, err := l.moment.Restore()
	if err != nil {
		return
	}
	answer, err := inquiry.Ask(l.waiter)
	named := l.stretch.Obstacles
	if err != nil || len(answer.Obstacles) < len(named) || !answer.Obstacles[0].SameAs(&named[0]) {
		return
	}
	l.stretch.Obstacles, l.stretch.Remedy = append(named, answer.Obstacles[len(named):]...), answer.Remedy

	// A moment restarts a gang that has some pods, and may then find another domain.
	inRun, inMoment := obstacle.OfTopology(named), obstacle.OfTopology(answer.Obstacles)
	if inRun == nil || inMoment != nil && inRun.Domain.Name == inMoment.Domain.Name {
		l.stretch.InTheWay = answer.InTheWay
		l.stretch.Ahead = answer.Ahead
	}
	for i, o := range named {
		if o.Rule == obstacle.Unexplained && answer.Obstacles[i].Rule == obstacle.VictimsApart {
			l.stretch.Obstacles[i] = answer.Obstacles[i]
		}
	}
}
