package quota

import "testing"

func TestReleasesGrowOnlyWhereRoomMayHave(t *testing.T) {
	tree := &Tree{frs: 1, parent: []int32{2, 2, None, None}, cells: make([]cell, 4), isTouched: make([]bool, 4), frees: make([]int64, 4)}
	tree.Use(0, 0, 8)
	if got := tree.Releases(1); got != 0 {
		t.Errorf("releases after a use = %d, want 0", got)
	}
	tree.Free(0, 0, 8)
	if sibling, other := tree.Releases(1), tree.Releases(3); sibling != 1 || other != 0 {
		t.Errorf("releases = %d in the cohort and %d outside, want 1 and 0", sibling, other)
	}
}
