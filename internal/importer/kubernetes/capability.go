package kubernetes

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// The policy volcano limits one GPU resource. A capability for any other accelerator is compared with the dump itself.

// exceededCapability returns the capability of a job's queue, or of an ancestor, that the job would exceed beside the
// bound pods, or nil.
func (im *Import) exceededCapability(j *stuck.Job) []obstacle.Obstacle {
	for _, queue := range im.volcanoPath(j.Queue) {
		capability := im.volcanoQueues[queue].Spec.Capability
		for _, resource := range lists.Filter(sorted(capability), labels.IsAccelerator) {
			limit := &obstacle.Limit{Resource: resource, Most: float64(units(capability[resource])), Request: lacking(j, resource)}
			for _, other := range im.Present.Jobs {
				if slices.Contains(im.volcanoPath(other.Queue), queue) {
					limit.Used += devicesOf(other.Bound, resource)
				}
			}
			if limit.Request > 0 && limit.Used+limit.Request > limit.Most {
				return []obstacle.Obstacle{{Rule: obstacle.AtLimit, Object: "Queue " + queue, Field: "capability", Limit: limit}}
			}
		}
	}
	return nil
}

// volcanoPath returns a queue and its ancestors, as far as the dump has them.
func (im *Import) volcanoPath(queue string) (path []string) {
	for im.volcanoQueues[queue] != nil && !slices.Contains(path, queue) {
		path = append(path, queue)
		queue = im.volcanoQueues[queue].Spec.Parent
	}
	return path
}

// lacking returns the devices that a job needs for its minimum, or for one further pod.
func lacking(j *stuck.Job, accelerator string) float64 {
	if len(j.Waiting) == 0 {
		return float64(j.MinResources[accelerator]) / topology.Milli
	}
	pods := min(len(j.Waiting), max(1, j.Needs-len(j.Bound)))
	return devicesOf(j.Waiting[:pods], accelerator)
}

func devicesOf(pods []stuck.Pod, accelerator string) float64 {
	milli := lists.Sum(lists.Map(pods, func(p stuck.Pod) int64 { return p.Requests[accelerator] }))
	return float64(milli) / topology.Milli
}
