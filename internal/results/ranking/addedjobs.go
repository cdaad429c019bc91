package ranking

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has what a comparison or an effect says of the jobs that a what-if adds to a log. The delays leave those jobs out.

// addedJobs returns their means over the seeds, or nil without any.
func (c *Candidate) addedJobs() *metrics.AddedJobs {
	return metrics.MeanOfAdded(lists.Map(c.Runs, func(r *metrics.Run) *metrics.AddedJobs { return r.Added }))
}

// addedWaits returns the p95 wait of the added jobs in each replay. It is infinite if some of them never start, and nil without any.
func (c *Candidate) addedWaits() []float64 {
	switch added := c.addedJobs(); {
	case added == nil, c.addsOutsideLog():
		return nil
	case added.P95WaitSeconds == nil:
		return []float64{math.Inf(1)}
	default:
		return added.EachP95Wait()
	}
}

// shorterAddedWait returns the side under which the added jobs wait clearly less, in every replay.
func shorterAddedWait(a, b *Candidate) Side {
	ofA, ofB := a.addedWaits(), b.addedWaits()
	isClearlyBelow := func(low, high []float64) bool {
		return rangeIsBelow(low, high) && (math.IsInf(high[0], 1) || FarApart(slices.Max(low), slices.Max(high)))
	}
	switch {
	case isClearlyBelow(ofA, ofB):
		return A
	case isClearlyBelow(ofB, ofA):
		return B
	}
	return Neither
}

// byAddedWait puts the row first under which the added jobs wait least. All rows are equal without added jobs.
func byAddedWait(a, b *Candidate) int { return -int(shorterAddedWait(a, b)) }

// addedWaitTitle names the figure of addedWaitText.
func addedWaitTitle(added *metrics.AddedJobs) string {
	if added.Jobs == 1 {
		return "added job's wait"
	}
	return "added jobs' p95 wait"
}

func (c *Candidate) addedWaitText() string {
	added := c.addedJobs()
	switch {
	case c.addsOutsideLog():
		return "outside the log"
	case added == nil:
		return tableprint.None
	}
	return tableprint.RoundedWait(added.P95WaitSeconds)
}

// addedWaitColumn returns the column with the wait of the added jobs, if several rows have such jobs. The headline has the wait of a single row.
func addedWaitColumn(rows []*Candidate) []Measure {
	rows = lists.Filter(rows, func(c *Candidate) bool { return c.Runs[0].Added != nil })
	if len(rows) < 2 {
		return nil
	}
	return []Measure{{ID: answer.AddedWaitColumn, Heading: addedWaitTitle(rows[0].addedJobs()), Cell: (*Candidate).addedWaitText}}
}

// tradesAddedJobs reports whether the headline leaves a choice between the wait of the added jobs and the delay of the others.
func (h *Headline) tradesAddedJobs() bool {
	if h.trading == NoRow {
		return false
	}
	p := h.contest.worstPoint(h.trading)
	return shorterAddedWait(p.leader(), p.Rows[h.trading]) != Neither
}

// tradeOfAddedJobs words that choice between two rows at a point.
func (w *headlineWriter) tradeOfAddedJobs(p *judgedPoint, a, b *Candidate) string {
	if shorterAddedWait(a, b) == B {
		a, b = b, a
	}
	metric := metrics.WorkDelay
	if sides := compared(a, b); sides.WorkDelay == Neither && sides.JobDelay != Neither || !a.hasWorkDelay() {
		metric, w.QuotesJobDelay = metrics.JobDelay, true
	}
	ofAdded := fmt.Sprintf("%sthe %s is %s %s, and %s %s", p.where(), addedWaitTitle(a.addedJobs()), a.addedWaitText(), a.under(), b.addedWaitText(), b.under())
	ofOthers := fmt.Sprintf("The other jobs' %s is %s %s, and %s %s.", metrics.Title(metric), rounded(a, metric), a.under(), rounded(b, metric), b.under())
	return text.Sentence(ofAdded) + " " + ofOthers
}

// cheaperWayToStart names a row with other settings, such as preemption, that starts the added jobs as soon as the faster side of
// their trade does, and delays the other jobs clearly less. It is nil if there is none.
func (w *headlineWriter) cheaperWayToStart() []answer.Sentence {
	c := w.contest
	if !w.tradesAddedJobs() || len(c.terms.HeldAxes) == 0 {
		return nil
	}
	traded := c.worstPoint(w.trading)
	best := slices.MinFunc([]*Candidate{traded.leader(), traded.Rows[w.trading]}, byAddedWait)

	var sentences []answer.Sentence
	for _, p := range c.points {
		hasOtherLoad := slices.ContainsFunc(slices.Collect(maps.Keys(p.Values)), func(axis string) bool {
			return p.Values[axis] != traded.Values[axis] && !slices.Contains(c.terms.HeldAxes, axis)
		})
		if p == traded || hasOtherLoad {
			continue
		}
		for at, row := range p.Rows {
			if shorterAddedWait(best, row) == A || compared(row, best).WorkDelay != A || row.leavesMoreUndoneThan(best) {
				continue
			}
			best = w.cite(p, at)[0]
			sentences = answer.Reservation.Of(fmt.Sprintf("There is a third way: %s and %s, the %s is %s, and the other jobs' work delay is %s.",
				p.at(), row.under(), addedWaitTitle(row.addedJobs()), row.addedWaitText(), rounded(row, metrics.WorkDelay)))
		}
	}
	return sentences
}

// addedJob returns the only job that a what-if adds, or nil.
func (c *Candidate) addedJob() *metrics.AddedJob {
	if log := c.Runs[0].Log; log != nil {
		return log.AddedJob
	}
	return nil
}

// jobStart returns when the only added job starts, or nil if there is no such job.
func (c *Candidate) jobStart() *answer.JobStart {
	job, added := c.addedJob(), c.addedJobs()
	if job == nil {
		return nil
	}
	start := &answer.JobStart{AddedJob: *job}
	if job.IsOutside || added == nil || added.P95WaitSeconds == nil {
		return start
	}

	start.WaitSeconds, start.StartSeconds = added.P95WaitSeconds, new(job.SubmitSeconds+*added.P95WaitSeconds)
	if submit, undated := time.Parse(time.RFC3339, job.Submit); undated == nil {
		start.Start = new(submit.Add(time.Duration(*start.WaitSeconds) * time.Second).Format(time.RFC3339))
	}
	return start
}

// IsOutsideLog reports whether the what-if adds its jobs at a time at which the log has no others. Its figures then mean nothing.
func (e *Effect) IsOutsideLog() bool { return e.After.Setup.addsOutsideLog() }

func (c *Candidate) addsOutsideLog() bool { return c.Runs[0].Log != nil && c.Runs[0].Log.AddedOutside }

// addedJobNeverFits reports whether the only added job is larger than the cluster or its quota. Its demand then overloads nothing.
func (e *Effect) addedJobNeverFits() bool {
	job := e.After.Setup.jobStart()
	return job != nil && job.WaitSeconds == nil && e.After.Setup.verdict(neverFits) != nil && e.Before.Setup.verdict(neverFits) == nil
}

// OnAddedWaits is a sentence on the shortest and the longest wait of a single added job in some rows. It is "" unless those differ.
func OnAddedWaits(rows []*Candidate) string {
	rows = lists.Filter(rows, func(c *Candidate) bool { return c.addedJob() != nil && !c.addsOutsideLog() && c.addedJobs() != nil })
	if len(rows) < 2 {
		return ""
	}
	byWait := func(a, b *Candidate) int { return cmp.Compare(stats.Mean(a.addedWaits()), stats.Mean(b.addedWaits())) }
	least, most := slices.MinFunc(rows, byWait), slices.MaxFunc(rows, byWait)
	if least.addedWaitText() == most.addedWaitText() {
		return ""
	}
	return fmt.Sprintf("Among all rows, the job's wait is between %s and %s.", least.addedWaitText(), most.addedWaitText())
}

// startClause says how long the only added job waits, and when it starts.
func (e *Effect) startClause(job *answer.JobStart) string {
	name := text.OneLine(job.ID)
	if e.addedJobNeverFits() {
		return fmt.Sprintf("the job %s never starts, because it would not fit on the empty cluster or within its quota", name)
	}
	if job.WaitSeconds == nil {
		return fmt.Sprintf("the job %s never starts", name)
	}

	if *job.WaitSeconds < leastSeconds {
		return fmt.Sprintf("the job %s starts at once", name)
	}

	// A single wait is often off by half, so only the JSON has the minute.
	wait := tableprint.Rounded(*job.WaitSeconds)
	if job.Start == nil {
		return fmt.Sprintf("the job %s waits about %s, and starts about %s into the log", name, wait, tableprint.Rounded(*job.StartSeconds))
	}
	start, _ := time.Parse(time.RFC3339, *job.Start) // jobStart has written it
	if job.IsInUTC {
		return fmt.Sprintf("the job %s waits about %s, and starts on %s UTC", name, wait, start.Format(time.DateOnly))
	}
	return fmt.Sprintf("the job %s waits about %s, and starts on %s", name, wait, start.Format(time.DateOnly))
}

// outsideLog returns the whole headline for added jobs at a time at which the log has no others. job is nil if there are several.
func (e *Effect) outsideLog(job *answer.JobStart) []answer.Sentence {
	if job == nil {
		return slices.Concat(
			answer.Decision.Of(fmt.Sprintf("With %s, gangplan cannot tell the effect, because most of the added jobs arrive when the log has no other jobs.", e.Change)),
			answer.Remedy.Of("Give the jobs times within the log, in weeks that are about as busy as you expect."))
	}

	when := "at " + tableprint.Duration(job.SubmitSeconds)
	if submit, undated := time.Parse(time.RFC3339, job.Submit); undated == nil {
		when = "on " + submit.Format(time.DateOnly)
	}
	return slices.Concat(
		answer.Decision.Of(fmt.Sprintf("With %s, gangplan cannot tell when the job %s would start, because the log has no other jobs %s.", e.Change, text.OneLine(job.ID), when)),
		answer.Remedy.Of("Give the job a time within the log, in a week that is about as busy as you expect."))
}

// onAddedJobs gives the wait of several added jobs, or says how much the wait of a single job varies. It may be "".
func (e *Effect) onAddedJobs() string {
	added := e.After.Setup.addedJobs()
	switch {
	case added == nil:
		return ""
	case e.After.Setup.addedJob() != nil:
		waits := added.P95Waits
		if waits == nil || !FarApart(slices.Min(waits), slices.Max(waits)) {
			return ""
		}
		return fmt.Sprintf("That is the mean of %d replays, in which it waited between %s and %s.",
			len(waits), tableprint.Rounded(slices.Min(waits)), tableprint.Rounded(slices.Max(waits)))
	case added.P95WaitSeconds == nil:
		return "Some of the added jobs never start."
	}
	return "The added jobs have a p95 wait of " + tableprint.Rounded(*added.P95WaitSeconds) + "."
}
