package tableprint

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

func gridOfTwo() *Grid {
	return &Grid{Title: "a study", Header: []string{"workload", "scorer", "used"},
		Rows: [][]string{{"default", "first|fit", "90.62"}, {"default", "fgd", "95.2"}, {"cpu100", "fgd", ""}}}
}

func TestGrid(t *testing.T) {
	for format, want := range map[string]string{
		"table": `a study

workload  scorer      used
──────────────────────────
default   first|fit  90.62
          fgd         95.2
cpu100    fgd
`,
		"csv": `workload,scorer,used
default,first|fit,90.62
default,fgd,95.2
cpu100,fgd,
`,
		"markdown": `**a study**

| workload | scorer | used |
|:--|:--|--:|
| default | first\|fit | 90.62 |
|  | fgd | 95.2 |
| cpu100 | fgd |  |
`,
	} {
		var b strings.Builder
		if err := gridOfTwo().Write(&b, format); err != nil {
			t.Fatal(err)
		}
		if b.String() != want {
			t.Errorf("%s:\n%s\nwant\n%s", format, b.String(), want)
		}
	}
	if err := gridOfTwo().Write(&strings.Builder{}, "xml"); err == nil || !strings.Contains(err.Error(), "table, csv, markdown") {
		t.Errorf("xml: %v", err)
	}
}

// A wide grid is split, and repeated leading cells are blanked.
func TestWideGrid(t *testing.T) {
	g := &Grid{Title: "wide", Header: []string{"a", "b", "c"}, Words: 3, Rows: [][]string{{"x", "1", "p"}, {"x", "1", "q"}, {"x", "2", "q"}, {"y", "2", "q"}}}
	for _, metric := range []string{"first", "second", "third"} {
		g.Header = append(g.Header, strings.Repeat(metric+" ", 5))
		for i := range g.Rows {
			g.Rows[i] = append(g.Rows[i], metric)
		}
	}
	var b strings.Builder
	if err := g.Write(&b, "table"); err != nil {
		t.Fatal(err)
	}
	parts := strings.Split(b.String(), "\n\n")
	if len(parts) != 3 || !strings.Contains(parts[1], "second") || strings.Contains(parts[1], "third") || strings.Contains(parts[2], "second") {
		t.Fatalf("expected a title and two parts:\n%s", b.String())
	}
	for _, part := range parts[1:3] {
		lines := strings.Split(part, "\n")
		for i, words := range []string{"x  1  p", "      q", "   2  q", "y  2  q"} {
			if !strings.HasPrefix(lines[2+i], words) {
				t.Errorf("row %d is %q, expected %q", i, lines[2+i], words)
			}
		}
	}
}

// Long text cells wrap at punctuation without loss, and a cell id is not split.
func TestGridOfLongWords(t *testing.T) {
	long := "gang-with-the-strict-order-of-the-research-department"
	value := "{timeout: 1m, requeuingStrategy: {backoffBaseSeconds: 1, backoffMaxSeconds: 1}}"
	id := strings.Repeat("0123456789abcdef", 2)
	g := &Grid{Title: strings.Repeat("a title ", 10) + "· " + strings.Repeat("of parts ", 15), Words: 4,
		Header: []string{"policy", "waitForPodsReady", "seed", "cell", "wait.p95_seconds ↓"},
		Rows:   [][]string{{long, "none", "1", id, "11h12m"}, {long, value, "1", id, "12h"}}}
	var b strings.Builder
	if err := g.Write(&b, "table"); err != nil {
		t.Fatal(err)
	}
	const want = `policy            waitForPodsReady      seed  cell                              wait.p95_seconds ↓
──────────────────────────────────────────────────────────────────────────────────────────────────
gang-with-the-    none                  1     0123456789abcdef0123456789abcdef              11h12m
strict-order-of-
the-research-
department
                  {timeout: 1m,         1     0123456789abcdef0123456789abcdef                 12h
                  requeuingStrategy:
                  {backoffBaseSeconds:
                  1,
                  backoffMaxSeconds:
                  1}}
`
	if _, table, _ := strings.Cut(b.String(), "\n\n"); table != want {
		t.Errorf("the table is\n%s\nexpected\n%s", table, want)
	}
	reporttest.FitsTerminal(t, b.String())
}

// A long label gets its own lines.
func TestHangingBehindALongLabel(t *testing.T) {
	long := "✗ a-scenario-with-a-name-that-is-rather-long · gang-with-the-strict-order-of-the-research-department:"
	var b strings.Builder
	out := &Printer{W: &b}
	out.Hanging("✗ short:", "fine")
	out.Hanging(long[:len("✗ a-scenario-with-a-name-that-is-rather-long")]+":", "equal to the baseline")
	out.Hanging(long, "1 of 114 metrics failed, "+strings.Repeat("another digest, ", 6)+"and so on")
	const want = `✗ short: fine
✗ a-scenario-with-a-name-that-is-rather-long: equal to the baseline
✗ a-scenario-with-a-name-that-is-rather-long · gang-with-the-strict-order-of-the-research-
    department:
    1 of 114 metrics failed, another digest, another digest, another digest, another digest, another
    digest, another digest, and so on
`
	if b.String() != want {
		t.Errorf("written is\n%s\nexpected\n%s", b.String(), want)
	}
	reporttest.FitsTerminal(t, b.String())
}

// Wrapping preserves every character.
func TestWrapCell(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching(`[a-zé·_,/=-]{0,9}( [a-zé·_,/=-]{1,30}){0,5}`).Draw(t, "text")
		width := rapid.IntRange(widestLetter, 30).Draw(t, "width")
		cell := WrapCell(text, width)
		if strings.ReplaceAll(strings.ReplaceAll(cell, "\n", ""), " ", "") != strings.ReplaceAll(text, " ", "") {
			t.Fatalf("%q is broken into %q", text, cell)
		}
		if CellWidth(cell) > width {
			t.Fatalf("%q is %d wide, wanted %d", cell, CellWidth(cell), width)
		}
		if trimmedWidth(text) <= width && cell != strings.TrimRight(text, " ") {
			t.Fatalf("%q has room, and is broken into %q", text, cell)
		}
	})
}
