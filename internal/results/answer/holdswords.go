package answer

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Sentence says what one of the tests has found.
func (h Holds) Sentence(t Held) string {
	switch t.Outcome {
	case metrics.StillHolds:
		return h.onHolding([]string{t.Clause})
	case metrics.RuledOut:
		return fmt.Sprintf("%s, the replay contradicts your logged waits, so gangplan rules that out.", capital(t.Clause))
	}

	opening := capital(t.Clause)
	if h.LacksGrowth {
		opening = "Without growth, and " + t.Clause
	}
	switch h.Decision {
	case metrics.NodesKept, metrics.NodesBought:
		return h.onSize(opening, t)
	case metrics.ChangesChosen:
		return onChanges(opening, t)
	case metrics.PolicyChosen:
		return h.onPolicy(opening, t)
	case metrics.EffectMeasured:
		return onEffect(opening, t)
	}

	title, delay := metrics.Title(t.Metric), tableprint.RoundedWait(t.Seconds)
	switch {
	case t.Instead != "":
		return fmt.Sprintf("%s, the advice is to %s.", opening, t.Instead)
	case t.Outcome == metrics.Fails:
		return fmt.Sprintf("%s, the advice differs, and today's %s is %s.", opening, title, delay)
	}
	return fmt.Sprintf("%s, the %s is %s, instead of %s.", opening, title, delay, tableprint.RoundedWait(h.Seconds))
}

// OnHolding is a sentence on all tests that the answer tells of and that change nothing. It may be "".
func (h Holds) OnHolding() string {
	holding := lists.Filter(h.Tests, func(t Held) bool { return t.Outcome == metrics.StillHolds && !h.isUntold(t) })
	if holding == nil {
		return ""
	}
	return h.onHolding(lists.Map(holding, func(t Held) string { return t.Clause }))
}

// onHolding sums up the tests that change nothing.
func (h Holds) onHolding(clauses []string) string {
	switch {
	case h.IsAside && h.Decision.IsOfSize():
		return fmt.Sprintf("The size of %s also holds %s.", text.Count(h.Nodes, "node"), listOfClauses(clauses))
	case h.IsAside:
		return fmt.Sprintf("The advice on the scheduler's settings also holds %s.", listOfClauses(clauses))
	case h.LacksGrowth:
		return fmt.Sprintf("The size for today's demand also holds %s.", listOfClauses(clauses))
	}
	return fmt.Sprintf("The answer also holds %s.", listOfClauses(clauses))
}

// onOverturning names a test of the headline again, for a remedy that stands far from the headline.
func (h Holds) onOverturning(t Held) string { return fmt.Sprintf("The answer changes %s.", t.Clause) }

func (h Holds) onSize(opening string, t Held) string {
	title, wait := metrics.Title(t.Metric), tableprint.RoundedWait(t.Seconds)
	missesBound := h.missesBound(t)
	switch {
	case t.Instead != "":
		return fmt.Sprintf("%s, it costs less to %s.", opening, t.Instead)
	case t.Code == notice.LastWeeks && t.Outcome == metrics.Shifts:
		return fmt.Sprintf("%s, the %s was %s, which still meets the target.", opening, title, wait)
	case t.Code == notice.LastWeeks && missesBound:
		return fmt.Sprintf("%s, however, the %s was %s, which misses the target.", opening, title, wait)
	case t.Outcome == metrics.Shifts:
		return fmt.Sprintf("%s, the %s is %s, which still meets the target.", opening, title, wait)
	case t.Outcome == metrics.Needless && t.Nodes == nil:
		return fmt.Sprintf("%s, today's settings meet the target too.", opening)
	case t.Nodes != nil && (t.Outcome == metrics.Fails || h.LacksGrowth):
		return fmt.Sprintf("%s, the target takes %s instead of %d.", opening, text.Count(*t.Nodes, "node"), h.Nodes)
	case t.Outcome == metrics.Needless && *t.Nodes <= h.TodaysNodes:
		return fmt.Sprintf("%s, the target takes %s instead of %d, so you need not buy any.", opening, text.Count(*t.Nodes, "node"), h.Nodes)
	case t.Outcome == metrics.Needless:
		return fmt.Sprintf("%s, you need to buy only %s, instead of %d.", opening, text.Count(*t.Nodes-h.TodaysNodes, "node"), h.Nodes-h.TodaysNodes)
	case t.IsOverstated && missesBound:
		return fmt.Sprintf("%s, the replay misses the target, with a %s of %s. That wait is probably too high, because your users seem to fit "+
			"their jobs to the free GPUs, and the jobs that gangplan adds for this test do not.", opening, title, wait)
	case missesBound:
		return fmt.Sprintf("%s, the %s is %s, which misses the target.", opening, title, wait)
	case t.IsOverloaded:
		return fmt.Sprintf("%s, more work arrives than the cluster can do.", opening)
	}
	return fmt.Sprintf("%s, the cluster may miss a target.", opening)
}

// changeOf goes from the other side of a test to the decided one.
func changeOf(t Held) Change { return Change{Before: Wait(t.OtherSeconds), After: Wait(t.Seconds)} }

func onChanges(opening string, t Held) string {
	title, change := metrics.Title(t.Metric), changeOf(t)
	switch {
	case t.Instead != "":
		return fmt.Sprintf("%s, the advice is to %s.", opening, t.Instead)
	case t.Outcome == metrics.Shifts:
		return fmt.Sprintf("%s, the changes still help, and the %s %s.", opening, title, change)
	case t.Outcome == metrics.Needless:
		return fmt.Sprintf("%s, the changes no longer clearly help, because the %s then %s.", opening, title, change)
	case change.After.low <= change.Before.low:
		return fmt.Sprintf("%s, the changes are not safe, because some jobs then fare much worse with them.", opening)
	}
	return fmt.Sprintf("%s, the changes do harm, because the %s then %s.", opening, title, change)
}

func (h Holds) onPolicy(opening string, t Held) string {
	chosen, other := h.names()
	title, change := metrics.Title(t.Metric), changeOf(t)
	switch t.Outcome {
	case metrics.Fails:
		return fmt.Sprintf("%s, %s is better than %s, with a %s of %s against %s.", opening, other, chosen, title, change.Before, change.After)
	case metrics.Needless:
		return fmt.Sprintf("%s, %s is no longer clearly better than %s, with a %s of %s against %s.", opening, chosen, other, title, change.After, change.Before)
	}
	return fmt.Sprintf("%s, the choice stays, and the %s is %s under %s and %s under %s.", opening, title, change.After, chosen, change.Before, other)
}

func onEffect(opening string, t Held) string {
	title, change := metrics.Title(t.Metric), changeOf(t)
	switch t.Outcome {
	case metrics.Fails:
		return fmt.Sprintf("%s, the what-if has the opposite effect, and the %s %s.", opening, title, change)
	case metrics.Needless:
		return fmt.Sprintf("%s, the what-if has no clear effect on the %s, which then %s.", opening, title, change)
	}
	return fmt.Sprintf("%s, the %s %s.", opening, title, change)
}

// names returns the name of the decided side and the name of the other side.
func (h Holds) names() (decided, other string) {
	if len(h.Names) == 2 {
		return h.Names[0], h.Names[1]
	}
	if h.Decision == metrics.EffectMeasured {
		decided = BaseLabel(true)
	}
	return cmp.Or(decided, "with the changes"), BaseLabel(false)
}

// CopiesOverstate returns the finding on an answer for more demand whose copied jobs overstate the waits.
func CopiesOverstate(buys bool) notice.Note {
	const cause = "Your users seem to fit their jobs to the free GPUs, and the added jobs do not."
	if buys {
		return notice.Doubt(notice.CopiesOverstate, "%s So these waits, and this purchase, are probably too high.", cause)
	}
	return notice.Doubt(notice.CopiesOverstate, "%s So these waits are probably too high.", cause)
}

// capital lets a clause begin a sentence.
func capital(clause string) string { return strings.TrimSuffix(text.Sentence(clause), ".") }

// metOverWholeLog is the verdict on nodes that miss the target in the last weeks. It has their wait, unless another sentence does.
func metOverWholeLog(h *metrics.Holds, hasFigure bool) string {
	nodes := text.Count(h.Nodes, "node")
	if hasFigure {
		return fmt.Sprintf("Your %s met the target over the whole log.", nodes)
	}
	return fmt.Sprintf("Your %s met the target over the whole log, with a %s of %s.", nodes, metrics.Title(h.Metric), tableprint.RoundedWait(h.Seconds))
}
