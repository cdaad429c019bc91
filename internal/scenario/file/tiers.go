package file

import "github.com/gangplan/gangplan/internal/model/tier"

// PriorityClass ranks the jobs of a log that name it.
type PriorityClass struct {
	Value int32 `yaml:"value,short,signed"` // a job with a higher value goes first; default: 0
	// of the imported object, of which only the first reaches the pods; one of PriorityClass, WorkloadPriorityClass; default: none
	Kind             string `yaml:"kind"`
	PreemptionPolicy string `yaml:"preemptionPolicy"` // whether kube-scheduler may evict other pods for these jobs; one of PreemptLowerPriority, Never
	// a job that names no class of this kind gets this one
	Default bool `yaml:"default" json:",omitzero"`
	// the PriorityClass that has the same name as this WorkloadPriorityClass; default: none
	Pods *PodPriorityClass `yaml:"pods" json:",omitzero"`
	// of the log, for a rank without a kind; one of priority_class, pod_priority_class, qos, partition; default: the one that has all the names
	Column string `yaml:"column" json:",omitzero"`
}

// PodPriorityClass is a PriorityClass whose name a WorkloadPriorityClass has too.
type PodPriorityClass struct {
	Value            int32  `yaml:"value,short,signed"` // a pod with a higher value goes first; default: 0
	PreemptionPolicy string `yaml:"preemptionPolicy"`   // whether kube-scheduler may evict other pods for these pods; one of PreemptLowerPriority, Never
	Default          bool   `yaml:"default"`            // it is the globalDefault
}

// The values of PriorityClass.Kind.
const (
	PodClass      = tier.PodKind
	WorkloadClass = tier.WorkloadKind
)

// AreOfCluster reports whether priorityClasses has the objects of a dump or of manifests, and not just ranks.
func AreOfCluster(classes map[string]PriorityClass) bool {
	for _, class := range classes {
		if class.Kind != "" {
			return true
		}
	}
	return false
}

// NeverPreempts reports whether the pods of its jobs evict no others.
func (c PriorityClass) NeverPreempts() bool { return c.PreemptionPolicy == "Never" }

// Classes returns the objects that an entry of priorityClasses stands for. A rank without a kind is of both kinds.
func (c PriorityClass) Classes(name string) (classes tier.Classes) {
	for _, kind := range []string{WorkloadClass, PodClass} {
		if c.Kind == kind || c.Kind == "" {
			classes = append(classes, tier.PriorityClass{Kind: kind, Name: name, Value: c.Value, IsDefault: c.Default, NeverPreempts: c.NeverPreempts()})
		}
	}

	if c.Pods != nil {
		pods := PriorityClass{Value: c.Pods.Value, Kind: PodClass, PreemptionPolicy: c.Pods.PreemptionPolicy, Default: c.Pods.Default}
		classes = append(classes, pods.Classes(name)...)
	}
	return classes
}

// Tiers is the value of workload.trace.priorities for a site at which jobs evict those of a lower priority.
const Tiers = "tiers"

// HasTiers reports whether today's cluster has Tiers.
func (f *File) HasTiers() bool {
	return f.Workload.Trace != nil && f.Workload.Trace.Priorities == Tiers
}

// Preempts is HasTiers after the what-if.
func (f *File) Preempts() bool { return Or(f.Preemption, f.HasTiers()) }
