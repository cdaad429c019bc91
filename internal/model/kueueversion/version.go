package kueueversion

import (
	"fmt"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Version is one minor version of Kueue.
type Version struct {
	Minor            string        // such as "0.19"
	Release          string        // the patch release that is modelled, such as "v0.19.2"
	PodsReadyTimeout time.Duration // default of waitForPodsReady.timeout
	features         Feature
}

// All lists the versions, oldest first.
var All = []Version{
	{"0.13", "v0.13.4", 5 * time.Minute, BlockAdmission | StopsAtFull | UsagePerResource},
	{"0.17", "v0.17.0", 5 * time.Minute, since017 | UsagePerResource},
	{"0.19", "v0.19.2", 30 * time.Minute, since019},
	{"0.20", "v0.20.0", 30 * time.Minute, since019 | RecomputeOverlap | PreserveScan | DefaultPriorityClass | NodeFeasibility | SparkRequests | PartialSlices},
}

const (
	since017 = RecoveryTimeout | BatchedFlush | NodeReplacement | PreemptWithinNominal |
		NonBorrowingFirst | StickyPreemptor | PreemptAllResources | ProfileMixed | NodeAffinity | OneTASFlavor
	since019 = since017 | CandidatesRequired | EquivalenceHashing | RecomputeAssignment |
		MultiLayer | LeaderHosts | SetsTakePods | PodsReadyByDefault
)

// Feature is a behaviour that only some versions have.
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
)

// Has reports whether the version has a feature by default.
func (v Version) Has(f Feature) bool { return v.features&f != 0 }

// Default returns the version of scenarios that name none. Changing it changes their results.
func Default() Version { return All[2] }

// Nearest returns the newest modelled version that is not after a release such as v0.18.2, or else
// the oldest. exact reports that the minor versions are equal, and ok that release is a version.
func Nearest(release string) (v Version, exact, ok bool) {
	minor, ok := minorOf(release)
	v = All[0]
	for _, known := range All {
		if m, _ := minorOf(known.Minor); m <= minor {
			v, exact = known, m == minor
		}
	}
	return v, exact, ok
}

func minorOf(release string) (minor int, ok bool) {
	_, err := fmt.Sscanf(strings.TrimPrefix(release, "v"), "0.%d", &minor)
	return minor, err == nil
}

// Lookup finds a version by its minor or release name. The empty name is the default.
func Lookup(name string) (Version, bool) {
	if name == "" {
		return Default(), true
	}
	for _, v := range All {
		if name == v.Minor || name == v.Release {
			return v, true
		}
	}
	return Version{}, false
}

// Minors returns the minor names, oldest first.
func Minors() []string {
	return lists.Map(All, func(v Version) string { return v.Minor })
}
