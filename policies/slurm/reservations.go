package slurm

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
)

// reservation is one that an administrator has made.
type reservation struct {
	*slurmsite.Reservation
	nodes    nodeSet
	failedIn int64 // the last pass of the main scheduler in which a job blocked it
}

// reservations holds those that have not ended, by start.
type reservations struct {
	list       []*reservation
	nextChange int64 // when one begins or ends
}

func newReservations(site *slurmsite.Site, nodes int) (all reservations) {
	for i := range site.Reservations {
		r := &site.Reservations[i]
		all.list = append(all.list, &reservation{Reservation: r, nodes: nodeSetOf(nodes, r.Nodes)})
	}
	return all
}

// advance reports whether a reservation has begun or ended since the last call.
func (all *reservations) advance(now int64) bool {
	if now < all.nextChange {
		return false
	}
	all.list = slices.DeleteFunc(all.list, func(r *reservation) bool { return r.End <= now })
	all.nextChange = sim.Never
	for _, r := range all.list {
		all.nextChange = min(all.nextChange, r.End)
		if r.Start > now {
			all.nextChange = min(all.nextChange, r.Start)
		}
	}
	return true
}

// named returns the next reservation of a name, or nil. Without one, a job runs as any other.
func (all *reservations) named(name string) *reservation {
	for i := 0; name != "" && i < len(all.list); i++ {
		if all.list[i].Name == name {
			return all.list[i]
		}
	}
	return nil
}

// restrict keeps the nodes that a job may have for a length of time from a start. own is its
// reservation, or nil. The result is the first end of a reservation that took nodes away, or Never.
func (all *reservations) restrict(nodes nodeSet, own *reservation, start, length int64) (firstEnd int64) {
	firstEnd = sim.Never
	if own != nil {
		nodes.setToBoth(nodes, own.nodes)
		if start < own.Start || start >= own.End {
			clear(nodes)
		}
		return firstEnd
	}
	end := slurmcore.After(start, length)
	for _, r := range all.list {
		if r.Start >= end {
			break
		}
		if r.End > start && nodes.common(r.nodes) > 0 {
			nodes.subtract(r.nodes)
			firstEnd = min(firstEnd, r.End)
		}
	}
	return firstEnd
}
