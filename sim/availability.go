package sim

// Availability describes the outages of nodes in the measurement window, whatever caused them.
type Availability struct {
	Failures int64 // of nodes that were up; maintenance and retirement are none
	Whole    int64 // ns in which no node was down, or a spare replaced each
	// Down[k] is the ns in which k nodes were down, spares among them.
	Down []int64
}

// availabilityLog records each change, because the run's own end is known only afterwards.
type availabilityLog struct {
	now   availabilityStep
	steps []availabilityStep
}

type availabilityStep struct {
	since         int64
	failures      int64 // from time 0 on
	down, missing int32 // nodes; those that no spare replaces are missing
}

func (e *Engine) countFailure(node int32) {
	if !e.nodes.down[node] {
		e.availability.now.failures++
	}
}

func (e *Engine) logAvailability() {
	log := &e.availability
	log.now.since = e.now
	if last := len(log.steps) - 1; last >= 0 && log.steps[last].since == e.now {
		log.steps = log.steps[:last]
	}
	log.steps = append(log.steps, log.now)
}

// closeAvailability sums the log once the window is closed. Like the ledger, it extends the state at
// the run's own end to the end of the window.
func (e *Engine) closeAvailability() (a Availability) {
	var before availabilityStep
	lasts := func(until int64) {
		nanos := e.window.overlap(before.since, until)
		if nanos == 0 {
			return
		}
		for len(a.Down) <= int(before.down) {
			a.Down = append(a.Down, 0)
		}
		a.Down[before.down] += nanos
		if before.missing == 0 {
			a.Whole += nanos
		}
	}
	for _, step := range e.availability.steps {
		if step.since > e.now {
			break
		}
		lasts(step.since)
		if e.window.has(step.since) {
			a.Failures += step.failures - before.failures
		}
		before = step
	}
	lasts(e.window.To)
	return a
}
