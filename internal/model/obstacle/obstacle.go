package obstacle

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// An Obstacle is one test of a scheduler that a waiting job fails.
type Obstacle struct {
	Rule   Rule    `json:"rule"`
	Object string  `json:"object,omitempty"` // that has the field, such as "ClusterQueue team"
	Field  string  `json:"field,omitempty"`  // as the scheduler spells it
	Value  string  `json:"value,omitempty"`  // of a field that is no Limit
	Limit  *Limit  `json:"limit,omitempty"`
	Domain *Domain `json:"domain,omitempty"` // for the rule NoDomain
	Holder string  `json:"holder,omitempty"` // the job that is spared, or that goes first
	// LowerPriority says that the holder's priority is below that of the waiting job.
	LowerPriority bool `json:"holder_has_lower_priority,omitempty"`
	// NodesHaveRoom says that the job would fit without the limit.
	NodesHaveRoom bool `json:"nodes_have_room,omitempty"`

	// IsNext says that the job meets it only after the change of the obstacle before.
	IsNext bool `json:"is_next,omitempty"`

	// Change may remove the obstacle, but is untried. It is nil if no single field would, or none may be advised.
	Change *Change `json:"-"`
}

// Rule is a kind of obstacle. The cases that the tests give to obstacletest.Check name the upstream function of each.
type Rule string

// The rules that keep a job out, whatever runs.
const (
	AtLimit         Rule = "limit"
	Withheld        Rule = "withheld" // the object keeps unused quota from the job's queue
	Closed          Rule = "closed"
	Halted          Rule = "halted" // the field exceeds that of the parent in Value, so that no queue gets a job started
	NoFlavor        Rule = "no-flavor"
	HeadBlocks      Rule = "head-blocks"
	HeadReserves    Rule = "head-reserves"
	AdmissionBlocks Rule = "admission-blocked"
	NodeReserved    Rule = "node-reserved"
	QuotedLimit     Rule = "quoted-limit"     // KAI's own report, which no model confirms
	UnmodelledLimit Rule = "unmodelled-limit" // it applies to the job, and the model lacks it
	TooLarge        Rule = "too-large"        // the job alone exceeds a limit on each job or node
	NoDomain        Rule = "no-domain"        // of the topology level that the job requires
	NoGroup         Rule = "no-group"         // its pods name a group that does not exist
	GroupNotDumped  Rule = "group-not-dumped" // the same, in a dump that has no object of that kind
	TooFewMembers   Rule = "too-few-members"  // fewer pods or groups exist than the minimum of the object
	PriorityDiffers Rule = "priority-differs" // its pods have another priority than their PodGroup
	GroupsLackRoom  Rule = "groups-lack-room" // the groups of a CompositePodGroup do not fit together
)

// The rules that spare a holder.
const (
	NeverPreempts   Rule = "never-preempts"
	Forbidden       Rule = "forbidden" // by the value of the field
	NoAction        Rule = "no-action"
	NotEnqueued     Rule = "not-enqueued"
	WouldBorrow     Rule = "would-borrow"
	QuotaAboveNodes Rule = "quota-above-nodes" // Kueue has admitted the job without room, and so preempts nothing
	NoGuarantee     Rule = "no-guarantee"
	BeyondShare     Rule = "beyond-share"
	HolderWithin    Rule = "holder-within-quota"
	FairShare       Rule = "fair-share"
	Veto            Rule = "veto"
	AtMinimum       Rule = "at-minimum"
	Fenced          Rule = "fenced"
	SameQueue       Rule = "same-queue"
	HolderPriority  Rule = "holder-priority" // under the value of the field
	HigherPriority  Rule = "higher-priority"
	NoLowerPriority Rule = "no-lower-priority"
	Delayed         Rule = "delayed" // the job has not yet waited for the value of the field
	TooFewVictims   Rule = "too-few-victims"
	WrongSize       Rule = "wrong-size"
	SkipsTopology   Rule = "skips-topology" // Volcano's preempt serves no job that has a networkTopology
	VictimsApart    Rule = "victims-apart"  // the job would preempt if it did not require one domain
	Unexplained     Rule = "unexplained"    // every test that gangplan knows lets the job preempt the holder
)

// A Limit is an amount that a field allows. GPUs and CPUs are in whole units, and memory is in bytes.
type Limit struct {
	Resource string  `json:"resource"` // gpu, cpu, memory, pods, or the name of an extended resource
	Flavor   string  `json:"flavor,omitempty"`
	Most     float64 `json:"most"`
	Used     float64 `json:"used"`
	Request  float64 `json:"request"`
	// OnNodes is, for the rule QuotaAboveNodes, what the nodes offer.
	OnNodes float64 `json:"on_nodes,omitempty"`
	// WithheldByOthers is, for the rule Withheld, what further queues keep from the job's queue.
	WithheldByOthers float64 `json:"withheld_by_others,omitempty"`
	// Booked is the part of Used that the jobs in BookedBy have for pods without a node.
	Booked   float64  `json:"booked,omitempty"`
	BookedBy []string `json:"booked_by,omitempty"`

	// QuotaNode is, for a limit of Kueue, the node of the quota tree whose jobs count in Used.
	QuotaNode int32 `json:"-"`
	// FlavorIndex is -1 unless the limit is Kueue's. The engine sets Flavor from it, if there are several.
	FlavorIndex int32 `json:"-"`
	// FlavorIsFull says that the nodes of that flavor have no room for the job, whatever others have.
	FlavorIsFull bool `json:"-"`
}

// NewLimit takes amounts in the units of topology.Resources. Resources beyond those index extended.
func NewLimit(resource int, extended []string, most, used, request int64) *Limit {
	name, unit := "", 1.0
	switch r := topology.Resource(resource); {
	case resource >= int(topology.NumResources):
		name = extended[resource-int(topology.NumResources)]
	case r == topology.GPU:
		name, unit = gpu, topology.Milli
	case r == topology.CPU:
		name, unit = cpu, topology.Milli
	default:
		name = r.String()
	}
	return &Limit{Resource: name, Most: float64(most) / unit, Used: float64(used) / unit, Request: float64(request) / unit, FlavorIndex: -1}
}

// Book notes what a job counts against the limit for pods that have no node.
func (l *Limit) Book(job string, idle topology.Resources, extended map[string]int64) {
	amount := float64(extended[l.Resource])
	for r, n := range idle {
		if same := NewLimit(r, nil, n, 0, 0); same.Resource == l.Resource {
			amount = same.Most
		}
	}
	if amount > 0 && l.Used > 0 {
		l.Booked = min(l.Used, l.Booked+amount)
		l.BookedBy = lists.AppendNew(l.BookedBy, job)
	}
}

const gpu, cpu, memory, pods = "gpu", "cpu", "memory", "pods"

// OwnPriorityClass is the Object of the waiting job's PriorityClass, whose name a trace does not keep.
const OwnPriorityClass = "its PriorityClass"

// OwnSpec is the Object of a field of the waiting job.
const OwnSpec = "the job"

// A Change sets one field, or removes it if Value is empty.
type Change struct {
	Object string `json:"object,omitempty"`
	Field  string `json:"field"`
	Value  string `json:"value"`
	// Resubmits says that the field cannot be edited, so that the job must be submitted again with a new object.
	Resubmits bool `json:"resubmits,omitempty"`
	// WebhookFlag is one without which the scheduler's webhook refuses the change, or "".
	WebhookFlag string `json:"webhook_flag,omitempty"`

	// Level is the topology level that Value stands for, or "". A dump has its own spelling of that.
	Level string         `json:"-"`
	Apply func(s *Setup) `json:"-"`
}

// UnprotectedRoot is the flag that Volcano's webhook needs, from 1.14.2, for a change of the root Queue's resources.
const UnprotectedRoot = "--enable-root-queue-protection=false"

// Setup is the copy of a cluster's settings that a Change edits. The Groups of its queues are resolved.
type Setup struct {
	Queues  []quota.Queue
	Cohorts []quota.Cohort
	Params  map[string]string // of the policy, with its defaults
	Job     *workloads.Job    // that waits
}

// A Remedy holds changes under which a run has started the job.
type Remedy struct {
	Changes []*Change `json:"changes"`
	Victims []Victim  `json:"victims"`
	// ExcessQuota is the GPUs by which raised quotas would together exceed the nodes. Kueue may then admit jobs that
	// find no room.
	ExcessQuota float64 `json:"gpu_quota_beyond_nodes,omitempty"`
	// Unless is an UnmodelledLimit that may hold the job all the same, or nil.
	Unless *Obstacle `json:"unless,omitempty"`
}

// HarmsMoreThan compares the GPUs that would stop working, and then the evicted pods.
func (r *Remedy) HarmsMoreThan(other *Remedy) bool {
	a, b := total(r.Victims), total(other.Victims)
	return cmp.Or(cmp.Compare(a.StoppedGPUs, b.StoppedGPUs), cmp.Compare(a.Pods, b.Pods)) > 0
}

func total(victims []Victim) (sum Victim) {
	for _, v := range victims {
		sum.Pods += v.Pods
		sum.StoppedGPUs += v.StoppedGPUs
		sum.IdleGPUs += v.IdleGPUs
	}
	return sum
}

// A Victim is a job that loses pods.
type Victim struct {
	Job  string `json:"job"`
	Pods int    `json:"pods"` // that are evicted
	// Stops says that it falls below its minimum, and so does no more work.
	Stops bool `json:"stops,omitempty"`
	// StoppedGPUs are all of its GPUs if it stops, and otherwise those of the evicted pods.
	StoppedGPUs float64 `json:"stopped_gpus"`
	// IdleGPUs are those of the pods that a stopped job keeps, unless its operator ends them.
	IdleGPUs float64 `json:"idle_gpus,omitempty"`
}

// Answer says why a job waits.
type Answer struct {
	Obstacles []Obstacle `json:"obstacles,omitempty"`
	Remedy    *Remedy    `json:"remedy,omitempty"`
	// InTheWay are jobs without which a run has started this one: those in the closest domain, or with idle quota.
	InTheWay []string `json:"jobs_in_the_way,omitempty"`
	// Ahead are the waiting jobs that started in that run, if this one did not.
	Ahead []string `json:"jobs_ahead,omitempty"`
	// Untried says why the room on the nodes is unknown, and why no change was tried.
	Untried string `json:"no_remedy_because,omitempty"`
	// IsOfOnePod says that the job works already, and that the answer is about one of its pending pods.
	IsOfOnePod bool `json:"is_of_one_pod,omitempty"`
	// IsOfFirstPod says that several independent pods wait, and that the answer is about the first of them.
	IsOfFirstPod bool `json:"-"`
	// IsRoomUnknown says that the nodes were not searched.
	IsRoomUnknown bool `json:"-"`
}

// IsLimit reports whether the job would exceed an amount, whatever may be preempted.
func (o *Obstacle) IsLimit() bool { return o.Rule == AtLimit || o.Rule == Withheld }

// lacksNodes reports whether a limit holds a job for which the nodes have no room either, and no change is known to make any.
func (a *Answer) lacksNodes() bool {
	isUnresolved := len(a.Obstacles) > 0 && a.Remedy == nil && a.Untried == ""
	isRoomToldElsewhere := a.IsRoomUnknown || OfTopology(a.Obstacles) != nil
	return isUnresolved && !isRoomToldElsewhere && a.Obstacles[0].IsLimit() && !a.Obstacles[0].NodesHaveRoom
}

// OfTopology returns the obstacle with the rule NoDomain, or nil.
func OfTopology(all []Obstacle) *Obstacle {
	return lists.Find(all, func(o *Obstacle) bool { return o.Rule == NoDomain })
}

// SameField reports whether two obstacles are one rule at one field for one resource, whatever the amounts and the holders.
func (o *Obstacle) SameField(other *Obstacle) bool {
	a, b := cmp.Or(o.Limit, &Limit{}), cmp.Or(other.Limit, &Limit{})
	return o.Rule == other.Rule && o.Object == other.Object && o.Field == other.Field && a.Resource == b.Resource && a.Flavor == b.Flavor
}

// SameAs is SameField with the same limit.
func (o *Obstacle) SameAs(other *Obstacle) bool {
	return o.SameField(other) && (o.Limit == nil || o.Limit.Most == other.Limit.Most)
}

// Rename replaces the name of every job.
func (a *Answer) Rename(name func(id string) string) {
	for i := range a.Obstacles {
		o := &a.Obstacles[i]
		if o.Holder != "" {
			o.Holder = name(o.Holder)
		}
		if o.Limit != nil {
			o.Limit.BookedBy = lists.Map(o.Limit.BookedBy, name)
		}
		if o.Domain != nil {
			o.Domain.Occupants = lists.Map(o.Domain.Occupants, name)
		}
	}
	a.InTheWay = lists.Map(a.InTheWay, name)
	a.Ahead = lists.Map(a.Ahead, name)
	for i := 0; a.Remedy != nil && i < len(a.Remedy.Victims); i++ {
		a.Remedy.Victims[i].Job = name(a.Remedy.Victims[i].Job)
	}
}
