package ranking

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The kinds of verdict that a finding states.
const (
	deadlock   = "deadlock"
	livelock   = "livelock"
	neverFits  = "never_fits"
	starvation = "starvation"
)

// endedLivelock is how a headline knows repeated evictions after which the job ends. No run stores this kind.
const endedLivelock = "ended_livelock"

// shownKind returns the kind under which a headline states a stored verdict.
func shownKind(v metrics.Verdict) string {
	if v.Kind == livelock && v.Recovered {
		return endedLivelock
	}
	return v.Kind
}

// VerdictName returns the name of a run's verdicts of one kind. Evictions from which all jobs recover are no livelock.
func VerdictName(kind string, run *metrics.Run) string {
	c := &Candidate{Runs: []*metrics.Run{run}}
	allRecover := c.verdict(endedLivelock) != nil && c.verdict(livelock) == nil
	if kind == livelock && allRecover {
		return "repeated eviction"
	}
	return kind
}

// verdict returns the earliest of a shownKind in the first run that has one, or nil.
func (c *Candidate) verdict(kind string) *metrics.Verdict {
	bySeed := c.verdictBySeed(kind)
	if bySeed == nil {
		return nil
	}
	return bySeed[0]
}

// verdictBySeed returns the earliest verdict of a kind in each run that has one.
func (c *Candidate) verdictBySeed(kind string) (bySeed []*metrics.Verdict) {
	for _, r := range c.Runs {
		var earliest *metrics.Verdict
		for _, v := range r.Verdicts {
			isEarlier := earliest == nil || v.TimeNanos < earliest.TimeNanos
			if isEarlier && shownKind(v) == kind {
				earliest = new(v)
				earliest.Kind = kind
			}
		}
		if earliest != nil {
			bySeed = append(bySeed, earliest)
		}
	}
	return bySeed
}

const (
	submittedJobs = "jobs.submitted"
	finishedJobs  = "jobs.finished"
	cancelledJobs = "jobs.cancelled"
)

// endsEveryJob reports whether all jobs finish or are cancelled by their users, also outside the window.
func (c *Candidate) endsEveryJob() bool {
	for _, r := range c.Runs {
		submitted, isKnown := r.Metrics.Get(submittedJobs)
		finished, _ := r.Metrics.Get(finishedJobs)
		cancelled, _ := r.Metrics.Get(cancelledJobs)
		if !isKnown || finished+cancelled < submitted {
			return false
		}
	}
	return c.mostUndoneJobs() == 0 && c.verdict(neverFits) == nil
}

// deadlockOutsideWindow describes a deadlock that leaves no job of the window undone, or returns "".
// The sentence on undone work has the other deadlocks.
func deadlockOutsideWindow(c *Candidate) string {
	v := c.verdict(deadlock)
	if v == nil || c.mostUndoneJobs() > 0 {
		return ""
	}
	return describeVerdict(v) + ", which the ranking leaves out because every job of the window finishes"
}

// futileEvictions describes a livelock, or else repeated evictions that end, or returns "".
func futileEvictions(c *Candidate) string {
	v := c.verdict(livelock)
	if v != nil {
		return describeVerdict(v) + ", in which evictions repeat to no effect"
	}
	v = c.verdict(endedLivelock)
	if v == nil {
		return ""
	}
	v.Kind = "series of evictions"
	return describeVerdict(v) + ", which does not leave the job stuck"
}

func describeVerdict(v *metrics.Verdict) string {
	return fmt.Sprintf("a %s of %s at %s", v.Kind, Few(v.Jobs), tableprint.Duration(float64(v.TimeNanos)/1e9))
}
