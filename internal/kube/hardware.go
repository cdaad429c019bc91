package kube

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A Period lasts from the first submission of a log to its last recorded event. It is zero if the log has no dates.
type Period struct{ Start, End time.Time }

// PeriodOf returns the period of some jobs whose times count from origin.
func PeriodOf(origin time.Time, jobs []workloads.Job) Period {
	if origin.IsZero() {
		return Period{}
	}
	var length int64
	for i := range jobs {
		j := &jobs[i]
		end := j.Submit + j.RecordedWait.Or(0)
		if j.Duration < workloads.MaxTime {
			end += j.Duration
		}
		length = max(length, end)
	}
	return Period{origin, origin.Add(time.Duration(length))}
}

// LogPeriod may have to read a log, so it is called only for a node that is out of service. It is nil without a log.
type LogPeriod func() Period

// RestoreHardware changes the nodes from what is in service at the moment of the dump to what has run a log of earlier jobs.
// A node counts for the whole log if it may have served in any of it. One that is in service counts in any case.
// The result names what was restored, and is nil if nothing was. Earlier copies of the dump keep their nodes.
func (d *Dump) RestoreHardware(log LogPeriod) notice.List {
	var closed []string
	lostGPUs := map[string]int64{}
	usual := usualTaintsOf(d.Nodes)
	d.Nodes = slices.Clone(d.Nodes)
	for i := range d.Nodes {
		item := &d.Nodes[i]
		node := &item.T
		if !node.isInService() && log != nil && node.missed(log()) {
			continue
		}

		now := d.nodeNow(item)
		for resource, lost := range now.LostGPUs {
			installed := (now.Allocatable[resource] + lost) / topology.Milli
			node.Status.Allocatable = lists.Merged(node.Status.Allocatable, Amounts{resource: strconv.FormatInt(installed, 10)})
			lostGPUs[item.Name] += lost / topology.Milli
		}

		if !node.isInService() {
			closed = append(closed, item.Name)
			node.Spec.Taints = usual.keptBy(node)
		}
		node.Spec.Unschedulable = false
		node.Status.Conditions = nil
	}

	d.lostGPUs = nil
	slices.Sort(closed)
	return notesOnRestored(closed, lostGPUs)
}

func (n *Node) isInService() bool { return !n.Spec.Unschedulable && n.IsReady() }

// cordonTaint is the taint by which the node controller dates a cordon.
const cordonTaint = "node.kubernetes.io/unschedulable"

// missed reports whether the dates of a node that is out of service show that it served in no part of a log.
func (n *Node) missed(log Period) bool {
	var outSince time.Time
	if !n.IsReady() {
		outSince = parseTime(condition(n.Status.Conditions, "Ready").LastTransitionTime)
	}
	for _, t := range n.Spec.Taints {
		if t.Key == cordonTaint && n.Spec.Unschedulable {
			outSince = earlier(outSince, parseTime(t.TimeAdded))
		}
	}

	leftBefore := !outSince.IsZero() && outSince.Before(log.Start)
	cameAfter := !log.End.IsZero() && parseTime(n.Metadata.CreationTimestamp).After(log.End)
	return leftBefore || cameAfter
}

// outageTaints matches the taints that well-known controllers put on a node while it is stopped, drained or about to be deleted.
var outageTaints = regexp.MustCompile(`^(node\.(cloudprovider\.)?kubernetes\.io/|medik8s\.io/|node\.cilium\.io/agent-not-ready$|` +
	`karpenter\.sh/disrupt|\w+ClusterAutoscaler$)`)

// kindLabel matches the labels by which nodes are of different kinds: their GPU model, their instance type and their pool.
var kindLabel = regexp.MustCompile(`(?i)gpu\.product|/product$|accelerator$|instance-type$|node-?(pool|group)(-name)?$|agentpool$`)

// kindOfNode returns a text that is equal for nodes that can be expected to have the same taints.
func kindOfNode(n *Node) string {
	var parts []string
	for key, value := range n.Metadata.Labels {
		if kindLabel.MatchString(key) {
			parts = append(parts, key+"="+value)
		}
	}
	for resource := range n.Status.Allocatable {
		if labels.IsAccelerator(resource) {
			parts = append(parts, resource)
		}
	}
	slices.Sort(parts)
	return strings.Join(parts, " ")
}

// usualTaints describes the nodes in service.
type usualTaints struct {
	hasKind  map[string]bool // by kindOfNode
	hasTaint map[Taint]bool  // without its date
}

func usualTaintsOf(nodes []Item[Node]) usualTaints {
	u := usualTaints{map[string]bool{}, map[Taint]bool{}}
	for i := range nodes {
		n := &nodes[i].T
		if !n.isInService() {
			continue
		}
		u.hasKind[kindOfNode(n)] = true
		for _, t := range n.Spec.Taints {
			t.TimeAdded = ""
			u.hasTaint[t] = true
		}
	}
	return u
}

// keptBy returns the taints that a node had before it went out of service. Any controller may have added one since, so a taint
// goes unless a node in service has it too. That shows nothing if none of those is of its kind, or if a label of the node repeats
// the taint, as is usual for a team's pool.
func (u usualTaints) keptBy(n *Node) (kept []Taint) {
	hasPeers := u.hasKind[kindOfNode(n)]
	for _, t := range n.Spec.Taints {
		t.TimeAdded = ""
		label, isLabel := n.Metadata.Labels[t.Key]
		isOfPool := isLabel && label == t.Value
		mayBeLasting := u.hasTaint[t] || !hasPeers || isOfPool
		if mayBeLasting && !outageTaints.MatchString(t.Key) {
			kept = append(kept, t)
		}
	}
	return kept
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
