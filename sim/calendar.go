package sim

import "github.com/gangplan/gangplan/sim/quota"

// CalendarEntry is a planned change of nodes or of quota, which can end by itself and can recur. Its
// times are ns.
type CalendarEntry struct {
	Do ActionKind // any action on a node, DoReserve or DoSetQuota
	At int64
	// For, if Ends is set, is the time until the change is taken back. Such outages, cordons and
	// reservations last as long as any of them does, and DoAdd ends with DoRetire.
	For   int64
	Ends  bool
	Drain int64 // the nodes are cordoned for this long before At
	Every int64 // 0: it happens once; otherwise at least Drain + For
	Times int64 // how often it happens if it recurs; 0: without end

	Nodes []int32
	Owner Owner // of DoReserve

	Queue int32        // of DoSetQuota
	Quota []quota.Item // the queue's new nominal quotas
}

// addsCapacity reports whether a waiting job can gain from the start of the entry.
func (c *CalendarEntry) addsCapacity() bool {
	return c.Do == DoUp || c.Do == DoAdd || c.Do == DoUncordon || c.Do == DoSetQuota
}

// occurrence is the progress of a CalendarEntry.
type occurrence struct {
	count     int64
	last, due int64 // starts; -1 and Never if there is none
}

// calendar is the capacitySource of Config.Calendar, with the progress of each entry.
type calendar struct{ entries []occurrence }

func (c *calendar) start(e *Engine, self uint32) {
	for i := range e.cfg.Calendar {
		c.entries = append(c.entries, occurrence{last: -1})
		c.schedule(e, self, int32(i), e.cfg.Calendar[i].At)
		e.endless.on = true
	}
}

func (c *calendar) schedule(e *Engine, self uint32, id int32, at int64) {
	entry := &e.cfg.Calendar[id]
	c.entries[id].due = at
	if entry.Drain > 0 {
		e.events.push(max(e.now, at-entry.Drain), evDrain, id, self)
	}
	kind := evEntryTakes
	if entry.addsCapacity() {
		kind = evEntryGives
	}
	e.events.push(at, kind, id, self)
}

// mayAdd counts a recurring entry only if it has not been tried since the last job stopped.
func (c *calendar) mayAdd(e *Engine) bool {
	for i, o := range c.entries {
		if o.due != Never && o.last <= e.endless.workedAt && e.cfg.Calendar[i].addsCapacity() {
			return true
		}
	}
	return false
}

func (c *calendar) apply(e *Engine, ev event) {
	entry, o := &e.cfg.Calendar[ev.id], &c.entries[ev.id]
	switch ev.kind {
	case evDrain:
		for _, node := range entry.Nodes {
			e.countCordon(node, 1)
		}
		return
	case evEntryEnd:
		e.endEntry(entry)
		return
	}
	if entry.Do == DoSetQuota {
		e.stateQuota(entry)
	}
	for _, node := range entry.Nodes {
		e.startOn(entry, node)
		if entry.Drain > 0 {
			e.countCordon(node, -1)
		}
	}
	if entry.Ends {
		e.events.push(e.now+entry.For, evEntryEnd, ev.id, ev.gen)
	}
	e.noteOutage(e.now + entry.For)

	o.count++
	o.last, o.due = e.now, Never
	if entry.Every > 0 && o.count != entry.Times && e.now < lastOutage-entry.Every {
		c.schedule(e, ev.gen, ev.id, e.now+entry.Every)
	}
}

func (e *Engine) startOn(entry *CalendarEntry, node int32) {
	switch {
	case entry.Do == DoReserve:
		e.countReservation(node, entry, 1)
	case !entry.Ends || entry.Do == DoAdd:
		e.changeNode(entry.Do, node)
	case entry.Do == DoCordon:
		e.countCordon(node, 1)
	case entry.Do == DoMaintain:
		e.beginOutage(node, entry.Do)
	default:
		e.countFailure(node)
		e.beginOutage(node, entry.Do)
	}
}

func (e *Engine) endEntry(entry *CalendarEntry) {
	for _, node := range entry.Nodes {
		switch entry.Do {
		case DoReserve:
			e.countReservation(node, entry, -1)
		case DoAdd:
			e.changeNode(DoRetire, node)
		case DoCordon:
			e.countCordon(node, -1)
		default:
			e.endOutage(node)
		}
	}
}
