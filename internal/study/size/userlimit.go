package size

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file puts a higher limit for each user before a purchase. That limit stays on any number of nodes.

// A raisedUsers is today's nodes with a higher limit for each user.
type raisedUsers struct {
	quotagap.UserRaise
	point *Point
}

// neededUserRaise returns the smallest raise with which the nodes of a scenario suffice. If none does, it returns the usual raise,
// since lifting the limit step by step would not reach the target either. It returns nil if the nodes suffice as they are, or if a
// higher limit does not shorten the waits by itself.
func neededUserRaise(today *scenario.Scenario, judge raiseJudge) (usual *raisedUsers, err error) {
	raises := quotagap.UserRaises(today)
	if raises == nil {
		return nil, nil
	}
	unraised, err := judge(nil)
	if err != nil || unraised.suffices() {
		return nil, err
	}

	usualGPUs, previous := quotagap.UsualUserRaise(today).GPUs, unraised
	for _, raise := range raises {
		p, err := judge(raise.Pairs())
		if err != nil {
			return nil, err
		}
		helps := quotagap.RaiseHelps(unraised.firstDelays(), p.firstDelays())
		if helps && p.suffices() {
			return &raisedUsers{raise, p}, nil
		}
		if helps && raise.GPUs == usualGPUs {
			usual = &raisedUsers{raise, p}
		}
		if hasStalled := !quotagap.RaiseHelps(previous.firstDelays(), p.firstDelays()); hasStalled && raise.GPUs >= usualGPUs {
			break
		}
		previous = p
	}
	return usual, nil
}

// raiseUserLimit makes a higher limit for each user the choice if it saves nodes, and reports whether it has. asked is the question
// that buy began with, and today is its scenario on today's nodes.
func (s *search) raiseUserLimit(asked *Question, f *PolicyResult, today *scenario.Scenario) (isChosen bool, err error) {
	f.raisedUsers, err = neededUserRaise(today, func(pairs []string) (*Point, error) {
		return s.withQuotas(asked, asked.todaysNodes, append(onlyPolicy(today), pairs...))
	})
	if f.raisedUsers == nil {
		return false, err
	}

	pairs := append(onlyPolicy(today), f.raisedUsers.Pairs()...)
	raised, err := s.fewestWithRaise(asked, f, pairs)
	if raised == nil {
		return false, err
	}
	f.unraised, f.Choice = f.Choice, asked.choiceOf(raised, f.Today)
	f.Choice.UserLimit, f.Choice.raise = &f.raisedUsers.UserRaise, pairs
	return true, err
}

// raisesUserLimit reports whether the choice begins with a higher limit for each user.
func (f *PolicyResult) raisesUserLimit() bool { return f.Choice != nil && f.Choice.UserLimit != nil }

// userLimitNotes says what a higher limit for each user gives, if that helps and the choice lacks it.
func (f *PolicyResult) userLimitNotes(q *Question) notice.List {
	if f.raisedUsers == nil || f.raisesUserLimit() || !q.Targets[0].BoundsTime() {
		return nil
	}
	first := q.Targets[0]
	change := answer.Change{Before: f.Today.point.quoted(first), After: f.raisedUsers.point.quoted(first)}
	return notice.List{notice.Doubt(record.AtUserLimit, "Before you buy nodes, %s, because more nodes do not lift that limit. On today's nodes, the %s then %s.",
		f.raisedUsers.Action(), metrics.Title(first.Metric), change)}
}
