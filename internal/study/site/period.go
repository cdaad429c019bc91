package site

import (
	"errors"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file lets the whole log settle the site of a period, since a few days often fail to show the quotas.

const periodField = "workload.period"

func setsPeriod(change file.Override) bool {
	return strings.HasPrefix(change.Path.String(), periodField)
}

// withoutPeriod returns the options for the whole log, and the edit that gives a file of that site its period. The edit is nil if
// nothing sets one.
func (o Options) withoutPeriod() (Options, func(*file.File) (*file.File, error), error) {
	var stated file.Period
	isSet := false
	ofPeriod, others := o.Changes.Split(func(change file.Override) bool {
		if !setsPeriod(change) {
			return false
		}
		isSet = isSet || change.Value.Origin != "--trace" // which only drops a period
		return true
	})
	if o.Scenario != nil && o.Scenario.IsOpen() && o.Scenario.Workload.Period.IsStated() {
		stated = o.Scenario.Workload.Period
	} else if !isSet {
		return o, nil, nil
	}

	o.Changes = others
	if stated.IsStated() {
		whole, err := record.With(o.Scenario, periodField, "null")
		if err != nil {
			return o, nil, err
		}
		o.Scenario = whole
	}

	ofPeriod.AreWhatIfs = false
	return o, func(f *file.File) (_ *file.File, err error) {
		if f.Workload.Trace == nil {
			return nil, errors.New("--from, --to and workload.period select jobs of a log: expected a scenario with workload.trace")
		}
		if stated.IsStated() {
			f, err = record.With(f, stated.Pairs()...)
		}
		if isSet && err == nil {
			f, err = record.WithoutMatch(f)
		}
		if err != nil {
			return nil, err
		}
		return ofPeriod.Apply(f)
	}, nil
}

// edit changes each evaluator of the site.
func (s *Site) edit(change func(*file.File) (*file.File, error)) (err error) {
	for _, e := range []**study.Evaluator{&s.Evaluator, &s.Purchase, &s.Scored} {
		if *e == nil {
			continue
		}
		whole := *e
		*e, err = whole.Edited(change)
		if err != nil {
			return err
		}
		record.RecountAddedJobs(whole, *e)
	}
	return nil
}
