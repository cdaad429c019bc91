package plots

import (
	"math"

	"github.com/gangplan/gangplan/sim"
)

// job holds the columns of jobs.parquet that plots use.
type job struct {
	counted   bool // submitted and not carried, so part of wait statistics
	hasHours  bool // counted, or one of the log's earlier jobs
	wait      float64
	gpus      float64
	queue     string
	requeues  int64
	evictions [sim.NumCauses]int64
	run       float64 // s; its product with gpus is the weight of slowdowns

	cutOff    bool    // it had not started by `until`, and may yet
	waitSoFar float64 // s, if cutOff

	tenant   string // set by readTenants, like gpuHours
	gpuHours float64
	model    string // set by readModels

	allReduce, locality, contention float64 // 0 without an all-reduce, or if the job never ran
}

var jobColumns = func() []string {
	names := []string{"state", "carried", "wait_ns", "gpus_milli", "queue", "requeues", "run_ns", "allreduce_slowdown", "locality_slowdown", "contention_slowdown"}
	for c := range sim.NumCauses {
		names = append(names, "evictions_"+c.String())
	}
	return names
}()

// readJobs reads the jobs of a run. A wait is +Inf for a job that never started.
func readJobs(r *Run) ([]job, error) {
	t, err := r.Tables.Jobs(jobColumns...)
	if err != nil {
		return nil, err
	}
	jobs := make([]job, t.Rows())
	for i := range jobs {
		j := &jobs[i]
		j.counted = t.Strings(0)[i] != "future" && !t.Bools(1)[i]
		j.hasHours = j.counted || t.Bools(1)[i] && r.Summary.HasEarlierJobs
		j.wait = math.Inf(1)
		if !t.IsNull(2, i) {
			j.wait = float64(t.Int64s(2)[i]) / 1e9
		}
		j.gpus, j.queue, j.requeues, j.run = float64(t.Int64s(3)[i])/1000, t.Strings(4)[i], t.Int64s(5)[i], float64(t.Int64s(6)[i])/1e9
		for c := range j.evictions {
			j.evictions[c] = t.Int64s(10 + c)[i]
		}
		j.allReduce, j.locality, j.contention = t.Float64s(7)[i], t.Float64s(8)[i], t.Float64s(9)[i]
	}
	return jobs, boundWaits(r, jobs)
}

// readEach reads a table of every run.
func readEach[T any](in *runSet, read func(*Run) (T, error)) ([]T, error) {
	all := make([]T, len(in.Runs))
	for i := range in.Runs {
		var err error
		all[i], err = read(&in.Runs[i])
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func readAllJobs(in *runSet) ([][]job, error) { return readEach(in, readJobs) }
