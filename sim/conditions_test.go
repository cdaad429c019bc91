package sim_test

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// drawConditions gives about half of the jobs conditions. All tasks are of one array.
func drawConditions(t *rapid.T, jobs []workloads.Job) {
	limit := rapid.Int32Range(1, 2).Draw(t, "array limit")
	for i := range jobs {
		jobs[i].ID = fmt.Sprint("job-", i)
		c := &workloads.Conditions{}
		for i > 0 && len(c.After) < 2 && maybe(t, "dependency", 30) {
			kind := rapid.SampledFrom(workloads.DependencyKinds()).Draw(t, "kind")
			c.After = append(c.After, workloads.JobDependency{Kind: workloads.DependencyKind(kind),
				Job: jobs[rapid.IntRange(0, i-1).Draw(t, "awaited")].ID, Delay: drawTime(t, "delay", 0, 3)})
		}
		if maybe(t, "begin", 20) {
			c.Begin = drawTime(t, "begin", 1, 100)
		}
		if maybe(t, "task", 30) {
			c.Array, c.ArrayLimit = "array", limit
		}
		if maybe(t, "cancel", 30) {
			c.CancelAfter = drawTime(t, "cancel", 1, 200)
		}
		if !c.IsZero() {
			jobs[i].Conditions = c
		}
	}
}

// Under every policy, no job is admitted before its conditions allow it or after its cancellation.
func TestEveryPolicyObeysConditions(t *testing.T) {
	seen := map[sim.TransitionKind]int{}
	rapid.Check(t, func(t *rapid.T) {
		s := drawCase(t, options{})
		drawConditions(t, s.cfg.Jobs)
		var trace sim.Transitions
		e, err := sim.New(&s.cfg, s.newPolicy(), &trace)
		if err != nil {
			t.Fatalf("%v", err)
		}
		r := e.Run()
		checkConditions(t, s.cfg.Jobs, trace, r)
		for _, x := range trace {
			seen[x.Kind]++
		}
	})
	if seen[sim.Release] < 10 || seen[sim.Cancel] < 10 {
		t.Errorf("only %d releases and %d cancellations", seen[sim.Release], seen[sim.Cancel])
	}
}

func checkConditions(t tb, jobs []workloads.Job, trace sim.Transitions, r *sim.Result) {
	happened := map[string]map[sim.TransitionKind]int64{} // the first time, by job
	tasks := map[int32]bool{}                             // that were admitted and have not ended
	for _, x := range trace {
		if x.Kind == sim.Verdict {
			continue
		}
		job := &jobs[x.Job]
		if happened[job.ID] == nil {
			happened[job.ID] = map[sim.TransitionKind]int64{}
		}
		if _, ok := happened[job.ID][x.Kind]; !ok {
			happened[job.ID][x.Kind] = x.Time
		}
		if slices.Contains(endings, x.Kind) {
			delete(tasks, x.Job)
		}
		c := job.Conditions
		if c == nil || x.Kind != sim.Admit {
			continue
		}
		if x.Time < job.Submit+c.Begin || c.CancelAfter > 0 && x.Time >= job.Submit+c.CancelAfter {
			t.Errorf("%s is admitted at %d", job.ID, x.Time)
		}
		for _, d := range c.After {
			if !slices.ContainsFunc(meeting[d.Kind], func(k sim.TransitionKind) bool {
				at, ok := happened[d.Job][k]
				return ok && at+d.Delay <= x.Time
			}) {
				t.Errorf("%s is admitted at %d, before %v", job.ID, x.Time, d)
			}
		}
		if c.Array != "" {
			tasks[x.Job] = true
		}
		if c.Array != "" && len(tasks) > int(c.ArrayLimit) {
			t.Errorf("%d tasks are admitted at %d", len(tasks), x.Time)
		}
	}
	for j, row := range r.Rows() {
		job := &jobs[j]
		open := !slices.Contains([]sim.JobState{sim.Future, sim.Finished, sim.Failed, sim.Cancelled}, row.State)
		if job.Cancels() && open && job.Submit+job.Conditions.CancelAfter < r.End {
			t.Errorf("%s has outlived its cancellation", job.ID)
		}
		if row.Held < 0 || (row.State == sim.Cancelled || row.FirstStart >= 0) && row.Wait() < 0 {
			t.Errorf("%s was held for %d ns and waited for %d", job.ID, row.Held, row.Wait())
		}
	}
}

var endings = []sim.TransitionKind{sim.Finish, sim.Fail, sim.Cancel, sim.Deactivate}

var meeting = map[workloads.DependencyKind][]sim.TransitionKind{
	workloads.AfterStart:   append([]sim.TransitionKind{sim.Barrier}, endings...),
	workloads.AfterEnd:     endings,
	workloads.AfterSuccess: endings[:1],
	workloads.AfterFailure: endings[1:],
}
