package slurm

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/policies/policytest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const minute = int64(60e9)

func newPolicy(plansAll bool) sim.Policy {
	return sim.Policy{Admitter: &admitter{defaultTime: 60 * minute, plansAll: plansAll}, Binder: slurmcore.NewBinder()}
}

// busySite draws a backlog on nodes in racks of four, with most rules in use.
func busySite(t *testing.T, seed uint64, nodes, jobs int) *sim.Config {
	r := rand.New(rand.NewPCG(seed, 1))
	var hosts []topology.Node
	var all []int32
	for i := range nodes {
		hosts = append(hosts, topology.Node{Name: fmt.Sprint("n", i), Path: []string{fmt.Sprint("r", i/4)}, Allocatable: topology.DefaultAllocatable(8)})
		all = append(all, int32(i))
	}
	cluster, err := topology.Build([]string{"rack", "host"}, hosts)
	if err != nil {
		t.Fatal(err)
	}
	site := slurmsite.Default()
	site.Scheduler.Window = []int64{60, 1440}[r.IntN(2)] * minute
	site.Topology.Plugin = slurmsite.Plugin(r.IntN(3))
	site.Priority.Age, site.Priority.FairShare = r.Int64N(2)*1000, r.Int64N(2)*1000
	site.Preemption.Type = slurmsite.PreemptType(r.IntN(3))
	site.Partitions = []slurmsite.Partition{
		{Name: "all", Nodes: all, Default: true, Tier: 1, QOS: slurmsite.None, PreemptMode: slurmsite.ModeRequeue},
		{Name: "half", Nodes: all[:nodes/2], Tier: 2, QOS: slurmsite.None},
	}
	site.QOS = []slurmsite.QOS{
		{Name: "normal", Limits: slurmsite.NoLimits(), UsageFactor: 1, PreemptMode: slurmsite.ModeRequeue, GraceTime: r.Int64N(2) * minute},
		{Name: "high", Limits: slurmsite.NoLimits(), UsageFactor: 1, Preempts: []int{0}},
	}
	site.QOS[0].Limits[slurmsite.PerUser][slurmsite.GPU] = int64(nodes) * 4 * topology.Milli
	site.Reservations = []slurmsite.Reservation{{Name: "r", Nodes: all[nodes-2:], Start: 100 * minute, End: 200 * minute}}

	cfg := &sim.Config{Cluster: cluster, Slurm: site, Timing: sim.Instant, Queues: []quota.Queue{{Name: "default"}}}
	for i := range jobs {
		j := workloads.NewJob(fmt.Sprint(i), int64(i))
		j.Submit = int64(i) * minute / 2
		j.RequestedTime = (5 + r.Int64N(200)) * minute
		j.Duration = 1 + r.Int64N(j.RequestedTime+j.RequestedTime/10)
		j.PodSets = workloads.Shape(1+r.Int32N([]int32{4, 8, int32(nodes) * 3}[r.IntN(3)]), 8, workloads.PerGPU())
		j.Queue, j.User = "default", fmt.Sprint("user", r.IntN(4))
		j.Partition = []string{"", "", "", "half", "all,half"}[r.IntN(5)]
		j.Slurm.Exclusive = r.IntN(10) == 0
		j.Slurm.Switches = r.Int32N(8) / 7
		if r.IntN(20) == 0 {
			j.QOS = "high"
		}
		cfg.Jobs, cfg.Stable = append(cfg.Jobs, j), append(cfg.Stable, j.StableID())
	}
	return cfg
}

func TestSkippedPlansChangeNoStart(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(24) {
		cfg := busySite(t, seed, []int{8, 24, 72}[seed%3], 200)
		var results [2]*sim.Result
		for i := range results {
			e, err := sim.New(cfg, newPolicy(i == 1), nil)
			if err != nil {
				t.Fatal(err)
			}
			results[i] = e.Run()
		}
		if results[0].Digest != results[1].Digest {
			t.Errorf("seed %d: the run differs from one that plans every job", seed)
		}
		for j, row := range results[0].Rows() {
			if row.State != sim.Finished && !row.NeverFits {
				t.Errorf("seed %d: job %d ends as %v", seed, j, row.State)
			}
		}
	}
}

func TestPolicy(t *testing.T) {
	policy := func() sim.Policy { return newPolicy(false) }
	policytest.Check(t, policy)
	for seed := range uint64(12) {
		cfg := busySite(t, seed, 8, 40)
		if seed%2 == 1 {
			cfg.Timing = sim.Kubernetes
		}
		policytest.Check(t, policy, cfg)
	}
}
