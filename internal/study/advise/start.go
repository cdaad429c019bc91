package advise

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	scenariojobs "github.com/gangplan/gangplan/internal/scenario/workload"
)

// otherStart has the trials of an answer's first and last setup with the start that the scenario does not have.
type otherStart struct {
	today, advised *trial
	isWarm         bool
}

// checkOtherStart measures the answer with the other start, if jobs may have run before the log or such jobs are guessed.
// Recorded waits have judged the start already.
func (s *search) checkOtherStart(today *setup) error {
	a := s.answer
	start := ""
	switch {
	case a.Record != nil, a.whole == nil:
	case a.Warnings.Has(notice.LateWork):
		start = "warm"
	case a.Assumptions.Has(scenariojobs.WarmStartFromCycles):
		start = "empty"
	}
	if start == "" {
		return nil
	}

	var trials []*trial
	for _, own := range []*setup{today, a.advised} { // one by one, since they can be the same
		other, invalid := own.with(s.resolve, []setting{{"workload.start", start}})
		if invalid != nil || !s.hasRunsFor(a.wholeReplayed, other) { // carried jobs can exceed a limit; the answer keeps its warning
			return nil
		}
		measured, err := s.measure(a.wholeReplayed, other)
		if err != nil {
			return err
		}
		trials = append(trials, measured[0])
	}
	a.otherStart = &otherStart{today: trials[0], advised: trials[1], isWarm: start == "warm"}
	return nil
}

// startNotes says what the other start gives, unless it only lacks guessed jobs that change little. That belongs in the
// headline if the advice does not win there, or the delays differ twofold.
func (a *Answer) startNotes() notice.List {
	other := a.otherStart
	if other == nil {
		return nil
	}
	opening := "This assumes a busy start. In the whole log with an empty one, "
	if other.isWarm {
		opening = "This assumes an empty start. In the whole log with a busy one, "
	}

	today, advised := other.today.shown(false), other.advised.shown(false)
	result := other.advised.against(other.today)
	isAlike := !ranking.DifferTwofold(today.Amount(metrics.WorkDelay), a.whole.today().value(metrics.WorkDelay))
	switch {
	case isAlike && !other.isWarm && !result.Harms():
		return nil
	case a.Verdict != Change && !isAlike: // a change may be called for there
		return notice.List{notice.Doubt(notice.OtherStart, "%swork finishes %s late.", opening, ranking.WorkDelayOf(today))}
	case a.Verdict != Change:
		return notice.List{notice.Warning(notice.OtherStart, "%swork finishes %s late.", opening, ranking.WorkDelayOf(today))}
	case result == Wins:
		note := notice.Warning(notice.OtherStart, "%sit helps too: %s.", opening, ranking.Gain(today, advised)+ranking.LongerTail(today, advised))
		if !isAlike { // the headline's figures rest on a guess
			note = note.Weighing(notice.MayReverse)
		}
		return notice.List{note}
	}
	before, after := measuresOf(other.today), measuresOf(other.advised)
	return notice.List{notice.Doubt(notice.OtherStart, "%sthe work delay goes from %s to %s, and the job delay from %s to %s.",
		opening, rounded(before.WorkDelay), rounded(after.WorkDelay), rounded(before.JobDelay), rounded(after.JobDelay))}
}

// startDecides reports whether the advised change lengthens a delay by over five minutes with the other start. A trade-off
// with both starts does not depend on them, unless it harms with the other.
func (a *Answer) startDecides() bool {
	if a.otherStart == nil || a.Verdict != Change {
		return false
	}

	today, advised := a.otherStart.today.shown(false), a.otherStart.advised.shown(false)
	return ranking.HasLargeDrawback(today, advised) && (advised.Harms(today) || !a.advisesTradeOffOfRun())
}
