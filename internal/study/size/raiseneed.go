package size

import (
	"context"
	"math"
	"strconv"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A team may have only a small share of a large cluster. This file finds how far its quotas have to rise for the targets, for plan,
// size and sweep alike.

// raiseSteps is the number of steps in which a search doubles the quotas.
const raiseSteps = 8

// A raiseJudge evaluates today's nodes with the changes of record.Sets.
type raiseJudge func(pairs []string) (*Point, error)

// neededRaise returns the least factor of the quotas of a scenario with which its nodes suffice. If none does, it returns the least
// from which the jobs use no more. It returns 0 if the usual raise stays: that needs no target, or the nodes suffice without it.
func neededRaise(today *scenario.Scenario, judge raiseJudge) (float64, error) {
	gap := quotagap.Of(today)
	if !gap.FollowsTarget() {
		return 0, nil
	}
	unraised, err := judge(nil)
	if err != nil || unraised.suffices() {
		return 0, err
	}

	factorAt := func(step int) float64 { return 1 + float64(step)/raiseSteps }
	points := map[int]*Point{}
	pointAt := func(step int) (p *Point, err error) {
		if points[step] == nil {
			points[step], err = judge(quotagap.UpTo(today, factorAt(step)).Pairs())
		}
		return points[step], err
	}
	last := int(math.Ceil((gap.WidestFactor - 1) * raiseSteps))
	widest, err := pointAt(last)
	if err != nil {
		return 0, err
	}

	// A raise that is too small to help by itself would not be advised at all.
	isEnough := func(step int) (bool, error) {
		p, err := pointAt(step)
		if err != nil {
			return false, err
		}
		meets := widest.suffices() && p.suffices() && quotagap.RaiseHelps(unraised.firstDelays(), p.firstDelays())
		return meets || p.firstDelays() == widest.firstDelays(), nil
	}
	var probes []int
	for step := raiseSteps / 2; step < last; step *= 2 {
		probes = append(probes, step)
	}
	step, err := decide.Least(1, append(probes, last), isEnough)
	return factorAt(step), err
}

// onlyPolicy returns the pairs that leave a scenario its first policy, to which those of a raise refer.
func onlyPolicy(s *scenario.Scenario) []string {
	return []string{"policies", file.Block([]file.Policy{s.Policies[0].Entry()}), "today", "null"}
}

// RaiseForTargets returns the pairs for record.Sets that make a raise of the quotas, and one of the limit for each user, go as far as
// some targets need, under one policy of an evaluator's scenario. They are nil if the usual raises stay. seeds are as in Estimator.Of.
func RaiseForTargets(ctx context.Context, e *study.Evaluator, label string, terms Terms, seeds []uint64) (pairs []string, err error) {
	today, _, err := e.Resolve(nil)
	if err != nil {
		return nil, err
	}
	today = new(*today)
	if err := today.Select([]string{label}); err != nil || !quotagap.Of(today).FollowsTarget() && quotagap.UserRaises(today) == nil {
		return nil, err
	}

	by, err := NewEstimator(ctx, e, label, terms)
	if err != nil || by.search.q.doubts != nil { // such a load is worth no search
		return nil, err
	}
	judge := func(pairs []string) (*Point, error) {
		overrides, err := record.Sets(append(onlyPolicy(today), pairs...)...)
		if err != nil {
			return nil, err
		}
		raised, err := by.Resolve(overrides)
		if err != nil {
			return nil, err
		}
		s, err := by.judge(ctx, raised, seeds)
		if err != nil {
			return nil, err
		}
		return s.points[0], nil
	}

	factor, err := neededRaise(today, judge)
	if err != nil {
		return nil, err
	}
	if factor != 0 {
		pairs = []string{file.RaiseQuotasPath, strconv.FormatFloat(factor, 'f', -1, 64)}
	}
	users, err := neededUserRaise(today, judge)
	if err != nil {
		return nil, err
	}
	if users != nil {
		pairs = append(pairs, file.RaiseUserLimitPath, users.Value())
	}
	return pairs, nil
}
