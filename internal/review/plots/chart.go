package plots

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// The widths of a chart, in inches. The text of an SVG shrinks with it, so a phone needs a chart of its own width.
const slideInches, phoneInches = 11, 2.9

// A Chart is a figure as a page shows it: its title says what is drawn, and its caption how. The other fields serve a Slide and
// package deck.
type Chart struct {
	figure.Chart

	finding []answer.SlideSentence // the title of its slide, and what follows that; nil if the chart shows nothing to state
	Topic   Topic                  // decides on which slide of a deck the chart can stand
	demands []drawnDemand          // of the panels of the kind demand

	BesideLog *Chart // the waits of the teams in the log and in today's replay; nil for any other chart

	LacksFinding bool     // a deck leaves it out, as it has only zeros or no difference
	HasEveryRow  bool     // of its answer, so that a deck needs no table of them
	MustLead     bool     // it shows its answer better than the teams or the causes of waiting would
	hasFlags     bool     // on the cells to which a caveat points
	isOfLog      bool     // it has no simulated wait, so the match of the replay does not matter
	titleIsOfLog bool     // its finding begins with recorded waits, which no what-if changes
	Terms        []string // explain the words in its cells, for the foot of a slide

	// These serve a chart that shows the headline.
	SideEffects   []*ranking.Figure // that have a panel
	IsCorrected   bool              // its waits start from the recorded ones
	addedCost     string            // of its purchase, for 30 days; "" without one
	namesNoSize   bool              // although the chart has several
	holdsIfPacked bool              // it advises neither nodes nor packing, so the doubt whether pods are packed cannot reverse it
	reservations  []string          // answer what a reader of the chart would object to it

	// A slide keeps these sentences of the caption.
	Basis           string   // the replays from which the values come
	isOfFirstReplay bool     // of several
	Remarks         []string // qualify the values, as by saying what the chart leaves out
	onFinding       string   // a remark that only goes with the finding, which a page does not print
}

// A Topic says what a chart is about.
type Topic int

const (
	OnAnswer      Topic = iota // the figure of the headline
	OnSideEffects              // the other figures of the same rows, such as requeues
	OnTeams                    // the use and the waits of each team
	OnDemand                   // the demand against the capacity
	OnCauses                   // why jobs waited
)

// NewChart returns a chart with some panels, as wide as a slide.
func NewChart(title, caption string, panels ...figure.Panel) *Chart {
	return &Chart{Chart: figure.Chart{Title: title, Caption: JoinSentences(caption), Panels: panels, Width: slideInches}}
}

// JoinSentences joins some sentences into a text for a reader who has no command line. Any of them may be "".
func JoinSentences(all ...string) string { return strings.Join(answer.SentencesOf(all...), " ") }

// HasData accepts nil.
func (c *Chart) HasData() bool {
	return c != nil && slices.ContainsFunc(c.Panels, func(p figure.Panel) bool { return p.Empty == "" })
}

// Finding returns the sentence that the chart shows, or else its title as one.
func (c *Chart) Finding() string {
	if c.finding == nil {
		return c.Title + "."
	}
	return c.finding[0].Text
}

func (c *Chart) isOfWeeklyDemand() bool { return c.Topic == OnDemand && c.isOfLog }

// state adds to the finding the sentences that are not "".
func (c *Chart) state(all ...string) {
	for _, sentence := range all {
		if sentence != "" {
			c.finding = append(c.finding, answer.SlideSentence{Text: sentence})
		}
	}
}

// qualify adds to the finding a sentence without which its title would mislead.
func (c *Chart) qualify(sentence string) {
	if c.finding != nil {
		c.finding = append(c.finding, answer.SlideSentence{Text: sentence, Qualifies: true})
	}
}

// explain adds to the caption what a slide has only if there is room.
func (c *Chart) explain(all ...string) { c.Caption = JoinSentences(c.Caption, JoinSentences(all...)) }

// remark adds to the caption what a reader must know in order not to be misled.
func (c *Chart) remark(all ...string) {
	c.explain(all...)
	c.Remarks = append(c.Remarks, answer.SentencesOf(all...)...)
}

// Remark is remark for the charts of package deck.
func (c *Chart) Remark(all ...string) { c.remark(all...) }

func (c *Chart) setBasis(basis string) {
	c.Basis = JoinSentences(basis)
	c.explain(basis)
}

const ofOneReplay = "Figures of one replay."

// showsMeansOf says over what the drawn figures of some rows are means, and names the ranges that the panels have.
func (c *Chart) showsMeansOf(rows []*ranking.Candidate) {
	if means := ranking.MeansLegend(rows); means != "" {
		c.setBasis(means)
	} else {
		c.setBasis(ofOneReplay)
	}
	c.RangeName = cmp.Or(c.RangeName, rangeOfRuns)
}

// The names of the bands of lines and of the ranges of bars.
const rangeOfRuns, rangeOfEstimate = "range of the runs", "range of the estimate"

// showsFirstOf is showsMeansOf for a drawing of stored tables, which only the first of some replays has.
func (c *Chart) showsFirstOf(replays int) {
	if replays < 2 {
		c.setBasis(ofOneReplay)
		return
	}
	c.Basis, c.isOfFirstReplay = "The first of "+text.Count(replays, "replay")+" is drawn.", true
	c.Caption = JoinSentences(c.Basis, c.Caption)
}

// ForPhone returns a chart with its panels under each other.
func ForPhone(wide *Chart) *figure.Chart {
	c := wide.Chart
	c.Width, c.Height, c.Columns, c.FirstIsLarge = phoneInches, 0, 1, false
	c.Panels = slices.Clone(c.Panels)

	// Panels side by side share the names of their rows.
	var names []string
	for i, p := range c.Panels {
		// The text of a further line would run across the first.
		c.Panels[i].Uprights = slices.Clone(p.Uprights)
		for k := 1; k < len(p.Uprights); k++ {
			if name, size, isNamed := strings.Cut(p.Uprights[k].Text, ": "); isNamed {
				c.Panels[i].Uprights[k].Text = ""
				c.Caption = JoinSentences(c.Caption, fmt.Sprintf("Dashed line at %s: %s.", size, name))
			}
		}

		// Many labels on a narrow line would stand over the wrong points.
		c.Panels[i].Lines = lists.Map(p.Lines, withFewTexts)

		switch {
		case p.Heat != nil:
			if strings.Join(p.Heat.Rows, "") == "" { // excluded cells can give a panel rows of its own
				first := wide.Panels[i-i%wide.Columns]
				c.Panels[i].Heat = new(*p.Heat)
				c.Panels[i].Heat.Rows, c.Panels[i].Y = first.Heat.Rows, first.Y
			}
		case p.Bars == nil:
		case strings.Join(p.Bars.Categories, "") != "":
			names = p.Bars.Categories
		case len(names) == len(p.Bars.Categories):
			c.Panels[i].Bars = new(*p.Bars)
			c.Panels[i].Bars.Categories = names
		}
	}
	return &c
}

// withFewTexts leaves a line with many marks only the text of its highest mark.
func withFewTexts(l figure.Line) figure.Line {
	const most = 6
	if len(l.Texts) <= most {
		return l
	}
	highest := slices.MaxFunc(l.Marks, func(a, b figure.Point) int { return cmp.Compare(a.Y, b.Y) })
	l.Texts = slices.Clone(l.Texts)
	for i, mark := range l.Marks {
		if mark != highest && !l.Steps {
			l.Texts[i] = ""
		}
	}
	return l
}

// IsOfLog reports whether the chart has no simulated wait.
func (c *Chart) IsOfLog() bool { return c.isOfLog }

// Reservations returns the sentences that answer what a reader of the chart would object to the headline.
func (c *Chart) Reservations() []string { return c.reservations }

// DrawsSameAs reports whether two charts have one question and one finding.
func (c *Chart) DrawsSameAs(other *Chart) bool {
	return c.Title == other.Title && c.Finding() == other.Finding()
}
