package ranking

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Reasons say what the other rows would do, and why jobs still wait. The larger levers come first.
func (s *Steps) Reasons() []string {
	c, v := s.concern(), s.verdict()
	if c == noConcern || c == noRealWaits || v == nothingHelps || v == fasterScheduler { // beside a concern, those two would only repeat the delay
		return s.stepReasons()
	}
	clause := s.VerdictClause()
	if c == missedWaits && v == clearChange { // it must not compete with the headline
		clause = "once that cause is gone, " + clause
	}
	return slices.Insert(s.stepReasons(), 0, text.Sentence(clause))
}

func (s *Steps) stepReasons() []string {
	faster := s.FasterScheduler()
	if s.pointsToOtherScheduler() { // the headline has that
		faster = ""
	}

	if s.Proposed() == s.setting || s.Proposed() == s.combined {
		return slices.DeleteFunc([]string{s.together(), s.alternative(), s.topologyNeedsCohort(), faster, s.nodesInstead(), s.remainingWait()}, isEmpty)
	}
	levers := []string{strings.TrimSpace(s.smallerLever() + " " + s.together()), faster, s.nodesInstead(), s.fairShareInPlace()}
	topology := s.whenTopologyPays()
	if rest, isOnTopology := strings.CutPrefix(topology, "Topology "); isOnTopology && s.FasterScheduler() != "" { // which may have topology too
		topology = "Under " + s.All[0].Name + ", topology " + rest
	}
	details := []string{s.topologyNeedsCohort(), s.blockingStays(), s.earlierSteps(), topology, s.laterSteps(), s.remainingWait()}
	return slices.DeleteFunc(slices.Concat([]string{s.lightLoad()}, levers, details), isEmpty)
}

// HasFairShare reports whether the recorded waits show it, although the first step lacks it.
func (s *Steps) HasFairShare() bool { return s.facts().HasFairShare }

func (s *Steps) fairShareInPlace() string {
	if !s.HasFairShare() {
		return ""
	}
	return "Fair share or a priority seems to be on: those it would help waited less."
}

// alternative says what the levers do without the proposed setting or combination.
func (s *Steps) alternative() string {
	switch {
	case s.verdict() == littleGain:
		return ""
	case s.Proposed() == s.combined:
		return s.partsAlone()
	}

	others := *s
	others.setting, others.combined = nil, nil
	switch {
	case others.verdict() == onlyTradeOff:
		return text.Sentence(others.rivalTradeOff())
	case !others.NeedsChange():
		return ""
	}
	return "Or only " + others.proposalWith(Gain(others.All[0], others.Proposed())) + "."
}

func (s *Steps) bothLowerWorkDelay() bool {
	return compared(s.chosen(), s.All[0]).WorkDelay == A && compared(s.Borrowing, s.All[0]).WorkDelay == A
}

// smallerLever gives the gain of borrowing or of the steps, whichever the headline does not propose.
func (s *Steps) smallerLever() string {
	first, chosen := s.All[0], s.chosen()
	switch {
	case !s.BorrowingHelps() || chosen == first:
		return ""
	case s.Proposed() != s.Borrowing:
		return text.Sentence("with borrowing alone, " + Gain(first, s.Borrowing))
	}

	changes := text.List(lists.Map(s.All[1:s.Enough+1], s.Noun))
	if chosen == s.kueueAlone {
		changes = "Kueue"
	}
	if s.leversDisagree() && compared(chosen, s.Borrowing).WorkDelay == A {
		return text.Sentence("with " + changes + " instead, " + Gain(s.Borrowing, chosen))
	}
	if s.bothLowerWorkDelay() && !s.citesJobDelay() { // the headline has named that delay
		return text.Sentence(changes + text.Plural(s.Enough, " alone gives ", " alone give ") + rounded(chosen, metrics.WorkDelay))
	}
	return text.Sentence("with " + changes + " alone, " + Gain(first, chosen))
}

// topologyNeedsCohort keeps a reader from ruling out Kueue's topology for the jobs that it leaves waiting. Kueue retries
// a job only after a release in its own cohort, so queues that share nodes need one.
func (s *Steps) topologyNeedsCohort() string {
	leavesMore := func(row *Candidate) bool {
		isKueuesTopology := row.Step() == metrics.TopologyStep && row.isKueue() || s.IsOtherScheduler(row) && row.Label() == "gang-topology"
		return isKueuesTopology && row.mostUndoneJobs() > s.All[0].mostUndoneJobs()
	}
	if !s.facts().HasQuotas || s.lendsQuotas() || !slices.ContainsFunc(s.Rows(), leavesMore) {
		return ""
	}
	return "With Kueue's topology alone, some jobs never start; the queues must also borrow."
}

// blockingStays keeps a reader from taking packing for a cure of the gangs that block each other today.
func (s *Steps) blockingStays() string {
	lacksGangAdmission := slices.ContainsFunc(s.All, func(c *Candidate) bool { return c.Step() == metrics.GangStep })
	if !lacksGangAdmission || s.All[0].Interventions() == 0 || s.Proposed().Step() != metrics.PackingStep {
		return ""
	}
	return "Packing makes blocked gangs rarer; only gang admission rules them out."
}

func (s *Steps) earlierSteps() string {
	if s.Enough < 2 || s.All[1].Step() != metrics.PackingStep || s.Proposed() == s.Borrowing {
		return ""
	}
	first, packed, chosen := s.All[0], s.All[1], s.chosen()
	c := compared(chosen, first)
	metric := metrics.WorkDelay
	if c.WorkDelay != A {
		metric = metrics.JobDelay
	}
	shareOf := func(step *Candidate) float64 {
		return (first.amount(metric) - step.amount(metric)) / (first.amount(metric) - chosen.amount(metric))
	}
	share, blocks := shareOf(packed), packed.Interventions() > 0
	previous := s.All[s.Enough-1]
	kueueComesClose := previous.Step() == metrics.GangStep && previous.Interventions() == 0 && shareOf(previous) > 1-leastShare
	claimsDelay := !c.Outright && (c.WorkDelay == A || c.JobDelay == A)
	switch {
	case claimsDelay && kueueComesClose && (blocks || share <= 0.5):
		return "Packing and " + s.Noun(previous) + " give nearly all of that: " + lateBy(metric, previous) + "."
	case claimsDelay && share > 0.5 && blocks:
		return "Packing gives most of the gain, but then " + packed.Blocking() + "."
	case claimsDelay && share > 0.5:
		return "Packing alone gives most of the gain."
	case blocks:
		return "With packing alone, " + packed.Blocking() + "."
	case claimsDelay:
		return "With packing alone, " + lateBy(metric, packed) + "."
	}
	return ""
}

func (s *Steps) laterSteps() string {
	later, rival := s.stepsWithoutGain(), s.rival()
	if s.combined != nil {
		later = slices.DeleteFunc(later, func(step *Candidate) bool { return slices.Contains(s.stepsOfRow(s.combined), step.Step()) })
	}
	switch v := s.verdict(); {
	case v == startDecides, v == fasterScheduler, v == gangsStayBlocked: // the headline has no room for it
		return rival
	case s.Proposed() == s.All[0], len(s.All) == 1:
		return ""
	case rival != "":
		return rival
	case len(later) > 0 && s.Proposed() == s.Borrowing && later[0] == s.All[1]: // a lack of quota can hide their gain
		return "Without borrowing, " + s.NoGainOf(later) + "."
	case len(later) > 1 && !s.facts().HasGangs && s.combined == nil:
		return "Every job is one pod, and the later steps add no clear gain."
	case len(later) > 0:
		return text.Sentence(s.NoGainOf(later))
	case s.All[s.Enough].Step() != metrics.TopologyStep, v == littleGain, v == luckyGain:
		return ""
	}
	before, last := s.All[s.Enough-1], s.All[s.Enough]
	avoided := before.amount(badputMetric) - last.amount(badputMetric)
	if s.topologyOnlyFits() && before.stalledHours()-last.stalledHours() <= avoided/2 {
		return "The last step helps by fitting jobs to nodes, not by a faster network."
	}
	return ""
}

// remainingWait names the main cause of waiting if the steps leave most of the delay.
func (s *Steps) remainingWait() string {
	proposed := s.Reached()
	if s.halvesWorkDelay() || s.concern() == tooFewGPUs || s.concern() == missedWaits {
		return ""
	}
	subject := "Jobs"
	switch {
	case proposed != s.All[0]: // today's cause may be another one
		subject = "With the change, jobs"
	case s.missesRealWaits(): // so may the real one
		subject = "In the replay, jobs"
	case s.OtherStart() != nil:
		subject = "With the table's start, jobs"
	}
	cause, _ := proposed.causeOfWaits(subject)
	return cause
}

// lightLoad says why no scheduler matters on a logged cluster that is mostly idle.
func (s *Steps) lightLoad() string {
	first := s.All[0]
	capacity := first.amount("window.gpu_hours.capacity")
	isLogged := s.BeginsAtToday() || s.IsConditional()
	isLight := isLogged && s.LittleIsAtStake() && s.concern() == noConcern && !s.missesRealWaits()
	if useful := first.amount("window.gpu_hours.useful"); isLight && 2*useful < capacity {
		return "The jobs use only " + text.Number(100*useful/capacity, 0) + "% of the GPU time."
	}
	return ""
}
