package traces

// This file joins the rows that a table has for the attempts of one job.

// outcomesOfTable has, by their tableread.Key, the states that matter to the next attempt of a job.
var outcomesOfTable = map[string]outcome{
	"completed": completed, "complete": completed, "succeeded": completed, "success": completed, "finished": completed, "done": completed, "cd": completed,
	"preempted": preempted, "evicted": preempted, "pr": preempted,
	"requeued": requeued, "nodefail": requeued, "bootfail": requeued, "rq": requeued, "nf": requeued,
}

// readTable reads a table whose format has no reader of its own.
func (r *reading) readTable() error {
	if !r.ReadTiers || r.Arrivals != "" {
		return r.mapRows(r.readJob)
	}

	r.ofTable = &attempts{reading: r, begin: func(*entry) {}, finish: r.emitJoined}
	if err := r.mapRows(r.readJob); err != nil {
		return err
	}
	return r.ofTable.close()
}

// joinsRows is false for a table without starts. Nothing there can be audited, so each attempt stays a job and counts as work.
func (r *reading) joinsRows() bool {
	return r.ofTable != nil && r.has(roleState) && (r.has(roleStart) || r.has(roleWait))
}

// noteInterruption takes the current row while it is stored.
func (r *reading) noteInterruption() {
	if r.joinsRows() && r.identifiesJobs && len(r.cells) > 0 && r.state().outcome.interrupts() {
		r.hasInterruptions = true
	}
}

// addAttempt takes the job of the current row.
func (r *reading) addAttempt(e *entry) error {
	how := r.state().outcome
	if !r.identifiesJobs || !r.hasInterruptions { // no row continues another
		if run, hasRun := runOf(e, how); hasRun {
			recordAttempt(&e.job, run, how)
		}
		r.emit(&e.job, e.openRun)
		return nil
	}

	e.key = r.comparableID()
	for _, column := range r.taskColumns {
		e.key += "/" + r.cells[column]
	}

	// Rows that share an id and run side by side are tasks, and each has attempts of its own.
	start := e.job.Submit + e.job.RecordedWait.Or(0)
	overlaps := func(before *entry) bool { return before != nil && start < before.end-minute }
	for overlaps(r.ofTable.interrupted[e.key]) {
		e.key += "+"
	}
	return r.ofTable.add(e, how)
}

// emitJoined passes on a job that may have waited for its last attempt, which does not make the table unsorted.
func (r *reading) emitJoined(e *entry) error {
	r.emit(&e.job, e.openRun)
	r.unsorted = 0
	return nil
}
