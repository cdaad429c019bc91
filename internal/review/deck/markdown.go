package deck

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// This file writes a deck as Markdown, which a wiki shows as it is, and which pandoc turns into slides that can be edited.

// A Picture is the chart of a slide, without the words that the Markdown has as text.
type Picture struct {
	Chart *figure.Chart
	PNG   []byte // the caller draws the chart into it

	slide int // from 0
	kind  Kind
	about string
}

// Name returns the name of the picture's file. It has a checksum of the drawing, so that the link in an earlier deck can never
// lead to the chart of a later deck.
func (p *Picture) Name() string {
	sum := sha256.Sum256(p.PNG)
	return fmt.Sprintf("%02d-%s-%x.png", p.slide+1, p.kind, sum[:4])
}

var pictureName = regexp.MustCompile(`^\d\d-[a-z-]+(-[0-9a-f]{8})?\.png$`)

// IsPictureName reports whether a file has the name of a Picture, with or without its checksum.
func IsPictureName(name string) bool { return pictureName.MatchString(name) }

// The size of a picture in inches. It has the shape of the room that pandoc leaves beside the text, and type that can be read there.
const pictureWidth, pictureHeight = 4.6, 3.7

// Pictures returns a picture for each slide that has a chart.
func Pictures(slides []*Slide) (pictures []*Picture) {
	for i, s := range slides {
		var c *figure.Chart
		var about string
		switch {
		case s.Chart != nil:
			c, about = new(s.Chart.Chart), s.Chart.Title
			c.Title, c.Subtitle, c.Caption, c.Height = "", "", "", pictureHeight
		case s.Summary != nil && s.Summary.Chart.Bars != nil:
			c, about = &figure.Chart{Summary: summaryOf(s.Summary)}, s.Summary.Chart.Heading
			c.Summary.Points = nil
		default:
			continue
		}
		c.Width = pictureWidth
		pictures = append(pictures, &Picture{Chart: c, slide: i, kind: s.Kind, about: about})
	}
	return pictures
}

// A layout is one of the two that pandoc gives a slide. Its figures are measured in pandoc's own template.
type layout struct {
	titleLetters, titleLines int
	tableLetters             int
	tableHeight              float64 // in points
}

var (
	// besideText has the title and the text at the left, and one picture or table at the right.
	besideText = layout{titleLetters: 31, titleLines: 4, tableLetters: 66, tableHeight: 380}
	// wholeWidth has a large title above one table.
	wholeWidth = layout{titleLetters: 42, titleLines: 2, tableLetters: 105, tableHeight: 305}
)

// mostColumnsBesideText is the number above which PowerPoint breaks the words of a table that shares its slide with text.
const mostColumnsBesideText = 4

// headings take the place of a title that is too long for PowerPoint, and head the further slides of a long table.
var headings = map[Kind]string{AnswerSlide: "The answer", OptionsSlide: "The options", StepsSlide: "What to do when", TrustSlide: "The risks"}

// fit returns as many sentences of a title as the layout has room for, and the others.
func (l layout) fit(s *Slide) (title, rest string) {
	sentences := answer.SentencesOf(s.Title)
	for shown := len(sentences); shown > 0; shown-- {
		if title := strings.Join(sentences[:shown], " "); linesOf(title, l.titleLetters) <= l.titleLines {
			return title, strings.Join(sentences[shown:], " ")
		}
	}
	return cmp.Or(headings[s.Kind], "The figures"), s.Title
}

// linesOf returns the lines that some words take in PowerPoint, which also breaks a word that is wider than a line.
func linesOf(words string, width int) int {
	return lists.Sum(lists.Map(tableprint.Wrap(words, width), func(line string) int { return max(1, (utf8.RuneCountInString(line)+width-1)/width) }))
}

// heightOf returns the points that a table takes with its first rows. pandoc gives all columns one width in PowerPoint, whatever the
// dashes under the header say.
func (l layout) heightOf(t *figure.Table, rows int) (points float64) {
	const line, margins, marginLetters = 16.2, 7.2, 3
	width := max(1, l.tableLetters/len(t.Header)-marginLetters)
	for _, row := range append([][]string{t.Header}, t.Rows[:rows]...) {
		lines := lists.Map(row, func(cell string) int { return linesOf(cell, width) })
		points += margins + float64(line*float64(slices.Max(append(lines, 1))))
	}
	return points
}

// split returns the rows of a table that the layout has room for, and the others or nil.
func (l layout) split(t *figure.Table) (first, rest *figure.Table) {
	shown := len(t.Rows)
	for shown > 1 && l.heightOf(t, shown) > l.tableHeight {
		shown--
	}
	if shown == len(t.Rows) {
		return t, nil
	}
	first, rest = new(*t), new(*t)
	first.Rows, rest.Rows, rest.Bold = t.Rows[:shown], t.Rows[shown:], lists.Map(t.Bold, func(row int) int { return row - shown })
	return first, rest
}

// Markdown returns a heading for each slide with its text and its table. It links to the Pictures of the slides in a folder,
// which must have been drawn. A table that is too long for PowerPoint continues on further slides.
func Markdown(slides []*Slide, pictures []*Picture, folder string) string {
	var blocks []string
	for i, s := range slides {
		l := besideText
		isOfAppendix := s.Kind == AssumptionsSlide || s.Kind == TermsSlide
		if isOfAppendix || s.Table != nil && s.Table.Notes == nil && len(s.Table.Header) > mostColumnsBesideText {
			l = wholeWidth
		}
		title, rest := l.fit(s)
		blocks = append(blocks, "# "+escaped(title))

		var table, further *figure.Table
		if s.Table != nil {
			table, further = l.split(s.Table)
		}
		at := slices.IndexFunc(pictures, func(p *Picture) bool { return p.slide == i })
		switch {
		case isOfAppendix:
			blocks = append(blocks, pipeTable(table))
		case l == wholeWidth:
			blocks = append(blocks, wideTableBlocks(s, table, rest)...)
		case at >= 0:
			link := fmt.Sprintf(`![](%s/%s "%s")`, url.PathEscape(folder), pictures[at].Name(), escaped(pictures[at].about))
			blocks = append(blocks, besideTextBlocks(s, rest, link)...)
		case table != nil:
			blocks = append(blocks, besideTextBlocks(s, rest, pipeTable(table))...)
		default:
			blocks = append(blocks, besideTextBlocks(s, rest, "")...)
		}

		for further != nil {
			table, further = wholeWidth.split(further)
			blocks = append(blocks, "# "+escaped(cmp.Or(headings[s.Kind], title)), pipeTable(table))
		}
	}
	blocks = lists.Filter(blocks, func(block string) bool { return block != "" })
	return strings.Join(blocks, "\n\n") + "\n\n"
}

// besideTextBlocks has the rest of the title, the words of a slide, and then its picture or table, which may be "". pandoc keeps a slide on
// one page only in that order, so the notes under a table stand before it. If the text is too long, its foot becomes the speaker's notes.
func besideTextBlocks(s *Slide, restOfTitle, pictureOrTable string) []string {
	const lettersOfLine, mostLines = 46, 24
	var notes []figure.Note
	switch {
	case s.Summary != nil:
		notes = summaryOf(s.Summary).Points
	case s.Table != nil:
		notes = s.Table.Notes
	}

	blocks := []string{bold(restOfTitle), escaped(s.Words)}
	for _, n := range notes {
		blocks = append(blocks, bold(n.Label+":")+" "+escaped(n.Text))
	}
	foot := []string{escaped(s.Terms), escaped(s.Foot)}
	lines := lists.Sum(lists.Map(slices.Concat(blocks, foot), func(block string) int { return len(tableprint.Wrap(block, lettersOfLine)) }))
	if lines > mostLines {
		blocks = append(blocks, pictureOrTable, speakersNotes(s.Terms, s.Foot))
	} else {
		blocks = append(append(blocks, foot...), pictureOrTable)
	}
	return blocks
}

// wideTableBlocks gives a table the whole width of its slide. The words of the slide become the caption, and its foot becomes the speaker's notes.
func wideTableBlocks(s *Slide, table *figure.Table, restOfTitle string) []string {
	const pointsAboveCaption = 230
	words := plots.JoinSentences(restOfTitle, s.Words)
	if words == "" || wholeWidth.heightOf(table, len(table.Rows)) > pointsAboveCaption { // the caption has a fixed place, and would cover some rows
		return []string{pipeTable(table), speakersNotes(words, s.Terms, s.Foot)}
	}
	return []string{pipeTable(table), "Table: " + escaped(words), speakersNotes(s.Terms, s.Foot)}
}

// speakersNotes is "" if all sentences are.
func speakersNotes(sentences ...string) string {
	notes := escaped(plots.JoinSentences(sentences...))
	if notes == "" {
		return ""
	}
	return "<div class=\"notes\">\n\n" + notes + "\n\n</div>"
}

// bold escapes some words, which may be "".
func bold(words string) string {
	if words = escaped(words); words == "" {
		return ""
	}
	return "**" + words + "**"
}

// pipeTable writes the rows of a table.
func pipeTable(t *figure.Table) string {
	line := func(cells []string, isBold bool) string {
		written := make([]string, len(t.Header))
		for i, cell := range cells {
			written[i] = escaped(cell)
			if isBold {
				written[i] = bold(cell)
			}
		}
		return "| " + strings.Join(written, " | ") + " |"
	}

	words := min(t.Words, len(t.Header))
	rule := "|" + strings.Repeat(":--|", words) + strings.Repeat("--:|", len(t.Header)-words)
	lines := []string{line(t.Header, false), rule}
	for i, row := range t.Rows {
		lines = append(lines, line(row, slices.Contains(t.Bold, i)))
	}
	return strings.Join(lines, "\n")
}

// pandocMarks escapes what pandoc reads as markup beyond that of a wiki: citations, superscripts, attributes, quotes and dashes.
var pandocMarks = strings.NewReplacer("@", `\@`, "^", `\^`, "{", `\{`, "}", `\}`, `"`, `\"`, "--", `-\-`, "...", `.\.\.`)

// emoji matches names between colons, such as :smile:, but no time of day.
var emoji = regexp.MustCompile(`:(([\w+\\-]*[a-z+][\w+\\-]*|-1|100|1234):)+`)

// escaped keeps any name from becoming markup.
func escaped(words string) string {
	words = pandocMarks.Replace(tableprint.MarkdownText(strings.TrimSpace(words)))
	return emoji.ReplaceAllStringFunc(words, func(name string) string { return strings.ReplaceAll(name, ":", `\:`) })
}
