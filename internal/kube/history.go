package kube

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// history is the recorded use of a cluster's GPUs, which Demand compares with its nodes. GPUs are
// in thousandths.
type history struct {
	held  []holding
	waits []recordedWait
}

// recordedWait lasts from a job's creation until it was admitted or its pods were bound.
type recordedWait struct {
	interval
	job  string
	gpus int64
}

// neededGPUs returns the GPUs without which a job cannot work.
func neededGPUs(sets []workloads.PodSet) (gpus int64) {
	for i := range sets {
		s := &sets[i]
		role := cmp.Or(s.Role, &workloads.Role{})
		if !role.Optional && !role.IsTask() {
			gpus += int64(cmp.Or(role.MinReady, s.MinCount, s.Count)) * gpusOfPod(s)
		}
	}
	return gpus
}

// gpusOfPod adds the GPUs that a pod requests under the name of their model, which its total lacks until the nodes are known.
func gpusOfPod(s *workloads.PodSet) int64 {
	milli := s.Request[topology.GPU]
	for name, n := range s.Extended {
		if labels.ModelInResource(name) != "" {
			milli += min(n, workloads.MaxGPUs) * topology.Milli
		}
	}
	return milli
}

func (h *history) add(j *workloads.Job, created time.Time, r *jobRun) {
	gpus := neededGPUs(j.PodSets)
	if r.last.from.IsZero() || gpus == 0 {
		return
	}
	if slices.ContainsFunc(r.held, func(p holding) bool { return p.gpus > 0 }) {
		h.held = append(h.held, r.held...)
	} else {
		h.held = append(h.held, holding{r.last, gpus, r.lastSeen, true})
	}
	if j.RecordedWait != 0 {
		placed := earlier(r.first.Add(-r.startup), r.admitted)
		h.waits = append(h.waits, recordedWait{interval{created, placed}, j.ID, gpus})
	}
}

// step is the number of GPUs in use from a time until the next step.
type step struct {
	at   time.Time
	gpus int64
}

// usage adds up holdings, each until the time that end gives. The last step is zero.
func usage(held []holding, end func(holding) time.Time) (steps []step) {
	changes := make([]step, 0, 2*len(held))
	for _, h := range held {
		if to := end(h); to.After(h.from) {
			changes = append(changes, step{h.from, h.gpus}, step{to, -h.gpus})
		}
	}
	slices.SortStableFunc(changes, func(a, b step) int { return a.at.Compare(b.at) })
	steps = changes[:0] // a step takes the place of a change that has been read
	var gpus int64
	for i, c := range changes {
		gpus += c.gpus
		if i+1 == len(changes) || changes[i+1].at.After(c.at) {
			steps = append(steps, step{c.at, gpus})
		}
	}
	return steps
}

// gpuCapacity includes nodes that are cordoned or not ready now, since they may have run jobs.
func (d *Dump) gpuCapacity() (gpus int64) {
	for i := range d.Nodes {
		var claimable int64
		for _, device := range d.Devices()[d.Nodes[i].Name] {
			if device.GPU || labels.IsGPU(device.Resource) {
				claimable += topology.Milli
			}
		}
		gpus += max(claimable, d.Nodes[i].T.Status.Allocatable.gpus())
	}
	return gpus
}

// checkHistory reports a history that cannot be true or complete. permanent are the GPUs of
// services and foreign pods, whose times are unknown.
func (d *Dump) checkHistory(permanent int64) (notices notice.List) {
	capacity := d.gpuCapacity()
	if capacity == 0 {
		return nil
	}
	if excess := d.history.excess(capacity); excess != "" {
		d.unknown.add(excess)
	}
	if jobs := d.history.waitedWhileEmpty(capacity, permanent); len(jobs) > 0 {
		notices = append(notices, notice.KindNotImported.Note("unexplained-waits",
			"whatever made %s wait (%s) while nine tenths of the GPUs seem free: "+
				"jobs that have been deleted, nodes that came later, or else a quota",
			text.Count(len(jobs), "job"), text.Few(jobs, maxListed)))
	}
	return notices
}

// excess describes the time for which more GPUs were in use than exist, or returns "".
func (h *history) excess(capacity int64) string {
	// A recorded end may come after the start of the job that took over the GPUs.
	steps := usage(h.held, func(h holding) time.Time { return earlier(h.to, h.lastSeen).Add(-controllerLag) })
	var peak step
	var total time.Duration
	for i, s := range steps {
		if s.gpus > capacity {
			total += steps[i+1].at.Sub(s.at)
		}
		if s.gpus > peak.gpus {
			peak = s
		}
	}
	if total == 0 {
		return ""
	}
	return fmt.Sprintf("a history with more GPUs in use than exist, for %s and up to %d of %d at %s: "+
		"run times include waits, or nodes have been removed",
		(total + controllerLag).Round(time.Second), peak.gpus/topology.Milli, capacity/topology.Milli, peak.at.UTC().Format(time.RFC3339))
}

// waitedWhileEmpty returns the jobs that waited for longer than a scheduler needs, while at most a
// tenth of the GPUs were in use and the rest would have held them.
func (h *history) waitedWhileEmpty(capacity, permanent int64) (jobs []string) {
	const minWait = time.Minute
	if permanent > capacity/10 {
		return nil
	}
	steps := usage(h.held, func(h holding) time.Time { return h.to })
	isBusy := func(s step) bool { return permanent+s.gpus > capacity/10 }
	busyBefore := make([]time.Duration, len(steps)) // the busy time before each step
	for i := 1; i < len(steps); i++ {
		busyBefore[i] = busyBefore[i-1]
		if isBusy(steps[i-1]) {
			busyBefore[i] += steps[i].at.Sub(steps[i-1].at)
		}
	}
	busyUntil := func(t time.Time) time.Duration {
		i := sort.Search(len(steps), func(i int) bool { return steps[i].at.After(t) }) - 1
		switch {
		case i < 0:
			return 0
		case isBusy(steps[i]):
			return busyBefore[i] + t.Sub(steps[i].at)
		}
		return busyBefore[i]
	}
	for _, w := range h.waits {
		empty := w.length() - (busyUntil(w.to) - busyUntil(w.from))
		if w.length() > 0 && empty >= minWait && w.gpus <= capacity-permanent {
			jobs = append(jobs, w.job)
		}
	}
	return jobs
}
