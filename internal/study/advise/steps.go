package advise

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// fewJobs is the size of a log up to which the search ends with the steps. The parts of a larger one are evidence enough.
const fewJobs = 10_000

// addSteps keeps an advice from taking back what run has proposed. That command judges the whole log in several replays.
// The search sees a part of it in one, and so can miss the same changes in a small log. So the search ends thus:
//
//  1. It makes the comparison of run, and adds the proposed changes to its own if they gain there too.
//  2. The proposal alone takes their place, unless they have it or do better.
//  3. The later jobs may object. They cannot confirm a change, as they have helped to pick it.
//
// If the advice changes, it gets the figures of the whole log.
func (s *search) addSteps(today *setup, advised []choice) error {
	if today.Config.NumJobs() > fewJobs {
		return nil
	}
	proposed, err := s.proposal(today)
	if err != nil {
		return err
	}
	if s.answer.Verdict == TooShort && s.answer.hasLittleAtStake() { // a longer log would show no more
		s.answer.Verdict = Nothing
	}
	if len(proposed) > 0 {
		if err := s.reconcile(today, advised, proposed); err != nil {
			return err
		}
		if err := s.adviseReversiblePart(today, advised, proposed); err != nil {
			return err
		}
		s.answer.proposed = namesOf(proposed)
	}
	return s.measureWholeLog(today, setupAfter(today, proposed))
}

// adviseReversiblePart serves a refuted proposal with a change that cannot be undone, which has to meet a stricter rule. The
// other changes may have most of the gain.
func (s *search) adviseReversiblePart(today *setup, advised, proposed []choice) error {
	refuted := s.answer.refuted
	reversible := s.stepsFrom(today, namesOf(slices.DeleteFunc(slices.Clone(proposed), choice.isIrreversible)))
	if refuted == nil || !isIrreversible(proposed) || len(reversible) == 0 || isIrreversible(reversible) {
		return nil
	}
	setups := []*setup{setupAfter(today, reversible), setupAfter(today, advised)}
	if !s.hasRunsFor(s.answer.wholeReplayed, setups...) {
		return nil
	}
	trials, err := s.measure(s.answer.wholeReplayed, setups...)
	if err != nil || trials[0].against(trials[1]) != Wins {
		return err
	}

	s.answer.refuted = nil
	return s.reconcile(today, advised, reversible)
}

func (a *Answer) hasLittleAtStake() bool { return a.compared != nil && a.compared.LittleIsAtStake() }

// measureWholeLog lets an answer give the figures of run too.
func (s *search) measureWholeLog(today, proposed *setup) error {
	setups := slices.Concat([]*setup{proposed, today}, s.answer.interim)
	if !s.hasRunsFor(s.answer.wholeReplayed, setups...) {
		return nil
	}

	var trials []*trial
	for _, of := range setups { // one by one, since they can be the same
		measured, err := s.measure(s.answer.wholeReplayed, of)
		if err != nil {
			return err
		}
		trials = append(trials, measured[0])
	}
	s.answer.whole = &wholeLog{proposed: trials[0], steps: trials[1:]}
	return nil
}

// wholeLog has trials of all jobs.
type wholeLog struct {
	steps    []*trial // as in Answer
	proposed *trial   // by run
}

func (w *wholeLog) today() *trial   { return w.steps[0] }
func (w *wholeLog) advised() *trial { return w.steps[len(w.steps)-1] }

// reconcile makes the steps of addSteps with the changes that run proposes.
func (s *search) reconcile(today *setup, advised, proposed []choice) error {
	changes, err := s.withProposal(today, advised, proposed)
	if err != nil {
		return err
	}
	changes, err = s.betterOf(changes, proposed)
	if err != nil {
		return err
	}
	kept := sharedStart(advised, changes)
	if kept == len(changes) { // they keep their figures
		s.answer.replaceChanges(advised[0].before, advised[:kept], kept)
		return nil
	}

	laterSetups := []*setup{today, setupAfter(today, changes[:kept]), setupAfter(today, changes)}
	if s.answer.Runs+s.runsFor(s.answer.wholeReplayed, lists.Map(changes, choice.setup)...)+s.runsFor(s.heldOut, laterSetups...) > s.Runs {
		return nil
	}
	before, err := s.measure(s.answer.wholeReplayed, today)
	if err != nil {
		return err
	}
	chain, err := s.measureChain(s.answer.wholeReplayed, before[0], changes)
	if err != nil {
		return err
	}
	outweighsCost := chain.current.against(before[0]) == TradeOff && chain.current.shown(false).OutweighsCost(before[0].shown(false))
	if chain.current.against(before[0]).Harms() && !outweighsCost {
		return nil
	}

	s.answer.refuted, err = s.refute(today, chain.changes, kept)
	if s.answer.refuted == nil && err == nil {
		s.answer.replaceChanges(before[0], chain.changes, kept)
	}
	return err
}

func (c choice) setup() *setup { return c.to }

func setupAfter(today *setup, changes []choice) *setup {
	if len(changes) == 0 {
		return today
	}
	return changes[len(changes)-1].to
}

// runsFor returns the runs that some trials still need.
func (s *search) runsFor(on part, setups ...*setup) (runs int) {
	for _, key := range lists.Distinct(lists.Map(setups, func(of *setup) trialKey { return s.keyOf(on, of) })) {
		if !slices.Contains(s.counted, key) {
			runs += max(1, key.replays)
		}
	}
	return runs
}

func (s *search) hasRunsFor(on part, setups ...*setup) bool {
	return s.answer.Runs+s.runsFor(on, setups...) <= s.Runs
}

// withProposal returns the advised changes, and then the proposed ones that they lack, if those gain on top of them.
func (s *search) withProposal(today *setup, advised, proposed []choice) ([]choice, error) {
	at := setupAfter(today, advised)
	lacking := lists.Filter(namesOf(proposed), func(name string) bool { return !slices.Contains(namesOf(advised), name) })
	all := slices.Concat(advised, s.stepsFrom(at, lacking))
	if len(advised) == 0 || len(all) == len(advised) {
		return all, nil
	}

	gains, err := s.doesBetter(all, advised)
	if !gains {
		return advised, err
	}
	return all, nil
}

// betterOf returns the proposed changes or some others. Of two that do as well, that which can be undone wins, then
// the others if they have all of the proposal and add no risk, and else the proposal.
func (s *search) betterOf(others, proposed []choice) ([]choice, error) {
	lacks := func(name string) bool { return !slices.Contains(namesOf(others), name) }
	addsRisk := func(c choice) bool { return c.hasRisks() && !slices.Contains(namesOf(proposed), c.name) }
	prefersOthers := !slices.ContainsFunc(namesOf(proposed), lacks) && !slices.ContainsFunc(others, addsRisk)
	if isIrreversible(others) != isIrreversible(proposed) {
		prefersOthers = isIrreversible(proposed)
	}

	preferred, rival := proposed, others
	if prefersOthers {
		preferred, rival = others, proposed
	}
	isOutdone, err := s.doesBetter(rival, preferred)
	if isOutdone {
		return rival, nil
	}
	return preferred, err
}

// doesBetter reports whether some changes win against others on the whole log. A clearly lower mean of the work delay is
// enough, but a change that cannot be undone must outweigh that risk. Without the budget to tell, it reports false.
func (s *search) doesBetter(changes, others []choice) (bool, error) {
	setups := []*setup{changes[len(changes)-1].to, others[len(others)-1].to}
	if !s.hasRunsFor(s.answer.wholeReplayed, setups...) {
		return false, nil
	}
	trials, err := s.measure(s.answer.wholeReplayed, setups...)
	if err != nil {
		return false, err
	}

	result := trials[0].against(trials[1])
	own, rivals := trials[0].value(metrics.WorkDelay), trials[1].value(metrics.WorkDelay)
	hasLowerMean := result == Uncertain && own < rivals && ranking.FarApart(own, rivals)
	if isIrreversible(changes) && !isIrreversible(others) {
		return result == Wins && trials[0].shown(false).OutweighsRisk(trials[1].shown(false)), nil
	}
	return result == Wins || hasLowerMean, nil
}

func isIrreversible(changes []choice) bool {
	return slices.ContainsFunc(changes, choice.isIrreversible)
}

// sharedStart returns the number of changes with which two lists begin alike.
func sharedStart(a, b []choice) (n int) {
	for n < min(len(a), len(b)) && a[n].name == b[n].name {
		n++
	}
	return n
}

// replaceChanges makes some changes the advice. The first kept ones were advised already.
func (a *Answer) replaceChanges(today *trial, changes []choice, kept int) {
	earlier := a.Changes
	a.Changes, a.edits = []Advice{}, nil
	a.record(today, changes, false)
	for i := range kept {
		a.Changes[i].Confirmed = earlier[i].Confirmed
	}
	a.Verdict = Change
	if kept < len(changes) {
		a.FromSteps = namesOf(changes[kept:])
	}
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

// stepNotes says which changes rest on the whole log alone, and why the advice lacks a step that helps the whole log.
func (a *Answer) stepNotes() (notes notice.List) {
	if a.FromSteps != nil && a.Quiet == "" {
		notes.Add(notice.Warning(notice.ShortLog, "Only the whole log shows the gain of %s, so no later jobs have confirmed it.", text.List(a.FromSteps)))
	}
	if a.refuted != nil {
		notes.Add(notice.Doubt(refutedStep, "%s", a.refuted.sentence()))
	}
	return notes
}
