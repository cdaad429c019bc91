package slurm

// array stands for the pending tasks of a job array. Slurm keeps them in one record, so they count
// as one job against the depths of its schedulers.
type array struct {
	name    string
	pending int

	triedIn          int64 // the last pass of the main scheduler that counted it
	tested, reserved cycleCount
}

// mostArrayReservations is Slurm's default for bf_max_job_array_resv.
const mostArrayReservations = 20

// arrayOf returns the array of a job that enters the queue, or nil.
func (a *admitter) arrayOf(j int32) *array {
	conditions := a.view.Job(j).Conditions
	if conditions == nil || conditions.Array == "" {
		return nil
	}
	name := conditions.Array
	if a.arrays[name] == nil {
		a.arrays[name] = &array{name: name}
	}
	a.arrays[name].pending++
	return a.arrays[name]
}

func (a *admitter) leaveArray(x *array) {
	if x == nil {
		return
	}
	x.pending--
	if x.pending == 0 {
		delete(a.arrays, x.name)
	}
}

// countsInPass reports whether a job adds to the depth of a pass. The array may be nil.
func (x *array) countsInPass(pass int64) bool {
	if x == nil {
		return true
	}
	first := x.triedIn != pass
	x.triedIn = pass
	return first
}

// countsInCycle is countsInPass for a backfill cycle.
func (x *array) countsInCycle(cycle int64) bool {
	return x == nil || !x.tested.full(cycle, 1)
}

// isThrough reports whether a cycle tries no further task, because enough of them did not start.
func (x *array) isThrough(cycle int64) bool {
	return x != nil && x.reserved.full(cycle, mostArrayReservations)
}
