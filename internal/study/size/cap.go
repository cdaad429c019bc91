package size

import (
	"context"

	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/record"
)

// capDelays returns nil unless the cluster that the answer names has maxTime. The error is that of a run.
func (s *search) capDelays(ctx context.Context) (*record.CapDelays, error) {
	named := &builtValue{q: s.q, position: s.namedPosition()}
	own, err := s.underPolicy(named.load())
	if err != nil {
		return nil, err
	}
	return record.CapDelaysOf(ctx, own)
}

// namedPosition returns that of today's cluster if it suffices, else that of the first value which does, else the last that was tried.
func (s *search) namedPosition() int {
	switch today := s.q.todaysPosition(); {
	case today >= 0 && s.points[today] != nil && s.points[today].suffices():
		return today
	case s.sufficient != decide.None:
		return s.sufficient
	}
	return s.before(len(s.points))
}
