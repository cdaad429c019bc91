package size

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file puts a higher limit for each user before a purchase. That limit stays on any number of nodes.

// A raisedUsers is a cluster with a higher limit for each user.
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
	if err != nil {
		return false, err
	}

	var chosen *raisedUsers
	if f.raisedUsers != nil {
		chosen = &raisedUsers{UserRaise: f.raisedUsers.UserRaise}
		chosen.point, err = s.fewestWithRaise(asked, f, append(onlyPolicy(today), chosen.Pairs()...), true)
	}
	if err == nil && f.Choice == nil && (chosen == nil || chosen.point == nil) {
		chosen, err = s.raiseWithNodes(asked, today)
	}
	if err != nil || chosen == nil || chosen.point == nil {
		return false, err
	}
	f.unraised, f.Choice = f.Choice, asked.choiceOf(chosen.point, f.Today)
	f.Choice.UserLimit, f.Choice.raise = &chosen.UserRaise, append(onlyPolicy(today), chosen.Pairs()...)
	return true, nil
}

// raiseWithNodes serves a target that neither nodes nor a raise meet alone. On a full cluster, a raise may help only after the
// purchase. It returns the fewest nodes that suffice with the usual raise or, if none do, with the next one. The result may be nil.
func (s *search) raiseWithNodes(q *Question, today *scenario.Scenario) (*raisedUsers, error) {
	usual, mostToBuy := quotagap.UsualUserRaise(today), s.largestPurchase()-q.todaysNodes
	if usual == nil || mostToBuy < 1 || len(q.kinds) > 1 {
		return nil, nil
	}
	for _, raise := range lists.Filter(quotagap.UserRaises(today), func(r quotagap.UserRaise) bool { return r.GPUs >= usual.GPUs }) {
		least, err := decide.LeastOf(1, []int{mostToBuy}, func(toBuy int) (*Point, error) {
			p, err := s.withQuotas(q, q.todaysNodes+toBuy, append(onlyPolicy(today), raise.Pairs()...))
			if err != nil || !p.Met {
				return nil, err
			}
			return p, nil
		})
		if err != nil || least != nil {
			return &raisedUsers{raise, least}, err
		}
	}
	return nil, nil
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
