package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study"
)

// The made-up log has five models. Two of them have 30 nodes each and about the same load, and 24 more nodes suffice.
func TestAPurchaseOfTwoModelsIsBalanced(t *testing.T) {
	fulltest.Only(t, "only a search on thousands of jobs is cut short")

	const site = "policies: [backfill]\ncluster: {from: {file: testdata/lopsided/nodes.csv}}\nworkload: {trace: testdata/lopsided/jobs.csv.gz}"
	f, bought, _ := choiceOf(t, site, "p95<=1h")
	if added := f.Choice.Owned.nodes() - f.Today.Nodes; added > 24 || !f.choiceNotes.Has(CombinationsLeft) {
		t.Errorf("purchase = %s with %q, want at most 24 nodes from a search that was cut short", bought, f.choiceNotes.Strings())
	}
}

func TestASearchThatWasCutShortClaimsNoMinimum(t *testing.T) {
	const site = "policies: [backfill]\ncluster: {nodes: [{name: n, count: 2, gpus: 8}]}\nworkload: {jobs: [{id: j, count: 3, gpus: 8, duration: 2h}]}"
	targets, err := ParseTargets([]string{"p95<=1h"})
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask(nil, &study.Evaluator{Base: parse(t, site)}, targets)
	if err != nil {
		t.Fatal(err)
	}
	_, f := findAnswer(t, q)

	saysFound := func() bool { return f.firstValue(q, f.sufficient).Standing == answer.SmallestTested }
	if saysFound() {
		t.Error("a whole search says that it has only found its size")
	}
	f.choiceNotes.Add(notice.Warning(CombinationsLeft, "Another combination may cost less."))
	if !saysFound() {
		t.Error("a search that was cut short claims the fewest nodes")
	}
}
