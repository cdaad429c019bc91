package traces

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// TestSiteFields shows the fields of each job that say who submitted it and what held it. A time of day
// in the input stands for that time on one date.
func TestSiteFields(t *testing.T) {
	shown := []string{"id", "duration_seconds", "requested_time_seconds", "guessed", "queue", "tenant"}
	for _, f := range slices.Concat(siteFields, conditionFields) {
		shown = append(shown, f.name)
	}
	dated := strings.NewReplacer("|T0", "|2026-03-02T0", "|T1", "|2026-03-02T1")
	datadriven.RunTest(t, "testdata/sites", func(t *testing.T, d *datadriven.TestData) string {
		o := Options{Columns: map[string]string{}}
		for _, arg := range d.CmdArgs {
			o.Columns[arg.Key] = arg.Vals[0]
		}
		tr, err := Read(strings.NewReader(dated.Replace(d.Input)), "t", "", o)
		if err != nil {
			return err.Error()
		}
		checkRowsAddUp(t, tr, len(tr.Jobs))
		checkRoundTrip(t, tr.Jobs, WriteCSV, "csv")
		checkRoundTrip(t, tr.Jobs, WriteJSONL, "jsonl")
		var lines []string
		for i := range tr.Jobs {
			var fields []string
			texts := jobTexts(&tr.Jobs[i])
			for _, name := range shown {
				if s := texts[slots[name]]; s != "" {
					fields = append(fields, strings.TrimSuffix(name, "_seconds")+"="+s)
				}
			}
			lines = append(lines, strings.Join(fields, " "))
		}
		return strings.Join(append(lines, tr.Warnings...), "\n")
	})
}

func TestRunningJobsAreWeighed(t *testing.T) {
	const (
		header  = "JobID|State|Submit|Start|End|Elapsed|AllocTRES\n"
		ended   = "1|COMPLETED|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-02T18:00:00|10:00:00|gres/gpu=8,node=1\n"
		large   = "2|RUNNING|2026-03-02T08:00:00|2026-03-02T08:00:00|Unknown|15:00:00|gres/gpu=16,node=2\n"
		small   = "2|RUNNING|2026-03-02T08:00:00|2026-03-02T08:00:00|Unknown|01:00:00|gres/gpu=1,node=1\n"
		itsEnd  = "2|COMPLETED|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-03T08:00:00|1-00:00:00|gres/gpu=16,node=2\n"
		warning = "not modelled: 1 job that still ran when the log was taken, with 75 % of its GPU-hours, so load and waits are too low"
	)
	for rows, want := range map[string][]string{ended + large: {warning}, ended + small: nil, ended + large + itsEnd: nil} {
		tr, err := Read(strings.NewReader(header+rows), "t", "", Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := notice.Parse(tr.Warnings...).OfScenario().Strings(); !slices.Equal(got, want) {
			t.Errorf("%s gives the notices %q, want %q", rows, got, want)
		}
	}
}
