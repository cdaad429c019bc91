package size

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// This file tells which points get the later replays. A search tries each size once, but a quantile of the waits can change by
// hours if the submissions move by seconds, and the first size that meets a target is often a lucky one.

// replayState is what all searches of one policy share about their replays.
type replayState struct {
	logged     *loggedReplays // nil unless replayRecord has made them
	overturned bool           // the later replays have changed a verdict of the search
}

// confirm replays a point of the search if its first replay meets a condition, or if it has today's size.
func (s *search) confirm(p *Point, has func(*Point) bool) error {
	had := has(p)
	if !had && !p.Seeds[0].hasTodaysSize {
		return nil
	}
	err := p.replay(s.ctx)
	if has(p) != had {
		s.replays.overturned = true
	}
	return err
}

// variant is single for other jobs or settings than the answer has. If replays have moved the answer, the variant gets them too.
// Otherwise it would get the credit for the luck of one replay.
func (s *search) variant(nodes int, build func() (*scenario.Scenario, error)) (*Point, error) {
	p, err := s.single(nodes, build)
	if err != nil || !s.replays.overturned {
		return p, err
	}
	if mayMeet := p.Met || p.suffices() || p.Seeds[0].hasTodaysSize; mayMeet {
		err = p.replay(s.ctx)
	}
	return p, err
}

// replayShown replays a point that a table shows beside the answer, if the log is so small that a sweep would.
func (s *search) replayShown(p *Point) error {
	if !p.lacksReplays() || study.ForCells.Replays(s.q.given.Config.NumJobs()) == 1 {
		return nil
	}
	return p.replay(s.ctx)
}

// confirmToday settles the verdict on today's size before a search goes up or down from it.
func (s *search) confirmToday() error {
	today := s.q.todaysPosition()
	if today < 0 || !s.q.hasLog {
		return nil
	}
	_, err := s.holdsAt(today, (*Point).suffices)
	return err
}

// holdsAt evaluates and confirms a position.
func (s *search) holdsAt(at int, has func(*Point) bool) (bool, error) {
	if err := s.visit(at); err != nil {
		return false, err
	}
	err := s.confirm(s.points[at], has)
	return has(s.points[at]), err
}

// confirmFrom takes the first position that meets a condition in one replay, which may be -1. It returns the first from there on
// that meets it in all, or -1.
func (s *search) confirmFrom(at int, has func(*Point) bool) (int, error) {
	if at < 0 {
		return -1, nil
	}
	holds := func(at int) (bool, error) { return s.holdsAt(at, has) }

	found, err := s.climbFrom(at, holds)
	if err != nil || found <= at {
		return found, err
	}
	return leastThat(holds, s.before(found), found) // the steps of a large cluster skip sizes
}

// confirmSimulated confirms the answer without a correction or, if the user asks for all values, each that meets the targets.
func (s *search) confirmSimulated() error {
	at := s.first()
	if isUnused := at < 0 || s.q.OnlyPurchase && s.points[at].Corrected != nil; isUnused {
		return nil
	}
	if _, err := s.confirmFrom(at, isMet); err != nil || !s.q.All {
		return err
	}
	for at := range s.points {
		if _, err := s.holdsAt(at, isMet); err != nil {
			return err
		}
	}
	return nil
}

// confirmCheapest replays the candidates that an answer names, and reports whether all of them still count.
func (h *chooser) confirmCheapest() (bool, error) {
	named := []*candidate{h.cheapest(renting(false)), h.cheapest(renting(true))}
	for _, offer := range h.q.catalogue.offers {
		named = append(named, h.cheapest(buysOnly(func(l Lot) bool { return l.IsOffer && l.Name == offer.Name })))
	}

	allCount := true
	for _, c := range lists.Filter(named, func(c *candidate) bool { return c != nil }) {
		if err := h.confirm(c.point, h.accepts); err != nil {
			return false, err
		}
		c.accepted = c.accepted && c.point.suffices()
		allCount = allCount && c.accepted
	}
	return allCount, nil
}
