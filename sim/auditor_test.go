package sim_test

import (
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"slices"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// audit replays a run's transitions and faults on a simple, independent model of the cluster that
// has no queues, scores or policies. It checks that:
//
//   - the transitions are in time order and match the digest;
//   - jobs and pods follow their state machines, a pod binds at most once and to a healthy node,
//     and no node is oversubscribed;
//   - work starts only at a barrier and ends exactly when the work and its checkpoints are done;
//   - the ledger equals the replay to the nanosecond for starting, held, terminating and down, and
//     for useful, lost and checkpoint if no job changes size;
//   - the result's rows and findings agree with the transitions.
func audit(t tb, cfg *sim.Config, trace sim.Transitions, r *sim.Result, placeholders ...placeholderSpan) {
	t.Helper()
	a := newAuditor(t, cfg)
	a.byShare = r.Policy == "volcano" || r.Policy == "yunikorn"
	a.over = newOverTime(r.Timeline)
	for i := range trace {
		a.at = trace[i]
		a.advance(a.at.Time)
		a.replay(a.at)
	}
	a.advance(r.End)
	a.stopAll()
	a.countPlaceholders(placeholders)
	a.compareLedger(r)
	a.compareRows(r)
	a.compareTimeline(r)
	a.compareSpent(r)
	if d := digestOf(trace); d != r.Digest {
		t.Errorf("the digest is %016x, that of the transitions is %016x", uint64(r.Digest), uint64(d))
	}
}

func digestOf(trace sim.Transitions) sim.Digest {
	h := fnv.New64a()
	for _, x := range trace {
		for _, w := range []int64{x.Time, int64(x.Kind), int64(x.Job), int64(x.Rank), int64(x.Place), int64(x.Count)} {
			h.Write(binary.LittleEndian.AppendUint64(nil, uint64(w)))
		}
	}
	return sim.Digest(h.Sum64())
}

type auditor struct {
	tb
	cfg           *sim.Config
	now           int64
	at            sim.Transition // being replayed
	jobs          []auditedJob
	down          []bool
	cordon        []bool
	used          []topology.Resources // by bound and by terminating pods
	ending        []topology.Resources // by terminating pods
	gone          []departure
	faults        []sim.Action
	counts        [8][]ledger.Uint128 // milli-GPU x ns by auditedAccount and model
	split         bool                // useful, lost and checkpoint time are known separately
	events        int                 // verdicts
	over          *overTime
	byShare       bool // the policy also preempts without a higher priority
	grantsUnknown bool // the admitted GPU counts are unknown
}

// auditedAccount is a coarser account than the ledger's: running is useful, stalls, lost
// and checkpoint together.
type auditedAccount int

const (
	aStarting auditedAccount = iota
	aRunning
	aHeld
	aTerminating
	aDown
	aCheckpoint // part of aRunning, as are the next
	aUseful
	aLost
)

type departure struct {
	time    int64
	node    int32
	request topology.Resources
}

type auditedJob struct {
	state      string
	paused     bool // deactivated by a user
	pods       []auditedPod
	running    bool
	since      int64 // start of the running interval
	remaining  int64
	granted    int32
	completed  int32
	waved      int64 // when a wave last ended
	stretched  bool  // partially admitted
	reduced    bool  // the remaining work is unknown
	startedAt  int64 // first barrier of this admission
	useful     int64 // milli-GPU x ns; small enough in every scenario here
	lost       int64
	admit      int64
	start      int64
	finish     int64
	requeues   int32
	evicted    int32
	failed     int32
	deactivate int32
}

type auditedPod struct {
	set   int
	node  int32 // -1: none
	ready bool
}

func newAuditor(t tb, cfg *sim.Config) *auditor {
	a := &auditor{tb: t, cfg: cfg, jobs: make([]auditedJob, len(cfg.Jobs)), down: make([]bool, len(cfg.Cluster.Nodes)), cordon: make([]bool, len(cfg.Cluster.Nodes)),
		used: make([]topology.Resources, len(cfg.Cluster.Nodes)), ending: make([]topology.Resources, len(cfg.Cluster.Nodes)), split: cfg.Fabric == nil}
	for i := range a.counts {
		a.counts[i] = make([]ledger.Uint128, len(cfg.Cluster.Models))
	}
	for j := range a.jobs {
		a.jobs[j] = auditedJob{state: "future", waved: -1, remaining: cfg.Jobs[j].Duration, admit: -1, start: -1, finish: -1}
		for s, ps := range cfg.Jobs[j].PodSets {
			a.split = a.split && (ps.MinCount == 0 || ps.MinCount == ps.Count)
			for range ps.Count {
				a.jobs[j].pods = append(a.jobs[j].pods, auditedPod{set: s, node: -1})
			}
		}
	}
	a.faults = slices.Clone(cfg.Actions)
	slices.SortStableFunc(a.faults, func(x, y sim.Action) int {
		if byTime := compareTimes(x, y); byTime != 0 || x.Do == y.Do {
			return byTime
		}
		if x.Do == sim.DoUp {
			return -1
		}
		return 1
	})
	return a
}

func (a *auditor) failf(format string, args ...any) {
	a.Helper()
	a.Fatalf("%s %v of job %d, rank %d: %s", seconds(a.at.Time), a.at.Kind, a.at.Job, a.at.Rank, fmt.Sprintf(format, args...))
}

func (a *auditor) check(ok bool, format string, args ...any) {
	a.Helper()
	if !ok {
		a.failf(format, args...)
	}
}

// advance moves the clock to t through the departures of pods and the faults of nodes.
func (a *auditor) advance(t int64) {
	a.check(t >= a.now, "time runs backwards")
	for {
		next := t
		for _, g := range a.gone {
			next = min(next, g.time)
		}
		if len(a.faults) > 0 {
			next = min(next, a.faults[0].Time)
		}
		a.integrate(next)
		a.depart()
		for len(a.faults) > 0 && a.faults[0].Time <= a.now {
			a.fault(a.faults[0])
			a.faults = a.faults[1:]
		}
		if next == t {
			return
		}
	}
}

// fault applies a node failure, recovery, cordon or uncordon, or a job's reactivation.
func (a *auditor) fault(f sim.Action) {
	node := f.Node
	if node < 0 && f.Job >= 0 && f.Rank >= 0 {
		node = a.jobs[f.Job].pods[f.Rank].node
	}
	switch f.Do {
	case sim.DoDown, sim.DoUnreachable, sim.DoDelete:
		if node >= 0 && !a.down[node] {
			a.failNode(node)
		}
	case sim.DoUp:
		a.down[node] = false
	case sim.DoCordon, sim.DoUncordon:
		a.cordon[node] = f.Do == sim.DoCordon
	case sim.DoActivate:
		if j := &a.jobs[f.Job]; j.paused {
			j.paused, j.state = false, "backing off"
		}
	case sim.DoDeleteJob:
		a.jobs[f.Job].paused = false
	}
}

func (a *auditor) failNode(node int32) {
	for i := range a.gone {
		if a.gone[i].node == node {
			a.gone[i].time = a.now
		}
	}
	a.depart()
	a.down[node] = true
}

// hasAction reports whether an action targets a job or its pod at the current time.
func (a *auditor) hasAction(do sim.ActionKind, job, rank, node int32) bool {
	return slices.ContainsFunc(a.cfg.Actions, func(x sim.Action) bool {
		return x.Time == a.now && x.Do == do && x.Job == job && (rank < 0 || x.Rank == rank || x.Rank == workloads.AllPods && x.Node == node)
	})
}

func (a *auditor) depart() {
	kept := a.gone[:0]
	for _, g := range a.gone {
		if g.time > a.now {
			kept = append(kept, g)
			continue
		}
		a.used[g.node] = a.used[g.node].Minus(g.request)
		a.ending[g.node] = a.ending[g.node].Minus(g.request)
	}
	a.gone = kept
}

func (a *auditor) integrate(t int64) {
	from := a.now
	dt := uint64(t - a.now)
	a.now = t
	if dt == 0 {
		return
	}
	a.integrateQueues(from, t)
	for n := range a.down {
		if a.down[n] {
			a.count(aDown, int32(n), a.cfg.Cluster.Nodes[n].Allocatable[topology.GPU], dt)
		} else {
			a.count(aTerminating, int32(n), a.ending[n][topology.GPU], dt)
		}
	}
	for j := range a.jobs {
		for p := range a.jobs[j].pods {
			pod := &a.jobs[j].pods[p]
			if pod.node < 0 {
				continue
			}
			what := aHeld
			switch {
			case !pod.ready:
				what = aStarting
			case a.jobs[j].running:
				what = aRunning
			}
			a.count(what, pod.node, a.request(int32(j), pod)[topology.GPU], dt)
		}
	}
}

func (a *auditor) count(what auditedAccount, node int32, milli int64, dt uint64) {
	if m := a.cfg.Cluster.Nodes[node].Model; m >= 0 && milli > 0 {
		a.counts[what][m].AddProduct(uint64(milli), dt)
		a.addToTimeline(what, node, milli, a.now-int64(dt), a.now)
	}
}

// addToTimeline adds a node's GPU time to the buckets but not to the totals.
func (a *auditor) addToTimeline(what auditedAccount, node int32, milli, from, until int64) {
	if m := a.cfg.Cluster.Nodes[node].Model; m >= 0 && milli > 0 {
		spread(a.over, a.over.accounts, accountKey{what, m}, from, until, milli)
	}
}

func (a *auditor) request(j int32, pod *auditedPod) topology.Resources {
	r := a.cfg.Jobs[j].PodSets[pod.set].Request
	r[topology.Pods] = 1
	return r
}

func (a *auditor) compareLedger(r *sim.Result) {
	a.Helper()
	var useful, lost ledger.Uint128
	for j := range a.jobs {
		useful.AddProduct(uint64(a.jobs[j].useful), 1)
		lost.AddProduct(uint64(a.jobs[j].lost), 1)
	}
	var booksUseful, booksLost ledger.Uint128
	for m := range a.cfg.Cluster.Models {
		sum := func(accounts ...ledger.Account) (u ledger.Uint128) {
			for _, x := range accounts {
				u.Add(r.Books.Sum(m, x))
			}
			return u
		}
		if r.Loop.SkippedNanos == 0 { // no transition shows the pods of skipped rounds
			a.equal(m, "starting", sum(ledger.Starting), a.counts[aStarting][m])
		}
		a.equal(m, "held", sum(ledger.Held), a.counts[aHeld][m])
		a.equal(m, "terminating", sum(ledger.Terminating), a.counts[aTerminating][m])
		a.equal(m, "down", sum(ledger.Down), a.counts[aDown][m])
		a.equal(m, "running", sum(ledger.Useful, ledger.StallLocality, ledger.StallContention, ledger.Lost, ledger.Checkpoint), a.counts[aRunning][m])
		if a.split {
			a.equal(m, "checkpoint", sum(ledger.Checkpoint), a.counts[aCheckpoint][m])
		}
		booksUseful.Add(sum(ledger.Useful))
		booksLost.Add(sum(ledger.Lost))
	}
	if a.split {
		a.equal(-1, "useful", booksUseful, useful)
		a.equal(-1, "lost", booksLost, lost)
	}
}

func (a *auditor) equal(model int, what string, got, want ledger.Uint128) {
	a.Helper()
	if got != want {
		a.Errorf("model %d: %s is %s GPU-s in the ledger, %s in the replay", model, what, gpuSeconds(got), gpuSeconds(want))
	}
}

func (a *auditor) compareRows(r *sim.Result) {
	a.Helper()
	if a.events > len(r.Findings) {
		a.Errorf("%d verdicts among the transitions, %d findings", a.events, len(r.Findings))
	}
	for _, f := range r.Findings[min(a.events, len(r.Findings)):] { // storms, and jobs that are stalled at the end
		for _, j := range f.Jobs {
			s := r.Jobs[j].State
			waits := s == sim.Queued || s == sim.Admitted || s == sim.Backoff
			if f.Kind == sim.NeverFits || f.Kind != sim.Livelock && !waits {
				a.Errorf("the finding %+v has no transition, and job %d is in state %v", f, j, s)
			}
		}
	}
	states := map[sim.JobState]string{sim.Future: "future", sim.Queued: "queued", sim.Backoff: "backing off", sim.Admitted: "admitted",
		sim.Finished: "finished", sim.Failed: "failed", sim.Deactivated: "deactivated"}
	for i, row := range r.Jobs {
		j := &a.jobs[i]
		var evictions int32
		for _, n := range row.Evictions {
			evictions += n // including deactivations
		}
		got := []any{states[row.State], row.FirstAdmit, row.FirstStart, row.Finish, row.Requeues, evictions}
		want := []any{j.state, j.admit, j.start, j.finish, j.requeues, j.evicted + j.failed + j.deactivate}
		if d := cmp.Diff(want, got); d != "" {
			a.Errorf("job %d: state, admission, start, finish, requeues, evictions differ from the replay:\n%s", i, d)
		}
	}
}
