package audit

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file describes the waiting that no row of the table explains.

// unexplained returns nil if there is under a second of it.
func (q *inquiry) unexplained() *metrics.Cause {
	rest := lists.Map(q.open, func(open Causes) Causes {
		return Causes{Unclear: max(0, open.sum()-open.Nodes-open.atQuota)}
	})
	seconds := lists.Map(rest, Causes.sum)
	if lists.Sum(seconds) < 1 {
		return nil
	}

	held := q.sweep.longestHeld()
	held.Few = q.fewJobsWith(seconds)
	held.Passed = q.countPassed()
	held.Reason = q.mainReason(seconds)
	held.UnsearchedTeams = q.log.UnsearchedTeams
	evidence := q.withWaits(metrics.CauseDetail{Held: held}, rest)
	return new(metrics.NewCause(metrics.Unexplained, min(1, lists.Sum(seconds)/q.all), evidence))
}

// mainReason returns the one of Slurm's reasons whose jobs have most of some seconds, which are given for each job. It returns nil if
// they have under a tenth.
func (q *inquiry) mainReason(seconds []float64) *metrics.SlurmReason {
	open, waited := map[string]float64{}, map[string]float64{}
	for i, j := range q.jobs {
		if j.Reason != "" {
			open[j.Reason] += seconds[i]
			waited[j.Reason] += q.waits[i].sum()
		}
	}
	if len(open) == 0 {
		return nil
	}
	name := slices.MaxFunc(slices.Sorted(maps.Keys(open)), func(a, b string) int { return cmp.Compare(open[a], open[b]) })
	if 10*open[name] < lists.Sum(seconds) {
		return nil
	}
	return &metrics.SlurmReason{Name: name, Share: waited[name] / q.all}
}

// fewJobsWith returns the fewest jobs that have two thirds of some seconds, which are given for each job. It returns nil if
// those are over a fiftieth of the log.
func (q *inquiry) fewJobsWith(seconds []float64) *metrics.FewJobs {
	order := lists.Order(len(seconds), func(i int) float64 { return -seconds[i] })
	count := 0
	for missing := 2 * lists.Sum(seconds) / 3; missing > 0; count++ {
		missing -= seconds[order[count]]
	}
	if 50*count > len(order) {
		return nil
	}

	waits := lists.Map(order, func(i int) float64 { return q.waits[i].sum() })
	return &metrics.FewJobs{
		Jobs:             count,
		Share:            lists.Sum(waits[:count]) / q.all,
		OthersP95Seconds: p95Of(waits[count:]),
		Job:              q.jobs[order[0]].ID,
		WaitSeconds:      waits[0],
	}
}

// countPassed counts the jobs that an identical later one of their user passed, which suggests a hold.
func (q *inquiry) countPassed() (passed int) {
	type shape struct {
		gpus                    int64
		priority, pods          int32
		requested               float64
		user, queue, qos, model string
	}
	shapeOf := func(j *job) shape {
		return shape{j.GPUs, j.Priority, j.Pods, j.Requested, j.User, j.Queue, j.QOS, j.Model}
	}

	withUsers := lists.Filter(q.jobs, func(j *job) bool { return j.User != "" })
	for _, alike := range lists.GroupBy(withUsers, shapeOf) {
		slices.SortStableFunc(alike, func(a, b *job) int { return cmp.Compare(b.Submit, a.Submit) })
		firstLaterStart := math.Inf(1)
		later := alike
		for _, j := range alike {
			for ; later[0].Submit > j.Submit+slack; later = later[1:] {
				firstLaterStart = min(firstLaterStart, later[0].Start)
			}
			if firstLaterStart+slack < j.Start {
				passed++
			}
		}
	}
	return passed
}
