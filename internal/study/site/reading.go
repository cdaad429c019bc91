package site

import (
	"errors"
	"sync"

	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A reading is the input before any fact is added to it.
type reading struct {
	*Options
	root   *study.Evaluator // keeps the log
	starts map[limits]chosenStart

	input *input.Input
	given *file.File
	log   *scenario.Scenario // a log alone on its nodes; nil if a scenario or manifests describe the cluster

	pools func() (*record.PoolNodes, error) // findPools, called once

	isOfPurchase bool
}

func read(o *Options) (*reading, error) {
	r := &reading{Options: o, root: &study.Evaluator{Dir: o.Dir}, starts: map[limits]chosenStart{}}
	r.root.Traces.Stdin = o.Stdin
	r.pools = sync.OnceValues(r.findPools)
	return r, r.applyChanges()
}

// forPurchase shares the log and the chosen starts with r.
func (r *reading) forPurchase() (*reading, error) {
	purchase := *r
	purchase.isOfPurchase = true

	keepsLoggedWork := r.log != nil && file.Or(r.given.Workload.Logged, file.Logged{}).Fields != nil
	if keepsLoggedWork {
		return &purchase, purchase.applyChanges()
	}
	return &purchase, nil
}

// applyChanges applies those that describe today's cluster, and sets the what-ifs aside.
func (r *reading) applyChanges() (err error) {
	// A comparison keeps the work of a log's jobs when --set changes a setting, as the cells of a sweep do.
	compares := r.Policy == "" && r.Use.hasWhatIfs() && !r.isOfPurchase
	changes := *r.Changes
	changes.AreWhatIfs = r.Scenario != nil || compares

	// Releases up to 0.10 stored their runs with the jobs of other nodes, and all runs of a folder must have the same jobs.
	joinsLog := r.Scenario == nil && r.Joins != nil && r.Joins.Workload.Trace != nil
	if joinsLog && !r.Joins.Workload.Trace.SkipOtherNodes {
		changes.Set("--out", "workload.trace.skipOtherNodes", "null")
	}

	// Those up to 0.11 took a table's users for its teams, and put a log into the first queue of a dump.
	if r.Changes.SetsLog() && r.Joins != nil && r.Joins.Workload.Trace != nil {
		stored := r.Joins.Workload.Trace
		if !stored.NamespaceIsTenant {
			changes.Set("--trace", "workload.trace.namespaceIsTenant", "null")
		}
		if !stored.FindQueues {
			changes.Set("--trace", "workload.trace.findQueues", "null")
		}
	}

	// Those up to 0.12 let copies leave the period, and cut every quota with the nodes.
	if r.Changes.SetsLog() && r.Joins != nil && !r.Joins.Workload.KeepsPeriod() {
		changes.Set("--trace", "workload.trace.keepPeriod", "null")
	}
	if r.Changes.SetsLog() && r.Joins != nil && !r.Joins.KeepHardQuotas {
		changes.Set("--trace", "keepHardQuotas", "null")
	}

	// Nor did they read the attempts of a table, or any classes.
	readsTiers := r.Changes.SetsLog() || r.ComparesOnDump && file.Or(r.Scenario.Workload.Trace, file.Trace{}).ReadTiers
	if readsTiers && r.Joins != nil && !file.Or(r.Joins.Workload.Trace, file.Trace{}).ReadTiers {
		changes.Set("--trace", "workload.trace.readTiers", "null")
		if !r.Changes.Sets("priorityClasses") {
			changes.Set("--trace", "priorityClasses", "null")
		}
	}

	r.input, err = input.Load(input.Request{
		Scenario:     r.Scenario,
		Changes:      &changes,
		Dir:          r.Dir,
		Traces:       &r.root.Traces,
		StatesQuotas: r.Quotas != "" || r.Infers,
		StatesFabric: r.ComparesOnDump,
		NoWhatIfs:    !r.Use.hasWhatIfs(),
		IsWritten:    r.Use == ForInit && r.Changes.SetsLog(),
	})
	if err != nil {
		return err
	}
	r.given = r.input.Site
	if r.ScenarioIsStdin && file.Or(r.given.Workload.Trace, file.Trace{}).File == "-" {
		return errors.New("standard input can hold the scenario or the trace, not both")
	}

	generated := r.input.Generated
	if generated == nil {
		return nil
	}
	if r.Use != ForGate {
		r.log = generated.Scenario
	}
	if r.Stores == StoresAll {
		generated.Keep(generated.Simplifications().Strings()...)
	}
	if r.Stores != StoresNone {
		r.given, err = generated.File()
	}
	return err
}
