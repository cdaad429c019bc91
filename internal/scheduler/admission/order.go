package admission

import (
	"cmp"
	"sort"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim/quota"
)

// fewEntries is the size up to which the order of a cycle is not worth remembering.
const fewEntries = 6

// inOrder processes every entry, in order.
func (k *Scheduler) inOrder() {
	switch {
	case k.Rules.FairSharing:
		k.tournament()
	case len(k.peers.lists) > 0:
		sortPresorted(k.entries, k.classical)
		k.peers.order = append(k.peers.order[:0], k.entries...)
		k.processWithPeers()
	default:
		sortPresorted(k.entries, k.classical)
		for _, e := range k.entries {
			k.process(e)
		}
	}
	if len(k.entries) > fewEntries {
		k.previous = k.previous[:0]
		for _, e := range k.done {
			k.previous = append(k.previous, e.Workload)
		}
	}
}

// presort puts the entries in the order of the last large cycle, and new heads at the end.
func (k *Scheduler) presort() {
	if len(k.entries) <= fewEntries {
		return
	}
	sorted := k.done[:0]
	for _, w := range k.previous {
		if wl := &k.Work[w]; wl.last.cycle == k.cycle && k.entries[wl.entry] != nil {
			sorted, k.entries[wl.entry] = append(sorted, k.entries[wl.entry]), nil
		}
	}
	for _, e := range k.entries {
		if e != nil {
			sorted = append(sorted, e)
		}
	}
	k.entries, k.done = sorted, k.entries[:0]
}

// sortPresorted is a stable sort that takes one comparison for each element that is in order.
func sortPresorted[T any](list []T, compare func(a, b T) int) {
	for i := 1; i < len(list); i++ {
		x := list[i]
		if compare(list[i-1], x) <= 0 {
			continue
		}
		at := i - 1
		if at > 0 && compare(list[at-1], x) > 0 {
			at = sort.Search(at-1, func(j int) bool { return compare(list[j], x) > 0 })
		}
		copy(list[at+1:], list[at:i])
		list[at] = x
	}
}

// classical orders entries by borrowing level, priority, timestamp and queue name.
func (k *Scheduler) classical(a, b *Entry) int {
	if c := cmp.Compare(a.Level, b.Level); c != 0 {
		return c
	}
	return k.byPriority(a.Workload, b.Workload)
}

func (k *Scheduler) byPriority(a, b int32) int {
	wa, wb := &k.Work[a], &k.Work[b]
	if wa.Priority != wb.Priority && !k.Rules.AgeFirst {
		return cmp.Compare(wb.Priority, wa.Priority)
	}
	if wa.Time != wb.Time {
		return cmp.Compare(wa.Time, wb.Time)
	}
	if wa.Queue != wb.Queue {
		return cmp.Compare(k.names[wa.Queue], k.names[wb.Queue])
	}
	return cmp.Compare(wa.Rank, wb.Rank)
}

// rankNames returns each queue's rank by name.
func rankNames(t *quota.Tree) []int32 {
	queues := lists.Order(t.Len(), func(q int) string { return t.Name(int32(q)) })
	ranks := make([]int32, t.Len())
	for i, q := range queues {
		ranks[q] = int32(i)
	}
	return ranks
}
