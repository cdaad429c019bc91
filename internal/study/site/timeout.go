package site

import (
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// LimitRequeues applies Scenario.LimitOfRequeues, for the policies that choose leaves.
//
// It is no step of Settle, because a sweep may vary the timeout, and the limit would keep the log from showing its quotas.
func (s *Site) LimitRequeues(choose func(*scenario.Scenario) error) (err error) {
	s.Evaluator, err = withLimitedRequeues(s.Evaluator, choose)
	if err == nil && s.Purchase != nil {
		s.Purchase, err = withLimitedRequeues(s.Purchase, choose)
	}
	return err
}

func withLimitedRequeues(e *study.Evaluator, choose func(*scenario.Scenario) error) (*study.Evaluator, error) {
	return e.Edited(func(f *file.File) (*file.File, error) {
		if f.WaitForPodsReady == nil {
			return f, nil
		}
		s, _, invalid := e.ResolveFrom(f, nil) // its user reports the error
		if invalid != nil || choose(s) != nil {
			return f, nil
		}
		if limit := s.LimitOfRequeues(); limit != nil {
			return f.With(limit...)
		}
		return f, nil
	})
}
