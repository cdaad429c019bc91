package slurm

import "time"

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

// agesFrom returns the time from which a job that enters the queue gains age. The tasks that a throttle holds
// back gain it all the while, since they share their record with the first.
func (a *admitter) agesFrom(j int32) int64 {
	now, conditions := a.view.Now(), a.view.Job(j).Conditions
	if conditions == nil || conditions.ArrayLimit == 0 || a.jobs.At(j).requeuedAt > 0 {
		return now
	}
	first, known := a.throttledSince[conditions.Array]
	if !known || first < a.view.Job(j).Submit-maxTaskDelay { // the id of an earlier array may have been reused
		first = now
		a.throttledSince[conditions.Array] = now
	}
	return first
}

// maxTaskDelay is by how much a replay may postpone the submission of one task against another.
const maxTaskDelay = int64(time.Minute)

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
