package policies

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

type ownAdmitter struct{ sim.Admitter }
type ownBinder struct{ sim.Binder }

// idleAdmitter and idleBinder replace a controller, where the two above wrap one.
type idleAdmitter struct{ sim.Admitter }
type idleBinder struct{ sim.Binder }

func (idleAdmitter) Reset(sim.View) {}
func (idleBinder) Reset(sim.View)   {}

// rebuilt is a policy with Build that starts from its base.
func rebuilt(base *Declaration, edit func(*sim.Policy)) *Declaration {
	return must(Declaration{Name: "rebuilt", Base: base.Name, Build: func(s Settings) sim.Policy {
		var o Options
		base.Configure(s, &o)
		p := must(o.Policy())
		edit(&p)
		return p
	}}.resolve())
}

func configured(base string, edit func(*Options)) *Declaration {
	return must(derive(base, edit).resolve())
}

func TestDerivedPolicyPacksUnlessItScoresItself(t *testing.T) {
	ignoresSettings := must(Declaration{Name: "x", Base: "gang", Build: func(Settings) sim.Policy { return gang.New(nil) }}.resolve())
	for name, c := range map[string]struct {
		d    *Declaration
		want string // the profile with packing, or "none"
	}{
		"no change":      {configured("gang", func(*Options) {}), "pack"},
		"topology":       {configured("gang-topology", func(*Options) {}), ""},
		"other weights":  {configured("gang", func(o *Options) { o.Scheduler.Profile.Weights[0]++ }), "pack"},
		"score":          {configured("gang", func(o *Options) { o.Scheduler.Score = func(sim.View, int32, int32) int64 { return 0 } }), "none"},
		"fixed profile":  {configured("gang", func(o *Options) { o.Scheduler.Profile = plugins.SpreadProfile() }), "none"},
		"wrapped binder": {rebuilt(&gang, func(p *sim.Policy) { p.Binder = ownBinder{p.Binder} }), "pack"},
		"own binder":     {rebuilt(&gang, func(p *sim.Policy) { p.Binder = idleBinder{} }), "none"},
		"own admitter":   {rebuilt(&gangTopology, func(p *sim.Policy) { p.Admitter = idleAdmitter{} }), "pack"},
		"no settings":    {ignoresSettings, "none"},
	} {
		params, ok := c.d.Packed(nil)
		got := params["profile"]
		if !ok {
			got = "none"
		}
		if got != c.want {
			t.Errorf("%s: profile %q, want %q", name, got, c.want)
		}
	}
}

func TestOwnPolicyIsSaidToIgnoreWhatItLacks(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8), PodsReady: sim.PodsReady{Enabled: true},
		Queues: []quota.Queue{{Name: "default", Strategy: quota.StrictFIFO}}}
	constructors := &Declaration{Name: "x", Build: func(Settings) sim.Policy {
		return sim.Policy{Admitter: must(kueue.New(kueue.Options{})), Binder: must(kubescheduler.New(kubescheduler.Options{}))}
	}}
	for name, c := range map[string]struct {
		d    *Declaration
		want []string
	}{
		"derived":      {configured("gang", func(*Options) {}), nil},
		"wrapped":      {rebuilt(&gang, func(p *sim.Policy) { p.Admitter, p.Binder = ownAdmitter{p.Admitter}, ownBinder{p.Binder} }), nil},
		"own admitter": {rebuilt(&gang, func(p *sim.Policy) { p.Admitter = idleAdmitter{} }), []string{"StrictFIFO"}},
		"own binder":   {rebuilt(&gang, func(p *sim.Policy) { p.Binder = idleBinder{} }), []string{"random ties"}},
		"constructors": {constructors, []string{"waitForPodsReady", "random ties"}},
		"panics":       {rebuilt(&gang, func(*sim.Policy) { panic("the run reports this") }), nil},
	} {
		got := c.d.TypedNotes("x", map[string]string{"ties": "random"}, cfg).IgnoredSettings()
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: ignores %q, want %q", name, got, c.want)
		}
	}
}

// admitAll admits each job at once, in a way that a test chooses.
type admitAll struct {
	sim.Admitter
	admit  func(tx *sim.Tx, job int32)
	queued []int32
}

func (a *admitAll) Signals(batch []sim.Signal) {
	for _, s := range batch {
		if s.Kind == sim.JobQueued {
			a.queued = append(a.queued, s.Job)
		}
	}
}

func (a *admitAll) Cycle(tx *sim.Tx) bool {
	for _, j := range a.queued {
		a.admit(tx, j)
		tx.Commit()
	}
	a.queued = nil
	return false
}

func TestRunSeesAdmissionsWithoutQuota(t *testing.T) {
	triesFirst := func(tx *sim.Tx, j int32) {
		mark := tx.Savepoint()
		tx.AdmitFree(j)
		tx.Rollback(mark)
		tx.Admit(j)
	}
	for i, c := range []struct {
		admit func(*sim.Tx, int32)
		gpus  int64
		want  bool
	}{{(*sim.Tx).AdmitFree, 8, true}, {(*sim.Tx).Admit, 7, true}, {(*sim.Tx).Admit, 8, false}, {triesFirst, 8, false}} {
		cfg := &sim.Config{Cluster: cluster(t, 8), Jobs: []workloads.Job{job("a", 0, 1, 4, 10), job("b", 0, 1, 4, 10)},
			Queues: []quota.Queue{queueOf("default", c.gpus)}}
		e := engine(t, rebuilt(&gang, func(p *sim.Policy) { p.Admitter = &admitAll{Admitter: p.Admitter, admit: c.admit} }), cfg, nil)
		e.Run()
		if v, _ := e.Inspect(); extension.LogOf(v).ExceedsQuota != c.want {
			t.Errorf("case %d: want ExceedsQuota %v", i, c.want)
		}
	}
}

func queueOf(name string, gpus int64) quota.Queue {
	return quota.Queue{Name: name, Nominal: quota.Amounts{gpus * 1000}, Covers: [4]bool{true}}
}

func startsOf(r *sim.Result) (seconds []int64) {
	for _, row := range r.Jobs {
		seconds = append(seconds, row.FirstStart/sec)
	}
	return seconds
}

// Under WholeSeconds, Serial is a random name, which must order only the jobs of one second.
func TestEqualKeysKeepTheOrderOfAge(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8), Timing: sim.Timing{WholeSeconds: true}, Queues: []quota.Queue{queueOf("default", 8)}}
	for i := range int64(600) {
		cfg.Jobs = append(cfg.Jobs, job(fmt.Sprint("j", i), i/200, 1, 8, 10))
	}
	bySize := derive("gang", func(o *Options) {
		o.Kueue.QueueOrder = func(v sim.View, j int32) (int32, int64) { return 0, v.Template(j).TotalGPUs() }
	})
	got, want := engine(t, bySize, cfg, nil).Run(), engine(t, &gang, cfg, nil).Run()
	if !slices.Equal(startsOf(got), startsOf(want)) {
		t.Errorf("starts %v, want %v", startsOf(got), startsOf(want))
	}
}

func keepTwoNodes(o *Options) {
	o.Kueue.HoldUntil = func(v sim.View, job int32) int64 {
		set, _ := v.SetsOf(job)
		if n := int64(v.Count(set)); n > 1 && v.Total(sim.Assigned, v.Shape(set)) < n+2 {
			return sim.Never
		}
		return 0
	}
}

// One gang leaves two of four nodes free, so the other waits for its end, and the small job does not.
// In two queues, both gangs are heads of one cycle.
func TestHoldKeepsNodesFree(t *testing.T) {
	for _, second := range []string{"a", "b"} {
		for _, strategy := range []quota.Strategy{quota.BestEffortFIFO, quota.StrictFIFO} {
			cfg := &sim.Config{Cluster: cluster(t, 8, 8, 8, 8), Queues: []quota.Queue{queueOf("a", 32), queueOf("b", 32)},
				Jobs: []workloads.Job{job("first", 0, 2, 8, 100), job("second", 0, 2, 8, 100), job("small", 10, 1, 1, 10)}}
			cfg.Queues[0].Strategy = strategy
			cfg.Jobs[0].Queue, cfg.Jobs[1].Queue, cfg.Jobs[2].Queue = "a", second, "a"
			cfg.Queues[0].Cohort, cfg.Queues[1].Cohort = "all", "all"

			e := engine(t, derive("gang-topology", keepTwoNodes), cfg, nil)
			e.Step()
			if v, _ := e.Inspect(); v.Status(1).Reason != sim.ReasonGate || v.SchedulerReason(1) != "HoldUntil" {
				t.Errorf("the second gang waits for %v", v.Status(1).Reason)
			}
			if got := startsOf(e.Run()); !slices.Equal(got, []int64{0, 100, 10}) {
				t.Errorf("second gang in %s, strategy %v: starts %v", second, strategy, got)
			}
		}
	}
}

func TestHoldEndsAtItsTimeOrWithAVerdict(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8), Queues: []quota.Queue{queueOf("default", 8)},
		Jobs: []workloads.Job{job("timed", 0, 1, 1, 10), job("endless", 0, 1, 1, 10)}}
	d := derive("gang", func(o *Options) {
		o.Kueue.HoldUntil = func(_ sim.View, j int32) int64 { return []int64{500 * sec, sim.Never}[j] }
	})
	r := engine(t, d, cfg, nil).Run()
	const want = "cannot start although no GPU is in use: the policy's HoldUntil holds it"
	if r.Jobs[0].FirstStart != 500*sec || len(r.Findings) != 1 || r.Findings[0].Detail != want {
		t.Errorf("start %d, findings %+v", r.Jobs[0].FirstStart, r.Findings)
	}
}

// A job is asked about every ten seconds. It waits while another runs for eight days, so that no timer of starvation is
// left to keep the run going.
func TestPollingHoldEndsAtItsTimeOrWithAVerdict(t *testing.T) {
	const day = 24 * 3600
	cfg := &sim.Config{Cluster: cluster(t, 8), Queues: []quota.Queue{queueOf("default", 8)},
		Jobs: []workloads.Job{job("long", 0, 1, 1, 8*day), job("held", 1, 1, 1, 10)}}
	pollUntil := func(release int64) *sim.Result {
		d := derive("gang", func(o *Options) {
			o.Kueue.HoldUntil = func(v sim.View, j int32) int64 {
				if j == 0 || v.Now() >= release {
					return 0
				}
				return v.Now() + 10*sec
			}
		})
		return engine(t, d, cfg, nil).Run()
	}

	const release = 14 * day * sec
	if r := pollUntil(release); r.Jobs[1].FirstStart < release || len(r.Findings) > 0 {
		t.Errorf("after six idle days: start %d, findings %+v", r.Jobs[1].FirstStart, r.Findings)
	}

	const want = "cannot start although no GPU is in use: the policy's HoldUntil holds it"
	r := pollUntil(sim.Never)
	if len(r.Findings) != 1 || r.Findings[0].Detail != want {
		t.Errorf("without a release: findings %+v", r.Findings)
	}
}

// At the release, the older job is inadmissible until the flush. The held one must not take its GPUs meanwhile.
func TestHeldJobOvertakesNoInadmissibleOne(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8), Timing: sim.Timing{Flush: sec}, Queues: []quota.Queue{queueOf("default", 8)},
		Jobs: []workloads.Job{job("running", 0, 1, 8, 100), job("older", 1, 1, 8, 100), job("held", 2, 1, 4, 100)}}
	d := derive("gang", func(o *Options) {
		o.Kueue.HoldUntil = func(v sim.View, j int32) int64 {
			if j == 2 && len(v.Active()) > 0 {
				return sim.Never
			}
			return 0
		}
	})
	if got := startsOf(engine(t, d, cfg, nil).Run()); !slices.Equal(got, []int64{0, 101, 202}) {
		t.Errorf("starts %v", got)
	}
}

func TestWarmStartIsNotHeld(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8), Warm: true, Queues: []quota.Queue{queueOf("default", 8)},
		Jobs: []workloads.Job{job("carried", 0, 1, 1, 10), job("new", 0, 1, 1, 10)}}
	cfg.Jobs[0].Carried = true
	d := derive("gang", func(o *Options) { o.Kueue.HoldUntil = func(sim.View, int32) int64 { return 50 * sec } })
	if got := startsOf(engine(t, d, cfg, nil).Run()); !slices.Equal(got, []int64{0, 50}) {
		t.Errorf("starts %v", got)
	}
}

// Kueue alone evicts the job that was admitted last. The costs are those at the time of each search, and a
// lower priority goes first at any cost.
func TestVictimCostOrdersOnePriority(t *testing.T) {
	cfg := &sim.Config{Cluster: cluster(t, 8, 8, 8, 8), Queues: []quota.Queue{queueOf("default", 32)}}
	cfg.Queues[0].Preemption.Within = quota.LowerPriority
	for i, priority := range []int32{1, 1, 1, 0, 9, 9, 9} {
		j := job(fmt.Sprint("j", i), int64(10*i), 1, 8, 1000)
		j.Priority = priority
		cfg.Jobs = append(cfg.Jobs, j)
	}
	d := derive("gang", func(o *Options) {
		o.Kueue.VictimCost = func(v sim.View, j int32) int64 {
			if v.Now() < 60*sec {
				return int64(j)
			}
			return -int64(j)
		}
	})
	var trace sim.Transitions
	engine(t, d, cfg, &trace).Run()
	var victims []int32
	for _, x := range trace {
		if x.Kind == sim.Evict {
			victims = append(victims, x.Job)
		}
	}
	if !slices.Equal(victims, []int32{3, 0, 2}) {
		t.Errorf("victims %v", victims)
	}
}

// Three equal jobs fill a rack each. The second is confined to the rack of the first, so it waits, and its refusal
// must not keep the third from another rack.
func TestDomainConfinesAGang(t *testing.T) {
	for _, leaf := range []string{"", "rack"} {
		cfg := steady(t, 64, 1, 50, nil)
		c := cfg.Cluster
		first, end := c.DomainsAt(c.Level("rack"))
		last := c.Domains[end-1]
		hosts := last.Last - last.First
		cfg.Jobs = []workloads.Job{job("a", 0, hosts, 8, 100), job("b", 1, hosts, 8, 100), job("c", 2, hosts, 8, 100)}
		d := derive("gang-topology", func(o *Options) {
			o.Kueue.Topology.Leaf = leaf
			o.Kueue.Topology.Domain = func(v sim.View, set int32, room []int32) int32 {
				if room[first] != hosts && v.Now() == 0 {
					t.Errorf("leaf %q: an empty rack has room for %d pods", leaf, room[first])
				}
				return []int32{end - 1, end - 1, first}[v.JobOf(v.FirstPod(set))]
			}
		})
		var trace sim.Transitions
		r := engine(t, d, cfg, &trace).Run()
		if got := startsOf(r); !slices.Equal(got, []int64{0, 100, 2}) {
			t.Errorf("leaf %q: starts %v", leaf, got)
		}
		for _, x := range trace {
			if x.Kind == sim.Bind && (x.Place >= last.First) != (x.Job < 2) {
				t.Errorf("leaf %q: job %d is on node %d", leaf, x.Job, x.Place)
			}
		}
	}
}

func TestDerivedPolicyOnAnotherBase(t *testing.T) {
	t.Cleanup(func() { registry = Builtin() })
	holds := derive("gang", keepTwoNodes)
	child := Declaration{Name: "child", Base: "derived", Configure: func(Settings, *Options) {}}
	needsTopology := Declaration{Name: "tas", Base: "gang-topology", Configure: func(_ Settings, o *Options) { o.Kueue.Topology.Leaf = "" }}
	for _, d := range []Declaration{*holds, child, needsTopology, *rebuilt(&gang, func(*sim.Policy) {})} {
		if err := Register(d); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"derived@per-pod", "derived@child", "tas@gang", "rebuilt@gang-topology", "gang@per-pod", "none@gang"} {
		if _, ok := Lookup(name); ok {
			t.Errorf("%s exists", name)
		}
	}

	cfg := steady(t, 64, 100, 150, nil)
	want := engine(t, derive("gang-topology", keepTwoNodes), cfg, nil).Run().Digest
	for _, name := range []string{"derived@gang-topology", "child@gang-topology"} {
		d, ok := Lookup(name)
		if !ok || d.Name != name || engine(t, d, cfg, nil).Run().Digest != want {
			t.Errorf("%s is missing, or has another digest", name)
		}
	}
}
