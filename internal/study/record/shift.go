package record

import (
	"fmt"
	"sort"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Shift is a lasting change of demand before the end of a log.
type Shift struct {
	BeforeGPUs float64 `json:"gpus_before"` // that the submitted work would keep busy
	AfterGPUs  float64 `json:"gpus_after"`
	Load       float64 `json:"load_after"` // AfterGPUs over those of the cluster
	From       float64 `json:"from_seconds"`
	To         float64 `json:"to_seconds"` // the last submission
}

// Falls reports whether the later demand is the lower one.
func (s Shift) Falls() bool { return s.AfterGPUs < s.BeforeGPUs }

// LeavesRoom reports whether the demand fell to a level that today's cluster may well serve.
func (s Shift) LeavesRoom() bool { return s.Falls() && s.Load < 0.7 }

// Words follow "rose" or "fell".
func (s Shift) Words() string {
	return fmt.Sprintf("from %s GPUs to %s in the last %s", text.Number(s.BeforeGPUs, 0), text.Number(s.AfterGPUs, 0), tableprint.Rounded(s.To-s.From))
}

// ShiftOf returns nil unless a scenario has a log with a shift.
func ShiftOf(s *scenario.Scenario) *Shift {
	return findShift(s, demand.ShiftOf, func(s *scenario.Scenario, fall *demand.Shift) bool { return mayBeCutOff(s, fall) && startsGoOn(s) })
}

// LastWeekOf returns nil unless the last week of a scenario's log has clearly another demand than the earlier ones, which may not last.
func LastWeekOf(s *scenario.Scenario) *Shift { return findShift(s, demand.LastWeekOf, mayBeCutOff) }

// findShift takes no fall from a log that may just lack its last submissions.
func findShift(s *scenario.Scenario, find func([]demand.Job) *demand.Shift, lacksLastJobs func(*scenario.Scenario, *demand.Shift) bool) *Shift {
	if s.TraceFormat == "" {
		return nil
	}
	ending := lists.Filter(scenario.MeasuredJobs(s.Config), func(j demand.Job) bool { return j.Duration < workloads.MaxTime })
	shift := find(ending)
	if shift == nil || shift.Falls() && lacksLastJobs(s, shift) {
		return nil
	}
	if !shift.Falls() && (followsShutdown(s, shift) || isPastPeak(s, shift, ending)) {
		return nil
	}

	gpus := float64(scenario.InService(s.Config).Total()[topology.GPU])
	return &Shift{BeforeGPUs: shift.Before / topology.Milli, AfterGPUs: shift.After / topology.Milli, Load: shift.After / max(1, gpus),
		From: float64(shift.From) / 1e9, To: float64(shift.From+shift.Length) / 1e9}
}

// isPastPeak reports whether a rise has the busy days of a small log, after which both the demand and the waits fell again.
func isPastPeak(s *scenario.Scenario, rise *demand.Shift, jobs []demand.Job) bool {
	if !rise.HasEnded(jobs) || s.Warnings.Has(notice.PendingJobs) {
		return false
	}
	if DifferenceOf(s.Parsed())&scaled != 0 { // the recorded waits are of another cluster
		return true
	}
	peak := auditIfSmall(s).SlowClass()
	return peak != nil && peak.To > float64(rise.From)/1e9
}

// followsShutdown reports whether outages took a quarter of the time before a rise, and jobs arrived in them at under half of the
// rate of the other days. Users catch up afterwards.
func followsShutdown(s *scenario.Scenario, rise *demand.Shift) bool {
	submittedBy := func(seconds float64) float64 {
		return float64(sort.Search(s.Config.NumJobs(), func(i int) bool { return float64(s.Config.Job(i).Submit)/1e9 > seconds }))
	}

	first, from := float64(s.Config.Job(0).Submit)/1e9, float64(rise.From)/1e9
	var down, jobsWhileDown float64
	for _, o := range UseOf(s).Outages {
		if to := min(o.To, from); to > o.From {
			down += to - o.From
			jobsWhileDown += submittedBy(to) - submittedBy(o.From)
		}
	}

	up, jobsWhileUp := from-first-down, submittedBy(from)-jobsWhileDown
	return 3*down > up && 2*jobsWhileDown*up < jobsWhileUp*down
}

// The codes of the notes on a Shift.
const (
	DemandFell notice.Code = "demand-fell"
	DemandRose notice.Code = "demand-rose"
)

// fallNotes keeps the reader of an answer on more nodes from buying for a demand that has gone.
func fallNotes(shift *Shift) notice.List {
	if shift == nil || !shift.LeavesRoom() {
		return nil
	}
	return notice.List{notice.Doubt(DemandFell, "Buy only if the demand returns: it fell %s.", shift.Words())}
}

// startsGoOn reports whether the log has starts, and those do not fall. An export of an overloaded cluster has few late
// submissions too, because those were still pending and have no run time.
func startsGoOn(s *scenario.Scenario) bool {
	var byStart []demand.Job
	for i := range s.Config.NumJobs() {
		job := s.Config.Job(i)
		if start, hasStarted := Start(&job); hasStarted && job.Duration < workloads.MaxTime {
			job.Submit = start
			byStart = append(byStart, demand.JobOf(&job))
		}
	}
	shift := demand.ShiftOf(byStart)
	return byStart != nil && (shift == nil || !shift.Falls())
}

// mayBeCutOff reports whether the jobs that an export leaves out can explain half of a fall. By Little's law, those are the submissions of
// as long a time as work stays pending or running.
func mayBeCutOff(s *scenario.Scenario, fall *demand.Shift) bool {
	if s.Warnings.Has(notice.PendingJobs) {
		return true
	}

	// 1. Take the run time of all work, and the wait of that which started last. Both are weighted by GPU time.
	const threeDays = 3 * 24 * 3600e9
	lastSubmit := fall.From + fall.Length
	var runs, lateWaits weightedMean
	var lastEnd int64
	for i := range s.Config.NumJobs() {
		job := s.Config.Job(i)
		times, hasStarted := recordedTimes(s, &job)
		if !hasStarted {
			continue
		}

		work := float64(float64(job.TotalGPUs()) * float64(times.run))
		runs.add(times.run, work)
		lastEnd = max(lastEnd, times.start+times.run)
		if times.start >= lastSubmit-threeDays {
			lateWaits.add(times.wait, work)
		}
	}

	// 2. A log whose jobs end long after its last submission has the running ones.
	unseen := lateWaits.seconds() + max(0, runs.seconds()-float64(lastEnd-lastSubmit)/1e9)
	missing := (1 - fall.After/fall.Before) * float64(fall.Length) / 1e9
	return lateWaits.weight == 0 || 2*unseen > missing
}
