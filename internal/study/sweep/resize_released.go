package sweep

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// This file spells a size as release 0.9 did, so that a study still finds the cells of that release. No run uses it.

// releasedFingerprints returns those that release 0.9 gave the scenario of a cell, or nil if it is invalid.
func releasedFingerprints(e *study.Evaluator, set []file.Override) []string {
	r := &resizing{Evaluator: e, set: slices.Clone(set)}
	ofNodes := func(listed *scenario.Scenario, nodes int) []string {
		if nodes > listed.Nodes() && e.Base.Scale.Cluster == 0 && grewWithinRack(listed) {
			return []string{hostsField, strconv.Itoa(nodes)}
		}
		return asFactor(listed, nodes)
	}
	if invalid := r.rewrite(asFactor, ofNodes); invalid != nil {
		return nil
	}
	return fingerprintsOf(e, r.set)
}

// fingerprintsOf returns those of the base with some overrides, with and without its reference. They are nil if it is invalid.
func fingerprintsOf(e *study.Evaluator, set []file.Override) []string {
	f, invalid := e.Base.Vary(scenario.WithGuessedNetwork(e.Base, set, e.Dir)...)
	if invalid != nil {
		return nil
	}
	return []string{f.Fingerprint(), f.Standalone().Fingerprint()}
}

func asFactor(listed *scenario.Scenario, nodes int) []string {
	return []string{factorField, strconv.FormatFloat(float64(nodes)/float64(listed.Nodes()), 'f', -1, 64)}
}

func grewWithinRack(s *scenario.Scenario) bool {
	f := s.Parsed()
	shape := f.Cluster.Synthetic
	isOnePlainRack := shape != nil && shape.Counts["hosts"] == s.Nodes() && shape.NVLinkHosts <= 1
	hasShares := f.IsNewCluster() && f.Scale.BaseGPUs != 0
	refersToSize := f.Workload.Synthetic != nil && !f.IsNewCluster() || f.Scale.GrowsQuotas() && !hasShares
	return isOnePlainRack && !refersToSize
}
