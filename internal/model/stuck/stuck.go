package stuck

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Grace is the time for which a job counts as starting, unless its scheduler has refused a pod that has no room.
const Grace = 5 * time.Minute

// Amounts holds resources by name: thousandths of cores and of GPUs, and whole units of all else.
type Amounts map[string]int64

// A Snapshot is a cluster at one moment.
type Snapshot struct {
	At    time.Time
	Nodes []Node
	Jobs  []*Job
	IsGPU func(resource string) bool
}

// A Node is a node with all that it offers to pods.
type Node struct {
	Name        string
	Labels      map[string]string
	Taints      []topology.Taint
	Allocatable Amounts
	Closed      string // why it takes no pods, such as "is cordoned"; otherwise empty
}

// A Job is the pods that end together. It has none that have finished or are terminating.
type Job struct {
	Name     string
	Bound    []Pod
	Waiting  []Pod
	Needs    int // the pods without which it does no work; 0 if it is no gang
	Evidence Evidence
	IsDaemon bool // its pods cannot leave their nodes
	HasEnded bool // it has succeeded or failed, and its operator has left these pods behind
	Priority int  // the highest of its pods
}

// A Pod is bound to a node, or waits for one.
type Pod struct {
	Node     string
	Since    time.Time // its binding, or else its creation
	Requests Amounts
	Runs     bool
	Failure  string // why a bound pod cannot start, such as ImagePullBackOff; otherwise empty

	Refused  bool              // its scheduler has found no node for it
	Selects  *workloads.PodSet // the node selector, node affinity and tolerations of a waiting pod
	HasRules bool              // between pods, which this package does not check
}

// Evidence says how well it is known that the pods of a job need each other.
type Evidence string

// The kinds of evidence.
const (
	Declared Evidence = "declared" // by the kind of the job, or by a minimum
	Likely   Evidence = "likely"   // it has the usual form of a gang
	Unknown  Evidence = "unknown"  // it may as well be a batch of independent pods
)

// A Gang is a job that holds nodes, and has fewer pods than it needs.
type Gang struct {
	Name     string   `json:"name"`
	Evidence Evidence `json:"evidence"`
	Running  int      `json:"running_pods"`
	Starting int      `json:"starting_pods"`
	Needs    int      `json:"needed_pods"`

	GPUs     float64   `json:"held_gpus"`
	Since    time.Time `json:"since"`
	Seconds  float64   `json:"seconds"` // until the snapshot
	GPUHours float64   `json:"held_gpu_hours"`

	Cause    Cause     `json:"cause"`
	Shortage *Shortage `json:"shortage,omitempty"`
	Failure  string    `json:"failure,omitempty"` // of a pod that cannot start
	// Occupants hold the resource of the Shortage on its node, the largest first.
	Occupants []Occupant `json:"occupants,omitempty"`
	// Either of these makes room for all pods that it lacks. EndJobs has only jobs that do no work.
	EndJobs   []string     `json:"end_jobs,omitempty"`
	OpenNodes []ClosedNode `json:"open_nodes,omitempty"`
	HasRules  bool         `json:"unchecked_pod_rules,omitempty"`
	// FitsAlone says that the pods that it lacks would have room once all other jobs but daemons have left.
	FitsAlone bool `json:"fits_alone,omitempty"`
	// MayGetNodes says that an autoscaler has not yet had the time to add nodes.
	MayGetNodes bool `json:"may_get_nodes,omitempty"`
}

// Cause says why a gang lacks pods.
type Cause string

// The causes.
const (
	noRoom      Cause = "no-room"
	noNode      Cause = "no-matching-node"
	notCreated  Cause = "not-created"
	cannotStart Cause = "cannot-start"
	unexplained Cause = "unexplained" // the nodes have room
)

// A Shortage is what a pod lacks on the node that comes closest, in the units of Amounts.
type Shortage struct {
	Node     string `json:"node"`
	Resource string `json:"resource"`
	IsGPU    bool   `json:"is_gpu"`
	Needs    int64  `json:"needs"`
	Free     int64  `json:"free"`
}

// An Occupant is a job with what it requests of one resource on one node, in the units of Amounts.
type Occupant struct {
	Name  string `json:"name"`
	Holds int64  `json:"holds"`
}

// A ClosedNode has room for a pod, and does not take it.
type ClosedNode struct {
	Name   string `json:"name"`
	Reason string `json:"reason"`
}

// IsStuck reports whether the gang is taken to do no work until something else ends or changes.
func (g Gang) IsStuck() bool { return g.Evidence != Unknown && !g.MayGetNodes }

// isSurelyStuck leaves out a job that is only assumed to be a gang, because its pods may be working.
func (g Gang) isSurelyStuck() bool { return g.IsStuck() && g.Evidence == Declared }

func (g Gang) lacksRoom() bool { return g.Cause == noRoom || g.Cause == noNode }

func (j *Job) isIncomplete() bool { return len(j.Bound) > 0 && len(j.Bound) < j.Needs }

func (j *Job) failingPods() []Pod {
	return lists.Filter(j.Bound, func(p Pod) bool { return p.Failure != "" })
}

// Find returns the incomplete gangs that are not merely starting: the stuck ones first, by the GPUs that they hold.
func (s *Snapshot) Find() []Gang {
	var stuck, others []Gang
	usage := s.usage()
	gangs := map[*Job]*Gang{}
	for _, j := range s.Jobs {
		g := usage.diagnose(j)
		gangs[j] = g
		usage.idle[j] = j.HasEnded || g != nil && g.isSurelyStuck()
	}
	for _, j := range s.Jobs {
		g := gangs[j]
		if g == nil {
			continue
		}
		if g.lacksRoom() {
			usage.findRoom(j, g)
		}
		if g.IsStuck() {
			stuck = append(stuck, *g)
		} else {
			others = append(others, *g)
		}
	}
	slices.SortStableFunc(stuck, func(a, b Gang) int { return cmp.Compare(b.GPUs, a.GPUs) })
	return append(stuck, others...)
}

// diagnose returns nil for a job that is complete or merely starting.
func (u *usage) diagnose(j *Job) *Gang {
	var g Gang
	failing := j.failingPods()
	switch {
	case j.isIncomplete():
		g = u.held(j, j.Waiting)
		u.explain(j, &g)
	case j.Needs > 1 && len(failing) > 0 && len(j.Bound)-len(failing) < j.Needs:
		g = u.held(j, failing)
		g.Cause, g.Failure, g.Starting = cannotStart, failing[0].Failure, g.Starting-len(failing)
	default:
		return nil
	}
	isRefused := g.lacksRoom() && slices.ContainsFunc(j.Waiting, func(p Pod) bool { return p.Refused })
	if !isRefused && g.Seconds < Grace.Seconds() {
		return nil
	}
	return &g
}

// held counts what a job holds. If a waiting pod replaces a lost one, the job may have worked until then, so no time
// before the oldest waiting pod counts.
func (s *Snapshot) held(j *Job, waiting []Pod) Gang {
	g := Gang{Name: j.Name, Evidence: j.Evidence, Needs: j.Needs}
	byTime := func(a, b Pod) int { return a.Since.Compare(b.Since) }
	last := slices.MaxFunc(j.Bound, byTime)
	begin := last
	if len(waiting) > 0 {
		begin = slices.MinFunc(waiting, byTime)
	}
	heldSince := func(p Pod) time.Time { return slices.MaxFunc([]Pod{begin, p}, byTime).Since }
	g.Since = heldSince(slices.MinFunc(j.Bound, byTime)).UTC()
	g.Seconds = max(0, s.At.Sub(g.Since).Seconds())
	for _, p := range j.Bound {
		gpus := float64(s.gpus(p)) / topology.Milli
		g.GPUs += gpus
		g.GPUHours += float64(gpus * max(0, s.At.Sub(heldSince(p)).Hours()))
		if p.Runs {
			g.Running++
		} else {
			g.Starting++
		}
	}
	return g
}

func (s *Snapshot) gpus(p Pod) (milli int64) {
	for resource, n := range p.Requests {
		if s.IsGPU(resource) {
			milli += n
		}
	}
	return milli
}
