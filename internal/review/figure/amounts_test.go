package figure

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/svgtext"
)

func TestTheTextOfABarStaysAtItsEndBesideALongRange(t *testing.T) {
	layer := Layer{Values: []float64{7, 7}, Texts: []string{"plain", "ranged"}, Ranges: []Range{{7, 7}, {0, 35}}}
	bars := &Bars{Grouped: true, Categories: []string{"a", "b"}, Layers: []Layer{layer}}
	page := textsOf(t, &Chart{Panels: []Panel{{Bars: bars}}})

	leftOf := func(words string) float64 {
		return page.Texts[slices.IndexFunc(page.Texts, func(text svgtext.Text) bool { return text.Words == words })].Left
	}
	if got, want := leftOf("ranged"), leftOf("plain"); got != want {
		t.Errorf("the text begins at %.0f points, want %.0f as without a range", got, want)
	}
}
