package plots

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report/figure"
)

// The widths of a chart, in inches. The text of an SVG shrinks with it, so a phone needs a chart of its own width.
const slideInches, phoneInches = 11, 2.9

func fittedChart(title, caption string, panels ...figure.Panel) *figure.Chart {
	return &figure.Chart{Title: title, Caption: sentences(caption), Panels: panels, Width: slideInches, Fitted: true}
}

// A Slide is a chart that belongs to an answer. A page states the answer around the chart, so only a file has all of it.
type Slide struct {
	Chart   *figure.Chart  // its title says what is drawn, and its caption how
	Answer  *answer.Answer // has a Brief
	IsFirst bool           // the chart shows the headline
}

// Alone returns the chart with what was simulated and assumed. The first one also has the finding as its title, and the
// caveats that could reverse it.
func (s Slide) Alone() *figure.Chart {
	whole := s.Answer.Screen(answer.Page)
	c := *s.Chart
	if !s.IsFirst || len(whole.Headline) == 0 {
		c.Caption = sentences(whole.Subject, c.Caption, guessesOf(whole))
		return &c
	}
	c.Caption = sentences(whole.Subject, c.Caption, Qualifications(s.Answer))

	finding := strings.SplitAfterN(sentences(whole.Headline...), ". ", 2)
	c.Title, c.Subtitle = sentences(finding[0]), sentences(finding[1:]...)
	return &c
}

// Qualifications returns what a picture must add to the headline of an answer, if it is shown without its page: the guesses, a
// doubtful match with the log, and the caveats that could reverse the headline.
func Qualifications(a *answer.Answer) string {
	whole := a.Screen(answer.Page)
	said := []string{guessesOf(whole)}
	if check := a.Brief.Check; check != nil && check.Match != string(record.Good) {
		said = append(said, lineOf(whole, "Match"))
	}

	major := *a
	isMinor := func(n notice.Note) bool { return n.Weight == notice.MayChange && !slices.Contains(premises, n.Code) }
	major.Findings = slices.DeleteFunc(slices.Clone(a.Findings), isMinor)
	said = append(said, lists.Map(major.Screen(answer.Page).Caveats, withoutRemedy)...)
	return sentences(said...)
}

func guessesOf(screen *answer.Screen) string {
	return sentences(lineOf(screen, "Found"), lineOf(screen, "Assumed"))
}

// premises are the lesser findings that are assumptions too.
var premises = []notice.Code{notice.QueuesPooled, notice.GuessedQuotas, plan.NoRecord}

// lineOf returns a labelled line of a screen as a sentence, or "".
func lineOf(screen *answer.Screen, label string) string {
	line := lists.Find(screen.Lines, func(l *answer.Line) bool { return l.Label == label })
	if line == nil {
		return ""
	}
	return label + ": " + strings.TrimSuffix(line.Text, ".") + "."
}

// flagClause matches a caveat from the clause on that names a flag.
var flagClause = regexp.MustCompile(`[;:.] [^;:.]* --[a-z].*`)

// withoutRemedy serves the notes that do not keep their remedy apart from their fact.
func withoutRemedy(caveat string) string { return flagClause.ReplaceAllString(sentences(caveat), ".") }

// sentences joins some, of which any may be "", for a reader who has no command line.
func sentences(all ...string) string {
	joined := strings.Join(strings.Fields(strings.Join(all, " ")), " ")
	return answer.WithoutFlagHints(joined)
}

// ForPhone returns a chart with its panels under each other.
func ForPhone(wide *figure.Chart) *figure.Chart {
	c := *wide
	c.Width, c.Height, c.Columns, c.Fitted = phoneInches, 0, 1, true
	c.Panels = slices.Clone(c.Panels)

	// Bars side by side share the names of their rows.
	var names []string
	for i, p := range c.Panels {
		switch {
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
