package kueue

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim"
)

// Under QueueOrder, the hook's priority and key take two of the three fields of an order.Key. Equal keys must keep
// their order by QueueTime and Serial, so the third is a label that rises with both. A new job gets a label between
// those of its neighbours in age. If there is none, all waiting jobs get new ones.

// labelGap is the distance between new labels. It can be halved 30 times.
const labelGap = 1 << 30

// age is the label of a workload. It stays in admitter.ages after the workload has left, until the next relabelling.
type age struct {
	time, serial int64
	label        int64
	w            int32
}

func compareAges(a, b age) int {
	return cmp.Or(cmp.Compare(a.time, b.time), cmp.Compare(a.serial, b.serial))
}

// orderedKey returns the key under QueueOrder of a workload that is about to wait.
func (k *admitter) orderedKey(v sim.View, w int32) order.Key {
	j := k.work[w].job
	priority, key := k.hooks.queueOrder(v, j)
	return order.Key{Priority: priority, Time: key, Seq: k.labelOf(age{time: v.QueueTime(j), serial: v.Serial(j), w: w})}
}

func (k *admitter) labelOf(own age) int64 {
	const fewAges = 64
	if len(k.ages) > 2*len(k.work)+fewAges {
		k.relabel()
	}
	label, hasRoom := k.insertAge(own)
	if !hasRoom {
		k.relabel()
		label, _ = k.insertAge(own)
	}
	return label
}

// insertAge returns false if the neighbours have consecutive labels.
func (k *admitter) insertAge(own age) (label int64, hasRoom bool) {
	at, isKnown := slices.BinarySearchFunc(k.ages, own, compareAges)
	switch {
	case isKnown: // it returns after a preemption or a hold
		k.ages[at].w = own.w
		return k.ages[at].label, true
	case len(k.ages) == 0:
	case at == 0:
		own.label = k.ages[0].label - labelGap
	case at == len(k.ages):
		own.label = k.ages[at-1].label + labelGap
	case k.ages[at].label-k.ages[at-1].label < 2:
		return 0, false
	default:
		own.label = k.ages[at-1].label + (k.ages[at].label-k.ages[at-1].label)/2
	}
	k.ages = slices.Insert(k.ages, at, own)
	return own.label, true
}

// relabel spaces the labels of the waiting workloads evenly, and drops the others. No order changes.
func (k *admitter) relabel() {
	k.ages = slices.DeleteFunc(k.ages, func(a age) bool { return !k.waits(a.w) || k.pending.Key(a.w).Seq != a.label })

	// All leave their lists before any returns, because old and new labels cannot be compared.
	keys := make([]order.Key, len(k.ages))
	for i, a := range k.ages {
		keys[i] = k.pending.Key(a.w)
		k.queueOf(a.w).waiting.remove(a.w, k.work[a.w].list)
	}
	for i := range k.ages {
		a := &k.ages[i]
		a.label = int64(i) * labelGap
		keys[i].Seq = a.label
		k.queueOf(a.w).waiting.push(a.w, k.work[a.w].list, keys[i])
	}
}

// overtakesOlder reports whether a head goes before an older job of its equivalence class.
func (k *admitter) overtakesOlder(q *clusterQueue, head int32) bool {
	first, label := q.firstClass(&k.work[head]), k.pending.Key(head).Seq
	for class := first; class < first+2*q.slots; class++ {
		list := &q.waiting.classes[class]
		for w := list.First(); w != order.None; w = list.Next(w) {
			if k.pending.Key(w).Seq < label {
				return true
			}
		}
	}
	return false
}
