package answer

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the sentences that the summaries of several kinds of decision share.

// everydayChanges have the action and the effect of the changes that sites most often need. Each is only a setting of the scheduler.
var everydayChanges = map[string]struct{ action, effect string }{
	"packing":   {"turn on packing", "Packing fills the nodes one by one, so that whole nodes stay free for large jobs."},
	"borrowing": {"let teams borrow idle GPUs", "With borrowing, a team may use the quota that other teams leave idle."},
}

// hasOnlySettings reports whether all changes of the ruling are everydayChanges. Without Kueue or the like, borrowing takes more than a setting.
func (s *summing) hasOnlySettings() bool {
	lacksQueues := s.ruling.Policy == "per-pod" || s.ruling.Policy == "native-gang"
	isOther := func(change string) bool {
		return everydayChanges[change].action == "" || change == "borrowing" && lacksQueues
	}
	return len(s.ruling.Changes) > 0 && !slices.ContainsFunc(s.ruling.Changes, isOther)
}

// action is an imperative clause with the changes of the ruling. It is "" if there are none, or if they have no words.
func (s *summing) action() string {
	if !s.hasOnlySettings() {
		return s.review.Action
	}
	return text.List(lists.Map(s.ruling.Changes, func(change string) string { return everydayChanges[change].action }))
}

// onChanges says what the changes of the ruling do, the last one first. A point has room for only one such sentence beside the cause.
func (s *summing) onChanges() (sentences []string) {
	if slices.Contains(s.ruling.Changes, "packing") && slices.Contains(s.ruling.Changes, "borrowing") {
		return []string{"Borrowing lets a team use idle quota, and packing keeps whole nodes free for large jobs."}
	}
	for _, change := range slices.Backward(s.ruling.Changes) {
		sentences = append(sentences, everydayChanges[change].effect)
	}
	return sentences
}

// onSettingsCost is the sentence on changes that buy nothing.
func (s *summing) onSettingsCost() string {
	switch {
	case !s.hasOnlySettings():
		return "It needs no new nodes."
	case len(s.ruling.Changes) == 1:
		return "It needs no new nodes, and is one setting of the scheduler."
	}
	return "It needs no new nodes, only other settings of the scheduler."
}

func (s *summing) money(amount float64) string { return tableprint.Money(amount, s.review.Currency) }

// onPurchaseCost is "" unless the ruling buys nodes that have a price.
func (s *summing) onPurchaseCost() string {
	toBuy := s.ruling.NodesToBuy
	if toBuy == nil || *toBuy == 0 || s.review.Cost == nil || s.review.Mix != "" || s.Brief.Schedule.IsDecision() {
		return ""
	}
	return fmt.Sprintf(text.Plural(*toBuy, "The %s costs %s a month.", "The %s cost %s a month."), text.Count(*toBuy, "new node"), s.money(*s.review.Cost))
}

// onBillOfMix sets the bill of some owned and rented nodes against today's. It is "" if they are equal or unknown.
func (s *summing) onBillOfMix() string {
	switch _, decided := s.sides(); {
	case decided == nil || decided.AddedCost == nil || math.Abs(*decided.AddedCost) < 1:
		return ""
	case *decided.AddedCost < 0:
		return fmt.Sprintf("The whole bill for owned and rented nodes falls by %s a month.", s.money(-*decided.AddedCost))
	default:
		return fmt.Sprintf("The whole bill for owned and rented nodes rises by %s a month.", s.money(*decided.AddedCost))
	}
}

// onWaiting says why the logged jobs waited. It is nil unless the log shows that.
func (s *summing) onWaiting() []string {
	check := s.Brief.Check
	parts := WaitingParts(check)
	if parts == nil || check.OfPast { // a change of the cluster may have ended that cause
		return nil
	}

	share := percent(parts[0].Share)
	switch w := check.Waiting; {
	case parts[0].Share == w.QuotaShare && check.BusyShare > 0:
		return []string{fmt.Sprintf("Team quotas caused %s of the waiting, while the cluster was %s busy.", share, percent(check.BusyShare))}
	case parts[0].Share == w.NodesShare:
		return []string{fmt.Sprintf("A lack of free GPUs caused %s of the waiting.", share)}
	case s.isMostlyUnexplained():
		return []string{fmt.Sprintf("For %s of the waiting in the whole period, the log shows no lack of GPUs, so more nodes may not help.", share)}
	}
	return []string{fmt.Sprintf("In the log, %s of the waiting was %s.", share, parts[0].Label)}
}

// onHangs gives what the gangs really held, as the reason for a decision that ends most of that. It is "" for any other decision.
func (s *summing) onHangs() string {
	check := s.Brief.Check
	before, after := s.sides()
	if check == nil || check.Hangs == nil || check.Hangs.Hung == 0 || s.ruling.Kind == CannotTell || len(s.ruling.Changes) == 0 && s.ruling.Kind != Use {
		return ""
	}

	endsHangs := slices.Contains(s.ruling.Changes, "gang-admission") || slices.Contains(s.ruling.Changes, metrics.NativeGangsChange)
	if before != nil && after != nil && !endsHangs {
		from, to := cmp.Or(before.Held, before.Means.Known(metrics.MeanHeldKey), check.ReplayHeldGPUHours), cmp.Or(after.Held, after.Means.Known(metrics.MeanHeldKey))
		endsHangs = from != nil && to != nil && *to < *from/2
	}
	switch {
	case !endsHangs:
		return ""
	case check.HeldCost == nil:
		return fmt.Sprintf("Your log shows that partly started jobs kept %s idle.", heldHours(check.Hangs))
	}
	return fmt.Sprintf("Your log shows that partly started jobs kept %s idle, which cost %s.", heldHours(check.Hangs), tableprint.Money(*check.HeldCost, check.Currency))
}

// onCause is onWaiting, or else says why GPUs stand idle in today's simulation. It may be nil.
func (s *summing) onCause() []string {
	today := lists.Find(s.review.Options, func(row *Row) bool { return row.IsBase })
	if recorded := s.onWaiting(); recorded != nil || today == nil || today.Idle == nil || len(today.Idle.Causes) == 0 || s.matchesPoorly() {
		return recorded
	}
	main := today.Idle.Causes[0]
	return []string{fmt.Sprintf("GPUs stand idle while jobs wait, and %s of that time is due to %s.", percent(main.Share), main.Cause)}
}

func (s *summing) isMostlyUnexplained() bool {
	parts := WaitingParts(s.Brief.Check)
	return parts != nil && parts[0].isUnexplained
}

// onSearch says where to look if the log does not show why its jobs waited. It may be "".
func (s *summing) onSearch() string {
	if !RestLeads(s.Brief.Check) {
		return ""
	}
	return "Look for what a log cannot show, such as limits, dependencies or nodes out of service."
}

// onRise is "" unless demand rose at the end of the log.
func (s *summing) onRise() string {
	t := s.Brief.Scope.Trend
	if !t.IsRising() {
		return ""
	}
	if gpus := s.review.TodaysGPUs; gpus > t.Recent && s.WhatIfChanges() == nil {
		const format = "Mean demand rose from %s to %s of today's %s in the last four weeks%s."
		return fmt.Sprintf(format, text.Number(t.Earlier, 0), text.Number(t.Recent, 0), tableprint.GPUs(gpus), sourceOf(t))
	}
	return fmt.Sprintf("Demand rose from %s GPUs to %s in the last four weeks%s.", text.Number(t.Earlier, 0), text.Number(t.Recent, 0), sourceOf(t))
}

// onBurst is "" unless the jobs of a few days had most of the logged waiting.
func (s *summing) onBurst() string {
	b := s.review.Burst
	if b == nil {
		return ""
	}
	return fmt.Sprintf("One burst of %s caused %s of the logged waiting, and may not recur.", text.Count(b.Days, "day"), percent(b.Share))
}

// preparations returns the steps that precede the decision.
func (s *summing) preparations() (steps []string) {
	if s.isMostlyUnexplained() {
		return append([]string{"Find out why jobs waited."}, s.onWaiting()...)
	}
	needsQuotas := s.ruling.IsMix() || slices.Contains(s.Brief.Premises, QuotasGrow)
	if s.buysNow() || needsQuotas && s.ruling.BuyAfter == "" && !s.ruling.onlyShowsSizes() {
		steps = append(steps, s.QuotaAction())
	}

	if guesses := lists.Map(s.premises(), func(premise string) string { return cmp.Or(everydayPremises[premise], premise) }); guesses != nil {
		steps = append(steps, "Confirm that "+strings.Join(guesses, ", and that ")+".")
	}
	if inferredIn(s.Findings).EvidentQuotas() != "" {
		steps = append(steps, "Check the teams' quotas, which were inferred from the log.")
	}
	return steps
}

// premises returns the guesses about the site on which the decision rests, apart from its quotas.
func (a *Answer) premises() []string {
	onQuotas := inferredIn(a.Findings).QuotaPremise()
	return lists.Filter(lists.Distinct(a.Brief.Premises), func(premise string) bool { return premise != QuotasGrow && premise != onQuotas })
}

var everydayPremises = map[string]string{
	metrics.PodsAreSpread:  "packing is off today",
	metrics.NodesAreShared: "all teams can use the same nodes",
}

// with returns the teams that have an outcome, the largest change first.
func (t *Teams) with(outcome TeamOutcome) []TeamChange {
	return lists.Filter(t.Changes, func(c TeamChange) bool { return c.Outcome == outcome })
}

// waitShows reports whether the p95 wait of a team moves as its outcome says, which goes by the job delay.
func (c TeamChange) waitShows() bool {
	before, after := c.Today.P95WaitSeconds, c.After.P95WaitSeconds
	if before == nil || after == nil || c.MoreUndoneJobs != 0 || c.EndsJobsEarly || c.IsShort {
		return false
	}
	return !(Change{Time(*before), Time(*after)}).IsNone() && *after > *before == (c.Outcome == Loses)
}

// onTeams is a sentence on some teams with one outcome, of which it names the first. verb is "gains" or "loses".
func (s *summing) onTeams(teams []TeamChange, verb string) string {
	c := teams[0]
	name, moves := metrics.TeamsInWords(c.Team), "falls"
	if c.Outcome == Loses {
		moves = "rises"
	}

	var clause string
	switch before, after := c.Today.JobDelaySeconds, c.After.JobDelaySeconds; {
	case c.IsShort && isWholeShare(*c.WorkNotFitting):
		clause = "none of the work of " + name + " fits any longer"
	case c.IsShort:
		clause = fmt.Sprintf("at least %s of the work of %s no longer fits", leastPercent(*c.WorkNotFitting), name)
	case c.MoreUndoneJobs > 0:
		clause = fmt.Sprintf("%s has %s", name, text.CountOf(c.MoreUndoneJobs, "more job that never finishes", "more jobs that never finish"))
	case c.MoreUndoneJobs < 0:
		clause = fmt.Sprintf("%s finishes %s", name, text.Count(-c.MoreUndoneJobs, "more job"))
	case c.EndsJobsEarly:
		clause = "some jobs of " + name + " end early"
	case c.waitShows() && c.Outcome == Loses && s.Brief.Effect != nil && s.Brief.Effect.LeastWaitSeconds != nil:
		clause = fmt.Sprintf("the wait of %s rises from %s to at least %s", name, timeInWords(*c.Today.P95WaitSeconds), timeInWords(*c.After.P95WaitSeconds))
	case c.waitShows():
		clause = fmt.Sprintf("the wait of %s %s %s", name, moves, fromTo(*c.Today.P95WaitSeconds, *c.After.P95WaitSeconds))
	case before != nil && after != nil:
		clause = fmt.Sprintf("the average delay of %s %s %s", name, moves, fromTo(*before, *after))
	default:
		clause = name + " " + verb
	}
	if others := len(teams) - 1; others > 0 {
		clause += ", and " + text.CountOf(others, "more team "+verb, "more teams "+strings.TrimSuffix(verb, "s"))
	}
	return text.Sentence(clause)
}
