package advise

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the kinds of node whose jobs wait longest.

// kindOfShortModel returns the one kind of the GPU model with the longest p95 wait. It is nil for a cluster of one model, and if that
// model has several kinds.
func kindOfShortModel(loads metrics.ModelLoads, kinds []clusters.Kind) []clusters.Kind {
	model, longest := "", 0.0
	for _, l := range loads {
		if l.GPUs > 0 && l.P95 != nil && *l.P95 > longest {
			model, longest = l.Name, *l.P95
		}
	}

	short := clusters.KindsOfModel(model, kinds)
	if len(short) != 1 {
		return nil
	}
	return []clusters.Kind{*short[0]}
}

// kindsOfShortPartition returns those of the nodes for which today's jobs wait longest in all, as a dump's partitions or flavors
// divide them. It is nil without a dump, and if those jobs can use all GPUs. The error is that of a run.
func (c *Choice) kindsOfShortPartition() ([]clusters.Kind, error) {
	today := c.search.today
	kinds := lists.Filter(today.KindsByGPUs(), func(k clusters.Kind) bool { return k.GPUs > 0 })
	if !today.StatesNodes() || len(kinds) < 2 {
		return nil, nil
	}

	// No trial keeps the wait of each job.
	outcomes, err := study.Run(c.search.ctx, today.Config, study.Choices(today.Scenario), study.Options{NoTimeline: true})
	if err != nil {
		return nil, err
	}
	nodes := nodesWithMostWaiting(outcomes[0].Result)
	if nodes == nil {
		return nil, nil
	}

	short := lists.Filter(kinds, func(k clusters.Kind) bool {
		return slices.ContainsFunc(nodes.Nodes, func(node int32) bool { return isNamedAfter(k, &today.Config.Cluster.Nodes[node]) })
	})
	if len(short) == len(kinds) {
		return nil, nil
	}
	return short, nil
}

// nodesWithMostWaiting returns nil if no job with GPUs waits.
func nodesWithMostWaiting(r *sim.Result) (most *needs.NodeSet) {
	c := r.Config
	finder := needs.NewFinder(c.Site(), needs.InReplay)
	waited := map[*needs.NodeSet]float64{}
	for i := range c.NumJobs() {
		row, _ := r.Outcome(i)
		if row.FirstStart < 0 || row.GPUs == 0 || row.Wait() == 0 {
			continue
		}

		nodes := finder.NodesOf(c.Template(i))
		waited[nodes] += float64(row.Wait())
		if waited[nodes] > waited[most] {
			most = nodes
		}
	}
	return most
}

// isNamedAfter reports whether a kind has the name of a node, or of its GPU model. The nodes of a kind serve the same jobs, so that
// node stands for all.
func isNamedAfter(k clusters.Kind, n *topology.Node) bool {
	return k.Name == n.Name || k.Name == k.Model && k.Model == cmp.Or(n.GPUModel, topology.UnnamedModel)
}
