package quota

import "testing"

// A tree whose quota was set equals one that was built with it, also in what counts at the cohort.
func TestSetNominalKeepsUsage(t *testing.T) {
	build := func(nominal int64) *Tree {
		lends := Group{Covers: [Resources]bool{true}, Flavors: []FlavorQuota{{Quota: [Resources]Quota{{Nominal: nominal, Lending: Max(4)}}}}}
		tree := New([]Queue{
			{Name: "a", Cohort: "c", Groups: []Group{lends}},
			{Name: "b", Cohort: "c", Covers: [Resources]bool{true}, Nominal: Amounts{8}},
		})
		tree.Use(0, 0, 9)
		tree.Use(1, 0, 2)
		return tree
	}
	for _, nominal := range []int64{0, 6, 20} {
		got, want := build(10), build(nominal)
		got.SetNominal(0, Item{Amount: nominal})
		state := func(tree *Tree, node int32) [4]int64 {
			return [4]int64{tree.Usage(node, 0), tree.Available(node, 0), tree.Potential(node, 0), tree.Subtree(node, 0)}
		}
		for node := range int32(want.Nodes()) {
			if state(got, node) != state(want, node) {
				t.Errorf("with %d, %s has %v, want %v", nominal, want.Name(node), state(got, node), state(want, node))
			}
		}
		if unused := got.Unused(); unused.Usage(0, 0) != 0 || got.Usage(0, 0) != 9 {
			t.Errorf("the copy uses %d and the original %d, want 0 and 9", unused.Usage(0, 0), got.Usage(0, 0))
		}
	}
}
