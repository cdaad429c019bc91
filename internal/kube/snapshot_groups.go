package kube

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// kube-scheduler's plugin GangScheduling keeps a pod out of the queue until its group exists and has minCount pods. A
// trace has only complete jobs, so these obstacles come from the objects.

const compositeKind = "CompositePodGroup"

// nativeMembers are the unfinished pods that name one of Kubernetes' own groups.
type nativeMembers struct {
	first *Object
	pods  int
	jobs  []*stuck.Job
}

func (c *census) noteNativeMember(j *stuck.Job, pod *Object, group string) {
	if pod.text("spec", "schedulingGroup", "podGroupName")+pod.text("spec", "workloadRef", "name") == "" {
		return
	}
	if c.native[group] == nil {
		c.native[group] = &nativeMembers{first: pod}
	}
	members := c.native[group]
	members.pods++
	members.jobs = lists.AppendNew(members.jobs, j)
}

// checkNativeGroups gives the jobs whose pods all wait for kube-scheduler the obstacle of their group, and its parent.
func (c *census) checkNativeGroups() {
	hasKind := map[string]bool{}
	children := map[string]int{} // by the key of a CompositePodGroup
	for _, o := range c.m.dump.auxiliary {
		if o.group() == nativeGroup {
			hasKind[o.Kind] = true
			children[parentOf(o.unpacked())]++
		}
	}

	composites := map[string]*stuck.Composite{}
	for _, key := range sortedKeys(c.native) {
		members := c.native[key]
		found, group := c.obstacleOfGroup(members, hasKind)
		parent := ""
		if group != nil {
			parent = parentOf(group.unpacked())
		}
		if o := c.m.dump.auxiliary[parent]; o != nil && composites[parent] == nil {
			minimum, _ := strconv.Atoi(o.unpacked().text("spec", "schedulingPolicy", "gang", "minGroupCount")) // 0 without a gang
			composites[parent] = &stuck.Composite{Name: o.Name, MinGroups: minimum, Groups: children[parent]}
		}

		for _, j := range members.jobs {
			awaitsScheduler := len(j.Bound) == 0 && !slices.ContainsFunc(j.Waiting, func(p stuck.Pod) bool { return p.State != stuck.Unscheduled })
			if awaitsScheduler && j.Obstacles == nil {
				j.Obstacles = found
			}
			if composite := composites[parent]; composite != nil && composite.MinGroups > 1 {
				j.Composite = composite
				composite.Jobs = lists.AppendNew(composite.Jobs, j)
			}
		}
	}
}

func parentOf(group *Object) string {
	return group.keyOfRelative(compositeKind, group.text("spec", "parentCompositePodGroupName"))
}

// obstacleOfGroup also returns the object that declares the group, or nil.
func (c *census) obstacleOfGroup(members *nativeMembers, hasKind map[string]bool) ([]obstacle.Obstacle, *Object) {
	pod := members.first
	ref := workloadRef{Name: pod.text("spec", "workloadRef", "name"), PodGroup: pod.text("spec", "workloadRef", "podGroup")}
	name := pod.text("spec", "schedulingGroup", "podGroupName")
	kind, object := "PodGroup", "PodGroup "+name
	if name == "" {
		kind, object = "Workload", "group "+ref.PodGroup+" of Workload "+ref.Name
	}

	declared, err := c.m.declaredGroupOf(pod.Namespace, name, &PodSpec{WorkloadRef: ref})
	switch {
	case err != nil: // the import reports it
		return nil, nil
	case declared == nil && hasKind[kind]:
		return []obstacle.Obstacle{{Rule: obstacle.NoGroup, Object: object}}, nil
	case declared == nil:
		return []obstacle.Obstacle{{Rule: obstacle.GroupNotDumped, Object: object}}, nil
	}

	ofGroup, ofPods := declared.spec.Priority, pod.text("spec", "priority")
	if ofGroup != nil && ofPods != "" && ofPods != strconv.Itoa(int(*ofGroup)) && declared.object.version() != "v1alpha2" {
		value := fmt.Sprintf("%d, and its pods have the priority %s", *ofGroup, decode.Printable(ofPods))
		return []obstacle.Obstacle{{Rule: obstacle.PriorityDiffers, Object: object, Field: "priority", Value: value}}, declared.object
	}

	minimum := int(declared.spec.Policy.Gang.MinCount)
	if members.pods >= minimum {
		return nil, declared.object
	}
	limit := &obstacle.Limit{Resource: "pods", Most: float64(minimum), Used: float64(members.pods)}
	return []obstacle.Obstacle{{Rule: obstacle.TooFewMembers, Object: object, Field: "minCount", Limit: limit}}, declared.object
}
