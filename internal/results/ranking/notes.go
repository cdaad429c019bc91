package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The codes of the notes on a ranking, beside those that package notice has.
const (
	untestedTie    notice.Code = "untested-tie"
	packing        notice.Code = "packing"
	unequalRules   notice.Code = "unequal-rules"
	otherReference notice.Code = "other-reference"
	unspentWork    notice.Code = "unspent-work"
	unequalWork    notice.Code = "unequal-work"
	excludedEffect notice.Code = "excluded-effect"
	verdictDetail  notice.Code = "verdict-detail"
	queuePays      notice.Code = "queue-pays"
	jobsLose       notice.Code = "jobs-lose"
	nobodyLoses    notice.Code = "nobody-loses"
	ownRunTimes    notice.Code = "own-run-times"
	commonSeeds    notice.Code = "common-seeds"
	basis          notice.Code = "basis"
)

// Notes returns all that qualifies a finding.
func Notes(f *Finding) notice.List { return f.notes }

// Findings joins the notes of one or more rankings with those of their scenarios.
func Findings(own, assumptions, warnings notice.List) notice.Findings {
	return notice.Collect(own.Without(excludedEffect), own.Only(excludedEffect), assumptions, warnings)
}

// check decides the notes of a finding whose outcome is known.
func (f *Finding) check() notice.List {
	if f.Outcome == Unranked {
		return slices.Concat(f.loopNotes(), f.speedNotes(), RunNotes(f.all))
	}
	notes := slices.Concat(f.loopNotes(), f.workNotes(), f.undoneNotes(), PreemptionFailureNotes(f.all), verdictNotes(f.all), loadNotes(f.all), f.lossNotes())
	notes = slices.Concat(notes, f.ineligibleNotes(), f.holdNotes(), zoneNotes(f.all))
	notes = slices.Concat(notes, TimeLimitNotes(f.all), CheckpointNotes(f.all), f.untestedTieNotes(), f.guessedModelNotes(), f.packingNotes())
	return slices.Concat(notes, f.calibrationNotes(), notice.Each(unequalRules, notice.MayReverse, f.otherRules()),
		notice.Each(unspentWork, notice.MayReverse, f.unspentWork()), f.chanceNotes(), f.basisNotes(), f.seedNotes(), f.waitNotes(), f.clusterNotes(), f.exclusionNotes())
}

func (f *Finding) ineligibleNotes() notice.List {
	looser := lists.Filter(f.ineligible, func(c *Candidate) bool { return !c.needsNarrowUplinks(f.all) })
	if looser == nil {
		return nil
	}
	rules := droppedRules(looser)
	verbs := text.Plural(len(looser), "ignores "+rules+", so gangplan does not recommend it", "ignore "+rules+", so gangplan does not recommend them")
	n := notice.Doubt(notice.IgnoredQuotas, "%s %s.", Few(names(looser)), verbs)
	n.Policies = lists.Map(looser, (*Candidate).Label)
	wouldBeEligible := func(c *Candidate) bool { return c.ignoresPreemption() && !c.ignoresQuotas() }
	if slices.ContainsFunc(looser, wouldBeEligible) {
		n = n.WithRemedy(". ", "To compare all rows without preemption, give --set preemption=off")
	}
	return notice.List{n}
}

func (f *Finding) holdNotes() notice.List {
	if len(f.all) == 1 {
		return HoldNotes(f.all, f.all[0])
	}
	return HoldNotes(f.all, nil)
}

// speedNotes names the unknown speed, of GPU models or else of networks, that rules out a ranking.
func (f *Finding) speedNotes() notice.List {
	if onlyNetworks := f.otherNetworks && f.unknownSpeeds == "" && !f.differentJobs; onlyNetworks {
		return notice.Each(otherReference, notice.MayReverse, otherNetworks)
	}
	return notice.Each(notice.EquallyFast, notice.MayReverse, f.unknownSpeeds)
}

// about returns the notes on the jobs that some candidates leave undone, and on their verdicts.
func about(candidates []*Candidate, notes notice.List) notice.List {
	return notes.Only(notice.UndoneWork, verdictDetail).Where(func(n notice.Note) bool {
		return slices.Contains(keys(candidates), n.Policies[0])
	})
}

// undoneNotes names the jobs that never finish, and those of the deadlocks and livelocks that no measure shows.
// The best and the beaten get notes of their own, and share one line of a screen.
func (f *Finding) undoneNotes() (notes notice.List) {
	add := func(describe func(*Candidate) string, note func(under []string, what string) notice.Note) {
		for _, same := range slices.Concat(lists.GroupBy(f.best, describe), lists.GroupBy(f.beaten, describe)) {
			if what := describe(same[0]); what != "" {
				n := note(names(same), what)
				n.Policies = keys(same)
				notes = append(notes, n)
			}
		}
	}
	short := neverFinish(f.all)
	add(undone, func(under []string, what string) notice.Note {
		return notice.Doubt(notice.UndoneWork, "Under %s, %s.", text.List(under), what).WithShort("%s", short)
	})
	detail := func(under []string, what string) notice.Note {
		return notice.Assumption(verdictDetail, "Under %s there is %s.", Few(under), what)
	}
	add(deadlockOutsideWindow, detail)
	add(futileEvictions, detail)
	return notes
}

// lossNotes says who loses under each set of the best with the same losers. That could reverse a win.
func (f *Finding) lossNotes() (notes notice.List) {
	if f.Outcome == Single {
		return nil
	}
	if f.Outcome == Winner && len(f.Losses) > 0 {
		short := f.best[0].opening() + ", " + shortLosses(f.Losses)
		return notice.List{notice.Doubt(notice.GroupsLose, "But %s, %s.", f.best[0].under(), f.losers(f.best[0])).WithShort("%s.", short)}
	}
	notes, traded := f.queueNotes()
	for _, same := range lists.GroupBy(f.best, f.losers) {
		c, under := same[0], text.List(names(same))
		if len(same) == len(f.best) {
			under = f.listBest()
		}
		under = c.preposition() + " " + under

		losers, other := f.losers(c), f.withShorterLongestDelay(c)
		switch {
		case losers != "":
			own := lists.Filter(f.Losses, func(l Loss) bool { return l.Under == c.key() })
			n := notice.Warning(notice.GroupsLose, "%s", text.Sentence(under+", "+losers)).WithShort("%s, %s.", c.opening(), shortLosses(own))
			isSaid := slices.ContainsFunc(traded, own[0].isOfSameGroup) // by the note on the queues
			if isSaid || !slices.ContainsFunc(own, Loss.isNoticed) {
				n = n.Weighing(notice.Background)
			}
			n.Policies = lists.Map(same, (*Candidate).Label)
			notes.Add(n)
		case other != nil:
			const longest = metrics.LongestDelay
			n := notice.Warning(jobsLose, "Single jobs lose %s, where the longest delay of a job is %s, against %s %s.",
				c.under(), delay(c, longest), delay(other, longest), other.under()).
				WithShort("%s, the longest delay of a job is %s, against %s %s.",
					c.opening(), rounded(c, longest), rounded(other, longest), other.under())
			if c.Amount(longest) < leastNoticedDelay {
				n = n.Weighing(notice.Background)
			}
			n.Policies = lists.Map(same, (*Candidate).Label)
			notes.Add(n)
		case f.Outcome != TradeOff && slices.ContainsFunc(c.Runs, hasGroups):
			notes.Add(notice.Assumption(nobodyLoses, "No size class, queue, team or priority loses %s.", under))
		}
	}
	return notes
}

// queueNotes names the queue that pays for the gain of another, which the means of a tie or a trade-off hide.
// The candidate that was given first is the one that the others would replace. It also returns the losses of both queues.
func (f *Finding) queueNotes() (notice.List, []*Loss) {
	isQueueDelay := func(l *Loss) bool { return l.Kind == metrics.ByQueue && l.Metric == metrics.JobDelay }
	before := f.all[0]
	for _, c := range lists.Filter(f.best, func(c *Candidate) bool { return c != before }) {
		pays, gains := lists.Find(Losses(c, before), isQueueDelay), lists.Find(Losses(before, c), isQueueDelay)
		if pays != nil && gains != nil {
			n := notice.Doubt(queuePays, "%s, queue %s pays for the gain of %s: its job delay is %s, against %s %s.",
				c.opening(), pays.Name, gains.Name, tableprint.Rounded(pays.Value), tableprint.Rounded(pays.AgainstValue), before.under())
			return notice.List{n}, []*Loss{pays, gains}
		}
	}
	return nil, nil
}

// leastNoticedDelay is in seconds. A shorter delay is no reason to prefer one of several rows that are about as good.
const leastNoticedDelay = 600

// isNoticed is false for a delay of a few minutes.
func (l Loss) isNoticed() bool { return l.Metric == metrics.UndoneWork || l.Value >= leastNoticedDelay }

// isOfSameGroup reports whether two losses befall one group under one candidate.
func (l Loss) isOfSameGroup(other *Loss) bool {
	return l.Under == other.Under && l.Kind == other.Kind && l.Name == other.Name
}

// WhoLoses has a sentence on the groups that fare worse under one candidate than under another, if any do.
func WhoLoses(under, against *Candidate) []string {
	losses := LossesWithUsers(under, against)
	if len(losses) == 0 {
		return nil
	}
	return []string{under.opening() + ", " + shortLosses(losses) + "."}
}

// shortLosses gives the largest of some losses, and counts the others. It names a team or a user if there is one among them.
func shortLosses(losses []Loss) string {
	s := shortLoss(losses[0])
	isOtherThanUser := func(l Loss) bool { return l.Kind != metrics.ByUser }
	switch more := len(losses) - 1; {
	case more == 0:
	case slices.ContainsFunc(losses, isOtherThanUser):
		s += ". Delays also rise for " + text.CountOf(more, "other group of jobs", "other groups of jobs")
	default:
		s += ". Delays also rise for " + text.Count(more, "other user")
	}
	isTeam := func(l Loss) bool {
		return l.Kind == metrics.ByQueue || l.Kind == metrics.ByTenant || l.Kind == metrics.ByUser
	}
	if at := slices.IndexFunc(losses, isTeam); at > 0 {
		s += fmt.Sprintf(", including %s %s", losses[at].Kind.Noun(), cmp.Or(losses[at].Name, "(none)"))
	}
	return s
}

func shortLoss(l Loss) string {
	if l.Metric == metrics.UndoneWork {
		return fmt.Sprintf("%s can never finish %s GPU-hours of work, against %s %s", l.label, hours(l.Value), hours(l.AgainstValue), l.against)
	}
	return fmt.Sprintf("%s have a delay of %s, against %s %s", l.label, tableprint.Rounded(l.Value), tableprint.Rounded(l.AgainstValue), l.against)
}

func hasGroups(r *metrics.Run) bool { return r.Groups != nil }

// withShorterLongestDelay returns a candidate that finishes as much and delays no job as long, or nil.
func (f *Finding) withShorterLongestDelay(c *Candidate) *Candidate {
	own := c.Amount(metrics.LongestDelay)
	for _, other := range f.all {
		others, ok := other.mean(metrics.LongestDelay)
		finishesAsMuch := compared(c, other).Undone != A
		if ok && finishesAsMuch && own > others && FarApart(own, others) {
			return other
		}
	}
	return nil
}

// workNotes warns where the same jobs take the candidates different times, which no delay shows.
func (f *Finding) workNotes() notice.List {
	if slices.ContainsFunc(f.all, (*Candidate).hasSpeeds) {
		return notice.Each(unequalWork, notice.MayReverse, f.runTimes())
	}
	byWork := byAmount(submittedWork)
	least, most := slices.MinFunc(f.all, byWork), slices.MaxFunc(f.all, byWork)
	less, more := least.Amount(submittedWork), most.Amount(submittedWork)
	if more-less <= outrightShare*more {
		return nil
	}
	n := notice.Warning(unequalWork, "The work differs, with %s ideal GPU-hours under %s and %s under %s. Delays leave out a change in the "+
		"jobs or in their ideal durations; the mean completion times are %s and %s.",
		hours(less), least.Name, hours(more), most.Name, delay(least, completion), delay(most, completion))
	return notice.List{n.WithShort("The jobs need different amounts of work in these rows, which the delays do not show. Compare their completion times too.")}
}
