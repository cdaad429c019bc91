package advise

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Two small jobs spread over both nodes, and keep the job of a whole node waiting.
func TestAdviceToPackHasAPremiseIfTheSiteMayPack(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 2, gpus: 8}}
workload: {jobs: [{id: small, count: 2, gpus: 1, duration: 10h}, {id: large, submit: 1m, gpus: 8, duration: 10h}]}
`
	for assumed, want := range map[string][]string{"facts: [{code: may-pack}]": {metrics.PodsAreSpread}, "assumed: [something else]": nil} {
		a := find(t, ask(parse(t, site+assumed+"\n"), t.TempDir(), "per-pod"))
		if got := a.decision().Premises; !a.advises("packing") || !slices.Equal(got, want) {
			t.Errorf("if %s: the changes %q have the premises %q, want %q", assumed, NamesOf(a.Changes), got, want)
		}
		if got := SitePremises([]string{FairShare}, a.advised.Scenario); got != nil {
			t.Errorf("if %s: a change that packs nothing has the premises %q", assumed, got)
		}
	}
}

func TestAdviceOnMoreNodesKeepsTheDoubtOnPacking(t *testing.T) {
	for hosts, want := range map[int]bool{1: false, 4: true} { // only one node is too few
		needless := adviceOnPairs(t, hosts).Answer().Brief.Needless
		if got := slices.Contains(needless, notice.MayPack); got != want {
			t.Errorf("on %d nodes, the doubt is needless: %v, want %v", hosts, got, want)
		}
	}
}
