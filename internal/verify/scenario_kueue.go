package verify

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

func preemptions(r *caseRun, want any) (any, error) {
	n := sumOverJobs(r.result, func(row *sim.JobRow) int32 { return row.Evictions[sim.CausePreempted] })
	if want == "unbounded" && n > 10 {
		return want, nil
	}
	return n, nil
}

// preempted returns the sorted ids of the preempted jobs.
func preempted(r *caseRun, _ any) (any, error) {
	ids := []string{}
	for i := range r.result.NumJobs() {
		if r.result.Row(i).Evictions[sim.CausePreempted] > 0 {
			ids = append(ids, r.scenario.Config.Job(i).ID)
		}
	}
	slices.Sort(ids)
	got := make([]any, len(ids))
	for i, id := range ids {
		got[i] = id
	}
	return got, nil
}

func totalEvictions(r *caseRun, _ any) (any, error) {
	return sumOverJobs(r.result, func(row *sim.JobRow) int32 { return lists.Sum(row.Evictions[:]) }), nil
}

func (r *caseRun) countOf(id string, kind sim.TransitionKind) (any, error) {
	n := 0
	for _, t := range r.transitions {
		if t.Kind == kind && r.scenario.Config.Job(int(t.Job)).ID == id && t.Rank < 0 {
			n++
		}
	}
	return float64(n), nil
}

func livelock(r *caseRun, _ any) (any, error) {
	return slices.ContainsFunc(r.result.Findings, func(f sim.Finding) bool { return f.Kind == sim.Livelock }), nil
}

// neverSatisfiable checks that job a4 has a NeverFits finding.
func neverSatisfiable(r *caseRun, want any) (any, error) {
	for _, f := range r.result.Findings {
		if f.Kind == sim.NeverFits && r.scenario.Config.Job(int(f.Jobs[0])).ID == "a4" {
			return want, nil
		}
	}
	return "satisfiable", nil
}

// lastAdmitted reports whether the last job was ever admitted.
func lastAdmitted(r *caseRun, _ any) (any, error) {
	return r.result.Row(r.result.NumJobs()-1).FirstAdmit >= 0, nil
}

// remark accepts an expectation that is only commentary.
func remark(_ *caseRun, want any) (any, error) { return want, nil }

// lastBarrier is when a job last started to work, or -1.
func (r *caseRun) lastBarrier(j int32) int64 {
	at := int64(-1)
	for _, t := range r.transitions {
		if t.Kind == sim.Barrier && t.Job == j {
			at = t.Time
		}
	}
	return at
}

// boundFirst is how many pods each job has bound before anything is evicted.
func boundFirst(r *caseRun, _ any) (any, error) {
	got := map[string]any{}
	for _, t := range r.transitions {
		if t.Kind == sim.Evict {
			break
		}
		if t.Kind == sim.Bind {
			increment(got, r.scenario.Config.Job(int(t.Job)).ID)
		}
	}
	return got, nil
}

// evictEach lists the times at which every job is evicted, which must agree.
func evictEach(r *caseRun, _ any) (any, error) {
	times := make([][]any, r.result.NumJobs())
	for _, t := range r.transitions {
		if t.Kind == sim.Evict && t.Rank < 0 {
			times[t.Job] = append(times[t.Job], sec(t.Time))
		}
	}
	for _, other := range times[1:] {
		if !sameJSON(times[0], other) {
			return times, nil
		}
	}
	return times[0], nil
}

// heldAtEnd returns the whole GPUs that each job has bound when the run ends.
func (r *caseRun) heldAtEnd() []int64 {
	held := make([]int64, r.result.NumJobs())
	for pod := range r.boundAfter(sim.Never) {
		held[pod.job] += r.podSetOf(pod).Request[topology.GPU] / topology.Milli
	}
	return held
}

// freeAt returns the total of free GPUs after an instant.
func (r *caseRun) freeAt(at int64) float64 {
	return float64(lists.Sum(r.freeByNode(at))) / topology.Milli
}

// sharesAtEnd returns each queue's final share of the cluster's GPUs.
func sharesAtEnd(r *caseRun, _ any) (any, error) {
	got := map[string]any{}
	for i := range r.scenario.Config.Queues {
		got[r.scenario.Config.Queues[i].Name] = 0.0
	}
	all := float64(r.scenario.Config.Cluster.Capacity()[topology.GPU] / topology.Milli)
	for j, held := range r.heldAtEnd() {
		queue := r.scenario.Config.Template(j).Queue
		sum, _ := got[queue].(float64)
		got[queue] = sum + float64(held)/all
	}
	return got, nil
}

// heldBelow is how many GPUs the jobs of a queue, or of a cohort's queues, hold at the end.
func (r *caseRun) heldBelow(node string) float64 {
	c := r.scenario.Config
	tree := quota.NewTree(c.Queues, c.Cohorts)
	sum := int64(0)
	for j, held := range r.heldAtEnd() {
		q := slices.IndexFunc(c.Queues, func(q quota.Queue) bool { return q.Name == c.Template(j).Queue })
		for n := int32(q); n != quota.None; n = tree.Parent(n) {
			if tree.Name(n) == node {
				sum += held
			}
		}
	}
	return float64(sum)
}

func (r *caseRun) heldByNode(want any) (any, error) {
	asked, _ := want.(map[string]any)
	got := map[string]any{}
	for node := range asked {
		got[node] = r.heldBelow(node)
	}
	return got, nil
}
