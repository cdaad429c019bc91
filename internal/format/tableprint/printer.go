package tableprint

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/olekukonko/tablewriter"
	"github.com/olekukonko/tablewriter/renderer"
	"github.com/olekukonko/tablewriter/tw"

	"github.com/gangplan/gangplan/internal/base/lists"
)

const (
	TerminalWidth = 100 // the width of tables and notes
	gap           = 2   // spaces between columns
)

// Printer writes to W until the first error, which it keeps in Err.
type Printer struct {
	W   io.Writer
	Err error
	// Width narrows the sentences to fewer columns than TerminalWidth. It may be 0.
	Width int
}

func (p *Printer) mostColumns() int {
	if p.Width > 0 {
		return min(p.Width, TerminalWidth)
	}
	return TerminalWidth
}

// Columns writes indented, left-aligned rows of equal length and wraps long cells.
func (p *Printer) Columns(rows [][]string) {
	if len(rows) == 0 {
		return
	}
	const indent = "    "
	rows = fitText(rows, len(rows[0]), TerminalWidth-len(indent))
	for _, line := range slices.Concat(aligned(rows, len(rows[0]))...) {
		p.Printf("%s\n", strings.TrimRight(indent+line, " "))
	}
}

// linesOf splits a row of multi-line cells into single-line rows.
func linesOf(row []string) (lines [][]string) {
	for i, cell := range row {
		for k, text := range strings.Split(cell, "\n") {
			if k == len(lines) {
				lines = append(lines, make([]string, len(row)))
			}
			lines[k][i] = text
		}
	}
	return lines
}

// Heading writes a title and wraps it at separators where possible.
func (p *Printer) Heading(title string) {
	line := ""
	for part := range strings.SplitSeq(title, Separator) {
		switch {
		case line == "":
			line = part
		case terminal.StringWidth(line+Separator+part) <= p.TextWidth():
			line += Separator + part
		default:
			p.wrapped(line)
			line = part
		}
	}
	p.wrapped(line)
	p.Printf("\n")
}

func (p *Printer) wrapped(text string) { p.print(Wrap(text, p.TextWidth())) }

func (p *Printer) print(lines []string) {
	for _, line := range lines {
		p.Printf("%s\n", line)
	}
}

// Paragraphs writes sentences after a blank line, or nothing if there are none.
func (p *Printer) Paragraphs(sentences []string) {
	for i, s := range sentences {
		if i == 0 {
			p.Printf("\n")
		}
		p.wrapped(s)
	}
}

// List writes a titled list of sentences.
func (p *Printer) List(title string, sentences []string) {
	if len(sentences) > 0 {
		p.Printf("%s\n", title)
	}
	for _, s := range sentences {
		p.Hanging("  -", s)
	}
}

// Hanging writes text after a label with a hanging indent. A long label gets its own lines.
func (p *Printer) Hanging(label, text string) {
	indent := terminal.StringWidth(label) + 1
	if indent > maxLabel && indent+terminal.StringWidth(text) > p.TextWidth() {
		text, indent = strings.TrimSpace(text), 4
		p.Printf("%s\n", strings.ReplaceAll(WrapCell(label, p.TextWidth()), "\n", "\n    "))
		label = strings.Repeat(" ", indent-1)
	}
	p.print(Hang(label+" ", strings.Repeat(" ", indent), text, p.TextWidth()))
}

// MarkdownTitle writes the title above a table, or nothing if it is empty.
func (p *Printer) MarkdownTitle(title string) {
	if title != "" {
		p.Printf("**%s**\n\n", MarkdownText(title))
	}
}

// MarkdownParagraphs writes each sentence as a paragraph.
func (p *Printer) MarkdownParagraphs(sentences []string) {
	for _, s := range sentences {
		p.Printf("\n%s\n", MarkdownText(s))
	}
}

// MarkdownList writes a titled list, or nothing if it is empty.
func (p *Printer) MarkdownList(title string, sentences []string) {
	if len(sentences) > 0 {
		p.Printf("\n%s:\n\n", title)
	}
	for _, s := range sentences {
		p.Printf("- %s\n", MarkdownText(s))
	}
}

// MarkdownRow escapes cells and writes them as a table row.
func (p *Printer) MarkdownRow(cells []string) { p.EscapedRow(MarkdownCells(cells)) }

// EscapedRow writes a table row of cells that are already Markdown.
func (p *Printer) EscapedRow(cells []string) { p.Printf("| %s |\n", strings.Join(cells, " | ")) }

// MarkdownCells escapes cells and collapses their white space.
func MarkdownCells(cells []string) []string {
	return lists.Map(cells, func(c string) string { return markdownInline(strings.Join(strings.Fields(c), " ")) })
}

// Line is a table row: a label, a direction arrow and values. A section title has no cells.
type Line struct {
	Label, Arrow string
	Cells        []string
}

// Row returns the line as n cells.
func (l *Line) Row(n int) []string {
	return append(append([]string{l.Label, l.Arrow}, l.Cells...), make([]string, n-2-len(l.Cells))...)
}

// Printf writes formatted text unless an earlier write failed. Of the control characters, it keeps line breaks and tabs.
func (p *Printer) Printf(format string, args ...any) {
	p.write(withoutControls(fmt.Sprintf(format, args...), "\n\t"))
}

func (p *Printer) write(text string) {
	if p.Err == nil {
		_, p.Err = io.WriteString(p.W, text)
	}
}

// Table writes one table with a rule under its header.
func (p *Printer) Table(header []string, lines []Line) {
	rows := make([][]string, len(lines))
	for i := range lines {
		rows[i] = lines[i].Row(len(header))
	}
	p.Cells(header, rows, 2)
}

// Cells writes a table with left-aligned text columns followed by right-aligned numbers.
func (p *Printer) Cells(header []string, rows [][]string, textColumns int) {
	if p.Err != nil {
		return
	}
	var b strings.Builder
	t := tablewriter.NewTable(&b, tableOptions(header, textColumns)...)
	t.Header(header)
	for _, row := range rows {
		if p.Err = t.Append(row); p.Err != nil {
			return
		}
	}
	if p.Err = t.Render(); p.Err != nil {
		return
	}
	for text := range strings.Lines(b.String()) {
		p.Printf("%s\n", trimPadding(text))
	}
}

// trimPadding removes the padding after the last column, also from the header rule.
func trimPadding(text string) string {
	text = strings.TrimRight(text, " \n")
	if rest, isRule := strings.CutPrefix(text, strings.Repeat("─", gap)); isRule {
		return rest
	}
	return text
}

// tableOptions turns off trimming, wrapping, capitalisation and locale-dependent widths.
func tableOptions(header []string, textColumns int) []tablewriter.Option {
	align := make([]tw.Align, len(header))
	for i := range align {
		if align[i] = tw.AlignRight; i < textColumns {
			align[i] = tw.AlignLeft
		}
	}
	cell := tw.CellConfig{
		Formatting: tw.CellFormatting{AutoWrap: tw.WrapNone, AutoFormat: tw.Off},
		Alignment:  tw.CellAlignment{Global: tw.AlignRight, PerColumn: align},
		Padding:    tw.CellPadding{Global: tw.Padding{Right: strings.Repeat(" ", gap), Overwrite: true}},
	}
	return []tablewriter.Option{
		tablewriter.WithEastAsian(tw.Off),
		tablewriter.WithConfig(tablewriter.Config{Header: cell, Row: cell,
			Behavior: tw.Behavior{TrimSpace: tw.Off, TrimLine: tw.Off}}),
		tablewriter.WithRenderer(renderer.NewBlueprint(tw.Rendition{
			Borders: tw.BorderNone,
			Symbols: tw.NewSymbols(tw.StyleLight),
			Settings: tw.Settings{
				Separators: tw.Separators{BetweenRows: tw.Off, BetweenColumns: tw.Off, ShowHeader: tw.Off, ShowFooter: tw.Off},
				Lines:      tw.Lines{ShowTop: tw.Off, ShowBottom: tw.Off, ShowHeaderLine: tw.On, ShowFooterLine: tw.Off},
			}})),
	}
}

// Notices prints the list that stands above a table.
func (p *Printer) Notices(sentences []string) {
	if len(sentences) > 0 {
		p.List("notices", sentences)
		p.Printf("\n")
	}
}

// Words writes text after head with a hanging indent, however long head is.
func (p *Printer) Words(head, text string) {
	if strings.TrimSpace(text) == "" {
		p.Printf("%s\n", strings.TrimRight(head, " "))
	}
	p.print(Hang(head, strings.Repeat(" ", len(head)), text, p.TextWidth()))
}

// Section writes a title after a blank line and indented items under it, or nothing without items.
func (p *Printer) Section(title string, items []string) {
	if len(items) > 0 {
		p.Printf("\n%s\n", title)
	}
	for _, item := range items {
		p.Words("  ", item)
	}
}
