package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/study/decide"
)

// This file gathers the evidence by which package decide judges a point.

// judgeAll gives each point of the curve its verdict. A new point can change that of another, since jobs may fit there.
func (s *search) judgeAll() {
	for _, p := range s.points {
		if p == nil {
			continue
		}
		p.Excluded = s.leavesJobsOut(p)

		// A log ends, so even a cluster that is too small works off its queue. Where no value changes the load,
		// rejecting overload would reject them all. Users who wait for their results overload no cluster.
		p.Overloaded = s.q.loadVaries && !s.q.AllowOverload && p.isOverloaded() && p.Seeds[0].steady.sustained
		if p.isTooCloseToCall() && p.countsNodes() && p.Nodes() == s.q.todaysNodes { // such a load alone justifies no purchase
			p.Overloaded = false
		}
		p.judge()
	}
}

func (p *Point) judge() {
	evidence := decide.Evidence{OnTargets: p.onTargets, LeavesJobsOut: p.Excluded, IsOverloaded: p.Overloaded, IsUnsupported: !p.isSupported()}
	p.Verdict = evidence.Verdict()
	p.Met = p.Verdict == decide.Meets
}

// suffices reports whether the targets hold, whether or not the log supports a purchase of this size.
func (p *Point) suffices() bool { return p.Verdict >= decide.Unsupported }

func (p *Point) isSupported() bool { return !p.Seeds[0].isUnsupported }

// isRejectedAs reports whether the figures meet the targets, and the point has a worse verdict all the same.
func (p *Point) isRejectedAs(v decide.Verdict) bool {
	return p.onTargets == decide.Meets && p.Verdict == v
}

// MeetsAsSimulated reports whether the point would suffice without any correction of its waits.
func (p *Point) MeetsAsSimulated() bool { return p.metAsSimulated && p.Verdict >= decide.Misses }

// leavesJobsOut reports whether jobs never fit at a point although a purchase can make them fit, unless the user accepts that. If
// nothing is bought, the jobs that count are those that fit at another point of the curve.
func (s *search) leavesJobsOut(p *Point) bool {
	switch {
	case s.q.AllowNeverFits:
		return false
	case s.excused != nil:
		return len(s.jobsLeftOut(p)) > 0
	}
	return slices.ContainsFunc(s.points, p.fitsFewerThan)
}
