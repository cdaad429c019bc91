package kubescheduler

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Every node is full of pods of low priority, and then as many preemptors arrive at once.
func TestPreemptionWorkIsLinear(t *testing.T) {
	const nodes = 300
	var jobs []workloads.Job
	for i := range 2 * nodes {
		jobs = append(jobs, withPriority(job(fmt.Sprint("j", i), int64(i/nodes), 1, 8, 100), int32(i/nodes)))
	}
	policy := NewPolicy("per-pod", nil)
	e, err := sim.New(&sim.Config{Cluster: cluster(t, slices.Repeat([]int64{8}, nodes)...), Jobs: jobs,
		Queues: []quota.Queue{{Name: "default"}}, Timing: sim.Timing{Termination: 30 * sec}, Until: 20 * sec}, policy, nil)
	if err != nil {
		t.Fatal(err)
	}
	k, sums := policy.Binder.(*binder), 0
	k.fleet.Promised = func(node int32) topology.Resources {
		sums++
		return k.nominatedUsage(node)
	}
	e.Run()
	if k.victims.tried < nodes || k.victims.tried > 4*nodes || sums > 4*nodes {
		t.Errorf("%d preemptions took %d dry runs and %d sums of nominations", nodes, k.victims.tried, sums)
	}
}

// Preemptors of 50 priorities share the dry runs of a node.
func TestDryRunsDoNotGrowWithPriorities(t *testing.T) {
	const nodes = 200
	var jobs []workloads.Job
	for i := range nodes {
		jobs = append(jobs, job(fmt.Sprint("low", i), 0, 1, 8, 10_000))
	}
	for i := range 50 {
		jobs = append(jobs, withPriority(job(fmt.Sprint("high", i), int64(1+i), 1, 8, 10_000), int32(1+i)))
	}
	policy := NewPolicy("per-pod", nil)
	e, err := sim.New(&sim.Config{Cluster: cluster(t, slices.Repeat([]int64{8}, nodes)...), Jobs: jobs,
		Queues: []quota.Queue{{Name: "default"}}, Until: 100 * sec}, policy, nil)
	if err != nil {
		t.Fatal(err)
	}
	e.Run()
	if tried := policy.Binder.(*binder).victims.tried; tried < 50 || tried > 2*nodes {
		t.Errorf("50 preemptions on %d nodes took %d dry runs", nodes, tried)
	}
}

func TestWordsFromWrapsAround(t *testing.T) {
	members, set := []int32{0, 5, 63, 64, 70, 200}, make([]uint64, 4)
	for _, m := range members {
		setBit(set, m, true)
	}
	for i := range members {
		var got []int32
		for w, word := range wordsFrom(set, nthBit(set, i)) {
			for ; word != 0; word &= word - 1 {
				got = append(got, int32(64*w+bits.TrailingZeros64(word)))
			}
		}
		if want := slices.Concat(members[i:], members[:i]); !slices.Equal(got, want) {
			t.Errorf("from member %d: %v, want %v", i, got, want)
		}
	}
}

// uncached compares every victim search with one that starts from an empty cache, and the plane
// copies with the removal of every job of lower priority.
type uncached struct {
	*binder
	t     *testing.T
	plane sim.PlaneCopy
	found int
}

func (u *uncached) Cycle(tx *sim.Tx) bool {
	u.handleSignals(tx.View)
	if pod := u.head(tx.Now()); pod >= 0 {
		u.begin(tx.View, pod)
		got := u.bestVictims(tx.View, pod)
		kept := u.victims
		u.victims = newVictimCache(tx.View)
		if want := u.bestVictims(tx.View, pod); !reflect.DeepEqual(got, want) {
			u.t.Fatalf("pod %d: victims %+v, want %+v", pod, got, want)
		}
		u.compareDryRuns(tx.View, pod)
		if u.victims = kept; got != nil {
			u.found++
		}
		u.comparePlane(tx, pod)
	}
	return u.binder.Cycle(tx)
}

// compareDryRuns checks that the result which priorities share is that of the pod's own dry run.
func (u *uncached) compareDryRuns(v sim.View, pod int32) {
	r, priority := u.dryRunsOf(v, pod), u.priorityOf(pod)
	for node := range int32(len(r.thresholds)) {
		u.refresh(v, pod, r, int(node>>6))
		if !hasBit(r.resolvable, node) {
			continue
		}
		var got plugins.PreemptionCost
		if r.thresholds[node] < priority {
			got = u.preemptionCost(v, pod, node, priority, nil, r)
		}
		own, _ := u.selectVictimsOnNode(v, pod, node, priority, nil)
		if got != own.Cost() {
			u.t.Fatalf("pod %d on node %d: cost %+v, want %+v", pod, node, got, own.Cost())
		}
	}
}

func (u *uncached) comparePlane(tx *sim.Tx, pod int32) {
	want := slices.Clone(tx.Used(sim.Physical))
	for _, j := range tx.Active() {
		for p, end := tx.PodsOf(j); p < end; p++ {
			if n := tx.NodeOf(p); n >= 0 && u.priorityOf(p) < u.priorityOf(pod) {
				want[n] = want[n].Minus(*tx.PodRequest(tx.SetOf(p)))
			}
		}
	}
	tx.WithoutLowerPriority(u.priorityOf(pod), nil, &u.plane, func(tx *sim.Tx) {
		if got := tx.Used(sim.Physical); !slices.Equal(got, want) {
			u.t.Fatalf("pod %d: the copy uses %v, want %v", pod, got, want)
		}
	})
}

func TestVictimCachesFollowTheCluster(t *testing.T) {
	found := 0
	for seed := range uint64(8) {
		r := rand.New(rand.NewPCG(seed, 78))
		c := mixedCluster(t, r, 4+r.IntN(14))
		jobs := withSelectors(r, mixedJobs(r, c, 60, false))
		for j := range jobs {
			jobs[j].Priority, jobs[j].Startup = r.Int32N(4), sec*r.Int64N(3)
		}
		policy := NewPolicy("per-pod", nil)
		u := &uncached{binder: policy.Binder.(*binder), t: t}
		policy.Binder = u
		x := workloads.PodSelector{Match: []topology.Requirement{{Key: "app", Operator: topology.In, Values: []string{"x"}}}}
		budgets := []workloads.Budget{{Namespace: "a", Of: x, N: 2}}[:seed%2]
		e, err := sim.New(&sim.Config{Cluster: c, Jobs: jobs, Queues: []quota.Queue{{Name: "default"}}, Until: 3000 * sec,
			Timing: sim.Timing{Termination: 20 * sec}, Budgets: budgets}, policy, nil)
		if err != nil {
			t.Fatal(err)
		}
		e.Run()
		found += u.found
	}
	if found < 50 {
		t.Errorf("%d searches found victims: the test is too easy", found)
	}
}
