package kube

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
)

// LogStart returns when a log began, or the zero time if that is unknown. It may have to read the log, so it is called only for
// a node that is not ready. It is nil without a log.
type LogStart func() time.Time

// RestoreHardware changes the nodes from what is in service at the moment of the dump to what is installed, on which a log of
// earlier jobs has run. A node that has not been ready since before that log began stays out.
// The result names what was restored, and is nil if nothing was. Earlier copies of the dump keep their nodes.
func (d *Dump) RestoreHardware(logStart LogStart) notice.List {
	var closed []string
	lostGPUs := map[string]int64{}
	d.Nodes = slices.Clone(d.Nodes)
	for i := range d.Nodes {
		item := &d.Nodes[i]
		node := &item.T

		ready := condition(node.Status.Conditions, "Ready")
		since, unknown := time.Parse(time.RFC3339, ready.LastTransitionTime)
		isDated := !node.IsReady() && unknown == nil
		if isDated && logStart != nil && since.Before(logStart()) {
			continue
		}

		now := d.nodeNow(item)
		for resource, lost := range now.LostGPUs {
			installed := (now.Allocatable[resource] + lost) / topology.Milli
			node.Status.Allocatable = lists.Merged(node.Status.Allocatable, Amounts{resource: strconv.FormatInt(installed, 10)})
			lostGPUs[item.Name] += lost / topology.Milli
		}

		if node.Spec.Unschedulable || !node.IsReady() {
			closed = append(closed, item.Name)
		}
		node.Spec.Unschedulable = false
		node.Status.Conditions = nil
	}

	d.lostGPUs = nil
	slices.Sort(closed)
	return notesOnRestored(closed, lostGPUs)
}

// notesOnRestored names what counts as hardware although it is out of service. It returns nil if nothing does.
func notesOnRestored(closed []string, lostGPUs map[string]int64) notice.List {
	const mostNamed = 3
	var parts []string
	if len(closed) > 0 {
		nodes := text.CountOf(len(closed), "node that is", "nodes that are")
		parts = append(parts, fmt.Sprintf("%s cordoned or not ready (%s)", nodes, text.Few(closed, mostNamed)))
	}

	var gpus int64
	for _, lost := range lostGPUs {
		gpus += lost
	}
	if gpus > 0 {
		nodes := slices.Sorted(maps.Keys(lostGPUs))
		parts = append(parts, fmt.Sprintf("%s (on %s)", text.Count(int(gpus), "lost GPU"), text.Few(nodes, mostNamed)))
	}

	if parts == nil {
		return nil
	}
	return notice.List{notice.Fact{Code: notice.FactRestoredHardware, Value: text.OneLine(text.List(parts))}.Note()}
}
