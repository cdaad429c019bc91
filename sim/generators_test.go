package sim_test

import (
	"fmt"
	"slices"
	"time"

	"cmp"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/policies"
	_ "github.com/gangplan/gangplan/policies/all"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// randomCase is a small random scenario with a policy.
type randomCase struct {
	cfg    sim.Config
	policy string
	params map[string]string
}

func (s *randomCase) newPolicy() sim.Policy {
	d, _ := policies.Lookup(s.policy)
	return d.New(s.params)
}

// simulate runs and audits the case.
func (s *randomCase) simulate(t tb) (sim.Transitions, *sim.Result) {
	return s.simulateWith(t, s.newPolicy())
}

func (s *randomCase) simulateWith(t tb, p sim.Policy) (sim.Transitions, *sim.Result) {
	t.Helper()
	var trace sim.Transitions
	log := &placeholderLog{Binder: p.Binder}
	p.Binder = log
	e, err := sim.New(&s.cfg, p, &trace)
	if err != nil {
		t.Fatalf("%v", err)
	}
	for steps := 0; e.Step(); steps++ {
		if log.record(); steps > 50_000 {
			t.Fatalf("no end after %d instants", steps)
		}
	}
	r := e.Finish()
	audit(t, &s.cfg, trace, r, log.spans...)
	return trace, r
}

// options restrict the generated cases.
type options struct {
	deterministic bool // no random draws
	instant       bool // timing instant
	fullModels    bool // every PodSet names the models it accepts
}

func drawCase(t *rapid.T, o options) *randomCase {
	s := &randomCase{policy: rapid.SampledFrom(policies.Names()).Draw(t, "policy")}
	if s.policy == "gang-topology" {
		s.params = map[string]string{"mode": rapid.SampledFrom([]string{"preferred", "required", "unconstrained"}).Draw(t, "mode")}
	}
	s.drawSchedulerParams(t, o)
	s.cfg = sim.Config{Timing: sim.Instant, Cluster: drawCluster(t), Seed: rapid.Uint64Range(0, 3).Draw(t, "seed"),
		Creation: sim.Creation(rapid.IntRange(0, 2).Draw(t, "creation")), StarvationAfter: 100 * sec}
	if !o.instant {
		s.cfg.Timing = drawTiming(t, o)
	}
	s.cfg.Queues = drawQueues(t, s.cfg.Cluster)
	s.cfg.Jobs = rapid.SliceOfN(rapid.Custom(func(t *rapid.T) workloads.Job { return drawJob(t, &s.cfg, o) }), 1, 12).Draw(t, "jobs")
	for i := range s.cfg.Jobs {
		s.cfg.Jobs[i].ID, s.cfg.Jobs[i].Row = fmt.Sprintf("j%02d", i), int64(i)
	}
	workloads.Sort(s.cfg.Jobs)
	s.cfg.Actions = rapid.SliceOfN(rapid.Custom(func(t *rapid.T) sim.Action {
		return sim.Action{Time: drawTime(t, "fault", 0, 150), Node: int32(rapid.IntRange(0, len(s.cfg.Cluster.Nodes)-1).Draw(t, "node")), Do: rapid.SampledFrom([]sim.ActionKind{sim.DoDown, sim.DoUp}).Draw(t, "do")}
	}), 0, 4).Draw(t, "faults")
	s.drawActions(t)
	slices.SortStableFunc(s.cfg.Actions, compareTimes)
	drawTimeouts(t, &s.cfg)
	s.drawSite(t)
	return s
}

func drawTime(t *rapid.T, label string, from, to int64) int64 {
	return rapid.Int64Range(from, to).Draw(t, label) * sec
}

func maybe(t *rapid.T, label string, percent int) bool {
	return rapid.IntRange(0, 99).Draw(t, label) >= 100-percent
}

func drawCluster(t *rapid.T) *topology.Cluster {
	levels := []string{"host"}
	racks := maybe(t, "racks", 50)
	if racks {
		levels = []string{"rack", "host"}
	}
	var nodes []topology.Node
	for i := range rapid.IntRange(1, 6).Draw(t, "nodes") {
		n := topology.Node{Name: fmt.Sprintf("n%d", i), GPUModel: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "model"),
			Allocatable: topology.DefaultAllocatable(rapid.SampledFrom([]int64{1, 2, 4, 8}).Draw(t, "gpus"))}
		if racks {
			n.Path = []string{fmt.Sprintf("r%d", i/2)}
		}
		nodes = append(nodes, n)
	}
	c, err := topology.Build(levels, nodes)
	if err != nil {
		t.Fatalf("%v", err)
	}
	return c
}

func drawQueues(t *rapid.T, c *topology.Cluster) []quota.Queue {
	var total int64
	for _, g := range c.GPUsByModel() {
		total += g
	}
	var qs []quota.Queue
	for i := range rapid.IntRange(1, 2).Draw(t, "queues") {
		q := quota.Queue{Name: fmt.Sprintf("q%d", i), Strategy: quota.Strategy(rapid.IntRange(0, 1).Draw(t, "strategy"))}
		if maybe(t, "limited", 70) {
			q.Covers[topology.GPU], q.Nominal[topology.GPU] = true, rapid.Int64Range(1, 2*total/topology.Milli).Draw(t, "quota")*topology.Milli
		}
		qs = append(qs, q)
	}
	return qs
}

func drawTiming(t *rapid.T, o options) sim.Timing {
	tm := sim.Instant
	switch rapid.IntRange(0, 3).Draw(t, "timing") {
	case 1: // graceful termination, with early or late quota release
		tm.Termination, tm.EvictRelease, tm.EvictStop = drawTime(t, "termination", 1, 20), drawTime(t, "release", 0, 30), drawTime(t, "stop", 0, 3)
	case 2: // a slow control plane
		tm.JobVisible, tm.PodCreate, tm.PodWave, tm.Ungate = drawTime(t, "visible", 0, 3), drawTime(t, "create", 0, 3), drawTime(t, "wave", 0, 3), drawTime(t, "ungate", 0, 3)
		tm.ReadyLag, tm.FinishLag, tm.Flush, tm.StrictWake = drawTime(t, "ready", 0, 3), drawTime(t, "finish", 0, 3), drawTime(t, "flush", 0, 3), drawTime(t, "wake", 0, 3)
		tm.Replace, tm.ReplaceMax, tm.AdmitterCycle, tm.BinderCycle = drawTime(t, "replace", 0, 9), 20*sec, drawTime(t, "admitter", 0, 1), drawTime(t, "binder", 0, 1)
	case 3:
		tm = sim.Kubernetes
		tm.PodEnd = 0 // the replay does not know when each pod ends
		if o.deterministic {
			tm.Start, tm.Jitter, tm.WholeSeconds = sim.StartUp{}, 0, false
		}
	}
	return tm
}

func drawJob(t *rapid.T, cfg *sim.Config, o options) workloads.Job {
	j := workloads.Job{Submit: drawTime(t, "submit", 0, 60), Duration: drawTime(t, "work", 0, 60), Priority: int32(rapid.IntRange(0, 2).Draw(t, "priority")),
		Queue: cfg.Queues[rapid.IntRange(0, len(cfg.Queues)-1).Draw(t, "queue")].Name}
	switch rapid.IntRange(0, 2).Draw(t, "startup") {
	case 1:
		j.Startup = drawTime(t, "startup", 1, 20)
	case 2:
		j.Startup = workloads.StartupFromTiming
	}
	if maybe(t, "checkpoints", 30) {
		j.CheckpointInterval, j.CheckpointCost = drawTime(t, "interval", 3, 30), drawTime(t, "cost", 1, 4)
	}
	if maybe(t, "limited", 10) {
		j.TimeLimit = drawTime(t, "limit", 1, 60)
	}
	for i := range rapid.SampledFrom([]int{1, 1, 1, 2}).Draw(t, "podsets") {
		ps := drawPodSet(t, cfg, o)
		ps.Name = fmt.Sprintf("s%d", i)
		j.PodSets = append(j.PodSets, ps)
	}
	if n := j.Pods(); len(j.PodSets) == 1 && maybe(t, "completions", 10) {
		j.Completions = n + int32(rapid.IntRange(0, 9).Draw(t, "more"))
	}
	if maybe(t, "restarts", 10) {
		j.Restarts = []workloads.Restart{{Time: drawTime(t, "fails", 1, 60), Rank: int32(rapid.IntRange(-1, int(j.Pods())-1).Draw(t, "rank")), Ready: drawTime(t, "back", 0, 30)}}
	}
	return j
}

func drawPodSet(t *rapid.T, cfg *sim.Config, o options) workloads.PodSet {
	gpus := rapid.SampledFrom([]int64{0, 500, 1000, 1000, 1000, 2000, 4000}).Draw(t, "milli")
	ps := workloads.PodSet{Count: int32(rapid.IntRange(1, 6).Draw(t, "pods")), Request: topology.Resources{gpus, gpus * 12, gpus * 96 * topology.GiB / 1000, 0}}
	if gpus == 0 {
		ps.Request[topology.CPU], ps.Request[topology.Memory] = workloads.CPUPodCPU, workloads.CPUPodMemory
	}
	if maybe(t, "partial", 15) {
		ps.MinCount = int32(rapid.IntRange(1, int(ps.Count)).Draw(t, "min"))
	}
	if maybe(t, "broken", 10) {
		ps.NeverReady = int32(rapid.IntRange(1, int(ps.Count)).Draw(t, "never ready"))
	}
	if maybe(t, "pinned", 10) {
		ps.Node = cfg.Cluster.Nodes[rapid.IntRange(0, len(cfg.Cluster.Nodes)-1).Draw(t, "pin")].Name
	}
	if maybe(t, "choosy", 20) {
		ps.Models = []string{rapid.SampledFrom([]string{"a", "b"}).Draw(t, "accepts")}
	} else if o.fullModels {
		ps.Models = cfg.Cluster.Models
	}
	if maybe(t, "asks for a topology", 20) {
		ps.Topology.Mode = workloads.TopologyMode(rapid.IntRange(1, 3).Draw(t, "mode"))
		if ps.Topology.Mode != workloads.TopologyUnconstrained {
			ps.Topology.Level = rapid.SampledFrom(cfg.Cluster.Levels).Draw(t, "level")
		}
	}
	return ps
}

// drawTimeouts draws the readiness and notice settings, and ensures that the run ends.
func drawTimeouts(t *rapid.T, cfg *sim.Config) {
	cfg.Until = rapid.SampledFrom([]int64{0, 300 * sec, 1000 * sec}).Draw(t, "until")
	if maybe(t, "readiness", 50) {
		cfg.PodsReady = sim.PodsReady{Enabled: true, Timeout: drawTime(t, "timeout", 3, 60), RecoveryTimeout: drawTime(t, "recovery", 0, 30),
			FromCreation: rapid.Bool().Draw(t, "creation timestamp"), BackoffBase: drawTime(t, "base", 0, 20), BackoffMax: drawTime(t, "max", 0, 100),
			BackoffLimit: int32(rapid.IntRange(-1, 3).Draw(t, "backoff limit"))}
	}
	if maybe(t, "notice", 20) {
		cfg.Notice = sim.Notice{After: drawTime(t, "after", 3, 60), Action: sim.NoticeAction(rapid.IntRange(0, 1).Draw(t, "action"))}
	}
	forever := cfg.PodsReady.Enabled && cfg.PodsReady.BackoffLimit < 0 || cfg.Notice.After > 0 && cfg.Notice.Action == sim.Restart
	if forever && cfg.Until == 0 {
		cfg.Until = 700 * sec
	}
}

// drawActions adds actions at distinct times, so that the auditor can attribute their effects.
func (s *randomCase) drawActions(t *rapid.T) {
	node := rapid.IntRange(0, len(s.cfg.Cluster.Nodes)-1)
	for i := range rapid.SampledFrom([]int{0, 1, 2, 4, 12}).Draw(t, "actions") {
		a := sim.Action{Time: drawTime(t, "action", 0, 150) + int64(i+1)*7, Node: -1, Job: -1, Rank: workloads.AllPods,
			Do: rapid.SampledFrom([]sim.ActionKind{sim.DoUnreachable, sim.DoDelete, sim.DoCordon, sim.DoUncordon, sim.DoDeletePod, sim.DoFailPod,
				sim.DoDeleteJob, sim.DoDeactivate, sim.DoActivate}).Draw(t, "do")}
		if a.Do < sim.DoDeleteJob {
			a.Node = int32(node.Draw(t, "node"))
		}
		if a.Do >= sim.DoDeletePod {
			a.Job = int32(rapid.IntRange(0, len(s.cfg.Jobs)-1).Draw(t, "job"))
		}
		s.cfg.Actions = append(s.cfg.Actions, a)
	}
}

func compareTimes(a, b sim.Action) int { return cmp.Compare(a.Time, b.Time) }

// drawSchedulerParams varies Volcano and YuniKorn. Cases with fullModels get an unused node, so they
// leave out what depends on the cluster's total: overcommit, shares and the headroom of root.
func (s *randomCase) drawSchedulerParams(t *rapid.T, o options) {
	draw := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "parameter") }
	switch {
	case s.policy == "volcano" && o.fullModels:
		s.params = map[string]string{"tiers": "priority, gang; nodeorder, binpack"}
	case s.policy == "volcano" && !o.instant:
		s.params = map[string]string{"mode": draw("none", "soft", "hard"), "period": draw("", "1s"),
			"actions": draw("enqueue allocate backfill", "enqueue allocate preempt reclaim backfill", "reclaim allocate"),
			"tiers":   draw("", "priority, conformance; drf, capacity, binpack", "priority; gang, capacity")}
	case s.policy == "yunikorn":
		s.params = map[string]string{"style": draw("Soft", "Hard", "none"), "timeout": draw("5s", "15m"),
			"nodeSort": draw("fair", "binpacking"), "reservationDelay": "2s", "preemptionDelay": "3s", "schedulingInterval": "1s"}
		if o.fullModels {
			s.params["reservations"] = "off"
		}
	}
}

// scaleParams multiplies the parameters that are durations.
func (s *randomCase) scaleParams(k int64) {
	for name, value := range s.params {
		if d, err := time.ParseDuration(value); err == nil {
			s.params[name] = (d * time.Duration(k)).String()
		}
	}
}
