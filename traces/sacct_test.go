package traces

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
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
