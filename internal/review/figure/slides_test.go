package figure

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/recorder"
)

func TestALongTableKeepsItsTypeOnFurtherPages(t *testing.T) {
	for notes, wantPages := range map[int]int{3: 1, 30: 2} {
		table := &Table{Header: []string{"", "work delay", "job delay of foundation-models-pretraining"}, Words: 1}
		table.Rows = [][]string{{"today", "1h", "2h"}, {strings.Repeat("quotas recommendation-and-ranking=96, ", 5), "3h", "4h"}}
		footnotes := []string{"Delay: a term.", "Idle: a term."}
		for i := range notes {
			table.Notes = append(table.Notes, Note{Text: fmt.Sprint("note ", i)})
		}

		pages := (&Chart{Title: "Figures", Table: table, Footnotes: footnotes, Width: 40.0 / 3, Height: 7.5}).Paginate(11)
		var drawn []string
		for _, page := range pages {
			texts := textsOf(t, page)
			for _, text := range texts.Texts {
				drawn = append(drawn, text.Words)
				if text.Points < 11 {
					t.Errorf("%q has %g points", text.Words, text.Points)
				}
			}
			for _, clash := range texts.Clashes() {
				t.Error(clash)
			}
		}
		if !slices.Contains(drawn, footnotes[1]) {
			t.Errorf("texts = %q, want a line for %q", drawn, footnotes[1])
		}
		if len(pages) != wantPages || !slices.Contains(drawn, "4h") || !slices.Contains(drawn, fmt.Sprint("note ", notes-1)) {
			t.Errorf("%d notes give %d pages, want %d with all texts: %q", notes, len(pages), wantPages, drawn)
		}
	}
}

func TestHeatMapsWithoutTextsShareAScaleOnlyForOneFigure(t *testing.T) {
	hours, share := &Heat{Label: "hours", Values: [][]float64{{0, 300}}}, &Heat{Label: "share", Values: [][]float64{{0.1, 0.5}}}
	c := &Chart{Panels: []Panel{{Heat: hours}, {Heat: share}}}
	if top := c.shadeOf(share).axis.Max; top != 0.5 || c.hasColourBar() {
		t.Errorf("the scale of the share ends at %g, want 0.5 and no colour bar", top)
	}

	share.Label = hours.Label
	if top := c.shadeOf(share).axis.Max; top != 300 || !c.hasColourBar() {
		t.Errorf("the scale of one figure ends at %g, want 300 and a colour bar", top)
	}
}

type sizedRecorder struct{ recorder.Canvas }

func (*sizedRecorder) Size() (width, height vg.Length) { return 8 * vg.Inch, 4 * vg.Inch }

func TestWordsThatAreMissingOrRunFromTheRightGetNumbers(t *testing.T) {
	legible, first, second := &Chart{Title: "Équipe Ωμέγα Жук 1.5× –"}, &Chart{Title: "语音 and 视觉"}, &Chart{Title: "视觉 and של"}
	if got, want := NumberIllegibleWords(legible, first, second), []string{"语音", "视觉", "של"}; !slices.Equal(got, want) {
		t.Errorf("words = %q, want %q", got, want)
	}
	for chart, title := range map[*Chart]string{legible: legible.Title, first: "#1 and #2", second: "#2 and #3"} {
		canvas := &sizedRecorder{}
		chart.drawOn(canvas)
		var texts []string
		for _, action := range canvas.Actions {
			if text, isText := action.(*recorder.FillString); isText {
				texts = append(texts, text.String)
			}
		}
		if got := strings.Join(texts, " "); got != title {
			t.Errorf("%s is drawn as %q, want %q", chart.Title, got, title)
		}
	}
}

func TestFewCurvesNeedNoLegend(t *testing.T) {
	c := &Chart{Panels: []Panel{{Y: Axis{Label: "the expected wait"}, Lines: []Line{
		{Name: "today", Points: []Point{{1, 9}, {2, 1}}},
		{Name: "with packing and with borrowing", Points: []Point{{1, 5}, {2, 1}}},
	}}}}
	page := textsOf(t, c)
	if len(c.entriesAbove(550)) > 0 || !page.Has("today") || len(page.Clashes()) > 0 {
		t.Errorf("want the names at the lines, and apart: %q", page.Clashes())
	}
	for _, text := range page.Texts {
		if text.Words == "the expected wait" && text.Right-text.Left < 3*text.Points {
			t.Error("the label of Y stands on its side")
		}
	}

	c.Panels[0].Lines[1].Points[1].X = 1.5
	page = textsOf(t, c)
	if len(c.entriesAbove(550)) > 0 || !page.Has("today") || !page.Has(c.Panels[0].Lines[1].Name) || len(page.Clashes()) > 0 {
		t.Errorf("if a line ends early, want the names in the panel, and apart: %q", page.Clashes())
	}

	c.Panels[0].Lines = append(c.Panels[0].Lines, Line{Name: "third", Points: []Point{{1, 3}, {2, 2}}})
	if len(c.entriesAbove(550)) != 3 {
		t.Error("want a legend for three lines that do not end together")
	}
}

func TestGroupedBarsHaveTheirNamesWhereThereIsRoom(t *testing.T) {
	for name, wantEntries := range map[string]int{"with borrowing": 0, strings.Repeat("with borrowing ", 10): 2} {
		bars := &Bars{Grouped: true, Categories: []string{"llm"}, Layers: []Layer{
			{Name: "today", Values: []float64{9}, Texts: []string{"9h"}},
			{Name: name, Values: []float64{1}, Texts: []string{"1h"}},
		}}
		c := &Chart{Panels: []Panel{{X: Axis{Max: 9}, Bars: bars}}}
		page := textsOf(t, c)
		if got := len(c.entriesAbove(550)); got != wantEntries || !page.Has("today") || len(page.Clashes()) > 0 {
			t.Errorf("%q: the legend has %d entries, want %d; clashes: %q", name, got, wantEntries, page.Clashes())
		}
	}
}

func TestALegendHasOnlyTheRangesAndLayersThatCanBeSeen(t *testing.T) {
	for size, want := range map[float64]int{0: 1, 0.1: 2, 30: 3} {
		stack := &Stack{Edges: []float64{0, 1}, Layers: []Layer{{Name: "running", Values: []float64{100}}, {Name: "held", Values: []float64{size}}}}
		line := Line{Points: []Point{{0, 1}}, Band: []Range{{1, 1 + size}}}
		c := &Chart{RangeName: "range", Panels: []Panel{{Stack: stack, Lines: []Line{line}}}}
		if got := len(c.entries()); got != want {
			t.Errorf("with a layer and a band of %g, the legend has %d entries, want %d", size, got, want)
		}
	}
}

func TestLongNamesBesideManyPanelsAreDrawn(t *testing.T) {
	for letters := 20; letters < 60; letters += 3 {
		c := &Chart{Columns: 5}
		for i := range c.Columns {
			bars := &Bars{Grouped: true, Categories: []string{""}, Layers: []Layer{{Values: []float64{1}}}}
			if i == 0 {
				bars.Categories[0] = strings.Repeat("name ", letters/5) + strings.Repeat("n", letters%5)
			}
			c.Panels = append(c.Panels, Panel{Bars: bars})
		}

		var svg strings.Builder
		if err := c.Write(&svg, "svg"); err != nil || strings.Contains(svg.String(), "NaN") {
			t.Errorf("a name of %d letters leaves the panels without a place: %v", letters, err)
		}
	}
}

func TestOnlyAnSVGLeavesRoomForAWiderFont(t *testing.T) {
	c := &Chart{Title: strings.Repeat("word ", 10)}
	width := textStyle(13, true, ink).Width(c.Title) * 0.9

	inSVG, _, _ := c.blocks(width)
	inPDF, _, _ := c.withEmbeddedFont().blocks(width)
	if len(inSVG.lines) != 2 || len(inPDF.lines) != 1 {
		t.Errorf("the title is %q in an SVG and %q in a PDF, want two lines and one", inSVG.lines, inPDF.lines)
	}
}

func TestATitleDoesNotEndInALoneWord(t *testing.T) {
	c := &Chart{Title: strings.Repeat("word ", 12)}
	title, _, _ := c.blocks(textStyle(13, true, ink).Width(strings.Repeat("word ", 11)))
	if len(title.lines) != 2 || len(strings.Fields(title.lines[1])) != 4 {
		t.Errorf("lines = %q, want two, the last with four words", title.lines)
	}
}

func TestAPanelsTitleBreaksBeforeItsParenthesis(t *testing.T) {
	const title = "work delay (how much later jobs end)"
	for width, want := range map[vg.Length][]string{400: {title}, 180: {"work delay", "(how much later jobs end)"}} {
		if got := wrappedAtParenthesis(title, titleStyle, width); !slices.Equal(got, want) {
			t.Errorf("in %g points, the lines are %q, want %q", width, got, want)
		}
	}
}

func TestTheLabelOfAHeatMapStandsBesideItsRowsWhereThereIsRoom(t *testing.T) {
	heat := &Heat{Columns: []string{"12"}, Rows: []string{"1×", "2×"}, Values: [][]float64{{1}, {2}}, Texts: [][]string{{"1h"}, {"2h"}}}
	for inches, want := range map[float64]int{11: 2, 3: 0} {
		c := &Chart{Width: inches, Panels: []Panel{{Title: "delay", Y: Axis{Label: "llm's quota (GPUs)"}, Heat: heat}}}
		if lines, clashes := c.labelInStrip(0), textsOf(t, c).Clashes(); len(lines) != want || len(clashes) > 0 {
			t.Errorf("on %g inches, the strip has %q, want %d lines; clashes: %q", inches, lines, want, clashes)
		}
	}
}

func TestACalloutAvoidsABandIfItCan(t *testing.T) {
	at := vg.Point{X: 200, Y: 20}
	for name, c := range map[string]struct {
		band          vg.Rectangle
		lines         int
		isAboveTheDot bool
	}{
		"no band":      {vg.Rectangle{}, 1, true},
		"a narrow gap": {vg.Rectangle{Min: vg.Point{X: 195}, Max: vg.Point{X: 400, Y: 200}}, 2, false},
		"no gap":       {vg.Rectangle{Max: vg.Point{X: 400, Y: 200}}, 1, true},
	} {
		l := &labeller{Canvas: canvasOf(400, 200)}
		l.Min.X = 95

		words, box, hasPlace := l.placeCallout("12 nodes: 38m to 2.8h", at, []vg.Rectangle{c.band})
		if lines := strings.Count(words, "\n") + 1; !hasPlace || lines != c.lines || (box.Max.X > at.X) != c.isAboveTheDot {
			t.Errorf("%s: %q stands at %v, want %d lines, above the dot: %t", name, words, box, c.lines, c.isAboveTheDot)
		}
	}
}

func TestAHeadingTakesAThirdLineOnlyIfTwoDoNotFit(t *testing.T) {
	const heading = "p95 wait of priority 1000"
	table := &Table{Header: []string{"", heading, heading}, Words: 1, Rows: [][]string{{strings.Repeat("long name ", 9), "1h", "2h"}}}

	for area, want := range map[vg.Length]int{900: 1, 300: 2, 200: 4} {
		lines, _ := table.cellLines(table.Header, table.columnWidths(area))
		if len(lines[1]) != want {
			t.Errorf("in %g points, the heading has the lines %q, want %d", area, lines[1], want)
		}
	}
}

func TestTheLabelOfAMarkStaysOnItsSideOfAGuide(t *testing.T) {
	for guide, wantAbove := range map[float64]bool{5.1: false, 4.9: true} {
		mark := Point{X: 1, Y: 5}
		line := Line{Points: []Point{mark}, Marks: []Point{mark}, Texts: []string{"value"}}
		panel := Panel{X: Axis{Max: 2}, Y: Axis{Max: 10}, Lines: []Line{line}, Guides: []Guide{{Y: guide, Text: "target"}}}

		bottoms := map[string]float64{}
		for _, text := range textsOf(t, &Chart{Panels: []Panel{panel}}).Texts {
			bottoms[text.Words] = text.Bottom
		}
		if isAbove := bottoms["value"] > bottoms["target"]-labelHeight; isAbove != wantAbove { // the guide's text stands on it
			t.Errorf("with a guide at %g, the label is above it: %t, want %t", guide, isAbove, wantAbove)
		}
	}
}

func TestTheNameOfALineKeepsAwayFromAGuide(t *testing.T) {
	same := func(v float64) vg.Length { return vg.Length(v) }
	line := lineMark{Line: &Line{Name: "name", Points: []Point{{10, 100}, {100, 100}}}, style: lineStyle(0, 1, false)}

	for guide, wantAtEnd := range map[float64]bool{92: false, 50: true} {
		l := &labeller{Canvas: canvasOf(300, 200), x: same, y: same}
		l.nameLines([]lineMark{line}, []Guide{{Y: guide}})

		if box := l.texts[0]; (box.Min.Y+box.Max.Y == 200) != wantAtEnd {
			t.Errorf("with a guide at %g, the name stands at %v, want it level with the line's end: %t", guide, box, wantAtEnd)
		}
	}
}
