package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file decides where an answer reports each test of its decision. holdswords.go has the sentences, and holdstable.go the table.

// Held is the result of one test.
type Held = metrics.Held

// Holds has the tests of an answer's decision. The zero value has none.
type Holds struct {
	metrics.Holds
	// IsAside says that the headline answers another question than the tested decision does.
	IsAside bool
	// LacksGrowth says that the tests are for today's demand, while the headline has a schedule.
	LacksGrowth bool
	// LacksCorrection says that the tests of a what-if have its simulated wait, while the headline corrects that wait by the log.
	LacksCorrection bool
}

// mostInHeadline is the number of tests that a headline names.
const mostInHeadline = 2

// Holds returns the tests of an answer that has a Brief. An answer that a finding stops, or that cannot tell, has none.
func (a *Answer) Holds() Holds {
	b := a.Brief
	if b.Holds == nil || !a.Decides() {
		return Holds{}
	}
	isAside := b.HoldsAreAside || b.EffectLeads && b.Holds.Decision != metrics.EffectMeasured
	lacksCorrection := b.Holds.Decision == metrics.EffectMeasured && b.Holds.Metric == p95Metric && b.Effect != nil && b.Effect.After.IsEstimate
	return Holds{Holds: *b.Holds, IsAside: isAside, LacksGrowth: b.Schedule.IsDecision(), LacksCorrection: lacksCorrection}
}

// Decides reports whether the headline has the command's own decision or effect, so that it is worth testing.
func (a *Answer) Decides() bool {
	b, lead := a.Brief, a.Lead()
	if b.EffectLeads {
		return lead != StopLeads && !b.EffectIsUnknown
	}
	return b.Ruling.Kind != CannotTell && (lead == DecisionLeads || lead == OverloadLeads || a.choiceOutranksCause())
}

// AddHolds gives an opening the tests of its decision, which may be nil. Nodes that miss the target in the last weeks do not meet it now.
func (o *Opening) AddHolds(h *metrics.Holds) {
	o.Holds = h
	at := slices.IndexFunc(o.stated, func(s Sentence) bool { return s.Code == TargetIsMet })
	if last := h.Test(notice.LastWeeks); last != nil && last.Outcome == metrics.Fails && at >= 0 {
		sentences := slices.Clone(o.stated)
		sentences[at].Text = metOverWholeLog(h, len(Only(sentences, Figures)) > 1)
		o.setHeadline(sentences)
	}
}

// withTests returns the sentences of a headline with some more, which follow its figures and precede its premises.
func withTests(sentences, tests []Sentence) []Sentence {
	at := slices.IndexFunc(sentences, func(s Sentence) bool { return s.Role == Premise })
	if at < 0 {
		at = len(sentences)
	}
	for i, s := range sentences[:at] {
		if s.Role == Figures && (i+1 == at || sentences[i+1].Role == Likelihood) {
			return slices.Concat(sentences[:i+1], tests, sentences[i+1:])
		}
	}
	return slices.Concat(sentences[:at], tests, sentences[at:])
}

// InHeadline returns the tests that the headline names. The first is the worst risk of the decision.
func (h Holds) InHeadline() []Held {
	grave := lists.Filter(h.Tests, func(t Held) bool {
		buysNothing := t.Outcome == metrics.Needless && t.Nodes != nil && *t.Nodes <= h.TodaysNodes && !h.LacksGrowth
		return !h.IsAside && !h.isUntold(t) && !t.IsOverstated && (t.Outcome == metrics.Fails || buysNothing)
	})
	return grave[:min(len(grave), mostInHeadline)]
}

// Told returns the tests that an answer names in a sentence of their own.
func (h Holds) Told() []Held {
	return lists.Filter(h.Tests, func(t Held) bool { return h.weightOf(t) > notice.Background })
}

// isUntold reports whether only the table has a test. The fewest nodes nearly always fail with more demand, which the safer size answers.
func (h Holds) isUntold(t Held) bool {
	isOfPurchase := t.Code == notice.MoreDemand && h.Decision == metrics.NodesBought && t.Instead == ""
	return isOfPurchase || t.Outcome == metrics.RuledOut
}

func (h Holds) weightOf(t Held) notice.Weight {
	switch {
	case slices.ContainsFunc(h.InHeadline(), func(named Held) bool { return named.Clause == t.Clause }):
		return notice.MayReverse
	case t.Outcome == metrics.StillHolds || h.isUntold(t):
		return notice.Background
	}
	return notice.MayChange
}

// headline has a sentence for each test of InHeadline.
func (h Holds) headline() []Sentence {
	return lists.Map(h.InHeadline(), func(t Held) Sentence { return Sentence{Role: Reservation, Text: h.Sentence(t), Code: t.Code} })
}

const notInEveryCase = "Not in every case. "

// lines returns the texts under the label Holds. A terminal also says how to state the first fact on which the headline hangs.
func (h Holds) lines(medium Medium) (lines []string) {
	for _, t := range h.Tests {
		switch {
		case h.weightOf(t) != notice.MayChange:
		case lines == nil && t.Outcome != metrics.Shifts: // the label would contradict the sentence
			lines = append(lines, notInEveryCase+h.Sentence(t))
		default:
			lines = append(lines, h.Sentence(t))
		}
	}
	if holding := h.OnHolding(); holding != "" {
		lines = append(lines, holding)
	}
	if named := h.InHeadline(); len(named) > 0 && named[0].Remedy != "" && medium != Page {
		lines = append(lines, h.onOverturning(named[0]), named[0].Remedy)
	}
	return lines
}

// tells reports whether a test takes the place of a finding. Beside untested rows, it takes only the place of its own finding.
func (h Holds) tells(n notice.Note) bool {
	t := h.Test(n.Code)
	return t != nil && (n.Code == notice.OtherStart || !h.leavesRowsUntested() || n.Text == h.Sentence(*t))
}

// leavesRowsUntested reports whether the tests are only for the advice on the settings, beside other rows that keep their caveats.
func (h Holds) leavesRowsUntested() bool { return h.IsAside && !h.Decision.IsOfSize() }

// SettleFindings gives an answer the finding of each test, in place of the caveat on that guess. A second call changes nothing.
func (a *Answer) SettleFindings() {
	a.Findings = notice.Findings(notice.List(a.Findings).Without(a.settledCodes()...))
	h := a.Holds()
	if h.Decision == "" {
		a.addStartCaveat()
		return
	}

	limits, start := h.Test(notice.NoTimeLimits), h.DecidingStart()
	limitsDecide := h.leavesRowsUntested() || slices.Contains(h.Untested, notice.NoTimeLimits) || limits != nil && h.weightOf(*limits) > notice.Background
	isUntested := func(policy string) bool { return !slices.Contains(h.Policies, policy) }

	kept := notice.List(a.Findings).Where(func(n notice.Note) bool { return !h.tells(n) })
	for i, n := range kept {
		switch {
		case n.Code == notice.DefaultTimeLimit && !limitsDecide && !slices.ContainsFunc(n.Policies, isUntested):
			kept[i].Weight = notice.Background
		case n.Code == notice.Overloaded && start != nil && !start.IsOverloaded && !h.Decision.IsOfSize(): // only guessed jobs cause it
			kept[i].Weight = min(n.Weight, notice.MayChange)
		}
	}
	for _, t := range h.Tests {
		kept.Add(notice.Doubt(t.Code, "%s", h.Sentence(t)).Weighing(h.weightOf(t)))
	}
	slices.SortStableFunc(kept, func(a, b notice.Note) int { return int(b.Weight - a.Weight) })
	a.Findings = notice.Findings(kept)
}

// addStartCaveat serves an answer without tests that still gives some advice under Also, which may rest on the guessed start.
func (a *Answer) addStartCaveat() {
	if start := a.Brief.Holds.DecidingStart(); start != nil {
		caveat := notice.Doubt(notice.OtherStart, "%s", Holds{Holds: *a.Brief.Holds}.Sentence(*start))
		a.Findings = notice.Collect(notice.List(a.Findings).Without(notice.OtherStart), notice.List{caveat}, nil, nil)
	}
}

// settledCodes returns the codes of the input's caveats on a guess that was tested, or that the recorded waits settle.
//
// The caveat on an empty start only suspects that the waits are too short. The test of the other start says whether they are, and so
// does the match with the log. An answer that has neither keeps that caveat.
func (a *Answer) settledCodes() (codes []notice.Code) {
	if a.Holds().tells(notice.Note{Code: notice.MayPack}) {
		codes = append(codes, notice.MayPack)
	}
	testsStart := a.Brief.Holds.Test(notice.OtherStart) != nil || notice.List(a.Findings).Has(notice.OtherStart)
	if testsStart || a.Brief.Check != nil {
		codes = append(codes, notice.LateWork)
	}
	return codes
}

// listed returns the tests for the key answer.holds, which is never null.
func (h Holds) listed() []Held { return append([]Held{}, h.Tests...) }
