package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

var formats = []struct {
	name  string
	write func(w io.Writer, d *Document) error
}{
	{"table", writeTable},
	{"wide", writeWide},
	{"json", func(w io.Writer, d *Document) error { return tableprint.WriteJSON(w, d) }},
	{"yaml", func(w io.Writer, d *Document) error { return writeYAML(w, d) }},
	{"csv", writeCSV},
	{"markdown", writeMarkdown},
}

// Formats returns the formats of Render, the default first.
func Formats() []string {
	names := make([]string, len(formats))
	for i := range formats {
		names[i] = formats[i].name
	}
	return names
}

// Render writes a document. It writes nothing and returns an error if the format is unknown.
func Render(w io.Writer, format string, d *Document) error {
	for i := range formats {
		if formats[i].name == format {
			return formats[i].write(w, d)
		}
	}
	return fmt.Errorf("unknown format %q, expected one of %s", format, strings.Join(Formats(), ", "))
}

// writeCSV writes one row per run and one column per metric. Null is an empty cell.
func writeCSV(w io.Writer, d *Document) error {
	header := []string{"policy", "seed", "digest", "end_seconds"}
	for _, m := range metrics.All() {
		header = append(header, m.Name)
	}
	records := [][]string{header}
	for i := range d.Runs {
		records = append(records, csvRecord(&d.Runs[i]))
	}
	return tableprint.WriteCSV(w, records, 1)
}

func csvRecord(r *Run) []string {
	record := []string{r.Policy, strconv.FormatUint(r.Seed, 10), r.Digest, Value{Number: r.EndSeconds}.Text()}
	for _, m := range metrics.All() {
		v, ok := r.Metrics.Get(m.Name)
		record = append(record, Value{Number: v, Null: !ok}.Text())
	}
	return record
}

func writeMarkdown(w io.Writer, d *Document) error {
	out := &tableprint.Printer{W: w}
	header := runHeader(d.Runs)
	out.MarkdownNotices(d.Assumptions, d.Warnings)
	out.MarkdownRow(header)
	out.Printf("|:--|:-:|%s\n", strings.Repeat("--:|", len(d.Runs)))
	for _, l := range comparisonLines(d.Runs) {
		cells := tableprint.MarkdownCells(l.Row(len(header)))
		if l.Cells == nil {
			cells[0] = "**" + cells[0] + "**"
		} else if strings.HasPrefix(l.Label, "    ") {
			cells[0] = "&emsp;" + cells[0]
		}
		out.EscapedRow(cells)
	}
	markdownTrades(out, d.Trades)
	writeGroups(out, d, "markdown", shownTenants)
	var notes []string
	for i := range d.Runs {
		for _, s := range summarise(d.Runs[i].Verdicts) {
			notes = append(notes, d.Runs[i].Policy+": "+s.text())
		}
	}
	if len(d.Runs) > 0 {
		out.MarkdownList("Finding", d.finding().Sentences)
	}
	out.MarkdownList("Verdicts", notes)
	out.MarkdownList("Notes", readingNotes(d.Runs))
	out.MarkdownList("Assumed", notice.Without(d.Assumptions))
	out.MarkdownList("Warnings", notice.Without(d.Warnings))
	return out.Err
}

// Document is a comparison of runs, the output of `run` and `demo`. Only Runs is required.
type Document struct {
	Version     string   `json:"version,omitempty"`
	Scenario    string   `json:"scenario,omitempty"`
	EndSeconds  float64  `json:"end_seconds,omitempty"` // the latest end, to which all ledgers are extended
	Assumptions []string `json:"assumptions,omitempty"` // defaults used for missing inputs
	Warnings    []string `json:"warnings,omitempty"`
	Notices     []Notice `json:"notices,omitempty"` // derived from the two lists above, which tables read
	Runs        []Run    `json:"runs"`
	Trades      []Trade  `json:"trades,omitempty"`   // each later run against the first, if requested
	Backtest    []Group  `json:"backtest,omitempty"` // jobs with a recorded wait: by gang size, then all
	Tenants     []Group  `json:"tenants,omitempty"`  // most GPU-hours first
	Finding     *Finding `json:"finding,omitempty"`  // derived from Runs, which tables read
}
