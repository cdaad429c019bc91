package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
)

// Resolve gives the cells the metrics among names that the index does not hold, such as those of a
// tenant. It fails if no cell has one of them.
func (s *Sweep) Resolve(names ...string) error {
	isKnown := func(name string) bool {
		return !metrics.OnDemand(name) || slices.ContainsFunc(s.Cells, func(c Cell) bool { return c.Metrics.Has(name) })
	}
	names = slices.DeleteFunc(slices.Clone(names), isKnown)
	if len(names) == 0 {
		return nil
	}
	s.reviewed = nil                               // it lacks those metrics
	outlines := make([]*metrics.Run, len(s.Cells)) // without metrics: enough to say why one is absent
	for i := range s.Cells {
		stored, err := rundir.Open(s.Cells[i].Dir)
		if err != nil {
			return err
		}
		run := &stored.Summary.Run
		run.Metrics = s.Cells[i].Metrics
		_ = metrics.Resolve(names, run) // another cell may have what this one lacks
		s.Cells[i].Metrics = slices.Clone(run.Metrics)
		for g := range run.Groups {
			run.Groups[g].Metrics = nil
		}
		outlines[i] = &metrics.Run{Groups: run.Groups, WaitingTime: run.WaitingTime}
	}
	return metrics.Resolve(slices.DeleteFunc(names, isKnown), outlines...)
}

// studyNamesMetrics is MetricIsNamed as it was when the sweep ran, before any Show.
func (s *Sweep) studyNamesMetrics() bool { return s.MetricIsNamed() && !s.onlyFlagNamesMetrics }

// Show replaces the study's metrics by some that --metric names, if there are any. It fails for an unknown one.
func (s *Sweep) Show(words []string) error {
	names, err := study.ChooseMetrics(words)
	if err != nil || len(names) == 0 {
		return err
	}
	s.onlyFlagNamesMetrics = !s.studyNamesMetrics()
	s.Shown, s.reviewed = names, nil
	return s.Resolve(names...)
}

// WithoutNamedMetrics returns a copy that shows the default ones.
func (s *Sweep) WithoutNamedMetrics() *Sweep {
	plain := *s
	plain.Shown, plain.reviewed = nil, nil
	return &plain
}
