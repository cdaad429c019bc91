package scenario

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// checkCheckpoint reports whether setCheckpoint can be given c.
func (r *resolver) checkCheckpoint(p decode.Path, c *file.Checkpoint) bool {
	switch {
	case c == nil:
		return false
	case c.Interval != file.Optimal:
		return true
	case c.Cost == 0:
		r.fail(p.To("cost"), "missing: an optimal interval needs the time that a checkpoint takes")
	case r.Failures == nil:
		r.fail(p.To("interval"), "optimal: expected failures in the scenario, from whose rate the interval follows")
	default:
		r.assume("optimal-checkpoints", "optimal checkpoint intervals follow from the mean rate of failures on the fewest nodes that hold each job")
		return true
	}
	return false
}

// setCheckpoint needs the job's pods.
func (r *resolver) setCheckpoint(j *workloads.Job, c *file.Checkpoint) {
	j.CheckpointInterval, j.CheckpointCost = int64(c.Interval), int64(c.Cost)
	if c.Interval != file.Optimal {
		return
	}
	j.CheckpointInterval = 0
	if rate := r.failuresPerNano(j); rate > 0 {
		j.CheckpointInterval = optimalInterval(float64(c.Cost), 1/rate)
	}
}

// failuresPerNano returns the rate at which failures hit a job that is packed onto few nodes. It does
// not depend on the size of the cluster.
func (r *resolver) failuresPerNano(j *workloads.Job) (rate float64) {
	perNode := r.nodeGPUs() * topology.Milli
	nodes := max(1, (j.TotalGPUs()+perNode-1)/perNode)
	failures := r.out.Config.Failures
	for _, f := range failures.Rates {
		first, _ := r.jobNodes.DomainsAt(f.Level)
		size := int64(r.jobNodes.Domains[first].Last - r.jobNodes.Domains[first].First)
		rate += float64((nodes+size-1)/size) / float64(max(1, f.Uptime.Mean))
	}
	if log := failures.Log; log != nil {
		rate += float64(nodes) * float64(len(log.Outages)) / float64(len(log.Copies[0])) / float64(log.Period)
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
