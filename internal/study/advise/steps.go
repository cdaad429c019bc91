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
//  2. It must not lose on the later jobs, and they must gain by one that cannot be undone. They cannot confirm it, as they
//     have helped to pick it.
//
// The changes give way if those steps alone do better on the whole log, or if one setting does far better.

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
	if len(advised) > 0 {
		alone, err := s.stepsThatBeat(today, changes)
		if err != nil {
			return err
		}
		if alone != nil {
			advised, changes = nil, alone
		}
	}
	setting, err := s.settingThatLeads(today, changes)
	if err != nil {
		return err
	}
	if setting != nil {
		advised, changes = nil, setting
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

// settingThatLeads returns the setting of today's scheduler that clearly beats some changes, as in a comparison, or nil.
// One replay of each picks it. If it stays ahead in all replays, the later jobs are asked as for a step.
func (s *search) settingThatLeads(today *setup, changes []choice) ([]choice, error) {
	var steps []choice
	for _, name := range settings {
		if !slices.Contains(namesOf(changes), name) {
			steps = append(steps, s.stepsFrom(today, []string{name})...)
		}
	}
	const finalists = 5 // today's setup and the setting on both parts, and the changes
	if len(steps) == 0 || s.answer.Runs+len(steps)+finalists*replays > s.Runs {
		return nil, nil
	}

	rival, err := s.measure(wholeReplayed, setupAfter(today, changes))
	if err != nil || !rival[0].hasDelay() {
		return nil, err
	}
	trials, err := s.measure(whole, lists.Map(steps, func(c choice) *setup { return c.to })...)
	if err != nil {
		return nil, err
	}
	best := ranking.FarthestAhead(lists.Map(trials, func(t *trial) *ranking.Candidate { return t.shown(false) }), rival[0].shown(false))
	if best < 0 {
		return nil, nil
	}

	trials, err = s.measure(wholeReplayed, steps[best].to)
	if err != nil {
		return nil, err
	}
	staysAhead := ranking.FarthestAhead([]*ranking.Candidate{trials[0].shown(false)}, rival[0].shown(false)) == 0
	if !staysAhead || trials[0].against(rival[0]) != Wins {
		return nil, nil
	}
	return s.enoughOf([]string{steps[best].name}, today, nil)
}

func setupAfter(today *setup, changes []choice) *setup {
	if len(changes) == 0 {
		return today
	}
	return changes[len(changes)-1].to
}

// stepsThatBeat returns the steps that today's setup needs if they do better than some changes on the whole log, and
// otherwise nil. A clearly lower mean is enough for steps that can be undone, since the comparison has proposed them.
// Against changes that cannot be undone, such steps need only be as good.
func (s *search) stepsThatBeat(today *setup, changes []choice) ([]choice, error) {
	refuted := s.answer.refuted
	steps, err := s.withSteps(today, nil)
	s.answer.refuted = refuted // those on top of other changes than the advised ones would mislead
	setups := 3 + len(steps)   // these two, and those of the answer
	if err != nil || len(steps) == 0 || s.answer.Runs+setups*replays > s.Runs {
		return nil, err
	}

	trials, err := s.measure(wholeReplayed, steps[len(steps)-1].to, changes[len(changes)-1].to)
	if err != nil {
		return nil, err
	}
	result := trials[0].against(trials[1])
	own, others := trials[0].value(metrics.WorkDelay), trials[1].value(metrics.WorkDelay)
	hasLowerMean := result == Uncertain && own < others && ranking.FarApart(own, others)
	isAsGood := result == Same || result == Uncertain && (own < others || !ranking.FarApart(own, others))
	avoidsIrreversible := isAsGood && slices.ContainsFunc(changes, choice.isIrreversible)
	isPreferred := (hasLowerMean || avoidsIrreversible) && !slices.ContainsFunc(steps, choice.isIrreversible)
	if result != Wins && !isPreferred {
		return nil, nil
	}
	s.answer.refuted = nil
	return steps, nil
}

// enoughOf returns the steps of a lever that pass both tests on top of some changes, or nil.
func (s *search) enoughOf(names []string, today *setup, changes []choice) ([]choice, error) {
	at := setupAfter(today, changes)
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
	completesChanges := false
	if enough == 0 && len(changes) > 0 { // the first step may trade some of their gain for a far larger one
		first, err := s.measure(wholeReplayed, today)
		if err != nil {
			return nil, err
		}
		completesChanges = ranking.NeedsBoth(rows[1], rows[0], first[0].shown(false))
	}
	if completesChanges {
		enough = 1
	}
	if enough == 0 || trials[enough].against(trials[0]) == LeavesUndone {
		return nil, nil
	}

	// 2. Ask the later jobs. Delays with blocked gangs rest on the operator, so a step that ends those need only beat today.
	last := steps[enough-1]
	if completesChanges || trials[enough].endsBlocking(trials[0]) {
		at = today
	}
	later, err := s.measure(s.heldOut, at, last.to)
	if err != nil {
		return nil, err
	}
	hasLost := !completesChanges && s.answer.hasLost(last.name, slices.Concat(changes, steps[:enough-1]))
	isIrreversible := slices.ContainsFunc(steps[:enough], choice.isIrreversible)
	laterJobsObject := !later[1].allowsStepFrom(later[0], isIrreversible) && !later[0].isQuietBeside(trials[0])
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
