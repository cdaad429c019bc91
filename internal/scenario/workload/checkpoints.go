package workload

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// checkCheckpoint reports whether setCheckpoint can be given c.
func checkCheckpoint(p decode.Path, c *file.Checkpoint, failures *sim.Failures, r *stage.Report) bool {
	switch {
	case c == nil:
		return false
	case c.Interval != file.Optimal:
		return true
	case c.Cost == 0:
		r.Fail(p.To("cost"), "missing: an optimal interval needs the time that a checkpoint takes")
	case failures == nil:
		r.Fail(p.To("interval"), "optimal: expected failures in the scenario, from whose rate the interval follows")
	default:
		r.Assume("optimal-checkpoints", "optimal checkpoint intervals follow from the mean rate of failures on the fewest nodes that hold each job")
		return true
	}
	return false
}

// setCheckpoint needs the job's pods.
func setCheckpoint(j *workloads.Job, c *file.Checkpoint, cluster *clusters.Cluster, failures *sim.Failures) {
	j.CheckpointInterval, j.CheckpointCost = int64(c.Interval), int64(c.Cost)
	if c.Interval != file.Optimal {
		return
	}
	j.CheckpointInterval = 0
	if rate := failuresPerNano(j, cluster, failures); rate > 0 {
		j.CheckpointInterval = optimalInterval(float64(c.Cost), 1/rate)
	}
}

// failuresPerNano returns the rate at which failures hit a job that is packed onto few nodes. It does
// not depend on the size of the cluster.
func failuresPerNano(j *workloads.Job, cluster *clusters.Cluster, failures *sim.Failures) (rate float64) {
	perNode := cluster.NodeGPUs * topology.Milli
	nodes := max(1, (j.TotalGPUs()+perNode-1)/perNode)

	for _, f := range failures.Rates {
		first, _ := cluster.Declared.DomainsAt(f.Level)
		size := int64(cluster.Declared.Domains[first].Last - cluster.Declared.Domains[first].First)
		rate += float64((nodes+size-1)/size) / float64(max(1, f.Uptime.Mean))
	}
	if log := failures.Log; log != nil {
		ending := lists.Filter(log.Outages, func(o sim.Outage) bool { return !o.Drain })
		rate += float64(nodes) * float64(len(ending)) / float64(len(log.Copies[0])) / float64(log.Period)
	}
	return rate
}

// optimalInterval returns the interval T, in ns and rounded to seconds, that maximises the useful
// share T / (M (e^((T+C)/M) - 1)) for a cost C and exponential gaps of mean M between failures. Its
// derivative is zero where x = T/M solves ln(1-x) + x + C/M = 0. Young's sqrt(2CM) is the first
// approximation of that.
func optimalInterval(cost, mean float64) int64 {
	low, high := 0.0, 1.0
	for range 50 {
		x := (low + high) / 2
		if rng.Log(1-x)+x+cost/mean > 0 {
			low = x
		} else {
			high = x
		}
	}
	seconds := math.Round(min(float64(low*mean), float64(workloads.MaxTime)) / 1e9)
	return max(1, int64(seconds)) * 1e9
}
