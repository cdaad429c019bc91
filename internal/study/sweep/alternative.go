package sweep

import (
	"fmt"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The recommended changes are chosen by the delays, and a size mostly by a wait. This file decides whether those changes can
// stand in for the size.

// weighsChangesAgainst reports whether the first reply is a headline on a size, and some changes are recommended.
func (r *Review) weighsChangesAgainst(first reply) bool {
	return r.namesSize(first.role) && r.grid.Refusal == nil && !r.effectLeads() && r.recommendation().HasChanges()
}

// sizeNeedsChanges reports whether the named size has the recommended changes. It then meets every target with them.
func (r *Review) sizeNeedsChanges() bool { return r.named != nil && r.IsRecommended(r.named) }

// lengthened returns a measure of the headline's size that the recommended changes make worse on the same nodes, or nil.
func (r *Review) lengthened() *Measure {
	changed := r.changed(r.Base)
	if changed == nil || r.sizeNeedsChanges() || !r.weighsChangesAgainst(r.replies()[0]) {
		return nil
	}

	ofTargets := lists.Map(r.targets, func(t size.Target) *Measure { return r.timeMeasure(t.Metric) })
	for _, m := range append(ofTargets, r.Leading()) {
		if m.lengthens(r.Base, changed) {
			return m
		}
	}
	return nil
}

// lengthens reports whether a time rises by over a minute and by enough to show in a table, or is lost because
// some jobs never finish.
func (m *Measure) lengthens(before, after *Setup) bool {
	if m.Values(before) != nil && after.Fault != "" {
		return true
	}
	from, to := m.Mean(before), m.Mean(after)
	return to-from > time.Minute.Seconds() && m.Format(to) != m.Format(from)
}

// IsNoAlternative reports whether a setup has recommended changes that the headline and its chart leave out.
func (r *Review) IsNoAlternative(s *Setup) bool { return r.IsRecommended(s) && r.lengthened() != nil }

// lengtheningSentence follows the recommendation under Also, and says why that is not in the headline.
func (r briefing) lengtheningSentence() string {
	m, changed := r.lengthened(), r.changed(r.Base)
	if changed.Fault != "" {
		return "That spares no nodes, as some jobs would never finish."
	}
	return fmt.Sprintf("That spares no nodes, as the %s %s.", m.Title, answer.Change{Before: m.value(r.Base), After: m.value(changed)})
}
