package policies

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

func derive(base string, edit func(*Options)) *Declaration {
	return &Declaration{Name: "derived", Base: base, Configure: func(_ Settings, o *Options) { edit(o) }}
}

// naiveStarts rescans all jobs in key order at every arrival and completion. Pods have one GPU.
func naiveStarts(jobs []workloads.Job, keys []int, gpus int32, strict bool) []int64 {
	starts, sorted := slices.Repeat([]int64{-1}, len(jobs)), make([]int, len(jobs))
	for j, key := range keys {
		sorted[key] = j
	}
	for now := int64(0); now != math.MaxInt64; {
		free, blocked, next := gpus, false, int64(math.MaxInt64)
		for j, start := range starts {
			if start >= 0 && start+jobs[j].Duration > now {
				free -= jobs[j].PodSets[0].Count
			}
		}
		for _, j := range sorted {
			switch need := jobs[j].PodSets[0].Count; {
			case jobs[j].Submit > now:
				next = min(next, jobs[j].Submit)
			case starts[j] >= 0 || blocked:
			case need <= free:
				starts[j], free = now, free-need
			default:
				blocked = strict
			}
			if end := starts[j] + jobs[j].Duration; starts[j] >= 0 && end > now {
				next = min(next, end)
			}
		}
		now = next
	}
	return starts
}

func TestQueueOrderAgainstNaive(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	cfg := &sim.Config{Cluster: cluster(t, 8),
		Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{8000}, Covers: [4]bool{true}}}}
	for i := range int64(120) {
		j := job(fmt.Sprint("j", i), i, 1+2*r.Int32N(3), 1, 5)
		j.Duration += r.Int64N(20 * sec)
		j.Priority = r.Int32N(3)
		cfg.Jobs = append(cfg.Jobs, j)
	}
	keys := r.Perm(len(cfg.Jobs))
	for _, base := range []string{"gang", "gang-topology"} {
		d := derive(base, func(o *Options) {
			o.Kueue.QueueOrder = func(_ sim.View, j int32) (int32, int64) {
				return int32(-keys[j] / 10), int64(keys[j] % 10)
			}
		})
		for _, version := range kueueversion.Minors() {
			for _, strategy := range []string{"StrictFIFO", "BestEffortFIFO"} {
				e := must(sim.New(cfg, d.New(map[string]string{"version": version, "strategy": strategy}), nil))
				want := naiveStarts(cfg.Jobs, keys, 8, strategy == "StrictFIFO")
				for j, row := range e.Run().Jobs {
					if row.FirstStart != want[j] {
						t.Fatalf("%s %s %s: job %d starts at %d, want %d", base, version, strategy, j, row.FirstStart, want[j])
					}
				}
			}
		}
	}
}

// The jobs old and new are equivalent, but only old may preempt mid. The refusal of new, which
// the custom order tries first, must not park old.
func TestQueueOrderDoesNotParkAnOlderPreemptor(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8),
		Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{8000}, Covers: [4]bool{true},
			Preemption: quota.Preemption{Within: quota.LowerOrNewerEqual}}},
		Jobs: []workloads.Job{job("first", 0, 4, 1, 10), job("old", 1, 8, 1, 10),
			job("mid", 2, 4, 1, 100), job("new", 3, 8, 1, 10)}}
	d := derive("gang", func(o *Options) {
		o.Kueue.QueueOrder = func(_ sim.View, j int32) (int32, int64) { return 0, []int64{0, 2, 3, 1}[j] }
	})
	if got := engine(t, d, cfg, nil).Run().Jobs[1].FirstStart; got != 10*sec {
		t.Errorf("old starts at %d s, want 10 s", got/sec)
	}
}

func TestScoreUnderTopology(t *testing.T) {
	for _, leaf := range []string{"", "rack"} {
		cfg := steady(t, 64, 1, 50, nil)
		cfg.Jobs = []workloads.Job{job("a", 0, 2, 8, 10)}
		d := derive("gang-topology", func(o *Options) {
			o.Kueue.Topology.Leaf = leaf
			o.Scheduler.Score = func(_ sim.View, _, node int32) int64 { return int64(node) }
		})
		want := []int32{0, 1}
		if c := cfg.Cluster; leaf != "" {
			last := c.Domains[c.DomainOf(0, c.Level(leaf))].Last
			want = []int32{last - 1, last - 2}
		}
		var trace sim.Transitions
		engine(t, d, cfg, &trace).Run()
		if got := nodesOf(trace); !slices.Equal(got, want) {
			t.Errorf("leaf %s: nodes %v, want %v", cmp.Or(leaf, "host"), got, want)
		}
	}
}

func TestRegisterRejects(t *testing.T) {
	before := Names()
	build := func(Settings) sim.Policy { return gang.New(nil) }
	with := func(p ...Param) *Declaration { return &Declaration{Name: "x", Build: build, Params: p} }
	for want, d := range map[string]*Declaration{
		"already registered":     {Name: "gang", Build: build},
		`"": expected a name`:    {Build: build},
		`"a/b": expected a name`: {Name: "a/b", Build: build},
		"exactly one":            {Name: "x"},
		"unknown base":           derive("gong", nil),
		"unknown Kueue version":  derive("gang", func(o *Options) { o.Kueue.Version = "0.1" }),
		"unknown gate":           derive("gang", func(o *Options) { o.Kueue.Gates["x"] = true }),
		"unknown device scorer":  derive("gang", func(o *Options) { o.Scheduler.DeviceScorer = "x" }),
		"and Topology need a queue": derive("per-pod", func(o *Options) {
			o.Kueue.HoldUntil = func(sim.View, int32) int64 { return 0 }
		}),
		"need a queue": derive("per-pod", func(o *Options) {
			o.Kueue.QueueOrder = func(sim.View, int32) (int32, int64) { return 0, 0 }
		}),
		`"as" is reserved`:         with(Param{Name: "as"}),
		"declared twice":           with(Param{Name: "a"}, Param{Name: "a"}),
		"expected a letter":        with(Param{Name: "a.b"}),
		"sets Only":                with(Param{Name: "a", Only: "custom"}),
		`invalid default: a is ""`: with(Param{Name: "a", Values: []string{"on"}}),
		"invalid default: a: ":     with(Param{Name: "a", Validate: validator(parseShape)}),
	} {
		if err := Register(*d); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if !slices.Equal(Names(), before) {
		t.Errorf("the registry changed: %v", Names())
	}
}

func TestRegisteredPolicyInheritsItsBase(t *testing.T) {
	t.Cleanup(func() { registry = Builtin() })
	cfg := steady(t, 64, 100, 90, nil)
	for _, base := range Builtin() {
		registry = Builtin()
		if err := Register(*derive(base.Name, func(*Options) {})); err != nil {
			t.Fatal(err)
		}
		d, _ := Lookup("derived")
		if len(d.Params) != len(base.Params) || slices.Contains(Builtin(), d) {
			t.Errorf("%s: the derived policy has %d parameters, or is built in", base.Name, len(d.Params))
		}
		if got, want := engine(t, d, cfg, nil).Run().Digest, engine(t, base, cfg, nil).Run().Digest; got != want {
			t.Errorf("%s: digest %x, want %x", base.Name, got, want)
		}
	}
}
