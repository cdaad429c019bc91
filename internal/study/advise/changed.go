package advise

import (
	"cmp"
	"errors"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Changed returns a scenario of one policy after those of some candidates that apply to it. It returns nil if none
// does. A candidate that the search would leave out does not apply, and the search says why. The error says that
// the scenario cannot even be written with its own policy.
func Changed(s *scenario.Scenario, names ...string) (*scenario.Scenario, error) {
	steps, err := applyEach(s, names)
	if len(steps) == 0 {
		return nil, err
	}
	return steps[len(steps)-1].to.Scenario, nil
}

// settings are the candidates that only tune today's scheduler.
var settings = []string{"strategy", "backfill-window", "fair-share", "user-limits", "timeout", "longer-timeout"}

// A Setting is a scenario after one candidate.
type Setting struct {
	*scenario.Scenario
	Name   string // of the candidate
	Action string // an imperative clause
}

// Settings returns a scenario of one policy with each change that is no step and no borrowing. The error is as for Changed.
func Settings(s *scenario.Scenario) (all []Setting, err error) {
	for _, name := range settings {
		steps, err := applyEach(s, []string{name})
		if err != nil {
			return nil, err
		}
		for _, st := range steps {
			e := st.edits[len(st.edits)-1]
			all = append(all, Setting{st.to.Scenario, name, cmp.Or(e.action, Action(name, e.turnsOn))})
		}
	}
	return all, nil
}

func applyEach(s *scenario.Scenario, names []string) (steps []*step, err error) {
	q := &Question{resolve: func(overrides []file.Override) (*scenario.Scenario, *file.File, error) {
		f, err := s.Parsed().Vary(overrides...)
		if err != nil {
			return nil, nil, err
		}
		changed, err := s.WithFile(f)
		return changed, f, err
	}}
	start := &setup{Scenario: s, file: s.Parsed()}
	overrides, key, err := start.add(onlyPolicy(start.policy()))
	if err != nil {
		return nil, err
	}
	start.overrides, start.key = overrides, key

	at := start
	for _, name := range names {
		st, leftOut := q.apply(name, at)
		if st != nil && leftOut == nil {
			steps, at = append(steps, st), st.to
		}
		if _, isInvalid := errors.AsType[decode.Errors](leftOut); isInvalid {
			if _, _, err := q.resolve(overrides); err != nil {
				return nil, err
			}
		}
	}
	return steps, nil
}
