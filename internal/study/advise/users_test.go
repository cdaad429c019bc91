package advise

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAnAdviceNamesTheUserWhoLoses(t *testing.T) {
	f := parse(t, "replays: 1\n"+twoQueues+listed+`  - {id: a, queue: a, tenant: lab, user: ann, count: 4, gpus: 8, duration: 10h}
  - {id: b, queue: b, tenant: lab, user: bob, submit: 1h, gpus: 8, duration: 1h}`)
	a := find(t, ask(f, "", "gang-topology", "reclaim"))
	want(t, a, Change, "borrowing")

	if bob := (Loser{Kind: metrics.ByUser, Name: "bob", After: 9}); !slices.Contains(a.Losers, bob) {
		t.Errorf("losers = %v, want %v among them", a.Losers, bob)
	}
	isUser := func(l Loser) bool { return l.Kind == metrics.ByUser }
	if slices.ContainsFunc(a.Recommendation.Losers, isUser) {
		t.Errorf("the recommendation has the losers %v, want no user", a.Recommendation.Losers)
	}
}
