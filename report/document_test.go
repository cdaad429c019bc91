package report

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/sim"
)

func render(t *testing.T, format string, d *Document) string {
	t.Helper()
	var b strings.Builder
	if err := Render(&b, format, d); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// The JSON is the contract of `run` and `demo`: these keys, metrics in the order of the
// registry, null where there is no number.
func TestJSONShape(t *testing.T) {
	r := reporttest.Result(1, 8)
	r.Findings = []sim.Finding{{Kind: sim.NeverFits, Time: 5, Jobs: []int32{0}, Detail: "too <big> & wide"}}
	text := render(t, "json", &Document{Runs: []Run{NewRun("gang/pack", r, nil)}})
	var doc map[string]any
	if err := json.Unmarshal([]byte(text), &doc); err != nil {
		t.Fatal(err)
	}
	if len(doc) != 2 || doc["answer"] == nil {
		t.Errorf("empty fields are written: %s", text)
	}
	run := doc["runs"].([]any)[0].(map[string]any)
	if run["policy"] != "gang/pack" || run["seed"] != 1.0 || run["digest"] != "0000000000000abc" {
		t.Errorf("the run is not named: %v", run)
	}
	if v, present := run["metrics"].(map[string]any)["wait.p50_seconds"]; v != nil || !present {
		t.Errorf("wait.p50_seconds is %v, there %v; want null", v, present)
	}
	if !strings.Contains(text, `"too <big> & wide"`) {
		t.Error("text is escaped for HTML")
	}
	verdict := run["verdicts"].([]any)[0].(map[string]any)
	want := map[string]any{"kind": "never_fits", "time_ns": 5.0, "jobs": []any{"job-A"}, "detail": "too <big> & wide"}
	if !reflect.DeepEqual(verdict, want) {
		t.Errorf("verdict %v, want %v", verdict, want)
	}
}

func TestJSONKeepsTheOrderOfTheRegistry(t *testing.T) {
	text := render(t, "json", sampleDocument())
	at := 0
	for _, m := range metrics.All() {
		next := strings.Index(text[at:], `"`+m.Name+`":`)
		if next < 0 {
			t.Fatalf("%s is missing or out of order", m.Name)
		}
		at += next
	}
}

func TestJSONRoundTrip(t *testing.T) {
	d := sampleDocument()
	var back Document
	if err := json.Unmarshal([]byte(render(t, "json", d)), &back); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(&back, d.withAnswer().Document) {
		t.Error("a document does not read back as it was written")
	}
}

func TestValuesFromForeignJSON(t *testing.T) {
	var vs Values
	if err := json.Unmarshal([]byte(`{"their.metric": 2, "jobs.finished": 3, "wait.p95_seconds": null}`), &vs); err != nil {
		t.Fatal(err)
	}
	if v, ok := vs.Get("jobs.finished"); v != 3 || !ok {
		t.Error("a metric out of place is not found")
	}
	if v, ok := vs.Get("their.metric"); v != 2 || !ok {
		t.Error("a metric that is not in the registry is not found")
	}
	if _, ok := vs.Get("wait.p95_seconds"); ok {
		t.Error("null has a value")
	}
	if _, ok := vs.Get("requeues"); ok {
		t.Error("what is not there has a value")
	}
	for _, bad := range []string{`[]`, `{"a": "text"}`, `7`} {
		if json.Unmarshal([]byte(bad), &vs) == nil {
			t.Errorf("%s is taken for metrics", bad)
		}
	}
}

func TestCSVHasALinePerRun(t *testing.T) {
	d := sampleDocument()
	records, err := csv.NewReader(strings.NewReader(render(t, "csv", d))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	if len(records) != 1+len(d.Runs) || len(records[0]) != 4+len(metrics.All())+len(ranking.MeanColumns) {
		t.Fatalf("%d lines of %d fields", len(records), len(records[0]))
	}
	p95 := slices.Index(records[0], "wait.p95_seconds")
	if records[1][p95] != "" || records[2][p95] != "2803" {
		t.Errorf("wait.p95_seconds is %q and %q", records[1][p95], records[2][p95])
	}
}

// Every kind of value, nested both ways.
func TestYAML(t *testing.T) {
	var b bytes.Buffer
	v := map[string]any{"a": []any{1, "x: y", nil, true}, "b": map[string]any{"c": []any{}}, "d": []any{map[string]any{"e": 1.5, "f": "#"}}, "g": map[string]any{}}
	if err := writeYAML(&b, v); err != nil {
		t.Fatal(err)
	}
	want := "a:\n  - 1\n  - \"x: y\"\n  - null\n  - true\nb:\n  c: []\nd:\n  - e: 1.5\n    f: \"#\"\ng: {}\n"
	if b.String() != want {
		t.Errorf("got\n%swant\n%s", b.String(), want)
	}
}

func TestUnknownFormat(t *testing.T) {
	var b strings.Builder
	err := Render(&b, "xml", sampleDocument())
	if err == nil || b.Len() > 0 || !strings.Contains(err.Error(), "table, wide, json, yaml, csv, rows, markdown") {
		t.Errorf("error %v, output %q", err, b.String())
	}
}

type brokenPipe struct{ left int }

func (p *brokenPipe) Write(b []byte) (int, error) {
	if p.left -= len(b); p.left < 0 {
		return 0, errPipe
	}
	return len(b), nil
}

var errPipe = &json.UnsupportedValueError{Str: "broken pipe"}

func TestRenderReportsTheWritersError(t *testing.T) {
	for _, format := range Formats() {
		if err := Render(&brokenPipe{left: 10}, format, sampleDocument()); err == nil {
			t.Errorf("%s: no error", format)
		}
	}
}

func TestMarkdownEscapes(t *testing.T) {
	d := sampleDocument()
	d.Runs[0].Policy = "a|b<c"
	d.Warnings = notice.Each("odd", notice.MayChange, "line\nbreak `x`")
	text := render(t, "markdown", d)
	if !strings.Contains(text, `| a\|b&lt;c |`) || !strings.Contains(text, "- line break \\`x\\`.\n") {
		t.Errorf("not escaped:\n%s", text)
	}
}

// Verdicts are grouped by kind and reason, with each job named once.
func TestSummarise(t *testing.T) {
	d := &Document{Runs: []Run{{Verdicts: []Verdict{
		{Kind: "never_fits", TimeNanos: 60e9, Jobs: []string{"a"}, Detail: "too big"},
		{Kind: "livelock", TimeNanos: 90e9, Jobs: []string{"a"}},
		{Kind: "livelock", TimeNanos: 91e9, Jobs: []string{"b"}, Recovered: true},
		{Kind: "never_fits", TimeNanos: 95e9, Jobs: []string{"b", "c"}, Detail: "too big"},
		{Kind: "never_fits", TimeNanos: 96e9, Jobs: []string{"a", "d"}, Detail: "too big"},
	}}}}
	var got []string
	for _, v := range d.verdicts() {
		got = append(got, v[1])
	}
	want := []string{"3 × never fits, first at 1m: a, b, c and 1 more (too big)", "livelock at 1m30s: a", "repeated eviction at 1m31s: b"}
	if !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestSeedsAreShownWhenTheyDiffer(t *testing.T) {
	d := sampleDocument()
	d.Runs[1].Seed = 2
	text := render(t, "table", d)
	if !strings.Contains(text, "\nseed ") {
		t.Error("runs of different seeds look alike")
	}
}

func TestDecimalsFollowTheCluster(t *testing.T) {
	for capacity, want := range map[float64]int{10: 2, 100: 1, 99_999: 1, 100_000: 0} {
		c := newTableStyle([]Run{{Metrics: Values{{Name: "window.gpu_hours.capacity", Number: capacity}}}})
		if c.decimals != want {
			t.Errorf("%v GPU-hours with %d decimals, want %d", capacity, c.decimals, want)
		}
	}
}

func TestTheDataAndTheDetailsLeaveOutTheAddedPolicies(t *testing.T) {
	d := sampleDocument()
	d.Added = []string{d.Runs[0].Policy}
	d.Tenants = []Group{{Name: "a", Runs: []GroupWaits{{Policy: d.Runs[0].Policy}, {Policy: d.Runs[1].Policy}}}}

	asked := d.asked()
	if len(asked.Runs) != len(d.Runs)-1 || len(asked.Tenants[0].Runs) != 1 || asked.Runs[0].Policy != d.Runs[1].Policy {
		t.Errorf("asked = %q with the tenants %+v, want all policies but the first", policyLabels(asked.Runs), asked.Tenants)
	}
	if rows := strings.Count(render(t, "csv", d), "\n") - 1; rows != len(asked.Runs) {
		t.Errorf("CSV has %d rows, want %d", rows, len(asked.Runs))
	}
}

func TestTheDetailsHaveTheNamesAndNoneOfTheFiguresOfTheBrief(t *testing.T) {
	a := AnswerOf(sampleDocument(), answer.Text)
	details := a.Parts[0].Tables[0]
	names := lists.Map(a.Brief.Table.Rows, answer.Row.Label)
	for _, name := range details.Header[details.Words:] {
		if !slices.Contains(names, name) {
			t.Errorf("the details have the column %q, want one of %q", name, names)
		}
	}
	for _, row := range details.Rows {
		if label := strings.TrimSpace(row[0]); label != "" && slices.Contains(a.Brief.Table.Grid().Header, label) {
			t.Errorf("the details repeat %q", label)
		}
	}
}
