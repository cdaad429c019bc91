package deck

import (
	"crypto/sha256"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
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
		switch {
		case s.Chart != nil:
			c = new(s.Chart.Chart)
			c.Title, c.Subtitle, c.Caption, c.Height = "", "", "", pictureHeight
		case s.Summary != nil && s.Summary.Chart.Bars != nil:
			c = &figure.Chart{Summary: summaryOf(s.Summary)}
			c.Summary.Points = nil
		default:
			continue
		}
		c.Width = pictureWidth
		pictures = append(pictures, &Picture{Chart: c, slide: i, kind: s.Kind})
	}
	return pictures
}

// Markdown returns a heading for each slide with its text and its table. It links to the Pictures of the slides in a folder,
// which must have been drawn.
//
// pandoc keeps a slide on one page only if all its text precedes one picture or one table. It then sets that text at the left. So the notes under
// a table stand before it.
func Markdown(slides []*Slide, pictures []*Picture, folder string) string {
	var blocks []string
	say := func(words string) {
		if words != "" {
			blocks = append(blocks, escaped(words))
		}
	}

	for i, s := range slides {
		if s.Kind == AssumptionsSlide || s.Kind == TermsSlide {
			blocks = append(blocks, appendixBlocks(s)...)
			continue
		}

		blocks = append(blocks, "# "+escaped(s.Title))
		if s.Table != nil && s.Table.Notes == nil && len(s.Table.Header) > mostColumnsBesideText {
			blocks = append(blocks, wideTableBlocks(s)...)
			continue
		}

		say(s.Words)
		var notes []figure.Note
		about := ""
		switch {
		case s.Summary != nil:
			notes, about = summaryOf(s.Summary).Points, s.Summary.Chart.Heading
		case s.Chart != nil:
			about = s.Chart.Title
		case s.Table != nil:
			notes = s.Table.Notes
		}
		for _, n := range notes {
			blocks = append(blocks, "**"+escaped(n.Label)+":** "+escaped(n.Text))
		}
		say(s.Terms)
		say(s.Foot)

		if at := slices.IndexFunc(pictures, func(p *Picture) bool { return p.slide == i }); at >= 0 {
			blocks = append(blocks, fmt.Sprintf(`![](%s/%s "%s")`, url.PathEscape(folder), pictures[at].Name(), escaped(about)))
		} else if s.Table != nil {
			blocks = append(blocks, pipeTable(s.Table))
		}
	}
	return strings.Join(blocks, "\n\n") + "\n\n"
}

// mostColumnsBesideText is the number above which PowerPoint breaks the words of a table that shares its slide with text.
const mostColumnsBesideText = 4

// wideTableBlocks gives a table the whole width of its slide, since pandoc gives all columns one width in PowerPoint, whatever the
// dashes under the header say. The words of the slide become the caption, and its foot becomes the speaker's notes.
func wideTableBlocks(s *Slide) []string {
	const lettersOfSlide, mostLinesAboveCaption = 100, 11
	lines := 0
	for _, row := range s.Table.Rows {
		lines += 1 + utf8.RuneCountInString(row[0])*len(row)/lettersOfSlide
	}

	blocks, foot := []string{pipeTable(s.Table)}, plots.JoinSentences(s.Terms, s.Foot)
	if lines > mostLinesAboveCaption { // the caption has a fixed place, and would cover some rows
		foot = plots.JoinSentences(s.Words, foot)
	} else if s.Words != "" {
		blocks = append(blocks, "Table: "+escaped(s.Words))
	}
	if foot != "" {
		blocks = append(blocks, `<div class="notes">`, escaped(foot), "</div>")
	}
	return blocks
}

// appendixBlocks writes a slide of the appendix. pandoc gives all columns one width, and its type is larger than in the PDF, so a long table
// continues on further slides.
func appendixBlocks(s *Slide) (blocks []string) {
	const lettersOfSlide, mostLines = 100, 14
	part, lines := *s.Table, 0
	part.Rows = nil
	for _, row := range s.Table.Rows {
		own := 1 + slices.Max(lists.Map(row, utf8.RuneCountInString))*len(row)/lettersOfSlide
		if lines+own > mostLines && part.Rows != nil {
			blocks, part.Rows, lines = append(blocks, "# "+escaped(s.Title), pipeTable(&part)), nil, 0
		}
		part.Rows, lines = append(part.Rows, row), lines+own
	}
	return append(blocks, "# "+escaped(s.Title), pipeTable(&part))
}

// pipeTable writes the rows of a table.
func pipeTable(t *figure.Table) string {
	line := func(cells []string, isBold bool) string {
		written := make([]string, len(t.Header))
		for i, cell := range cells {
			written[i] = escaped(cell)
			if isBold && written[i] != "" {
				written[i] = "**" + written[i] + "**"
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
