package ranking

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file says what other sizes of a cluster do to its quotas.

// WithoutGrowingQuotas drops the clause that only repeats the premise QuotasGrow, for an answer that has that.
func WithoutGrowingQuotas(assumed []answer.Sentence) []answer.Sentence {
	return lists.Filter(assumed, func(clause answer.Sentence) bool { return clause.Code != onGrowingQuotas })
}

// QuotaClause words the changes of some sizes for the line Assumed. It is nil if all of them are.
func QuotaClause(changes ...*hardware.QuotaChange) []answer.Sentence {
	changes = lists.Filter(changes, func(c *hardware.QuotaChange) bool { return c != nil })
	if len(changes) == 0 {
		return nil
	}

	var all hardware.QuotaChange
	for _, c := range changes {
		if c.ForPools != "" {
			return answer.Plain("the quotas count the largest pool in every row, even while nothing is rented (" + c.ForPools + ")")
		}
		all.Grow = all.Grow || c.Grow
		all.Shrink = all.Shrink || c.Shrink
		all.Stay = all.Stay || c.Stay
		all.SomeAreFixed = all.SomeAreFixed || c.SomeAreFixed
	}

	var verbs []string
	if all.Grow {
		verbs = append(verbs, "grow")
	}
	if all.Shrink {
		verbs = append(verbs, "shrink")
	}
	clause := "the quotas " + text.List(verbs) + " with the nodes"
	if all.SomeAreFixed {
		clause = "the varied quotas are as labelled, and the others " + text.List(verbs) + " with the nodes"
	}
	switch {
	case verbs == nil:
		clause = "the quotas stay as they are"
	case all.Stay && all.Shrink:
		clause += ", but the quota of a team that cannot borrow stays, up to the GPUs that are left"
	case all.Stay:
		clause += ", and stay as they are on fewer nodes"
	}
	if onlyGrow := all == (hardware.QuotaChange{Grow: true}); onlyGrow {
		return answer.Coded(onGrowingQuotas, clause)
	}
	return answer.Plain(clause)
}

// AssumedQuotas is the QuotaClause of some rows.
func AssumedQuotas(rows []*Candidate) []answer.Sentence {
	return QuotaClause(lists.Map(rows, func(c *Candidate) *hardware.QuotaChange { return c.setup().QuotaChange })...)
}
