package quotagap

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A Kind says what has a limit.
type Kind int

// The kinds.
const (
	OfQueue   Kind = iota // a queue of the scenario
	OfCohort              // a cohort of Kueue
	OfEntry               // a queue of Volcano or YuniKorn, in the policy's parameter queues
	OfAccount             // an account of Slurm
	OfQOS                 // a QOS of Slurm
)

// The resources that a scenario knows by name. Any other is an extended one.
const (
	GPU    = "gpu"
	CPU    = "cpu"
	Memory = "memory"
	Pods   = "pods"
	Nodes  = "node"
)

// A Place says where a scenario states the limit on one resource.
type Place struct {
	Kind     Kind
	Owner    string // the name of the queue, cohort, account or QOS
	Flavor   string // "" unless the limit is in a resource group, or on a GPU type of Slurm
	Resource string
	Borrows  bool   // it is a borrowingLimit
	Path     string // of the field, for an override
}

// An amount is in milli-GPU, milli-CPU, bytes or pieces.
type amount struct {
	Place
	n         int64
	held      int64            // the milli-GPU that services hold of it, which the scenario leaves out of n
	group     *topology.Flavor // its own, if it is in a resource group without GPUs; otherwise nil
	isPartial bool             // other flavors have more of that resource for the same jobs
}

// A limit is what some jobs may use at once. They must also keep to the limits above it.
type limit struct {
	name     string // as the user knows it
	amounts  []amount
	flavor   *topology.Flavor // has all nodes if the limit is for no flavor
	holds    func(*workloads.Job) bool
	children []*limit

	isFixed   bool  // it covers its GPUs, but is never raised
	guarantee int64 // the milli-GPU that its owner keeps, if it has no limit on GPUs

	// The functions of gap.go fill these in.
	jobs       []*workloads.Job // with GPUs
	own, below int64            // the milli-GPU that its amounts and its children let those use; may be unlimited
	held       int64            // the milli-GPU by which services have lowered own

	factor float64 // by which its amounts are to rise; 0 until divide sets it
}

const unlimited = math.MaxInt64 / 4 // so that some can be added

func (l *limit) covers() int64 { return min(l.own, l.below) }

// coversWithServices is covers for the limit as the cluster has it. A limit is judged and multiplied by this amount, since one
// that a service fills leaves the jobs no GPU, and yet is not meant to bar them.
func (l *limit) coversWithServices() int64 {
	if len(l.children) == 0 {
		return min(l.own+l.held, unlimited)
	}
	return min(l.own+l.held, coveredWithServices(l.children))
}

func coveredWithServices(limits []*limit) (milli int64) {
	for _, l := range limits {
		milli = min(milli+l.coversWithServices(), unlimited)
	}
	return milli
}

// heldAt returns the milli-GPU by which services have lowered an amount.
func heldAt(f *file.File, p Place) int64 {
	if p.Resource != GPU {
		return 0
	}
	limit := file.GPULimit{Owner: strings.TrimPrefix(p.Owner, rootQueue+"."), Flavor: p.Flavor, IsCohort: p.Kind == OfCohort, Borrows: p.Borrows}
	return int64(math.Round(f.HeldByServices(limit) * topology.Milli))
}

// stated returns nil if the limit does not bound a resource.
func (l *limit) stated(resource string) *amount {
	return lists.Find(l.amounts, func(a *amount) bool { return a.Resource == resource && !a.isPartial })
}

// A layer has the topmost limits of one kind, each with all that are below it. A job may be held by limits of several layers.
type layer struct {
	limits     []*limit
	holdsEvery bool // a job that none of them holds is barred from all GPUs; otherwise it may use any
}

// layersOf returns the limits that the first policy of a scenario enforces.
func layersOf(s *scenario.Scenario) []layer {
	policy := &s.Policies[0]
	switch root := policy.Root(); {
	case root == "slurm" && s.Parsed().Slurm != nil && s.Parsed().Queues == nil:
		return slurmLayers(s)
	case root == "gang", root == "gang-topology":
		return queueLayers(s, true)
	case s.HasResourceQuotas(policy):
		return queueLayers(s, false)
	case AreInPolicy(policy):
		return entryLayers(policy)
	case policy.Declaration.Complete(policy.Params)["quotaLimits"] == "on":
		return queueLayers(s, false)
	}
	return nil
}

// nest puts each of some limits below its parent, and returns those that have none.
func nest(limits []*limit, parentOf func(*limit) *limit) (topmost []*limit) {
	for _, l := range limits {
		if parent := parentOf(l); parent != nil {
			parent.children = append(parent.children, l)
		} else {
			topmost = append(topmost, l)
		}
	}
	return topmost
}

// allOf lists some limits and those below them, each before its children.
func allOf(limits []*limit) (all []*limit) {
	for _, l := range limits {
		all = slices.Concat(all, []*limit{l}, allOf(l.children))
	}
	return all
}

// appendAmount adds that of a resource, unless it is nil. field continues the path of the place.
func appendAmount[N ~int64](amounts []amount, place Place, resource, field string, n *N) []amount {
	if n == nil {
		return amounts
	}
	place.Resource, place.Path = resource, place.Path+field
	return append(amounts, amount{Place: place, n: int64(*n)})
}
