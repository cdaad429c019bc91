package podsets

import "github.com/gangplan/gangplan/workloads"

// The pod labels that carry a job's own settings for YuniKorn. A cluster has them in annotations,
// which jobs do not keep.
const (
	PlaceholdersLabel    = "yunikorn.gangplan.io/placeholders" // of a PodSet; 0 without a task group
	GangStyleLabel       = "yunikorn.gangplan.io/style"        // Soft or Hard
	GangTimeoutLabel     = "yunikorn.gangplan.io/timeout"      // a duration
	AllowPreemptionLabel = "yunikorn.apache.org/allow-preemption"
)

// Label returns the value of a label of the pods of a job's i-th PodSet, or "".
func Label(j *workloads.Job, i int, key string) string {
	if i < len(j.PodSets) && j.PodSets[i].Terms != nil && j.PodSets[i].Terms.Labels[key] != "" {
		return j.PodSets[i].Terms.Labels[key]
	}
	return j.Labels[key]
}
