package advise

import (
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A confirmation is the changes that have won on the held-out part so far, with their setup and its trial.
type confirmation struct {
	changes []choice
	at      *setup
	current *trial
}

func (c *confirmation) add(st *step, after *trial) {
	c.changes = append(c.changes, choice{step: st, before: c.current, after: after})
	c.at, c.current = st.to, after
}

// confirm keeps each chosen change that wins on the held-out part too, on top of those kept before it.
// The runners-up of a change that fails come last, since they won on the first part as well.
func (s *search) confirm(today *setup, heldOut *trial, chosen []choice) ([]choice, error) {
	names := namesOf(chosen)
	c := &confirmation{at: today, current: heldOut}
	var failed []string // chosen changes that have not been tried on top of a later one
	for i := 0; i < len(names); i++ {
		st, err := s.apply(names[i], c.at)
		if reason, isRefused := errors.AsType[refusal](err); isRefused {
			s.answer.addUntried(names[i], string(reason))
		} else if err != nil && !errors.Is(err, errForbidden) {
			return nil, err
		}
		if st == nil { // it is in place, or rests on a change that was not confirmed
			continue
		}

		if s.answer.hasLost(st.name, c.changes) {
			if i < len(chosen) {
				c, err = s.confirmTogether(c, heldOut, chosen[:i+1])
			}
			if err != nil {
				return nil, err
			}
			continue
		}

		wins, err := s.confirmStep(c, st)
		switch {
		case wins:
			err = s.confirmAgain(c, failed)
			failed = nil
		case i < len(chosen):
			listed := func(name string) bool { return slices.Contains(names, name) }
			names = append(names, slices.DeleteFunc(slices.Clone(chosen[i].runnersUp), listed)...)
			failed = append(failed, st.name)
		}
		if err != nil {
			return nil, err
		}
	}
	err := s.addGangAdmission(c)
	return c.changes, err
}

// confirmStep adds a step to a confirmation if the budget has its replays and it wins. It reports whether it did.
func (s *search) confirmStep(c *confirmation, st *step) (bool, error) {
	if !s.canAfford(1, st.name) {
		return false, nil
	}
	after, err := s.measureHeldOut(st.to)
	if err != nil || s.answer.addTried(Confirming, st, c.changes, after, c.current) != Wins {
		return false, err
	}
	c.add(st, after)
	return true, nil
}

// confirmAgain tries changes that failed before the last confirmed one on top of it. Partial gangs can hide the gain
// of packing until gangs are admitted whole, and topology, which cannot be undone, would then be credited with it.
func (s *search) confirmAgain(c *confirmation, names []string) error {
	for _, name := range names {
		st, _ := s.apply(name, c.at) // the answer has the first trial, which needs no second reason
		if st == nil || s.answer.hasLost(name, c.changes) {
			continue
		}
		if _, err := s.confirmStep(c, st); err != nil {
			return err
		}
	}
	return nil
}

func namesOf(choices []choice) []string {
	return lists.Map(choices, func(c choice) string { return c.name })
}

// canAfford reports whether the budget has the replays of some setups, and else notes that a candidate is untried.
func (s *search) canAfford(setups int, name string) bool {
	if s.answer.Runs+setups*replays > s.Runs {
		s.answer.addUntried(name, overBudget)
		return false
	}
	return true
}

func (a *Answer) hasLost(name string, earlier []choice) bool { return a.lossOf(name, earlier) != nil }

// confirmTogether serves a change that won only on top of one that was not confirmed by itself. It returns the
// confirmation of all chosen changes if they win as one, and otherwise c.
func (s *search) confirmTogether(c *confirmation, heldOut *trial, chosen []choice) (*confirmation, error) {
	last := chosen[len(chosen)-1]
	if !s.canAfford(len(chosen), last.name) {
		return c, nil
	}
	all, err := s.measureChain(s.heldOut, heldOut, chosen)
	if err != nil {
		return nil, err
	}
	if s.answer.addTried(Confirming, last.step, chosen[:len(chosen)-1], all.current, c.current) != Wins {
		return c, nil
	}
	return all, nil
}

// measureChain measures the setup after each of some changes. today is the trial of the setup before them.
func (s *search) measureChain(on part, today *trial, changes []choice) (*confirmation, error) {
	trials, err := s.measure(on, lists.Map(changes, func(c choice) *setup { return c.to })...)
	if err != nil {
		return nil, err
	}
	chain := &confirmation{current: today}
	for i, c := range changes {
		chain.add(c.step, trials[i])
	}
	return chain, nil
}

// addGangAdmission adds gang admission to the confirmed changes if gangs still block each other and it wins. The
// choice saw one replay of the first part, in which they may not have collided.
func (s *search) addGangAdmission(c *confirmation) error {
	const name = "gang-admission"
	if !c.current.needsOperator() || s.answer.Runs+replays > s.Runs || s.answer.hasLost(name, c.changes) {
		return nil
	}
	st, _ := s.apply(name, c.at) // without a step, the answer says that gangs block each other
	if st == nil {
		return nil
	}
	after, err := s.measureHeldOut(st.to)
	if err != nil || after.against(c.current) != Wins {
		return err
	}
	s.answer.addTried(Confirming, st, c.changes, after, c.current)
	c.add(st, after)
	return nil
}

// isQuietBeside reports whether a part of the log has under a tenth of the other's delay. It can then neither
// find nor refute a change that helps the other.
func (t *trial) isQuietBeside(other *trial) bool {
	const share = 0.1
	delay := func(t *trial) float64 { return max(t.value(metrics.WorkDelay), t.value(metrics.JobDelay)) }
	return other.hasDelay() && t.value(metrics.UndoneJobs) == 0 && delay(t) < share*delay(other)
}

// adviseUnconfirmed makes some changes the advice if they win in replays of the whole log, as in a comparison.
// It returns those that it advises.
func (s *search) adviseUnconfirmed(today *setup, changes []choice) ([]choice, error) {
	if len(changes) == 0 || !s.canAfford(len(changes)+1, changes[len(changes)-1].name) {
		return nil, nil
	}
	before, err := s.measure(s.answer.wholeReplayed, today)
	if err != nil {
		return nil, err
	}
	chain, err := s.measureChain(s.answer.wholeReplayed, before[0], changes)
	if err != nil {
		return nil, err
	}

	// One replay chose the changes, so the last ones may have won by chance.
	wins := func(c choice) bool { return s.answer.resultOf(c.step, c.after, c.before) == Wins }
	kept := chain.changes
	for len(kept) > 0 && !wins(kept[len(kept)-1]) {
		kept = kept[:len(kept)-1]
	}
	if len(kept) == 0 || kept[len(kept)-1].after.against(before[0]).Harms() {
		return nil, nil
	}
	s.answer.record(before[0], kept, false)
	return kept, nil
}
