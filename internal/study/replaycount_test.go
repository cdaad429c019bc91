package study

import (
	"slices"
	"testing"
)

func TestTheSizeOfALogOnlyLowersItsReplays(t *testing.T) {
	for purpose, most := range map[Purpose]int{ForAnswer: 50_000, ForCheck: 10_000, ForCells: 5_000} {
		got := []int{purpose.Replays(most), purpose.Replays(most + 1), purpose.Lowered(20, most), purpose.Lowered(20, most+1)}
		if !slices.Equal(got, []int{5, 1, 20, 1}) {
			t.Errorf("around %d jobs, the replays are %v", most, got)
		}
	}
}
