package cli

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// readFlags say how a trace is read. Each is a field of workload.trace, but for the encoding of all tables.
type readFlags struct {
	trace    file.Trace
	columns  []string
	duration string
	encoding string
}

// textFlag is a flag that sets a field of workload.trace to a string.
type textFlag struct {
	to                 *string
	name, field, usage string
}

func (f *readFlags) textFlags() []textFlag {
	t := &f.trace
	return []textFlag{
		{&t.Format, "format", "format", "format of the trace; default by its content"},
		{&t.Timezone, "timezone", "timezone", "zone of dates without an offset, such as Europe/Berlin"},
		{&t.DateOrder, "date-order", "dateOrder", "day-first or month-first, if the dates do not show it"},
		{&t.Decimal, "decimal", "decimal", "point or comma, if the numbers do not show it"},
		{&t.Sheet, "sheet", "sheet", "sheet of a workbook"},
		{&t.Arrivals, "arrivals", "arrivals", "replace the submissions, as by synthetic:poisson:60/h"},
		{&f.duration, "duration", "duration", "run time of Kubernetes objects that give none"},
	}
}

func (f *readFlags) add(flags *pflag.FlagSet) {
	for _, t := range f.textFlags() {
		flags.StringVar(t.to, t.name, "", t.usage)
	}
	flags.StringVar(&f.encoding, "encoding", "", "encoding of every table of the command, such as windows-1252 or gbk; default UTF-8")
	flags.StringArrayVar(&f.columns, "columns", nil, "columns of the trace, as submit=Queued,duration_minutes=Runtime; a number is a constant")
	flags.BoolVar(&f.trace.GPUJobsOnly, "gpu-jobs-only", false, "leave out jobs without GPUs")
	flags.BoolVar(&f.trace.SkipBadRows, "skip-bad-rows", false, "leave out and count the rows that would be errors")
	flags.BoolVar(&f.trace.ArrivalsOnly, "arrivals-only", false, "the pods of an openb trace never end")
}

func (f *readFlags) setEncoding(c *quickstart.Changes) {
	if f.encoding != "" {
		c.Set("--encoding", "encoding", strconv.Quote(f.encoding))
	}
}

// nextPair finds a comma that is not part of a column's name.
var nextPair = regexp.MustCompile(`, ?(\w+=)`)

func (f *readFlags) parseColumns() (columns map[string]string, err error) {
	for pair := range strings.Lines(nextPair.ReplaceAllString(strings.Join(f.columns, "\n"), "\n$1")) {
		field, column, _ := strings.Cut(strings.TrimSpace(pair), "=")
		if field == "" || column == "" {
			return nil, fmt.Errorf("--columns %q: expected FIELD=COLUMN, such as gpus=Cards", strings.TrimSpace(pair))
		}
		if columns == nil {
			columns = map[string]string{}
		}
		columns[field] = column
	}
	return columns, nil
}
