package watch

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/kube"
)

// jobGroup holds the Jobs, Workloads and pods that share a root owner.
type jobGroup struct {
	kind, namespace, name string
	root                  string // key of the root owner
	jobs, workloads, pods []*object
}

// names returns the ids by which a scenario may refer to the group, most specific first.
func (u *jobGroup) names() []string {
	names := []string{u.namespace + "/" + u.name, u.name}
	for _, w := range u.workloads {
		names = append(names, w.Namespace+"/"+w.Name, w.Name)
	}
	return names
}

// first returns the first Job, or else Workload, or else pod.
func (u *jobGroup) first() *object {
	for _, list := range [][]*object{u.jobs, u.workloads, u.pods} {
		if len(list) > 0 {
			return list[0]
		}
	}
	return nil
}

// position names the group with its file and line.
func (u *jobGroup) position() string {
	t := u.first()
	return fmt.Sprintf("%s/%s/%s (%s:%d)", u.kind, u.namespace, u.name, t.File, t.Line)
}

// groups partitions the objects by root owner. It drops groups with neither a Job nor a Workload,
// such as the pods of services.
func (w *Watch) groups() []*jobGroup {
	byRoot := map[string]*jobGroup{}
	var list []*jobGroup
	for _, t := range w.order {
		if t.Node != nil {
			continue
		}
		kind, name, key := w.rootOf(t)
		u := byRoot[key]
		if u == nil {
			u = &jobGroup{kind: kind, namespace: t.Namespace, name: name, root: key}
			byRoot[key], list = u, append(list, u)
		}
		switch {
		case t.Pod != nil:
			u.pods = append(u.pods, t)
		case t.Job != nil:
			u.jobs = append(u.jobs, t)
		default:
			u.workloads = append(u.workloads, t)
		}
	}
	return slices.DeleteFunc(list, func(u *jobGroup) bool { return len(u.jobs)+len(u.workloads) == 0 })
}

// rootOf follows owner references as far as the record allows.
func (w *Watch) rootOf(t *object) (kind, name, key string) {
	if t.Pod != nil && t.Pod.Group != "" {
		return "Workload", t.Pod.Group, "group/" + t.Namespace + "/" + t.Pod.Group
	}
	if t.Workload != nil && slices.ContainsFunc(t.OwnerReferences, func(o kube.Owner) bool { return o.Kind == "Pod" }) {
		return t.Kind, t.Name, "group/" + t.Namespace + "/" + t.Name
	}
	for range maxOwners {
		o := t.Controller()
		if o == nil && t.Pod != nil && t.Pod.Job != "" {
			o = &kube.Owner{Kind: "Job", Name: t.Pod.Job}
		} else if o == nil && t.Workload != nil && len(t.OwnerReferences) > 0 {
			o = &t.OwnerReferences[0]
		}
		if o == nil {
			break
		}
		above := w.find(o, t.Namespace)
		if above == nil {
			return o.Kind, o.Name, cmp.Or(o.UID, o.Kind+"/"+t.Namespace+"/"+o.Name)
		}
		t = above
	}
	return t.Kind, t.Name, cmp.Or(t.UID, t.String())
}

// maxOwners bounds an owner chain, which may be cyclic in a corrupt record.
const maxOwners = 8

// find returns an owner that was seen, or nil.
func (w *Watch) find(o *kube.Owner, namespace string) *object {
	if t := w.objects[o.UID]; t != nil && o.UID != "" {
		return t
	}
	t := w.named[(&kube.WatchEvent{Kind: o.Kind, Metadata: kube.Metadata{Namespace: namespace, Name: o.Name}}).String()]
	if t != nil && (o.UID == "" || t.UID == "") {
		return t
	}
	return nil
}

// match maps a scenario's job ids to groups and returns the unmatched groups separately.
func match(groups []*jobGroup, ids []string) (named map[string]*jobGroup, others []*jobGroup, err error) {
	named = map[string]*jobGroup{}
	known := map[string]bool{}
	for _, id := range ids {
		known[id] = true
	}
	for _, u := range groups {
		i := slices.IndexFunc(u.names(), func(name string) bool { return known[name] })
		if i < 0 {
			others = append(others, u)
			continue
		}
		id := u.names()[i]
		if have := named[id]; have != nil {
			return nil, nil, fmt.Errorf("two jobs of the record are called %s: %s and %s: one run is compared at a time; "+
				"select one namespace, or use ids such as namespace/name", id, have.position(), u.position())
		}
		named[id] = u
	}
	if len(named) == 0 {
		return nil, nil, noMatch(groups, ids)
	}
	return named, others, nil
}

// noJobs returns the error for a record without Jobs or Workloads. Pods alone do not show when
// their job was submitted or ended.
func (w *Watch) noJobs() error {
	var pods, nodes int
	for _, t := range w.order {
		switch {
		case t.Pod != nil:
			pods++
		case t.Node != nil:
			nodes++
		}
	}
	of, has := "", ""
	if w.Namespace != "" {
		of = " of the namespace " + w.Namespace
	}
	switch {
	case pods > 0:
		has = ", only " + text.Count(pods, "pod")
	case nodes > 0:
		has = ", only " + text.Count(nodes, "node")
	}
	return fmt.Errorf("no Job and no Workload%s is in the record%s: watch jobs as well, and workloads where there is Kueue, "+
		"as in kubectl get jobs -A --watch --output-watch-events -o json", of, has)
}

func noMatch(groups []*jobGroup, ids []string) error {
	var names []string
	for _, u := range groups {
		names = append(names, u.name)
	}
	slices.Sort(names)
	names = slices.Compact(names)
	hint := text.Hint(ids[0], names)
	return fmt.Errorf("no job of the scenario is in the record: %q was not found; the record has %s%s", ids[0], text.Few(names, 5), hint)
}
