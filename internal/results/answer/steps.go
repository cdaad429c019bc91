package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// This file says what to do when. A schedule of purchases has its own dates, in Scope.

// A Step is one thing to do.
type Step struct {
	When, What string
	Losers     string // may be ""
}

// The times of steps. An answer invents no dates.
const (
	Now              = "now"
	AfterFourWeeks   = "after four weeks"
	IfWaitsStay      = "if jobs still wait too long"
	IfStillMissed    = "if the target is still missed"
	ForDefaultTarget = "for the default target"
	toBeSafer        = "to be safer"
	asFirstStage     = "or in two stages"
)

// QuotasGrow is the premise of a purchase whose nodes were simulated with larger quotas, if its answer does not say so.
const QuotasGrow = "you raise the quotas with the nodes"

var newLog = Step{When: AfterFourWeeks, What: "Export a new log, and check whether the waits have fallen as expected."}

// Steps has what an answer asks for, in its order. None is due earlier than the headline says.
type Steps struct {
	Title string
	Words string // on what the steps take for granted
	Steps []Step
}

// Steps returns what an answer asks for, and then the sizes that further results of its review need for more demand. It is nil unless
// there is a purchase, several changes or such a size, because the headline says all else. The headline of a new cluster has its whole purchase.
func (a *Answer) Steps(furtherNeeds ...Step) *Steps {
	ruling, review := a.Result().Ruling, a.Review()
	review.Needs = lists.Distinct(slices.Concat(review.Needs, furtherNeeds))
	changes, buys := a.Changes(), a.purchases(Now) != nil
	if ruling.onlyShowsSizes() && a.Brief.Ruling.BuyAfter == "" {
		buys = false
	}
	isSettled := a.Brief.Ruling.BuyAfter == "" && (ruling.Kind == Keep || len(changes) > 0) // only then can further sizes follow
	hasSteps := buys || len(changes) > 1 || isSettled && len(furtherNeeds) > 0
	if ruling.Kind == CannotTell || a.Brief.Schedule.IsDecision() || review.IsNewCluster || !hasSteps {
		return nil
	}

	s := &Steps{}
	switch buyAfter := a.Brief.Ruling.BuyAfter; {
	case buyAfter == AfterRemedy:
		s.Title = "take the first step now, and measure again before you buy"
		s.Steps = []Step{{When: Now, What: a.Screen(Page).Headline[0]}, newLog, {When: IfStillMissed, What: "Plan the purchase on that log."}}
		review.Needs = nil
	case buyAfter == AfterTarget:
		s.Title = "choose a target now, and then buy what it takes"
		choice := Step{When: Now, What: "Choose the wait that the teams should be able to count on."}
		s.Steps = slices.Concat(changes, []Step{choice}, a.purchases(ForDefaultTarget), []Step{newLog})
		review.Needs = nil
	case buyAfter == AfterChanges && len(ruling.Changes) > 0:
		s.Title = "change the settings now, and measure again before you buy"
		s.Steps = slices.Concat(changes, []Step{newLog}, a.purchases(IfStillMissed), a.saferPurchase())
	case buyAfter == AfterChanges:
		s.Title = "change the settings now, and measure again before you buy"
		s.Steps = slices.Concat(changes, []Step{newLog}, a.purchases(IfWaitsStay))
	case !buys && len(changes) == 0:
		s.Title = "change nothing now, and watch the demand"
	case ruling.onlyShowsSizes():
		s.Title = stepsTitle(ruling, len(changes), false, false)
		s.Steps = slices.Concat(changes, []Step{newLog})
	default:
		s.Title = stepsTitle(ruling, len(changes), buys, review.Mix != "")
		s.Steps = slices.Concat(changes, a.purchases(Now), a.saferPurchase(), []Step{newLog})
	}
	s.Steps = append(s.Steps, review.Needs...)

	// A reader of the titles alone must not take these steps for today's cluster.
	s.Title = a.title(s.Title)
	leading, _ := a.statements(Page)
	words := Texts(Only(leading.Sentences, Premise))
	if scope := a.Brief.Scope; scope.Trend.IsRising() && scope.Purchases == nil {
		words = append(words, "Demand rose in the last four weeks, and these steps assume no further rise.")
	}
	s.Words = strings.Join(words, " ")
	return s
}

// stepsTitle is a clause on steps that are all due now. rents says that the decided cluster has rented nodes.
func stepsTitle(ruling Ruling, changes int, buys, rents bool) string {
	switch {
	case rents:
		return "own some nodes, rent the rest, and measure again in four weeks"
	case !buys && changes == 1:
		return "change the scheduler now, and measure again in four weeks"
	case !buys || ruling.NodesToBuy == nil:
		return fmt.Sprintf("make %s to the scheduler now, and measure again in four weeks", text.Count(changes, "change"))
	}

	nodes := text.Count(*ruling.NodesToBuy, "node")
	if ruling.HasSaferSize() {
		nodes = "at least " + nodes
	}
	if changes > 0 {
		return fmt.Sprintf("change the settings, buy %s, and measure again in four weeks", nodes)
	}
	return fmt.Sprintf("buy %s now, and measure again in four weeks", nodes)
}

// Changes returns the changes of the scheduler that an answer asks for. If a plan keeps its cluster, its changes are optional, and are no step.
func (a *Answer) Changes() []Step {
	if a.Result().Ruling.Kind == Keep {
		return nil
	}
	return a.Review().Changes
}

// purchases has those for today's demand.
func (a *Answer) purchases(when string) []Step {
	ruling, review := a.Result().Ruling, a.Review()
	step := func(sentences ...string) []Step {
		return []Step{{When: when, What: strings.Join(SentencesOf(append(sentences, a.QuotaAction())...), " ")}}
	}
	switch {
	case review.Mix != "":
		return step(review.Mix)
	case ruling.NodesToBuy == nil || *ruling.NodesToBuy == 0:
		return nil
	}

	nodes := cmp.Or(review.Purchase, text.Count(*ruling.NodesToBuy, "node"))
	what, cost := "Buy "+nodes+".", ""
	if ruling.Nodes != nil {
		what = fmt.Sprintf("Buy %s, for %d in all.", nodes, *ruling.Nodes)
	}
	if review.Cost != nil {
		cost = "The purchase costs " + tableprint.Money(*review.Cost, review.Currency) + " a month."
	}

	steps := step(what, cost)
	if review.FirstStage > 0 {
		const format = "Buy %s first, and buy the rest only if the target is then still missed."
		steps = append(steps, Step{When: asFirstStage, What: fmt.Sprintf(format, text.Count(review.FirstStage, "node"))})
	}
	return steps
}

// saferPurchase has the size with headroom. That is a margin, and no need that a simulation has shown.
func (a *Answer) saferPurchase() []Step {
	ruling := a.Result().Ruling
	if ruling.SaferToBuy() <= 0 {
		return nil
	}
	format := "Buy %s instead, for %d in all%s."
	if *ruling.NodesToBuy == 0 {
		format = "Also buy %s, for %d in all%s."
	}
	review := a.Review()
	nodes := cmp.Or(review.SaferPurchase, text.Count(ruling.SaferToBuy(), "node"))
	return []Step{{When: toBeSafer, What: fmt.Sprintf(format, nodes, *ruling.NodesWithHeadroom, review.SaferQuotas)}}
}

// QuotaAction says what the quotas must do with the new nodes, without which no queue could use those. It may be "".
func (a *Answer) QuotaAction() string {
	switch b := a.Brief; {
	case b.QuotaAction != "":
		return b.QuotaAction
	case slices.Contains(b.Premises, QuotasGrow):
		return RaiseInProportion
	case a.Review().GrowsQuotas:
		return "Raise the quotas too."
	}
	return ""
}

// onlyShowsSizes reports whether a ruling has the waits on more nodes, and recommends no purchase.
func (r Ruling) onlyShowsSizes() bool { return r.Kind == Options || r.Kind == OutOfReach }

// IsMix reports whether a ruling chooses between owned and rented nodes, which it does by their cost.
func (r Ruling) IsMix() bool { return r.Kind == Own || r.Kind == ChangeAndOwn }

// HasSaferSize reports whether the headroom adds nodes to the size of a ruling.
func (r Ruling) HasSaferSize() bool {
	return r.NodesWithHeadroom != nil && r.Nodes != nil && *r.NodesWithHeadroom > *r.Nodes
}

// SaferToBuy returns the whole purchase that gives the size with headroom, or 0 if the ruling has none.
func (r Ruling) SaferToBuy() int {
	if !r.HasSaferSize() || r.NodesToBuy == nil {
		return 0
	}
	return *r.NodesToBuy + *r.NodesWithHeadroom - *r.Nodes
}
