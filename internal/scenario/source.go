package scenario

import (
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

// Text returns the scenario after all overrides as YAML, without its policies and seed. The text
// does not depend on the formatting of the original.
func (s *Scenario) Text() ([]byte, error) {
	f := *s.file
	f.Policies, f.Seed = nil, nil
	return f.Text()
}

// Open opens one of the Inputs again.
func (s *Scenario) Open(name string) (io.ReadCloser, error) {
	_, r, err := s.open(name)
	return r, err
}

// ResolveWith is like Resolve, but open opens the files that the scenario names.
func ResolveWith(f *file.File, open func(name string) (io.ReadCloser, error)) (*Scenario, error) {
	return resolve(f, func(name string) (string, io.ReadCloser, error) {
		r, err := open(name)
		return name, r, err
	}, nil)
}

// StoredChoice returns the policy of a stored run, whose parameters include the defaults.
func StoredChoice(label, name string, params map[string]string) (PolicyChoice, error) {
	d, ok := policies.Lookup(name)
	if !ok {
		return PolicyChoice{}, fmt.Errorf("this build of gangplan has no policy %q", name)
	}
	for _, key := range slices.Sorted(maps.Keys(params)) {
		if err := d.Check(key, params[key]); err != nil && params[key] != d.Complete(nil)[key] {
			return PolicyChoice{}, err
		}
	}
	return PolicyChoice{Label: label, Name: name, Params: params, Declaration: d}, nil
}

// SetPolicies replaces the policies, and the warnings about them.
func (s *Scenario) SetPolicies(chosen []PolicyChoice) {
	s.Policies = s.defaults.packed(chosen)
	s.Warnings = s.Warnings.Without(notice.PolicyIgnoresSettings, notice.PolicyAssumes)
	s.Warnings.Add(s.policyNotes()...)
}

// SetReplays replaces the number of replays, also in Text.
func (s *Scenario) SetReplays(n int) {
	file := *s.file
	file.Replays = n
	s.file, s.Replays = &file, n
}
