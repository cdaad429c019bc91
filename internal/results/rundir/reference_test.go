package rundir

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const resultsDoc = "../../../docs/reference/results.md"

// The reference lists every declared column and metric. GANGPLAN_UPDATE=1 rewrites the lists.
func TestResultsDoc(t *testing.T) {
	b, err := os.ReadFile(resultsDoc)
	if err != nil {
		t.Fatal(err)
	}
	got := replaceBetween(t, string(b), "columns", columnsMarkdown())
	reporttest.GoldenFile(t, resultsDoc, replaceBetween(t, got, "metrics", metricsMarkdown()))
}

// replaceBetween puts text between the marks of a name.
func replaceBetween(t *testing.T, doc, name, text string) string {
	t.Helper()
	before, rest, found := strings.Cut(doc, "<!-- "+name+" -->\n")
	_, after, closed := strings.Cut(rest, "<!-- end -->")
	if !found || !closed {
		t.Fatalf("%s has no marks for %s", resultsDoc, name)
	}
	return before + "<!-- " + name + " -->\n" + text + "<!-- end -->" + after
}

// Every column has a unit, and a description that is safe in a Markdown table.
func TestColumnsAreDocumented(t *testing.T) {
	seen := map[string]bool{}
	for _, table := range tables {
		if table.File == "" || table.Row == "" || seen[table.File] || len(table.Columns) == 0 {
			t.Errorf("table %q: %q", table.File, table.Row)
		}
		seen[table.File] = true
		for _, c := range table.Columns {
			if c.Unit == "" || c.Doc == "" || strings.ContainsAny(c.Doc, "|\n") {
				t.Errorf("%s: column %s has unit %q and doc %q", table.File, c.Name, c.Unit, c.Doc)
			}
		}
	}
}

// families are names that share a table row. Each group of a pattern is a varying part. An empty
// doc is that of the first member, without its clause on the statistic.
var families = []struct{ pattern, doc string }{
	{`^jobs\.gpus_(\w+)$`, "submitted jobs by requested GPUs; `1` is up to 1 and `513` is 513 or more"},
	{`^wait\.gpus_(\w+)\.(p95|max)_seconds$`, "wait by requested GPUs"},
	{`^(allreduce|step)_slowdown\.gpus_(\w+)\.mean$`, "mean slowdown by requested GPUs"},
	{`^gpu_hours\.traffic_stall\.(\w+)$`, "both stall accounts by kind of traffic"},
	{`\.(mean|p\d+|max)(?:_seconds)?$`, ""},
	{`^evictions_(\w+)$`, "the job's part of the metrics `evictions.*`"},
	{`^stalled_(\w+)_gpu_hours$`, "stall time by bottleneck link; null without a fabric"},
	{`^gpu_hours\.stall_(\w+)\.(\w+)$`, "stall time by bottleneck: NVLink, NIC, or the uplinks " +
		"1, 2, and 3 or more levels above the host"},
	{`^verdicts\.(\w+)$`, "number of verdicts"},
	{`^gpu_hours\.blocked_(\w+)$`, "free while a job waited for [that reason](../concepts/measurement.md#the-ledger)"},
}

// docRow is one name or family. name has a %s for each list of variants.
type docRow struct {
	name, attributes, doc string
	variants              [][]string
}

type docTable []*docRow

// add merges a name into its family's row, unless their attributes differ.
func (d *docTable) add(name, attributes, doc string) {
	var parts []string
	for _, f := range families {
		at := regexp.MustCompile(f.pattern).FindStringSubmatchIndex(name)
		if at == nil {
			continue
		}
		for i := len(at) - 2; i > 0; i -= 2 {
			parts = slices.Insert(parts, 0, name[at[i]:at[i+1]])
			name = name[:at[i]] + "%s" + name[at[i+1]:]
		}
		doc, _, _ = strings.Cut(cmp.Or(f.doc, doc), "; mean")
		break
	}
	i := slices.IndexFunc(*d, func(r *docRow) bool { return r.name == name && r.attributes == attributes })
	if i < 0 {
		i, *d = len(*d), append(*d, &docRow{name, attributes, doc, make([][]string, len(parts))})
	}
	for k, part := range parts {
		if r := (*d)[i]; !slices.Contains(r.variants[k], part) {
			r.variants[k] = append(r.variants[k], part)
		}
	}
}

func (d docTable) String() string {
	var b strings.Builder
	for _, r := range d {
		name := r.name
		for _, v := range r.variants {
			part := strings.Join(v, ",")
			if len(v) > 1 {
				part = "{" + part + "}"
			}
			name = strings.Replace(name, "%s", part, 1)
		}
		fmt.Fprintf(&b, "|`%s`|%s|%s|\n", name, r.attributes, r.doc)
	}
	return b.String()
}

func columnsMarkdown() string {
	var b strings.Builder
	for _, table := range tables {
		fmt.Fprintf(&b, "### %s\n\nA row is %s.", table.File, table.Row)
		if table.When != "" {
			fmt.Fprintf(&b, " Written if %s.", table.When)
		}
		var rows docTable
		for _, c := range table.Columns {
			rows.add(c.Name, c.Kind.String()+"|"+c.Unit, c.Doc)
		}
		fmt.Fprintf(&b, "\n\n|Column|Type|Unit|Meaning|\n|---|---|---|---|\n%s\n", rows)
	}
	return b.String()
}

func metricsMarkdown() string {
	var rows docTable
	for _, m := range metrics.All() {
		wholeRun, inWindow := strings.CutPrefix(m.Name, "window.")
		repeatsDoc := m.Doc == wholeRun+" in the measurement window" || strings.HasPrefix(m.Doc, "in the window: ")
		if _, exists := metrics.Lookup(wholeRun); inWindow && exists && repeatsDoc {
			continue // marked on the whole-run metric
		}
		marks := m.Better.Arrow()
		if m.Exact {
			marks += "="
		}
		if _, ok := metrics.Lookup("window." + m.Name); ok {
			marks += "W"
		}
		rows.add(m.Name, m.Unit+"|"+marks, m.Doc)
	}
	return "A metric marked W also exists as `window.NAME`, restricted to the measurement window.\n\n" +
		"|Metric|Unit|Marks|Meaning|\n|---|---|---|---|\n" + rows.String()
}
