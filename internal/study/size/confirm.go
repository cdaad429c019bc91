package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// This file tells which points get the later replays. A search tries each size once, but a quantile of the waits can change by
// hours if the submissions move by seconds, and the first size that meets a target is often a lucky one. With copied jobs,
// each replay also has other copies, so a miss in the first replay can be bad luck too.

// replayState is what all searches of one policy share about their replays.
type replayState struct {
	logged     *loggedReplays // nil unless replayRecord has made them
	overturned bool           // the later replays have changed a verdict of the search
}

// confirm replays a point of the search if its first replay suffices, or if it has today's size.
func (s *search) confirm(p *Point) error {
	sufficed := p.suffices()
	if !sufficed && !p.Seeds[0].hasTodaysSize {
		return nil
	}
	err := p.replay(s.ctx)
	if p.suffices() != sufficed {
		s.replays.overturned = true
	}
	return err
}

// replayUnlucky replays a point whose first draw of copied jobs misses the targets, if the mean of all draws could still meet them.
// It could not if the first draw alone has more than the sum that all draws may have.
func (s *search) replayUnlucky(p *Point) error {
	draws := float64(p.Seeds[0].draws)
	missesOnlyTargets := p.Verdict >= decide.Misses && !p.suffices()
	if draws == 0 || !missesOnlyTargets || s.q.onlyDescribes {
		return nil
	}
	isHopeless := func(t Target) bool { return t.BoundsTime() && !t.allows(p.Range(t.Metric).High/draws) }
	if slices.ContainsFunc(s.q.Targets, isHopeless) {
		return nil
	}
	return p.replay(s.ctx)
}

// variant is single for other jobs or settings than the answer has. If replays have moved the answer, or if the variant has copied
// jobs, it gets the replays too. Otherwise it would get the credit for the luck of one replay.
func (s *search) variant(nodes int, build func() (*scenario.Scenario, error)) (*Point, error) {
	p, err := s.single(nodes, build)
	if err != nil || !s.replays.overturned && p.Seeds[0].draws == 0 {
		return p, err
	}
	if mayMeet := p.suffices() || p.Seeds[0].hasTodaysSize; mayMeet {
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

// isConfirmedAt reports whether a position meets the targets with all its seeds and replays.
func (s *search) isConfirmedAt(at int) (bool, error) {
	sparesSeeds := s.q.screensWithOneSeed() && at != s.q.todaysPosition()
	if sparesSeeds && s.points[at] == nil {
		if err := s.trySeeds(at); err != nil {
			return false, err
		}
	}
	if err := s.visit(at); err != nil {
		return false, err
	}
	err := s.confirm(s.points[at])
	return s.points[at].Met, err
}

// confirmCheapest replays the candidates that an answer names, and reports whether all of them still count.
func (h *chooser) confirmCheapest() (bool, error) {
	named := []*candidate{h.cheapest(renting(false)), h.cheapest(renting(true))}
	for _, offer := range h.q.catalogue.offers {
		named = append(named, h.cheapest(buysOnly(func(l Lot) bool { return l.IsOffer && l.Name == offer.Name })))
	}

	allCount := true
	for _, c := range lists.Filter(named, func(c *candidate) bool { return c != nil }) {
		if err := h.confirm(c.point); err != nil {
			return false, err
		}
		c.accepted = c.accepted && c.point.suffices()
		allCount = allCount && c.accepted
	}
	return allCount, nil
}
