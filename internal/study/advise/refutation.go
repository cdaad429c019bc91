package advise

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
)

const refutedStep notice.Code = "refuted-step"

// A refutation is the evidence on some changes that help the whole log, and not one of its parts.
type refutation struct {
	names         []string
	before, after *trial // of the whole log

	isFirstPart           bool
	jobs                  int // of the part
	partBefore, partAfter Measures
}

// refute returns nil unless a part of the log speaks against the measured changes after the kept ones.
func (s *search) refute(today *setup, changes []choice, kept int) (*refutation, error) {
	added := changes[kept:]
	r := &refutation{names: namesOf(added), before: added[0].before, after: added[len(added)-1].after}
	if lost := s.answer.lossOf(added[0].name, changes[:kept]); len(added) == 1 && lost != nil {
		if err := s.replayLoss(lost, setupAfter(today, changes[:kept]), added[0].step); err != nil {
			return nil, err
		}
		if lost.isLoss() {
			r.isFirstPart, r.jobs, r.partBefore, r.partAfter = true, s.answer.FirstJobs, lost.Before, lost.After
			return r, nil
		}
	}

	// Delays with blocked gangs rest on the operator, so changes that end those need only beat today.
	from := setupAfter(today, changes[:kept])
	if r.after.endsBlocking(r.before) {
		from = today
	}
	later, err := s.measure(s.heldOut, from, setupAfter(today, changes))
	if err != nil || later[1].allowsStepFrom(later[0], isIrreversible(added)) || later[0].isQuietBeside(r.before) {
		return nil, err
	}
	r.jobs, r.partBefore, r.partAfter = s.answer.HeldOutJobs, measuresOf(later[0]), measuresOf(later[1])
	return r, nil
}

// lossOf returns the trial in which a candidate lost on top of exactly some changes while the search chose, or nil.
func (a *Answer) lossOf(name string, earlier []choice) *Tried {
	return lists.Find(a.Tried, func(t *Tried) bool {
		isSameSetup := t.Stage == Choosing && t.Name == name && slices.Equal(t.OnTopOf, namesOf(earlier))
		return isSameSetup && t.isLoss()
	})
}

func (t *Tried) isLoss() bool { return t.Result == Loses || t.Result == LeavesUndone }

// replayLoss gives a trial of the first part its further replays, if the budget has them. One alone can lose by chance.
func (s *search) replayLoss(lost *Tried, from *setup, st *step) error {
	replayed := func(whole *scenario.Scenario) *scenario.Scenario {
		own := s.first(whole)
		own.Replays = replays
		return own
	}
	if !s.hasRunsFor(replayed, from, st.to) {
		return nil
	}

	trials, err := s.measure(replayed, from, st.to)
	if err != nil {
		return err
	}
	before, after := trials[0], trials[1]
	lost.Before, lost.After = measuresOf(before), measuresOf(after)
	lost.Result, lost.Losers = s.answer.resultOf(st, after, before), losersOf(after.losers(before))
	return nil
}

// allowsStepFrom reports whether a step does not lose. One that cannot be undone must harm nothing, and lower a delay or
// end the blocking of gangs.
func (t *trial) allowsStepFrom(before *trial, isIrreversible bool) bool {
	result := t.against(before)
	if !isIrreversible {
		return !result.Harms() || result == TradeOff
	}

	isLower := func(metric string) bool { return ranking.FarApart(max(0, before.value(metric)-t.value(metric)), 0) }
	gains := isLower(metrics.WorkDelay) || isLower(metrics.JobDelay) || t.endsBlocking(before)
	return gains && !result.Harms()
}

// sentence sets the gain in the whole log against the part, so that the reader can weigh them.
func (r *refutation) sentence() string {
	part := "last"
	if r.isFirstPart {
		part = "first"
	}
	return fmt.Sprintf("Adding %s helps the whole log: %s. But for its %s %s, %s, so that is yours to decide.",
		text.List(r.names), ranking.Gain(r.before.shown(false), r.after.shown(false)), part, text.Count(r.jobs, "job"), r.cost())
}

// cost is a clause on the measure that the changes worsen most in the part.
func (r *refutation) cost() string {
	before, after := r.partBefore, r.partAfter
	workRise, jobRise := after.WorkDelay-before.WorkDelay, after.JobDelay-before.JobDelay
	switch {
	case after.Undone > before.Undone:
		return "more work stays undone"
	case !ranking.FarApart(max(0, workRise, jobRise)*secondsPerHour, 0):
		return "it gains nothing"
	case workRise > jobRise:
		return "the work delay rises from " + rounded(before.WorkDelay) + " to " + rounded(after.WorkDelay)
	}
	return "the job delay rises from " + rounded(before.JobDelay) + " to " + rounded(after.JobDelay)
}
