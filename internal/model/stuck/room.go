package stuck

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// usage says who uses the nodes. Its lists are parallel to Snapshot.Nodes.
type usage struct {
	*Snapshot
	free   table
	vacant table // what is free once all jobs but daemons have left
	users  [][]user
	index  map[string]int // of a node by its name
	cost   map[*Job]int64 // of ending a job: the pods that would have to start again, plus their GPUs, in thousandths
	idle   map[*Job]bool  // the jobs that are known to do no work
}

// A table has the amount of each resource by node. A search reads all nodes, and a map for each would not stay in
// the processor's cache.
type table map[string][]int64

func (u *usage) addTo(t table, n int, amounts Amounts, times int64) {
	for resource, amount := range amounts {
		if t[resource] == nil {
			t[resource] = make([]int64, len(u.Nodes))
		}
		t[resource][n] += times * amount
	}
}

// A user is a job with all that it requests on one node.
type user struct {
	job      *Job
	requests Amounts
}

func (a Amounts) add(other Amounts, times int64) {
	for resource, n := range other {
		a[resource] += times * n
	}
}

// covers reports whether the sum of some amounts has room for requests.
func covers(requests Amounts, amounts ...Amounts) bool {
	for resource, n := range requests {
		var sum int64
		for _, a := range amounts {
			sum += a[resource]
		}
		if n > 0 && n > sum {
			return false
		}
	}
	return true
}

func (s *Snapshot) usage() *usage {
	u := &usage{Snapshot: s, users: make([][]user, len(s.Nodes)), cost: map[*Job]int64{}, idle: map[*Job]bool{}}
	u.index, u.free, u.vacant = map[string]int{}, table{}, table{}
	for n, node := range s.Nodes {
		u.index[node.Name] = n
		u.addTo(u.free, n, node.Allocatable, 1)
		u.addTo(u.vacant, n, node.Allocatable, 1)
	}
	for _, j := range s.Jobs {
		for _, p := range j.Bound {
			if !j.HasEnded {
				u.cost[j] += int64(topology.Milli * (1 + s.gpus(p.Requests)))
			}
			n, exists := u.index[p.Node]
			if !exists || p.State == NodeNotReady { // Kubernetes evicts such a pod, so the node comes back empty
				continue
			}
			if last := len(u.users[n]) - 1; last < 0 || u.users[n][last].job != j {
				u.users[n] = append(u.users[n], user{j, Amounts{}})
			}
			u.users[n][len(u.users[n])-1].requests.add(p.Requests, 1)
			u.addTo(u.free, n, p.Requests, -1)
			if j.IsDaemon {
				u.addTo(u.vacant, n, p.Requests, -1)
			}
		}
	}
	for _, users := range u.users {
		slices.SortStableFunc(users, func(a, b user) int { return cmp.Compare(u.cost[b.job], u.cost[a.job]) })
	}
	return u
}

// explain finds the cause by placing the pods that a job lacks on the nodes as they are.
func (u *usage) explain(j *Job, g *Gang) {
	g.HasRules = slices.ContainsFunc(j.Waiting, func(p Pod) bool { return p.HasRules })

	asIs := u.newTrial(j)
	left := asIs.place(makeNoRoom)
	if left == nil {
		g.Cause = unexplained
		return
	}
	g.Cause, g.Shortage = noRoom, asIs.shortage(left)
	if g.Shortage == nil {
		g.Cause, g.ClosedNodes = noNode, u.closedNodes(left)
		return
	}
	g.Occupants = u.occupants(g.Shortage)
	g.IdleGPUs = u.idleGPUs(j)
}

// closedNodes returns the nodes that a pod selects, that are large enough, and that do not take it.
func (u *usage) closedNodes(p *Pod) (closed []ClosedNode) {
	for i := range u.Nodes {
		n := &u.Nodes[i]
		if p.selects(n) && n.closedTo(p) != "" && covers(p.Requests, n.Allocatable) {
			closed = append(closed, ClosedNode{n.Name, n.closedTo(p)})
		}
	}
	return closed
}

// lacking returns the waiting pods without which a job stays below its minimum.
func (j *Job) lacking() []Pod {
	staying := lists.Filter(j.Bound, func(p Pod) bool { return p.stays() && !p.IsOptional })
	return j.Waiting[:min(max(1, j.Needs-len(staying)), len(j.Waiting))]
}

// idleGPUs returns nil if the nodes that a job may use have fewer free GPUs than it lacks.
func (u *usage) idleGPUs(j *Job) *IdleGPUs {
	pods := j.lacking()
	lacks := Amounts{}
	for _, p := range pods {
		lacks.add(p.Requests, 1)
	}
	largest := slices.MaxFunc(pods, func(a, b Pod) int { return cmp.Compare(u.gpus(a.Requests), u.gpus(b.Requests)) })

	free, total := Amounts{}, Amounts{}
	for resource, byNode := range u.free {
		if !u.IsGPU(resource) || lacks[resource] == 0 {
			continue
		}
		for n := range u.Nodes {
			if largest.mayUse(&u.Nodes[n]) {
				free[resource] += max(0, byNode[n])
				total[resource] += u.Nodes[n].Allocatable[resource]
			}
		}
	}
	if u.gpus(free) < u.gpus(lacks) {
		return nil
	}
	return &IdleGPUs{u.gpus(free), u.gpus(total)}
}

func (u *usage) occupants(s *Shortage) (occupants []Occupant) {
	for _, user := range u.users[u.index[s.Node]] {
		holds := user.requests[s.Resource]
		if s.Resource == WholeNode {
			holds = 1
		}
		if holds > 0 {
			occupants = append(occupants, Occupant{Name: user.job.Name, Holds: holds})
		}
	}
	slices.SortStableFunc(occupants, func(a, b Occupant) int { return cmp.Compare(b.Holds, a.Holds) })
	return occupants
}

// findRoom places the pods that a job lacks in several ways: without other jobs, then also with all nodes in service,
// with closed nodes opened, with lost GPUs repaired, and with idle jobs ended.
func (u *usage) findRoom(j *Job, g *Gang) {
	alone := u.newTrialAlone(j)
	fits := alone.place(alone.restoreNode) == nil
	g.FitsAlone = u.newTrialAlone(j).place(makeNoRoom) == nil
	if fits && !g.FitsAlone {
		g.NeedsNodes = alone.opened
	}
	if !fits {
		g.Never = u.never(j, g.Spare != "")
	}
	if t := u.newTrial(j); t.place(t.openNode) == nil {
		g.OpenNodes = t.opened
	}
	if t := u.newTrial(j); t.place(t.repairNode) == nil {
		g.RepairNodes = t.repaired
	}
	if j.Evidence != Declared { // it may be working, so nothing should end for its sake
		return
	}
	if t := u.newTrial(j); t.place(t.endJobs) == nil {
		g.EndJobs = t.endedNames()
	}
}

// roomWithout returns the jobs that are in the way of one, or nil if there are too many.
func (u *usage) roomWithout(j *Job) []string {
	t := u.newTrial(j)
	t.endsAnyJob = true
	if t.place(t.endJobs) != nil {
		return nil
	}
	return t.endedNames()
}

func (t *trial) endedNames() []string {
	return lists.Distinct(lists.Map(t.ended, func(j *Job) string { return j.Name }))
}

// shortage returns nil if the pod may use no node. A node that has the GPUs comes closer than one that lacks them.
func (t *trial) shortage(p *Pod) *Shortage {
	closeness := func(s Shortage) float64 {
		share := float64(s.Free) / float64(s.Needs)
		if s.IsGPU {
			return share
		}
		return 1 + share
	}
	byCloseness := func(a, b Shortage) int { return cmp.Compare(closeness(a), closeness(b)) }
	resources := slices.Sorted(maps.Keys(p.Requests))
	// Among equally close nodes, one that the job does not fill itself shows who is in its way.
	ownPods := make([]int, len(t.Nodes))
	for _, bound := range t.job.Bound {
		n, exists := t.index[bound.Node]
		if exists {
			ownPods[n]++
		}
	}
	isCloser := func(n int, s Shortage, best *Shortage) bool {
		return best == nil || cmp.Or(byCloseness(s, *best), cmp.Compare(ownPods[t.index[best.Node]], ownPods[n])) > 0
	}
	var ofAll, ofLargeEnough *Shortage
	var lacks []Shortage
	for n := range t.Nodes {
		lacks = lacks[:0]
		for _, r := range resources {
			if free := max(0, t.left[r][n]); free < p.Requests[r] {
				lacks = append(lacks, Shortage{Node: t.Nodes[n].Name, Resource: r, IsGPU: t.IsGPU(r), Needs: p.Requests[r], Free: free})
			}
		}
		if len(lacks) == 0 && t.isShared(n) {
			lacks = append(lacks, Shortage{Node: t.Nodes[n].Name, Resource: WholeNode, Needs: 1})
		}
		if len(lacks) == 0 || t.taken[n] || !p.mayUse(&t.Nodes[n]) {
			continue
		}
		worst := slices.MinFunc(lacks, byCloseness)
		if isCloser(n, worst, ofAll) {
			ofAll = new(worst)
		}
		if isCloser(n, worst, ofLargeEnough) && covers(p.Requests, t.Nodes[n].Allocatable, t.Nodes[n].LostGPUs) {
			ofLargeEnough = new(worst)
		}
	}
	return cmp.Or(ofLargeEnough, ofAll) // the other nodes never get room
}
