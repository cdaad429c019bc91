package kube

import (
	"cmp"
	"maps"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

const volcanoQueue = "scheduling.volcano.sh/queue-name"

// podGroup is one gang made of the pods of any number of objects.
type podGroup struct {
	job     int // index in Manifests.Jobs
	first   *Object
	total   string           // Kueue's count
	minimum int64            // 0 if nothing gives one
	ofTask  map[string]int32 // YuniKorn's minimum by task group
	tasks   []string         // the task group of each PodSet

	app         application // of YuniKorn
	forYuniKorn bool        // a member was written for it

	spec      *podGroupSpec // nil without a PodGroup
	annotated bool          // a member has a duration in an annotation
	end       time.Time     // the last end that the controller of a member records
}

type podGroupSpec struct {
	MinMember     int32             `yaml:"minMember" min:"0"`
	Queue         string            `yaml:"queue"`
	PriorityClass string            `yaml:"priorityClassName"`
	Network       *networkTopology  `yaml:"networkTopology"`
	MinResources  map[string]string `yaml:"minResources" is:"amount"`
	Policy        groupPolicy       `yaml:"schedulingPolicy"` // of Kubernetes' own PodGroup
	Constraints   struct {
		Topology []struct {
			Key string `yaml:"key" need:"yes" is:"key"`
		} `yaml:"topology" max:"1"`
	} `yaml:"schedulingConstraints" irrelevant:"yes"` // only validated here, since nativeIndex reads it from every group
	Priority         *int32 `yaml:"priority"`
	PreemptionPolicy string `yaml:"preemptionPolicy" one:"PreemptLowerPriority Never"`

	// disruptionMode is read by hand: it is a word in v1alpha2, and later an object with one key.
	_ struct{} `also:"minTaskMember scheduleTimeoutSeconds subGroupPolicy resourceClaims parentCompositePodGroupName" quiet:"workloadRef podGroupTemplateRef disruptionMode"`
}

// groupName returns a pod's Kueue group, PodGroup or YuniKorn application, or "".
func groupName(t *PodTemplate) string {
	l, a := t.Metadata.Labels, t.Metadata.Annotations
	if a[taskGroupName]+a[taskGroups] != "" {
		return cmp.Or(l[yunikornPrefix+"app-id"], a[yunikornPrefix+"app-id"], l["applicationId"], l["spark-app-selector"])
	}
	volcano := cmp.Or(a["scheduling.k8s.io/group-name"], a["scheduling.volcano.sh/group-name"])
	if generatedGroup.MatchString(volcano) {
		volcano = ""
	}
	return cmp.Or(l[groupLabel], a[groupLabel], l["scheduling.x-k8s.io/pod-group"], l["pod-group.scheduling.sigs.k8s.io"],
		volcano, t.Spec.SchedulingGroup.Name, t.Spec.WorkloadRef.groupName())
}

// generatedGroup matches the PodGroup that Volcano creates for any pod that has none.
var generatedGroup = regexp.MustCompile(`^podgroup-[0-9a-f-]{36}$`)

// batchQueueOf returns the queue of Volcano or YuniKorn that an object names, or "".
func batchQueueOf(meta *Metadata) string {
	return cmp.Or(meta.Labels[podsets.VolcanoQueueLabel], meta.Annotations[volcanoQueue],
		meta.Labels[podsets.YuniKornQueueLabel], meta.Annotations[podsets.YuniKornQueueLabel])
}

// labelQueue turns the queue in an annotation into a pod label, since jobs keep no annotations.
// Unlike a job's own queue, one in a label need not exist in the scenario.
func labelQueue(pod, owner *Metadata) {
	if name := cmp.Or(pod.Annotations[volcanoQueue], owner.Annotations[volcanoQueue]); name != "" {
		pod.Labels = lists.Merged(map[string]string{podsets.VolcanoQueueLabel: name}, pod.Labels)
	} else if name := pod.Annotations[podsets.YuniKornQueueLabel]; name != "" {
		pod.Labels = lists.Merged(map[string]string{podsets.YuniKornQueueLabel: name}, pod.Labels)
	}
}

// groupOf returns the group that the pods of a plain object join, or nil, and applies its PodGroup.
// The pods of an operator are a gang already.
func (m *Manifests) groupOf(o *Object, g *gang) (*podGroup, error) {
	if len(g.parts) == 0 {
		return nil, nil
	} else if o.depth() < controllerDepth {
		g.queue = cmp.Or(g.queue, batchQueueOf(&g.meta), batchQueueOf(&g.parts[0].template.Metadata))
		return nil, m.applyNamedGroups(o, g)
	}
	meta := &g.parts[0].template.Metadata
	name := m.dump.groupNameOf(o, &g.parts[0])
	if name == "" {
		labelQueue(meta, &g.meta)
		return nil, nil
	}
	name += o.suffixes[keyOf("PodGroup", o.Namespace, name)]
	key := keyOf("PodGroup", o.Namespace, name)
	group := cmp.Or(m.groups[key], &podGroup{job: -1, first: o, total: meta.Annotations[groupTotal]})
	g.queue = batchQueueOf(meta)
	declared, err := m.declaredGroupOf(o.Namespace, name, &g.parts[0].template.Spec)
	if err != nil {
		return nil, err
	}
	if declared != nil {
		object, s := declared.object, declared.spec
		group.minimum, g.queue, g.class = int64(max(1, s.MinMember, s.Policy.Gang.MinCount)), cmp.Or(s.Queue, g.queue), s.PriorityClass
		g.meta.Annotations = lists.Merged(declared.annotations, g.meta.Annotations)
		g.parts[0].topology = s.Network.request()
		if object.group() == volcanoSchedulingGroup {
			g.podGroup = s
		} else if err := applyGroupSpec(object, s, &g.parts[0]); err != nil {
			return nil, err
		} else if group.minimum == 1 && g.parts[0].count > 1 && (s.Policy.Gang.MinCount > 0 || !isGangless(object)) {
			g.minMember = 1
		}
		group.spec = s
		if group.minimum == 1 { // no gang: each pod runs for itself
			return nil, nil
		}
	}
	if err := m.readApplication(&group.app, o, &g.parts[0]); err != nil {
		return nil, err
	}
	if group.app.taskGroups != nil {
		group.minimum, group.ofTask = 0, map[string]int32{}
		for _, t := range group.app.taskGroups {
			group.minimum, group.ofTask[t.Name] = group.minimum+int64(t.MinMember), int32(t.MinMember)
		}
	}
	group.forYuniKorn = group.forYuniKorn || m.isForYuniKorn(g)
	g.grouped = true
	m.groups[key], g.meta.Name = group, name
	g.uniteCopies()
	return group, nil
}

// join merges a job of one PodSet into that of its group. Pods that differ only in their labels,
// such as an index, share a PodSet with the common ones.
func (m *Manifests) join(group *podGroup, member *workloads.Job, task string) {
	j, set := &m.Jobs[group.job], member.PodSets[0]
	j.Duration, j.Guessed = max(j.Duration, member.Duration), j.Guessed || member.Guessed
	if j.Completions+member.Completions > 0 {
		m.dump.unknown.add("completions above parallelism in the pod group " + j.ID + ": each pod runs once")
		j.Completions = 0
	}
	for i := range j.PodSets {
		have, same := &j.PodSets[i], set
		same.Name, same.Count, same.Terms = have.Name, have.Count, have.Terms
		if group.tasks[i] == task && reflect.DeepEqual(same, *have) && sameConstraints(*set.Terms, *have.Terms) {
			have.Count = int32(min(int64(have.Count)+int64(set.Count), math.MaxInt32))
			have.Terms.Labels = commonLabels(have.Terms.Labels, set.Terms.Labels)
			return
		}
	}
	set.Name = "role-" + strconv.Itoa(len(j.PodSets))
	j.PodSets, group.tasks = append(j.PodSets, set), append(group.tasks, task)
}

// closeGroup applies a group's minimum once all its pods are known.
func (m *Manifests) closeGroup(group *podGroup) error {
	j := &m.Jobs[group.job]
	if group.forYuniKorn {
		m.applyApplication(&group.app, group.tasks, j)
	}
	switch pods := int64(j.Pods()); {
	case group.minimum == 0 && group.total == strconv.FormatInt(pods, 10):
	case group.minimum == 0, group.minimum > pods && (group.first.served || group.ofTask != nil):
		// Pods may be gone from a cluster, and YuniKorn holds the place of those yet to be created.
		m.dump.unknown.add("the total count of pod group " + j.ID + ": it runs with the pods that are given")
	case group.minimum > pods, j.Completions > 0:
		j.MinMember = int32(min(group.minimum, workloads.MaxPods))
	case group.minimum < pods:
		roles, counts, left := make([]*workloads.Role, len(j.PodSets)), make([]int64, len(j.PodSets)), maps.Clone(group.ofTask)
		for i, task := range group.tasks {
			roles[i], counts[i] = &workloads.Role{MinReady: min(left[task], j.PodSets[i].Count)}, int64(j.PodSets[i].Count)
			if roles[i].MinReady > 0 {
				left[task] -= roles[i].MinReady
			}
		}
		setMinimum(roles, counts, group.minimum)
		for i, r := range roles {
			j.PodSets[i].Role = podsets.OrNil(*r)
		}
	}
	if group.spec != nil && group.spec.Network.request().Mode == workloads.TopologyRequired {
		markSharedDomain(j)
	}
	m.noteMinResources(group.spec, j)
	return finishJob(group.first, j)
}
