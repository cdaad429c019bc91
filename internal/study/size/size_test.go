package size

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// newQuestion makes a question about one of the shipped scenarios.
func newQuestion(t *testing.T, parsed string, vary []string, targets ...string) *Question {
	t.Helper()
	const dir = "../../../testdata/scenarios/"
	f, err := file.Load(dir + parsed)
	if err != nil {
		t.Fatal(err)
	}
	return askOf(t, f, vary, targets...)
}

func askOf(t *testing.T, f *file.File, vary []string, targets ...string) *Question {
	t.Helper()
	v, err := ParseVary(vary, f)
	if err != nil {
		t.Fatal(err)
	}
	bounds, err := ParseTargets(targets)
	if err != nil {
		t.Fatal(err)
	}
	q, err := Of(v, &study.Evaluator{Base: f}, bounds)
	if err != nil {
		t.Fatal(err)
	}
	return q
}

// findAnswer finds the answer for the only policy.
func findAnswer(t *testing.T, q *Question) (*Answer, *PolicyResult) {
	t.Helper()
	a, err := Find(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	if len(a.Policies) != 1 {
		t.Fatalf("%d policies", len(a.Policies))
	}
	return a, &a.Policies[0]
}

func parse(t *testing.T, text string) *file.File {
	t.Helper()
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func evaluated(f *PolicyResult) string {
	var all []string
	for i := range f.Curve {
		all = append(all, label(f.Curve[i].Values))
	}
	return strings.Join(all, " ")
}

// Five node-hours arrive per hour in bursts of ten, so < instead of <= doubles the answer.
func TestBursts(t *testing.T) {
	for _, c := range []struct{ target, want string }{
		{"wait.p95_seconds<=30m", "5"},
		{"wait.p95_seconds<30m", "10"},
		{"wait.p90_seconds==0", "9"},
		{"utilisation<80%", "7"},
		{"gpu_hours.no_demand>=20%", "7"},
		{"wait.p50_seconds<0", ""},
	} {
		_, f := findAnswer(t, newQuestion(t, "bursts.yaml", []string{"nodes=4..10"}, c.target))
		if got := label(f.Answer); got != c.want || f.Met != (c.want != "") {
			t.Errorf("%s: %q, want %q", c.target, got, c.want)
		}
	}
}

func TestBurstsCurve(t *testing.T) {
	a, _ := findAnswer(t, newQuestion(t, "bursts.yaml", []string{"cluster.nodes[0].count=4..10"}, "wait.p95_seconds<=30m"))
	var b strings.Builder
	if err := a.Render(&b, "table"); err != nil {
		t.Fatal(err)
	}
	got, _, _ := strings.Cut(b.String(), "\nassumed\n")
	reporttest.Golden(t, "bursts.golden", got)
}

// Only the scan, a bisection and the neighbours are evaluated.
func TestBisection(t *testing.T) {
	q := newQuestion(t, "bursts.yaml", []string{"nodes=1..1000"}, "wait.p95_seconds<=30m")
	_, f := findAnswer(t, q)
	if label(f.Answer) != "5" || !f.Monotone {
		t.Errorf("the answer is %v", f.Answer)
	}
	if n := len(f.Curve); n > 30 {
		t.Errorf("evaluated %d values: %s", n, evaluated(f))
	}
	if got := f.Notes.Only(valuesTried)[0].Text; !strings.Contains(got, fmt.Sprintf("%d of 1000 values", len(f.Curve))) {
		t.Error(got)
	}
}

// Bisection agrees with exhaustive search for every threshold.
func TestBisectionAgainstAll(t *testing.T) {
	for limit := 0; limit <= 40; limit += 3 {
		q := fake(t, 40, func(i int) bool { return i >= limit })
		_, f := findAnswer(t, q)
		want := fmt.Sprint(limit)
		if limit >= 40 {
			want = ""
		}
		if got := label(f.Answer); got != want || !f.Monotone {
			t.Errorf("from %d on: %q, monotone %v", limit, got, f.Monotone)
		}
	}
}

// fake is a question whose values meet the target or not as given: one job on a cluster
// that is busy with another for an hour, or not.
func fake(t *testing.T, n int, meets func(i int) bool) *Question {
	t.Helper()
	f := parse(t, "cluster: {nodes: [{name: n, count: 2, gpus: 8}]}\nworkload: {jobs: [{id: a, duration: 1h, gpus: 8}, {id: b, duration: 1h, gpus: 8}]}\npolicies: [gang]\n")
	q := askOf(t, f, []string{fmt.Sprintf("x=0..%d", n-1)}, "wait.max_seconds<=0")
	q.Build = func(i int) (*scenario.Scenario, error) {
		count := "1"
		if meets(i) {
			count = "2"
		}
		set, err := file.Set("test", "cluster.nodes[0].count", count)
		if err != nil {
			return nil, err
		}
		changed, err := f.With(set)
		if err != nil {
			return nil, err
		}
		return scenario.Resolve(changed, "")
	}
	return q
}

// A non-monotone curve is reported, and all values before the answer are evaluated.
func TestNotMonotone(t *testing.T) {
	for _, c := range []struct {
		name         string
		n            int
		meets        func(i int) bool
		answer, from string
	}{
		{"a hole that the scan hits", 41, func(i int) bool { return i >= 10 && i != 25 }, "10", "26"},
		{"a hole beside the answer", 41, func(i int) bool { return i >= 10 && i != 12 }, "10", "13"},
		{"an island below a hole", 41, func(i int) bool { return i == 3 || i >= 12 && i != 35 }, "3", "36"},
		{"the end does not", 41, func(i int) bool { return i >= 10 && i < 40 }, "10", ""},
		{"a window", 41, func(i int) bool { return i >= 14 && i < 16 }, "14", ""},
	} {
		a, f := findAnswer(t, fake(t, c.n, c.meets))
		if f.Monotone || label(f.Answer) != c.answer {
			t.Errorf("%s: %q, monotone %v; evaluated %s", c.name, label(f.Answer), f.Monotone, evaluated(f))
			continue
		}
		// Steady refers to the evaluated values only.
		if got := label(f.Steady); (got == "") != (c.from == "") || c.from != "" && atoi(got) < atoi(c.from) {
			t.Errorf("%s: steady from %q, want %q", c.name, got, c.from)
		}
		if text := strings.Join(a.Policies[0].Sentences, " "); !strings.Contains(text, "More is not always better here") {
			t.Errorf("%s: not reported: %s", c.name, text)
		}
	}
}

func atoi(s string) (n int) {
	fmt.Sscan(s, &n)
	return n
}

// Two opposing targets both hold only between two scanned values.
func TestNarrowWindow(t *testing.T) {
	_, f := findAnswer(t, newQuestion(t, "bursts.yaml", []string{"nodes=1..40"}, "wait.p90_seconds==0", "utilisation>=51%"))
	if label(f.Answer) != "9" || f.Monotone {
		t.Errorf("%q, monotone %v; evaluated %s", label(f.Answer), f.Monotone, evaluated(f))
	}
}

// A null quantile meets no target.
func TestNullMeetsNothing(t *testing.T) {
	f := parse(t, "cluster: {nodes: [{name: n, gpus: 8}]}\nworkload: {jobs: [{id: fits, duration: 1h, gpus: 8}, {id: huge, duration: 1h, gpus: 800}]}\npolicies: [gang]\n")
	for _, op := range []string{"<=", "<", ">=", ">", "=="} {
		_, found := findAnswer(t, askOf(t, f, []string{"nodes=1..3"}, "wait.max_seconds"+op+"1h"))
		if found.Met || found.Answer != nil {
			t.Errorf("%s: met by %v", op, found.Answer)
		}
		if !strings.Contains(found.Sentences[1], "never start") {
			t.Error(found.Sentences[1])
		}
	}
}

func TestDescending(t *testing.T) {
	q := newQuestion(t, "bursts.yaml", []string{"nodes=10..4"}, "utilisation>=70%")
	a, f := findAnswer(t, q)
	if label(f.Answer) != "7" || !strings.Contains(f.Sentences[0], "The largest value of nodes that meets the target is 7") {
		t.Errorf("%v: %s", f.Answer, f.Sentences[0])
	}
	if a.From != "10" || a.To != "4" || a.Count != 7 {
		t.Errorf("%+v", a)
	}
}

// Added nodes help only if quota grows with them.
func TestSeveralFields(t *testing.T) {
	f := parse(t, `cluster: {nodes: [{name: n, count: 2, gpus: 8}]}
workload: {jobs: [{id: a, count: 4, duration: 1h, gpus: 8}]}
queues: [{name: default, quota: {gpu: 16}}]
policies: [gang]
`)
	_, alone := findAnswer(t, askOf(t, f, []string{"nodes=2..4"}, "wait.max_seconds==0"))
	_, both := findAnswer(t, askOf(t, f, []string{"nodes=2..4", "queues[default].quota.gpu=16..32:8"}, "wait.max_seconds==0"))
	if alone.Met || label(both.Answer) != "4 / 32" {
		t.Errorf("nodes alone %v, both %v", alone.Answer, both.Answer)
	}
}

// Enough seeds pass at the answer, which does not depend on parallelism.
func TestSeedsAndWorkers(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var outputs []string
	for _, parallel := range []int{1, 2, 8} {
		q := askOf(t, parse(t, `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
workload: {synthetic: {mix: deep-learning, jobs: 40, load: 1}, start: empty}
policies: [gang-topology]
until: 3d
`), []string{"nodes=3..8"}, "wait.p95_seconds<=2h")
		q.Parallel = parallel
		q.Seeds, _ = ParseSeeds("1..10")
		a, f := findAnswer(t, q)
		for i := range f.Curve {
			p := &f.Curve[i]
			met := 0
			for k := range p.Seeds {
				if p.Seeds[k].Seed != uint64(k+1) {
					t.Errorf("the %d. seed is %d", k, p.Seeds[k].Seed)
				}
				if v, ok := p.Seeds[k].Metrics.Get("wait.p95_seconds"); ok && v <= 7200 {
					met++
				}
			}
			if met != p.SeedsMet || p.Met != (met >= 9) {
				t.Errorf("%v: %d seeds meet it, said %d, %v", p.Values, met, p.SeedsMet, p.Met)
			}
		}
		if a.Needed != 9 || f.Confidence < 0.95 {
			t.Errorf("needed %d, confidence %v", a.Needed, f.Confidence)
		}
		var b bytes.Buffer
		for _, format := range Formats() {
			if err := a.Render(&b, format); err != nil {
				t.Fatal(err)
			}
		}
		outputs = append(outputs, b.String())
	}
	if outputs[0] != outputs[1] || outputs[0] != outputs[2] {
		t.Error("the answer depends on the number of workers")
	}
	for line := range strings.Lines(strings.SplitN(outputs[0], "\n{", 2)[0]) {
		if n := len([]rune(strings.TrimRight(line, "\n"))); n > 100 {
			t.Errorf("%d columns: %s", n, line)
		}
	}
}

// Resizing the declared cluster also changes a synthetic load, which gives a warning.
func TestChangingDemandWarns(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	q := newQuestion(t, "office.yaml", []string{"cluster.synthetic.hosts=4..5"}, "wait.p95_seconds<=2h")
	q.Labels = []string{"gang"}
	a, _ := findAnswer(t, q)
	if text := strings.Join(a.Warnings.Strings(), "\n"); !strings.Contains(text, "the jobs change with cluster.synthetic.hosts too") || !strings.Contains(text, "vary nodes") {
		t.Errorf("warnings %q", text)
	}
	q = newQuestion(t, "office.yaml", []string{"scale.load=1..2"}, "wait.p95_seconds<=2h")
	q.Labels = []string{"gang"}
	if a, _ := findAnswer(t, q); len(a.Warnings) != 0 {
		t.Errorf("warnings %q of what is meant", a.Warnings)
	}
}

func TestSeedsThatDoNothing(t *testing.T) {
	q := newQuestion(t, "bursts.yaml", []string{"nodes=4..6"}, "wait.p95_seconds<=30m")
	q.Seeds = []uint64{1, 2, 3, 4, 5}
	a, f := findAnswer(t, q)
	if label(f.Answer) != "5" || len(a.Warnings) != 1 || !strings.Contains(a.Warnings[0].Text, "the seed changes nothing") {
		t.Errorf("%v, warnings %q", f.Answer, a.Warnings)
	}
}

// Required seeds match the sign test at the median, and otherwise the success-run theorem.
func TestNeeded(t *testing.T) {
	for _, c := range []struct {
		n                 int
		share, confidence float64
		want              int
	}{
		{5, 0.5, 0.95, 5}, {4, 0.5, 0.95, 5}, {10, 0.5, 0.95, 9}, {20, 0.5, 0.95, 15}, {29, 0.9, 0.95, 29}, {28, 0.9, 0.95, 29}, {10, 0.5, 0.5, 6},
	} {
		if got := needed(c.n, c.share, c.confidence); got != c.want {
			t.Errorf("%+v: %d", c, got)
		}
	}
	if fewest(0.5, 0.95) != 5 || fewest(0.9, 0.95) != 29 || fewest(0.9, 0.9) != 22 {
		t.Error("fewest", fewest(0.5, 0.95), fewest(0.9, 0.95), fewest(0.9, 0.9))
	}
}

func TestErrors(t *testing.T) {
	q := func(change func(q *Question)) error {
		q := newQuestion(t, "bursts.yaml", []string{"nodes=4..6"}, "wait.p95_seconds<=30m")
		change(q)
		_, err := Find(t.Context(), q)
		return err
	}
	for _, c := range []struct {
		err  error
		want string
	}{
		{q(func(q *Question) { q.Targets = nil }), "no target: expected one such as"},
		{q(func(q *Question) { q.Seeds = []uint64{1, 2, 3} }), "3 seeds cannot show with confidence 0.95 that more than 0.5 of all seeds meet the targets: expected at least 5"},
		{q(func(q *Question) { q.Seeds = []uint64{1, 2}; q.Confidence = 1 }), "a confidence of 1: expected more than 0 and less than 1"},
		{q(func(q *Question) { q.Seeds = []uint64{1, 2}; q.Share = 0 }), "a share of 0: expected"},
		{q(func(q *Question) { q.Confidence = 1.5 }), "a confidence of 1.5: expected more than 0 and less than 1"},
		{q(func(q *Question) { q.Share = math.NaN() }), "a share of NaN: expected"},
		{q(func(q *Question) { q.Labels = []string{"gnag"} }), `unknown policy "gnag"`},
		{q(func(q *Question) { q.Build = nil; q.Values = nil }), "no values to try"},
	} {
		if c.err == nil || !strings.Contains(c.err.Error(), c.want) {
			t.Errorf("%v, want %s", c.err, c.want)
		}
	}
}

// Conflicting fields are rejected under any alias, and independent fields are accepted.
func TestContradictions(t *testing.T) {
	f := parse(t, `cluster: {nodes: [{name: n, count: 2, gpus: 8}]}
workload: {jobs: [{id: a, count: 4, duration: 1h, gpus: 8}]}
queues: [{name: a, quota: {gpu: 16}}]
policies: [gang]
`)
	for _, c := range []struct {
		vary []string
		want string
	}{
		{[]string{"nodes=1..3", "scale.cluster=3..1"}, "nodes and scale.cluster set the same field: vary one of them"},
		{[]string{"queues[0].quota.gpu=8..24:8", "queues[a].quota.gpu=24..8:8"}, "queues[0].quota.gpu and queues[a].quota.gpu set the same field"},
		{[]string{"queues[0].quota={gpu: 8},{gpu: 16}", "queues[a].quota.gpu=24..32:8"}, "queues[0].quota and queues[a].quota.gpu set the same field"},
		{[]string{"nodes=2..4", "cluster.nodes[0].count=3..5"}, "with 2 / 3 there are 3 nodes: vary nodes, or the cluster, not both"},
		{[]string{"nodes=2..4", "queues[a].quota.gpu=16..32:8"}, ""},
	} {
		v, err := ParseVary(c.vary, f)
		if err != nil {
			t.Fatal(err)
		}
		targets, _ := ParseTargets([]string{"wait.max_seconds==0"})
		q, err := Of(v, &study.Evaluator{Base: f}, targets)
		if err == nil {
			_, err = Find(t.Context(), q)
		}
		if c.want == "" && err != nil || c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%v: %v, want %q", c.vary, err, c.want)
		}
	}
}

// Varying the seed conflicts with --seeds.
func TestVariedSeed(t *testing.T) {
	q := newQuestion(t, "bursts.yaml", []string{"seed=1..3"}, "wait.p95_seconds<=30d")
	if _, f := findAnswer(t, q); label(f.Answer) != "1" {
		t.Errorf("the first seed is %v", f.Answer)
	}
	q.Seeds = []uint64{1, 2, 3, 4, 5}
	if _, err := Find(t.Context(), q); err == nil || !strings.Contains(err.Error(), "the seed is varied") {
		t.Error(err)
	}
}

// The end of a range is evaluated for any step.
func TestTheEndIsTried(t *testing.T) {
	a, f := findAnswer(t, newQuestion(t, "bursts.yaml", []string{"nodes=2..5:2"}, "wait.p95_seconds<=30m"))
	if evaluated(f) != "2 4 5" || label(f.Answer) != "5" || a.To != "5" {
		t.Errorf("evaluated %s, the answer is %v up to %s", evaluated(f), f.Answer, a.To)
	}
}

// An invalid value gives a positioned error, wherever it is in the range.
func TestBadValues(t *testing.T) {
	for _, c := range []struct{ vary, want string }{
		{"cluster.nodes[0].gpus=8..2008:2000", "--vary: cluster.nodes[0].gpus: 2008: expected 0 to "},
		{"cluster.node[0].count=4..6", "did you mean nodes?"},
		{"nodes=0..3", `--vary: nodes: "0": expected a whole number above 0`},
		{"queues[research].quota.gpu=8..16", "queues has no entry research"},
	} {
		_, err := Find(t.Context(), newQuestion(t, "bursts.yaml", []string{c.vary}, "wait.p95_seconds<=30m"))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %s", c.vary, err, c.want)
		}
	}
}

func TestCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	q := newQuestion(t, "bursts.yaml", []string{"nodes=4..60"}, "wait.p95_seconds<=30m")
	var runs atomic.Int64
	q.Parallel = 1
	ctx = study.Sharing(ctx, func(study.Finished) {
		if runs.Add(1) == 3 {
			cancel()
		}
	})
	if _, err := Find(ctx, q); !errors.Is(err, context.Canceled) || runs.Load() != 3 {
		t.Errorf("%v after %d runs", err, runs.Load())
	}
}

func TestFormats(t *testing.T) {
	a, _ := findAnswer(t, newQuestion(t, "bursts.yaml", []string{"nodes=4..5"}, "wait.p95_seconds<=30m"))
	a.Assumptions = nil
	for format, want := range map[string]string{
		"csv": `policy,nodes,met,seeds_met,seeds,offered_load,useful,held_idle,free_unusable,free,wait.p95_seconds,wait.p95_seconds.low,wait.p95_seconds.high,wait.p50_seconds,`,
		"markdown": `**bursts · Kueue · seed 1 · 240 jobs in 1d**

| nodes | met | p50 wait | p90 | p95 | max | load | useful | allocated, unused | blocked | free |
|:--|:--|--:|--:|--:|--:|--:|--:|--:|--:|--:|
| 4 | overload | 3h | 5h30m | 6h | 6h30m | 1.25 | 100% | 0% | 0% | 0% |
`,
		"json": `{
  "apiVersion": "gangplan/v1",
  "scenario": "bursts",
  "field": "nodes",
  "from": "4",
  "to": "5",
  "values": 2,
  "targets": [
    "wait.p95_seconds <= 30m"
  ],
`,
	} {
		var b strings.Builder
		err := a.Render(&b, format)
		got := b.String()
		if format == "markdown" {
			got = got[max(0, strings.Index(got, "**")):] // after the brief
		}
		if err != nil || !strings.HasPrefix(got, want) {
			t.Errorf("%s: %v\n%s", format, err, b.String())
		}
	}

}

// per-pod meets the target only because it knows no quota.
func TestAnAnswerNamesWhatItsPolicyIgnores(t *testing.T) {
	file := parse(t, `cluster: {synthetic: {hosts: 1, gpus: 8}}
queues: [{name: a, quota: {gpu: 8}}]
workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 1h}]}
policies: [per-pod]
`)
	_, f := findAnswer(t, askOf(t, file, []string{"nodes=1..4"}, "wait.max_seconds<=1m"))
	const caveat = "This answer holds only for a cluster without what per-pod ignores: queue quotas."
	if label(f.Answer) != "2" || !slices.Contains(f.Sentences[:f.Headline], caveat) {
		t.Errorf("the answer is %v:\n%s", f.Answer, strings.Join(f.Sentences, "\n"))
	}
}
