package advise

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A comparison in steps judges a few fixed changes on the whole log. The search sees a part of it in one replay, and so
// can miss the same changes in a small log. An advice must not take back what the comparison has proposed, so the
// search ends by trying those steps on top of its changes:
//
//  1. The rule of the comparison picks the step that is enough, in replays of the whole log.
//  2. The later jobs must gain by it too, by any amount. They cannot confirm it, as they have helped to pick it.
//
// Changes that cannot be undone give way if those steps alone beat them.

// fewJobs is the size of a log up to which the search ends with the steps. The parts of a larger one are evidence enough.
const fewJobs = 10_000

// levers are the rows of a comparison in steps. Each candidate of a lever is made on top of the one before.
var levers = [][]string{{"borrowing"}, {"packing", "gang-admission", "topology", "locality"}}

const refutedStep notice.Code = "refuted-step"

// addSteps adds the steps that the advised changes lack. It then gives the answer the figures of the whole log.
func (s *search) addSteps(today *setup, advised []choice) error {
	if today.Config.NumJobs() > fewJobs {
		return nil
	}
	changes, err := s.withSteps(today, advised)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(advised, choice.isIrreversible) {
		alone, err := s.stepsThatBeat(today, changes)
		if err != nil {
			return err
		}
		if alone != nil {
			advised, changes = nil, alone
		}
	}
	if len(changes) == len(advised) {
		return nil
	}

	before, err := s.measure(wholeReplayed, today)
	if err != nil {
		return err
	}
	chain, err := s.measureChain(wholeReplayed, before[0], changes)
	if err != nil || chain.current.against(before[0]).Harms() {
		return err
	}

	a := s.answer
	earlier := a.Changes
	a.Changes, a.edits = []Advice{}, nil
	a.record(before[0], chain.changes, false)
	for i := range advised {
		a.Changes[i].Confirmed = earlier[i].Confirmed
	}
	a.Verdict, a.FromSteps = Change, namesOf(changes[len(advised):])
	return nil
}

// withSteps returns some changes, and then the steps that they lack.
func (s *search) withSteps(today *setup, changes []choice) ([]choice, error) {
	for _, names := range levers {
		steps, err := s.enoughOf(names, today, changes)
		if err != nil {
			return nil, err
		}
		changes = slices.Concat(changes, steps)
	}
	return changes, nil
}

// stepsThatBeat returns the steps that today's setup needs if they beat some changes on the whole log, and otherwise nil.
func (s *search) stepsThatBeat(today *setup, changes []choice) ([]choice, error) {
	refuted := s.answer.refuted
	steps, err := s.withSteps(today, nil)
	s.answer.refuted = refuted // those on top of other changes than the advised ones would mislead
	setups := 3 + len(steps)   // these two, and those of the answer
	if err != nil || len(steps) == 0 || s.answer.Runs+setups*replays > s.Runs {
		return nil, err
	}

	trials, err := s.measure(wholeReplayed, steps[len(steps)-1].to, changes[len(changes)-1].to)
	if err != nil || trials[0].against(trials[1]) != Wins {
		return nil, err
	}
	s.answer.refuted = nil
	return steps, nil
}

// enoughOf returns the steps of a lever that pass both tests on top of some changes, or nil.
func (s *search) enoughOf(names []string, today *setup, changes []choice) ([]choice, error) {
	at := today
	if len(changes) > 0 {
		at = changes[len(changes)-1].to
	}
	steps := s.stepsFrom(at, names)
	const laterTrials = 2
	setups := 1 + len(steps) + laterTrials + len(changes) // the answer measures each change again
	if len(steps) == 0 || s.answer.Runs+setups*replays > s.Runs {
		return nil, nil
	}

	// 1. Pick the step that is enough.
	before, err := s.measure(wholeReplayed, at)
	hasNothingToGain := err == nil && !before[0].hasDelay() && !before[0].needsOperator()
	if err != nil || hasNothingToGain {
		return nil, err
	}
	chain, err := s.measureChain(wholeReplayed, before[0], steps)
	if err != nil {
		return nil, err
	}
	trials := append(before, lists.Map(chain.changes, func(c choice) *trial { return c.after })...)
	rows := []*ranking.Candidate{before[0].shown(false)}
	for _, c := range chain.changes {
		rows = append(rows, c.asStep())
	}
	enough := ranking.FirstEnough(rows)
	if enough == 0 || trials[enough].against(trials[0]) == LeavesUndone {
		return nil, nil
	}

	// 2. Ask the later jobs. Delays with blocked gangs rest on the operator, so a step that ends those need only beat today.
	last := steps[enough-1]
	if trials[enough].endsBlocking(trials[0]) {
		at = today
	}
	later, err := s.measure(s.heldOut, at, last.to)
	if err != nil {
		return nil, err
	}
	hasLost := s.answer.hasLost(last.name, slices.Concat(changes, steps[:enough-1]))
	laterJobsObject := !later[1].gainsOver(later[0]) && !later[0].isQuietBeside(trials[0])
	if hasLost || laterJobsObject {
		s.answer.refuted = append(s.answer.refuted, namesOf(steps[:enough])...)
		return nil, nil
	}
	return steps[:enough], nil
}

// asStep returns the trial of a change under its name in a comparison, if the rule for the steps asks for that.
func (c choice) asStep() *ranking.Candidate {
	names := map[string]metrics.StepName{"packing": metrics.PackingStep, "gang-admission": metrics.GangStep}
	row := c.after.shown(false)
	row.Runs[0].Setup = &metrics.Setup{Step: &metrics.Step{Name: names[c.name]}}
	return row
}

// stepsFrom applies each of some candidates that can be made. The search has said why the others cannot.
func (s *search) stepsFrom(at *setup, names []string) (steps []choice) {
	for _, name := range names {
		st, leftOut := s.apply(name, at)
		if st != nil && leftOut == nil {
			steps = append(steps, choice{step: st})
			at = st.to
		}
	}
	return steps
}

// gainsOver reports whether a change harms nothing, and lowers a delay or ends the blocking of gangs.
func (t *trial) gainsOver(before *trial) bool {
	isLower := func(metric string) bool { return ranking.FarApart(max(0, before.value(metric)-t.value(metric)), 0) }
	gains := isLower(metrics.WorkDelay) || isLower(metrics.JobDelay) || t.endsBlocking(before)
	return gains && !t.against(before).Harms()
}

// stepNotes says which changes rest on the whole log alone, and why the advice lacks a step that helps the whole log.
func (a *Answer) stepNotes() (notes notice.List) {
	if a.FromSteps != nil && a.Quiet == "" {
		notes.Add(notice.Warning(notice.ShortLog, "Only the whole log shows the gain of %s, so no later jobs have confirmed it.", text.List(a.FromSteps)))
	}
	if a.refuted != nil {
		notes.Add(notice.Doubt(refutedStep, "Adding %s helps the log as a whole, but not both of its parts.", text.List(a.refuted)))
	}
	return notes
}
