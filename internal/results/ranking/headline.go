package ranking

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// headline returns the first paragraph of the finding. A program may read nothing else, so it quotes the notes
// that count against the best.
func (f *Finding) headline() string {
	var first string
	switch f.Outcome {
	case Unranked:
		return f.whyUnranked()
	case Single:
		first = f.singleSentence()
	case Winner:
		first = f.winnerSentence()
	case Tie:
		first = f.tieSentence()
	case TradeOff:
		first = f.tradeOffSentence()
	}
	parts := append(f.notes.Only(NoTimeLimits).Sentences(), first)
	if f.Outcome != Winner && f.beaten != nil {
		parts = append(parts, f.beatenSentence())
	}
	heavy := f.notes.OfWeight(notice.MayReverse)
	parts = slices.Concat(parts, heavy.Only(indirectLoss, queuePays).Sentences(), about(f.best, f.notes).Sentences(),
		heavy.Only(packing).Sentences(), []string{Bill(f.all)},
		heavy.Only(ignoredQuotas, longHold, lostFromStart, notice.GuessedModels, unequalRules, unspentWork, notice.Overloaded, notice.Chance).Sentences())
	return strings.Join(slices.DeleteFunc(parts, isEmpty), " ")
}

func isEmpty(s string) bool { return s == "" }

func (f *Finding) whyUnranked() string {
	if len(f.all) == 0 {
		return "There is no run to rank."
	}
	var old []string
	for _, c := range f.all {
		if !c.measured() {
			old = append(old, c.Name)
		}
	}
	switch {
	case f.unknownSpeeds != "":
		return f.unknownSpeeds
	case f.differentJobs:
		return f.differentJobsSentence()
	case f.otherNetworks:
		return otherNetworks
	case old != nil:
		return fmt.Sprintf("There is no ranking, because %s %s stored without delays. Run the scenario again to get one; "+
			"idle and wasted GPU-hours do not show which is better.", few(old), text.Plural(len(old), "was", "were"))
	}
	because, remedy := f.UnknownDelays()
	return "There is no ranking, because " + because + ". " + remedy
}

// UnknownDelays says why runs that could be compared are Unranked: the cause as a clause, and its remedy as a sentence.
func (f *Finding) UnknownDelays() (because, remedy string) {
	var unfollowed []string
	endless := 0.0
	for _, c := range f.all {
		if c.hasUnknownJobs() {
			unfollowed = append(unfollowed, c.Name)
		}
		endless = max(endless, c.amount("work.endless_jobs"))
	}
	switch {
	case f.windowIsEmpty():
		return "no job is submitted in the measurement window", "Move or widen the window."
	case endless > 0:
		return "the delay of a job that never ends is undefined, and the window has " + jobs(endless), "Leave such jobs out, or give them a duration."
	}
	return "under " + few(unfollowed) + " some jobs could not be followed from until to their end", "Raise until, or remove it."
}

func (f *Finding) singleSentence() string {
	c := f.best[0]
	if !c.finishesAJob() {
		return fmt.Sprintf("Under %s no job of the window finishes.", c.Name)
	}
	if !c.hasWorkDelay() {
		return fmt.Sprintf("Under %s the job delay is %s and the longest delay %s.",
			c.Name, delay(c, metrics.JobDelay), delay(c, metrics.LongestDelay))
	}
	return fmt.Sprintf("Under %s the job delay is %s, the work delay %s and the longest delay %s.",
		c.Name, delay(c, metrics.JobDelay), delay(c, metrics.WorkDelay), delay(c, metrics.LongestDelay))
}

// defeated returns the losers that the winner beats itself, or all if there are none. Another
// candidate may have beaten one with which the winner ties.
func (f *Finding) defeated() []*Candidate {
	defeated := lists.Filter(f.beaten, func(c *Candidate) bool { return beats(f.best[0], c) })
	if len(defeated) == 0 {
		return f.beaten
	}
	return defeated
}

func (f *Finding) winnerSentence() string {
	winner, defeated := f.best[0], f.defeated()
	s := fmt.Sprintf("%s wins over %s: %s", winner.Name, few(names(defeated)), advantage(winner, defeated[0]))
	if losers := f.losers(winner); losers != "" {
		s += ", but " + losers
	}
	return s + "."
}

// advantage says why one candidate wins against another.
func advantage(winner, other *Candidate) string {
	if compared(winner, other).Outright {
		return fmt.Sprintf("it leaves %s GPU-hours undone against %s under %s",
			hours(winner.amount(metrics.UndoneWork)), hours(other.amount(metrics.UndoneWork)), other.Name)
	}
	if compared(winner, other).bySpeedAlone() {
		return speedAdvantage(winner, other)
	}
	return delaysAgainst(winner, other)
}

// delaysAgainst gives both delays of two candidates, the one in which the first is better first.
func delaysAgainst(c, other *Candidate) string {
	if !c.hasWorkDelay() && !other.hasWorkDelay() {
		return fmt.Sprintf("its job delay is %s against %s under %s", delay(c, metrics.JobDelay), delay(other, metrics.JobDelay), other.Name)
	}
	order := []string{metrics.WorkDelay, metrics.JobDelay}
	if comparison := compared(c, other); comparison.WorkDelay != A && comparison.JobDelay == A {
		slices.Reverse(order)
	}
	return fmt.Sprintf("its %s is %s against %s under %s, and its %s %s against %s",
		metrics.Title(order[0]), delay(c, order[0]), delay(other, order[0]), other.Name,
		metrics.Title(order[1]), delay(c, order[1]), delay(other, order[1]))
}

func (f *Finding) tieSentence() string {
	if !slices.ContainsFunc(f.best, (*Candidate).finishesAJob) {
		return fmt.Sprintf("There is no winner: under %s no job of the window finishes.", f.listBest("all"))
	}
	s := fmt.Sprintf("%s tie, with %s", f.listBest("All"), bothDelays(f.best...))
	if f.bestOverlap() {
		s += "; they differ no more than replays or seeds do"
	}
	if cheapest := f.cheapest(); cheapest != nil {
		s += "; " + cheapest.isCheapest()
	}
	return strings.Join(append([]string{s + "."}, f.notes.Only(untestedTie).Sentences()...), " ")
}

// bestOverlap reports whether only the spread of replays or seeds keeps two of the best from differing.
func (f *Finding) bestOverlap() bool {
	return slices.ContainsFunc(f.best, func(a *Candidate) bool {
		return slices.ContainsFunc(f.best, func(b *Candidate) bool { return compared(a, b).Overlap })
	})
}

// listBest names the best. If they are many and none is beaten, it counts them after the word all,
// which the caller spells for its place in the sentence.
func (f *Finding) listBest(all string) string {
	if f.beaten == nil && len(f.best) > shownNames {
		return fmt.Sprintf("%s %d", all, len(f.best))
	}
	return text.List(names(f.best))
}

// cheapest returns the first of the best that none undercuts, or nil if all cost the same or
// their costs have no order.
func (f *Finding) cheapest() *Candidate {
	cheapest := f.best[0]
	for _, c := range f.best {
		if cheapest.CostsMoreThan(c) {
			cheapest = c
		}
	}
	undercuts := slices.ContainsFunc(f.best, func(c *Candidate) bool { return c.CostsMoreThan(cheapest) })
	if !undercuts || slices.ContainsFunc(f.best, cheapest.CostsMoreThan) {
		return nil
	}
	return cheapest
}

func (c *Candidate) isCheapest() string {
	if c.rents() {
		return c.Name + " costs least"
	}
	return c.Name + " has the cheapest cluster"
}

func (f *Finding) tradeOffSentence() string {
	start := fmt.Sprintf("There is no winner, but a trade-off between %s: ", f.listBest("all"))
	kind, a, b := f.tradeOff()
	switch kind {
	case dearerWins:
		return start + fmt.Sprintf("%s has %s against %s, and %s.", a.Name, cluster(a), cluster(b), advantage(a, b))
	case delaysDisagree:
		return start + fmt.Sprintf("%s has the lower work delay (%s against %s), and %s the lower job delay (%s against %s).",
			a.Name, delay(a, metrics.WorkDelay), delay(b, metrics.WorkDelay),
			b.Name, delay(b, metrics.JobDelay), delay(a, metrics.JobDelay))
	case speedDisagrees:
		return start + speedAgainstDelay(a, b)
	case fasterLeavesMore:
		return start + fmt.Sprintf("%s leaves more undone, but %s.", a.Name, delaysAgainst(a, b))
	}
	return start + "each is beaten by another."
}

func (f *Finding) beatenSentence() string {
	loser := f.beaten[0]
	s := few(names(f.beaten)) + text.Plural(len(f.beaten), " loses", " lose")
	if len(f.beaten) > 1 {
		s += "; the best of them is " + loser.Name
	}
	if compared(f.best[0], loser).Outright {
		return s + fmt.Sprintf(", with %s GPU-hours undone.", hours(loser.amount(metrics.UndoneWork)))
	}
	return s + ", with " + bothDelays(loser) + "."
}
