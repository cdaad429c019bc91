package cli

import (
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/verify/watch"
)

// The column widths of trace validate, which sum to 100.
const (
	whatColumn    = 41
	sideColumn    = 19
	byColumn      = 12
	verdictColumn = 9
)

// Above manyJobs, only jobs outside the tolerance are printed.
const manyJobs = 10

// writeText writes the comparison for a terminal.
func (v *validation) writeText(w io.Writer, all bool) error {
	out := &tableprint.Printer{W: w}
	out.Words("", fmt.Sprintf("%s · %s · %s: %s over %.1fs · tolerance %s", v.Scenario, v.Policy, v.Record, text.Count(len(v.Jobs), "job"), v.Seconds, v.Tolerance))
	out.Printf("\n%*s%*s%*s\n", whatColumn+sideColumn, "cluster", sideColumn, "gangplan", byColumn, "difference")
	out.Printf("%s\n", strings.Repeat("─", whatColumn+2*sideColumn+byColumn+verdictColumn))
	if v.Order != nil {
		writeLine(out, "", v.Order)
	}
	hidden := 0
	for i := range v.Jobs {
		if j := &v.Jobs[i]; all || len(v.Jobs) <= manyJobs || j.Outside() {
			writeJob(out, j)
		} else {
			hidden++
		}
	}
	if hidden > 0 {
		out.Printf("%s within tolerance: --all prints them\n", text.Count(hidden, "job"))
	}
	out.Section("only in the record", firstOf(v.OnlyCluster))
	out.Section("only in the scenario", firstOf(v.OnlyModel))
	out.Section("notes", v.Notes)
	out.Printf("\n%d equal, %d within, %d outside\n", v.Equal, v.Within, v.Outside)
	return out.Err
}

func writeJob(out *tableprint.Printer, j *watch.JobLines) {
	out.Printf("%s\n", j.Job)
	for i := range j.Lines {
		writeLine(out, "  ", &j.Lines[i])
	}
}

// writeLine writes one compared item. A long label gets its own line.
func writeLine(out *tableprint.Printer, indent string, l *watch.Line) {
	difference := ""
	if l.Difference != nil {
		difference = fmt.Sprintf("%+.3fs", *l.Difference+0) // not -0
	}
	what := indent + l.What
	if n := utf8.RuneCountInString(what); n > whatColumn {
		out.Printf("%s\n", what)
		what = ""
	}
	row := fmt.Sprintf("%-*s%*s%*s%*s  %s", whatColumn, what, sideColumn, short(l.Cluster),
		sideColumn, short(l.Model), byColumn, difference, l.Verdict)
	out.Printf("%s\n", strings.TrimRight(row, " "))
	if l.Detail != "" {
		out.Words(indent+"  ", l.Detail)
	}
}

// firstOf truncates a long list.
func firstOf(list []string) []string {
	const most = 10
	if len(list) <= most+1 {
		return list
	}
	return append(list[:most:most], fmt.Sprintf("and %d more", len(list)-most))
}

// short abbreviates a state that is too wide for its column.
func short(word string) string {
	if word == string(watch.WaitingForTerminating) {
		return "pods terminating"
	}
	return word
}
