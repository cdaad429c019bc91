package sim

import "slices"

// A capacitySource changes nodes or quota while a run goes on. Its events carry its position in
// Engine.sources in place of a generation, and their kinds order them within an instant.
type capacitySource interface {
	// start schedules the first changes. self is the source's position.
	start(e *Engine, self uint32)
	// apply makes the change of one of the source's events, and schedules the next one.
	apply(e *Engine, ev event)
	// mayAdd reports whether a change is still to come that can let a waiting job start. The end of
	// an outage, a cordon or a reservation does not count: Engine.returning finds those on the nodes.
	mayAdd(e *Engine) bool
}

// startSources keeps its order, because events of one rank happen in the order of their scheduling.
func (e *Engine) startSources() {
	e.sources = []capacitySource{&e.actions, &calendar{}, &outageFeeds{}, &e.rented}
	for i, source := range e.sources {
		source.start(e, uint32(i))
	}
}

func (e *Engine) capacityMayCome() bool {
	return slices.ContainsFunc(e.sources, func(s capacitySource) bool { return s.mayAdd(e) })
}
