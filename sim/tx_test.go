package sim_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// hosts makes a cluster of hosts n0, n1 ... with the given GPUs.
func hosts(gpus ...int64) *topology.Cluster {
	var nodes []topology.Node
	for i, g := range gpus {
		nodes = append(nodes, topology.Node{Name: fmt.Sprint("n", i), GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(g)})
	}
	c, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		panic(err)
	}
	return c
}

// gang is a job of pods with some GPUs each, submitted at 0.
func gang(id string, pods int32, gpus, work int64) workloads.Job {
	return workloads.Job{ID: id, Duration: work * sec, PodSets: []workloads.PodSet{{Count: pods,
		Request: topology.Resources{gpus * 1000, gpus * 12000, gpus * 96 * topology.GiB, 0}}}}
}

// script is a policy that admits every job at once and runs timed steps in its Binder.
type script struct {
	reason  sim.Reason // the answer of the Binder's Why
	steps   []step
	charge  bool // admit against quota
	waiting []int32
	seen    []sim.Signal // by the Binder
}

type step struct {
	at int64 // s
	do func(tx *sim.Tx)
}

func (s *script) then(at int64, do func(tx *sim.Tx)) *script {
	s.steps = append(s.steps, step{at, do})
	return s
}

func (s *script) policy() sim.Policy {
	return sim.Policy{Name: "script", Admitter: (*scriptAdmitter)(s), Binder: (*scriptBinder)(s)}
}

type scriptAdmitter script

func (a *scriptAdmitter) Reset(sim.View) {}
func (a *scriptAdmitter) Signals(batch []sim.Signal) {
	for _, s := range batch {
		if s.Kind == sim.JobQueued {
			a.waiting = append(a.waiting, s.Job)
		}
	}
}

func (a *scriptAdmitter) Cycle(tx *sim.Tx) bool {
	if len(a.waiting) == 0 {
		return false
	}
	if a.charge {
		tx.Admit(a.waiting[0])
	} else {
		tx.AdmitFree(a.waiting[0])
	}
	tx.Commit()
	a.waiting = a.waiting[1:]
	return true
}

func (a *scriptAdmitter) NextWake() int64                { return sim.Never }
func (a *scriptAdmitter) Why(sim.View, int32) sim.Reason { return sim.ReasonLatency }
func (a *scriptAdmitter) CanEver(sim.View, int32) bool   { return true }

type scriptBinder script

func (b *scriptBinder) Reset(sim.View)             {}
func (b *scriptBinder) Signals(batch []sim.Signal) { b.seen = append(b.seen, batch...) }
func (b *scriptBinder) Undecided() bool            { return false }
func (b *scriptBinder) Cycle(tx *sim.Tx) bool {
	if len(b.steps) == 0 || b.steps[0].at*sec > tx.Now() {
		return false
	}
	do := b.steps[0].do
	b.steps = b.steps[1:]
	do(tx)
	return true
}

func (b *scriptBinder) NextWake() int64 {
	if len(b.steps) == 0 {
		return sim.Never
	}
	return b.steps[0].at * sec
}

func (b *scriptBinder) Why(v sim.View, j int32) sim.Reason {
	if r := b.reason; r != sim.ReasonNone {
		return r
	}
	return sim.ReasonShape
}

// scriptRun is the result of a script.
type scriptRun struct {
	cfg   sim.Config
	trace sim.Transitions
	r     *sim.Result
}

// runScript runs a script until 100 s.
func runScript(t *testing.T, cfg sim.Config, s *script) *scriptRun {
	t.Helper()
	if cfg.Queues == nil {
		cfg.Queues = []quota.Queue{{Name: "default", Nominal: quota.Amounts{1 << 40}, Covers: [4]bool{true}}}
	}
	if cfg.Until == 0 {
		cfg.Until = 100 * sec
	}
	st := &scriptRun{cfg: cfg}
	e, err := sim.New(&st.cfg, s.policy(), &st.trace)
	if err != nil {
		t.Fatal(err)
	}
	st.r = e.Run()
	if len(s.steps) > 0 {
		t.Fatalf("%d steps of the script were not run", len(s.steps))
	}
	return st
}

// wantLedger compares the accounts of the first GPU model, in GPU-seconds.
func (st *scriptRun) wantLedger(t *testing.T, want map[ledger.Account]string) {
	t.Helper()
	got := map[ledger.Account]string{}
	for a := range ledger.NumAccounts {
		if sum := st.r.Books.Sum(0, a); !sum.IsZero() {
			got[a] = gpuSeconds(sum)
		}
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("ledger (-want +got):\n%s", d)
	}
}

// wantTrace compares the timeline, from the first bind on.
func (st *scriptRun) wantTrace(t *testing.T, want ...string) {
	t.Helper()
	s := &testEnv{cfg: st.cfg, trace: st.trace}
	var got []string
	for l := range strings.SplitSeq(strings.TrimSpace(s.timeline()), "\n") {
		at, what, _ := strings.Cut(l, " ")
		got = append(got, at+" "+strings.TrimSpace(what))
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("timeline (-want +got):\n%s", d)
	}
}

func same[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s is %v, want %v", what, got, want)
	}
}

func freeGPUs(tx *sim.Tx, node int32) int64 { return tx.Free(sim.Physical)[node][topology.GPU] }

func TestAssumeRollbackCommit(t *testing.T) {
	s := new(script).then(0, func(tx *sim.Tx) {
		outer := tx.Savepoint()
		tx.Assume(0, 0)
		same(t, "an assumed pod", tx.PodState(0), sim.PodAssumed)
		same(t, "its node", tx.NodeOf(0), 0)
		inner := tx.Savepoint()
		tx.Assume(1, 1)
		same(t, "free on n1", freeGPUs(tx, 1), 2000)
		tx.Rollback(inner)
		same(t, "free on n1 after the rollback", freeGPUs(tx, 1), 4000)
		same(t, "the pod rolled back", tx.PodState(1), sim.PodPending)
		same(t, "the pod before it", tx.PodState(0), sim.PodAssumed)
		tx.Rollback(outer)
		same(t, "free on n0 after the outer rollback", freeGPUs(tx, 0), 4000)
		tx.Assume(0, 1)
		tx.Assume(1, 1)
		tx.Commit()
		same(t, "free on n1 after the commit", freeGPUs(tx, 1), 0)
		same(t, "unallocated GPUs", tx.FreeGPUs(0), 4000)
	})
	st := runScript(t, sim.Config{Cluster: hosts(4, 4), Jobs: []workloads.Job{gang("A", 2, 2, 10)}}, s)
	st.wantTrace(t, "0s submit A; admit A; bind+ready A.0-1@n1; barrier A(2)", "10s finish A")
	st.wantLedger(t, map[ledger.Account]string{ledger.Useful: "40", ledger.NoDemand: "760"})
}

// A hold reserves a node for a pod until Bind, Release or expiry. Held GPUs count as reserved.
func TestHold(t *testing.T) {
	s := new(script)
	s.then(0, func(tx *sim.Tx) {
		for p := range int32(3) {
			tx.Assume(p, 0)
			tx.HoldUntil(p, 20*sec)
		}
		tx.Commit()
		same(t, "a held pod", tx.PodState(0), sim.PodAssumed)
		same(t, "free on n0", freeGPUs(tx, 0), 1000)
		same(t, "unallocated GPUs", tx.FreeGPUs(0), 4000)
	}).then(5, func(tx *sim.Tx) { tx.Bind(0) }).then(10, func(tx *sim.Tx) {
		tx.Release(1)
		same(t, "a released pod", tx.PodState(1), sim.PodPending)
		same(t, "free on n0", freeGPUs(tx, 0), 2000)
	}).then(20, func(tx *sim.Tx) {
		same(t, "a pod whose hold ran out", tx.PodState(2), sim.PodPending)
		same(t, "free on n0", freeGPUs(tx, 0), 3000)
		tx.Assume(1, 0)
		tx.Assume(2, 0)
		tx.Commit()
	})
	st := runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 3, 1, 10)}}, s)
	st.wantTrace(t, "0s submit A; admit A", "5s bind+ready A.0@n0", "20s bind+ready A.1-2@n0; barrier A(3)", "30s finish A")
	var ended []int32
	for i, x := range s.seen {
		if x.Kind == sim.HoldEnded {
			ended = append(ended, x.Pod)
			if next := s.seen[i+1]; next.Kind != sim.NodeFreed || next.Place != 0 {
				t.Errorf("after the hold of pod %d: signal %v", x.Pod, next)
			}
		}
	}
	if d := cmp.Diff([]int32{1, 2}, ended); d != "" {
		t.Errorf("holds that ended:\n%s", d)
	}
	// Held by the policy: 3 x 5 s, 2 x 5 s, 1 x 10 s. A.0 alone behind the barrier: 15 s.
	for _, a := range []struct {
		account ledger.Account
		want    string
	}{{ledger.BlockedReserved, "35"}, {ledger.Held, "15"}, {ledger.Useful, "30"}} {
		same(t, a.account.String(), gpuSeconds(st.r.Books.Sum(0, a.account)), a.want)
	}
}

// Eviction releases a job's holds and signals the freed node to the Binder.
func TestEvictionEndsHolds(t *testing.T) {
	s := new(script)
	s.then(0, func(tx *sim.Tx) {
		tx.Assume(0, 0)
		tx.HoldUntil(0, sim.Never)
		tx.Commit()
	}).then(5, func(tx *sim.Tx) {
		s.seen = nil
		tx.Evict(0, sim.CausePreempted)
		tx.Commit()
		same(t, "free on n0", freeGPUs(tx, 0), 4000)
	}).then(6, func(tx *sim.Tx) {})
	runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 1, 4, 10)}}, s)
	if !slices.ContainsFunc(s.seen, func(x sim.Signal) bool { return x.Kind == sim.NodeFreed && x.Place == 0 }) {
		t.Errorf("no signal says that n0 was freed: %v", s.seen)
	}
}

func TestNominate(t *testing.T) {
	s := new(script).then(0, func(tx *sim.Tx) {
		tx.Nominate(0, 1)
		same(t, "nominated on n1", tx.Nominated(1)[topology.GPU], 2000)
		same(t, "free on n1", freeGPUs(tx, 1), 4000)
		tx.Nominate(1, 1)
		same(t, "nominated on n1 to both", tx.Nominated(1)[topology.GPU], 4000)
		tx.Nominate(0, 0)
		same(t, "nominated on n1 after renomination", tx.Nominated(1)[topology.GPU], 2000)
		same(t, "nominated on n0", tx.Nominated(0)[topology.GPU], 2000)
		tx.Nominate(0, -1)
		tx.Nominate(1, -1)
		same(t, "nominated on n0 in the end", tx.Nominated(0), topology.Resources{})
		same(t, "nominated on n1 in the end", tx.Nominated(1), topology.Resources{})
	})
	runScript(t, sim.Config{Cluster: hosts(4, 4), Jobs: []workloads.Job{gang("A", 2, 2, 10)}}, s)
}

// A nomination ends when its pod is bound or deleted.
func TestNominationsEnd(t *testing.T) {
	s := new(script).then(0, func(tx *sim.Tx) {
		tx.Nominate(0, 0)
		tx.Nominate(1, 1)
		tx.Assume(0, 0)
		tx.Commit()
		same(t, "nominated on n0 to a pod that is bound there", tx.Nominated(0), topology.Resources{})
	}).then(5, func(tx *sim.Tx) {
		tx.Evict(0, sim.CausePreempted)
		tx.Commit()
		same(t, "nominated on n1 to a pod that is gone", tx.Nominated(1), topology.Resources{})
	})
	runScript(t, sim.Config{Cluster: hosts(4, 4), Jobs: []workloads.Job{gang("A", 2, 2, 10)}}, s)
}

// releasing is a scenario in which A is evicted at 10 s and terminates until 40 s on n0,
// beside B, which ends at 20 s. C and D want two GPUs each, and n1 has two.
func releasing() sim.Config {
	cfg := sim.Config{Cluster: hosts(4, 2), Jobs: []workloads.Job{gang("A", 1, 2, 50), gang("B", 1, 2, 20), gang("C", 1, 2, 10), gang("D", 1, 2, 10)}}
	cfg.Timing = sim.Instant
	cfg.Timing.Termination = 30 * sec
	return cfg
}

// A running job is expected to end when its work is done, through its checkpoints, or at its
// time limit.
func TestExpectedEnd(t *testing.T) {
	cfg := sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 1, 1, 50), gang("B", 1, 1, 50), gang("C", 1, 1, 50)}}
	cfg.Jobs[1].TimeLimit = 20 * sec
	s := new(script).then(0, func(tx *sim.Tx) {
		same(t, "the end of a job that does not run", tx.ExpectedEnd(0), sim.Never)
		tx.Assume(0, 0)
		tx.Assume(1, 0)
		tx.Commit()
	}).then(5, func(tx *sim.Tx) {
		same(t, "the end of A", seconds(tx.ExpectedEnd(0)), "50s")
		same(t, "the end of B, by its limit", seconds(tx.ExpectedEnd(1)), "20s")
		same(t, "the end of C", tx.ExpectedEnd(2), sim.Never)
	})
	runScript(t, cfg, s)
}

// A reservation allocates nothing, but the ledger attributes the free GPUs it covers to it: three
// of n0's four from 10 to 30 s and from 40 to 45 s. The pending pod claims the rest.
func TestReserve(t *testing.T) {
	nothing := func(*sim.Tx) {}
	s := new(script)
	s.then(0, func(tx *sim.Tx) {
		tx.Reserve(sim.Interval{Job: 0, Node: 0, Pods: 3, Set: 0, From: 10 * sec, To: 30 * sec})
		tx.Reserve(sim.Interval{Job: 0, Node: 0, Pods: 3, Set: 0, From: 40 * sec, To: 90 * sec})
		same(t, "intervals", len(tx.Reservations()), 2)
		same(t, "free on n0", freeGPUs(tx, 0), 4000)
		s.reason = sim.ReasonTopology
	}).then(10, nothing).then(30, nothing).then(40, func(tx *sim.Tx) {
		s.reason = sim.ReasonPreemption
	}).then(45, func(tx *sim.Tx) {
		tx.Unreserve(0)
		same(t, "intervals left", len(tx.Reservations()), 0)
	})
	st := runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 4, 1, 10)}, Until: 50 * sec}, s)
	st.wantLedger(t, map[ledger.Account]string{
		ledger.BlockedReserved:   "75",  // 3 x (20 + 5)
		ledger.BlockedTopology:   "100", // 4 x (10 + 10) + 1 x 20
		ledger.BlockedPreemption: "25",  // 1 x 5 + 4 x 5
	})
}

// A reservation covers only what is free.
func TestReserveCoversOnlyFreeGPUs(t *testing.T) {
	s := new(script).then(0, func(tx *sim.Tx) {
		tx.Assume(0, 0)
		tx.Commit()
		tx.Reserve(sim.Interval{Job: 0, Node: 0, Pods: 1, Set: 0, From: 0, To: 50 * sec})
	}).then(50, func(*sim.Tx) {})
	st := runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 1, 3, 10)}, Until: 50 * sec}, s)
	st.wantLedger(t, map[ledger.Account]string{ledger.Useful: "30", ledger.BlockedReserved: "130", ledger.NoDemand: "40"})
}

// An eviction frees nodes and quota only in the view until Commit, which binds the assumed pods.
func TestEvictWhatIf(t *testing.T) {
	s := &script{charge: true}
	var before sim.View
	s.then(0, func(tx *sim.Tx) {
		tx.Assume(0, 0)
		tx.Commit()
		before = tx.View
	}).then(5, func(tx *sim.Tx) {
		mark := tx.Savepoint()
		tx.Evict(0, sim.CausePreempted)
		same(t, "free on n0, if", freeGPUs(tx, 0), 4000)
		same(t, "quota used, if", tx.Quota().Used(0)[topology.GPU], 4000)
		same(t, "the victim, if", tx.State(0), sim.Admitted)
		tx.Rollback(mark)
		same(t, "free on n0", freeGPUs(tx, 0), 0)
		same(t, "quota used", tx.Quota().Used(0)[topology.GPU], 8000)
		tx.Evict(0, sim.CausePreempted)
		tx.Assume(1, 0)
		tx.Commit()
		same(t, "the victim", tx.State(0), sim.Backoff)
		same(t, "the winner", before.PodState(1), sim.PodReady)
	})
	st := runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 1, 4, 50), gang("B", 1, 4, 10)}}, s)
	st.wantTrace(t, "0s submit A B; admit A B; bind+ready A.0@n0; barrier A(1)",
		"5s evict A; bind+ready B.0@n0; barrier B(1); requeue A; admit A", "15s finish B")
	same(t, "preemptions", st.r.Jobs[0].Evictions[sim.CausePreempted], 1)
	same(t, "requeues", st.r.Jobs[0].Requeues, 1)
}

// Evictions at time 0 count towards a livelock.
func TestLivelockFromZero(t *testing.T) {
	evict := func(tx *sim.Tx) {
		tx.Evict(0, sim.CausePreempted)
		tx.Commit()
	}
	st := runScript(t, sim.Config{Cluster: hosts(4), Jobs: []workloads.Job{gang("A", 1, 4, 50)}}, new(script).then(0, evict).then(10, evict).then(20, evict))
	if len(st.r.Findings) != 1 || st.r.Findings[0].Kind != sim.Livelock || st.r.Findings[0].Time != 20*sec {
		t.Errorf("findings %v, want a livelock at 20 s", st.r.Findings)
	}
}

// wantInvariantError runs a script that must violate an invariant.
func wantInvariantError(t *testing.T, cfg sim.Config, s *script) (what string) {
	t.Helper()
	defer func() {
		b, ok := recover().(*sim.InvariantError)
		if !ok {
			t.Error("no invariant was broken")
			return
		}
		what = b.Error()
		if b.Policy != "script" || b.Seed != 7 {
			t.Errorf("the error lacks the policy or seed: %+v", b)
		}
	}()
	cfg.Seed = 7
	runScript(t, cfg, s)
	return ""
}

// Misuse of a transaction is reported at the offending call.
func TestMisuseIsCaught(t *testing.T) {
	cases := []struct {
		name string
		do   func(tx *sim.Tx)
	}{
		{"a cycle that leaves verbs open", func(tx *sim.Tx) { tx.Assume(0, 0) }},
		{"more on a node than it has", func(tx *sim.Tx) { tx.Assume(0, 0); tx.Assume(1, 0) }},
		{"a node that is down", func(tx *sim.Tx) { tx.Assume(0, 1) }},
		{"a pod twice", func(tx *sim.Tx) { tx.Assume(0, 0); tx.Commit(); tx.Assume(0, 0) }},
		{"admitting an admitted job", func(tx *sim.Tx) { tx.Admit(0) }},
		{"admitting it for free", func(tx *sim.Tx) { tx.AdmitFree(0) }},
		{"evicting a job that has ended", func(tx *sim.Tx) {
			tx.Assume(2, 0)
			tx.Commit()
			tx.Evict(1, sim.CausePreempted)
			tx.Commit()
			tx.Evict(1, sim.CausePreempted)
		}},
		{"holding a pod that has no node", func(tx *sim.Tx) { tx.HoldUntil(0, sec) }},
		{"binding a pod that is not held", func(tx *sim.Tx) { tx.Bind(0) }},
		{"releasing a pod that is not held", func(tx *sim.Tx) { tx.Release(0) }},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			cfg := sim.Config{Cluster: hosts(5, 4, 1), Jobs: []workloads.Job{gang("A", 2, 3, 10), gang("B", 1, 1, 10)}, Actions: []sim.Action{{Node: 1}}}
			if what := wantInvariantError(t, cfg, new(script).then(0, c.do)); !strings.HasPrefix(what, "invariant broken: ") {
				t.Errorf("got %q", what)
			}
		})
	}
}

// The view frees a victim's node at once, but the pod stays for its grace period. Binding there
// would oversubscribe the node.
func TestBindingOnATerminatingVictimIsCaught(t *testing.T) {
	cfg := releasing()
	s := new(script).then(0, func(tx *sim.Tx) {
		tx.Assume(0, 0)
		tx.Assume(1, 0)
		tx.Commit()
	}).then(10, func(tx *sim.Tx) {
		tx.Evict(0, sim.CausePreempted)
		tx.Assume(2, 0)
		tx.Commit()
		t.Errorf("free on n0 is %d", freeGPUs(tx, 0))
	})
	wantInvariantError(t, cfg, s)
}

// An invalid scenario returns an error and does not panic.
func TestNewRejectsInvalidConfig(t *testing.T) {
	jobs := func(change func(j *workloads.Job)) []workloads.Job {
		j := gang("A", 1, 1, 10)
		change(&j)
		return []workloads.Job{j}
	}
	cases := []struct {
		want string
		jobs []workloads.Job
	}{
		{`job "A": queue "x" does not exist`, jobs(func(j *workloads.Job) { j.Queue = "x" })},
		{`job "A": node "x" does not exist`, jobs(func(j *workloads.Job) { j.PodSets[0].Node = "x" })},
	}
	for _, c := range cases {
		_, err := sim.New(&sim.Config{Cluster: hosts(1), Queues: []quota.Queue{{Name: "default"}}, Jobs: c.jobs}, new(script).policy(), nil)
		if err == nil || err.Error() != c.want {
			t.Errorf("got %v, want %s", err, c.want)
		}
	}
	var b error = &sim.InvariantError{What: "x"}
	if !errors.As(b, new(*sim.InvariantError)) {
		t.Error("a broken invariant is no error")
	}
}
