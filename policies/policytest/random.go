package policytest

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const minute = int64(60e9)

// randomConfig returns a small overloaded cluster that depends on the seed alone.
func randomConfig(seed uint64) *sim.Config {
	var draws uint64
	below := func(n int) int64 {
		draws++
		return int64(rng.ID2(seed, draws) % uint64(n))
	}
	nodes := make([]topology.Node, 2+below(6))
	for i := range nodes {
		nodes[i] = topology.Node{Name: fmt.Sprint("node-", i), Path: []string{fmt.Sprint("rack-", i/3)},
			GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(4 << below(2))}
	}
	cluster, err := topology.Build([]string{"rack", "host"}, nodes)
	if err != nil {
		panic(err)
	}
	down := below(60) * minute
	cfg := &sim.Config{Cluster: cluster, Seed: seed, Until: 240 * minute,
		Timing:    []sim.Timing{sim.Instant, sim.Kubernetes}[below(2)],
		Creation:  sim.Creation(below(3)),
		Actions:   []sim.Action{{Time: down, Do: sim.DoDown, Job: -1}, {Time: down + 10*minute, Do: sim.DoUp, Job: -1}},
		PodsReady: sim.PodsReady{Enabled: below(2) == 0, Timeout: 5 * minute, BackoffBase: minute, BackoffMax: 10 * minute, BackoffLimit: 3},
	}
	for _, name := range []string{"a", "b"} {
		cfg.Queues = append(cfg.Queues, quota.Queue{Name: name, Cohort: "all", Strategy: quota.Strategy(below(2)),
			Covers: [quota.Resources]bool{topology.GPU: true}, Nominal: quota.Amounts{topology.GPU: (4 + below(20)) * topology.Milli},
			Preemption: quota.Preemption{Within: quota.Policy(below(2)), Reclaim: quota.Policy(below(2))}})
	}
	for i := range 5 + below(20) {
		pods := workloads.PodSet{Name: "main", Count: int32(1 + below(6)), Request: topology.Resources{topology.GPU: topology.Milli << below(3)}}
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("job-", i), Row: i, Submit: below(40) * minute, Duration: below(40) * minute,
			Priority: int32(below(3)), Queue: cfg.Queues[below(2)].Name, PodSets: []workloads.PodSet{pods}})
	}
	cfg.Warm = below(3) == 0
	for i := 0; cfg.Warm && i < len(cfg.Jobs)/2; i++ {
		cfg.Jobs[i].Submit, cfg.Jobs[i].Carried = 0, true
	}
	workloads.Sort(cfg.Jobs)
	return cfg
}
