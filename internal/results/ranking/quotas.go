package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// This file says how the rows of a comparison treat the quotas of the queues.

// noQuotasMark follows the label of a row whose policy ignores the quotas. A chart has room for words.
const noQuotasMark, noQuotasWords = "§", " (no quotas)"

func (c *Candidate) ignoresQuotas() bool { return c.setup().IgnoresQuotas() }

// hasResourceQuotas reports whether the policy keeps the quotas by refusing single pods.
func (c *Candidate) hasResourceQuotas() bool { return c.setup().ResourceQuotas != nil }

// QuotaLegend explains noQuotasMark, if a candidate has it.
func QuotaLegend(all []*Candidate) []string {
	if !slices.ContainsFunc(all, (*Candidate).ignoresQuotas) {
		return nil
	}
	return []string{"A row with " + noQuotasMark + " ignores the quotas."}
}

// NoPoolFlavors is the assumption of a run with metrics.Setup.LacksPoolFlavors.
const NoPoolFlavors = "Kueue has no flavor for each pool, so it admits jobs to full pools and may look worse than it is"

func (c *Candidate) lacksPoolFlavors() bool { return c.setup().LacksPoolFlavors }

// AssumedFlavors returns NoPoolFlavors if it holds for some row.
func AssumedFlavors(rows []*Candidate) []string {
	if !slices.ContainsFunc(rows, (*Candidate).lacksPoolFlavors) {
		return nil
	}
	return []string{NoPoolFlavors}
}

// AssumedOperators has a clause on the rows with ResourceQuotas, if there are any. Gangs often split such a quota, so
// the delays of those rows rest on how soon somebody separates them.
func AssumedOperators(rows []*Candidate) []string {
	rows = lists.Filter(rows, (*Candidate).hasResourceQuotas)
	seconds := lists.Map(rows, func(c *Candidate) float64 { return c.setup().ResourceQuotas.OperatorSeconds })
	counts := lists.Map(rows, func(c *Candidate) float64 { return float64(c.Interventions()) })
	return OperatorClause(seconds, counts)
}

// OperatorClause is AssumedOperators for the operator's time and the number of interventions in each of some runs.
func OperatorClause(seconds, counts []float64) []string {
	if len(seconds) == 0 {
		return nil
	}

	const premise = "kube-scheduler's quotas are ResourceQuotas"
	if slices.Max(seconds) == 0 {
		return []string{premise + ", and no operator suspends blocked gangs"}
	}

	times := text.Span(counts, whole) + " times"
	if slices.Max(counts) == 0 {
		times = "never needed"
	} else if slices.Min(counts) == 1 && slices.Max(counts) == 1 {
		times = "once"
	}
	return []string{premise + ", and each team's operator clears blocked gangs after " + text.Span(seconds, tableprint.Duration) + " (" + times + ")"}
}
