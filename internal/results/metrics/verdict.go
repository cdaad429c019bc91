package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Verdict is a finding on a run, such as a deadlock. Jobs are ids from the trace.
type Verdict struct {
	Kind      string   `json:"kind"`
	TimeNanos int64    `json:"time_ns"`
	Jobs      []string `json:"jobs"`
	Detail    string   `json:"detail"`

	// Recovered marks evictions after which the job finishes, or is cancelled by its user. They are only requeues.
	// Their Kind is still livelock or starvation, because digests and baselines count them under those names.
	Recovered bool `json:"recovered,omitempty"`

	// Rejected marks a job that never fits and was kept from the scheduler, so that it has delayed no other.
	Rejected bool `json:"rejected,omitempty"`

	// NoOperator marks a deadlock of gangs that wait for nodes, in a scenario without an operator who would clear it.
	NoOperator bool `json:"no_operator,omitempty"`
}

// FailsStrict reports whether a run has a lasting loop of evictions, or a verdict other than a Recovered one.
func FailsStrict(r Run) bool {
	return r.Loop.IsLasting() || slices.ContainsFunc(r.Verdicts, func(v Verdict) bool { return !v.Recovered })
}

func verdicts(r *sim.Result) []Verdict {
	out := make([]Verdict, len(r.Findings))
	for i, f := range r.Findings {
		out[i] = Verdict{Kind: f.Kind.String(), TimeNanos: f.Time, Jobs: make([]string, len(f.Jobs)), Detail: f.Detail}
		out[i].Recovered = isRecovered(r, f)
		out[i].Rejected = f.Kind == sim.NeverFits && r.Config.Notice.RejectUnfit
		out[i].NoOperator = f.Kind == sim.Deadlock && r.Config.Notice.After == 0 && waitsForNodes(r, f)
		for k, j := range f.Jobs {
			out[i].Jobs[k] = r.Config.Job(int(j)).ID
		}
	}
	return out
}

// waitsForNodes is false if each job of a finding has a pod that is never ready, which no suspension of other gangs cures.
func waitsForNodes(r *sim.Result, f sim.Finding) bool {
	isNeverReady := func(s workloads.PodSet) bool { return s.NeverReady > 0 }
	return slices.ContainsFunc(f.Jobs, func(j int32) bool { return !slices.ContainsFunc(r.Config.Job(int(j)).PodSets, isNeverReady) })
}

// isRecovered reports whether a finding is about evictions, and each of its jobs finishes or is cancelled.
func isRecovered(r *sim.Result, f sim.Finding) bool {
	if !hasJobs(r) || len(f.Jobs) == 0 {
		return false
	}
	for _, j := range f.Jobs {
		// Later jobs overtake one that is requeued by waitForPodsReady, which the engine reports as starvation.
		timedOut := r.Row(int(j)).Evictions[sim.CausePodsReady] > 0
		isRequeued := f.Kind == sim.Livelock || f.Kind == sim.Starvation && timedOut
		outcome, _ := r.Outcome(int(j))
		ends := outcome.Finish >= 0 || outcome.State == sim.Cancelled
		if !isRequeued || !ends {
			return false
		}
	}
	return true
}
