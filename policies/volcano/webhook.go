package volcano

import (
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/topology"
)

// A trial shows only what the scheduler would do. The functions of this file return nil for a change that Volcano's webhook
// would refuse before that. The webhook compares a Queue with its relatives even if no plugin uses the hierarchy.

func setAmount(o *obstacle.Obstacle, q *queue, field string, r topology.Resource, amount int64) *obstacle.Change {
	change := holders.SetAmount(o, q.name, field, r, amount)
	if q.name == rootQueue {
		change.WebhookFlag = obstacle.UnprotectedRoot
	}
	return change
}

// boundingParent returns the spec of a Queue's parent, unless that is the root, which bounds no child.
func (s *scheduler) boundingParent(child queueSpec) (parent queueSpec, exists bool) {
	if child.parent == "" || child.parent == rootQueue {
		return queueSpec{}, false
	}
	for _, q := range s.allQueues {
		if q.name == child.parent {
			return q.spec, true
		}
	}
	return s.statedSpec(child.parent), true
}

func (s *scheduler) raiseCapability(o *obstacle.Obstacle, q *queue, r topology.Resource, amount int64) *obstacle.Change {
	if s.hierarchy { // the trial then meets an ancestor's capability, and raises that too
		return setAmount(o, q, "capability", r, amount)
	}

	for ancestor, exists := s.boundingParent(q.spec); exists; ancestor, exists = s.boundingParent(ancestor) {
		if bound := ancestor.capability[r].N; bound > 0 && amount > bound {
			return nil
		}
	}
	return setAmount(o, q, "capability", r, amount)
}

// raiseDeserved keeps the children of a Queue within what that deserves, which is nothing if it is not stated.
func (s *scheduler) raiseDeserved(o *obstacle.Obstacle, q *queue, r topology.Resource, amount int64) *obstacle.Change {
	together := amount
	for _, sibling := range s.allQueues {
		if sibling != q && sibling.spec.parent == q.spec.parent {
			together += sibling.spec.deserved[r].N
		}
	}

	if parent, exists := s.boundingParent(q.spec); exists && together > parent.deserved[r].N {
		return nil
	}
	return setAmount(o, q, "deserved", r, amount)
}

func (s *scheduler) lowerGuarantee(o *obstacle.Obstacle, q *queue, r topology.Resource, amount int64) *obstacle.Change {
	var ofChildren int64
	for _, child := range s.allQueues {
		if child.spec.parent == q.name {
			ofChildren += child.spec.guarantee[r].N
		}
	}

	if amount < ofChildren {
		return nil
	}
	return setAmount(o, q, "guarantee", r, amount)
}
