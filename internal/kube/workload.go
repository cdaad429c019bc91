package kube

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// trace is the job of a Workload before level names, priorities and default requests, which
// depend on other objects, are resolved.
type trace struct {
	job     workloads.Job
	created time.Time
	class   string
	pods    []PodSpec // parallel to job.PodSets

	requeues int // see countRequeues
}

// Since returns when a condition became true, or the zero time if it is not true.
func (w *Workload) Since(name string) time.Time { return condition(w.Status.Conditions, name).since() }

func (w *Workload) check(c *checker) {
	if w.Metadata.CreationTimestamp == "" {
		c.fail(At("metadata", "creationTimestamp"), "missing: expected when it was created, as an API server prints it")
	}
	names := map[string]int{}
	minimal := -1
	for i := range w.Spec.PodSets {
		s, at := &w.Spec.PodSets[i], specPath.To("podSets", i)
		name := cmp.Or(s.Name, "main")
		if k, ok := names[name]; ok {
			c.fail(at.To("name"), "%s is the name of podSets[%d] already", decode.Quote(name), k)
		}
		names[name] = i
		if s.MinCount != nil && minimal >= 0 {
			c.fail(at.To("minCount"), "podSets[%d] has one already: expected it in one PodSet at most", minimal)
		} else if s.MinCount != nil {
			minimal = i
		}
		if s.MinCount != nil && *s.MinCount > s.count() {
			c.fail(at.To("minCount"), "%d: expected at most count, which is %d", *s.MinCount, s.count())
		}
		c.reserved(at.To("template", "spec"), &s.Template.Spec)
		c.tolerations(at.To("template", "spec", "tolerations"), s.Template.Spec.Tolerations)
		c.topologyRequest(at.To("topologyRequest"), s.TopologyRequest)
	}
	types := map[string]int{}
	for i := range w.Status.Conditions {
		name := w.Status.Conditions[i].Type
		if k, ok := types[name]; ok {
			c.fail(At("status", "conditions", i, "type"), "%s is the type of conditions[%d] already", decode.Quote(name), k)
		}
		types[name] = i
	}
}

// count defaults to 1.
func (s *PodSet) count() int32 { return int32(orOne(s.Count)) }

// reserved rejects requests for the pods resource, which Kueue counts itself.
func (c *checker) reserved(p Path, s *PodSpec) {
	for _, list := range []struct {
		field      string
		containers []Container
	}{{"initContainers", s.InitContainers}, {"containers", s.Containers}} {
		for i := range list.containers {
			r := &list.containers[i].Resources
			for _, amounts := range []struct {
				field string
				of    Amounts
			}{{"requests", r.Requests}, {"limits", r.Limits}} {
				if _, ok := amounts.of["pods"]; ok {
					c.fail(p.To(list.field, i, "resources", amounts.field, "pods"), "pods are counted by Kueue itself: expected no request of them")
				}
			}
		}
	}
}

// topologyRequest checks that at most one mode is set and that slices have a size.
func (c *checker) topologyRequest(p Path, t *TopologyRequest) {
	if t == nil {
		return
	}
	unconstrained := t.Unconstrained != nil && *t.Unconstrained
	given := ""
	for _, mode := range []struct {
		field string
		set   bool
	}{{"required", t.Required != ""}, {"preferred", t.Preferred != ""}, {"unconstrained", unconstrained}} {
		if mode.set && given != "" {
			c.fail(p.To(mode.field), "there is %s already: expected one of required, preferred and unconstrained", given)
		} else if mode.set {
			given = mode.field
		}
	}
	switch {
	case t.SliceTopology != "" && t.SliceSize == nil:
		c.fail(p.To("podSetSliceSize"), "missing: expected it beside podSetSliceRequiredTopology")
	case t.SliceTopology == "" && t.SliceSize != nil:
		c.fail(p.To("podSetSliceSize"), "expected podSetSliceRequiredTopology beside it")
	case t.SliceTopology != "" && t.Layers != nil:
		c.fail(p.To("podsetSliceRequiredTopologyConstraints"), "expected no podSetSliceRequiredTopology beside it")
	}
}

// sharedPods returns the pods of a recent Workload if they are equal, and otherwise these. They are a
// third of what a Workload takes, and most Workloads repeat those of others.
func (d *Dump) sharedPods(pods []PodSpec) []PodSpec {
	const remembered = 16
	for _, recent := range slices.Backward(d.recentPods) {
		if reflect.DeepEqual(recent, pods) {
			return recent
		}
	}
	d.recentPods = append(d.recentPods[max(0, len(d.recentPods)+1-remembered):], pods)
	return pods
}

// makeJob converts a valid Workload while its YAML nodes can still position errors. Levels remain
// node labels.
func (d *Dump) makeJob(w *Item[Workload]) error {
	s, t := &w.T.Spec, &w.T.trace
	t.created = parseTime(w.T.Metadata.CreationTimestamp)
	t.class = cmp.Or(s.PriorityClassName, s.PriorityClassRef.Name)
	j := &t.job
	*j = workloads.NewJob(w.Namespace+"/"+w.Name, 0)
	j.Tenant, j.Namespace, j.Duration = w.Namespace, w.Namespace, -1
	if s.QueueName != "" {
		j.Queue = w.Namespace + "/" + s.QueueName
	}
	if s.Priority != nil {
		j.Priority = *s.Priority
	}
	if s.MaximumExecutionTime != nil {
		j.AdmittedLimit = int64(*s.MaximumExecutionTime) * int64(time.Second)
	}
	var from []int // index of each job PodSet in the Workload
	for i := range s.PodSets {
		if s.PodSets[i].count() == 0 {
			continue
		}
		set, err := d.podSet(&w.Object, specPath.To("podSets", i), &s.PodSets[i])
		if err != nil {
			return err
		}
		j.PodSets, from = append(j.PodSets, set), append(from, i)
		t.pods = append(t.pods, s.PodSets[i].Template.Spec)
	}
	if len(from) == 0 {
		return nil
	}
	t.pods = d.sharedPods(t.pods)
	d.noteKueueKeys(&w.T.Metadata)
	j.PlainPods = slices.ContainsFunc(w.T.Metadata.OwnerReferences, func(o Owner) bool { return o.Kind == "Pod" })
	dropSingletonGroups(j.PodSets)
	setTolerate(j, &t.pods[0])
	hoistTerms(j)
	return validJob(&w.Object, j, from)
}

// validJob runs workloads.Validate and positions its error in the Workload.
func validJob(o *Object, j *workloads.Job, from []int) error {
	sound := *j
	sound.Duration = 0 // it may not be known yet
	err := workloads.Validate(&sound)
	e, ok := errors.AsType[*workloads.FieldError](err)
	if !ok {
		return err
	}
	at, k := specPath.To("podSets"), 0
	if n, _ := fmt.Sscanf(e.Field, "podsets[%d]", &k); n == 1 && k < len(from) {
		at = at.To(from[k])
		for _, field := range []struct {
			theirs string
			ours   Path
		}{{"count", At("count")}, {"request", At("count")}, {"topology.slices", At("topologyRequest", "podSetSliceSize")}, {"topology", At("topologyRequest")}} {
			if strings.HasPrefix(e.Field, fmt.Sprintf("podsets[%d].%s", k, field.theirs)) {
				return o.Fail(at.To(field.ours...), "%s", e.Problem)
			}
		}
	}
	return o.Fail(at, "%s", e.Problem)
}

func (d *Dump) podSet(o *Object, p Path, given *PodSet) (set workloads.PodSet, err error) {
	set.Name, set.Count = cmp.Or(given.Name, "main"), given.count()
	if given.MinCount != nil {
		if set.MinCount = max(1, *given.MinCount); *given.MinCount == 0 {
			d.unknown.add("admission without pods: minCount 0 counts as 1")
		}
	}
	d.notePod(&given.Template.Spec)
	d.noteKueueKeys(&given.Template.Metadata)
	d.noteOtherScheduler(given.Template.Spec.SchedulerName)
	d.podRequests("", &given.Template.Spec).put(&set)
	if err := setNodeConstraints(o, p.To("template", "spec"), &given.Template.Spec, &set); err != nil {
		return set, err
	}
	set.Topology = topologyOf(o, p.To("topologyRequest"), given.TopologyRequest)
	set.Terms, err = termsOf(o, p.To("template"), &given.Template)
	return set, err
}

// topologyOf converts a topology request and saves the positions of its levels.
func topologyOf(o *Object, p Path, given *TopologyRequest) (t workloads.TopologyRequest) {
	if given == nil {
		return t
	}
	level := func(field string, label string) string {
		o.mark(p.To(field))
		return label
	}
	t.Group = given.Group
	switch {
	case given.Required != "":
		t.Mode, t.Level = workloads.TopologyRequired, level("required", given.Required)
	case given.Preferred != "":
		t.Mode, t.Level = workloads.TopologyPreferred, level("preferred", given.Preferred)
	case given.Unconstrained != nil && *given.Unconstrained:
		t.Mode = workloads.TopologyUnconstrained
	case given.SliceTopology != "" || given.Layers != nil:
		t.Mode = workloads.TopologySliceOnly
	}
	if given.SliceTopology != "" && given.SliceSize != nil {
		t.Slices[0] = workloads.Slice{Level: level("podSetSliceRequiredTopology", given.SliceTopology), Size: *given.SliceSize}
	}
	for i, l := range given.Layers {
		t.Slices[i] = workloads.Slice{Level: level("podsetSliceRequiredTopologyConstraints", l.Topology), Size: l.Size}
	}
	return t
}

// dropSingletonGroups dissolves PodSet groups whose other members have no pods.
func dropSingletonGroups(sets []workloads.PodSet) {
	members := map[string]int{}
	for i := range sets {
		members[sets[i].Topology.Group]++
	}
	for i := range sets {
		if t := &sets[i].Topology; members[t.Group] == 1 {
			t.Group = ""
		}
	}
}
