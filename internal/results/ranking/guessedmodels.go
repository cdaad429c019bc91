package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// leastStallShare is the difference in network stalls, as a share of the work, that can move a ranking. It is
// small, because the work delay weights long jobs: a thousandth of a week is ten minutes.
const leastStallShare = 0.001

func (c *Candidate) stalledHours() float64 {
	return c.Amount("gpu_hours.stall_locality") + c.Amount("gpu_hours.stall_contention")
}

// gainsByGuessedModels reports whether c stalls noticeably less than other, by training models that were drawn for a log.
func (c *Candidate) gainsByGuessedModels(other *Candidate) bool {
	return other.setup().GuessedModels && other.stalledHours()-c.stalledHours() > leastStallShare*other.Amount(submittedWork)
}

// guessedModelNotes says how much the candidates differ by training models that were drawn for a log.
func (f *Finding) guessedModelNotes() notice.List {
	byStalls := func(a, b *Candidate) int { return cmp.Compare(a.stalledHours(), b.stalledHours()) }
	least, most := slices.MinFunc(f.all, byStalls), slices.MaxFunc(f.all, byStalls)
	setup, stalls := most.setup(), most.stalledHours()
	negligible := leastStallShare * most.Amount(submittedWork)
	if f.Outcome == Winner && f.best[0].gainsByGuessedModels(most) {
		least = f.best[0] // the headline is about its lead
	}
	fact := "The delays include " + hours(stalls) + " GPU-hours in which jobs wait for the network"
	if f.Outcome != Single {
		stalls -= least.stalledHours()
		fact = fmt.Sprintf("%s spends %s fewer GPU-hours waiting for the network than %s", least.Name, hours(stalls), most.Name)
	}
	if !setup.GuessedModels || stalls <= negligible {
		return nil
	}
	premise := ""
	if least.setup().LoggedUnder == setup.LoggedUnder {
		premise = ", and assumes that the log ran under " + SchedulerOf(setup.LoggedUnder)
	}
	n := notice.Doubt(notice.GuessedModels, "%s. That figure rests on guessed network traffic%s.", fact, premise)
	return notice.List{n.WithShort("%s", n.Text).WithRemedy(". ", "To leave the traffic out, give --set workload.models=null")}
}

// calibrationNotes says what a ranking lacks if each candidate took its own setup for that of the log.
func (f *Finding) calibrationNotes() notice.List {
	byWork := func(a, b *Candidate) int { return cmp.Compare(a.Amount(submittedWork), b.Amount(submittedWork)) }
	least, most := slices.MinFunc(f.all, byWork), slices.MaxFunc(f.all, byWork)
	// Only stored runs have a Policy. The cells of a sweep share one calibration.
	areSeparateRuns := least.Policy != "" && least.Scenario != most.Scenario
	hasSpeeds := least.hasSpeeds() || most.hasSpeeds()
	if !areSeparateRuns || hasSpeeds || !least.setup().SharesLogWith(most.setup()) || !differInCalibration(least, most) {
		return nil
	}
	n := notice.Warning(ownRunTimes, "Each side gives the jobs their logged run times, so faster placements shorten no waits here.")
	if least.Amount(submittedWork) < (1-leastStallShare)*most.Amount(submittedWork) {
		n.Weight = notice.MayReverse
	}
	return notice.List{n.WithRemedy(". ", "To include that, give --policy both names, or use --vary")}
}
