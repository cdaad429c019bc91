package advise

import (
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Changed returns a scenario of one policy after those of some candidates that apply to it. It returns nil if none
// does. A candidate that the search would leave out does not apply, and the search says why.
func Changed(s *scenario.Scenario, names ...string) *scenario.Scenario {
	q := &Question{resolve: func(overrides []file.Override) (*scenario.Scenario, *file.File, error) {
		f, err := s.Parsed().Vary(overrides...)
		if err != nil {
			return nil, nil, err
		}
		changed, err := s.WithFile(f)
		return changed, f, err
	}}
	start := &setup{Scenario: s, file: s.Parsed()}
	overrides, key, invalid := start.add(onlyPolicy(start.policy()))
	if invalid != nil {
		return nil
	}
	start.overrides, start.key = overrides, key

	at := start
	for _, name := range names {
		st, leftOut := q.apply(name, at)
		if st != nil && leftOut == nil {
			at = st.to
		}
	}
	if at == start {
		return nil
	}
	return at.Scenario
}
