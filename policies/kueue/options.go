package kueue

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// Options configures the Admitter. The zero value has the defaults of gangplan's default release of Kueue, without TAS.
type Options struct {
	Version        string          // such as "0.20" for its newest patch, or "0.19.2"; empty for the default
	Gates          map[string]bool // overrides the version's feature gates; see GateNames
	Strategy       *quota.Strategy // if set, overrides every ClusterQueue's queueing strategy
	FairSharing    bool
	FairStrategies []admission.Strategy // empty for both
	Topology       *TopologyOptions     // if set, enables topology-aware scheduling
	PassThrough    bool                 // admit every job at once, as a cluster without Kueue does

	// QueueOrder, if set, orders the jobs within each ClusterQueue: higher priority first, then
	// lower key, then the older job by v.QueueTime and v.Serial. It is called whenever a job is
	// queued, or requeued after an eviction or a hold. Like every hook, it must be deterministic.
	// A sticky preemptor and admission fair sharing still take precedence. Preemption and the
	// order between ClusterQueues use the job's real priority and timestamp.
	QueueOrder func(v sim.View, job int32) (priority int32, key int64)

	// HoldUntil, if set, is asked before each attempt to admit a job. A time later than v.Now(), in
	// ns or sim.Never, sets the job aside until then, or until quota or a node is freed. It then
	// waits with sim.ReasonGate, and blocks no other job. The running jobs of a warm start are not held.
	HoldUntil func(v sim.View, job int32) int64

	// VictimCost, if set, orders the candidates for preemption that have one priority, cheapest
	// first. Equal costs keep Kueue's order, the latest admission first. It is evaluated for every
	// job that holds quota, in each cycle that searches for victims. Kueue still decides who may
	// be evicted, and spares a victim that the preemptor does not need.
	VictimCost func(v sim.View, job int32) int64
}

// TopologyOptions configures topology-aware scheduling.
type TopologyOptions struct {
	Mode        workloads.TopologyMode // for PodSets without a request; zero is unconstrained
	Level       string                 // of that request; empty for the level above Leaf
	OnlyGangs   bool                   // a job of one pod gets no such request, with which it would break up an empty node
	Leaf        string                 // lowest level; empty for the host
	Algorithm   *tas.Algorithm         // if set, overrides the version's choice
	Placement   tas.Placement
	Replacement Replacement

	// Domain, if set, confines a PodSet to a domain; -1 leaves the choice to Kueue. room has the pods
	// that fit in each domain down to Leaf, by its index in v.Cluster().Domains, and is valid during the
	// call. Kueue also asks what would fit without some victims, or without any job, so choose by room
	// and not by the View's free resources. A job waits while its domain has too little room. Within
	// the domain its own request and Kueue's algorithm apply, in place of Placement. The hook is not
	// asked about a PodSet that is pinned to a node, nor about the replacement of a failed node.
	Domain func(v sim.View, set int32, room []int32) int32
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
		return nil, fmt.Errorf("unknown Kueue version %q: expected %s", o.Version, kueueversion.Spellings())
	case o.PassThrough && (o.QueueOrder != nil || o.HoldUntil != nil || o.VictimCost != nil || o.Topology != nil):
		return nil, errors.New("QueueOrder, HoldUntil, VictimCost and Topology need a queue: turn PassThrough off, or derive from gang")
	case o.PassThrough:
		return &admitter{passThrough: true, hooks: hooks{Options: o}}, nil
	}
	k := &admitter{partial: true, strategy: o.Strategy, hooks: hooks{Options: o}, groupsAbove: fewQueues,
		flushNow: !version.Has(kueueversion.BatchedFlush), checksNodes: version.Has(kueueversion.NodeFeasibility),
		keepsExiting: version.Has(kueueversion.ExitingPodsRemain), replacementWaits: version.Has(kueueversion.ReplacementWaits)}
	k.rules, _ = admission.Version(version.Name)
	k.rules.FairSharing, k.rules.Strategies = o.FairSharing, o.FairStrategies
	preset, _ := tas.Version(version.Name)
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
			checksNodes: k.checksNodes, partial: k.partial, onlyGangs: t.OnlyGangs, fallback: workloads.TopologyRequest{Mode: t.Mode, Level: t.Level}}
		k.placer.keepsGroup = version.Has(kueueversion.GroupKeepsDomain)
		if t.Domain != nil {
			k.placer.hooks = &k.hooks
		}
		mode := t.Replacement
		if mode > ReplaceNone || mode == ReplaceDefault && version.Has(kueueversion.NodeReplacement) {
			k.replacer = &replacer{failFast: mode != ReplaceRetry, evictOnly: mode == ReplaceEvict, waits: k.replacementWaits}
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
		{"TASNodeFeasibilityForAllLevels", &k.checksNodes, false},
		{"TASPartialSlices", &p.PartialSlices, false},
		{"TASAncestorCapacityTieBreak", &p.AncestorTie, false},
		{"TASResidualPodAccounting", &k.keepsExiting, false},
		{"TASNodeReplacementDeferFailFastWhenUsefulInflightEvictions", &k.replacementWaits, false},
		{"FairSharingVerifyFinalTargets", &k.rules.VerifyTargets, false},
		{"FairSharingReevaluatePreemptionCandidates", &k.rules.SecondLook, false},
		{"FairSharingPreemptWithinClusterQueueFallback", &k.rules.OwnQueueFallback, false},
	}
}

// GateNames lists the keys of Options.Gates. Lower-case names have no gate upstream.
func GateNames() (names []string) {
	for _, g := range new(admitter).gates(new(tas.Preset)) {
		names = append(names, g.name)
	}
	return names
}
