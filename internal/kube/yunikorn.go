package kube

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const (
	yunikornScheduler = "yunikorn"
	yunikornPrefix    = "yunikorn.apache.org/"
	taskGroupName     = yunikornPrefix + "task-group-name"
	taskGroups        = yunikornPrefix + "task-groups"
	policyParameters  = yunikornPrefix + "schedulingPolicyParameters"
)

// knownYuniKornKeys are the labels and annotations that are read, and those that are only
// bookkeeping. Users matter only to limits and access lists, which have their own notices.
var knownYuniKornKeys = strings.Fields(`app-id queue task-group-name task-groups schedulingPolicyParameters
	allow-preemption placeholder scheduled-at user.info username`)

func isUnreadYuniKornKey(key string) bool {
	name, ours := strings.CutPrefix(key, yunikornPrefix)
	return ours && !slices.Contains(knownYuniKornKeys, name)
}

// isPlaceholder reports whether the shim has created a pod. Older shims use the public prefix.
func isPlaceholder(pod *Object) bool {
	flag := func(prefix string) bool { return pod.text("metadata", "annotations", prefix+"placeholder") == "true" }
	return flag("internal."+yunikornPrefix) || flag(yunikornPrefix)
}

// taskGroup describes the placeholders of some pods.
type taskGroup struct {
	Name         string
	MinMember    uint16
	MinResource  map[string]any // quantities, as text or numbers
	NodeSelector map[string]string

	Tolerations, TopologySpreadConstraints []any
	Affinity                               map[string]any
}

// application holds what pods say about their YuniKorn application. One pod may say it for all.
type application struct {
	taskGroups []taskGroup
	labels     map[string]string // the style and the timeout
}

// readApplication adds the annotations of a pod to an application. The first pod to give one wins.
func (m *Manifests) readApplication(app *application, o *Object, p *part) error {
	annotations := p.template.Metadata.Annotations
	app.labels = lists.Merged(m.dump.parameterLabels(annotations[policyParameters]), app.labels)
	text := annotations[taskGroups]
	if text == "" {
		return nil
	}
	var list []taskGroup
	if json.Unmarshal([]byte(text), &list) != nil {
		return o.Fail(p.at.To("metadata", "annotations", taskGroups), "expected a JSON list of objects with name and minMember")
	}
	if app.taskGroups == nil {
		app.taskGroups = list
	}
	return nil
}

// parameterLabels converts schedulingPolicyParameters. Like the shim, it skips what it cannot read.
func (d *Dump) parameterLabels(text string) map[string]string {
	labels := map[string]string{}
	for _, parameter := range strings.Fields(text) {
		key, value, _ := strings.Cut(parameter, "=")
		seconds, err := strconv.ParseUint(value, 10, 31)
		switch {
		case key == "gangSchedulingStyle" && (value == "Soft" || value == "Hard"):
			labels[podsets.GangStyleLabel] = value
		case key == "placeholderTimeoutInSeconds" && err == nil:
			if seconds > 0 { // 0 selects the default
				labels[podsets.GangTimeoutLabel] = strconv.FormatUint(seconds, 10) + "s"
			}
		default:
			d.unknown.add("the parameter " + decode.Quote(parameter) + " in " + policyParameters +
				": expected gangSchedulingStyle=Soft or Hard, or placeholderTimeoutInSeconds=N")
		}
	}
	return labels
}

// isForYuniKorn reports whether a job was written for YuniKorn, whose admission controller also
// takes pods that name no scheduler. Other jobs would get task groups when they move to it.
func (m *Manifests) isForYuniKorn(g *gang) bool {
	configured := slices.ContainsFunc(m.dump.batch, func(o *Object) bool { return o.Kind == yunikornConfig })
	configured = configured || m.dump.pods.schedulers[yunikornScheduler] > 0
	return slices.ContainsFunc(g.parts, func(p part) bool {
		name := cmp.Or(p.template.Spec.SchedulerName, "default-scheduler")
		annotations := p.template.Metadata.Annotations
		return name == yunikornScheduler || configured && name == "default-scheduler" ||
			annotations[taskGroupName]+annotations[taskGroups] != ""
	})
}

// getsTaskGroups reports whether a job's operator writes task groups for all its pods.
func (g *gang) getsTaskGroups() bool {
	_, ray := g.meta.Labels["ray.io/gang-scheduling-enabled"]
	return ray || g.batchScheduler == yunikornScheduler
}

// setYuniKornLabels puts a job's own settings into the labels of its PodSets. The pods of a pod
// group get their placeholders in closeGroup, when all its annotations are known.
func (m *Manifests) setYuniKornLabels(g *gang, j *workloads.Job) error {
	var app application
	var tasks []string
	m.dump.noteNamespace(j.Namespace)
	for i := range g.parts {
		p := &g.parts[i]
		if err := m.readApplication(&app, p.in, p); err != nil {
			return err
		}
		tasks = append(tasks, p.template.Metadata.Annotations[taskGroupName])
		if m.dump.optsOutOfPreemption(&p.template, g.class) {
			setLabels(&j.PodSets[i], map[string]string{podsets.AllowPreemptionLabel: "false"})
		}
	}
	if m.isForYuniKorn(g) && !g.getsTaskGroups() && !g.grouped {
		m.applyApplication(&app, tasks, j)
		return nil
	}
	for i := range j.PodSets {
		setLabels(&j.PodSets[i], app.labels)
	}
	return nil
}

// optsOutOfPreemption reads the annotation allow-preemption of a pod, or else of its class.
func (d *Dump) optsOutOfPreemption(t *PodTemplate, class string) bool {
	own := t.Metadata.Annotations[podsets.AllowPreemptionLabel]
	if own == "true" || own == "false" {
		return own == "false"
	}
	c := find(d.PriorityClasses, "PriorityClass", "", cmp.Or(class, t.Spec.PriorityClassName))
	return c != nil && c.Metadata.Annotations[podsets.AllowPreemptionLabel] == "false"
}

func setLabels(set *workloads.PodSet, labels map[string]string) {
	if len(labels) > 0 {
		set.Terms.Labels = lists.Merged(set.Terms.Labels, labels)
	}
}

// applyApplication gives each PodSet its part of the placeholders of its task group, which tasks
// names. A PodSet without a task group has none.
func (m *Manifests) applyApplication(app *application, tasks []string, j *workloads.Job) {
	left := map[string]int32{}
	for _, t := range app.taskGroups {
		left[t.Name] = int32(t.MinMember)
	}
	for i, task := range tasks {
		set := &j.PodSets[i]
		placeholders := min(left[task], set.Count)
		left[task] -= placeholders
		setLabels(set, app.labels)
		if placeholders > 0 || j.Pods() > 1 { // a single pod has none anyway
			setLabels(set, map[string]string{podsets.PlaceholdersLabel: strconv.Itoa(int(placeholders))})
		}
		k := slices.IndexFunc(app.taskGroups, func(t taskGroup) bool { return t.Name == task })
		if k >= 0 {
			m.dump.noteTaskGroup(&app.taskGroups[k], set)
		}
	}
	if slices.ContainsFunc(app.taskGroups, func(t taskGroup) bool { return left[t.Name] > 0 }) {
		m.dump.unknown.add("YuniKorn's placeholders for pods that a job lacks: it has at most one for each pod")
	}
}

// noteTaskGroup reports where real placeholders differ from the simulated ones, which are copies of
// their pods.
func (d *Dump) noteTaskGroup(t *taskGroup, set *workloads.PodSet) {
	if t.MinResource != nil && !t.requestsLike(set) {
		d.unknown.add("a task group's minResource that differs from the requests of its pods: placeholders request the latter")
	}
	terms := set.Terms
	hasAffinity := len(set.NodeAffinity.Required)+len(terms.Affinity)+len(terms.AntiAffinity) > 0
	sameSelector := slices.EqualFunc(podsets.Equalities(t.NodeSelector), set.NodeSelector, func(a, b topology.Requirement) bool {
		return a.Key == b.Key && slices.Equal(a.Values, b.Values)
	})
	if !sameSelector || hasAffinity != (len(t.Affinity) > 0) ||
		(len(terms.Spread) > 0) != (len(t.TopologySpreadConstraints) > 0) || len(t.Tolerations) > len(set.Tolerations) {
		d.unknown.add("a task group's constraints that differ from those of its pods: placeholders have the latter")
	}
}

// requestsLike compares the CPUs, memory and devices of a placeholder with those of a PodSet.
func (t *taskGroup) requestsLike(set *workloads.PodSet) bool {
	amount := func(r topology.Resource, name string) int64 {
		n, _ := Quantity(r, fmt.Sprint(t.MinResource[name])) // 0 if it is absent
		return n
	}
	isGPU := func(name string) bool {
		return strings.Contains(name, "/") && amount(topology.GPU, name) == set.Request[topology.GPU]
	}
	names := slices.Sorted(maps.Keys(t.MinResource))
	sameGPUs := slices.ContainsFunc(names, isGPU) || set.Sliced ||
		set.Request[topology.GPU] == 0 && amount(topology.GPU, topology.GPU.String()) == 0
	return sameGPUs && amount(topology.CPU, "cpu") == set.Request[topology.CPU] &&
		amount(topology.Memory, "memory") == set.Request[topology.Memory]
}

// noteNamespace reports the annotations with which a namespace sets the limits or the parent of its
// YuniKorn queue, keeps its pods from YuniKorn, or replaces Volcano's default queue.
func (d *Dump) noteNamespace(name string) {
	ns := find(d.namespaces, "Namespace", "", name)
	if ns == nil {
		return
	}
	for _, key := range sortedKeys(ns.Metadata.Annotations) {
		if strings.HasPrefix(key, yunikornPrefix) || volcanoKey.MatchString(key) {
			d.unknown.add(NamespaceAnnotation(key))
		}
	}
}

// NamespaceAnnotation returns the words by which NotModelled lists one.
func NamespaceAnnotation(key string) string { return "the annotation " + key + " of a namespace" }

// NamespaceQuotaAnnotation has the max of a queue that a placement rule of YuniKorn creates for the pods of a namespace.
const NamespaceQuotaAnnotation = yunikornPrefix + "namespace.quota"

// A YuniKornNamespace is a Namespace with the quantities of its NamespaceQuotaAnnotation.
type YuniKornNamespace struct {
	*Object
	Max map[string]string // nil unless the annotation is a JSON object of quantities, as the shim requires
}

// TakeYuniKornNamespaces returns all namespaces, sorted by name. The caller accounts for their quotas, so NotModelled no longer does.
func (d *Dump) TakeYuniKornNamespaces() (all []YuniKornNamespace) {
	for i := range d.namespaces {
		n := &d.namespaces[i]
		all = append(all, YuniKornNamespace{&n.Object, parseQuota(n.T.Metadata.Annotations[NamespaceQuotaAnnotation])})
	}
	slices.SortFunc(all, func(a, b YuniKornNamespace) int { return strings.Compare(a.Name, b.Name) })

	// A copy of the dump shares this list.
	d.unknown.list = lists.Filter(d.unknown.list, func(subject string) bool { return subject != NamespaceAnnotation(NamespaceQuotaAnnotation) })
	return all
}

func parseQuota(annotation string) (quota map[string]string) {
	if json.Unmarshal([]byte(annotation), &quota) != nil || len(quota) == 0 {
		return nil
	}
	for _, quantity := range quota {
		if amount, isValid := Quantity(topology.Memory, quantity); !isValid || amount < 0 {
			return nil
		}
	}
	return quota
}
