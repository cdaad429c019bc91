package scenario

import (
	"cmp"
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

	// An outage after the last submission meets no new job, and would seem harmless.
	end := lastWork(c)
	if keepsArriving := f.Workload.Trace != nil || f.Workload.IsDrawn(); keepsArriving && c.NumJobs() > 0 {
		end = min(end, cmp.Or(c.Job(c.NumJobs()-1).Submit, end))
	}
	at, isValid := fromTimeZero(p, o.At, start, r)
	if isValid && at > end {
		r.Fail(p, "%s is after the period of the jobs: expected a start within its %s", o.At, file.Duration(time.Duration(end).Truncate(time.Second)))
	}

	if nodes := outageNodes(p, o, cluster, r); nodes != nil {
		c.Calendar = append(c.Calendar, sim.CalendarEntry{Do: sim.DoDown, At: at, For: int64(o.For), Ends: true, Nodes: nodes})
	}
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
