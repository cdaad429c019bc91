package policies_test

import (
	"fmt"
	"log"
	"strconv"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// run simulates single-pod jobs with the given GPU counts on two 8-GPU nodes.
func run(p sim.Policy, gpus ...int64) {
	cluster, err := topology.Build([]string{"host"}, []topology.Node{
		{Name: "a", Allocatable: topology.DefaultAllocatable(8)},
		{Name: "b", Allocatable: topology.DefaultAllocatable(8)},
	})
	if err != nil {
		log.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Queues: []quota.Queue{
		{Name: "default", Nominal: quota.Amounts{8 * topology.Milli}, Covers: [4]bool{true}},
	}}
	for _, n := range gpus {
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint(n, " GPUs"), Duration: 60e9,
			PodSets: []workloads.PodSet{{Count: 1, Request: topology.Resources{n * topology.Milli}}}})
	}
	var trace sim.Transitions
	engine, err := sim.New(cfg, p, &trace)
	if err != nil {
		log.Fatal(err)
	}
	engine.Run()
	for _, t := range trace {
		if t.Kind == sim.Bind {
			fmt.Printf("%d s: %s on %s\n", t.Time/1e9, cfg.Jobs[t.Job].ID, cluster.Nodes[t.Place].Name)
		}
	}
}

// A derived policy keeps the parameters of gang and replaces only the queue order.
func ExampleRegister() {
	err := policies.Register(policies.Declaration{
		Name: "smallest-first", Doc: "Kueue, with the smallest job first", Base: "gang",
		Configure: func(_ policies.Settings, o *policies.Options) {
			o.Kueue.QueueOrder = func(v sim.View, job int32) (int32, int64) {
				return v.Job(job).Priority, v.Request(job)[topology.GPU]
			}
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	d, _ := policies.Lookup("smallest-first")
	run(d.New(map[string]string{"strategy": "StrictFIFO"}), 8, 5, 6)
	// Output:
	// 0 s: 5 GPUs on a
	// 60 s: 6 GPUs on a
	// 120 s: 8 GPUs on a
}

// The default controllers, with a score that prefers the last node.
func ExampleOptions_Policy() {
	var o policies.Options
	o.Scheduler.Score = func(_ sim.View, _, node int32) int64 { return int64(node) }
	p, err := o.Policy()
	if err != nil {
		log.Fatal(err)
	}
	run(p, 2, 4)
	// Output:
	// 0 s: 2 GPUs on b
	// 0 s: 4 GPUs on b
}

func ExampleParam() {
	d := policies.Declaration{Params: []policies.Param{{Name: "weight", Default: "1",
		Validate: func(value string) error { _, err := strconv.Atoi(value); return err }}}}
	fmt.Println(d.Check("weight", "heavy"))
	// Output: weight: strconv.Atoi: parsing "heavy": invalid syntax
}
