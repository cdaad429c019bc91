package htmlreport

import (
	"bytes"
	"cmp"
	"compress/gzip"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"html/template"
	"io"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS template.CSS
	//go:embed page.js
	pageJS template.JS
	//go:embed timeline.js
	timelineJS template.JS
	//go:embed grid.js
	gridJS template.JS
	//go:embed grid.css
	gridCSS template.CSS
	//go:embed snapshot.js
	snapshotJS template.JS
)

// Page is a report, ready to be written. Its exported fields are the parts of the template, in their order.
type Page struct {
	Title, About string
	Log          *metrics.Log // nil unless the jobs come from one

	Stuck        []string  // gangs of the real cluster
	First        *slide    // nil on the page of a demo
	Demo         *screen   // takes the place of the slides, since a demo has its own story
	Instructions []string  // commands that the answer asks for
	Story        []*slide  // the other slides before the appendix
	Grid         string    // packed gridData, on the page of a sweep
	Timeline     *section  // nil if there is none to draw
	Waits        *waitList // nil unless it is the page of some runs, and jobs wait
	Sections     []*section

	result deck.Result
	others []deck.Result // of the further folders of a review
	notes  notice.List

	timeline *timeline
	advised  *advisedRow          // may be nil
	rowNames map[string]string    // by the labels of the policies; see rowName
	rows     []*ranking.Candidate // of the answer's table, whose order the details follow; may be nil

	isOfPlan, isOfSweep, isOfDemo bool
	isWhatIf                      bool // the details have runs of another cluster than today's
	keepsLabels                   bool // as in Options
	isFinished                    bool
}

// A section is a part of the details. Any of its fields may be empty.
type section struct {
	Title answer.Topic
	Whose string // names the cell of a sweep that its charts show, also in print

	Slide     *slide // of the appendix
	Screen    *screen
	Facts     *answer.Table // about the cluster and the jobs
	Headline  string        // of the timeline
	Sentences []string
	Command   string   // repeats the result
	Parts     []string // commands that repeat its steps, and the other results of a review
	Timeline  string   // packed data
	Figures   []*picture
	Tables    []answer.Table
	Items     []string
}

// name opens a page with what was simulated, after the name of its scenario or study if that has one.
func (p *Page) name(own, subject string) {
	p.Title = cmp.Or(own, strings.TrimSuffix(subject, "."))
	p.About = subject
	if own != "" {
		p.About = own + tableprint.Separator + subject
	}
}

// ofLog puts the name and the period of a log, which may be nil, before some words.
func ofLog(log *metrics.Log, words string) string {
	if log == nil {
		return words
	}
	return log.String() + tableprint.Separator + words
}

// section returns the section with a title, after adding it if need be.
func (p *Page) section(title answer.Topic) *section {
	at := slices.IndexFunc(p.Sections, func(s *section) bool { return s.Title == title })
	if at < 0 {
		at, p.Sections = len(p.Sections), append(p.Sections, &section{Title: title})
	}
	return p.Sections[at]
}

func (s *section) say(sentences ...string) { s.Sentences = append(s.Sentences, sentences...) }

// IsOfPlanOrSweep reports whether the page shows a whole plan or a sweep. A page of runs does not, and nor does that of a
// single step of a plan.
func (p *Page) IsOfPlanOrSweep() bool { return p.isOfPlan || p.isOfSweep }

// FirstChart returns the chart of the headline so that it stands alone, or nil if the page has none.
func (p *Page) FirstChart() *figure.Chart {
	first := p.result.FirstChart()
	if first == nil {
		return nil
	}
	return plots.Slide{Chart: first, Answer: p.result.Answer, IsFirst: true}.Alone()
}

// Answer returns the answer that the slides and FirstChart show.
func (p *Page) Answer() *answer.Answer { return p.result.Answer }

// Slides returns the deck with which the page opens, and its appendix.
func (p *Page) Slides() []*deck.Slide { return append(deck.Review{p.result}, p.others...).Slides() }

// Write writes the page. Equal results give equal bytes.
func (p *Page) Write(w io.Writer) error {
	t, err := template.New("").Funcs(template.FuncMap{
		"style":  p.style,
		"script": p.script,
		"cells":  cells,
		"marked": isMarked,
		"stacks": stackedFigures,
	}).Parse(pageHTML)
	if err != nil {
		return err
	}
	if !p.isFinished {
		if err := p.finish(t); err != nil {
			return err
		}
	}
	return t.Execute(w, p)
}

// finish adds the parts that only a written page needs. The timeline comes last, and gets the room that the others leave.
func (p *Page) finish(t *template.Template) error {
	p.isFinished = true
	printed := screenOf(p.result.Answer)
	p.Stuck, p.Instructions = printed.Stuck, p.result.Answer.Brief.Instructions
	p.placeNotes(printed)
	if p.isOfDemo {
		p.Demo = printed
	} else {
		p.section(answer.Finding).Screen = printed
		if err := p.addSlides(); err != nil {
			return err
		}
	}
	if p.Timeline == nil {
		return nil
	}

	var rest bytes.Buffer
	if err := t.Execute(&rest, p); err != nil {
		return err
	}
	p.timeline.qualifications = plots.Qualifications(p.result.Answer)
	return p.timeline.embed(p.Timeline, rest.Len())
}

func (p *Page) style() template.CSS {
	if p.Grid != "" {
		return pageCSS + gridCSS
	}
	return pageCSS
}

func (p *Page) script() template.JS {
	switch {
	case p.Grid != "":
		return timelineJS + snapshotJS + gridJS + pageJS
	case p.Timeline != nil:
		return timelineJS + snapshotJS + pageJS
	}
	return ""
}

// newTable returns a table without rows, whose first columns hold words.
func newTable(title string, words int, header ...string) answer.Table {
	return answer.Table{Grid: tableprint.Grid{Title: title, Header: header, Words: words}}
}

type cell struct {
	Text, Share   string
	Label, Indent bool
	Heading       string // of a label between two others, which a phone would show as a bare number
}

// cells prepares a row. It blanks labels that repeat the row above, and splits off a share.
func cells(t answer.Table, row int) []cell {
	out, repeats := make([]cell, len(t.Rows[row])), row > 0
	for i, s := range t.Rows[row] {
		c := &out[i]
		*c = cell{Text: strings.TrimSpace(s), Label: i < t.Words, Indent: strings.HasPrefix(s, " ")}
		if repeats = repeats && i < t.Words-1 && s == t.Rows[row-1][i]; repeats {
			c.Text = ""
		}
		if 0 < i && i < min(t.Words-1, len(t.Header)) {
			c.Heading = t.Header[i]
		}
		if words := strings.Fields(s); t.Shares && !c.Label && len(words) == 2 && strings.HasSuffix(s, "%") {
			c.Text, c.Share = words[0], words[1]
		}
	}
	return out
}

// stackedFigures returns how many figures a phone shows on each line below the labels of a row. It is 0 if they stay beside the labels,
// because they are few, or because a table of the details has a column for each of many runs and must scroll.
func stackedFigures(t answer.Table) int {
	const fewest, lineWidth = 4, 49 // in characters of a wide font, at 390 pixels
	figures := len(t.Header) - t.Words
	if figures < fewest {
		return 0
	}

	// A column is as wide as its longest word, since a phone wraps the others.
	width := 0
	for at := t.Words; at < len(t.Header); at++ {
		words := strings.Fields(strings.ReplaceAll(t.Header[at], "-", "- "))
		for _, row := range t.Rows {
			if at < len(row) {
				words = append(words, strings.Fields(row[at])...)
			}
		}
		width += 1 + slices.Max(append(lists.Map(words, tableprint.CellWidth), 0))
	}

	lines := (width + lineWidth - 1) / lineWidth
	if lines > 1 && t.Topic != "" {
		return 0
	}
	return (figures + lines - 1) / lines
}

func isMarked(t answer.Table, row int) bool { return slices.Contains(t.Recommended, row) }

// pack returns JSON, gzipped and in the base64 alphabet that an attribute holds without escapes.
func pack(v any) (string, error) {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	err := errors.Join(json.NewEncoder(z).Encode(v), z.Close())
	return base64.RawURLEncoding.EncodeToString(b.Bytes()), err
}
