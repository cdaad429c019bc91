package obstacle

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// A Domain is the one of a required level that comes closest to having room for a job.
type Domain struct {
	Level string `json:"level"`
	Name  string `json:"name"`
	Needs int64  `json:"needed_pods"`
	Fits  int64  `json:"fitting_pods"`

	// IsOwn says that the job has pods there, and so may use no other domain.
	IsOwn bool `json:"has_own_pods,omitempty"`
	// IsTooSmall says that no domain can ever hold the job. This one is the largest, and Fits counts it as empty.
	IsTooSmall bool `json:"is_too_small,omitempty"`
	// ExcludedNodes would make such a domain larger, but for their taints or labels.
	ExcludedNodes []string `json:"excluded_nodes,omitempty"`
	// NeedsNodes are out of service or have lost GPUs. They are listed if the other nodes can never hold the job.
	NeedsNodes []string `json:"needs_nodes,omitempty"`
	// Occupants are jobs without which it has room. None of them could stay.
	Occupants []string `json:"occupants,omitempty"`

	// Search has found it. A dump shows nodes and pods that a run lacks, and repeats the search with those.
	Search *Search `json:"-"`
}

// A Search looks for room in the domains of a cluster. It counts GPUs, CPUs, memory and pods, and ignores the rules
// between pods. It may thus find room that a scheduler does not, and then names no obstacle.
type Search struct {
	Job    string
	Needs  []Need // the largest pods first
	Levels []string
	Nodes  []*Node
}

// A Need is some equal pods that lack a node.
type Need struct {
	Pods    int64
	Request topology.Resources
}

// A Node is a node as a Search sees it.
type Node struct {
	Name      string
	Path      []string           // its domain on each level, down to itself
	Suits     []bool             // by Need: its labels and taints allow those pods
	InService topology.Resources // zero if it takes no pods
	Whole     topology.Resources // what it has once it is open and repaired
	Pods      []Pod
}

// A Pod takes room on a Node.
type Pod struct {
	Job     string
	Request topology.Resources
}

// Closest returns nil if a domain of a level has room, or if no node suits the job, whatever its topology.
//
//  1. A job that has pods stays in their domain.
//  2. Of the domains that could hold the job if they were empty, the closest is the one where most pods fit now. Among
//     equal ones, it is the one that needs the fewest nodes back, and then the one with the fewest pods.
//  3. If none could, the largest shows by how much the job is too large.
func (s *Search) Closest(level int) *Domain {
	domains := lists.GroupBy(s.Nodes, func(n *Node) string { return strings.Join(n.Path[:level+1], "\x00") })
	own := lists.Filter(domains, func(nodes []*Node) bool { return slices.Contains(jobsOfPods(nodes), s.Job) })
	if own != nil {
		domains = own
	}

	candidates := lists.Map(domains, func(nodes []*Node) candidate { return s.measure(nodes, level) })
	if largeEnough := lists.Filter(candidates, func(c candidate) bool { return !c.IsTooSmall }); largeEnough != nil {
		candidates = largeEnough
	}
	closest := slices.MinFunc(candidates, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.Fits, a.Fits), cmp.Compare(len(a.NeedsNodes), len(b.NeedsNodes)), cmp.Compare(a.pods, b.pods))
	})

	closest.IsOwn = own != nil
	fitsNoNode := closest.IsTooSmall && !closest.IsOwn && !s.hasNodeForEachPod()
	if closest.Fits == closest.Needs || fitsNoNode {
		return nil
	}
	if closest.fitsAlone {
		closest.Occupants = s.occupants(closest)
	}
	return closest.Domain
}

type candidate struct {
	*Domain
	nodes []*Node
	pods  int // on them

	fitsAlone bool // the job has room there without the other jobs
}

func (s *Search) measure(nodes []*Node, level int) candidate {
	d := &Domain{Level: s.Levels[level], Name: nodes[0].Path[level], Search: s}
	for _, need := range s.Needs {
		d.Needs += need.Pods
	}
	d.Fits = s.fitting(nodes, inService, func(string) bool { return true })

	fitsAlone := s.fitting(nodes, inService, s.isOwn) == d.Needs
	switch atMost := s.fitting(nodes, whole, s.isOwn); {
	case fitsAlone:
	case atMost == d.Needs:
		d.NeedsNodes = namesOf(lists.Filter(nodes, func(n *Node) bool { return n.InService != n.Whole }))
	case s.isSurelyTooSmall(nodes): // otherwise unequal pods may fit in another order
		d.IsTooSmall = true
		d.Fits = atMost
		d.ExcludedNodes = namesOf(lists.Filter(nodes, func(n *Node) bool { return !n.Suits[0] && s.Needs[0].Request.FitsIn(&n.Whole) }))
	}
	return candidate{d, nodes, len(jobsOfPods(nodes)), fitsAlone}
}

// isSurelyTooSmall tests what no order of placement can change: that equal pods lack room even by themselves, or that all
// pods need more than the nodes have together.
func (s *Search) isSurelyTooSmall(nodes []*Node) bool {
	var offered, requested topology.Resources
	room := make([]int64, len(s.Needs))
	for _, n := range nodes {
		free := n.free(whole, s.isOwn)
		if slices.Contains(n.Suits, true) {
			offered = offered.Plus(free)
		}
		for i, need := range s.Needs {
			if n.Suits[i] {
				room[i] += min(need.Pods, max(0, need.Request.CountIn(&free)))
			}
		}
	}

	for i, need := range s.Needs {
		if room[i] < need.Pods {
			return true
		}
		requested = requested.Plus(need.Request.Times(need.Pods))
	}
	return !requested.FitsIn(&offered)
}

func (s *Search) isOwn(job string) bool { return job == s.Job }

func namesOf(nodes []*Node) []string { return lists.Map(nodes, func(n *Node) string { return n.Name }) }

func (n *Node) free(capacity func(*Node) topology.Resources, stays func(job string) bool) topology.Resources {
	free := capacity(n)
	for _, p := range n.Pods {
		if stays(p.Job) {
			free = free.Minus(p.Request)
		}
	}
	return free
}

func inService(n *Node) topology.Resources { return n.InService }
func whole(n *Node) topology.Resources     { return n.Whole }

// fitting returns how many of the needed pods have room beside the jobs that stay.
func (s *Search) fitting(nodes []*Node, capacity func(*Node) topology.Resources, stays func(job string) bool) int64 {
	placed := make([]int64, len(s.Needs))
	for _, n := range nodes {
		free := n.free(capacity, stays)
		for i, need := range s.Needs {
			if n.Suits[i] {
				pods := min(need.Pods-placed[i], max(0, need.Request.CountIn(&free)))
				placed[i] += pods
				free = free.Minus(need.Request.Times(pods))
			}
		}
	}
	return lists.Sum(placed)
}

func (s *Search) hasNodeForEachPod() bool {
	for i, need := range s.Needs {
		if !slices.ContainsFunc(s.Nodes, func(n *Node) bool { return n.Suits[i] && need.Request.FitsIn(&n.Whole) }) {
			return false
		}
	}
	return true
}

// occupants takes all other jobs out of a domain, and puts back those that leave room, the one with most GPUs first.
func (s *Search) occupants(c candidate) (inTheWay []string) {
	gpus := map[string]int64{}
	for _, n := range c.nodes {
		for _, p := range n.Pods {
			gpus[p.Job] += p.Request[topology.GPU]
		}
	}
	jobs := slices.Sorted(maps.Keys(gpus))
	slices.SortStableFunc(jobs, func(a, b string) int { return cmp.Compare(gpus[b], gpus[a]) })

	// A domain can have thousands of jobs, of which most may stay. They return in halves, to save counts.
	stays := map[string]bool{}
	var putBack func(jobs []string)
	putBack = func(jobs []string) {
		for _, job := range jobs {
			stays[job] = true
		}
		if s.fitting(c.nodes, inService, func(job string) bool { return stays[job] || job == s.Job }) == c.Needs {
			return
		}
		for _, job := range jobs {
			stays[job] = false
		}

		if len(jobs) <= 1 {
			inTheWay = append(inTheWay, jobs...)
			return
		}
		putBack(jobs[:len(jobs)/2])
		putBack(jobs[len(jobs)/2:])
	}
	putBack(jobs)
	return inTheWay
}

// jobsOfPods returns the job of each pod on some nodes.
func jobsOfPods(nodes []*Node) (jobs []string) {
	for _, n := range nodes {
		for _, p := range n.Pods {
			jobs = append(jobs, p.Job)
		}
	}
	return jobs
}
