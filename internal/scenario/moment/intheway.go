package moment

import (
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// An Outsider is a running pod that the policy does not manage, such as a notebook. Its node is smaller by its requests.
type Outsider struct {
	Job, Node string
	Request   topology.Resources
	Extended  map[string]int64
}

// An ImpairedNode is cordoned, is not ready, or has lost GPUs.
type ImpairedNode struct {
	Name  string
	Path  []string           // its domain on each level, down to itself
	Whole topology.Resources // once it is open and repaired
}

// onRealNodes repeats the search for a domain with the outsiders and the impaired nodes. Otherwise a rack with a notebook
// or a cordoned node would seem too small for ever.
func (m *Moment) onRealNodes(found []obstacle.Obstacle) []obstacle.Obstacle {
	o := obstacle.OfTopology(found)
	if o == nil {
		return found
	}
	search := o.Domain.Search
	nodes := map[string]*obstacle.Node{}
	for _, n := range search.Nodes {
		nodes[n.Name] = n
	}

	for _, p := range m.Outsiders {
		n := nodes[p.Node]
		n.InService = n.InService.Plus(p.Request)
		n.Whole = n.Whole.Plus(p.Request)
		n.Pods = append(n.Pods, obstacle.Pod{Job: p.Job, Request: p.Request})
	}
	for _, impaired := range m.Impaired {
		n := nodes[impaired.Name]
		if n == nil { // the run knows nothing of it, and "never" must hold even if it suits the job
			n = &obstacle.Node{Name: impaired.Name, Suits: slices.Repeat([]bool{true}, len(search.Needs))}
			search.Nodes = append(search.Nodes, n)
		}
		n.Path = impaired.Path
		n.Whole = impaired.Whole
	}

	o.Domain = search.Closest(slices.Index(search.Levels, o.Domain.Level))
	return lists.Filter(found, func(o obstacle.Obstacle) bool { return o.Rule != obstacle.NoDomain || o.Domain != nil })
}

// occupantsOf returns the jobs that book idle quota or occupy the closest domain.
func occupantsOf(obstacles []obstacle.Obstacle) (jobs []string) {
	for _, o := range obstacles {
		switch {
		case o.IsNext:
		case o.Domain != nil:
			jobs = append(jobs, o.Domain.Occupants...)
		case o.Limit != nil:
			jobs = append(jobs, o.Limit.BookedBy...)
		}
	}
	return jobs
}

// TryWithout runs the moment without some holders or outsiders. It returns those if the waiting job then starts and
// evicts nothing. If other waiting jobs start in its place, it returns those as ahead.
func (q *Inquiry) TryWithout(waiter int, jobs []string) (inTheWay, ahead []string) {
	own := q.moment.Waiting[waiter].Job.ID
	jobs = lists.Filter(lists.Distinct(jobs), func(job string) bool { return job != own })
	if len(jobs) == 0 || !slices.Contains(q.waiters, waiter) {
		return nil, nil
	}

	key := fmt.Sprintf("without %q", jobs)
	if _, isTried := q.tried[key]; !isTried {
		q.tried[key] = q.runWithout(jobs)
	}
	t := q.tried[key]
	switch {
	case t == nil || len(t.victims) > 0:
		return nil, nil
	case t.hasStarted(waiter):
		return jobs, nil
	}

	for _, other := range q.waiters {
		if _, isInRun := t.positions[other]; isInRun && t.hasStarted(other) {
			ahead = append(ahead, q.moment.Waiting[other].Job.ID)
		}
	}
	return nil, ahead
}

// runWithout returns nil if the other holders are not restored.
func (q *Inquiry) runWithout(jobs []string) *trial {
	isGone := map[string]bool{}
	for _, job := range jobs {
		isGone[job] = true
	}

	m := *q.moment
	m.Holders = lists.Filter(m.Holders, func(h Holder) bool { return !isGone[h.Job.ID] })
	if err := m.giveBack(lists.Filter(m.Outsiders, func(p Outsider) bool { return isGone[p.Job] })); err != nil {
		return nil
	}

	rest := &Inquiry{moment: &m, overrun: q.overrun}
	rest.holders = lists.Filter(q.holders, func(j workloads.Job) bool { return !isGone[j.ID] })
	rest.waiters = lists.Filter(q.waiters, func(i int) bool { return !isGone[m.Waiting[i].Job.ID] })
	t, err := rest.run(m.setup(-1), -1)
	if err != nil {
		return nil
	}
	return t
}

// giveBack replaces Config by one whose nodes have the room of some outsiders. The nodes keep their order.
func (m *Moment) giveBack(pods []Outsider) (err error) {
	if len(pods) == 0 {
		return nil
	}
	_, onNode := lists.Keyed(pods, func(p Outsider) string { return p.Node })
	nodes := slices.Clone(m.Config.Cluster.Nodes)
	for i := range nodes {
		n := &nodes[i]
		for _, p := range onNode[n.Name] {
			n.Allocatable = n.Allocatable.Plus(p.Request)
			n.Extended = maps.Clone(n.Extended)
			for name, amount := range p.Extended {
				n.Extended[name] += amount
			}
		}
	}

	m.Config = new(*m.Config)
	m.Config.Cluster, err = topology.Build(m.Config.Cluster.Levels, nodes)
	return err
}
