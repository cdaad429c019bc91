package kueue

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/policies/tas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// Options configures the Admitter. The zero value is the default of Kueue 0.19, without TAS.
type Options struct {
	Version        string          // such as "0.20"; empty for 0.19
	Gates          map[string]bool // overrides the version's feature gates; see GateNames
	Strategy       *quota.Strategy // if set, overrides every ClusterQueue's queueing strategy
	FairSharing    bool
	FairStrategies []admission.Strategy // empty for both
	Topology       *TopologyOptions     // if set, enables topology-aware scheduling
	PassThrough    bool                 // admit every job at once, as a cluster without Kueue does

	// QueueOrder, if set, orders the jobs within each ClusterQueue: higher priority first, then
	// lower key, then v.Serial. The default is the job's priority and v.QueueTime(job). It is
	// called whenever a job is queued or requeued after an eviction, and must be deterministic.
	// A sticky preemptor and admission fair sharing still take precedence. Preemption and the
	// order between ClusterQueues use the job's real priority and timestamp.
	QueueOrder func(v sim.View, job int32) (priority int32, key int64)
}

// TopologyOptions configures topology-aware scheduling.
type TopologyOptions struct {
	Mode        workloads.TopologyMode // for PodSets without a request; zero is unconstrained
	Level       string                 // of that request; empty for the level above Leaf
	Leaf        string                 // lowest level; empty for the host
	Algorithm   *tas.Algorithm         // if set, overrides the version's choice
	Placement   tas.Placement
	Replacement Replacement
}

// Replacement is the response to a failed node in a topology assignment.
type Replacement uint8

// The replacement modes.
const (
	ReplaceDefault  Replacement = iota // by version: ReplaceNone or ReplaceFailFast
	ReplaceNone                        // leave the pods to the readiness timeout
	ReplaceEvict                       // evict the job
	ReplaceRetry                       // search until a replacement exists
	ReplaceFailFast                    // search once, then evict
)

// New returns an Admitter for one run, or an error if the options are invalid.
func New(o Options) (sim.Admitter, error) {
	version, ok := kueueversion.Lookup(o.Version)
	switch {
	case !ok:
		return nil, fmt.Errorf("unknown Kueue version %q: expected one of %s",
			o.Version, strings.Join(kueueversion.Minors(), ", "))
	case o.PassThrough && (o.QueueOrder != nil || o.Topology != nil):
		return nil, errors.New("QueueOrder and Topology need a queue: turn PassThrough off, or derive from gang")
	case o.PassThrough:
		return &admitter{passThrough: true}, nil
	}
	k := &admitter{partial: true, strategy: o.Strategy, queueOrder: o.QueueOrder, groupsAbove: fewQueues,
		flushNow: !version.Has(kueueversion.BatchedFlush)}
	k.rules, _ = admission.Version(version.Minor)
	k.rules.FairSharing, k.rules.Strategies = o.FairSharing, o.FairStrategies
	preset, _ := tas.Version(version.Minor)
	gates := k.gates(&preset)
	for _, name := range slices.Sorted(maps.Keys(o.Gates)) {
		i := slices.Index(GateNames(), name)
		if i < 0 {
			return nil, fmt.Errorf("unknown gate %q: expected some of %s", name, strings.Join(GateNames(), ", "))
		}
		*gates[i].field = o.Gates[name] != gates[i].inverted
	}
	if t := o.Topology; t != nil {
		k.placer = &placer{preset: preset, leaf: t.Leaf, forced: t.Algorithm, by: t.Placement,
			partial: k.partial, fallback: workloads.TopologyRequest{Mode: t.Mode, Level: t.Level}}
		mode := t.Replacement
		if mode > ReplaceNone || mode == ReplaceDefault && version.Has(kueueversion.NodeReplacement) {
			k.replacer = &replacer{failFast: mode != ReplaceRetry, evictOnly: mode == ReplaceEvict}
		}
	}
	return k, nil
}

type featureGate struct {
	name     string
	field    *bool
	inverted bool
}

func (k *admitter) gates(p *tas.Preset) []featureGate {
	return []featureGate{
		{"PrioritySortingWithinCohort", &k.rules.AgeFirst, true},
		{"FairSharingPreemptWithinNominal", &k.rules.PreemptWithinNominal, false},
		{"FairSharingPrioritizeNonBorrowing", &k.rules.NonBorrowingFirst, false},
		{"SchedulingEquivalenceHashing", &k.rules.Hashing, false},
		{"PartialAdmission", &k.partial, false},
		{"TASRecomputeAssignmentWithinSchedulingCycle", &k.rules.PlaceAgain, false},
		{"TASProfileMixed", &p.Mixed, false},
		{"TASBalancedPlacement", &p.Balanced, false},
		{"TASMultiLayerTopology", &p.MultiLayer, false},
		{"stickyPreemptor", &k.rules.Sticky, false},
		{"candidatesRequired", &k.rules.CandidatesRequired, false}, // a fix in 0.19.1
		{"batchedFlush", &k.flushNow, true},
		{"wakeTopology", &k.wakeAll, false},       // in no version
		{"lfcStopsAtFull", &p.StopsAtFull, false}, // a bug up to 0.14.5
		{"RecomputeAssignmentUponPreemptionTargetsOverlap", &k.rules.RecomputeOverlap, false},
		{"FlavorFungibilityPreserveScanProgress", &k.rules.PreserveScan, false},
	}
}

// GateNames lists the keys of Options.Gates. Lower-case names have no gate upstream.
func GateNames() (names []string) {
	for _, g := range new(admitter).gates(new(tas.Preset)) {
		names = append(names, g.name)
	}
	return names
}
