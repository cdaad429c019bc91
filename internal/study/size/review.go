package size

import (
	"cmp"
	"math"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// review returns what the slides need of an answer, beyond its brief.
func (a *Answer) review(b *answer.Brief) answer.Review {
	r := answer.Review{Log: a.Log, Currency: a.Currency(), IsNewCluster: a.Log == nil && a.Policies[0].Today == nil}
	r.Changes = ranking.ChangeSteps(b.Ruling)
	targets := a.question.Targets
	r.HasOtherTargets, r.Headroom = len(targets) > 1, a.question.Headroom
	for _, f := range a.Policies {
		if f.Choice != nil && (len(a.Policies) == 1 || f.Policy == b.Ruling.Policy) {
			r.Purchase, r.ShortPurchase, r.Mix = f.Choice.Owned.Purchase(), f.Choice.Owned.ShortPurchase(), f.Mix.Step()
		}
	}
	if len(targets) == 0 || !targets[0].BoundsTime() {
		return r
	}
	r.Metric, r.BoundSeconds = targets[0].Metric, targets[0].Value

	f, ruling := &a.Policies[0], b.Ruling
	if len(a.Policies) > 1 || f.Today == nil || f.Mix != nil || f.Offers != nil || ruling.Nodes == nil {
		return r
	}
	r.IsPlain, r.RecordedSeconds = len(ruling.Changes) == 0, f.Today.Recorded.Known(r.Metric)

	for _, row := range b.Rows {
		row.IsBase = row.Nodes == f.Today.Nodes && !(row.Advised && ruling.Kind == answer.MakeChanges)
		row.Name = "With " + cmp.Or(answer.SizeLabel(nil, row.Nodes-f.Today.Nodes), "higher quotas")
		switch {
		case row.IsBase && r.RecordedSeconds != nil && row.ExpectedWait != nil && math.Abs(row.ExpectedWait.High-*r.RecordedSeconds) < 1:
			row.Name, row.Kind = "Today, as recorded", answer.RecordedRow
		case row.IsBase:
			row.Name = "With today's nodes"
		case row.Advised:
			r.Cost = row.AddedCost
		case ruling.HasSaferSize() && row.Nodes == *ruling.NodesWithHeadroom:
			r.SaferCost = row.AddedCost
		default:
			continue
		}
		r.Options = append(r.Options, row)
	}
	r.Options = answer.KeyRows(r.Options)
	return r
}
