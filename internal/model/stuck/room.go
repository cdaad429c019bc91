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
	free  []Amounts
	users [][]user
	cost  map[*Job]int64 // of ending a job: the pods that would have to start again
	idle  map[*Job]bool  // the jobs that are known to do no work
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

func (a Amounts) covers(requests Amounts) bool {
	for resource, n := range requests {
		if n > 0 && n > a[resource] {
			return false
		}
	}
	return true
}

func (s *Snapshot) usage() *usage {
	u := &usage{Snapshot: s, users: make([][]user, len(s.Nodes)), cost: map[*Job]int64{}, idle: map[*Job]bool{}}
	index := map[string]int{}
	for n, node := range s.Nodes {
		index[node.Name] = n
		u.free = append(u.free, maps.Clone(node.Allocatable))
	}
	for _, j := range s.Jobs {
		if !j.HasEnded {
			u.cost[j] = int64(len(j.Bound))
		}
		for _, p := range j.Bound {
			n, exists := index[p.Node]
			if !exists {
				continue
			}
			if last := len(u.users[n]) - 1; last < 0 || u.users[n][last].job != j {
				u.users[n] = append(u.users[n], user{j, Amounts{}})
			}
			u.users[n][len(u.users[n])-1].requests.add(p.Requests, 1)
			u.free[n].add(p.Requests, -1)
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
		g.Cause = noNode
		return
	}
	g.Occupants = u.occupants(g.Shortage)
}

func (u *usage) occupants(s *Shortage) (occupants []Occupant) {
	n := slices.IndexFunc(u.Nodes, func(n Node) bool { return n.Name == s.Node })
	for _, user := range u.users[n] {
		holds := user.requests[s.Resource]
		if holds > 0 {
			occupants = append(occupants, Occupant{Name: user.job.Name, Holds: holds})
		}
	}
	slices.SortStableFunc(occupants, func(a, b Occupant) int { return cmp.Compare(b.Holds, a.Holds) })
	return occupants
}

// findRoom places the pods that a job lacks four times: without other jobs, with closed nodes opened, with lost GPUs
// repaired, and with idle jobs ended.
func (u *usage) findRoom(j *Job, g *Gang) {
	alone := u.newTrial(j)
	alone.release(func(other *Job) bool { return other != j && !other.IsDaemon })
	g.FitsAlone = alone.place(makeNoRoom) == nil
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
		g.EndJobs = lists.Map(t.ended, func(j *Job) string { return j.Name })
	}
}

// A trial is one attempt to complete a job.
type trial struct {
	*usage
	job      *Job
	left     []Amounts // by node
	ended    []*Job
	opened   []ClosedNode
	repaired []string
}

func (u *usage) newTrial(j *Job) *trial {
	return &trial{usage: u, job: j, left: lists.Map(u.free, maps.Clone[Amounts])}
}

func (p *Pod) selects(n *Node) bool {
	return topology.MatchAll(p.Selects.NodeSelector, n.Labels) && p.Selects.NodeAffinity.Allows(n.Labels)
}

// closedTo returns why a node does not take a pod, or "".
func (n *Node) closedTo(p *Pod) string {
	if taint := topology.Untolerated(n.Taints, p.Selects.Tolerations); taint != nil && n.Closed == "" {
		return "has the taint " + taint.Key
	}
	return n.Closed
}

func (p *Pod) mayUse(n *Node) bool { return p.selects(n) && n.closedTo(p) == "" }

// firstFit returns the first of some nodes that has room for a pod, or -1.
func (t *trial) firstFit(p *Pod, among func(*Node) bool) int {
	for n := range t.Nodes {
		if t.left[n].covers(p.Requests) && among(&t.Nodes[n]) {
			return n
		}
	}
	return -1
}

// place returns nil once the job has the pods that it needs, and else a pod that has no node. makeRoom returns a
// node for a pod that fits on none, or -1.
func (t *trial) place(makeRoom func(*Pod) int) *Pod {
	staying := lists.Filter(t.job.Bound, func(p Pod) bool { return p.State != Terminating && p.State != NodeNotReady })
	lacking := min(max(1, t.job.Needs-len(staying)), len(t.job.Waiting))
	spare := len(t.job.Waiting) - lacking
	for i := 0; lacking > 0; i++ {
		p := &t.job.Waiting[i]
		n := t.firstFit(p, p.mayUse)
		if n < 0 {
			n = makeRoom(p)
		}
		switch {
		case n >= 0:
			t.left[n].add(p.Requests, -1)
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

// release frees what some jobs hold on all nodes.
func (t *trial) release(leaves func(*Job) bool) {
	for n, users := range t.users {
		for _, other := range users {
			if leaves(other.job) {
				t.left[n].add(other.requests, 1)
			}
		}
	}
}

func (t *trial) openNode(p *Pod) int {
	n := t.firstFit(p, p.selects)
	if n >= 0 {
		t.opened = lists.AppendNew(t.opened, ClosedNode{t.Nodes[n].Name, t.Nodes[n].closedTo(p)})
	}
	return n
}

func (t *trial) repairNode(p *Pod) int {
	for n := range t.Nodes {
		node := &t.Nodes[n]
		if len(node.LostGPUs) == 0 || !p.mayUse(node) || slices.Contains(t.repaired, node.Name) {
			continue
		}
		free := maps.Clone(t.left[n])
		free.add(node.LostGPUs, 1)
		if free.covers(p.Requests) {
			t.left[n] = free
			t.repaired = append(t.repaired, node.Name)
			return n
		}
	}
	return -1
}

// endJobs makes room on the node where that costs least.
func (t *trial) endJobs(p *Pod) int {
	best, least := -1, int64(0)
	var chosen []*Job
	for n := range t.Nodes {
		if !p.mayUse(&t.Nodes[n]) {
			continue
		}
		if jobs, cost := t.victims(p, n); jobs != nil && (best < 0 || cost < least) {
			best, least, chosen = n, cost, jobs
		}
	}
	t.release(func(j *Job) bool { return slices.Contains(chosen, j) })
	t.ended = append(t.ended, chosen...)
	return best
}

// mayEnd reports whether a remedy may name a job. A dump does not show what work is worth, so only idle jobs qualify.
func (t *trial) mayEnd(j *Job) bool {
	takesPrecedence := !j.HasEnded && j.Priority > t.job.Priority
	return t.idle[j] && j != t.job && !j.IsDaemon && !takesPrecedence
}

// victims takes the idle jobs off a node, and puts back those that leave room for the pod, the costliest first.
// It returns nil if the pod does not fit without them either.
func (t *trial) victims(p *Pod, n int) (jobs []*Job, cost int64) {
	others := lists.Filter(t.users[n], func(u user) bool {
		return t.mayEnd(u.job) && !slices.Contains(t.ended, u.job)
	})
	free := maps.Clone(t.left[n])
	for _, other := range others {
		free.add(other.requests, 1)
	}
	if !free.covers(p.Requests) {
		return nil, 0
	}
	for _, other := range others {
		free.add(other.requests, -1)
		if !free.covers(p.Requests) {
			free.add(other.requests, 1)
			jobs = append(jobs, other.job)
			cost += t.cost[other.job]
		}
	}
	return jobs, cost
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
	var ofNodes, ofLargeEnough []Shortage
	for n := range t.Nodes {
		var lacks []Shortage
		for _, r := range resources {
			if free := max(0, t.left[n][r]); free < p.Requests[r] {
				lacks = append(lacks, Shortage{Node: t.Nodes[n].Name, Resource: r, IsGPU: t.IsGPU(r), Needs: p.Requests[r], Free: free})
			}
		}
		if lacks == nil || !p.mayUse(&t.Nodes[n]) {
			continue
		}
		worst := slices.MinFunc(lacks, byCloseness)
		ofNodes = append(ofNodes, worst)
		capacity := maps.Clone(t.Nodes[n].Allocatable)
		capacity.add(t.Nodes[n].LostGPUs, 1)
		if capacity.covers(p.Requests) {
			ofLargeEnough = append(ofLargeEnough, worst)
		}
	}
	if ofLargeEnough != nil { // the other nodes never get room
		ofNodes = ofLargeEnough
	}
	if ofNodes == nil {
		return nil
	}
	// Among equally close nodes, one that the job does not fill itself shows who is in its way.
	ownPods := map[string]int{}
	for _, bound := range t.job.Bound {
		ownPods[bound.Node]++
	}
	return new(slices.MaxFunc(ofNodes, func(a, b Shortage) int {
		return cmp.Or(byCloseness(a, b), cmp.Compare(ownPods[b.Node], ownPods[a.Node]))
	}))
}
