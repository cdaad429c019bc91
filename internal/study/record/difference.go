package record

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// Difference is a set of the ways in which a scenario is not the cluster that its log has recorded.
type Difference uint8

// The differences.
const (
	otherDemand Difference = 1 << iota // the jobs are scaled or resampled, or have other run times
	advised                            // advise has changed the scheduler
	scaled                             // scale.cluster changes the nodes
	otherNodes                         // a backtest has seen another number of nodes
	otherRules                         // a what-if, or a backtest has seen another policy or other waits
	otherPast                          // it has today's quotas or nodes at a time when the cluster had others
)

// The differences that rule out each use of a record.
const (
	// ForBacktest allows other nodes, because a user who backtests with them says that the cluster had them.
	ForBacktest = otherDemand | advised
	// forMismatch does not: nobody has said so, and other waits are the point of a scaled run.
	forMismatch = ForBacktest | scaled | otherPast
	// ForToday is for showing the recorded waits as today's. Those stay today's if a scenario gets rented pools or
	// other settings, which a plan then weighs against them.
	ForToday = ForBacktest | otherNodes | otherPast
	// ForSimulation is for setting the recorded waits against the simulated ones of the same scenario.
	ForSimulation = ForToday | otherRules
	// ForFit is for taking a job's recorded start as proof that it fits the scenario's nodes and quotas.
	ForFit = scaled | otherNodes | otherRules | otherPast
)

// DifferenceOf returns what a scenario's file shows.
func DifferenceOf(f *file.File) (d Difference) {
	if ChangedDemand(f) != nil {
		d |= otherDemand
	}
	if f.Record != nil && len(f.Record.Changes) > 0 {
		d |= advised
	}
	if f.AsToday != nil {
		d |= otherPast
	}
	variesCluster := f.Workload.Logged != nil && f.Workload.Logged.Fields["cluster"] != ""
	if cmp.Or(f.Scale.Cluster, 1) != 1 || len(f.Scale.Nodes) > 0 || variesCluster {
		d |= scaled
	}
	return d
}

// DifferenceIn is DifferenceOf for the base of an evaluator, which may be a what-if.
func DifferenceIn(e *study.Evaluator) Difference {
	if e.WhatIf != nil {
		return DifferenceOf(e.Base) | otherRules
	}
	return DifferenceOf(e.Base)
}

// With adds what a record shows of a scenario with some nodes, under a policy.
func (d Difference) With(r *Record, nodes int, policy string) Difference {
	if r.Nodes != nodes {
		d |= otherNodes
	}
	if r.Changed || r.Policy != policy {
		d |= otherRules
	}
	return d
}

// Allows reports whether a record serves a use, such as ForBacktest.
func (d Difference) Allows(use Difference) bool { return d&use == 0 }

// CanBacktest reports whether a scenario has recorded waits, and the jobs and settings of its log.
func CanBacktest(s *scenario.Scenario) bool {
	return Exists(s) && DifferenceOf(s.Parsed()).Allows(ForBacktest)
}

// ChangedDemand returns the paths of the fields that make a what-if of the log.
func ChangedDemand(f *file.File) []string { return append(ChangedLog(f), addedJobs(f)...) }

// addedJobs returns the paths of the fields that add jobs to a log.
func addedJobs(f *file.File) (paths []string) {
	w := &f.Workload
	if w.Trace != nil && len(w.Jobs) > 0 {
		paths = append(paths, "workload.jobs")
	}
	if w.Trace != nil && w.Synthetic != nil {
		paths = append(paths, "workload.synthetic")
	}
	return paths
}

// ChangedLog returns the paths of the fields that change the log's own jobs.
func ChangedLog(f *file.File) (paths []string) {
	scales := func(factor float64) bool { return factor != 0 && factor != 1 }
	add := func(changes bool, path string) {
		if changes {
			paths = append(paths, path)
		}
	}
	add(scales(f.Scale.Demand), "scale.demand")
	add(len(f.Scale.TenantDemand) > 0, "scale.tenantDemand")
	add(scales(f.Scale.Load), "scale.load")
	add(f.Workload.Resample == "days", "workload.resample")
	for i, rule := range slices.Backward(f.Workload.Rules) { // so that the removal of one leaves the others' paths
		add(rule.ChangesRunTimes(), fmt.Sprintf("workload.rules[%d]", i))
	}
	return paths
}
