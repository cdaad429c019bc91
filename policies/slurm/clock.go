package slurm

import (
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/sim"
)

// clock decides when the two schedulers run. A periodic run takes place only after a change, since
// it would otherwise repeat the last one.
type clock struct {
	*slurmsite.Scheduler
	mainDue, wholeQueueDue, backfillDue int64 // or sim.Never
	mainReady, backfillReady            int64 // the earliest times for the next runs
}

func newClock(s *slurmsite.Scheduler) clock {
	c := clock{Scheduler: s}
	c.cancel()
	return c
}

func (c *clock) cancel() { c.mainDue, c.wholeQueueDue, c.backfillDue = sim.Never, sim.Never, sim.Never }

func (c *clock) next() int64 { return min(c.mainDue, c.wholeQueueDue, c.backfillDue) }

func (c *clock) noteSubmission(now int64) {
	c.mainDue = min(c.mainDue, max(now, c.mainReady))
	c.noteStart(now)
}

func (c *clock) noteRelease(now int64) {
	c.noteSubmission(now)
	if !c.Defer {
		c.mainDue = now
	}
}

// noteStart asks for a backfill cycle, since a job that runs changes the plans of the others.
func (c *clock) noteStart(now int64) {
	if c.Backfill {
		c.backfillDue = min(c.backfillDue, max(now, c.backfillReady))
	}
}

func (c *clock) noteChange(now int64) {
	c.askWholeQueue(now)
	c.noteStart(now)
}

// askWholeQueue asks for the first periodic run of the main scheduler from a time on.
func (c *clock) askWholeQueue(from int64) {
	c.wholeQueueDue = min(c.wholeQueueDue, (from+c.Interval-1)/c.Interval*c.Interval)
}

// takeMain reports whether the main scheduler must run now, and counts it as done.
func (c *clock) takeMain(now int64) (due, wholeQueue bool) {
	wholeQueue = c.wholeQueueDue <= now
	if !wholeQueue && c.mainDue > now {
		return false, false
	}
	c.mainDue, c.mainReady = sim.Never, now+c.BatchDelay
	if wholeQueue {
		c.wholeQueueDue = sim.Never
	}
	return true, wholeQueue
}

// takeBackfill is takeMain for the backfill scheduler.
func (c *clock) takeBackfill(now int64) bool {
	if c.backfillDue > now {
		return false
	}
	c.backfillDue, c.backfillReady = sim.Never, now+c.BackfillInterval
	return true
}
