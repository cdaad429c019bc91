package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the one ranking of an answer's risks. The first slide has the top of it, and the slide on risks has more.

// A Risk is one reason to doubt an answer.
type Risk struct {
	Rank RiskRank
	// Note has the code and any remedy. Text is the whole risk, and Short is what a first slide or a title says of it.
	Note        notice.Note
	Text, Short string
}

// A RiskRank says how much a risk weighs.
type RiskRank int

// The ranks, the weightiest first.
const (
	StopRisk     RiskRank = iota // there is no answer, or none that meets the target
	TestRisk                     // a test of the decision fails, or makes its gain unclear
	MissRisk                     // much of the work still misses the target
	MatchRisk                    // the log does not confirm the simulation well
	LossRisk                     // a team clearly loses
	GraveRisk                    // anything else that could reverse the decision
	ChanceRisk                   // a future month may be busier; a first slide always has this risk
	LesserRisk                   // could only change the figures; a first slide has none of these
	OtherRowRisk                 // likewise, and is about another row or another question than the decision
)

// The codes of the risks that word no finding.
const (
	MadeUpJobs  notice.Code = "made-up-jobs"
	OfHeadline  notice.Code = "of-headline"
	StatedRates notice.Code = "stated-rates"
	BusierMonth notice.Code = "busier-month"
)

// A Miss is a team or a size class that has over a quarter of the work, and misses a target which all jobs together meet.
type Miss struct {
	Jobs    string   `json:"jobs"` // as in "jobs of team llm"
	Share   float64  `json:"share_of_work"`
	Metric  string   `json:"metric"`
	Seconds *float64 `json:"simulated_seconds"` // null if the metric falls on a job that never starts
}

// InHeadline returns the sentence for a group that has most of the work, and misses its target by far.
func (m Miss) InHeadline() string {
	wait := "some of them never start"
	if m.Seconds != nil {
		wait = fmt.Sprintf("their simulated %s is %s", metrics.Title(m.Metric), Time(*m.Seconds))
	}
	return fmt.Sprintf("But the %s have %s of the work, and %s.", m.Jobs, percent(m.Share), wait)
}

// risksOf returns a risk for each of some sentences that is not "".
func risksOf(rank RiskRank, code notice.Code, sentences ...string) []Risk {
	return lists.Map(notice.Each(code, notice.MayChange, sentences...), func(n notice.Note) Risk { return Risk{rank, n, n.Text, n.Text} })
}

// addRisks gives a summary all risks of its answer, and those that its kind of decision adds. The point Risk has the first of them.
func (s *summing) addRisks(sum *Summary, own ...Risk) {
	const mostInPoint = 3 // beside the chance

	sum.Risks = s.rankRisks(own)
	var weighty, chances []string
	for _, r := range sum.Risks {
		switch {
		case r.Rank == ChanceRisk:
			chances = append(chances, r.Short)
		case r.Rank < ChanceRisk && len(weighty) < mostInPoint && !sum.says(r.Short):
			weighty = append(weighty, r.Short)
		}
	}
	sum.add(RiskPoint, joined(append(weighty, chances...)...))
}

// rankRisks gathers the risks. Risks of the same rank keep the order of these steps.
func (s *summing) rankRisks(own []Risk) []Risk {
	// 1. Some findings leave no answer. So do the later jobs of a log that have outgrown its schedule.
	risks := lists.Map(s.stops(), s.riskOfNote)
	switch months := s.Brief.Scope.Purchases; {
	case !s.Brief.Schedule.IsDecision() || len(months) == 0:
	case months[0].IsOutgrown:
		risks = append(risks, risksOf(StopRisk, notice.LaterJobsMiss, "The later jobs of the log already miss the target on the first size of the schedule.")...)
	default:
		own = append(own, risksOf(GraveRisk, StatedRates, "If demand grows faster than assumed, or at today's peaks, the schedule buys too few nodes.")...)
	}

	// 2. The tests have tried the decision with other guesses.
	for _, t := range slices.Concat(s.holds.InHeadline(), s.holds.Told()) {
		if s.holds.IsAside || t.Outcome == metrics.Shifts {
			risks = append(risks, risksOf(LesserRisk, t.Code, s.holds.Sentence(t))...)
		} else {
			risks = append(risks, risksOf(TestRisk, t.Code, s.onTest(t))...)
		}
	}

	// 3. A figure of all jobs can hide those that miss the target or lose, and the log may not confirm it.
	risks = append(risks, risksOf(MissRisk, notice.GroupsMiss, s.onMisses())...)
	risks = append(risks, s.matchRisks()...)
	if losers := s.losers(); losers != nil {
		risks = append(risks, risksOf(LossRisk, notice.GroupsLose, s.onTeams(losers, "loses"))...)
	}

	// 4. The headline, the command and the findings have the rest. The reservations of an answer that cannot tell are its reason.
	rank := GraveRisk
	if s.ruling.Kind == CannotTell {
		rank = StopRisk
	}
	risks = slices.Concat(risks, risksOf(rank, OfHeadline, s.reservations()...), risksOf(GraveRisk, "", s.review.Savings...), own)
	doubts := s.Doubts().Where(s.isUnranked)
	if slices.ContainsFunc(own, func(r Risk) bool { return r.Rank == ChanceRisk }) {
		doubts = doubts.Without(notice.FitsLoggedJobs)
	}
	risks = append(risks, lists.Map(doubts, s.riskOfNote)...)
	risks = append(risks, risksOf(GraveRisk, "", s.review.Requeues, s.OnGainBeyondLog())...)
	inferred := lists.Find(s.Screen(Page).Lines, func(l *Line) bool { return l.Role == Inference })
	if inferred != nil && slices.ContainsFunc(notice.List(s.Findings).Only(notice.ChangeInPlace), notice.Note.InHeadline) {
		risks = append(risks, s.riskOfNote(notice.Warning(notice.ChangeInPlace, "%s That is only inferred from the log.", inferred.Text)))
	}

	slices.SortStableFunc(risks, func(a, b Risk) int { return cmp.Compare(a.Rank, b.Rank) })
	return lists.Map(lists.GroupBy(risks, func(r Risk) string { return r.Short }), func(same []Risk) Risk { return same[0] })
}

// isUnranked is false for a finding that an earlier step has in other words, or that is about a size which the answer does not name.
func (s *summing) isUnranked(n notice.Note) bool {
	switch n.Code {
	case notice.GroupsMiss:
		return s.onMisses() == "" && s.ruling.Kind != CannotTell
	case notice.FitsLoggedJobs:
		return s.ruling.Kind != CannotTell
	case notice.NoRecord:
		return s.hasMatch()
	}
	return s.holds.Test(n.Code) == nil
}

// everydayRisks take the place of the findings whose first sentence names no risk.
var everydayRisks = map[notice.Code]string{
	notice.LogExceedsCluster: "The log does not fit this cluster, so the simulation confirms nothing.",
	notice.ChangeInPlace:     "Some settings were inferred from the log, and the answer may change if they are wrong.",
	notice.GuessedModels:     "The jobs' network traffic is a guess, so the network may matter more or less than shown.",
	notice.MayPack:           "If the scheduler already packs its jobs, today's figures are too high.",
}

func (s *summing) riskOfNote(n notice.Note) Risk {
	r := Risk{Rank: GraveRisk, Note: n, Text: s.Brief.Grid.CaveatWithoutFlags(n.ForPage())}
	r.Short = cmp.Or(everydayRisks[n.Code], append(SentencesOf(r.Text), "")[0])

	isOfOtherRows := s.ruling.Policy != "" && len(n.Policies) > 0 && !slices.Contains(n.Policies, s.ruling.Policy)
	isOfScheduler := len(n.Policies) > 0 || slices.Contains([]notice.Code{notice.GroupsLose, notice.MayPack, notice.LongHold}, n.Code)
	isInAnotherPoint := n.Code == notice.GroupsLose && s.losers() != nil
	if n.Code == notice.UndoneWork && s.Brief.Effect != nil && s.Brief.Effect.DropsWork { // another point counts those jobs
		r.Short = "The waits leave out the unfinished jobs."
	}
	switch {
	case n.Weight == notice.StopsAnswer:
		r.Rank = StopRisk
	case s.isOfNetworks() && isOfScheduler, isOfOtherRows && !n.InHeadline():
		r.Rank = OtherRowRisk
	case n.Code == notice.FitsLoggedJobs && s.ruling.Nodes != nil:
		r.Rank = ChanceRisk
	case !n.InHeadline() || isInAnotherPoint:
		r.Rank = LesserRisk
	case n.Code == notice.LogExceedsCluster:
		r.Rank = MatchRisk
	case n.Code == notice.GroupsLose:
		r.Rank = LossRisk
	}
	return r
}

// losers returns the teams that clearly lose by the decision. The losers of a what-if have a point of their own.
func (s *summing) losers() []TeamChange {
	if teams := s.Brief.Teams; teams != nil && !teams.IsOfWhatIf && !s.matchesPoorly() {
		return teams.with(Loses)
	}
	return nil
}

// OnGainBeyondLog warns if the team that gains most already waits no longer in the log than it would after the change. It may be "".
func (a *Answer) OnGainBeyondLog() string {
	b := a.Brief
	if b.Check == nil || b.Teams == nil || b.Teams.IsOfWhatIf || b.Teams.with(Gains) == nil || a.WhatIfChanges() != nil || !a.Decides() {
		return ""
	}
	team := b.Teams.with(Gains)[0]
	recorded, isLogged := b.Check.P95ByTeam[team.Team]
	before, after := team.Today.P95WaitSeconds, team.After.P95WaitSeconds
	if !isLogged || before == nil || after == nil || !metrics.ClearlyLonger(*before, recorded) || metrics.ClearlyLonger(recorded, *after) {
		return ""
	}
	const format = "The real gain may be smaller, because the wait of %s is only %s in the log, and not the simulated %s."
	return fmt.Sprintf(format, metrics.TeamsInWords(team.Team), timeInWords(recorded), timeInWords(*before))
}

// onMisses words the first two of the Misses. It is "" without any, and if the headline does not decide on their size.
func (s *summing) onMisses() string {
	misses := s.Brief.Misses
	if len(misses) == 0 || !s.Decides() || s.Brief.EffectLeads {
		return ""
	}

	m := misses[0]
	words := fmt.Sprintf("The %s have %s of the work, and some of them never start.", m.Jobs, percent(m.Share))
	switch {
	case s.Brief.Schedule.IsDecision(): // the figure is for a size without growth
		words = fmt.Sprintf("The %s have %s of the work, and may miss the target even without growth.", m.Jobs, percent(m.Share))
	case m.Seconds != nil:
		const format = "The %s have %s of the work, and still miss the target with a %s of %s."
		words = fmt.Sprintf(format, m.Jobs, percent(m.Share), s.nounFor(m.Metric), timeInWords(*m.Seconds))
	}
	if len(misses) > 1 {
		words += fmt.Sprintf(" The %s miss it too.", misses[1].Jobs)
	}
	return words
}

// matchRisks is nil if the log confirms the simulation well.
func (s *summing) matchRisks() []Risk {
	check := s.Brief.Check
	switch {
	case s.hasMatch():
	case s.review.Log == nil && check == nil:
		return risksOf(MatchRisk, MadeUpJobs, "The jobs are made up, and real jobs may have other sizes and arrive less evenly.")
	case notice.List(s.Findings).Has(notice.NoRecord):
		return risksOf(MatchRisk, notice.NoRecord, "The log has no waits, so nothing confirms the simulated ones.")
	}
	if !s.hasMatch() || check.Match == goodMatch {
		return nil
	}

	code, grade := notice.FairMatch, "only roughly"
	if s.matchesPoorly() {
		code, grade = notice.PoorMatch, "poorly"
	}
	rest := lists.Find(WaitingParts(check), func(p *WaitingPart) bool { return p.isUnexplained && p.Share >= leastShareOfBrief })
	if rest == nil || s.isMostlyUnexplained() { // another point then has that share
		return risksOf(MatchRisk, code, fmt.Sprintf("The simulation reproduces the recorded waits %s, so its forecasts are unsure.", grade))
	}
	return risksOf(MatchRisk, code, fmt.Sprintf("The simulation reproduces the recorded waits %s, and %s of the waiting is unexplained.", grade, percent(rest.Share)))
}

// reservations returns the sentences that limit the headline, apart from those that a summary has in other words.
func (s *summing) reservations() (sentences []string) {
	if s.isOfNetworks() {
		return nil
	}
	inOtherWords := []string{s.QuotaAction()}
	if s.onMisses() != "" {
		inOtherWords = append(inOtherWords, lists.Map(s.Brief.Misses, Miss.InHeadline)...)
	}

	trend := s.Brief.Scope.Trend
	for _, own := range Only(s.headline[min(1, len(s.headline)):], Reservation) {
		isOfRise := s.isPlain() && trend.IsRising() && strings.Contains(own.Text, riseOf(trend))
		if !isOfRise && !slices.Contains(inOtherWords, own.Text) && s.holds.Test(own.Code) == nil && !s.hasPointOn(own) {
			sentences = append(sentences, cmp.Or(own.Everyday, own.Text))
		}
	}
	return sentences
}

// onTest words a test that fails, or that makes the gain unclear.
func (s *summing) onTest(t Held) string {
	opening, noun := capital(t.Clause), s.nounFor(t.Metric)
	missesBound := t.Outcome == metrics.Fails && t.Instead == "" && t.Seconds != nil && *t.Seconds > s.holds.BoundSeconds
	switch isOfSize := s.holds.Decision.IsOfSize(); {
	case isOfSize && missesBound && t.IsOverstated && !s.matchesPoorly():
		return fmt.Sprintf("%s, the %s could reach %s and miss the target, although the simulation probably overstates that.", opening, noun, timeInWords(*t.Seconds))
	case isOfSize && missesBound && t.Code == notice.LastWeeks:
		return fmt.Sprintf("The %s was %s in the last four weeks, and that may be the new normal.", noun, timeInWords(*t.Seconds))
	case isOfSize && missesBound && t.Nodes == nil && !s.holds.LacksGrowth && !s.matchesPoorly():
		return fmt.Sprintf("%s, the %s would be %s, which misses the target.", opening, noun, timeInWords(*t.Seconds))
	case isOfSize && missesBound && t.Nodes == nil:
		return opening + ", the cluster would miss the target."
	case isOfSize || t.Instead != "":
		return s.holds.Sentence(t)
	case s.holds.Decision == metrics.EffectMeasured && t.Outcome == metrics.Needless:
		return opening + ", the change has no clear effect."
	case s.holds.Decision == metrics.EffectMeasured:
		return opening + ", the change has the opposite effect."
	case t.Outcome == metrics.Needless:
		return opening + ", this advice brings no clear gain."
	}
	return opening + ", this advice does not hold."
}
