package audit

import "slices"

// This file lets a sweep pass over the teams that an event does not concern, so that its cost does not grow with their number.
//
// The cluster is calm while it has room for all waiting jobs or for none, and no outage is near or has left a backlog. A verdict
// then depends neither on the time nor on other teams. So the sweep charges nobody in a calm stretch. A cohort catches up on
// all those at once, just before its verdict could change:
//
//   - one of its jobs arrives or starts,
//   - one of its groups changes near its peak,
//   - the calm ends, or a period does.

// A calm is a run of calm stretches.
type calm struct {
	standing     // of every waiting job
	first    int // stretch
}

// findExtremes sets the fields by which calmStanding need not visit every job.
func (s *sweep) findExtremes() {
	type hardware struct {
		model *capacity
		nodes *nodeSet
	}
	at := map[hardware]int{}
	for i := range s.jobs {
		j := &s.jobs[i]
		if j.cohort == nil {
			continue
		}
		s.longestRequest = max(s.longestRequest, j.timing().requested)
		for _, g := range j.groups {
			g.largestJob = max(g.largestJob, j.GPUs)
		}

		smallest, isKnown := at[hardware{j.model, j.nodes}]
		largest := smallest + 1
		switch {
		case !isKnown:
			at[hardware{j.model, j.nodes}] = len(s.extremes)
			s.extremes = append(s.extremes, j, j)
		case j.GPUs < s.extremes[smallest].GPUs:
			s.extremes[smallest] = j
		case j.GPUs > s.extremes[largest].GPUs:
			s.extremes[largest] = j
		}
	}
}

// calmStanding returns the standing of all jobs, if the stretch from now to some time is calm. outages are those that have not ended.
func (s *sweep) calmStanding(to float64, outages []Outage) (common standing, isCalm bool) {
	isOutageNear := len(outages) > 0 && outages[0].From-s.longestRequest < to
	if isOutageNear || s.lostWork > 0 || len(s.extremes) == 0 {
		return standing{}, false
	}
	common = s.standingOf(s.extremes[0])
	differs := func(j *job) bool { return s.standingOf(j) != common }
	return common, !slices.ContainsFunc(s.extremes[1:], differs)
}

// updateCalm ends or begins a calm, before the stretch from now to some time is added.
func (s *sweep) updateCalm(to float64, outages []Outage) {
	common, isCalm := s.calmStanding(to, outages)
	if s.calm != nil && (!isCalm || common != s.calm.standing) {
		s.catchUp(s.cohorts...)
		s.calm = nil
	}
	if s.calm == nil && isCalm {
		s.calm = &calm{common, len(s.stretches)}
	}
}

// catchUpBefore charges the cohorts whose verdicts an event may change.
func (s *sweep) catchUpBefore(e event) {
	if c := e.job.cohort; c != nil && e.running >= 0 {
		s.catchUp(c)
	}
	for _, g := range e.job.groups {
		after := g.used
		after.add(e)
		if g.isNearPeak(g.used) || g.isNearPeak(after) {
			s.catchUp(g.cohorts...)
		}
	}
}

// catchUp charges some cohorts for the calm stretches that they have missed.
func (s *sweep) catchUp(cohorts ...*cohort) {
	if s.calm == nil {
		return
	}
	end := len(s.stretches)
	for _, c := range cohorts {
		first := max(s.calm.first, c.chargedStretches)
		c.chargedStretches = end
		if first == end || c.tree == nil || c.tree.next.Unmeasured {
			continue
		}
		o := outlook{from: s.stretches[first].from, to: s.stretches[end-1].to, standing: s.calm.standing, calm: s.stretches[first:]}
		s.explainSubtree(c.tree, &o)
	}
}

// addCalmHolds gives each calm stretch its held seconds, once all cohorts have caught up.
func (s *sweep) addCalmHolds() {
	jobs := 0
	for i := range s.stretches {
		t := &s.stretches[i]
		jobs += t.holdsBegun
		t.held += float64(float64(jobs) * (t.to - t.from))
		jobs -= t.holdsEnded
	}
}
