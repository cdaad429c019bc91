package size

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// useOwnedGPUs makes a higher limit for each user, or else higher quotas, the choice if they save nodes. Otherwise it keeps their gap for a caveat on the purchase. asked is
// the question that buy began with.
func (s *search) useOwnedGPUs(asked *Question, f *PolicyResult) error {
	needsNodes := f.Today != nil && !f.Today.suffices() && !asked.rents && asked.doubts == nil
	if !needsNodes {
		return nil
	}
	today, err := s.underPolicy(asked.withNodes(asked.todaysNodes))
	if err != nil {
		return err
	}

	f.gap = quotagap.Of(today)
	hasOwnChanges := asked.ForPlan // a plan weighs the raise among those
	if hasOwnChanges || f.Refusal != nil || answer.RestLeads(s.logCheck) {
		return nil
	}
	if isChosen, err := s.raiseUserLimit(asked, f, today); err != nil || isChosen || f.gap == nil || f.gap.Raises == nil {
		return err
	}

	factor, err := neededRaise(today, func(pairs []string) (*Point, error) {
		return s.withQuotas(asked, asked.todaysNodes, append(onlyPolicy(today), pairs...))
	})
	if err != nil {
		return err
	}
	if factor != 0 {
		f.gap = quotagap.UpTo(today, factor)
	}

	pairs := append(onlyPolicy(today), f.gap.Pairs()...)
	raised, err := s.fewestWithRaise(asked, f, pairs, asked.raisesQuotas()) // nodes without a quota add nothing
	if raised != nil {
		f.unraised, f.Choice = f.Choice, asked.choiceOf(raised, f.Today)
		f.Choice.CoveringQuotas, f.Choice.raise = quotagap.RaisedGPUQuotas(f.gap), pairs
		f.Choice.RaiseQuotas = factor
	}
	return err
}

// withQuotas evaluates and confirms a number of nodes with the pairs of a raise.
func (s *search) withQuotas(q *Question, nodes int, pairs []string) (*Point, error) {
	overrides, err := record.Sets(pairs...)
	if err != nil {
		return nil, err
	}
	p, err := s.single(nodes, func() (*scenario.Scenario, error) { return q.withNodes(nodes, overrides...) })
	if err != nil {
		return nil, err
	}
	return p, s.confirm(p)
}

// fewestWithRaise returns the smallest cluster that suffices with the pairs of a raise, or nil unless that saves nodes.
// Unless nodesMayHelp, it tries only today's.
func (s *search) fewestWithRaise(q *Question, f *PolicyResult, pairs []string, nodesMayHelp bool) (*Point, error) {
	points := map[int]*Point{} // by the nodes to buy
	suffices := func(toBuy int) (bool, error) {
		p, err := s.withQuotas(q, q.todaysNodes+toBuy, pairs)
		points[toBuy] = p
		return err == nil && p.Met, err
	}

	// 1. Try today's nodes, on which the raise has to help.
	isEnough, err := suffices(0)
	if err != nil || !quotagap.RaiseHelps(f.Today.point.firstDelays(), points[0].firstDelays()) {
		return nil, err
	}
	if isEnough {
		return points[0], nil
	}

	// 2. Try one node fewer than the choice, and bisect downwards if that suffices. Nodes of several kinds cannot be compared by
	// their number.
	if f.Choice == nil || f.buysOffer() || len(q.kinds) > 1 || !nodesMayHelp {
		return nil, nil
	}
	fewer := f.Choice.point.Nodes() - q.todaysNodes - 1
	if fewer <= 0 {
		return nil, nil
	}
	toBuy, err := decide.Least(1, []int{fewer}, suffices)
	return points[toBuy], err
}

func (p *Point) firstDelays() metrics.Delays { return metrics.DelaysOf(p.Seeds[0].outline.Metrics) }

// raisesFirst reports whether the choice begins with higher quotas, or a higher limit for each user, on today's GPUs.
func (f *PolicyResult) raisesFirst() bool { return f.Choice != nil && f.Choice.raise != nil }

// firstRaise returns the name of the change with which a result raisesFirst, and its imperative clause.
func (f *PolicyResult) firstRaise() (change, action string) {
	if f.raisesUserLimit() {
		return metrics.UserLimitsChange, f.Choice.UserLimit.Action()
	}
	return metrics.QuotasChange, quotagap.RaiseAction(f.gap)
}

// raiseSentences is the shortAnswer of a result that raisesFirst. The last sentence has the purchase without the raise.
func (f *PolicyResult) raiseSentences(q *Question) conclusion {
	c := conclusion{headline: append(f.action(q), f.outcome(q, f.Choice.point).Sentences(answer.Figures)...)}
	ofNoSize, ofSize := "If the GPUs without a quota are kept for others, no tested size meets the target.",
		"If the GPUs without a quota are kept for others, the target takes %s."
	if f.raisesUserLimit() {
		ofNoSize, ofSize = "If the limit stays as it is, no tested size meets the target.", "If the limit stays as it is, the target takes %s."
	}
	c.also = []string{ofNoSize}
	if f.sufficient != nil {
		c.also[0] = fmt.Sprintf(ofSize, text.Count(f.sufficient.Nodes(), "node"))
	}
	if f.unraised != nil && f.unraised.Quotas != nil {
		c.also[0] += " " + f.unraised.QuotaSentence()
	}
	return c
}

// gapNotes says what the quotas leave unused, unless the choice raises them. For quotas that do not grow, see quotaCapNotes.
func (f *PolicyResult) gapNotes(q *Question) notice.List {
	if f.gap == nil || f.raisesFirst() || !q.raisesQuotas() || f.Refusal != nil {
		return nil
	}
	covered := fmt.Sprintf("The quotas cover only %s of today's %s GPUs", text.Number(f.gap.QuotaGPUs, 0), text.Number(f.gap.UsableGPUs, 0))
	if f.gap.Stays != "" {
		covered += ", and are not raised because " + string(f.gap.Stays)
	}
	return notice.List{notice.Doubt(ShortQuotas, "%s. The same share of the new GPUs gets no quota.", covered)}
}

// HaltNotes gives the order in which to grow a scenario and its quotas to some GPUs, if another order stops Volcano.
func HaltNotes(today *scenario.Scenario, milliGPU int64) notice.List {
	factor := float64(milliGPU) / float64(max(1, today.OwnedGPUs()))
	if !today.Parsed().Scale.GrowsQuotas() || factor <= 1 || !quotagap.HaltsBeforeNodes(today, factor) {
		return nil
	}
	return notice.List{notice.Doubt(QuotasMayHalt, "%s stops all scheduling once a queue exceeds its parent or the nodes. "+
		"Raise the quotas only after the new nodes have joined, and any limits of root first.", volcanohalt.Releases)}
}
