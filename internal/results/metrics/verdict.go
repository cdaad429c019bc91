package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// Verdict is a finding on a run, such as a deadlock. Jobs are ids from the trace.
type Verdict struct {
	Kind      string   `json:"kind"`
	TimeNanos int64    `json:"time_ns"`
	Jobs      []string `json:"jobs"`
	Detail    string   `json:"detail"`

	// Recovered marks repeated evictions after which the job finishes, or is cancelled by its user. They are
	// only requeues. Their Kind is still livelock, because digests and baselines count them under that name.
	Recovered bool `json:"recovered,omitempty"`
}

// FailsStrict reports whether a run has a verdict other than a Recovered one.
func FailsStrict(r Run) bool {
	return slices.ContainsFunc(r.Verdicts, func(v Verdict) bool { return !v.Recovered })
}

func verdicts(r *sim.Result) []Verdict {
	out := make([]Verdict, len(r.Findings))
	for i, f := range r.Findings {
		out[i] = Verdict{Kind: f.Kind.String(), TimeNanos: f.Time, Jobs: make([]string, len(f.Jobs)), Detail: f.Detail}
		out[i].Recovered = f.Kind == sim.Livelock && allEnd(r, f.Jobs)
		for k, j := range f.Jobs {
			out[i].Jobs[k] = r.Config.Job(int(j)).ID
		}
	}
	return out
}

// allEnd reports whether each of some jobs is known to finish or to be cancelled.
func allEnd(r *sim.Result, jobs []int32) bool {
	if !hasJobs(r) {
		return false
	}
	for _, j := range jobs {
		outcome, _ := r.Outcome(int(j))
		if outcome.Finish < 0 && outcome.State != sim.Cancelled {
			return false
		}
	}
	return true
}
