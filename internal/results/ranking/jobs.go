package ranking

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// SameJobs reports whether two candidates got the same jobs, as far as their metrics show. Only then
// does a lower delay make one of them better.
func SameJobs(a, b *Candidate) bool {
	x, y := a.Runs[0], b.Runs[0]
	if pairs := distinctPairs(a, b); pairs != nil {
		x, y = pairs[0][0], pairs[0][1]
	}
	within := func(share float64, metric string) bool {
		v, inX := x.Metrics.Get(metric)
		w, inY := y.Metrics.Get(metric)
		return !inX || !inY || math.Abs(v-w) <= share*max(v, w)
	}
	spansArrivals := x.Window == "arrivals" && y.Window == "arrivals"
	if spansArrivals && !within(0, "window.seconds") {
		return false
	}
	return within(0, "work.jobs") && within(outrightShare, "work.submitted_gpu_hours")
}

// DifferentJobs is the reason to give Unrankable for candidates that fail SameJobs.
const DifferentJobs = "There is no winner, because the scenarios differ in their jobs, in the jobs' ideal " +
	"durations or in the period that selects the jobs. The table shows the delays of each scenario's own jobs. " +
	"To rank clusters, give both the same jobs, window and reference."

// ChangesLoad reports whether a field of a scenario moves the submissions, which SameJobs cannot
// always see.
func ChangesLoad(path string) bool {
	loads := []string{"scale.load", "scale.demand", "workload.scale.load", "workload.synthetic.load"}
	return slices.Contains(loads, path) || strings.HasPrefix(path, "scale.tenantDemand")
}

// Unrankable returns the finding on candidates that must not be ranked, for a reason that the caller
// gives as a sentence. Its Grid still has their measures.
func Unrankable(candidates []Candidate, reason string) *Finding {
	f := &Finding{Outcome: Unranked, Best: []string{}, Beaten: []string{}, Losses: []Loss{}, Sentences: []string{reason}}
	for i := range candidates {
		f.all = append(f.all, &candidates[i])
		f.Replays = max(f.Replays, candidates[i].replays())
	}
	return f
}

// Cluster gives the size of the candidate's cluster, and its price if it has one. It returns "" for
// runs that were stored without the size.
func (c *Candidate) Cluster() string {
	if _, ok := c.mean("gpus.capacity"); !ok {
		return ""
	}
	return cluster(c)
}

// CostsMoreThan compares two clusters by their prices or, without prices, by their GPUs.
func (c *Candidate) CostsMoreThan(other *Candidate) bool { return c.costsMoreThan(other) }

func currencyOf(r *metrics.Run) string {
	if r.Cost == nil {
		return ""
	}
	return r.Cost.Currency
}
