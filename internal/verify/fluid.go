package verify

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

var fluid = Suite{
	Name: "fluid",
	Doc:  "contention: fluid, the default; run times of the ring-jobs cases in a simulation, against SimGrid",
	Run:  runFluid,
}

// fluidTolerance bounds the mean relative error of the run times of a case's jobs. Of the cases with pinned flows, it bounds the median.
const fluidTolerance = 0.1

// simGridFlows is the number of flows from a host to the next in the recorded cases.
const simGridFlows = 1

// runFluid judges the cases with pinned flows together. Each of them is one draw of the hashes, while the model gives the
// expected time, so a single one may be far off. If their median is too high, those above the tolerance are outside.
func runFluid(o Options) ([]Outcome, error) {
	isPinned := map[string]bool{}
	var pinnedErrors []float64
	outcomes, err := recordedSuite(testdata.SimGridJobs, func(c *fluidCase) (Outcome, error) {
		outcome, err := c.check()
		if err == nil && c.Network.pinsFlows() {
			isPinned[outcome.ID] = true
			pinnedErrors = append(pinnedErrors, outcome.Error)
		}
		return outcome, err
	})(o)
	if err != nil || pinnedErrors == nil {
		return outcomes, err
	}

	median := stats.Median(pinnedErrors)
	for i := range outcomes {
		if c := &outcomes[i]; isPinned[c.ID] {
			c.Basis = basisOf(o.Cases == "") // the spread of the hash was chosen on the shipped cases
			c.Reason += fmt.Sprintf("; the cases with pinned flows are judged by their median error, which is %.1f %%", 100*median)
			if median <= fluidTolerance {
				c.Verdict, c.Want, c.Got = Within, nil, nil
			}
		}
	}
	return outcomes, nil
}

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
	errs, err := c.runTimeErrors(sim.Fluid, simGridFlows)
	if err != nil {
		return Outcome{}, err
	}
	return c.judge(errs), nil
}

// pinsFlows reports whether a leaf has several uplinks, of which each flow takes one.
func (n *closNetwork) pinsFlows() bool { return n.Spines != 1 }

// judge sets the errors of a case's jobs against the tolerance.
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
	if o.Error > fluidTolerance {
		o.Verdict, o.Want, o.Got = Outside, fluidTolerance, o.Error
	}
	return o
}

// runTimeErrors simulates the jobs on their recorded hosts and returns the relative error of
// each one's run time. A negative error means that the simulation is faster.
func (c *fluidCase) runTimeErrors(sharing sim.Sharing, flows int) ([]float64, error) {
	cfg, err := c.Network.config(flows)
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
func (n *closNetwork) config(flows int) (*sim.Config, error) {
	pods, leaves, hosts := 1, n.Leaves, n.Hosts
	levels := map[string]fabric.Level{"leaf": {Oversubscription: n.Leaf, Efficiency: 1, Links: n.Spines}}
	if n.Kind == "fattree3" {
		pods, leaves, hosts = n.K, n.K/2, n.K/2
		levels["leaf"] = fabric.Level{Oversubscription: n.Edge, Efficiency: 1, Links: n.K / 2}
		levels["pod"] = fabric.Level{Oversubscription: n.Edge * n.Core, Efficiency: 1, Links: n.K * n.K / 4}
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
	profile := linkProfile(n.NIC / 1e9)
	profile.Flows = flows
	cfg.Fabric, err = fabric.New(profile, cluster, levels)
	return cfg, err
}
