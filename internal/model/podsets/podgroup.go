package podsets

import "github.com/gangplan/gangplan/workloads"

// The pod labels that carry the settings of a job's own PodGroup, an object that jobs do not keep.
const (
	DisruptionModeLabel = "podgroup.gangplan.io/disruption-mode" // Pod or PodGroup
	MinResourcesLabel   = "podgroup.gangplan.io/min-resources"   // on or off
	SharedDomainLabel   = "podgroup.gangplan.io/shared-domain"   // on, if the required topology binds all PodSets together
)

// GroupLabel returns the value that the pods of a job's first PodSet have for a label, or "".
func GroupLabel(j *workloads.Job, key string) string { return Label(j, 0, key) }
