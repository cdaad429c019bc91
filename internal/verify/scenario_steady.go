package verify

import (
	"fmt"
	"math"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// steadyState is what queueing theory expects if the gaps and the durations of the scenario's one entry
// of jobs are exponential. The estimates are batch means, and the first batch is dropped as warm-up.
type steadyState struct {
	Batches        int `yaml:"batches,required,positive"`
	StandardErrors int `yaml:"standardErrors,required,positive"` // the tolerance

	Utilisation   float64 `yaml:"utilisation,required,positive"`
	MeanWaitHours float64 `yaml:"meanWaitHours,required,positive"`
	ShareWaiting  float64 `yaml:"shareWaiting,required,positive"`
	// by Little's law, the mean length of the queue is this times the mean wait
	ArrivalsPerHour float64 `yaml:"arrivalsPerHour,required,positive"`
}

const leastBatches, mostDrawnJobs = 3, 1_000_000

func (e *steadyState) compare(m *comparison, f *file.File, dir string) error {
	entries := f.Workload.Jobs
	if len(entries) != 1 || e.Batches < leastBatches || entries[0].Count < e.Batches || entries[0].Count > mostDrawnJobs {
		return fmt.Errorf("steadyState: expected %d batches or more, and one entry of jobs with a count from there to %d", leastBatches, mostDrawnJobs)
	}
	f.Workload.Jobs = drawJobs(entries[0])
	s, err := resolveCase(f, dir)
	if err != nil {
		return err
	}
	r, err := runUntil(s, s.Config.Until)
	if err != nil {
		return err
	}

	jobs, perBatch := r.rows(), r.NumJobs()/e.Batches
	var batches []batch
	for k := 1; k < e.Batches; k++ {
		batches = append(batches, measureBatch(jobs, k*perBatch, (k+1)*perBatch))
	}
	expect := func(name string, want float64, of func(batch) float64) {
		mean, standardError := stats.MeanError(lists.Map(batches, of))
		off := math.Abs(mean - want)
		m.record(name, off <= float64(e.StandardErrors)*standardError, want, fmt.Sprintf("%.4f ± %.4f", mean, standardError))
		if want != 0 {
			m.largestError = max(m.largestError, off/want)
		}
	}
	gpus := inGPUs(s.Config.Cluster.Capacity()[topology.GPU])
	expect("utilisation", e.Utilisation, func(b batch) float64 { return b.busyGPUs / gpus })
	expect("meanWaitHours", e.MeanWaitHours, func(b batch) float64 { return b.meanWaitHours })
	expect("shareWaiting", e.ShareWaiting, func(b batch) float64 { return b.shareWaiting })
	expect("the residual of Little's law", 0, func(b batch) float64 { return b.queued - float64(e.ArrivalsPerHour*b.meanWaitHours) })
	return nil
}

// drawJobs lists the copies of an entry, with exponential gaps and durations from seed 1.
func drawJobs(entry file.Job) []file.Job {
	jobs := make([]file.Job, entry.Count)
	var at file.Duration
	for i := range jobs {
		id := rng.StableID("sentence", int64(i)) // any other word gives other draws
		at += file.Duration(rng.QuantiseMillis(sec(int64(entry.SubmitEvery)) * rng.Exp(rng.Hash(1, rng.Arrival, id, 0))))
		duration := rng.QuantiseMillis(sec(int64(entry.Duration.Median)) * rng.Exp(rng.Hash(1, rng.Duration, id, 0)))
		jobs[i] = file.Job{ID: entry.ID + strconv.Itoa(i), Submit: file.Moment(at), Duration: file.RunTime{Median: file.Duration(duration)}, Pods: entry.Pods}
	}
	return jobs
}

// batch has the means of consecutive jobs.
type batch struct {
	meanWaitHours, shareWaiting float64

	// These are averages over time, up to the next batch's first arrival. They include the jobs of other batches.
	busyGPUs, queued float64
}

func measureBatch(jobs []sim.JobRow, from, to int) batch {
	var waitHours, waiting, busy, queued float64
	for _, row := range jobs[from:to] {
		waitHours += float64(row.FirstStart-row.Submit) / 3600e9
		if row.FirstStart > row.Submit {
			waiting++
		}
	}
	begin, end := jobs[from].Submit, jobs[min(to, len(jobs)-1)].Submit
	overlap := func(since, until int64) float64 { return float64(max(0, min(until, end)-max(since, begin))) }
	for i := range jobs {
		busy += float64(overlap(jobs[i].FirstStart, jobs[i].Finish) * inGPUs(jobs[i].GPUs))
		queued += overlap(jobs[i].Submit, jobs[i].FirstStart)
	}
	count, span := float64(to-from), float64(end-begin)
	return batch{meanWaitHours: waitHours / count, shareWaiting: waiting / count, busyGPUs: busy / span, queued: queued / span}
}
