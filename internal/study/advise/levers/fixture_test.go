package levers

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// siteOf returns the evaluator of a scenario with some fields.
func siteOf(fields string) *study.Evaluator {
	return &study.Evaluator{Base: must(file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+fields)))}
}

// setupsOf returns today's setup under each policy of a site.
func setupsOf(t *testing.T, site *study.Evaluator) (setups []*Setup) {
	t.Helper()
	given, _, err := site.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	for i := range given.Policies {
		setups = append(setups, must(new(Setup).With(site.Resolve, OnlyPolicy(&given.Policies[i]))))
	}
	return setups
}

// apply makes a candidate on a setup, after those that it needs. It returns the candidate's own edit and the changed setup, or
// nil if the candidate does not apply.
func apply(t *testing.T, site *study.Evaluator, name string, s *Setup) (own *Edit, changed *Setup) {
	t.Helper()
	c := LookUp(name, s.Policy().Root())
	if c == nil {
		return nil, nil
	}
	for _, part := range append(slices.Clone(c.Needs), name) {
		own = LookUp(part, s.Policy().Root()).Edit(s)
		if own == nil {
			continue
		}
		if own.Refusal != "" {
			t.Fatalf("%s of %s: %v", part, s.Policy().Name, own.Refusal)
		}
		s = must(s.With(site.Resolve, own.Sets))
	}
	if own == nil {
		return nil, nil
	}
	return own, s
}
