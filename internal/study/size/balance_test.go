package size

import "testing"

// The made-up log has five models. Two of them have 30 nodes each and about the same load, and 24 more nodes suffice.
func TestAPurchaseOfTwoModelsIsBalanced(t *testing.T) {
	if testing.Short() {
		t.Skip("only a search on thousands of jobs is cut short")
	}

	const site = "policies: [backfill]\ncluster: {from: {file: testdata/lopsided/nodes.csv}}\nworkload: {trace: testdata/lopsided/jobs.csv.gz}"
	f, bought, _ := choiceOf(t, site, "p95<=1h")
	if added := f.Choice.Owned.nodes() - f.Today.Nodes; added > 24 || !f.choiceNotes.Has(CombinationsLeft) {
		t.Errorf("purchase = %s with %q, want at most 24 nodes from a search that was cut short", bought, f.choiceNotes.Strings())
	}
}
