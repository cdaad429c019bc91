package manifests

import (
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
)

// volcanoHalts returns the rule that finds the Queues on which a minor release of Volcano stops all scheduling.
func volcanoHalts(minor string) func(*Set) []outage {
	return func(s *Set) (all []outage) {
		var queues []volcanohalt.Queue
		for _, q := range s.volcanoQueues() {
			queues = append(queues, volcanohalt.Queue{Name: q.key.name, Parent: q.parentName, Capability: q.capability, Deserved: q.deserved, Guarantee: q.guarantee})
		}
		if queues == nil || !s.enablesHierarchy() {
			return nil
		}
		for _, h := range volcanohalt.Find(minor, queues, s.nodes.total) {
			all = append(all, outage{key: objectKey{group: volcanoGroup, kind: "Queue", name: h.Queue}, reason: haltReason(h)})
		}
		return all
	}
}

// haltReason has no amounts, so that a halt stays the same outage when they change.
func haltReason(h volcanohalt.Halt) string {
	what, bound := "its capability", "that of its parent "+h.Parent
	if h.IsSum() {
		what = "its " + h.Field + ", together with that of its siblings,"
	}
	if h.Parent == volcanohalt.Root {
		bound = "that of root, by default the nodes' total,"
	}
	return fmt.Sprintf("stops all scheduling, because %s exceeds %s for %s", what, bound, h.Resource)
}

// enablesHierarchy reports whether Volcano's plugin capacity has enableHierarchy, also in the values of a chart.
func (s *Set) enablesHierarchy() bool {
	isHierarchical := func(plugin any) bool {
		return textAt(plugin, "name") == "capacity" && valueAt(plugin, "enableHierarchy") == true
	}
	for key, o := range s.objects {
		mayConfigure := holdsConfiguration(o.body) || slices.Contains(releaseKinds, key.kind)
		if mayConfigure && mappingsIn(o.body, isHierarchical) != nil {
			return true
		}
	}
	return false
}

// total returns what all nodes have of a resource, or +Inf if that is unknown. Of generated nodes only the GPUs are no guess.
func (n *Nodes) total(resource string) (sum float64) {
	if n == nil || n.areGenerated && !labels.IsGPU(resource) {
		return math.Inf(1)
	}
	items := n.items
	if n.dump != nil { // a scheduler sees no GPU that is lost
		items = n.dump.Nodes
	}
	for i := range items {
		for name, quantity := range items[i].T.Status.Allocatable {
			if name == resource || n.areGenerated && labels.IsGPU(name) {
				sum += amountOf(name, quantity)
			}
		}
	}
	return sum
}
