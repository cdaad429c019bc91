package verify

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// stateExpectation is what a run must show after all that happens at one time.
type stateExpectation struct {
	At file.Duration `yaml:"at,required"`

	Running *int `yaml:"running"` // admitted jobs
	Pending *int `yaml:"pending"` // jobs in a queue or in backoff

	PodsOfJob    map[string]int     `yaml:"podsOfJob"` // bound ones, as in the next three
	PodsOfSet    map[string]int     `yaml:"podsOfSet"`
	PodsInDomain map[string]int     `yaml:"podsInDomain"`
	GPUsOfQueue  map[string]float64 `yaml:"gpusOfQueue"` // or of a cohort
	QuotaOfJob   map[string]float64 `yaml:"quotaOfJob"`  // GPUs

	HostsUsed        *int     `yaml:"hostsUsed"`
	HostsIdle        *int     `yaml:"hostsIdle"`
	FreeGPUs         *float64 `yaml:"freeGPUs"`         // that no pod holds
	UnallocatedGPUs  *float64 `yaml:"unallocatedGPUs"`  // the same by the ledger
	LargestFreeBlock *float64 `yaml:"largestFreeBlock"` // the most free GPUs on a node
	StrandedGPUs     *float64 `yaml:"strandedGPUs"`
}

// compare measures a further run, which ends just after that time.
func (e *stateExpectation) compare(m *comparison, s *scenario.Scenario) error {
	r, err := runUntil(s, int64(e.At)+1)
	if err != nil {
		return err
	}
	bound := boundPods{}
	for _, t := range r.transitions {
		bound.apply(t)
	}
	e.compareJobs(m, r, bound)
	e.compareQueues(m, r, bound)
	e.compareNodes(m, r, bound)
	return nil
}

func (e *stateExpectation) compareJobs(m *comparison, r *caseRun, bound boundPods) {
	inState := map[sim.JobState]int{}
	ofJob, ofSet, reserved := map[string]int{}, map[string]int{}, map[string]float64{}
	for j, row := range r.Rows() {
		job := r.Config.Job(j)
		inState[row.State]++
		ofJob[job.ID], reserved[job.ID] = 0, 0
		if row.State == sim.Admitted {
			reserved[job.ID] = inGPUs(row.GPUs)
		}
		for _, set := range job.PodSets {
			ofSet[set.Name] = 0
		}
	}
	for pod := range bound {
		ofJob[r.jobID(pod.job)]++
		ofSet[r.podSetOf(pod).Name]++
	}
	expectValue(m, "state.running", e.Running, inState[sim.Admitted])
	expectValue(m, "state.pending", e.Pending, inState[sim.Queued]+inState[sim.Backoff])
	expectEntries(m, "state.podsOfJob", e.PodsOfJob, ofJob)
	expectEntries(m, "state.podsOfSet", e.PodsOfSet, ofSet)
	expectEntries(m, "state.quotaOfJob", e.QuotaOfJob, reserved)
}

func (e *stateExpectation) compareQueues(m *comparison, r *caseRun, bound boundPods) {
	own := make([]int64, len(r.Config.Queues))
	for pod := range bound {
		own[r.Row(int(pod.job)).Queue] += r.podSetOf(pod).Request[topology.GPU]
	}
	tree := quota.NewTree(r.Config.Queues, r.Config.Cohorts)
	held := map[string]float64{}
	for q := range own {
		for n := int32(q); n != quota.None; n = tree.Parent(n) {
			held[tree.Name(n)] += inGPUs(own[q])
		}
	}
	expectEntries(m, "state.gpusOfQueue", e.GPUsOfQueue, held)
}

func (e *stateExpectation) compareNodes(m *comparison, r *caseRun, bound boundPods) {
	c := r.Config.Cluster
	free := lists.Map(c.Nodes, func(n topology.Node) int64 { return n.Allocatable[topology.GPU] })
	pods := make([]int, len(c.Nodes))
	for pod, node := range bound {
		free[node] -= r.podSetOf(pod).Request[topology.GPU]
		pods[node]++
	}
	inDomain := map[string]int{}
	for _, d := range c.Domains {
		inDomain[d.Name] = lists.Sum(pods[d.First:d.Last])
	}
	used := len(lists.Filter(pods, func(n int) bool { return n > 0 }))
	expectEntries(m, "state.podsInDomain", e.PodsInDomain, inDomain)
	expectValue(m, "state.hostsUsed", e.HostsUsed, used)
	expectValue(m, "state.hostsIdle", e.HostsIdle, len(c.Nodes)-used)
	expectValue(m, "state.freeGPUs", e.FreeGPUs, inGPUs(lists.Sum(free)))
	expectValue(m, "state.unallocatedGPUs", e.UnallocatedGPUs, inGPUs(r.unallocatedAtEnd()))
	expectValue(m, "state.largestFreeBlock", e.LargestFreeBlock, inGPUs(slices.Max(free)))
	expectValue(m, "state.strandedGPUs", e.StrandedGPUs, inGPUs(r.Last.Stranded()))
}

func (r *caseRun) unallocatedAtEnd() (milliGPU int64) {
	for model := range r.Books.Models() {
		for a, rate := range r.Books.Rates(model) {
			if ledger.Account(a).Unallocated() {
				milliGPU += rate
			}
		}
	}
	return milliGPU
}

func inGPUs(milliGPU int64) float64 { return float64(milliGPU) / topology.Milli }

// boundPods has the node of each pod that is bound. It assumes immediate termination and no node failures.
type boundPods map[podOfJob]int32

type podOfJob struct{ job, rank int32 }

func (bound boundPods) apply(t sim.Transition) {
	switch t.Kind {
	case sim.Bind:
		bound[podOfJob{t.Job, t.Rank}] = t.Place
	case sim.Finish, sim.Fail, sim.Evict, sim.Deactivate:
		maps.DeleteFunc(bound, func(p podOfJob, _ int32) bool { return p.job == t.Job && (t.Rank < 0 || p.rank == t.Rank) })
	}
}

func (r *caseRun) podSetOf(pod podOfJob) *workloads.PodSet {
	sets, rank := r.Config.Template(int(pod.job)).PodSets, pod.rank
	for rank >= sets[0].Count {
		sets, rank = sets[1:], rank-sets[0].Count
	}
	return &sets[0]
}
