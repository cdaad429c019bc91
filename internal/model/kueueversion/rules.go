package kueueversion

// Feature is a behaviour that only some releases have.
type Feature uint64

// The features. Most set the field of admission.Rules or tas.Preset that documents them.
const (
	RecoveryTimeout Feature = 1 << iota // waitForPodsReady.recoveryTimeout defaults to the timeout
	BlockAdmission                      // waitForPodsReady.blockAdmission defaults to true
	BatchedFlush                        // inadmissible Workloads are requeued in batches
	NodeReplacement                     // failed nodes are replaced, failing fast
	PreemptWithinNominal
	NonBorrowingFirst
	CandidatesRequired
	StickyPreemptor
	EquivalenceHashing
	PreemptAllResources
	RecomputeAssignment
	ProfileMixed
	MultiLayer
	LeaderHosts
	SetsTakePods
	UsagePerResource
	NodeAffinity
	StopsAtFull
	PodsReadyByDefault // a v1beta2 Configuration without waitForPodsReady has it on
	RecomputeOverlap
	PreserveScan
	DefaultPriorityClass // the WorkloadPriorityClass called default applies to jobs without one
	OneTASFlavor         // a PodSet under TAS is refused unless exactly one of its flavors has a topologyName
	NodeFeasibility      // TAS checks each node even if the hostname is no level
	SparkRequests        // a SparkApplication needs quota for all that its pods request
	PartialSlices        // the size of a single layer of slices need not divide the pods
	NamedRefusals        // a refused Workload has the requeue reason NoFit or PreemptionNoCandidates
	StickyCleared
	ClassByPriority
	BorrowerPreemptsOwn
	TriedSet
	WorstOfEach
	AtNominal
	ReservesNoLess
	VerifyTargets
	ContestedOnly
	AllRequested
	NominalAtAncestor
	CohortTie
	SecondLook
	OwnQueueFallback
	AncestorTie
	RecheckCountsAll
	GroupKeepsDomain  // the replacement of a node stays in the required domain of the PodSet's group
	ReplacementWaits  // the replacement of a node waits for evictions that make room for it
	ExitingPodsRemain // the pods of an evicted Workload keep their nodes until they exit
	RefusesFlavorless // under IgnoreUndeclared, TAS refuses a PodSet that requests nothing with quota
)

// rules says from which patch each feature is on by default. Kueue brings most fixes to two minor releases at once, so a row has
// the first patch in each of them, oldest first. The minor releases after the last one have the feature from their first patch.
// For example, {19, 9} and {20, 2} mean 0.19.9 and later patches of 0.19, and every release from 0.20.2 on.
//
// The rows up to {19, 0} compare 0.13.4, 0.17.0 and 0.19.2. For the patches between those, only the feature gates were read.
var rules = []struct {
	features Feature
	since    []release
}{
	{RecoveryTimeout | BatchedFlush | NodeReplacement | PreemptWithinNominal | NonBorrowingFirst | StickyPreemptor |
		PreemptAllResources | ProfileMixed | NodeAffinity | OneTASFlavor, []release{{17, 0}}},
	{RecomputeAssignment, []release{{17, 6}}},
	{EquivalenceHashing | MultiLayer | LeaderHosts | SetsTakePods | PodsReadyByDefault | NamedRefusals, []release{{19, 0}}},
	{CandidatesRequired | PreserveScan, []release{{19, 1}}},
	{StickyCleared, []release{{19, 3}}},
	{PartialSlices, []release{{19, 6}}},
	{RecomputeOverlap | DefaultPriorityClass | NodeFeasibility | SparkRequests, []release{{20, 0}}},
	{VerifyTargets, []release{{19, 8}, {20, 1}}},
	{BorrowerPreemptsOwn | TriedSet | ContestedOnly, []release{{19, 9}, {20, 2}}},
	{AllRequested | RecheckCountsAll, []release{{19, 10}, {20, 3}}},
	{NominalAtAncestor, []release{{19, 11}, {20, 4}}},
	{GroupKeepsDomain, []release{{19, 12}, {20, 5}}},
	{AncestorTie | ReservesNoLess, []release{{19, 13}, {20, 6}}},
	{WorstOfEach, []release{{19, 15}, {20, 7}}},
	{CohortTie, []release{{19, 16}, {20, 9}}},
	{AtNominal, []release{{20, 11}, {21, 2}}},
	{SecondLook | OwnQueueFallback | ReplacementWaits | ExitingPodsRemain, []release{{21, 0}}},

	// A real 0.19.2 admits such a job, and a real 0.21.2 does not. The releases between them were not run.
	{RefusesFlavorless, []release{{21, 0}}},

	// Earlier releases hash the priority too. Only the recordings of 0.21 show an effect, and the runs that users have stored
	// for earlier releases repeat only without it.
	{ClassByPriority, []release{{21, 0}}},
}

// formerRules are those that later releases have dropped.
var formerRules = []struct {
	features  Feature
	lastMinor int
}{
	{BlockAdmission | StopsAtFull, 13},
	{UsagePerResource, 17},
}
