package gate

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// A medium shows the parts of a report. It leaves out empty ones.
type medium interface {
	verdict(passed bool, title string)
	heading(title string)
	paragraph(sentences string)
	list(title string, items []string)
	changes(title string, changes []FieldChange, o Options)
	details(title string, items []string) // a list that few readers need
	table(g *tableprint.Grid)
	legend(terms []term) // explains the table above it

	// These are the parts of a report on a corpus with baselines.
	scenario(s *Scenario) // what concerns all its policies
	policy(mark, title, headline string, notes []string)
	metrics(header []string, lines []tableprint.Line, leftOut int)
	difference(title, lines string)
}

// A term is a word of a table with its meaning.
type term struct{ name, meaning string }

type terminal struct{ out *tableprint.Printer }

func (t terminal) width() int { return min(t.out.TextWidth(), answer.ScreenWidth) }

func (t terminal) verdict(passed bool, title string) {
	result := "✗ failed: "
	if passed {
		result = "✓ passed: "
	}
	t.out.Lines(tableprint.Bold.Lines(tableprint.Hang("", "  ", result+title, t.width())...))
}

func (t terminal) heading(title string) {
	t.out.Printf("\n")
	t.out.Lines(tableprint.Bold.Lines("── " + text.OneLine(title) + " ──"))
}

func (t terminal) paragraph(sentences string) {
	if sentences != "" {
		t.out.Printf("\n")
		t.out.Lines(tableprint.Plain.Lines(tableprint.Wrap(text.OneLine(sentences), t.width())...))
	}
}

func (t terminal) list(title string, items []string) {
	if len(items) > 0 {
		t.out.Printf("\n%s:\n", title)
	}
	for _, item := range items {
		t.out.Lines(tableprint.Plain.Lines(tableprint.Hang("  ", "    ", item, t.width())...))
	}
}

// changes breaks a long line before the values, so that the old value stays beside the new one.
func (t terminal) changes(title string, changes []FieldChange, o Options) {
	const first, later = "  ", "    "
	if len(changes) > 0 {
		t.out.Printf("\n%s:\n", title)
	}
	for i, whole := range described(changes, o) {
		lines := tableprint.Hang(first, later, whole, t.width())
		if len(lines) > 1 && i < o.limit(len(changes)) {
			field, values := changes[i].inWords(o.Verbose)
			lines = append(tableprint.Hang(first, later, field+":", t.width()), tableprint.Hang(later, later, values, t.width())...)
		}
		t.out.Lines(tableprint.Plain.Lines(lines...))
	}
}

func (t terminal) details(title string, items []string) { t.list(title, items) }

func (t terminal) legend(terms []term) {
	const indent = "            "
	t.out.Printf("\n")
	for _, term := range terms {
		t.out.Lines(tableprint.Dim.Lines(tableprint.Hang(fmt.Sprintf("%-*s", len(indent), term.name), indent, term.meaning, t.width())...))
	}
}

func (t terminal) table(g *tableprint.Grid) {
	if len(g.Rows) > 0 {
		t.out.Printf("\n")
		t.fitted(g)
	}
}

// fitted wraps the headings of a table that is wider than the screen.
func (t terminal) fitted(g *tableprint.Grid) {
	if tableprint.Width(g.Header, g.Rows) > t.width() {
		t.out.Lines(tableprint.Compact(g, t.width()))
		return
	}
	t.out.Fitted(g)
}

func (t terminal) scenario(s *Scenario) {
	switch {
	case s.Problem != "":
		t.out.Hanging("✗ "+s.Name+":", s.Problem)
	case s.Baseline != "":
		t.out.Printf("%s: baseline %s\n", s.Name, s.Baseline)
	}
	for _, note := range s.Notes {
		t.out.Hanging("  "+s.Name+":", note)
	}
}

func (t terminal) policy(mark, title, headline string, notes []string) {
	t.out.Hanging(mark+title+":", headline)
	for _, note := range notes {
		t.out.Hanging("   ", note)
	}
}

func (t terminal) metrics(header []string, lines []tableprint.Line, leftOut int) {
	t.out.Table(header, lines)
	if leftOut > 0 {
		t.out.Printf("  and %s more: --verbose\n", whole(float64(leftOut)))
	}
}

func (t terminal) difference(title, lines string) {
	t.out.Printf("  %s:\n", title)
	for line := range strings.Lines(lines) {
		t.out.Printf("  %s", line)
	}
}

// comment is Markdown for a pull request.
type comment struct{ out *tableprint.Printer }

// asComment returns the Markdown of some parts.
func asComment(write func(medium)) string {
	var b strings.Builder
	write(comment{&tableprint.Printer{W: &b}})
	return b.String()
}

// autolink matches the start of a mention, a reference to an issue, or an address.
var autolink = regexp.MustCompile(`(?i)@|#|\bwww|:/`)

// unlinked keeps a forge from linking a name or notifying its owner, which no escape of Markdown prevents.
func unlinked(markdown string) string { return autolink.ReplaceAllString(markdown, "$0&#8203;") }

// commentText returns words as Markdown that is neither markup nor a link.
func commentText(s string) string { return unlinked(tableprint.MarkdownText(s)) }

func (c comment) verdict(passed bool, title string) {
	if passed {
		c.out.Printf("## ✅ gangplan check passed: %s\n", title)
	} else {
		c.out.Printf("## ❌ gangplan check failed: %s\n", title)
	}
}

func (c comment) heading(title string) { c.out.Printf("\n### %s\n", commentText(title)) }

func (c comment) paragraph(sentences string) {
	if sentences != "" {
		c.out.Printf("\n%s\n", commentText(sentences))
	}
}

func (c comment) list(title string, items []string) {
	if len(items) > 0 {
		c.out.Printf("\n**%s**\n\n%s", title, bullets(items))
	}
}

func (c comment) changes(title string, changes []FieldChange, o Options) {
	c.list(title, described(changes, o))
}

func (c comment) details(title string, items []string) {
	if len(items) > 0 {
		c.out.Printf("\n<details><summary>%s</summary>\n\n%s\n</details>\n", title, bullets(items))
	}
}

func (c comment) legend(terms []term) {
	c.details("What the figures mean", lists.Map(terms, func(t term) string { return t.name + ": " + t.meaning }))
}

func bullets(items []string) string {
	return "- " + strings.Join(lists.Map(items, commentText), "\n- ") + "\n"
}

func (c comment) table(g *tableprint.Grid) {
	if len(g.Rows) == 0 {
		return
	}
	c.out.Printf("\n")
	c.out.MarkdownTable(&tableprint.Grid{Header: g.Header, Words: g.Words})
	for _, row := range g.Rows {
		c.out.EscapedRow(lists.Map(row, commentText))
	}
}

func (c comment) scenario(s *Scenario) {
	sentences := lists.Filter(append([]string{s.Problem}, s.Notes...), func(sentence string) bool { return sentence != "" })
	if s.Baseline != "" && s.Baseline != "unchanged" {
		sentences = append(sentences, "baseline "+s.Baseline)
	}
	if len(sentences) > 0 {
		c.heading(s.Name)
		c.paragraph(strings.Join(sentences, ". "))
	}
}

func (c comment) policy(_, title, headline string, notes []string) {
	c.heading(title)
	c.paragraph(headline)
	for _, note := range notes {
		c.paragraph(note)
	}
}

func (c comment) metrics(header []string, lines []tableprint.Line, leftOut int) {
	c.out.Printf("\n")
	c.out.MarkdownRow(header)
	c.out.Printf("|:--|:-:|%s\n", strings.Repeat("--:|", len(header)-2))
	for _, l := range lines {
		c.out.EscapedRow(lists.Map(tableprint.MarkdownCells(l.Row(len(header))), unlinked))
	}
	if leftOut > 0 {
		c.out.Printf("\n%s more\n", whole(float64(leftOut)))
	}
}

// difference writes a code block whose fence is longer than any in the lines.
func (c comment) difference(title, lines string) {
	fence := "```"
	for strings.Contains(lines, fence) {
		fence += "`"
	}
	c.out.Printf("\n<details><summary>%s</summary>\n\n%stext\n%s%s\n\n</details>\n", title, fence, lines, fence)
}

// limit returns how many of n rows or items are shown.
func (o Options) limit(n int) int {
	if o.Verbose {
		return n
	}
	return min(n, fewRows)
}

func (o Options) few(items []string) []string {
	if n := o.limit(len(items)); n < len(items) {
		return append(items[:n:n], fmt.Sprintf("and %d more: --verbose", len(items)-n))
	}
	return items
}

// capped counts the rows past the limit in a last one.
func (o Options) capped(g *tableprint.Grid, noun string) *tableprint.Grid {
	if n := o.limit(len(g.Rows)); n < len(g.Rows) {
		rest := make([]string, len(g.Header))
		rest[0], rest[1] = text.Count(len(g.Rows)-n, "more "+noun), "see --verbose"
		g.Rows = append(g.Rows[:n], rest)
	}
	return g
}
