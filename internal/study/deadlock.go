package study

import (
	"slices"

	"github.com/gangplan/gangplan/workloads"
)

// A Deadlock is the jobs of a run that hold GPUs for good. A job that never fits is not among them,
// because it has a verdict of its own and a larger cluster does cure it.
type Deadlock struct {
	Jobs []string // ids; nil without a deadlock
	// Mutual is true if two of them wait for nodes, rather than for a pod that is never ready. Only then
	// can another order of scheduling prevent the deadlock.
	Mutual bool
}

// Deadlock returns that of the first replay, also if it shows only after `until`.
func (o *Outcome) Deadlock() (d Deadlock) {
	isNeverReady := func(s workloads.PodSet) bool { return s.NeverReady > 0 }
	waitForNodes := 0
	for _, j := range o.Result.Deadlocked() {
		if o.Result.Row(int(j)).NeverFits {
			continue
		}
		job := o.Result.Config.Job(int(j))
		d.Jobs = append(d.Jobs, job.ID)
		if !slices.ContainsFunc(job.PodSets, isNeverReady) {
			waitForNodes++
		}
	}
	d.Mutual = waitForNodes > 1
	return d
}
