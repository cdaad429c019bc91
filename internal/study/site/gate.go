package site

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// OverlaidFiles is the error of ForChange for a log of several files whose times each count from 0. Together they would make a load
// that the cluster may never have had, and the harm of a change can vanish in that load.
type OverlaidFiles struct {
	Files []file.TraceFile // relative to Options.Dir
}

func (e *OverlaidFiles) Error() string {
	return fmt.Sprintf("the times of %d files count from 0: expected one log at a time", len(e.Files))
}

// ForChange returns what the two sides of a change of manifests share: the log on its nodes, with the settings that it shows under
// Options.Manifests, which are those before the change. The site starts empty, and has the scheduler of neither side.
func ForChange(ctx context.Context, o Options, after *manifests.Set) (*Site, error) {
	before := o.Manifests
	shared := o
	shared.Use, shared.Manifests, shared.Infers = forGate, nil, false
	r, err := read(&shared, nil)
	if err != nil {
		return nil, err
	}

	if log := r.input.Generated; log.LogCovers().OverlaysFiles && !o.OverlaysFiles {
		return nil, &OverlaidFiles{log.Parsed().Workload.Trace.Files()}
	}

	facts := statedFacts(&shared, nil)
	var today *cluster
	if before != nil {
		today, err = settleBefore(ctx, o, r)
		if err != nil {
			return nil, err
		}
	}
	if today != nil {
		shown := today.facts.Shown
		facts.Shown.PodGPUs = shown.PodGPUs
		if !after.PlacesPods(before.Scheduler) { // a change of placement is replayed as it is written
			facts.Shown.Packing = shown.Packing
		}
	}

	c, err := r.clusterWith(ctx, facts)
	if err != nil {
		return nil, err
	}
	if err := c.addWhatIfs(); err != nil {
		return nil, err
	}
	settled := &Site{Evaluator: c.evaluator, Facts: c.facts, Generated: r.input.Generated, Traces: &r.root.Traces}
	if today == nil { // without the quotas before the change, only the nodes can have changed
		today = c
	}
	return settled, settled.moveToToday(today.evaluator, nil)
}

// settleBefore settles the site as any other command does with these manifests. It shares the reading of the log, and returns nil if
// that shows nothing.
func settleBefore(ctx context.Context, o Options, shared *reading) (*cluster, error) {
	if !shared.input.Generated.Config.HasRecordedWaits() {
		return nil, nil
	}
	o.Use = ForBacktest // every flag describes the site
	r, invalid := read(&o, shared.root)
	if invalid != nil { // the review reports that with the file and the line
		return nil, nil
	}
	r.onlyInfers = true
	today, err := r.settle(ctx, statedFacts(&o, r.log))
	if err != nil {
		return nil, err
	}
	return today, today.addWhatIfs()
}
