package plan

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// This file words what a site should do before it buys, and what its target takes after that.

// beforeBuying is a sentence on what matters more than the sizes of a plan, or "".
func (p *Plan) beforeBuying() string {
	const day = 24 * 3600
	buys := p.Kind == Buy || p.Kind == ChangeAndBuy
	waiting := p.recordedWaiting()
	simulationHasWaits := !p.lacksRealWaiting()
	if waiting != nil && simulationHasWaits && waiting.OtherCause == metrics.WaitedForLimits { // then it has those limits too
		waiting.OtherShare = 0
	}

	isSpreading := waiting != nil && waiting.OtherCause == metrics.WaitedWithRoom && !waiting.HasPlainCause() && !waiting.InOrder && p.Record.HasHoldsOfLog()
	mayPackAlready := p.Detail.LackedMoreThanPacking() && !simulationHasWaits
	if isSpreading && !mayPackAlready && !p.Detail.RanInTurn() && slices.Contains(advise.NamesOf(p.Changes), "packing") { // the plan has the remedy
		waiting = nil
	}

	offersNodes := buys || p.hasOnlyOptions()
	switch {
	case buys && p.steps != nil && p.steps.today.TraceFormat != "" && p.Input.Seconds < day:
		return "Before you buy, get a log of some weeks: this one lacks even a whole day."
	case p.LeadsWithKubeScheduler():
		return p.steps.fitting.Sentence()
	case p.sharing != "":
		return p.sharing
	case p.limitsBurst():
		return text.Sentence("before you buy, " + ranking.BurstRemedy(p.userBurst))
	case p.restsOnStart():
		other := p.steps.asIs.result.OtherStart
		nodes := "today's nodes"
		if more := *other.Nodes - p.Nodes.Today; more > 0 {
			nodes = text.CountOf(more, "more node", "more nodes") + p.steps.asIs.quotaClause()
		}
		return "Before you buy, get a log that begins weeks earlier: if " + ranking.StartPremise(other.Start == "warm") + ", " + nodes + " would do without the changes."
	case waiting != nil && waiting.InOrder && (offersNodes || p.Kind == Change): // the simulation has that remedy
		p95 := p.Record.Pair("p95")
		return "Before you buy, " + waiting.Remedy() + ": the p95 wait falls from " + tableprint.Rounded(p95.Recorded) + " to " + tableprint.Rounded(p95.Predicted) + "."
	case p.Kind == Change && !simulationHasWaits && waiting != nil && waiting.OtherShare > 0.5:
		return text.Sentence(ranking.BeforeYou("change the scheduler", waiting))
	case !offersNodes || waiting == nil:
		return ""
	}

	runsLackCause := !simulationHasWaits || p.Detail.ShowsHolds()
	if waiting.Remedy() != "" || waiting.IsUnclear() && runsLackCause || p.isKeptFromTarget(waiting) {
		return text.Sentence(ranking.BeforeYou("buy", waiting))
	}
	return ""
}

// isKeptFromTarget reports whether an unstated limit, or jobs that ran in turn, may keep every size from the user's target, although
// nodes have more of the waiting.
func (p *Plan) isKeptFromTarget(waiting *metrics.RecordedWaiting) bool {
	if !p.hasOnlyOptions() || p.DefaultTarget || p.Record == nil || waiting.CauseShare < 0.25 {
		return false
	}
	floor, _ := p.Record.Floor(p.Metric)
	return floor > p.Bound && (waiting.OtherCause == metrics.WaitedForLimits || p.Detail.RanInTurn())
}

// limitsBurst reports whether a limit for one user would keep the Burst from the others.
func (p *Plan) limitsBurst() bool { return p.userBurst != nil && p.userBurst.Limit != nil }

// buysAfterUnclearCause reports whether BeforeBuying names the largest of several causes before a purchase.
func (p *Plan) buysAfterUnclearCause() bool {
	waiting := p.recordedWaiting()
	staysInSizes := p.lacksRealWaiting() || p.Detail.NamesResource() // through the floor, or the requests
	return p.Kind == Buy && p.BeforeBuying != "" && waiting.IsUnclear() && staysInSizes && changesTheSize(waiting)
}

// changesTheSize reports whether a site may need fewer nodes once it has dealt with the cause of some waiting. A limit that protects
// others stays, and a few held jobs hardly reach a percentile.
func changesTheSize(waiting *metrics.RecordedWaiting) bool {
	return waiting.ProtectingLimit() == nil && waiting.Detail.FewJobs() == nil
}

// hasNoMainCause reports whether BeforeBuying only names the largest of several causes.
func (p *Plan) hasNoMainCause() bool {
	waiting := p.recordedWaiting()
	if p.sharing != "" || p.LeadsWithKubeScheduler() {
		return false
	}
	isOfFewJobs := p.Detail.FewJobs() != nil && !waiting.InOrder
	dwarfsNodes := waiting != nil && waiting.DwarfsNodes()
	return isOfFewJobs || waiting.Remedy() == "" && !dwarfsNodes
}

// recordedWaiting is Recorded with the p95 wait of the simulation.
func (p *Plan) recordedWaiting() *metrics.RecordedWaiting {
	waiting := p.Recorded()
	if waiting == nil {
		return nil
	}
	waiting.InOrder = waiting.InOrder && p.Record != nil && p.Record.Pair("mean").TooShort() // otherwise the simulation has that order too
	if p.Record != nil {
		waiting.ReplayP95Seconds = new(p.Record.Pair("p95").Predicted)
	}
	return waiting
}

// hasRemedy reports whether BeforeBuying removes the main cause of the recorded waiting, which the simulation lacks.
func (p *Plan) hasRemedy() bool {
	lacksWaiting := p.Record.IsAudited() && p.lacksRealWaiting()
	if p.BeforeBuying == "" || !lacksWaiting || p.steps == nil || p.LeadsWithKubeScheduler() {
		return false
	}
	waiting := p.recordedWaiting()
	return waiting.Remedy() != "" && changesTheSize(waiting)
}

// waitWithoutCause words today's p95 wait once the cause of BeforeBuying is gone, so that a reader can set it against the options. It is ""
// if the plan names no such cause, or is about another figure.
func (p *Plan) waitWithoutCause() string {
	waiting := p.recordedWaiting()
	isTodaysP95 := p.WhatIf == nil && !p.MakesChanges() && p.Metric == record.MetricOf("p95")
	if !isTodaysP95 || waiting == nil || waiting.Detail == nil || p.Record == nil {
		return ""
	}
	if isNamed := strings.Contains(p.BeforeBuying, waiting.OtherRemedy()); !isNamed {
		return ""
	}
	return ranking.P95Left(waiting)
}

// AfterRemedy is the cluster that meets the targets once the cause of BeforeBuying is gone. It is no purchase.
type AfterRemedy struct {
	Sentence    string  `json:"sentence"`
	Nodes       int     `json:"nodes"`
	WithChanges bool    `json:"with_changes"`
	Wait        float64 `json:"simulated_seconds"`
	Busy        float64 `json:"busy"` // as in Option

	otherWait float64 // seconds that may stay for other causes; 0 unless the setup is today's
}

// WaitText is the wait as a range, if the log has more waiting for other causes than the simulation.
func (a *AfterRemedy) WaitText() string {
	if a.otherWait > a.Wait && ranking.FarApart(a.Wait, a.otherWait) {
		return text.Span([]float64{a.Wait, a.otherWait}, tableprint.Rounded)
	}
	return "about " + tableprint.Rounded(max(a.Wait, a.otherWait)) // as in the headline
}

// IfCauseStays is the Decision as what to do without the remedy of BeforeBuying.
func (p *Plan) IfCauseStays() string {
	if p.Detail.HasEnded() {
		return "If that cause returns, " + asClause(p.Decision)
	}
	if p.Detail != nil && p.Detail.Limit.MayBeOwnNodes() { // a site would add the nodes to that partition
		return "If no queue grows, " + asClause(p.Decision)
	}
	return "If that cause stays, " + asClause(p.Decision)
}

// DecisionAfterCause is the Decision as it follows BeforeBuying.
func (p *Plan) DecisionAfterCause() string {
	if p.hasRemedy() || p.buysAfterUnclearCause() || p.sharing != "" {
		return p.IfCauseStays()
	}
	return p.Decision
}

// afterRemedy returns nil unless the plan hasRemedy, and the log supports a size. The simulation lacks the cause, so its uncorrected
// sizes are the answer as far as it has the rest of the recorded waits.
func (p *Plan) afterRemedy(ctx context.Context) (*AfterRemedy, error) {
	if !p.hasRemedy() || p.Detail.ShowsHolds() { // users chose those, so a size without them would serve nobody
		return nil, nil
	}

	if p.Detail.Recovery() != nil && p.steps.auditJudgesTarget(p) {
		return p.sinceRecovery(ctx)
	}

	// 1. Take the setup that needs the fewest nodes.
	point, err := p.steps.asIs.answer.FewestSimulated(ctx, p.Nodes.Today)
	if err != nil {
		return nil, err
	}
	condition := ""
	if len(p.Changes) > 0 && p.steps.withChanges != nil {
		changed, err := p.steps.withChanges.answer.FewestSimulated(ctx, p.Nodes.Today)
		if err != nil {
			return nil, err
		}
		if changed != nil && (point == nil || changed.Nodes() < point.Nodes()) {
			point, condition = changed, ", if you also "+actionOf(p.Changes)
		}
	}
	if point == nil {
		return nil, nil
	}
	withChanges := condition != ""
	if point.Nodes() > p.Nodes.Today {
		condition = p.steps.asIs.quotaClause() + condition
	}

	// 2. The log may show more waiting for other causes than the simulation has. That rules out a larger size.
	rest := p.Record.Pair("p95")
	rest.Recorded = rest.Predicted
	if detail := p.Recorded().Detail; detail != nil && !p.recordedWaiting().InOrder { // strict order also explains the jobs with room
		rest.Recorded = detail.RestP95Seconds
	}

	after := &AfterRemedy{Nodes: point.Nodes(), WithChanges: withChanges, Busy: point.WindowSplit.Useful}
	after.Wait, _ = point.Metrics.Get(p.Metric)
	if after.Nodes == p.Nodes.Today && !after.WithChanges && p.Metric == record.MetricOf("p95") {
		after.otherWait = rest.Recorded
	}

	after.Sentence = p.sizeAfterRemedy(after, rest, condition)
	if after.Sentence == "" {
		return nil, nil
	}
	return after, nil
}

// sinceRecovery is the AfterRemedy that the log itself records. If those days miss the target, runs find their size.
func (p *Plan) sinceRecovery(ctx context.Context) (*AfterRemedy, error) {
	asIs := p.steps.asIs
	after := &AfterRemedy{Nodes: p.Nodes.Today, Wait: p.Detail.RestP95Seconds, Busy: p.AsIs.At(p.Nodes.Today).Shares.Useful}
	after.Sentence = p.noPurchaseSinceRecovery()
	if after.Sentence != "" {
		return after, nil
	}

	nodes, err := asIs.answer.FewestSince(ctx, p.Nodes.Today, int64(p.Detail.Recovery().SinceSeconds)*1e9)
	after.Sentence = "That still misses the target, so plan those days alone."
	if nodes != nil && *nodes > p.Nodes.Today { // the runs lack any new limit
		after.Sentence = "That still misses the target, which takes at least " + text.Count(*nodes, "node") + " in all" + asIs.quotaClause() + "."
	}
	return after, err
}

// noPurchaseSinceRecovery says why the later days call for no nodes, or is "". Those days are few. After a growth, the simulation has
// today's cluster for the whole log, and so can contradict them.
func (p *Plan) noPurchaseSinceRecovery() string {
	since, simulated := p.Detail.RestP95Seconds, p.Record.Pair("p95").Predicted
	hasGrown, meets := p.Detail.HasCeiling(), p.steps.isMetBy
	switch {
	case meets(since) && hasGrown && !meets(simulated/narrowly):
		return "That meets the target, so buy nothing yet; the demand of the whole log would give " + tableprint.Rounded(simulated) + "."
	case meets(since):
		return "That meets the target, so today's demand needs no more nodes."
	case meets(since / narrowly):
		return "That only just misses the target, so buy nothing yet, and measure another month."
	case hasGrown && meets(simulated):
		return "That misses the target, but the demand of the whole log would meet it, so measure another month."
	}
	return ""
}

// sizeAfterRemedy is the sentence of a size, or "" if the log does not support that. rest has the p95 waits without the cause.
func (p *Plan) sizeAfterRemedy(after *AfterRemedy, rest record.Pair, condition string) string {
	isExplained := record.MatchOf(record.Error([]record.Pair{rest})) != record.Poor || !rest.TooShort()
	hasLongerRest := rest.Recorded > rest.Predicted && ranking.FarApart(rest.Predicted, rest.Recorded)
	nodes, needsNoMore := text.Count(after.Nodes, "node"), after.Nodes == p.Nodes.Today
	addsOverHalf := 2*after.Nodes > 3*p.Nodes.Today

	switch {
	case needsNoMore && (p.steps.isMetBy(rest.Recorded) || after.WithChanges && isExplained):
		return "Today's " + nodes + " would then meet the target" + condition + "."
	case needsNoMore:
		return "Today's " + nodes + " may then meet the target" + condition + "."
	case p.Detail.NamesResource() && !hasLongerRest: // the simulation keeps the large requests
		return fmt.Sprintf("The target would then take %d to %s in all%s; measure again first.", p.Nodes.Today, nodes, condition)
	case !isExplained, hasLongerRest && addsOverHalf:
		return ""
	case hasLongerRest:
		return "The target would then take at least " + nodes + " in all" + condition + "."
	}
	return "The target would then take about " + nodes + " in all" + condition + "."
}

// isMetBy reports whether a wait in seconds meets the only target.
func (s *steps) isMetBy(seconds float64) bool {
	return len(s.targets) == 1 && s.targets[0].Meets(report.Values{{Name: s.targets[0].Metric, Number: seconds}})
}

// Peaks returns those at which the queues or accounts of the log waited, if the simulation lacks that waiting. Otherwise it is nil.
func (p *Plan) Peaks() *metrics.Peaks {
	if p.steps == nil || !p.lacksRealWaiting() || !p.Recorded().IsAtQuotas() {
		return nil
	}
	return record.PeaksOf(p.steps.today)
}

// lacksRealWaiting reports whether the simulated waits are too short, or have another cause than the recorded ones.
func (p *Plan) lacksRealWaiting() bool {
	return p.Record != nil && (p.Record.Pair("mean").TooShort() || p.steps != nil && record.LacksMainCause(p.steps.today))
}
