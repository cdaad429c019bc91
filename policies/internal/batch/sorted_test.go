package batch

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSortedKeepsOrderInShortChunks(t *testing.T) {
	var s Sorted[int]
	r, members := rand.New(rand.NewPCG(1, 2)), map[int]bool{}
	for _, percentAdded := range []int{90, 30, 0, 0, 60} {
		for range 10_000 {
			x, member := r.IntN(2000), r.IntN(100) < percentAdded
			s.SetMember(x, member, cmp.Compare)
			if members[x] = true; !member {
				delete(members, x)
			}
		}
		want := slices.Sorted(maps.Keys(members))
		if !slices.Equal(slices.Collect(s.All()), want) || s.Len() != len(want) ||
			len(want) > 0 && s.First() != want[0] {
			t.Fatalf("wrong items after a round with %d %% additions", percentAdded)
		}
		if slices.ContainsFunc(s.chunks, func(c []int) bool { return len(c) > maxChunk }) {
			t.Fatal("a chunk was not split")
		}
	}
}
