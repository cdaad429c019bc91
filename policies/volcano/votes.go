package volcano

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// shareDelta is the difference below which drf takes two shares as equal.
const shareDelta = 1e-6

// voterTier holds the plugins of a tier that vote on victims.
type voterTier struct {
	plugins             []string
	priority, gang, drf bool // whether these are among them
	byQuota             bool // proportion or capacity is among them
	endsWithDRF         bool // the tier's victims are then among those of drf
}

func newVoterTier(plugins []string) voterTier {
	has := func(name string) bool { return slices.Contains(plugins, name) }
	byQuota := has("proportion") || has("capacity")
	endsWithDRF := has("drf") && plugins[len(plugins)-1] == "drf"
	return voterTier{plugins, has("priority"), has("gang"), has("drf"), byQuota, endsWithDRF}
}

// poll returns the victims of the first tier that has any. A tier's votes intersect; an empty vote
// ends the tier, but an empty intersection is replaced by the next vote. So a later tier can break
// a gang that an earlier one protects.
func (s *scheduler) poll(tiers []voterTier, preemptor int32, candidates []int32) []int32 {
	victims := s.buffers.victims[:0]
	for i := 0; i < len(tiers) && len(victims) == 0; i++ {
		for _, plugin := range tiers[i].plugins {
			vote := s.vote(plugin, preemptor, candidates)
			if len(vote) == 0 {
				victims = victims[:0]
				break
			}
			if len(victims) == 0 {
				victims = append(victims, vote...)
			} else {
				victims = slices.DeleteFunc(victims, func(p int32) bool { return !slices.Contains(vote, p) })
			}
		}
	}
	s.buffers.victims = victims
	return victims
}

// vote returns the candidates that a plugin allows to evict. Each is judged as if those accepted
// before it were gone; drf deducts the rejected ones too.
func (s *scheduler) vote(plugin string, preemptor int32, candidates []int32) []int32 {
	j, vote := s.jobOf(preemptor), s.buffers.vote[:0]
	if plugin == "capacity" {
		s.orderVictims(candidates, preemptor)
	}
	for i, pod := range candidates {
		owner, allowed := s.jobOf(pod), true
		switch plugin {
		case "priority":
			allowed = owner.priority < j.priority
		case "conformance":
			allowed = !owner.critical
		case "gang":
			gone := s.sumOf(vote, owner, sameJob)[topology.Pods]
			allowed = owner.count.ready()-int32(gone) > owner.MinMember
		case "drf":
			left := owner.allocated.Minus(s.sumOf(candidates[:i+1], owner, sameJob))
			allowed = s.dominantShare(j.allocated.Plus(*s.request(preemptor)))-s.dominantShare(left) <= shareDelta
		case "proportion":
			left := owner.queue.allocated.Minus(s.sumOf(vote, owner, sameQueue))
			allowed = !atMost(toAmounts(left), owner.queue.deserved)
		case "capacity":
			pod = s.victimHeap.pop()
			owner = s.jobOf(pod)
			left := owner.queue.allocated.Minus(s.sumOf(vote, owner, sameQueue))
			allowed = owner.queue.canSpare(left, s.request(pod), s.request(preemptor))
		}
		if allowed {
			vote = append(vote, pod)
		}
	}
	s.buffers.vote = vote
	return vote
}

// isCritical reports whether a job is in kube-system or has one of the system's priority classes.
func isCritical(j *workloads.Job) bool {
	const systemClusterCritical = 2_000_000_000
	return j.Namespace == "kube-system" || j.PriorityOfPods() >= systemClusterCritical
}

// sumOf sums the requests of the pods that belong to a job, or to its queue.
func (s *scheduler) sumOf(pods []int32, j *job, of scope) (sum topology.Resources) {
	for _, p := range pods {
		if owner := s.jobOf(p); owner == j || of == sameQueue && owner.queue == j.queue {
			sum = sum.Plus(*s.request(p))
		}
	}
	return sum
}

// canSpare is capacity's vote on a victim, given what its queue still has.
func (q *queue) canSpare(allocated topology.Resources, victim, preemptor *topology.Resources) bool {
	for r, l := range q.spec.guarantee {
		if allocated[r]-victim[r] < l.N {
			return false
		}
	}
	var useful, deserves, exceeds bool
	for _, r := range quotaResources {
		useful = useful || victim[r] > 0 && preemptor[r] > 0
		if victim[r] > 0 && q.deserves(r) {
			deserves, exceeds = true, exceeds || float64(allocated[r]) > q.deserved[r]
		}
	}
	return useful && (exceeds || !deserves)
}

// voteBounds summarises a node's pods, so that most nodes need no poll. It is valid until they or
// the cluster's total change, or one of their jobs gains a pod.
type voteBounds struct {
	known, anyElastic bool
	lowestPriority    int32
	mostLeft          float64 // the largest share that a job can have after losing a pod here
	queues            queueSet
}

// queueSet is a superset of some queues, which share its bits if there are many.
type queueSet uint64

// anyQueue stands for the queue of a pod that capacity may take whatever the queue has allocated.
const anyQueue queueSet = 1 << 63

func (q *queue) asSet() queueSet { return 1 << (q.index % 63) }

// preemptorBounds is what the votes read about a preemptor.
type preemptorBounds struct {
	priority int32
	share    float64  // of its job, with its pod
	owners   queueSet // whose pods are candidates
	donors   queueSet // from which proportion or capacity may allow a victim
}

// preemptorOf returns the bounds of a job that asks for another pod of a role.
func (s *scheduler) preemptorOf(j *job, r *role, from scope) preemptorBounds {
	p := preemptorBounds{priority: j.priority, share: s.shareWithPod(j, r)}
	if from != otherQueues {
		p.owners = j.queue.asSet()
		return p
	}
	p.owners, p.donors = ^queueSet(0), anyQueue
	for _, q := range s.queues {
		if q != j.queue && q.spec.reclaimable && s.mayDonate(q) {
			p.donors |= q.asSet()
		}
	}
	return p
}

// mayDonate is false if the sharing plugin allows no victim in a queue, except those of anyQueue.
func (s *scheduler) mayDonate(q *queue) bool {
	if s.sharing == "proportion" {
		return !atMost(toAmounts(q.allocated), q.deserved)
	}
	exceeds := func(r topology.Resource) bool { return float64(q.allocated[r]) > q.deserved[r] && q.deserves(r) }
	return !q.deserves(topology.GPU) || slices.ContainsFunc(quotaResources, exceeds)
}

// deserves reports whether capacity protects a queue's use of a resource up to some amount.
func (q *queue) deserves(r topology.Resource) bool {
	return q.deserved[r] >= tolerance || r == topology.GPU && q.spec.deserved[r].Set
}

func (s *scheduler) boundsOf(node int32) *voteBounds {
	b := &s.nodes[node].bounds
	if !b.known {
		*b = voteBounds{known: true, lowestPriority: math.MaxInt32}
		for _, pod := range s.nodes[node].pods {
			owner := s.jobOf(pod)
			b.anyElastic = b.anyElastic || owner.pods > owner.MinMember
			b.lowestPriority = min(b.lowestPriority, owner.priority)
			b.mostLeft = max(b.mostLeft, s.dominantShare(owner.placed().Minus(*s.request(pod))))
			b.queues |= owner.queue.asSet()
			if s.sharing == "capacity" && s.request(pod)[topology.GPU] == 0 {
				b.queues |= anyQueue
			}
		}
	}
	return b
}

// clusterBounds summarises all nodes.
func (s *scheduler) clusterBounds() *voteBounds {
	all := &s.allBounds
	if !all.known {
		*all = voteBounds{known: true, lowestPriority: math.MaxInt32}
		for n := range int32(len(s.nodes)) {
			b := s.boundsOf(n)
			all.anyElastic = all.anyElastic || b.anyElastic
			all.lowestPriority = min(all.lowestPriority, b.lowestPriority)
			all.mostLeft = max(all.mostLeft, b.mostLeft)
			all.queues |= b.queues
		}
	}
	return all
}

func (s *scheduler) forgetBounds(node int32) {
	s.nodes[node].bounds.known, s.allBounds.known = false, false
}

// forgetGainers drops the bounds of the jobs that gained pods from a position in the journal on.
func (s *scheduler) forgetGainers(start int) {
	var previous *job
	for _, c := range s.journal[start:] {
		j := s.jobOf(c.pod)
		if j == previous || !c.to.status.allocated() {
			continue
		}
		previous = j
		s.forgetSharesLeft(j)
		for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
			if t := s.tasks.At(pod); t.status.bound() {
				s.forgetBounds(t.node)
			}
		}
	}
}

// placed is what a job has allocated if the session's evictions are rolled back.
func (j *job) placed() topology.Resources {
	sum := j.allocated
	for i := range j.roles {
		r := &j.roles[i]
		sum = sum.Plus(r.request.Times(int64(r.count[preempted] + r.count[reclaimed])))
	}
	return sum
}

// allow is false if every tier has a plugin whose vote is sure to be empty.
func (b *voteBounds) allow(tiers []voterTier, p preemptorBounds) bool {
	if b.queues&p.owners == 0 {
		return false
	}
	for i := range tiers {
		t := &tiers[i]
		if len(t.plugins) > 0 && (!t.priority || b.lowestPriority < p.priority) && (!t.gang || b.anyElastic) &&
			(!t.drf || p.share-b.mostLeft <= shareDelta) && (!t.byQuota || b.queues&p.donors != 0) {
			return true
		}
	}
	return false
}
