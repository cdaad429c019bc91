package answer

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file words the period that an answer is about, and a rise of demand.

// The shares of a rise from which one team is named for it.
const nearlyAllOfRise, mostOfRise = 0.85, 0.5

// A Scope says which jobs an answer measures, and when. Each part is nil where it does not apply.
type Scope struct {
	Period    *metrics.LogPeriod `json:"period,omitempty"`
	Trend     *demand.Trend      `json:"trend,omitempty"`
	AddedJobs *metrics.AddedJobs `json:"added_jobs,omitempty"`
	AddedJob  *JobStart          `json:"added_job,omitempty"`
	Purchases []DatedPurchase    `json:"purchases,omitempty"`
}

// A JobStart says when the only job that a what-if adds to a log starts. Its times are nil if the job is outside the log, or never starts.
type JobStart struct {
	metrics.AddedJob
	WaitSeconds  *float64 `json:"wait_seconds"`  // the mean of the replays
	StartSeconds *float64 `json:"start_seconds"` // from time 0
	Start        *string  `json:"start"`         // as RFC 3339 has it; also nil if the log has no dates
}

// insert puts a sentence at a position of the Headline.
func (o *Opening) insert(at int, role Role, sentence string) {
	o.setHeadline(slices.Insert(slices.Clone(o.stated), at, Sentence{Role: role, Text: sentence}))
}

// beforePremises is the position of a sentence that follows the decision and its figures.
func (o *Opening) beforePremises() int {
	if at := slices.Index(o.Roles, Premise); at >= 0 {
		return at
	}
	return len(o.Roles)
}

// AddRise tells of a rise of demand, if there is one, in an opening that is not about the last weeks.
func (o *Opening) AddRise() {
	if t := o.Scope.Trend; t.IsRising() {
		o.insert(o.beforePremises(), Reservation, fmt.Sprintf("Demand rose %s in the last four weeks%s.", riseOf(t), sourceOf(t)))
	}
}

// afterChances is the position of a sentence that follows the decision as closely as it can.
func (o *Opening) afterChances() int {
	at := 1
	for at < len(o.stated) && o.stated[at].Role == Likelihood {
		at++
	}
	return at
}

// SpeakOfLastWeeks says that the decision is for the last four weeks. own is its ruling, and whole that for the whole log.
func (o *Opening) SpeakOfLastWeeks(own, whole Ruling) {
	sentence := fmt.Sprintf("%s the last four weeks, which need more nodes than the whole log.", o.basis())
	reason := "the coming months may be like the last four weeks"
	if t := o.Scope.Trend; t.IsRising() {
		sentence = fmt.Sprintf("%s the last four weeks, in which demand rose %s%s.", o.basis(), riseOf(t), sourceOf(t))
		reason = "the earlier weeks of the log had less demand than you have now"
	}
	o.insert(o.afterChances(), Reservation, sentence)
	o.addWholeLog(own, whole, reason)
}

// SpeakOfOutage says that the decision is for the jobs that meet an outage. The rulings are as in SpeakOfLastWeeks.
func (o *Opening) SpeakOfOutage(own, whole Ruling) {
	o.insert(o.afterChances(), Reservation, fmt.Sprintf("%s %s, which meet the outage.", o.basis(), o.Scope.Period.JobsInWords()))
	o.addWholeLog(own, whole, "the whole log hides the long waits during the outage")
}

// SpeakOfCut says that the decision is for the jobs since a quota fell. The rulings are as in SpeakOfLastWeeks.
func (o *Opening) SpeakOfCut(own, whole Ruling) {
	o.insert(o.afterChances(), Reservation, fmt.Sprintf("%s %s, because only those jobs have today's quotas.", o.basis(), o.Scope.Period.JobsInWords()))
	o.addWholeLog(own, whole, "the earlier jobs of the log had a higher quota")
}

// AddedInPeriod says what a period that gangplan has chosen does with the jobs that a what-if adds to the log.
type AddedInPeriod struct {
	Jobs    int    // in the whole what-if
	Moved   int    // by whole weeks, into the period
	Lacking int    // they keep their dates, which are outside the period
	From    string // the beginning of the period, as a scenario writes it
}

// AddAddedJobs follows SpeakOfLastWeeks or SpeakOfOutage, and says which added jobs that period has.
func (o *Opening) AddAddedJobs(added AddedInPeriod) {
	if added.Moved > 0 {
		o.insert(o.beforePremises(), Reservation, "gangplan has moved the added jobs into that period by whole weeks.")
	}
	if added.Lacking > 0 {
		o.insert(o.beforePremises(), Reservation, fmt.Sprintf("This size leaves out %s with a date outside that period, which begins at %s.",
			text.Count(added.Lacking, "added job"), added.From))
	}
}

// AddServedOutage follows SpeakOfLastWeeks if the jobs that meet an outage need no more nodes. An outage before those weeks
// would otherwise seem to have been ignored.
func (o *Opening) AddServedOutage() {
	sentence := "The outage takes no more nodes than those weeks do."
	if o.Schedule.IsDecision() {
		sentence = "The schedule covers the outage only at the demand of its own days, so an outage in the coming months needs more nodes."
	}
	o.insert(o.beforePremises(), Reservation, sentence)
}

// basis begins a sentence that goes on with the jobs on which a decision rests.
func (o *Opening) basis() string {
	if o.Schedule.IsDecision() {
		return "The schedule starts from"
	}
	return "This answer is for"
}

// OfferGrowth names the flags for a rise that goes on.
func (o *Opening) OfferGrowth() {
	o.insert(o.beforePremises(), Remedy, "If demand keeps rising, give --growth and --through.")
}

// addWholeLog gives the purchase that the whole log would need. reason says why a schedule does not go by that.
func (o *Opening) addWholeLog(own, whole Ruling, reason string) {
	if whole.NodesToBuy == nil {
		return
	}
	also := NewStatement(nil, "by the whole log instead, you would need "+furtherNodes(whole))
	at := 0
	if o.Schedule.IsDecision() { // it follows the purchase without growth
		also = NewStatement(nil, "by the whole log instead, and without growth, you would need "+furtherNodes(whole), "but go by the schedule, because "+reason)
		also, at = also.AsDetail(), 1
	}
	also.Ruling = whole
	if own.NodesToBuy != nil && *own.NodesToBuy == *whole.NodesToBuy && slices.Equal(own.Changes, whole.Changes) {
		also = also.AsDetail()
	}
	o.Also = slices.Insert(slices.Clone(o.Also), at, also)
}

// furtherNodes words the purchase of a ruling that has one.
func furtherNodes(r Ruling) string {
	nodes := text.CountOf(*r.NodesToBuy, "more node", "more nodes")
	if *r.NodesToBuy == 0 {
		nodes = "no more nodes"
	} else if isNewCluster := r.Nodes != nil && *r.Nodes == *r.NodesToBuy; isNewCluster {
		nodes = text.Count(*r.Nodes, "node")
	}
	if r.Kind == MakeChanges || r.Kind == ChangeAndBuy || r.Kind == ChangeAndOwn {
		return nodes + ", after changes to the scheduler"
	}
	return nodes
}

func riseOf(t *demand.Trend) string {
	return fmt.Sprintf("from an earlier mean of %s GPUs to %s", text.Number(t.Earlier, 0), text.Number(t.Recent, 0))
}

// sourceOf is a clause on the team with the largest part of a rise, or "" unless there are several.
func sourceOf(t *demand.Trend) string {
	if len(t.Teams) < 2 {
		return ""
	}
	team, share := text.OneLine(t.Teams[0].Team), t.Teams[0].Rise()/t.Rise()
	switch {
	case share >= nearlyAllOfRise:
		return ", nearly all from " + team
	case share > mostOfRise:
		return ", mostly from " + team
	}
	return ", led by " + team
}
