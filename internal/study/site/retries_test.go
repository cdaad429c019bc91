package site

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
)

func TestBareQuotasShareACohortOnlyUnderTopology(t *testing.T) {
	const own = "queues=[{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 32}}]"
	for _, c := range []struct {
		name    string
		options Options
		sets    []string
		cohort  string
		borrows bool
	}{
		{"stated quotas", Options{Policy: "gang-topology", Quotas: "a=8,b=32"}, nil, quotas.PoolsCohort, false},
		{"inferred quotas", Options{Policy: "gang-topology"}, nil, quotas.PoolsCohort, false},
		{"borrowing", Options{Policy: "gang-topology", Quotas: "a=8,b=32"}, []string{"queues[a].cohort=all", "queues[b].cohort=all"}, "all", true},
		{"no topology today", Options{Policy: "gang", Quotas: "a=8,b=32"}, nil, "", false},
		{"the user's own queues", Options{Policy: "gang-topology", ListsQueues: true}, []string{own}, "", false},
	} {
		s, err := settle(t.Context(), t, limitedLog, c.options, c.sets...).Scenario()
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range s.Config.Queues {
			if borrows := !quotas.CannotBorrow(&q); q.Cohort != c.cohort || borrows != c.borrows {
				t.Errorf("%s: queue %s has the cohort %q and borrows = %v, want %q and %v", c.name, q.Name, q.Cohort, borrows, c.cohort, c.borrows)
			}
		}
		if isListed := s.Assumptions.Facts().Has(notice.FactSharedRetries); !c.borrows && isListed != (c.cohort != "") {
			t.Errorf("%s: listed among the assumptions = %v, want %v", c.name, isListed, !isListed)
		}
	}
}
