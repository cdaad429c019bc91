package slurmcore

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/policies/internal/scopes"
	"github.com/gangplan/gangplan/sim"
)

// QuotaScopes tells the engine when Quotas may allow a job that it has refused. That takes a release in the job's
// cohort tree, another quota, or other nodes in service. A scope is the root of such a tree.
type QuotaScopes struct {
	view           sim.View
	changes        scopes.Changes
	serviceVersion int64
}

// NewQuotaScopes returns the scopes of a run.
func NewQuotaScopes(v sim.View) QuotaScopes {
	return QuotaScopes{view: v, serviceVersion: hardware.InService(v).Version()}
}

// Watch returns the scope of a queue, whose next change Changed will report.
func (s *QuotaScopes) Watch(queue int32) int32 {
	return s.changes.Watch(s.view.Quota().Root(queue))
}

// Notice must see every signal that the scheduler gets.
func (s *QuotaScopes) Notice(batch []sim.Signal) {
	for i := range batch {
		switch signal := &batch[i]; signal.Kind {
		case sim.QuotaFreed, sim.QuotaReclaimed, sim.QuotaChanged:
			s.changes.Note(s.view.Quota().Root(signal.Place))
		}
	}
}

// Changed returns the watched scopes that have changed. Quotas reads the engine's own usage, so the signals count that a
// busy scheduler has yet to get.
func (s *QuotaScopes) Changed(undelivered []sim.Signal) []int32 {
	s.Notice(undelivered)
	if version := hardware.InService(s.view).Version(); version != s.serviceVersion {
		s.serviceVersion = version
		s.changes.NoteAll()
	}
	return s.changes.Take()
}
