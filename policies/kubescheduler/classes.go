package kubescheduler

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/sim"
)

// podClass is an equivalence class of pending pods.
type podClass struct {
	classKey
	reason        sim.Reason // of its last refusal
	skipDeletions bool       // no node lacked resources, so the queueing hint skips pod deletions
	rejectedBy    rejection  // term plugins that rejected nodes in the last attempt
	requeued      bool       // an event requeued all its pods after its last failure
	mixedHints    bool       // some of its pods may skip pod deletions
	terms         *podTerms
	nominated     int32 // the last nominated node of classKey.pod
	failed        bool  // it has been parked, which also concerns its future pods
	next          int32 // in its bucket, or -1
}

// classKey defines an equivalence class. Indexes that do not apply are -1.
type classKey struct {
	shape    capacity.Shape
	domain   int32 // the assigned domain, usually a host
	job      int32 // set if the terms count the job's own pods, unless equal jobs share the class
	unbound  int32 // while they share it: the unbound pods of the PodSet, on which the reason depends
	jobTerms int32 // index in termIndex.distinct
	set      int32 // index of the PodSet in its job
	pod      int32 // set for a pod with a nominated node
	priority int32 // 0 without preemption
}

// covers reports whether a node is in the domain of the class.
func (c *classKey) covers(v sim.View, node int32) bool {
	if c.domain < 0 {
		return true
	}
	d := &v.Cluster().Domains[c.domain]
	return d.First <= node && node < d.Last
}

// reclass moves a pending pod to its current class.
func (k *binder) reclass(v sim.View, p int32) {
	before, class := k.waiting.Class(p), k.class(v, p, v.SetOf(p), k.priorityOf(p))
	if class != before {
		c := &k.classes[class]
		c.requeued, c.mixedHints = false, c.mixedHints || k.classes[before].mixedHints
		k.waiting.Move(p, class)
		k.release(before)
	}
}

// separate moves the pending pods of a job to classes of their own, before its terms count its first pod.
// The new classes are not parked, and remember the last attempt of the shared ones.
func (k *binder) separate(v sim.View, j int32) {
	k.separating = j
	for p, last := v.PodsOf(j); p < last; p++ {
		if !k.waiting.Contains(p) {
			continue
		}
		before := k.classes[k.waiting.Class(p)]
		k.reclass(v, p)
		if c := &k.classes[k.waiting.Class(p)]; c.classKey != before.classKey {
			c.reason, c.rejectedBy = before.reason, before.rejectedBy
		}
	}
	k.separating = -1
	k.tx.Reclassify(j)
}

// class returns the class of a pod of a PodSet, which it creates if need be.
func (k *binder) class(v sim.View, p, set, priority int32) int32 {
	j, a := int32(-1), k.termsOf(v, p)
	key := classKey{shape: v.Shape(set), domain: domainOf(v, p), job: -1, jobTerms: -1, pod: -1}
	if a != nil {
		j = v.JobOf(p)
		first, _ := v.SetsOf(j)
		key.jobTerms, key.set = k.counters.indexOf[j], set-first
		switch {
		case !a.owns():
		case key.domain < 0 && k.sharesClass(j, a):
			key.unbound = v.Unbound(set)
		default:
			key.job = j
		}
	}
	if k.preempts {
		key.priority = priority
		if v.NominatedNode(p) >= 0 {
			key.pod = p
		}
	}
	class := *k.link(&key)
	if class < 0 {
		class = k.newClass(key)
		if a != nil {
			k.classes[class].terms = a
			k.subscribe(class, true)
		}
	}
	if key.pod >= 0 {
		k.classes[class].nominated = v.NominatedNode(p)
	}
	return class
}

// sharesClass reports whether a job whose terms count its own pods may be in one class with equal jobs.
// The ledger must not see a difference. That holds while only a lack of resources can reject the job,
// and while attempts take no time: a timed attempt ends the latency of one job only.
func (k *binder) sharesClass(j int32, a *podTerms) bool {
	readsOthers := slices.ContainsFunc(a.reads, func(r ref) bool { return r >= 0 })
	hasNode := k.counters.countsOwnPods(j) || j == k.separating
	return k.queue == nil && !k.preempts && !readsOthers && !hasNode
}

func (k *binder) newClass(key classKey) int32 {
	class := int32(len(k.classes))
	if n := len(k.spare); n > 0 {
		class, k.spare = k.spare[n-1], k.spare[:n-1]
	} else {
		k.growBuckets()
		k.classes = append(k.classes, podClass{})
	}
	k.classes[class] = podClass{classKey: key, next: -1}
	*k.link(&key) = class
	return class
}

// release frees an empty class with terms or a nomination, as these would grow without bound. It
// also frees that of a domain if it has nothing to remember, or each host would keep one per shape.
func (k *binder) release(class int32) {
	c := &k.classes[class]
	if c.terms == nil && c.pod < 0 && (c.domain < 0 || c.failed || c.mixedHints) || k.waiting.Size(class) > 0 {
		return
	}
	if c.terms != nil {
		k.subscribe(class, false)
	}
	k.waiting.Wake(class)
	*k.link(&c.classKey) = c.next
	k.spare = append(k.spare, class)
}

// link returns the link of the hash table that holds a key's class, or the -1 that ends its chain.
// Every pinned pod adds and removes a class, for which a map is too slow.
func (k *binder) link(key *classKey) *int32 {
	var hash uint64
	for _, x := range [...]int32{int32(key.shape), key.domain, key.job, key.jobTerms, key.pod, key.priority} {
		hash = (hash + uint64(x)) * 0x9e3779b97f4a7c15
	}
	at := &k.buckets[int(hash>>33)&(len(k.buckets)-1)]
	for *at >= 0 && k.classes[*at].classKey != *key {
		at = &k.classes[*at].next
	}
	return at
}

// growBuckets makes room for one more class. No class may be spare.
func (k *binder) growBuckets() {
	if len(k.classes) < len(k.buckets) {
		return
	}
	k.buckets = slices.Repeat([]int32{-1}, 4*len(k.buckets))
	for i := range k.classes {
		c := &k.classes[i]
		c.next = -1
		*k.link(&c.classKey) = int32(i)
	}
}
