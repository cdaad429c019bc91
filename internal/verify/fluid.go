package verify

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

var fluid = Suite{
	Name: "fluid",
	Doc:  "contention: fluid, the default; run times of the ring-jobs cases in a simulation, against SimGrid",
	Run:  recordedSuite(testdata.SimGridJobs, (*fluidCase).check),
}

// fluidTolerance bounds the mean relative error of the run times of a case's jobs.
const fluidTolerance = 0.1

// fluidCase is a case of ring-jobs with the description of its network.
type fluidCase struct {
	jobsCase
	Network closNetwork `json:"topology"`
}

// closNetwork is a leaf-spine network (clos2) or a fat tree of K-port switches (fattree3).
type closNetwork struct {
	Kind   string  `json:"kind"`
	NIC    float64 `json:"nic_Bps"`
	Leaves int     `json:"leaves"`
	Spines int     `json:"spines"`
	Hosts  int     `json:"hosts_per_leaf"`
	Leaf   float64 `json:"oversubscription"`
	K      int     `json:"k"`
	Edge   float64 `json:"oversubscription_agg"`
	Core   float64 `json:"oversubscription_core"`
}

func (c *fluidCase) check() (Outcome, error) {
	errs, err := c.runTimeErrors(sim.Fluid)
	if err != nil {
		return Outcome{}, err
	}
	return c.judge(errs), nil
}

// judge reports the error of every case. The tolerance applies only to networks with one uplink per
// domain, which the model assumes.
func (c *fluidCase) judge(errs []float64) Outcome {
	o := Outcome{ID: c.Case, Verdict: Within}
	worst := 0.0
	for _, e := range errs {
		o.Error += math.Abs(e) / float64(len(errs))
		if math.Abs(e) > math.Abs(worst) {
			worst = e
		}
	}
	o.Reason = fmt.Sprintf("mean error %.1f %%, worst job %+.1f %%", 100*o.Error, 100*worst)
	switch {
	case c.Network.Spines != 1:
		o.Verdict, o.Reason = Skipped, "not modelled: flows pinned to parallel uplinks; "+o.Reason
	case o.Error > fluidTolerance:
		o.Verdict, o.Want, o.Got = Outside, fluidTolerance, o.Error
	}
	return o
}

// runTimeErrors simulates the jobs on their recorded hosts and returns the relative error of
// each one's run time. A negative error means that the simulation is faster.
func (c *fluidCase) runTimeErrors(sharing sim.Sharing) ([]float64, error) {
	cfg, err := c.Network.config()
	if err != nil {
		return nil, err
	}
	cfg.Sharing = sharing
	if len(c.Jobs) == 0 {
		return nil, errors.New("expected at least one job")
	}
	slices.SortStableFunc(c.Jobs, func(a, b recordedJob) int { return cmp.Compare(a.Start, b.Start) })
	for i, r := range c.Jobs {
		if r.Iterations < 1 || len(r.Ends) != r.Iterations || r.Ends[r.Iterations-1] <= r.Start {
			return nil, errors.New("expected the end of every iteration, after its job's start")
		}
		job := workloads.Job{ID: strconv.Itoa(i), Submit: int64(seconds(r.Start)),
			Model: &workloads.ModelProfile{GradientBytes: r.Bytes, Compute: int64(seconds(r.Compute))}}
		for _, host := range r.Hosts {
			job.PodSets = append(job.PodSets, workloads.PodSet{Count: 1, Node: host,
				Request: topology.Resources{topology.GPU: topology.Milli}})
		}
		ideal := cfg.Fabric.BestTime(job.GPUsByPod(), sim.TrafficOf(job.Model))
		job.Duration = int64(r.Iterations) * job.Model.StepNanos(ideal)
		cfg.Jobs = append(cfg.Jobs, job)
	}
	result, err := runToEnd(cfg, newPolicy("per-pod", nil), nil)
	if err != nil {
		return nil, err
	}
	var errs []float64
	for i, row := range result.Jobs {
		r := &c.Jobs[i]
		if row.FirstStart != cfg.Jobs[i].Submit {
			return nil, errors.New("expected jobs that share no host")
		}
		errs = append(errs, sec(row.Finish-row.FirstStart)/(r.Ends[r.Iterations-1]-r.Start)-1)
	}
	return errs, nil
}

// config builds the whole network. Hosts are named leaf.host, or pod.leaf.host.
func (n *closNetwork) config() (*sim.Config, error) {
	pods, leaves, hosts := 1, n.Leaves, n.Hosts
	levels := map[string]fabric.Level{"leaf": {Oversubscription: n.Leaf, Efficiency: 1}}
	if n.Kind == "fattree3" {
		pods, leaves, hosts = n.K, n.K/2, n.K/2
		levels["leaf"] = fabric.Level{Oversubscription: n.Edge, Efficiency: 1}
		levels["pod"] = fabric.Level{Oversubscription: n.Edge * n.Core, Efficiency: 1}
	} else if n.Kind != "clos2" {
		return nil, fmt.Errorf("topology %q: expected clos2 or fattree3", n.Kind)
	}
	if min(leaves, hosts) < 1 || pods > topology.MaxNodes/leaves/hosts {
		return nil, fmt.Errorf("topology: expected 1 to %d hosts", topology.MaxNodes)
	}
	nodes := make([]topology.Node, pods*leaves*hosts)
	for i := range nodes {
		pod, leaf := strconv.Itoa(i/hosts/leaves), strconv.Itoa(i/hosts%leaves)
		name := leaf + "." + strconv.Itoa(i%hosts)
		if pods > 1 {
			name = pod + "." + name
		}
		nodes[i] = topology.Node{Name: name, Path: []string{pod, leaf},
			Allocatable: topology.DefaultAllocatable(1)}
	}
	cluster, err := topology.Build([]string{"pod", "leaf", "host"}, nodes)
	if err != nil {
		return nil, err
	}
	cfg := unlimitedConfig(cluster)
	cfg.Fabric, err = fabric.New(linkProfile(n.NIC/1e9), cluster, levels)
	return cfg, err
}
