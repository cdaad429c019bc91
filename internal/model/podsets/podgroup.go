package podsets

import "github.com/gangplan/gangplan/workloads"

// The pod labels that carry the settings of a job's own PodGroup, an object that jobs do not keep.
const (
	PolicyLabel         = "podgroup.gangplan.io/policy"          // GangPolicy, BasicPolicy or InvalidGroup
	TopologyLabel       = "podgroup.gangplan.io/topology"        // OfGroup or OfGroupAndKueue
	DisruptionModeLabel = "podgroup.gangplan.io/disruption-mode" // Pod or PodGroup
	MinResourcesLabel   = "podgroup.gangplan.io/min-resources"   // on or off
	SharedDomainLabel   = "podgroup.gangplan.io/shared-domain"   // on, if the required topology binds all PodSets together
)

// The values of PolicyLabel. kube-scheduler places the pods of a job with any of them as one of its own PodGroups.
const (
	GangPolicy   = "gang"
	BasicPolicy  = "basic"   // the job's MinMember is 1
	InvalidGroup = "invalid" // the pods differ from their PodGroup in priority, so kube-scheduler never places them
)

// The values of TopologyLabel, which say who knows a job's required topology. Without the label, only Kueue does.
const (
	OfGroup         = "group"           // it is a constraint of the PodGroup, which Kueue does not read
	OfGroupAndKueue = "group-and-kueue" // Kueue's annotation requires the same level
)

// GroupConstraintField is the field in which a PodGroup requires a topology.
const GroupConstraintField = "schedulingConstraints"

// InNativeGroup reports whether a job asks kube-scheduler itself to place its pods together.
func InNativeGroup(j *workloads.Job) bool { return GroupLabel(j, PolicyLabel) != "" }

// LacksGangPolicy reports whether a job has several pods, and does not ask kube-scheduler to bind them as a gang.
func LacksGangPolicy(j *workloads.Job) bool {
	policy := GroupLabel(j, PolicyLabel)
	return j.Pods() > 1 && (policy == "" || policy == BasicPolicy)
}

// HidesTopologyFromKueue reports whether only the PodGroup of a job has its required topology.
func HidesTopologyFromKueue(j *workloads.Job) bool { return GroupLabel(j, TopologyLabel) == OfGroup }

// GroupLabel returns the value that the pods of a job's first PodSet have for a label, or "".
func GroupLabel(j *workloads.Job, key string) string { return Label(j, 0, key) }
