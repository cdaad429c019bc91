package file

// PriorityClass ranks the jobs of a log that name it.
type PriorityClass struct {
	Value int32 `yaml:"value,short,signed"` // default: 0
	// of the imported object, of which only the first reaches the pods; one of PriorityClass, WorkloadPriorityClass; default: none
	Kind             string `yaml:"kind"`
	PreemptionPolicy string `yaml:"preemptionPolicy"` // one of PreemptLowerPriority, Never
}

// The values of PriorityClass.Kind.
const (
	PodClass      = "PriorityClass"
	WorkloadClass = "WorkloadPriorityClass"
)

// Tiers is the value of workload.trace.priorities for a site at which jobs evict those of a lower priority.
const Tiers = "tiers"

// HasTiers reports whether today's cluster has Tiers.
func (f *File) HasTiers() bool {
	return f.Workload.Trace != nil && f.Workload.Trace.Priorities == Tiers
}

// Preempts is HasTiers after the what-if.
func (f *File) Preempts() bool { return Or(f.Preemption, f.HasTiers()) }
