package admission

import "github.com/gangplan/gangplan/sim/quota"

// maxExtended equals workloads.MaxExtended.
const maxExtended = 8

// Extended is what one pod needs of extended resources.
type Extended struct {
	Requests   []ExtendedRequest // those that its queue covers, at most 8
	Undeclared bool              // it needs one that its queue does not cover
}

// ExtendedRequest is an amount of a resource, numbered by quota.Tree, and the group that covers it.
type ExtendedRequest struct {
	Resource int
	Group    *quota.Group // an element of Tree.Groups
	Amount   int64
}

// extendedAssignment continues the arrays of SetAssignment, parallel to Extended.Requests.
type extendedAssignment struct {
	n      int8 // entries in use
	flavor [maxExtended]int8
	mode   [maxExtended]Mode
}

func (s *PodSet) extended() []ExtendedRequest {
	if s.Extended == nil {
		return nil
	}
	return s.Extended.Requests
}

// Flavors returns the flavors of all the PodSet's resources, as a bit set.
func (s *SetAssignment) Flavors() (flavors uint64) {
	for _, f := range s.Flavor {
		if f >= 0 {
			flavors |= 1 << f
		}
	}
	for _, f := range s.extended.flavor[:s.extended.n] {
		flavors |= 1 << f
	}
	return flavors
}

// flavorAt returns the flavor at a position that firstRequested gave.
func (s *SetAssignment) flavorAt(position int) int8 {
	if position < quota.Resources {
		return s.Flavor[position]
	}
	return s.extended.flavor[position-quota.Resources]
}
