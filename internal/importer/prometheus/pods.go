package prometheus

import (
	"cmp"
	"math"
)

// podLife is what follows from a pod's series.
type podLife struct {
	*pod
	shape podShape
	// exists is the period in which the pod surely was a member of its gang. A replacement is created
	// when a pod's deletion begins, so the period ends before that.
	exists span
	ran    span // zero if it never ran

	sampledStart, sampledEnd bool // the time is estimated from samples
	unfinished               bool // it still ran at the last sample before a gap or the end
	startHidden              bool // it already ran at the first sample after a gap or the start
}

// podShape is a pod's request, in the units of topology.Resources.
type podShape struct{ milliGPU, milliCPU, memory int64 }

func (p *pod) shape(gpus gpuResources) (s podShape) {
	s.milliGPU = gpus.milliGPUs(p.requests)
	for _, r := range p.requests {
		switch r.resource {
		case "cpu":
			s.milliCPU += int64(math.Round(1000 * r.amount))
		case "memory":
			s.memory += int64(r.amount)
		}
	}
	return s
}

// statusLag is how long, in seconds, the phase of a pod may stay Running after its containers ended.
const statusLag = 60

// life derives a pod's times. One that lies between two samples is put in the middle, so that the
// errors of many pods cancel.
func (p *pod) life(gpus gpuResources, c *sampling, interval float64) podLife {
	l := podLife{pod: p, shape: p.shape(gpus)}
	// A completion time appears as soon as one container ends, so only a final phase confirms it. A pod
	// that fails with its node keeps the time of a container that ended long before.
	ranOn := p.lastRunning > p.completed+interval+statusLag
	completed := p.final && p.completed > 0 && !ranOn
	switch {
	case completed:
		l.ran.to = p.completed
	case p.lastRunning > 0:
		seenToEnd := p.lastSeen > p.lastRunning && p.lastSeen-p.lastRunning <= 2*interval
		l.unfinished = !seenToEnd && c.endsAt(p.lastRunning, interval)
		l.ran.to, l.sampledEnd = p.lastRunning, !l.unfinished
		if l.sampledEnd {
			l.ran.to += interval / 2
		}
	}
	// No kubelet confirms the deletion of a pod on a dead node, so its phase stays Running.
	if p.deadline > 0 && p.deadline < l.ran.to {
		l.ran.to, l.sampledEnd, l.unfinished = p.deadline, false, false
	}
	boundJustBefore := p.bound > 0 && p.bound >= p.firstRunning-interval
	runningFromTheStart := p.firstRunning > 0 && c.beginsAt(p.firstRunning, interval)
	switch {
	case p.started > 0:
		l.ran.from = p.started
	case boundJustBefore, runningFromTheStart && p.bound > 0:
		l.ran.from, l.sampledStart = p.bound, true
	case p.firstRunning > 0:
		l.ran.from, l.sampledStart = p.firstRunning-interval/2, true
		l.startHidden = runningFromTheStart && p.created < p.firstRunning-interval
	}
	if l.ran.from == 0 || l.ran.to < l.ran.from {
		l.ran = span{}
	}

	l.exists = span{cmp.Or(p.created, earliest(p.firstSeen, l.ran.from)), cmp.Or(p.lastRunning, p.lastSeen)}
	if completed {
		l.exists.to = p.completed
	} else if p.final && p.lastRunning == 0 {
		l.exists.to = l.exists.from // it lingers, but was rejected or ran between two scrapes
	}
	if p.firstDeleting > 0 {
		l.exists.to = min(l.exists.to, p.firstDeleting-interval)
	}
	l.exists.to = max(l.exists.to, l.exists.from)
	return l
}

func (l *podLife) didRun() bool { return l.ran.to > 0 }

// within returns the seconds of a span that lie in a period.
func (s span) within(period span) float64 {
	return max(0, min(s.to, period.to)-max(s.from, period.from))
}
