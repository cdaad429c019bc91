package sim_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// drawFailures adds random failures, spares and a calendar to a case.
func (s *randomCase) drawFailures(t *rapid.T) {
	c := s.cfg.Cluster
	rate := sim.FailureRate{Level: int32(rapid.IntRange(0, len(c.Levels)-1).Draw(t, "level")),
		Uptime: sim.Distribution{Mean: drawTime(t, "uptime", 100, 600)}, Repair: sim.Distribution{Mean: drawTime(t, "repair", 0, 60)}}
	rate.Crews = int32(rapid.IntRange(0, 2).Draw(t, "crews"))
	s.cfg.Failures = &sim.Failures{Rates: []sim.FailureRate{rate}}
	s.cfg.Prices = &sim.Prices{GPUHour: make([]float64, len(c.Models))}
	nodes := make([]int32, len(c.Nodes))
	for n := range nodes {
		nodes[n] = int32(n)
	}
	if len(nodes) > 1 && maybe(t, "spares", 40) {
		s.cfg.Spares = []sim.SparePool{{Nodes: nodes[1:], Spares: nodes[:1]}}
	}
	for range rapid.IntRange(0, 3).Draw(t, "entries") {
		s.cfg.Calendar = append(s.cfg.Calendar, s.drawEntry(t, nodes))
	}
	for j := range s.cfg.Jobs {
		if maybe(t, "backoff limit", 15) {
			s.cfg.Jobs[j].BackoffLimit = new(int32(1))
		}
	}
}

func (s *randomCase) drawEntry(t *rapid.T, nodes []int32) sim.CalendarEntry {
	kinds := []sim.ActionKind{sim.DoMaintain, sim.DoCordon, sim.DoAdd, sim.DoRetire, sim.DoReserve, sim.DoSetQuota}
	entry := sim.CalendarEntry{Do: rapid.SampledFrom(kinds).Draw(t, "do"), At: drawTime(t, "at", 0, 100), For: drawTime(t, "for", 0, 50),
		Every: rapid.SampledFrom([]int64{0, 200 * sec}).Draw(t, "every"), Ends: true,
		Nodes: nodes[rapid.IntRange(0, len(nodes)-1).Draw(t, "first node"):]}
	switch entry.Do {
	case sim.DoMaintain:
		entry.Drain = drawTime(t, "drain", 0, 50)
	case sim.DoRetire:
		entry.Ends = false
	case sim.DoReserve:
		entry.Owner.Queue = "q0"
	case sim.DoSetQuota:
		entry.Ends, entry.Nodes = false, nil
		entry.Quota = []quota.Item{{FR: quota.FR(topology.GPU), Amount: rapid.Int64Range(0, 32).Draw(t, "quota") * topology.Milli}}
	}
	return entry
}

// nodeWatch is a Recorder that checks each binding against the state of its node.
type nodeWatch struct {
	t       *rapid.T
	view    sim.View
	cfg     *sim.Config
	policy  string
	evicted int
}

// mayBindLate reports whether a pod can get its node long before it is bound, or be bound again in place.
func (w *nodeWatch) mayBindLate() bool {
	restarts := slices.ContainsFunc(w.cfg.Jobs, func(j workloads.Job) bool { return j.Restarts != nil })
	return restarts || w.policy == "coscheduling" || w.policy == "yunikorn"
}

func (w *nodeWatch) reservedAgainst(job, node int32) bool {
	return w.view.Queue(job) != 0 && slices.ContainsFunc(w.cfg.Calendar, func(c sim.CalendarEntry) bool {
		since := w.view.Now() - c.At
		if c.Every > 0 {
			since %= c.Every
		}
		return c.Do == sim.DoReserve && slices.Contains(c.Nodes, node) && 0 < since && since < c.For
	})
}

func (w *nodeWatch) Record(x sim.Transition) {
	if x.Kind == sim.Bind && w.view.Down(x.Place) {
		w.t.Fatalf("job %d binds to node %d, which is down", x.Job, x.Place)
	}
	if x.Kind == sim.Bind && !w.mayBindLate() && w.reservedAgainst(x.Job, x.Place) {
		w.t.Fatalf("job %d binds to node %d, which is reserved for another queue", x.Job, x.Place)
	}
	if x.Kind == sim.Evict && x.Why.String() == sim.CauseNode.String() {
		w.evicted++
	}
}

func (s *randomCase) simulateFailures(t *rapid.T) (*sim.Result, *nodeWatch) {
	w := &nodeWatch{t: t, cfg: &s.cfg, policy: s.policy}
	e, err := sim.New(&s.cfg, s.newPolicy(), w)
	if err != nil {
		t.Fatalf("%v", err)
	}
	e.MeasureUsage()
	w.view, _ = e.Inspect()
	for steps := 0; e.Step(); steps++ {
		if steps > 1_000_000 {
			t.Fatalf("no end after %d instants", steps)
		}
	}
	return e.Finish(), w
}

// Under random failures every run ends, repeats itself and balances its ledger, and no job is left
// without a verdict. Finish checks the sums of the ledger and of the window.
func TestDeterminismAndSoundnessUnderFailures(t *testing.T) {
	evictions := 0
	rapid.Check(t, func(t *rapid.T) {
		s := drawCase(t, options{})
		s.drawFailures(t)
		first, watch := s.simulateFailures(t)
		evictions += watch.evicted
		if second, _ := s.simulateFailures(t); first.Digest != second.Digest || first.End != second.End {
			t.Fatalf("the second run differs")
		}
		wantAccountsWithinCapacity(t, first)
		wantTenantsWithinWaste(t, first)
		if s.cfg.Until == 0 {
			wantVerdictsOnUnfinished(t, first)
		}
	})
	if evictions < 50 {
		t.Errorf("only %d pods and jobs were lost with their nodes", evictions)
	}
}

// wantAccountsWithinCapacity finds a negative rate, which would wrap around and still balance.
func wantAccountsWithinCapacity(t *rapid.T, r *sim.Result) {
	for m, milli := range r.Config.Cluster.GPUsByModel() {
		var capacity ledger.Uint128
		capacity.AddProduct(uint64(milli), uint64(r.End))
		for _, a := range ledger.Accounts() {
			var overTime ledger.Uint128
			for bucket := range r.Timeline.Buckets() {
				overTime.Add(r.Account(bucket, m, a))
			}
			if sum := r.Books.Sum(m, a); capacity.Less(sum) || sum != overTime || r.Books.Rate(m, a) < 0 {
				t.Fatalf("%s is %v, and %v over time, of %v", a, sum, overTime, capacity)
			}
		}
	}
}

// wantTenantsWithinWaste finds GPUs that count for a tenant although their node withholds them.
func wantTenantsWithinWaste(t *rapid.T, r *sim.Result) {
	for m, accounts := range r.Idle.Accounts {
		var wasted ledger.Uint128
		for _, sum := range accounts[:ledger.NoDemand] {
			wasted.Add(sum)
		}
		attributed := r.Idle.Allocated[m] // there is one tenant
		attributed.Add(r.Idle.Claimed[m])
		if wasted.Less(attributed) {
			t.Fatalf("the tenant has %v of the waste %v", attributed, wasted)
		}
	}
}

func wantVerdictsOnUnfinished(t *rapid.T, r *sim.Result) {
	named := map[int32]bool{}
	for _, f := range r.Findings {
		for _, j := range f.Jobs {
			named[j] = true
		}
	}
	for j, row := range r.Rows() {
		if row.State < sim.Finished && !named[int32(j)] {
			t.Fatalf("job %d ends in state %v without a verdict", j, row.State)
		}
	}
}
