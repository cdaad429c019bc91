package kubescheduler

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
)

// Options configures the Binder. The zero value is kube-scheduler 1.34 without preemption.
type Options struct {
	Profile      *plugins.Profile // nil for plugins.SpreadProfile
	DeviceScorer string           // a name for plugins.LookupDeviceScorer; replaces Profile
	RandomTies   bool             // break ties by seed instead of by node index
	NoSampling   bool             // filter all nodes: percentageOfNodesToScore is 100
	LateBackoff  bool             // never pop from the backoff queue, as before 1.33
	Preemption   bool             // enable DefaultPreemption

	// Score, if set, replaces all score plugins; the highest score wins. It is called in every
	// attempt for each feasible node of the sample and is never cached, so it may read any state,
	// but it must be deterministic. It is not called for a pod that is pinned or fits its nominated
	// node, nor to choose victims. Topology-aware scheduling pins every pod, unless its leaf level
	// is above the host: Score then chooses among all nodes of the assigned leaf.
	Score func(v sim.View, pod, node int32) int64

	// Groups returns nil for a run in which no job has a PodGroup. policies.Options.Policy sets it.
	Groups func(v sim.View) Groups
}

// New returns a Binder for one run, or an error if the device scorer is unknown.
func New(o Options) (sim.Binder, error) {
	if o.DeviceScorer != "" && plugins.LookupDeviceScorer(o.DeviceScorer, plugins.Largest{}, nil) == nil {
		return nil, fmt.Errorf("unknown device scorer %q", o.DeviceScorer)
	}
	o.Profile = cmp.Or(o.Profile, plugins.SpreadProfile())
	return &binder{Options: o}, nil
}
