package kube

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/workloads"
)

// Lags are the usual delays of a cluster's control plane, measured on its Workloads with devices
// that have started. A delay that too few of them show is nil.
type Lags struct {
	Workloads int // that show any

	Create  *time.Duration // from the admission to the creation of the first pod
	Start   *time.Duration // from the binding of the last pod to its start, if that took less than a minute
	Release *time.Duration // from the end of the last pod to the condition Finished
	Ready   *time.Duration // from the admission to the condition PodsReady, where the pods are gone
}

// lags holds the single measurements.
type lags struct {
	workloads                     int
	create, start, release, ready []time.Duration
}

// fewestLags is the number of measurements from which a delay counts as known. Times have whole seconds,
// so a single one says little.
const fewestLags = 5

// add measures the last admission of a Workload.
func (l *lags) add(w *Workload, job *workloads.Job, r *jobRun) {
	finished := w.Since("Finished")
	usesDevices := slices.ContainsFunc(job.PodSets, func(s workloads.PodSet) bool { return hasDevice(&s) })
	if r.admitted.IsZero() || r.last.from.IsZero() || !usesDevices {
		return
	}
	shown := false
	measure := func(list *[]time.Duration, from, to time.Time) {
		if lag := to.Sub(from); !from.IsZero() && lag >= 0 && lag < minStartup {
			*list = append(*list, lag)
			shown = true
		}
	}
	// Older dumps lack the times of containers. Their pods seem to end with the Workload.
	endsKnown := !slices.ContainsFunc(r.held, func(h holding) bool { return h.estimated })
	switch ready := condition(w.Status.Conditions, "PodsReady"); {
	case len(r.held) > 0 && finished.IsZero(): // a dump in mid-run has few others
		measure(&l.create, r.admitted, r.created)
		measure(&l.start, r.bound, r.last.from)
	case len(r.held) > 0 && endsKnown:
		measure(&l.create, r.admitted, r.created)
		measure(&l.start, r.bound, r.last.from)
		measure(&l.release, r.last.to, finished)
	case len(r.held) == 0 && ready.since().Equal(r.last.from):
		measure(&l.ready, r.admitted, r.last.from)
	}
	if shown {
		l.workloads++
	}
}

func (l *lags) summary() Lags {
	return Lags{Workloads: l.workloads,
		Create: usualLag(l.create), Start: meanLag(l.start), Release: usualLag(l.release), Ready: usualLag(l.ready)}
}

// usualLag leaves out the measurements that lie well above the lower quartile. They include a wait for
// nodes, which the simulation adds itself, or a controller that was down.
func usualLag(all []time.Duration) *time.Duration {
	if len(all) < fewestLags {
		return nil
	}
	all = slices.Sorted(slices.Values(all))
	longest := all[len(all)/4] + 2*time.Second
	return mean(slices.DeleteFunc(all, func(lag time.Duration) bool { return lag > longest }))
}

func meanLag(all []time.Duration) *time.Duration {
	if len(all) < fewestLags {
		return nil
	}
	return mean(all)
}

// mean recovers the fraction of a second, since the errors of truncated times cancel.
func mean(all []time.Duration) *time.Duration {
	return new((lists.Sum(all) / time.Duration(len(all))).Round(100 * time.Millisecond))
}
