package scenario

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Event is an external action on a node, on pods or on a job. An action on a node takes node, or
// job and pod for the node of that pod. Actions that no longer apply are skipped.
type Event struct {
	At   Duration `yaml:"at,required"` // in any order, after the job's submit
	Do   string   `yaml:"do,required"` // the action
	Node string   `yaml:"node"`
	Job  string   `yaml:"job"`
	Pod  *int32   `yaml:"pod"` // rank
}

// actionNames are the values of an event's do field.
var actionNames = []string{"down", "up", "add", "delete", "unreachable", "cordon", "uncordon",
	"deletePod", "failPod", "deleteJob", "deactivate", "activate"}

var actionKinds = []sim.ActionKind{sim.DoDown, sim.DoUp, sim.DoUp, sim.DoDelete, sim.DoUnreachable, sim.DoCordon, sim.DoUncordon,
	sim.DoDeletePod, sim.DoFailPod, sim.DoDeleteJob, sim.DoDeactivate, sim.DoActivate}

// resolveEvents orders the events by time. A node whose first event is add starts out deleted.
func (r *resolver) resolveEvents() {
	if len(r.Events) == 0 {
		return
	}
	nodes, jobs := nodeIndex(r.cluster), r.jobIndex()
	seen := map[int32]bool{}
	var absent, list []sim.Action
	order := slices.Clone(r.Events)
	index := make([]int, len(order))
	for i := range index {
		index[i] = i
	}
	slices.SortStableFunc(index, func(a, b int) int { return cmp.Compare(order[a].At, order[b].At) })
	for _, i := range index {
		e := &order[i]
		a := r.action(at("events", i), e, nodes, jobs)
		if a.Node >= 0 && !seen[a.Node] && e.Do == "add" {
			absent = append(absent, sim.Action{Do: sim.DoDelete, Node: a.Node, Job: -1})
		}
		seen[a.Node] = true
		list = append(list, a)
	}
	r.out.Config.Actions = append(absent, list...)
}

// jobIndex maps job IDs to indexes. The workload must already be resolved and sorted.
func (r *resolver) jobIndex() map[string]int32 {
	jobs := map[string]int32{}
	if !slices.ContainsFunc(r.Events, func(e Event) bool { return e.Job != "" }) {
		return jobs
	}
	for j := range r.out.Config.NumJobs() {
		jobs[r.out.Config.Job(j).ID] = int32(j)
	}
	return jobs
}

func (r *resolver) action(p path, e *Event, nodes, jobs map[string]int32) sim.Action {
	a := sim.Action{Time: int64(e.At), Do: enum(r, p.To("do"), e.Do, actionNames, actionKinds...), Node: -1, Job: -1, Rank: workloads.AllPods}
	if e.Node != "" {
		n, ok := nodes[e.Node]
		if !ok {
			r.fail(p.To("node"), "%s", unknownNode(e.Node, r.cluster))
		}
		a.Node = n
	}
	if e.Job != "" {
		a.Job = r.eventJob(p, e, jobs)
		r.checkSubmitted(p, e, a.Job)
	}
	if e.Pod != nil {
		a.Rank = *e.Pod
		r.checkPod(p, &a)
	}
	r.checkTarget(p, e, a.Do)
	return a
}

func (r *resolver) eventJob(p path, e *Event, jobs map[string]int32) int32 {
	j, ok := jobs[e.Job]
	if !ok {
		names := slices.Sorted(maps.Keys(jobs))
		r.fail(p.To("job"), "there is no job %s%s", decode.Quote(e.Job), text.Hint(e.Job, names))
		return -1
	}
	return j
}

// checkSubmitted rejects an event on a job that does not exist yet. Events precede submissions at
// the same instant.
func (r *resolver) checkSubmitted(p path, e *Event, job int32) {
	if job < 0 {
		return
	}
	if submit := Duration(r.out.Config.Job(int(job)).Submit); e.At <= submit {
		r.fail(p.To("at"), "%s: expected a time after job %s is submitted, at %s", e.At, decode.Quote(e.Job), submit)
	}
}

func (r *resolver) checkPod(p path, a *sim.Action) {
	switch {
	case a.Job < 0:
		r.fail(p.To("pod"), "expected job beside it")
	case a.Rank < 0 || a.Rank >= r.out.Config.Template(int(a.Job)).Pods():
		r.fail(p.To("pod"), "%d: the job has pods 0 to %d", a.Rank, r.out.Config.Template(int(a.Job)).Pods()-1)
	}
}

// checkTarget rejects an event whose target does not suit its action.
func (r *resolver) checkTarget(p path, e *Event, do sim.ActionKind) {
	node, job, pod := e.Node != "", e.Job != "", e.Pod != nil
	switch do {
	case sim.DoDeletePod, sim.DoFailPod:
		if !job || node == pod {
			r.fail(p, "%s: expected job, and either pod or node", e.Do)
		}
	case sim.DoDeleteJob, sim.DoDeactivate, sim.DoActivate:
		if !job || node || pod {
			r.fail(p, "%s: expected job, and nothing else", e.Do)
		}
	default:
		if node == pod || job != pod {
			r.fail(p, "%s: expected node, or job and pod", e.Do)
		}
	}
}
