package figure

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"

	"github.com/gangplan/gangplan/internal/dev/svgtext"
)

// textsOf draws a chart, and measures its texts.
func textsOf(t *testing.T, c *Chart) *svgtext.Page {
	t.Helper()
	var svg strings.Builder
	if err := c.Write(&svg, "svg"); err != nil {
		t.Fatal(err)
	}
	page, err := svgtext.Read(svg.String())
	if err != nil {
		t.Fatal(err)
	}
	return page
}

// shapes returns one chart per layout, for n runs with lengthened names.
func shapes(n int, longer string) map[string]*Chart {
	var lines, marked []Line
	bars := &Bars{Categories: []string{"1", "2", "3 to 4", "5 to 8", "9 to 16"}, Grouped: true}
	lying := &Bars{}
	useful, held := Layer{Name: "useful"}, Layer{Name: "held, gang incomplete", Color: Style(4)}
	var panels []Panel
	for i := range n {
		name := fmt.Sprint("policy-", i, longer)
		l := Line{Name: name, Steps: true}
		m := Line{Name: name}
		for k := range 12 {
			l.Points = append(l.Points, Point{math.Pow(4, float64(k)) - 1, float64(k*9 - i)})
			m.Points = append(m.Points, Point{float64(k * 32), 5000 / float64(k+i+1)})
			m.Texts = append(m.Texts, fmt.Sprint(k*32, " GPUs"))
		}
		m.Marks = m.Points
		lines, marked = append(lines, l), append(marked, m)
		bars.Layers = append(bars.Layers, Layer{Name: name, Color: Style(i), Values: []float64{20, 3, 200, 1, 0}, Texts: []string{"20", "3", "200", "1", ""}})
		lying.Categories = append(lying.Categories, name)
		useful.Values, useful.Texts = append(useful.Values, 63_804), append(useful.Texts, "52%")
		held.Values, held.Texts = append(held.Values, float64(3000*i)), append(held.Texts, "2.4%")
		panels = append(panels, Panel{Title: name, X: Axis{Label: "time from the start", Scale: Seconds}, Y: Axis{Label: "GPUs"},
			Stack: &Stack{Edges: []float64{0, 43200, 500000}, Layers: []Layer{{Name: "useful", Values: []float64{1000, 800}}, {Name: "free, no demand", Values: []float64{24, 224}}}}})
	}
	lying.Layers = []Layer{useful, held}
	title := "95% of jobs start within 3m37s under policy-0" + longer + ", 7h59m under policy-1" + longer
	caption := "Over all 3,000 jobs, from submit until all pods of the job run. Never started, so the line ends below 100%: 21 under policy-0" + longer + "."
	columns := 1
	if n > 3 {
		columns = 2
	}
	return map[string]*Chart{
		"cdf":    {Title: title, Caption: caption, Panels: []Panel{{X: Axis{Label: "wait from submit to start (log scale)", Scale: LogSeconds}, Y: Axis{Label: "jobs started (%)", Max: 100}, Guides: []Guide{{95, "95%"}}, Lines: lines}}},
		"curve":  {Title: title, Caption: caption, Panels: []Panel{{X: Axis{Label: "GPUs", Ticks: []float64{0, 32, 33, 64, 128, 352}}, Y: Axis{Label: "wait, p95, log scale", Scale: Log}, Lines: marked}}},
		"ledger": {Title: title, Caption: caption, Panels: []Panel{{X: Axis{Label: "GPU-hours"}, Bars: lying}}},
		"bars":   {Title: title, Caption: caption, Columns: 2, Panels: []Panel{{Title: "how often", X: Axis{Label: "jobs"}, Y: Axis{Label: "requeues of a job"}, Bars: bars}, {Title: "why", X: Axis{Label: "evictions"}, Bars: bars}}},
		"stacks": {Title: title, Caption: caption, Columns: columns, Panels: panels},
	}
}

// Text never overlaps or leaves the page, for any run count, names and size.
func TestNoTextsOverlap(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, n := range []int{1, 3, 6, 12} {
		for _, longer := range []string{"", "-packed-onto-few-hosts,timeout=5m,kueue 0.17"} {
			for _, size := range [][2]float64{{0, 0}, {4, 3}, {5, 5}, {12, 5}, {16, 9}} {
				for name, c := range shapes(n, longer) {
					c.Width, c.Height = size[0], size[1]
					for _, clash := range textsOf(t, c).Clashes() {
						t.Errorf("%s of %d%s, %v inches: %s", name, n, longer, size, clash)
					}
				}
			}
		}
	}
}

func TestAChartHasAllItsTextOnASlideAndOnAPhone(t *testing.T) {
	for _, inches := range []float64{2.9, 11} {
		for name, c := range shapes(3, ": pack pods, place jobs by topology and let the queues borrow") {
			c.Width, c.Columns, c.Subtitle = inches, 1, c.Caption
			c.Caption = strings.Repeat(c.Caption, 5)
			if name == "curve" {
				p := &c.Panels[0]
				p.Callouts, p.Uprights, p.Guides = []Callout{{p.Lines[0].Points[1], "chosen"}}, []Upright{{32, "today"}}, []Guide{{2500, "target"}}
			}

			r := textsOf(t, c)
			for _, clash := range r.Clashes() {
				t.Errorf("%s, %g inches: %s", name, inches, clash)
			}
			marks := 0
			for _, w := range r.Texts {
				if points := w.Points * 11 * 72 / r.Width; points < 12 || strings.Contains(w.Words, "…") {
					t.Errorf("%s, %g inches: %q has %.1f points, want it whole and at least 12", name, inches, w.Words, points)
				}
				if slices.Contains([]string{"chosen", "today", "target"}, w.Words) {
					marks++
				}
			}
			if name == "curve" && marks != 3 {
				t.Errorf("%g inches: %d marks have their text, want 3", inches, marks)
			}
		}
	}
}

func TestTextHasRoomToGrowInAWiderFont(t *testing.T) {
	c := shapes(1, "")["ledger"]
	c.Caption = strings.Repeat("a caption ", 40)
	r := textsOf(t, c)
	for _, w := range r.Texts {
		const dejaVuSans = 1.15
		if end := w.Left + dejaVuSans*(w.Right-w.Left); end > r.Width {
			t.Errorf("%q would end at %.0f of %.0f", w.Words, end, r.Width)
		}
	}

	var svg strings.Builder
	if err := c.Write(&svg, "svg"); err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`text-anchor="end"[^>]*>policy-0<`).MatchString(svg.String()) {
		t.Error("the name of a row would grow into its bar")
	}
}

func TestALastBitDoesNotDecideWhetherAPlaceIsFree(t *testing.T) {
	taken := []vg.Rectangle{around(vg.Point{}, 5, 5)}
	for y, want := range map[vg.Length]bool{10 + 1e-13: true, 10 - 1e-13: true, 9.9: false} {
		if got := free(around(vg.Point{Y: y}, 5, 5), taken); got != want {
			t.Errorf("at %v, free = %t, want %t", y, got, want)
		}
	}
}
