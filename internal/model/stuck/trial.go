package stuck

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// A trial is one attempt to complete a job.
type trial struct {
	*usage
	job      *Job
	left     table // of the resources that the waiting pods request
	ended    []*Job
	opened   []ClosedNode
	repaired []string
	taken    []bool // by node: a waiting pod of a job with OnePerNode is there
	placed   int    // waiting pods

	isVacant   bool          // it began without the other jobs
	isGone     map[*Job]bool // the ended jobs, and those that victims tries to end
	endsAnyJob bool          // and not only idle ones

	// A search for a pod goes on where that for its equal ended. From the first node, a large gang would take the
	// product of its pods and the nodes.
	nextFit, nextClosed, nextDegraded int
}

func (u *usage) newTrial(j *Job) *trial { return u.newTrialFrom(u.free, j) }

func (u *usage) newTrialFrom(free table, j *Job) *trial {
	t := &trial{usage: u, job: j, left: table{}, taken: make([]bool, len(u.Nodes)), isGone: map[*Job]bool{}}
	for _, p := range j.Waiting {
		for resource := range p.Requests {
			if t.left[resource] == nil {
				t.left[resource] = make([]int64, len(u.Nodes))
				copy(t.left[resource], free[resource])
			}
		}
	}
	return t
}

// fits reports whether a node has room for a waiting pod, given some extra amounts.
func (t *trial) fits(p *Pod, n int, extra Amounts) bool {
	for resource, amount := range p.Requests {
		if amount > 0 && amount > t.left[resource][n]+extra[resource] {
			return false
		}
	}
	return !t.taken[n] && !t.isShared(n)
}

// isShared reports whether a node has another job, which the job does not allow.
func (t *trial) isShared(n int) bool {
	return t.job.IsAlone && !t.isVacant && slices.ContainsFunc(t.users[n], func(u user) bool { return !t.isGone[u.job] })
}

// newTrialAlone begins with only the daemons and the job itself on the nodes.
func (u *usage) newTrialAlone(j *Job) *trial {
	t := u.newTrialFrom(u.vacant, j)
	t.isVacant = true
	t.adjustByPods(lists.Filter(j.Bound, Pod.stays), -1)
	return t
}

// adjust adds to what is left on a node, or takes from it.
func (t *trial) adjust(n int, amounts Amounts, times int64) {
	for resource, byNode := range t.left {
		byNode[n] += times * amounts[resource]
	}
	if times > 0 {
		t.nextFit = min(t.nextFit, n)
	}
}

func (t *trial) adjustByPods(bound []Pod, times int64) {
	for _, p := range bound {
		n, exists := t.index[p.Node]
		if exists && p.State != NodeNotReady {
			t.adjust(n, p.Requests, times)
		}
	}
}

func (p *Pod) asksTheSameAs(other *Pod) bool {
	return maps.Equal(p.Requests, other.Requests) && reflect.DeepEqual(p.Selects, other.Selects) && reflect.DeepEqual(p.Among, other.Among)
}

func (p *Pod) selects(n *Node) bool {
	if _, isAmong := p.Among[n.Name]; p.Among != nil && !isAmong {
		return false
	}
	return topology.MatchAll(p.Selects.NodeSelector, n.Labels) && p.Selects.NodeAffinity.Allows(n.Labels)
}

// closedTo returns why a node does not take a pod, or "".
func (n *Node) closedTo(p *Pod) string {
	if taint := topology.Untolerated(n.Taints, p.Selects.Tolerations); taint != nil && n.Closed == "" {
		return "has the taint " + taint.Key
	}
	return cmp.Or(n.Closed, p.Among[n.Name])
}

func (p *Pod) mayUse(n *Node) bool { return p.selects(n) && n.closedTo(p) == "" }

// advance moves next to the first node from there on that suits, and returns it, or -1.
func (t *trial) advance(next *int, suits func(node *Node, n int) bool) int {
	for ; *next < len(t.Nodes); *next++ {
		if suits(&t.Nodes[*next], *next) {
			return *next
		}
	}
	return -1
}

// place returns nil once the job has the pods that it needs, and else a pod that has no node. makeRoom returns a
// node for a pod that fits on none, or -1.
func (t *trial) place(makeRoom func(*Pod) int) *Pod {
	lacking := len(t.job.lacking())
	spare := len(t.job.Waiting) - lacking
	isHopeless := false // an equal pod has just found no node
	for i := 0; lacking > 0; i++ {
		p := &t.job.Waiting[i]
		if i > 0 && !p.asksTheSameAs(&t.job.Waiting[i-1]) {
			t.nextFit, t.nextClosed, t.nextDegraded, isHopeless = 0, 0, 0, false
		}
		n := t.advance(&t.nextFit, func(node *Node, n int) bool { return t.fits(p, n, nil) && p.mayUse(node) })
		if n < 0 && !isHopeless {
			n = makeRoom(p)
		}
		isHopeless = n < 0
		switch {
		case n >= 0:
			t.adjust(n, p.Requests, -1)
			t.taken[n] = t.job.OnePerNode
			t.placed++
			lacking--
		case spare > 0:
			spare--
		default:
			return p
		}
	}
	return nil
}

func makeNoRoom(*Pod) int { return -1 }

func (t *trial) openNode(p *Pod) int {
	n := t.advance(&t.nextClosed, func(node *Node, n int) bool { return t.fits(p, n, nil) && p.selects(node) })
	if n >= 0 {
		t.opened = lists.AppendNew(t.opened, ClosedNode{t.Nodes[n].Name, t.Nodes[n].closedTo(p)})
	}
	return n
}

func (t *trial) repairNode(p *Pod) int { return t.repairAmong(p, p.mayUse) }

func (t *trial) repairAmong(p *Pod, among func(*Node) bool) int {
	n := t.advance(&t.nextDegraded, func(node *Node, n int) bool {
		isDegraded := len(node.LostGPUs) > 0 && !slices.Contains(t.repaired, node.Name)
		return isDegraded && among(node) && t.fits(p, n, node.LostGPUs)
	})
	if n >= 0 {
		t.adjust(n, t.Nodes[n].LostGPUs, 1)
		t.repaired = append(t.repaired, t.Nodes[n].Name)
		t.nextClosed = min(t.nextClosed, n)
	}
	return n
}

// restoreNode opens a node or repairs it. It may do both, because operators cordon a node that has lost a GPU.
func (t *trial) restoreNode(p *Pod) int {
	n := t.openNode(p)
	if n >= 0 {
		return n
	}
	n = t.repairAmong(p, p.selects)
	if n >= 0 {
		t.opened = lists.AppendNew(t.opened, ClosedNode{t.Nodes[n].Name, cmp.Or(t.Nodes[n].closedTo(p), "has lost GPUs")})
	}
	return n
}

// maxEnded is the number of jobs after which endJobs gives up, because each call visits all nodes.
const maxEnded = 32

// endJobs makes room on the node where that costs least.
func (t *trial) endJobs(p *Pod) int {
	if len(t.ended) >= maxEnded {
		return -1
	}
	best, least := -1, int64(0)
	var chosen []*Job
	for n := range t.Nodes {
		users := t.users[n]
		mayCostLess := len(users) > 0 && (best < 0 || t.cost[users[len(users)-1].job] < least) // the last is the cheapest
		if !mayCostLess || !p.mayUse(&t.Nodes[n]) {
			continue
		}
		if jobs, cost := t.victims(p, n); jobs != nil && (best < 0 || cost < least) {
			best, least, chosen = n, cost, jobs
		}
	}
	for _, j := range chosen {
		t.adjustByPods(j.Bound, 1)
		t.isGone[j] = true
	}
	t.ended = append(t.ended, chosen...)
	return best
}

// mayEnd reports whether a trial may take a job off its nodes. A dump does not show what work is worth, so advice to
// end a job is only for idle ones.
func (t *trial) mayEnd(j *Job) bool {
	isOwn := j.Name == t.job.Name || slices.Contains(t.job.Peers, j)
	takesPrecedence := !j.HasEnded && j.Priority > t.job.Priority
	return !isOwn && !j.IsDaemon && !t.isGone[j] && (t.endsAnyJob || t.idle[j] && !takesPrecedence)
}

// victims takes the jobs that may end off a node, and puts back those that leave room for the pod, the costliest first.
// It returns nil if the pod does not fit without them either.
func (t *trial) victims(p *Pod, n int) (jobs []*Job, cost int64) {
	others := lists.Filter(t.users[n], func(u user) bool { return t.mayEnd(u.job) })
	if len(others) == 0 {
		return nil, 0
	}
	freed := Amounts{}
	for _, other := range others {
		freed.add(other.requests, 1)
		t.isGone[other.job] = true
	}

	hasRoom := t.fits(p, n, freed)
	for _, other := range others {
		freed.add(other.requests, -1)
		delete(t.isGone, other.job)
		if hasRoom && !t.fits(p, n, freed) {
			freed.add(other.requests, 1)
			t.isGone[other.job] = true
			jobs = append(jobs, other.job)
			cost += t.cost[other.job]
		}
	}
	for _, j := range jobs {
		delete(t.isGone, j)
	}
	return jobs, cost
}
