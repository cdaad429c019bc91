package scenario

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// resolveOutage adds the field outage to the calendar of a Config that has its jobs.
func resolveOutage(f *file.File, c *sim.Config, start time.Time, cluster *clusters.Cluster, r *stage.Report) {
	if f.Outage == "" || r.Errors.Len() > 0 {
		return
	}
	p := decode.At("outage")
	o, err := file.ParseOutage(f.Outage)
	if err != nil {
		r.Fail(p, "%s: %v", decode.Quote(f.Outage), err)
		return
	}

	// An outage that meets no new job would seem harmless.
	first, last := periodOfJobs(f, c)
	at, isValid := fromTimeZero(p, o.At, start, r)
	if isValid && (at > last || at+int64(o.For) < first) {
		rounded := func(ns int64) file.Duration { return file.Duration(time.Duration(ns).Truncate(time.Second)) }
		r.Fail(p, "%s is outside the period of the jobs: expected a start from %s to %s", o.At, rounded(first), rounded(last))
	}

	if nodes := outageNodes(p, o, cluster, r); nodes != nil {
		c.Calendar = append(c.Calendar, sim.CalendarEntry{Do: sim.DoDown, At: at, For: int64(o.For), Ends: true, Nodes: nodes})
	}
}

// periodOfJobs returns the ns of the first and the last submission. The period of a list or a batch ends with its work.
func periodOfJobs(f *file.File, c *sim.Config) (first, last int64) {
	if c.NumJobs() == 0 {
		return 0, 0
	}
	first, last = c.Job(0).Submit, c.Job(c.NumJobs()-1).Submit
	keepsArriving := (f.Workload.Trace != nil || f.Workload.IsDrawn()) && last > first
	if !keepsArriving {
		return first, lastWork(c)
	}
	return first, min(last, lastWork(c))
}

// outageNodes returns those of the domain, or the first GPU nodes. A size that is cut from the cluster may have fewer, or none.
func outageNodes(p decode.Path, o file.Outage, cluster *clusters.Cluster, r *stage.Report) (nodes []int32) {
	if o.Domain != "" {
		nodes, _ = remainingNodes(p, &file.Event{Domain: o.Domain}, nil, cluster, r)
		return nodes
	}

	hasGPUs := func(n topology.Node) bool { return n.Allocatable[topology.GPU] > 0 }
	service, rented := cluster.Largest(), slices.Concat(cluster.Rented...)
	for i := range int32(len(cluster.Nodes)) {
		if hasGPUs(cluster.Nodes[i]) && service.Has(i) && !slices.Contains(rented, i) {
			nodes = append(nodes, i)
		}
	}

	most := max(len(nodes), len(lists.Filter(cluster.Declared.Nodes, hasGPUs)))
	if o.Nodes > most {
		r.Fail(p, "%s: expected at most the cluster's %s", text.Count(o.Nodes, "node"), text.Count(most, "GPU node"))
	}
	return nodes[:min(o.Nodes, len(nodes))]
}
