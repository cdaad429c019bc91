package advise

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// kube-scheduler has two ways to admit whole gangs: Kueue, and Kubernetes' own gang policy. The search tries only Kueue, because the
// other is in alpha or beta, and a managed control plane may not allow it. This file then sets native gangs beside the result.

// withNativeGangs returns the setup that has native gangs in place of Kueue, and those of some levers that need no Kueue. It returns
// nil if the site does not run kube-scheduler alone, if its gangs are native already, or if they are forbidden.
func (s *search) withNativeGangs(ctx context.Context, beside []string) (*option, error) {
	if s.today.Today().Policy != s.today.Policy().Label {
		return nil, nil
	}
	kept := lists.Filter(beside, func(lever string) bool {
		return slices.Contains([]string{levers.Packing, metrics.QuotasChange, metrics.UserLimitsChange}, lever)
	})
	native := s.optionOf(append(kept, levers.NativeGangs))
	if !native.has(levers.NativeGangs) {
		return nil, nil
	}
	if !slices.Contains(beside, levers.GangAdmission) || !s.canAdd(native, levers.Packing) {
		return native, nil
	}

	// Kueue can do without packing, above all if its topology places the pods. That says nothing about native gangs.
	packed := s.switched(native, levers.Packing)
	without, err := s.measure(ctx, native.Scenario, s.rivalReplays)
	if err != nil {
		return nil, err
	}
	with, err := s.measure(ctx, packed.Scenario, s.rivalReplays)
	if err != nil {
		return nil, err
	}
	if with.isRankable() && (!without.isRankable() || with.isBetter(without, s.meanScore(packed, with) < s.meanScore(native, without))) {
		return packed, nil
	}
	return native, nil
}

// preferNativeGangs returns the setup with native gangs in place of the best one, if the cluster serves them and they pay. They ask
// less of a site than Kueue, so Kueue has to be clearly better.
func (s *search) preferNativeGangs(best *option) (*option, error) {
	s.bestWithKueue = nil
	if !s.today.ServesNativeGangs() || !s.today.replayed.isRankable() {
		return best, nil
	}
	native, err := s.withNativeGangs(s.ctx, best.levers)
	if native == nil {
		return best, err
	}
	native.from = s.today
	if !s.canAfford(best, native) {
		return best, nil
	}
	if native.runs == 0 {
		s.tried = append(s.tried, native)
	}
	if err := s.replay(s.replays, native); err != nil {
		return nil, err
	}
	if native.once == nil {
		once, err := s.measure(s.ctx, native.Scenario, 1)
		if err != nil {
			return nil, err
		}
		native.once = once
	}

	// 1. Whole gangs have to pay against the same setup without them, and be safe.
	without := s.switched(native, levers.NativeGangs)
	if err := s.replay(s.replays, without); err != nil {
		return nil, err
	}
	if !s.beatsToday(native) || !s.beats(native, without) {
		return best, nil
	}
	if !best.has(levers.GangAdmission) {
		return native, nil
	}

	// 2. Kueue is clearly better if it finishes more work, has far shorter delays, or spares the jobs that native gangs starve.
	kueue, own := best.replayed, native.replayed
	isFaster := clearFactor*s.meanScore(best, kueue)/best.price() < s.meanScore(native, own)/native.price()
	endsStarvation := own.worstGroupSeconds()+metrics.SlackSeconds > margin*(kueue.worstGroupSeconds()+metrics.SlackSeconds)
	if kueue.finishesMoreThan(own) || isFaster || endsStarvation {
		return best, nil
	}
	s.bestWithKueue = best
	return native, nil
}

// addNativeGangs tells a recommendation what native gangs give, and what Kubernetes 1.38 saves them.
func (c *Choice) addNativeGangs() (err error) {
	s, r := c.search, c.Recommendation
	if r.FewerVictims, err = s.fewerVictims(c.best, c.best.replayed); err != nil {
		return err
	}
	native, err := s.withNativeGangs(s.ctx, c.best.levers)
	if native == nil {
		return err
	}

	// These runs decide nothing, so they take no budget.
	c.native = native.replayed
	if c.native == nil {
		if c.native, err = s.measure(s.ctx, native.Scenario, s.rivalReplays); err != nil {
			return err
		}
	}
	if !c.native.isRankable() {
		c.native = nil
		return nil
	}
	r.NativeGangs = &metrics.NativeGangs{Changes: native.levers, Delays: c.native.delays(), IsServed: s.today.ServesNativeGangs(),
		KindsWithoutPodGroups: s.today.KindsWithoutPodGroups(), ShortLastWaves: s.today.JobsWithShortLastWave(),
		IsAlpha: s.today.HasGangsInAlpha()}
	if c.best == native && s.bestWithKueue != nil {
		r.NativeGangs.WithKueue = new(s.bestWithKueue.replayed.delays())
	}
	if c.best != native {
		r.NativeGangs.FewerVictims, err = s.fewerVictims(native, c.native)
	}
	return err
}

// NativeRow returns the run with native gangs as a row beside some first step, or nil if the choice has none.
func (c *Choice) NativeRow(first *metrics.Step) *metrics.Run {
	if c.native == nil {
		return nil
	}
	today, row := c.search.today, c.native.run
	row.Setup = row.Setup.AsStep(metrics.NativeRow, today.Config, today.Oversubscription)
	step := row.Setup.Step
	step.Start, step.HasQuotas, step.LacksPendingJobs, step.GuessedUplinks = first.Start, first.HasQuotas, first.LacksPendingJobs, first.GuessedUplinks
	return &row
}

// fewerVictims replays a setup under Kubernetes 1.38. It returns nil unless the setup has gangs that preempt under 1.37, and
// evicts clearly more pods than that release would.
func (s *search) fewerVictims(o *option, replayed *trial) (*metrics.FewerVictims, error) {
	p, before := o.Policy(), replayed.value(metrics.Preemptions)
	hasGangs := p.Root() == "native-gang" || o.HasNativeGroups()
	if p.Params["kubernetes"] != "1.37" || before == 0 || !hasGangs {
		return nil, nil
	}
	upgraded, err := o.With(s.resolve, []levers.Setting{{Path: "policies[0].kubernetes", Value: `"1.38"`}})
	if err != nil {
		return nil, err
	}
	after, err := s.measure(s.ctx, upgraded.Scenario, s.rivalReplays)
	if err != nil || !after.isRankable() || clearFactor*after.value(metrics.Preemptions) > before {
		return nil, err
	}
	return &metrics.FewerVictims{Preemptions: before, PreemptionsAfter: after.value(metrics.Preemptions), After: after.delays()}, nil
}

// otherWayToGangs returns the setup for a required change that excludes the advised way to admit whole gangs. Otherwise it is nil.
func (a *Answer) otherWayToGangs(ctx context.Context, required string) (*option, error) {
	s, advised := a.choice.search, NamesOf(a.Changes)
	switch {
	case required == levers.NativeGangs && slices.Contains(advised, levers.GangAdmission):
		return s.withNativeGangs(ctx, advised)
	case required == levers.GangAdmission && slices.Contains(advised, levers.NativeGangs):
		kept := lists.Filter(advised, func(lever string) bool { return lever != levers.NativeGangs })
		if o := s.optionOf(append(kept, required)); o.has(required) {
			return o, nil
		}
	}
	return nil, nil
}
