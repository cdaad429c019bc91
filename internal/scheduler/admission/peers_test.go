package admission

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scheduler/classkey"
	"github.com/gangplan/gangplan/sim/quota"
)

// randomPeers draws a cohort tree with three kinds of queue, and returns their heads. Queues of a kind have
// the same quotas, usage and head, but their admitted workloads differ in priority and age.
func randomPeers(seed uint64) (k *Scheduler, heads []int32) {
	r := rand.New(rand.NewPCG(seed, 13))
	const kinds, perKind = 3, 4
	flavors := 1 + r.IntN(2)
	var queues []quota.Queue
	var cohorts []quota.Cohort
	for kind := range kinds {
		q := quota.Queue{Cohort: "c", Weight: randomWeight(r), Groups: []quota.Group{randomGroup(r, 0, flavors, []int{0, 1}, true)}}
		if nested := seed%3 == 0; nested {
			q.Cohort = fmt.Sprint("c", kind)
			cohorts = append(cohorts, quota.Cohort{Name: q.Cohort, Parent: "c"})
		}
		q.Preemption.Reclaim = []quota.Policy{quota.Never, quota.LowerPriority, quota.Any, quota.Any}[r.IntN(4)]
		q.Fungibility.PreemptStops = r.IntN(2) == 0
		for range perKind {
			q.Name = fmt.Sprint("q", len(queues))
			queues = append(queues, q)
		}
	}
	rules, _ := Version([]string{"v0.19.0", "v0.20.0", "v0.21.2"}[r.IntN(3)])
	rules.FairSharing = r.IntN(2) == 0
	k = New(rules, quota.NewTree(queues, cohorts), nil)
	put := func(wl Workload) int32 {
		w := int32(len(k.Work))
		wl.Rank, wl.Time = int64(w), r.Int64N(9)
		k.Put(w, &wl)
		return w
	}
	for kind := range int32(kinds) {
		for range r.IntN(4) {
			flavor, resource := r.Int32N(int32(flavors)), r.IntN(2)
			usage := []quota.Item{{FR: quota.Of(flavor, resource), Amount: 1 + r.Int64N(7)}}
			for q := kind * perKind; q < (kind+1)*perKind; q++ {
				k.Hold(put(Workload{Queue: q, Priority: r.Int32N(3)}), r.Int64N(5), usage)
				k.Tree.UseAll(q, usage)
			}
		}
		head := Workload{Priority: r.Int32N(3), Sets: []PodSet{{Count: 1, Request: quota.Amounts{1 + r.Int64N(5), r.Int64N(4)}}}}
		for head.Queue = kind * perKind; head.Queue < (kind+1)*perKind; head.Queue++ {
			heads = append(heads, put(head))
		}
	}
	return k, heads
}

// cycleWithPeers runs a cycle in which heads with equal keys are peers. It returns the entry that
// decides each head, and the number of heads without one of their own.
func cycleWithPeers(k *Scheduler, heads []int32) (decidedBy map[int32]*Entry, followers int) {
	slices.SortFunc(heads, k.ComparePeers)
	var alone []int32
	byKey, keyOf := map[string][]int32{}, map[int32]string{}
	for _, w := range heads {
		var key classkey.Key
		ok := k.AddPeerKey(&key, w)
		if !ok {
			alone = append(alone, w)
			continue
		}
		keyOf[w] = string(key)
		byKey[keyOf[w]] = append(byKey[keyOf[w]], w)
	}
	for _, w := range heads {
		if list := byKey[keyOf[w]]; len(list) > 0 && list[0] == w {
			k.AddPeers(list)
		}
	}
	decidedBy = map[int32]*Entry{}
	for _, e := range k.Cycle(alone) {
		decidedBy[e.Workload] = e
		list := byKey[keyOf[e.Workload]]
		next := slices.Index(list, e.Workload) + 1
		for _, w := range list[next : next+k.Followers(e.Workload)] {
			decidedBy[w] = e
			followers++
		}
	}
	return decidedBy, followers
}

func TestPeersGetTheOutcomesOfSingleHeads(t *testing.T) {
	followers := 0
	// Rare cases: overlapping targets are recomputed, and a peer's victim frees local quota.
	seeds := []uint64{6722, 15848}
	for seed := range uint64(1000) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		single, heads := randomPeers(seed)
		wanted := single.Cycle(heads)
		k, _ := randomPeers(seed)
		decidedBy, n := cycleWithPeers(k, heads)
		followers += n
		for _, want := range wanted {
			w, got := want.Workload, decidedBy[want.Workload]
			sameOutcome := got.Status == want.Status && got.Requeue == want.Requeue && got.Skipped == want.Skipped
			if !sameOutcome || got.Mode != want.Mode || !sameTargets(got.Targets, want.Targets) || k.Pending(w) != single.Pending(w) {
				t.Fatalf("seed %d, head %d: %+v, want %+v", seed, w, got, want)
			}
		}
	}
	if followers < 1000 {
		t.Errorf("%d heads had no entry: too few to prove anything", followers)
	}
}
