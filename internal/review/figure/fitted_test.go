package figure

import (
	"testing"

	"gonum.org/v1/plot/vg"
)

func TestATitleThatNearlyFitsIsNotCut(t *testing.T) {
	const title = "all-reduce slowdown"
	for share, isWhole := range map[vg.Length]bool{1: true, 0.9: true, 0.5: false} {
		room := share * titleStyle.Width(title)
		if got := cut(title, fitted(title, titleStyle, room), room); (got == title) != isWhole {
			t.Errorf("in %v of its width: %s", share, got)
		}
	}
}
