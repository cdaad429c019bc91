package workload

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// This file finds the benchmarks that admins run on an emptied cluster. A copy of a benchmark would drain the cluster in a busy week.
// So would the benchmark itself, if it had to wait for the copy of a long job.

const (
	windowGap      = 12 * int64(time.Hour) // benchmarks that follow each other within this time are in one window
	longestWindow  = 3 * demand.Day
	timePerWindow  = 4 * demand.Week // a log has at most one window for each such time that it begins
	largeShare     = 0.5             // of the GPUs in use on average, which a benchmark needs at least
	emptyShare     = 0.15            // of the same GPUs, which other jobs hold at most when the first job of a window is submitted
	mostCopiedWork = 0.25            // jobs with a larger share of the work that grows are what the user asks about
)

// A maintenance has the windows of a log in which its largest jobs ran. The zero value has none.
type maintenance struct {
	windows    []window
	benchmarks []heldGPUs // the largest first
}

// A window is a time in ns.
type window struct{ from, to int64 }

// heldGPUs says when a job really ran. It starts at its submission if the log has no waits.
type heldGPUs struct {
	window
	submit int64
	gpus   int64
	job    int // its position
}

// maintenanceOf returns the largest jobs of a log, as far as all jobs of their sizes ran in a few short windows whose first job was
// submitted to an almost empty cluster. Any job on nearly all nodes starts on such a cluster, but a user's job has to wait for that.
// It does not look at the nodes, so that all sizes of a cluster get the same jobs.
func maintenanceOf(jobs *joblist.List, grows func(*workloads.Job) bool) (found maintenance) {
	arrivals := demand.ArrivalsOf(jobs)
	period := arrivals.Last - arrivals.First
	if period < 2*longestWindow {
		return found
	}

	// 1. Sum the use, and the work that grows.
	held := make([]heldGPUs, 0, jobs.Len())
	var meanUse, growing float64
	for i, j := range jobs.All() {
		start := j.Submit + j.RecordedWait.Or(0)
		h := heldGPUs{window{start, start + min(j.Work(), period)}, j.Submit, j.TotalGPUs(), i}
		held = append(held, h)
		meanUse += h.work() / float64(period)
		if grows(j) {
			growing += h.work()
		}
	}

	// 2. Take in one size of job after the other, until a size also ran at ordinary times.
	large := lists.Filter(held, func(h heldGPUs) bool { return h.gpus > 0 && float64(h.gpus) >= largeShare*meanUse })
	slices.SortStableFunc(large, func(a, b heldGPUs) int { return cmp.Compare(b.gpus, a.gpus) })
	var copied float64
	for i, h := range large {
		if j := jobs.Job(h.job); grows(&j) {
			copied += h.work()
		}
		if hasMoreOfSize := i+1 < len(large) && large[i+1].gpus == h.gpus; hasMoreOfSize {
			continue
		}

		windows := timesOf(large[:i+1])
		areFew := int64(len(windows)) <= period/timePerWindow+1 && copied <= mostCopiedWork*growing
		isOrdinary := func(w window) bool {
			isAtEdge := w.from < arrivals.First+windowGap // where any log may seem empty
			first := lists.Find(large[:i+1], func(h *heldGPUs) bool { return h.from == w.from })
			return isAtEdge || w.to-w.from > longestWindow || float64(heldAcross(held, first.submit)) > emptyShare*meanUse
		}
		if !areFew || slices.ContainsFunc(windows, isOrdinary) {
			break
		}
		found = maintenance{windows, large[:i+1]}
	}
	return found
}

func (h heldGPUs) work() float64 { return float64(float64(h.gpus) * float64(h.to-h.from)) }

// timesOf returns the times in which some jobs ran, in order.
func timesOf(jobs []heldGPUs) (windows []window) {
	for _, h := range slices.SortedStableFunc(slices.Values(jobs), func(a, b heldGPUs) int { return cmp.Compare(a.from, b.from) }) {
		if last := len(windows) - 1; last >= 0 && h.from <= windows[last].to+windowGap {
			windows[last].to = max(windows[last].to, h.to)
		} else {
			windows = append(windows, h.window)
		}
	}
	return windows
}

// heldAcross returns the milli-GPUs of the jobs that started before a time and ended after it.
func heldAcross(jobs []heldGPUs, at int64) (gpus int64) {
	for _, h := range jobs {
		if h.from < at && at < h.to {
			gpus += h.gpus
		}
	}
	return gpus
}

// has reports whether a job of the log is a benchmark.
func (m *maintenance) has(j *workloads.Job) bool {
	return m.benchmarks != nil && j.TotalGPUs() >= m.benchmarks[len(m.benchmarks)-1].gpus
}

// meets reports whether a job would run in a window if it started at some time.
func (m *maintenance) meets(j *workloads.Job, start int64) bool {
	return slices.ContainsFunc(m.windows, func(w window) bool { return start < w.to && j.Work() > w.from-start })
}

// note says what the scaled demand does about the benchmarks, if there are any.
func (m *maintenance) note(jobs *joblist.List, r *stage.Report) {
	if m.benchmarks == nil {
		return
	}
	ids := lists.Map(m.benchmarks, func(h heldGPUs) string { return jobs.Job(h.job).ID })
	r.Caveat("maintenance-not-copied", "the cluster was otherwise almost empty while it ran the log's %s (%s), so gangplan takes those times for maintenance. "+
		"The added demand has no jobs of that size, and none of its jobs runs at those times", text.Count(len(ids), "large job"), text.Few(ids, 3))
}

// noteAddedInMaintenance names the first added job that would run during the benchmarks of a log. added may be nil.
func noteAddedInMaintenance(log, added *joblist.List, r *stage.Report) {
	if added == nil || added.Len() == 0 {
		return
	}
	m := maintenanceOf(log, func(*workloads.Job) bool { return false })
	for _, j := range added.All() {
		if m.meets(j, j.Submit) {
			r.Warnings.Add(notice.Doubt("added-in-maintenance", "the added job %s runs into a time that seems to be a maintenance, so the large job %s waits for it, and others wait behind that",
				decode.Quote(j.ID), decode.Quote(log.Job(m.benchmarks[0].job).ID)).WithRemedy(". ", "To see what the job costs at an ordinary time, give it another date"))
			return
		}
	}
}
