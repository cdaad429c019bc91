package slurm

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

// A limit on nodes counts a node once, however many of its jobs share it. What a job adds thus depends on where it starts.

// counter is what the running jobs of a QOS, a user or an account use.
type counter struct {
	slurmsite.Amounts

	// These are nil without a limit on nodes.
	held    nodeSet
	partsOn map[int32]int64
}

// countNodes adds the nodes of a job, or removes them if jobs is -1.
func (c *counter) countNodes(jobs int64, parts []part) {
	for _, pt := range parts {
		c.partsOn[pt.node] += jobs
		c.held.put(pt.node, c.partsOn[pt.node] > 0)
	}
	c.Amounts[slurmsite.Nodes] = int64(c.held.common(c.held))
}

// sharableNodes counts the nodes of a counter that have room for a further job.
func (a *admitter) sharableNodes(d *demand, c *counter) int {
	shared := a.work.shared
	shared.setToBoth(c.held, d.partition.nodes)
	return shared.common(a.current(d.free).free)
}

// exceededOn returns the reason of the first limit on nodes that a job would exceed on some parts, or "".
func (o *option) exceededOn(parts []part) string {
	for _, c := range o.checks {
		if c.nodesOf == nil {
			continue
		}
		var added []int32
		for _, pt := range parts {
			if !c.nodesOf.held.has(pt.node) && !slices.Contains(added, pt.node) {
				added = append(added, pt.node)
			}
		}
		// A job that is spread over more nodes than it asks for must still start once its limit is unused.
		spared := max(0, o.nodeCount-len(added))
		if *c.used-int64(spared) > c.most {
			return c.reason
		}
	}
	return ""
}

// placeWithinLimits returns the nodes on which a job can start now, or nil. It prefers those that a limit counts already.
// Slurm does so by adding 1 to the weight of the others, in _build_node_list, so there a far lower Weight still wins.
func (a *admitter) placeWithinLimits(e *entry, allowed nodeSet) []part {
	o := e.option
	e.overLimit = ""
	for _, c := range o.checks {
		if c.nodesOf == nil || !a.findSharedNodes(o.demand, c.nodesOf, allowed) {
			continue
		}
		parts := a.placeOnFree(o.demand, a.work.shared)
		if parts != nil && o.exceededOn(parts) == "" {
			return parts
		}
	}

	parts := a.placeOnFree(o.demand, allowed)
	e.overLimit = o.exceededOn(parts)
	if e.overLimit != "" {
		return nil
	}
	return parts
}

// findSharedNodes sets a.work.shared to the allowed nodes of a counter that have room, and as few others as a job needs.
// It reports whether there are any of the first kind.
func (a *admitter) findSharedNodes(d *demand, c *counter, allowed nodeSet) bool {
	shared, usable := a.work.shared, a.work.usable
	usable.setToBoth(allowed, a.current(d.free).free)
	count := shared.setToBoth(usable, c.held)
	if count == 0 {
		return false
	}
	for node := int32(0); count < d.nodeCount && int(node) < len(a.view.Cluster().Nodes); node++ {
		if usable.has(node) && !shared.has(node) {
			shared.add(node)
			count++
		}
	}
	return true
}
