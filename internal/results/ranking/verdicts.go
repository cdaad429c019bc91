package ranking

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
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

// verdict returns the first verdict of a kind in the first run that has one, or nil.
func (c *Candidate) verdict(kind string) *metrics.Verdict {
	for _, r := range c.Runs {
		if v := lists.Find(r.Verdicts, func(v *metrics.Verdict) bool { return v.Kind == kind }); v != nil {
			return v
		}
	}
	return nil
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

// futileEvictions describes a livelock, or returns "".
func futileEvictions(c *Candidate) string {
	v := c.verdict(livelock)
	if v == nil {
		return ""
	}
	return describeVerdict(v) + ", in which evictions repeat to no effect"
}

func describeVerdict(v *metrics.Verdict) string {
	return fmt.Sprintf("a %s of %s at %s", v.Kind, few(v.Jobs), tableprint.Duration(float64(v.TimeNanos)/1e9))
}
