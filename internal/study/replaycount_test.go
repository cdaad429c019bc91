package study

import (
	"slices"
	"testing"
)

func TestTheSizeOfALogOnlyLowersItsReplays(t *testing.T) {
	for _, c := range []struct {
		purpose      Purpose
		most, fewest int
	}{{ForAnswer, 50_000, 1}, {ForRivals, 10_000, 2}, {ForCheck, 10_000, 1}, {ForCells, 5_000, 1}} {
		purpose, most := c.purpose, c.most
		got := []int{purpose.Replays(most), purpose.Replays(most + 1), purpose.lowered(20, most), purpose.lowered(20, most+1), purpose.lowered(1, most+1)}
		if !slices.Equal(got, []int{5, c.fewest, 20, c.fewest, 1}) {
			t.Errorf("around %d jobs, the replays are %v", most, got)
		}
	}
}
