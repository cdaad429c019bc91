package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file sums up the choice of a scheduler or of its settings, the choice of a network, and a what-if.

func (s *summing) ofChoice() Summary {
	before, after := s.sides()
	if after == nil || before == nil {
		return s.ofHeadline()
	}

	action, isOfSettings := s.action(), true
	keepsScheduler := !before.IsRival && before.Policy == after.Policy
	switch {
	case s.ruling.Kind == Use && after.IsBase && !after.IsRival:
		action, isOfSettings = "keep "+metrics.PolicyTitle(after.Policy), false
	case s.ruling.Kind == Use && !(keepsScheduler && s.hasOnlySettings()):
		action, isOfSettings = "use "+after.Name, false
	case s.ruling.Kind != Use && s.ruling.Kind != MakeChanges, action == "":
		return s.ofHeadline()
	}

	likeToday := lists.Find(s.review.Options, func(row *Row) bool { return row.IsLikeToday })
	switch gain := s.gain(); {
	case s.matchesPoorly() || s.Lead() == CauseLeads:
		action = "the simulation suggests that you " + action + ", but it misses the recorded waits"
	case gain == "" && after.IsBase:
		action += ", because no other scheduler is clearly better"
	case before.IsRival && likeToday != nil: // that row is not clearly behind, or it would be the base
		before = likeToday
		if after.IsLikeToday {
			action += ", which your cluster seems to run already"
		} else {
			action += ", although it is not clearly better than what your cluster seems to run"
		}
	case gain == "": // the headline has the reason
		return s.ofHeadline()
	case before.IsRival:
		action += fmt.Sprintf(". Compared with %s, that cuts %s", before.Name, gain)
	default:
		action += ", to cut " + gain
	}

	sum := Summary{Title: s.title(action), Chart: s.chart()}
	why := s.onChanges()
	if slices.Contains(s.ruling.Changes, "borrowing") {
		why = append(s.onCause(), why...)
	}
	sum.add(WhyPoint, slices.Concat([]string{s.onHangs()}, why, []string{s.onSideEffect(before, after)})...)
	if isOfSettings {
		sum.add(CostPoint, s.onSettingsCost())
	} else if !after.IsBase && !after.IsLikeToday {
		sum.add(CostPoint, "It needs no new nodes. The work of changing the scheduler is not counted here.")
	}

	var risks []Risk
	if after.Replays == 1 && s.review.Log != nil {
		risks = risksOf(GraveRisk, "", "The figures come from a single run, so a small difference can be chance.")
	}
	s.addRisks(&sum, risks...)
	sum.add(FirstPoint, s.preparations()...)
	return sum
}

// onSideEffect names the waste that the decided row at least halves. It may be "".
func (s *summing) onSideEffect(before, after *Row) string {
	for _, waste := range []struct{ key, format string }{
		{metrics.MeanIdleKey, "The GPU-hours that go unused while jobs wait fall from %s to %s."},
		{metrics.MeanRequeuesKey, "The number of times that jobs are sent back to the queue falls from %s to %s."},
	} {
		const leastAmount = 10
		from, to := before.Means.Known(waste.key), after.Means.Known(waste.key)
		if from != nil && to != nil && *from >= leastAmount && *to <= *from/2 && !s.matchesPoorly() {
			return fmt.Sprintf(waste.format, text.Number(*from, 0), text.Number(*to, 0))
		}
	}
	return ""
}

// advisesOnNetwork reports whether the headline advises another scheduler on the network that is enough, and the chart has room for it.
func (n *Networks) advisesOnNetwork() bool {
	return n.Advised != nil && n.Advised.Name == n.Enough.Name && n.Enough == n.Fastest && n.Worse != nil
}

// networkBars go from the fastest network to the first that is too slow.
func (s *summing) networkBars() (bars []Bar) {
	n := s.review.Networks
	add := func(own Network, mark string, role BarRole) {
		label := own.Name
		if own.IsToday {
			label = "Today's " + label
		}
		if own.Scheduler != "" {
			label += ", under " + own.Scheduler
		}
		bars = append(bars, Bar{Label: label + mark, Role: role, Value: own.Seconds})
	}
	switch {
	case n.advisesOnNetwork():
		add(n.Enough, "", TodayBar)
		add(*n.Advised, " (recommended)", AdvisedBar)
	case n.Enough == n.Fastest:
		add(n.Enough, "", AdvisedBar)
	default:
		add(n.Fastest, "", OptionBar)
		add(n.Enough, " (enough)", AdvisedBar)
	}
	if n.Worse != nil {
		add(*n.Worse, "", WorseBar)
	}
	if n.Softened != nil {
		add(*n.Softened, "", OptionBar)
	}
	return bars
}

func (s *summing) ofNetworks() Summary {
	n, under, verb := s.review.Networks, "", "choose"
	if n.Scheduler != "" {
		under = "under " + n.Scheduler + ", "
	}
	if n.Enough.IsToday {
		verb = "keep"
	}

	title := fmt.Sprintf("%s%s are enough, since jobs are not clearly slower than with %s", under, n.Enough.Name, n.Fastest.Name)
	switch {
	case n.Worse == nil:
	case n.advisesOnNetwork():
		const format = "%s %s, and use %s. Under %s, %s would raise the delay %s"
		title = fmt.Sprintf(format, verb, n.Enough.Name, n.Advised.Scheduler, n.Scheduler, n.Worse.Name, fromTo(n.Enough.Seconds, n.Worse.Seconds))
	case n.Enough == n.Fastest:
		title = fmt.Sprintf("%s%s %s, because %s would raise the delay %s", under, verb, n.Enough.Name, n.Worse.Name, fromTo(n.Enough.Seconds, n.Worse.Seconds))
	default:
		title = fmt.Sprintf("%s%s are enough, but %s would slow the jobs", under, n.Enough.Name, n.Worse.Name)
	}
	sum := Summary{Title: s.title(title), Chart: BarChart{Heading: headingOf(n.Metric), Metric: n.Metric, Basis: Simulated, Bars: timed(s.networkBars())}}

	why := []string{onUplinks}
	if n.Worse != nil {
		why = append(why, "Too few links slow the jobs that span racks.")
	}
	sum.add(WhyPoint, why...)
	sum.add(CostPoint, onSwitches)
	s.addNetworkRisks(&sum)

	var first []string
	switch {
	case n.Softened == nil:
	case n.Softened.Seconds <= n.Enough.Seconds:
		first = append(first, fmt.Sprintf("If you want to save on switches with %s, move to %s before you do so.", n.Worse.Name, n.Softened.Scheduler))
	default:
		first = append(first, "Choose the scheduler before the network.")
	}
	if own := n.Advised; own != nil && !n.advisesOnNetwork() {
		first = append(first, fmt.Sprintf("With %s, use %s, whose delay is %s.", own.Name, own.Scheduler, timeInWords(own.Seconds)))
	}
	sum.add(FirstPoint, first...)
	return sum
}

const (
	onUplinks  = "Uplinks are the network links between racks, and 4:1 has a quarter as many as 1:1."
	onSwitches = "Fewer uplinks need fewer switches, whose prices are not counted here."
)

// addNetworkRisks adds the guesses about the network, and says if most of the waiting has another cause.
func (s *summing) addNetworkRisks(sum *Summary) {
	var risks []Risk
	if s.review.Networks.GuessesTraffic {
		risks = risksOf(GraveRisk, notice.GuessedModels, everydayRisks[notice.GuessedModels])
	}
	if s.review.Networks.GuessesRoutes || s.Brief.Topology != nil && s.Brief.Topology.GuessesRoutes {
		risks = append(risks, risksOf(GraveRisk, StatesNetwork, "The figures assume Ethernet, and may differ on InfiniBand.")...)
	}
	if check := s.Brief.Check; check != nil && check.Waiting != nil && check.Waiting.QuotaShare > 0.5 {
		words := fmt.Sprintf("The larger problem is the teams' quotas, which caused %s of the waiting.", percent(check.Waiting.QuotaShare))
		risks = append(risks, risksOf(GraveRisk, "", words)...)
	}
	s.addRisks(sum, risks...)
}

// effectBars have both sides for the team that gains most and for the team that loses most. All jobs together stand in for a missing one.
func (s *summing) effectBars() (bars []Bar) {
	e := s.Brief.Effect
	add := func(whose string, before, after float64, direction int) {
		changed := Bar{Label: whose + ", after the change", Role: map[int]BarRole{-1: AdvisedBar, 0: OptionBar, 1: WorseBar}[direction], Value: after}
		if e.DropsWork && direction < 1 {
			changed.Label, changed.Role = changed.Label+", with work left undone", OptionBar
		}
		bars = append(bars, Bar{Label: whose + ", " + e.Before.Name, Role: TodayBar, Value: before}, changed)
	}

	// The teams' waits are not corrected, and do not say whose queue keeps growing.
	if teams := s.Brief.Teams; teams != nil && e.Jobs == "" && !e.After.IsEstimate && e.LeastWaitSeconds == nil {
		for i, outcome := range []TeamOutcome{Gains, Loses} {
			if some := teams.with(outcome); some != nil && some[0].waitShows() {
				add(capital(metrics.TeamsInWords(some[0].Team)), *some[0].Today.P95WaitSeconds, *some[0].After.P95WaitSeconds, 2*i-1)
			}
		}
	}
	if ofTeams := bars; len(bars) < mostBars && e.Before.P95WaitSeconds != nil && e.After.P95WaitSeconds != nil {
		bars = nil
		add(capital(cmp.Or(e.Jobs, "all jobs")), *e.Before.P95WaitSeconds, *cmp.Or(e.LeastWaitSeconds, e.After.P95WaitSeconds), e.Waits)
		bars = append(bars, ofTeams...)
	}
	return bars
}

// effectChart has the waits. If some work no longer fits, it has the GPUs instead, since the waits then depend on what the users give up.
func (s *summing) effectChart() BarChart {
	if shortfalls := s.Brief.Shortfalls; shortfalls != nil {
		c := BarChart{Heading: "GPUs that the jobs use, and GPUs that they would have", Basis: Simulated}
		for _, own := range shortfalls[:min(len(shortfalls), mostBars/2)] {
			whose := capital(own.Subject())
			used, left := own.gpuFigures()
			c.Bars = append(c.Bars, Bar{Label: whose + ", mean use " + s.Brief.Effect.Before.Name, Role: TodayBar, Value: own.UsedGPUs, Text: used + " GPUs"},
				Bar{Label: whose + ", available after the change", Role: WorseBar, Value: own.GPUs, Text: left + " GPUs"})
		}
		return c
	}
	if s.matchesPoorly() {
		return s.recordedChart()
	}

	c := BarChart{Heading: headingOf(p95Metric), Metric: p95Metric, Basis: Simulated, Bars: timed(s.effectBars())}
	if s.Brief.Effect.LeastWaitSeconds != nil && len(c.Bars) == 2 {
		c.Bars[1].Text = "at least " + c.Bars[1].Text
		if c.Bars[1].Role == AdvisedBar {
			c.Bars[1].Role = OptionBar
		}
	}
	return c
}

// ofEffect leaves the choice to the reader.
func (s *summing) ofEffect() Summary {
	e := s.Brief.Effect
	sum := Summary{Title: s.headline[0].Text, Chart: s.effectChart()}
	if e.IsPlain && len(Only(s.headline, Decision)) == 1 && s.headline[0].Role == Decision {
		sum.Title = s.effectTitle()
	}

	var gaining, losing []TeamChange
	if teams := s.Brief.Teams; teams != nil && teams.IsOfWhatIf {
		gaining, losing = teams.with(Gains), teams.with(Loses)
	}
	if gaining != nil {
		sum.add(GainsPoint, s.onTeams(gaining, "gains"))
	}
	if losing != nil {
		sum.add(LosesPoint, s.onTeams(losing, "loses"))
	} else if e.IsPlain && s.nobodyLoses() {
		sum.add(LosesPoint, "No team clearly loses.")
	}

	overall := Texts(slices.DeleteFunc(Only(s.headline[1:], Decision, Figures), s.hasPointOn))
	if before, after := e.Before.P95WaitSeconds, e.After.P95WaitSeconds; e.IsPlain && before != nil && after != nil {
		moves := map[int]string{-1: "falls", 0: "goes", 1: "rises"}[e.Waits] + " " + fromTo(*before, *after)
		if timeInWords(*before) == timeInWords(*after) {
			moves = "stays at " + timeInWords(*after)
		}
		overall = []string{fmt.Sprintf("The wait of %s %s.", cmp.Or(e.Jobs, "all jobs together"), moves)}
		if len(gaining) == 1 && len(losing) == 1 && e.Waits > 0 && e.Jobs == "" {
			const format = "The change pays only if the time of %s matters more to you than the time of %s."
			overall = append(overall, fmt.Sprintf(format, text.OneLine(gaining[0].Team), text.OneLine(losing[0].Team)))
		}
	}
	if e.Jobs == "" {
		sum.add(OverallPoint, overall...)
	} else {
		sum.add(WhyPoint, overall...)
	}
	s.addRisks(&sum)
	return sum
}

// nobodyLoses reports whether a what-if has measured all teams, and none of them loses or may lose.
func (s *summing) nobodyLoses() bool {
	teams := s.Brief.Teams
	isInDoubt := func(c TeamChange) bool { return c.Outcome == Loses || c.MayLose || c.IsUnknown }
	return teams != nil && teams.IsOfWhatIf && teams.Lacking == 0 && !s.matchesPoorly() && !slices.ContainsFunc(teams.Changes, isInDoubt)
}

// hasPointOn reports whether the points on the teams of a what-if say what a sentence of its headline does.
func (s *summing) hasPointOn(own Sentence) bool {
	teams := s.Brief.Teams
	if s.ruling.Kind != Effect || teams == nil || !teams.IsOfWhatIf {
		return false
	}
	strands := lists.Filter(teams.Changes, func(c TeamChange) bool { return c.MoreUndoneJobs != 0 })
	return own.Code == OnChangedTeam || own.Code == OnStrandedJobs && len(strands) == 1 && !strands[0].IsShort
}

// effectTitle says whether the waits get longer or shorter, for all jobs or for the jobs around an outage.
func (s *summing) effectTitle() string {
	e, scope := s.Brief.Effect, " overall"
	if e.Jobs != "" {
		scope = " for " + e.Jobs
	}
	ofAction, ofChange := "makes no clear difference to the waits"+scope, "the waits do not clearly change"+scope
	switch {
	case e.Waits*e.Delays < 0:
		ofAction, ofChange = "makes some waits shorter and others longer", "some waits get shorter and others longer"
	case e.Waits > 0:
		ofAction, ofChange = "makes waits longer"+scope, "waits get longer"+scope
	case e.Waits < 0:
		ofAction, ofChange = "makes waits shorter"+scope, "waits get shorter"+scope
	case e.Delays > 0:
		ofAction, ofChange = "makes jobs end later"+scope, "jobs end later"+scope
	case e.Delays < 0:
		ofAction, ofChange = "makes jobs end sooner"+scope, "jobs end sooner"+scope
	}

	clause := "with " + e.Change + ", " + ofChange
	if e.Action != "" {
		clause = e.Action + " " + ofAction
	}
	if s.matchesPoorly() {
		clause = "in the simulation, " + clause
	}
	return s.Brief.WhatIf.without(s.Brief.EffectNames).begin(Decision.OfClause(clause))[0].Text
}
