package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"
)

// formats are the renderings of a document by the name that -o takes.
var formats = []struct {
	name  string
	write func(w io.Writer, d *Document) error
}{
	{"table", writeTable},
	{"wide", writeWide},
	{"json", func(w io.Writer, d *Document) error { return WriteJSON(w, d) }},
	{"yaml", func(w io.Writer, d *Document) error { return writeYAML(w, d) }},
	{"csv", writeCSV},
	{"markdown", writeMarkdown},
}

// Formats returns the names that Render knows, the default first.
func Formats() []string {
	names := make([]string, len(formats))
	for i := range formats {
		names[i] = formats[i].name
	}
	return names
}

// Render writes a document in a format. An unknown format is an error before anything is
// written; other errors are the writer's.
func Render(w io.Writer, format string, d *Document) error {
	for i := range formats {
		if formats[i].name == format {
			return formats[i].write(w, d)
		}
	}
	return fmt.Errorf("unknown format %q, expected one of %s", format, strings.Join(Formats(), ", "))
}

// writeCSV writes a line per run and a column per metric, numbers as JSON has them and
// nothing for null.
func writeCSV(w io.Writer, d *Document) error {
	header := []string{"policy", "seed", "digest", "end_seconds"}
	for i := range registry {
		header = append(header, registry[i].Name)
	}
	records := [][]string{header}
	for i := range d.Runs {
		records = append(records, d.Runs[i].record())
	}
	return writeRecords(w, records, 1)
}

func (r *Run) record() []string {
	record := []string{r.Policy, strconv.FormatUint(r.Seed, 10), r.Digest, Value{Number: r.EndSeconds}.text()}
	for i := range registry {
		v, ok := r.Metrics.Get(registry[i].Name)
		record = append(record, Value{Number: v, Null: !ok}.text())
	}
	return record
}

// writeMarkdown writes the comparison as a Markdown table with the notes as a list.
func writeMarkdown(w io.Writer, d *Document) error {
	out := &printer{w: w}
	header := heads(d.Runs)
	out.markdownRow(header)
	out.printf("|:--|:-:|%s\n", strings.Repeat("--:|", len(d.Runs)))
	for _, l := range comparisonLines(d.Runs) {
		cells := markdownCells(l.row(len(header)))
		if l.cells == nil {
			cells[0] = "**" + cells[0] + "**"
		} else if strings.HasPrefix(l.label, "    ") {
			cells[0] = "&emsp;" + cells[0]
		}
		out.escapedRow(cells)
	}
	out.markdownTrades(d.Trades)
	var notes []string
	for i := range d.Runs {
		for _, s := range summarise(d.Runs[i].Verdicts) {
			notes = append(notes, d.Runs[i].Policy+": "+s.text())
		}
	}
	out.markdownList("Verdicts", notes)
	out.markdownList("Notes", readingNotes(d.Runs))
	out.markdownList("Assumed", d.Assumptions)
	out.markdownList("Warnings", d.Warnings)
	return out.err
}

func (p *printer) markdownList(title string, sentences []string) {
	if len(sentences) > 0 {
		p.printf("\n%s:\n\n", title)
	}
	for _, s := range sentences {
		p.printf("- %s\n", markdownText(s))
	}
}

func (p *printer) markdownRow(cells []string) { p.escapedRow(markdownCells(cells)) }

func (p *printer) escapedRow(cells []string) { p.printf("| %s |\n", strings.Join(cells, " | ")) }

func markdownCells(cells []string) []string {
	escaped := make([]string, len(cells))
	for i, c := range cells {
		escaped[i] = markdownInline(strings.Join(strings.Fields(c), " "))
	}
	return escaped
}
