package size

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file keeps the error of a replay that waits too long from counting as the gain of another scheduler, or of other settings.

// A Reschedule gives a scenario another scheduler or other settings, under one policy.
type Reschedule func(*scenario.Scenario) (*scenario.Scenario, error)

// discountOwnScheduler applies discount if the search has advised changes, or another policy than that of the record.
func (s *search) discountOwnScheduler(recorded string) error {
	mayBeInPlace := s.label != recorded
	if len(s.q.changes) > 0 {
		mayBeInPlace = record.MayBeInPlace(s.q.changes)
	}
	if !mayBeInPlace {
		return nil
	}
	return s.discount(func(logged *scenario.Scenario) (*scenario.Scenario, error) { return s.underPolicy(logged, nil) })
}

// discount replaces the record by that for the scheduler which a function gives the recorded cluster.
func (s *search) discount(reschedule Reschedule) error {
	if !s.record.OverstatesSomeWait() {
		return nil
	}

	// A scheduler gets the least credit if it cannot run on the recorded cluster: a what-if or an axis may be all that has it.
	changed, invalid := reschedule(s.logged)
	if s.q.evaluator.WhatIf != nil || invalid != nil {
		s.record = s.record.AfterChanges(nil, nil)
		return nil
	}

	first, err := s.record.WaitsOn(s.ctx, changed)
	if err != nil {
		return err
	}
	later, err := s.laterOfLog(changed)
	if err != nil {
		return err
	}
	s.record = s.record.AfterChanges(first, overReplays(append([]metrics.Values{first}, later...), mean))
	return nil
}

// Rescheduled returns the estimator for scenarios with another scheduler than that of e, or with changes that record.MayBeInPlace.
func (e *Estimator) Rescheduled(reschedule Reschedule) (*Estimator, error) {
	other := *e
	other.search = e.search.over(nil, nil)
	other.search.replays = new(*e.search.replays)
	return &other, other.search.discount(reschedule)
}
