package figure

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

// gridOf returns a heat map whose cells have the texts "row.column".
func gridOf(rows, columns int) *Heat {
	h := &Heat{Label: "delay"}
	for k := range columns {
		h.Columns = append(h.Columns, fmt.Sprint("c", k))
	}
	for i := range rows {
		h.Rows = append(h.Rows, fmt.Sprint("row ", i))
		h.Values = append(h.Values, make([]float64, columns))
		h.Texts = append(h.Texts, make([]string, columns))
		for k := range columns {
			h.Values[i][k] = float64(i + k)
			h.Texts[i][k] = fmt.Sprintf("%d.%d", i, k)
		}
	}
	return h
}

func TestAChartKeepsItsDataAtEverySize(t *testing.T) {
	for _, size := range [][2]float64{{13.33, 7.5}, {10, 2}, {3, 3}, {4, 9}} {
		c := &Chart{Width: size[0], Height: size[1], Columns: 2}
		c.Title, c.Caption = strings.Repeat("A long title. ", 12), strings.Repeat("A long caption. ", 14)
		c.Panels = []Panel{{Heat: gridOf(24, 6)}, {Heat: gridOf(24, 6)}}

		page := textsOf(t, c)
		for _, want := range []string{"0.0", "23.5", "row 23", "c5"} {
			if !page.Has(want) {
				t.Errorf("%v inches: %q is missing", size, want)
			}
		}
		for _, clash := range page.Clashes() {
			t.Errorf("%v inches: %s", size, clash)
		}
	}
}

func TestTheTextLeavesOverHalfOfTheHeight(t *testing.T) {
	c := &Chart{Width: 13.33, Height: 7.5, Panels: []Panel{{Heat: gridOf(3, 3)}}}
	c.Title, c.Caption = strings.Repeat("Title ", 120), strings.Repeat("Caption ", 120)

	page := textsOf(t, c)
	bottom, top := 0.0, page.Height
	for _, text := range page.Texts {
		switch {
		case strings.HasPrefix(text.Words, "Title"):
			top = min(top, text.Bottom)
		case strings.HasPrefix(text.Words, "Caption"):
			bottom = max(bottom, text.Top)
		}
	}
	if share := (top - bottom) / page.Height; share <= 0.5 || share > 0.9 {
		t.Errorf("the panels have %.2f of the height, want over half beside the text", share)
	}
}

func TestALongTableIsDrawnWhole(t *testing.T) {
	table := &Table{Header: []string{"policy", "delay"}, Words: 1, Notes: []Note{{"Caveats", strings.Repeat("A caveat. ", 200) + "End."}}}
	for i := range 40 {
		table.Rows = append(table.Rows, []string{fmt.Sprint("policy ", i), fmt.Sprint(i, "h")})
	}

	page := textsOf(t, &Chart{Title: "Figures", Table: table, Width: 13.33, Height: 7.5})
	last := page.Texts[len(page.Texts)-1].Words
	if !page.Has("policy 39") || !page.Has("39h") || !strings.HasSuffix(last, "End.") {
		t.Errorf("the page lacks its last row, or ends with %q", last)
	}
	for _, clash := range page.Clashes() {
		t.Error(clash)
	}
}

func TestAnOutlineHasItsEntryInTheLegend(t *testing.T) {
	h := gridOf(2, 2)
	h.Outlines = []Outline{{Name: "today", Cells: []Cell{{Row: 1, Column: 0}}}}
	if !textsOf(t, &Chart{Panels: []Panel{{Heat: h}}}).Has("today") {
		t.Error("the legend lacks the outline")
	}
}

func TestAPDFHasAPageForEachChart(t *testing.T) {
	c := &Chart{Title: "Delay", Panels: []Panel{{Heat: gridOf(2, 2)}}}
	var first, second bytes.Buffer
	for _, b := range []*bytes.Buffer{&first, &second} {
		if err := WritePDF(b, c, c, c); err != nil {
			t.Fatal(err)
		}
	}

	if got := bytes.Count(first.Bytes(), []byte("/Type /Page\n")); got != 3 {
		t.Errorf("pages = %d, want 3", got)
	}
	if !bytes.Equal(first.Bytes(), second.Bytes()) {
		t.Error("equal charts give other bytes")
	}
}
