package advise

import (
	"errors"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Changed returns a scenario of one policy after those of some candidates that apply to it. It returns nil if none
// does. A candidate that the search would leave out does not apply, and the search says why. The error says that
// the scenario cannot even be written with its own policy.
func Changed(s *scenario.Scenario, names ...string) (*scenario.Scenario, error) {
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
			at = st.to
		}
		if _, isInvalid := errors.AsType[decode.Errors](leftOut); isInvalid {
			if _, _, err := q.resolve(overrides); err != nil {
				return nil, err
			}
		}
	}
	if at == start {
		return nil, nil
	}
	return at.Scenario, nil
}
