package stats

import (
	"math"
	"testing"
)

func TestFisher(t *testing.T) {
	// Of the 70 ways to draw four of eight, 1 + 16 + 16 + 1 are as uneven as three against one.
	if got := Fisher(3, 4, 1, 4); math.Abs(got-34.0/70) > 1e-9 {
		t.Errorf("p is %v", got)
	}
}
