package plan

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file finds what the target takes once a site has removed the leading cause of its waiting.

// checkLog gives a plan its Check.
func (s *steps) checkLog(p *Plan) {
	p.Check = p.Record.Check(cmp.Or(s.logged, s.today))
	if p.Obstacle == size.DoubtfulLoad && p.Check == nil { // the plan has ended with its advice, which may have a record
		p.Check = s.all.advice.Check
		return
	}
	if p.Check == nil {
		return
	}
	if p.Check.Waiting != nil {
		p.Check.Waiting = p.recordedWaiting()
	}

	// A start-up of a minute or two is too short to lead by itself, but it does where no size is sure to meet the target.
	if p.hasOnlyOptions() && p.Check.Waiting.Leading().Is(metrics.CauseSlowStart) {
		p.Check.LacksWaiting = true
	}

	// The waiting that the runs lack does not matter if the record meets the target, or the plan has its remedy.
	packsSpreadPods := p.Record.HasHoldsOfLog() && slices.Contains(advise.NamesOf(p.Changes), "packing")
	hasRemedy := packsSpreadPods && p.leadingCause().Is(metrics.CausePartOfNode, metrics.CauseHungGangs, metrics.Unexplained)
	if p.Kind == answer.Keep || p.Kind == answer.CannotTell || hasRemedy || p.LeadsWithKubeScheduler() {
		p.Check.LacksWaiting = false
	}
}

func (p *Plan) leadingCause() *metrics.Cause { return answer.LeadingCause(p.Check) }

// auditFor leaves out the causes that the audit only suspects, if the plan's replay matches the log without them. It may return nil.
func (s *steps) auditFor(p *Plan) *audit.Audit {
	if p.Record != nil && p.Record.Match != record.Poor {
		return s.audit.WithoutSuspicions()
	}
	return s.audit
}

// causeNotes names each cause, and asks for the jobs that a cut log lacks.
func (s *steps) causeNotes(p *Plan) notice.List {
	if p.Kind == answer.Keep || p.Record.Waiting() == nil {
		return nil
	}
	return record.CauseNotes(s.today.AsItWas(), s.auditFor(p))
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

// hasRemedy reports whether the site can remove the main cause of the recorded waiting, which the simulation lacks.
func (p *Plan) hasRemedy() bool {
	waiting := p.Check.Missed()
	if waiting == nil || !p.Record.IsAudited() || !p.lacksRealWaiting() {
		return false
	}
	hasFirstStep := waiting.InOrder && (p.buys() || p.hasOnlyOptions())
	return hasFirstStep || waiting.Leading() != nil && waiting.ProtectingLimit() == nil
}

// AfterRemedy is the cluster that meets the targets once the cause of BeforeBuying is gone. It is no purchase.
type AfterRemedy struct {
	Sentence    string  `json:"sentence"`
	Nodes       int     `json:"nodes"`
	WithChanges bool    `json:"with_changes"`
	Wait        float64 `json:"simulated_seconds"`
	Busy        float64 `json:"busy"` // as in Option

	OtherWait float64 `json:"other_wait_seconds,omitempty"` // may stay for other causes; 0 unless the setup is today's
}

// span is a range if the log has more waiting for other causes than the simulation.
func (a *AfterRemedy) span() *audit.Range {
	longer := max(a.Wait, a.OtherWait)
	if ranking.FarApart(a.Wait, longer) {
		return &audit.Range{Low: a.Wait, Expected: a.Wait, High: longer}
	}
	return &audit.Range{Low: longer, Expected: longer, High: longer}
}

// WaitText writes that span as the headline does.
func (a *AfterRemedy) WaitText() string {
	span := a.span()
	if span.Low < span.High {
		return text.Span([]float64{span.Low, span.High}, tableprint.Rounded)
	}
	return "about " + tableprint.Rounded(span.High)
}

// sentences returns the sentence as a list, which is empty if a is nil.
func (a *AfterRemedy) sentences() []string {
	if a == nil {
		return nil
	}
	return []string{a.Sentence}
}

// causePremise is the clause on which the decision holds without the remedy.
func (p *Plan) causePremise() string {
	switch {
	case p.Detail.Recovery() != nil:
		return "the earlier days are typical"
	case p.Detail != nil && p.Detail.Limit.MayBeOwnNodes(): // a site would add the nodes to that partition
		return "no queue grows"
	}
	return "the cause stays"
}

// afterRemedy returns the size that the site needs once it has removed the cause of its waiting. There is none unless the
// plan hasRemedy, and the log supports a size. The simulation lacks the cause, so its uncorrected sizes are the answer as
// far as it has the rest of the recorded waits.
func (p *Plan) afterRemedy(ctx context.Context) (*AfterRemedy, error) {
	if !p.hasRemedy() {
		return nil, nil
	}

	if p.Detail.Recovery() != nil && p.steps.auditJudgesTarget(p) {
		return p.sinceRecovery(ctx)
	}

	// 1. Take the setup that needs the fewest nodes.
	asSimulated := size.Premise{IsUncorrected: true}
	point, err := p.steps.asIs.answer.LeastUnder(ctx, asSimulated, p.Nodes.Today)
	if err != nil {
		return nil, err
	}
	condition := ""
	if len(p.Changes) > 0 && p.steps.withChanges != nil {
		changed, err := p.steps.withChanges.answer.LeastUnder(ctx, asSimulated, p.Nodes.Today)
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
		after.OtherWait = rest.Recorded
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

	laterDays := size.OnlyJobsSince(int64(p.Detail.Recovery().SinceSeconds) * 1e9)
	laterDays.IsUncorrected = true // the record has the earlier days
	least, err := asIs.answer.LeastUnder(ctx, laterDays, p.Nodes.Today)
	after.Sentence = "The later days still miss the target, so plan those days alone."
	if least != nil && least.Nodes() > p.Nodes.Today { // the runs lack any new limit
		after.Sentence = "The later days still miss the target, which takes at least " + text.Count(least.Nodes(), "node") + " in all" + asIs.quotaClause() + "."
	}
	return after, err
}

// noPurchaseSinceRecovery says why the later days call for no nodes, or is "". Those days are few. After a growth, the simulation has
// today's cluster for the whole log, and so can contradict them.
func (p *Plan) noPurchaseSinceRecovery() string {
	since, simulated := p.Detail.RestP95Seconds, p.Record.Pair("p95").Predicted
	hasGrown, meets := p.Detail.Held.Ceiling != nil, p.steps.isMetBy
	switch {
	case meets(since) && hasGrown && !meets(simulated/narrowly):
		return "The later days meet the target, so buy nothing yet; the demand of the whole log would give " + tableprint.Rounded(simulated) + "."
	case meets(since):
		return "The later days meet the target, so today's demand needs no more nodes."
	case meets(since / narrowly):
		return "The later days only just miss the target, so buy nothing yet, and measure another month."
	case hasGrown && meets(simulated):
		return "The later days miss the target, but the demand of the whole log would meet it, so measure another month."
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
		return "Without the cause, today's " + nodes + " would meet the target" + condition + "."
	case needsNoMore:
		return "Without the cause, today's " + nodes + " may meet the target" + condition + "."
	case p.leadingCause().Is(metrics.CausePartOfNode, metrics.CauseHungGangs) && !hasLongerRest: // the simulation may keep a part of that cause
		return fmt.Sprintf("Without the cause, the target would take %d to %s in all%s; measure again first.", p.Nodes.Today, nodes, condition)
	case !isExplained, hasLongerRest && addsOverHalf:
		return ""
	case hasLongerRest:
		return "Without the cause, the target would take at least " + nodes + " in all" + condition + "."
	}
	return "Without the cause, the target would take about " + nodes + " in all" + condition + "."
}

// auditJudgesTarget reports whether the recorded p95 wait of some jobs shows if they meet the targets.
func (s *steps) auditJudgesTarget(p *Plan) bool {
	return s.audit != nil && p.WhatIf == nil && len(p.Targets) == 1 && p.Metric == record.MetricOf("p95")
}

// isMetBy reports whether a wait in seconds meets the only target.
func (s *steps) isMetBy(seconds float64) bool {
	return len(s.targets) == 1 && s.targets[0].Meets(metrics.Values{{Name: s.targets[0].Metric, Number: seconds}})
}

// Peaks returns those at which the queues or accounts of the log waited, if the simulation lacks that waiting. Otherwise it is nil.
func (p *Plan) Peaks() *metrics.Peaks {
	if p.steps == nil || !p.lacksRealWaiting() || !p.leadingCause().Is(metrics.CauseLimit) {
		return nil
	}
	return record.PeaksOf(p.steps.today)
}

// lacksRealWaiting reports whether the simulated waits are too short, or have another cause than the recorded ones.
func (p *Plan) lacksRealWaiting() bool {
	return p.Record != nil && (p.Record.Pair("mean").TooShort() || p.steps != nil && p.Record.LacksMainCause(p.steps.today))
}
