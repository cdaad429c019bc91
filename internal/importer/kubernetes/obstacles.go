package kubernetes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/moment"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces/kube"
	"github.com/gangplan/gangplan/workloads"
)

// ExplainWaits adds obstacles and a tried remedy to the waits that Present names. It restores the moment of the dump
// under the model of the cluster's scheduler. A wait that the model cannot explain gets the reason instead.
func (im *Import) ExplainWaits() {
	var asked []*stuck.Gang
	for i, waits := 0, im.Present.NamedWaits(); i < len(waits); i++ {
		if waits[i].AwaitsScheduler() && waits[i].Obstacles == nil {
			asked = append(asked, &waits[i])
		}
	}
	today := lists.Find(im.Scenario.Policies, func(c *scenario.PolicyChoice) bool { return c.Label == im.Scenario.Today().Policy })
	jobs := im.Present.Jobs
	prioritiesDiffer := slices.ContainsFunc(jobs, func(j *stuck.Job) bool { return !j.IsDaemon && j.Priority != jobs[0].Priority })
	hasRules := today.Name != "per-pod" || prioritiesDiffer
	if asked == nil || !hasRules || im.SchedulerDoubts != nil || im.Present.IsPartial {
		return
	}

	present, err := im.restore(today)
	for _, g := range asked {
		if err == nil {
			present.explain(g)
		} else {
			g.NoAnswer = err.Error()
		}
	}
}

// A restoredDump relates the jobs of a snapshot to those of a moment.
type restoredDump struct {
	inquiry *moment.Inquiry
	waiters map[string]waiter // by the name in the snapshot
	names   map[string]string // in the snapshot, by the ID in the trace
}

type waiter struct {
	position      int // in Moment.Waiting
	priorityClass string
}

func (d *restoredDump) explain(g *stuck.Gang) {
	w, isTraced := d.waiters[g.Name]
	if !isTraced {
		g.NoAnswer = "the model does not have this job"
		return
	}
	answer, err := d.inquiry.Ask(w.position)
	if err != nil {
		g.NoAnswer = err.Error()
		return
	}
	answer.Rename(func(id string) string { return d.names[id] })
	for i := range answer.Obstacles {
		if o := &answer.Obstacles[i]; o.Object == obstacle.OwnPriorityClass && w.priorityClass != "" {
			o.Object = "PriorityClass " + w.priorityClass
			if o.Change != nil {
				o.Change.Object = o.Object
			}
		}
	}
	g.Answer = answer
}

// A liveJob is a job of the trace with its pods in the snapshot. The trace may join what the snapshot keeps apart.
type liveJob struct {
	traced *workloads.Job
	parts  []*stuck.Job
	since  time.Time // of its first binding, or else of its wait
}

func (im *Import) restore(today *scenario.PolicyChoice) (*restoredDump, error) {
	live, err := im.liveJobs()
	if err != nil {
		return nil, err
	}
	config := *im.Scenario.Config
	m := &moment.Moment{Config: &config, Policy: today.Declaration, Params: today.Params}
	nodes, err := im.addClosedNodes(m, live)
	if err != nil {
		return nil, err
	}

	isNamedWait := map[string]bool{}
	for _, g := range im.Present.Waits {
		isNamedWait[g.Name] = g.AwaitsScheduler()
	}
	d := &restoredDump{waiters: map[string]waiter{}, names: map[string]string{}}
	for _, j := range live {
		first := j.parts[0]
		d.names[j.traced.ID] = first.Name
		hasNodes := slices.ContainsFunc(j.parts, func(part *stuck.Job) bool { return len(boundPods(part)) > 0 && !isNamedWait[part.Name] })
		if hasNodes || first.BooksQuota {
			m.Holders = append(m.Holders, holderOf(j, nodes))
			continue
		}
		for _, part := range j.parts {
			d.waiters[part.Name] = waiter{len(m.Waiting), part.PriorityClass}
		}
		m.Waiting = append(m.Waiting, moment.Waiter{Job: j.traced, IsAdmitted: first.Queued.IsZero()})
	}
	d.inquiry, err = m.Restore()
	return d, err
}

// boundPods leaves out placeholders, which the model of YuniKorn makes itself.
func boundPods(j *stuck.Job) []stuck.Pod {
	return lists.Filter(j.Bound, func(p stuck.Pod) bool { return !p.IsPlaceholder })
}

// liveJobs returns the jobs that have pods or wait, the oldest first. It fails if the model would lack GPUs that are in use.
func (im *Import) liveJobs() (live []*liveJob, err error) {
	config := im.Scenario.Config
	latest := map[string]int{} // a name may have been used before
	for j := 0; j < config.NumJobs() && len(im.Jobs) > 0; j++ {
		latest[config.Job(j).ID] = j
	}

	byPosition := map[int]*liveJob{}
	for _, j := range im.Present.Jobs {
		name := strings.TrimPrefix(j.Name, "pod ")
		position, isTraced := latest[cmp.Or(j.Workload, strings.TrimPrefix(name, "default/"))]
		namespace, _, _ := strings.Cut(name, "/")
		bound := boundPods(j)
		isMissing := func(p stuck.Pod) bool { return milliGPUs(p) > 0 && !im.foreign[namespace+"/"+p.Name] }
		isForeign := len(bound) > 0 && im.foreign[namespace+"/"+bound[0].Name]
		switch {
		case !isTraced && slices.ContainsFunc(bound, isMissing):
			return nil, fmt.Errorf("the model does not have %s, which holds GPUs", j.Name)
		case !isTraced || isForeign || len(j.Bound)+len(j.Waiting) == 0 && j.Queued.IsZero() && !j.BooksQuota:
			continue
		case byPosition[position] == nil:
			byPosition[position] = &liveJob{traced: new(config.Job(position)), since: sinceOf(j)}
			live = append(live, byPosition[position])
		}
		byPosition[position].parts = append(byPosition[position].parts, j)
	}
	slices.SortStableFunc(live, func(a, b *liveJob) int { return a.since.Compare(b.since) })
	return live, nil
}

func milliGPUs(p stuck.Pod) (milli int64) {
	for resource, amount := range p.Requests {
		if kube.ResourceOf(resource) == topology.GPU {
			milli += amount
		}
	}
	return milli
}

func sinceOf(j *stuck.Job) time.Time {
	first := func(pods []stuck.Pod) time.Time {
		return slices.MinFunc(pods, func(a, b stuck.Pod) int { return a.Since.Compare(b.Since) }).Since
	}
	switch {
	case len(j.Bound) > 0:
		return first(j.Bound)
	case j.Queued.IsZero() && len(j.Waiting) > 0:
		return first(j.Waiting)
	}
	return cmp.Or(j.Queued, j.Suspended)
}

// setOf returns the PodSet whose requests come closest to those of a pod. A webhook may have added containers to it.
func setOf(j *workloads.Job, p stuck.Pod) int {
	gpus := milliGPUs(p)
	distance := func(s int) []int64 {
		request := j.PodSets[s].Request
		gap := func(a, b int64) int64 { return max(a-b, b-a) }
		return []int64{gap(request[topology.GPU], gpus), gap(request[topology.CPU], p.Requests["cpu"]), gap(request[topology.Memory], p.Requests["memory"])}
	}
	closest := 0
	for s := 1; s < len(j.PodSets); s++ {
		if slices.Compare(distance(s), distance(closest)) < 0 {
			closest = s
		}
	}
	return closest
}

func holderOf(j *liveJob, nodes map[string]int32) moment.Holder {
	sets := j.traced.PodSets
	h := moment.Holder{Job: j.traced, Nodes: make([][]int32, len(sets)), Pending: make([]int32, len(sets))}
	for _, part := range j.parts {
		for _, p := range boundPods(part) {
			s := setOf(j.traced, p)
			h.Nodes[s] = append(h.Nodes[s], nodes[p.Node])
		}
		for _, p := range part.Waiting {
			if !p.IsPlaceholder {
				h.Pending[setOf(j.traced, p)]++
			}
		}
	}
	for s := 0; s < len(sets) && j.parts[0].BooksQuota; s++ {
		h.Pending[s] = sets[s].Count
	}
	return h
}

// addClosedNodes gives a moment the nodes that a scenario leaves out as cordoned or not ready, if they have pods: those
// still use quota. Each is just large enough. The result has the index of every node by its name.
func (im *Import) addClosedNodes(m *moment.Moment, live []*liveJob) (map[string]int32, error) {
	cluster := m.Config.Cluster
	nodes, index := slices.Clone(cluster.Nodes), nodeIndex(cluster)
	if len(nodes) == 0 {
		return nil, errors.New("no node is schedulable")
	}
	labels := map[string]map[string]string{}
	for _, n := range im.Present.Nodes {
		labels[n.Name] = n.Labels
	}

	for _, j := range live {
		for _, p := range slices.Concat(lists.Map(j.parts, boundPods)...) {
			if _, exists := index[p.Node]; !exists {
				index[p.Node] = int32(len(nodes))
				nodes = append(nodes, topology.Node{Name: p.Node, Path: nodes[0].Path, GPUModel: cmp.Or(cluster.Models...), Labels: labels[p.Node]})
			}
			if n := index[p.Node]; int(n) >= len(cluster.Nodes) {
				set := &j.traced.PodSets[setOf(j.traced, p)]
				request := set.Request
				request[topology.Pods] = 1
				nodes[n].Allocatable = nodes[n].Allocatable.Plus(request)
				for name, amount := range set.Extended {
					put(&nodes[n].Extended, name, nodes[n].Extended[name]+amount)
				}
			}
		}
	}
	closed := lists.Map(nodes[len(cluster.Nodes):], func(n topology.Node) string { return n.Name })
	if len(closed) == 0 {
		return index, nil
	}

	whole, err := topology.Build(cluster.Levels, nodes)
	if err != nil {
		return nil, fmt.Errorf("the model cannot have the pods on %s, which takes no new ones", closed[0])
	}
	m.Config.Cluster, index = whole, nodeIndex(whole)
	m.Unschedulable = lists.Map(closed, func(name string) int32 { return index[name] })
	return index, nil
}

func nodeIndex(c *topology.Cluster) map[string]int32 {
	index := make(map[string]int32, len(c.Nodes))
	for n := range c.Nodes {
		index[c.Nodes[n].Name] = int32(n)
	}
	return index
}
