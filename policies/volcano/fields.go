package volcano

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the field of a Queue or of the configuration behind an obstacle, and the change of it that is worth a trial.

func (q *queue) object() string { return "Queue " + q.name }

func limitOf(r topology.Resource, most float64, used, request int64) *obstacle.Limit {
	return obstacle.NewLimit(int(r), nil, int64(most), used, request)
}

func closed(q *queue) obstacle.Obstacle {
	if q.spec.closed {
		return obstacle.Obstacle{Rule: obstacle.Closed, Object: q.object(), Field: "state", Value: "Closed"}
	}
	return obstacle.Obstacle{Rule: obstacle.Closed, Object: q.object(), Field: "name", Value: "the parent of other queues"}
}

// A usage is what counts against the ceiling of a queue.
type usage uint8

const (
	allocated usage = iota // in allocate: the pods on nodes
	committed              // in enqueue: the minResources of the enqueued jobs
)

func (u usage) of(q *queue) topology.Resources {
	if u == committed {
		return q.committed
	}
	return q.allocated
}

// noteBooked adds to a limit the minResources that have no node, of the jobs below a queue, or of all if that is nil.
func (s *scheduler) noteBooked(limit *obstacle.Limit, below *queue) {
	for _, id := range slices.Sorted(slices.Values(s.v.Active())) {
		j := s.job(id)
		if below == nil || j.queue.descendsFrom(below) {
			limit.Book(s.v.Job(id).ID, j.committed.Minus(j.allocated), nil)
		}
	}
}

// atCeiling names what sets a ceiling that a request exceeds: a capability, or the guarantee of another queue.
func (s *scheduler) atCeiling(q *queue, need topology.Resources, counts usage) (obstacle.Obstacle, bool) {
	if q == nil {
		return obstacle.Obstacle{}, false
	}
	r, _ := holders.Lacking(need, func(alone *topology.Resources) bool { return within(counts.of(q).Plus(*alone), alone, &q.ceiling) })
	for q.parent != nil && q.ceiling[r] == q.parent.ceiling[r] && q.spec.capability[r].N != int64(q.ceiling[r]) {
		q = q.parent // it inherits the ceiling
	}
	used := counts.of(q)[r]
	o := obstacle.Obstacle{Rule: obstacle.AtLimit, Object: q.object(), Field: "capability", Limit: limitOf(r, q.ceiling[r], used, need[r])}
	if counts == committed {
		s.noteBooked(o.Limit, q)
	}
	if capability := q.spec.capability[r]; capability.Set && capability.N == int64(q.ceiling[r]) {
		o.Change = s.raiseCapability(&o, q, r, used+need[r])
		return o, true
	}

	guaranteed := s.guaranteedSiblings(q, r)
	if guaranteed == nil {
		o.Field = "its capability, the whole cluster by default,"
		return o, true
	}
	largest := slices.MaxFunc(guaranteed, func(a, b *queue) int { return cmp.Compare(a.spec.guarantee[r].N, b.spec.guarantee[r].N) })
	kept := limitOf(r, float64(largest.spec.guarantee[r].N), 0, 0)
	o.Rule, o.Object, o.Field, o.Value = obstacle.Withheld, largest.object(), "guarantee", kept.Amount(kept.Most)
	o.Limit.WithheldByOthers = limitOf(r, float64(s.withheldFrom(q, r)-largest.spec.guarantee[r].N), 0, 0).Most
	if lowered := largest.spec.guarantee[r].N - (used + need[r] - int64(q.ceiling[r])); lowered >= 0 {
		o.Change = s.lowerGuarantee(&o, largest, r, lowered)
	}
	return o, true
}

func (s *scheduler) guaranteedSiblings(q *queue, r topology.Resource) []*queue {
	return lists.Filter(s.allQueues, func(other *queue) bool {
		return other != q && other.parent == q.parent && other.spec.guarantee[r].N > 0
	})
}

// withheldFrom sums the guarantees that lower a queue's ceiling: those beside it and beside its ancestors, up to the
// first whose capability binds.
func (s *scheduler) withheldFrom(q *queue, r topology.Resource) (sum int64) {
	for ; q != nil; q = q.parent {
		if capability := q.spec.capability[r]; capability.Set && capability.N == int64(q.ceiling[r]) {
			break
		}
		for _, other := range s.guaranteedSiblings(q, r) {
			sum += other.spec.guarantee[r].N
		}
	}
	return sum
}

// atShare is the limit of proportion, which divides the cluster by weight.
func (s *scheduler) atShare(q *queue, r topology.Resource, need int64) obstacle.Obstacle {
	weight := strconv.FormatInt(q.spec.weight, 10)
	o := obstacle.Obstacle{Rule: obstacle.AtLimit, Object: q.object(), Field: "its share by weight (" + weight + ")",
		Limit: limitOf(r, q.deserved[r], q.allocated[r], need)}

	var otherWeights int64
	for _, other := range s.queues {
		if other != q && other.jobs > 0 {
			otherWeights += other.spec.weight
		}
	}
	enough := q.allocated[r] + need
	if left := s.hyperNodes[s.root].allocatable[r] - enough; left > 0 && otherWeights > 0 {
		raised := int64(math.Ceil(float64(otherWeights) * float64(enough) / float64(left)))
		o.Change = setQueue(q, "weight", strconv.FormatInt(raised, 10))
	}
	return o
}

func setQueue(q *queue, field, value string) *obstacle.Change {
	return &obstacle.Change{Object: q.object(), Field: field, Value: value,
		Apply: holders.EditQueue(q.name, func(entry *clauses.Clause) { entry.Set(field, value) })}
}

// overcommitted counts the enqueued jobs as in use, as the plugin does.
func (s *scheduler) overcommitted(j *job) (obstacle.Obstacle, bool) {
	idle := s.overcommittedIdle()
	r, lacks := holders.Lacking(j.MinResources, func(alone *topology.Resources) bool { return within(s.inqueue.Plus(*alone), alone, &idle) })
	if !lacks || !slices.Contains(s.enqueueVoters, "overcommit") {
		return obstacle.Obstacle{}, false
	}
	used := s.hyperNodes[s.root].used[r]
	limit := limitOf(r, idle[r]+float64(used), used+s.inqueue[r], j.MinResources[r])
	s.noteBooked(limit, nil)
	return obstacle.Obstacle{Rule: obstacle.AtLimit, Object: "Volcano's plugin overcommit", Limit: limit, Change: withoutOvercommit(),
		Field: "the cluster times overcommit-factor"}, true
}

func withoutOvercommit() *obstacle.Change {
	return setPlugin("overcommit", "enableJobEnqueued")
}

// setPlugin returns the change that switches an extension point of a plugin off.
func setPlugin(plugin, field string) *obstacle.Change {
	return &obstacle.Change{Object: plugin, Field: field, Value: "false", Apply: func(s *obstacle.Setup) {
		tiers := batch.Must(clauses.Tiers.Unpack(cmp.Or(s.Params["tiers"], defaultTiers)))
		for _, p := range slices.Concat(tiers...) {
			if p.Name == plugin {
				p.Set(field, false)
			}
		}
		s.Params["tiers"] = clauses.Tiers.Pack(tiers)
	}}
}

func setActions(actions []string) *obstacle.Change {
	value := strings.Join(actions, ", ")
	return &obstacle.Change{Field: "actions", Value: strconv.Quote(value), Apply: func(s *obstacle.Setup) { s.Params["actions"] = value }}
}

func (s *scheduler) noAction(action string) obstacle.Obstacle {
	afterAllocate := slices.Index(s.actions, "allocate") + 1
	return obstacle.Obstacle{Rule: obstacle.NoAction, Field: "actions", Value: action,
		Change: setActions(slices.Insert(slices.Clone(s.actions), afterAllocate, action))}
}

func (s *scheduler) notEnqueued(j *job) obstacle.Obstacle {
	if j.class.overQuota {
		return obstacle.Obstacle{Rule: obstacle.NotEnqueued, Object: "the plugin " + s.sharing, Field: "actions", Value: "enqueue",
			Change: setActions(s.actions[1:])}
	}
	exceeded, _ := s.overcommitted(j)
	return obstacle.Obstacle{Rule: obstacle.NotEnqueued, Object: "the plugin overcommit", Field: "overcommit-factor",
		Value: strconv.FormatFloat(s.overcommitFactor, 'f', -1, 64), Limit: exceeded.Limit, Change: withoutOvercommit()}
}

func (s *scheduler) shareField() string {
	if s.sharing == "proportion" {
		return "share by weight"
	}
	return "deserved"
}

func (s *scheduler) beyondShare(q *queue, need topology.Resources) obstacle.Obstacle {
	r, _ := holders.Lacking(need, func(alone *topology.Resources) bool { return *alone == topology.Resources{} || s.mayReclaim(q, alone) })
	o := obstacle.Obstacle{Rule: obstacle.BeyondShare, Object: q.object(), Field: s.shareField(), Limit: limitOf(r, q.deserved[r], q.allocated[r], need[r])}
	if s.sharing == "capacity" {
		o.Change = s.raiseDeserved(&o, q, r, q.allocated[r]+need[r])
	}
	return o
}

func (s *scheduler) holderWithin(q *queue) obstacle.Obstacle {
	const r = topology.GPU
	return obstacle.Obstacle{Rule: obstacle.HolderWithin, Object: q.object(), Field: s.shareField(), Limit: limitOf(r, q.deserved[r], q.allocated[r], 0)}
}

func notReclaimable(q *queue) obstacle.Obstacle {
	const field = "reclaimable"
	return obstacle.Obstacle{Rule: obstacle.Forbidden, Object: q.object(), Field: field, Value: "false", Change: setQueue(q, field, "true")}
}

// veto suggests a change only for gang and drf. The other plugins protect priorities, shares and the system's own pods.
func (s *scheduler) veto(plugin string, holder *job, from scope) obstacle.Obstacle {
	o := obstacle.Obstacle{Rule: obstacle.Veto, Object: "the plugin " + plugin, Field: "enablePreemptable", Value: "true"}
	if from == otherQueues {
		o.Field = "enableReclaimable"
	}
	if plugin == "gang" {
		o.Rule, o.Limit = obstacle.AtMinimum, limitOf(topology.Pods, float64(holder.MinMember), int64(holder.count.ready()), 0)
	}
	if plugin == "gang" || plugin == "drf" {
		o.Change = setPlugin(plugin, o.Field)
	}
	return o
}
