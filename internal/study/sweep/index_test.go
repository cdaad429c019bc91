package sweep

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/base/notice"
	_ "github.com/gangplan/gangplan/internal/dev/seeded"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestReadIsWhatFinishReturned(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	want, dir := sweepInFolder(t, tiny+"matrix: {policy: [gang, random], cluster.synthetic.racks: [1, 2], seed: 1..3}", nil)
	got, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	for i := range got.Cells {
		got.Cells[i].Run() // Finish has read the summaries, and Read leaves them until they are needed
	}
	want.reviewed = nil
	sentence := cmp.Transformer("sentence", notice.Note.String) // the index stores no code
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(Cell{}, Sweep{}), sentence); diff != "" {
		t.Error(diff)
	}
	if !Is(dir) || got.Axis("racks") != 1 || got.Axis("cluster.synthetic.racks") != 1 || got.Axis("hosts") != -1 {
		t.Errorf("the axes are %+v", got.Axes)
	}
}

func TestReadRefuses(t *testing.T) {
	s, dir := sweepInFolder(t, tiny+"matrix: {policy: [gang], seed: [5]}", nil)
	path := filepath.Join(dir, IndexFile)
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	id := s.Cells[0].ID
	for want, text := range map[string]string{
		"damaged":                          string(whole[:len(whole)/2]),
		"expected apiVersion":              strings.Replace(string(whole), `"Sweep"`, `"Run"`, 1),
		"not a cell id":                    strings.Replace(string(whole), id, "../../etc", 1),
		`"gang" is not on the axis`:        strings.Replace(string(whole), "\"values\": [\n        \"gang\"", "\"values\": [\n        \"gong\"", 1),
		"at: 0 numbers, expected 2, one ":  strings.Replace(string(whole), "\"at\": [\n        0,\n        0\n      ]", "\"at\": []", 1),
		"values: 0 values, expected 2, on": strings.Replace(string(whole), "\"values\": [\n        \"gang\",\n        \"5\"\n      ]", "\"values\": []", 1),
		"axis seed: 1 value, and 2 number": strings.Replace(string(whole), "\"numbers\": [\n        5\n      ]", "\"numbers\": [5, 6]", 1),
		"cells: the list is empty":         string(whole[:strings.Index(string(whole), "\"cells\"")]) + "\"cells\": []}",
		"values: 1 value, expected 2, one": strings.Replace(string(whole), "\"values\": [\n        \"gang\",\n        \"5\"\n      ]", "\"values\": [\"gang\"]", 1),
		`metrics: expected an object`:      strings.Replace(string(whole), `"metrics": {`, `"metrics": 1, "x": {`, 1),
		"is not on the axis policy":        strings.Replace(string(whole), "\"at\": [\n        0,", "\"at\": [\n        7,", 1),
		"expected a finished sweep":        "",
		`cell 0: "gang" is not on the ax`:  strings.Replace(string(whole), "\"at\": [\n        0,", "\"at\": [\n        -1,", 1),
	} {
		if text == string(whole) {
			t.Fatalf("%s: nothing was changed", want)
		}
		if text == "" {
			err = os.Remove(path)
		} else {
			err = os.WriteFile(path, []byte(text), 0o666)
		}
		if err != nil {
			t.Fatal(err)
		}
		_, err = Read(dir)
		wantError(t, err, want)
		if errors.Is(err, fs.ErrNotExist) != (text == "") {
			t.Errorf("%v: is it there or not?", err)
		}
	}
}

// fixedSweep is a sweep with given values of two metrics, null where below 0.
func fixedSweep(waits ...float64) *Sweep {
	s := &Sweep{Name: "fixture", Axes: []Axis{
		{Name: "policy", Paths: []string{"policy"}, Values: []string{"gang", "x|y"}},
		{Name: "seed", Paths: []string{"seed"}, Values: []string{"1", "2", "3"}}},
		Shown: []string{"wait.p95_seconds", "requeues"}, Assumptions: notice.List{notice.Assumption("flat", "nodes are flat")}}
	for i, w := range waits {
		at := []int{i / 3, i % 3}
		s.Cells = append(s.Cells, Cell{ID: strings.Repeat("a", CellIDDigits), At: at, Digest: "0011223344556677", EndSeconds: 60, Verdicts: i % 2,
			Values: []string{s.Axes[0].Values[at[0]], s.Axes[1].Values[at[1]]},
			Metrics: metrics.Values{{Name: "wait.p95_seconds", Number: max(w, 0), Null: w < 0}, {Name: "requeues", Number: float64(i)},
				{Name: "verdicts.deadlock", Number: float64(i % 2)}}})
	}
	return s
}

func TestWrite(t *testing.T) {
	for format, want := range map[string]string{
		"table": `fixture · 6 cells · median (min – max) of 3 seeds

policy   wait.p95_seconds ↓  requeues ↓
───────────────────────────────────────
Kueue        2m (1m – 1h2m)   1 (0 – 2)
x|y     never (30s – never)   4 (3 – 5)

verdicts
  - deadlock in 3 cells

assumed
  - nodes are flat
`,
		"wide": `fixture · 6 cells

policy  seed  wait.p95_seconds ↓  requeues ↓
────────────────────────────────────────────
Kueue   1                     1m           0
        2                   1h2m           1
        3                     2m           2
x|y     1                  never           3
        2                    30s           4
        3                  never           5

verdicts
  - deadlock in 3 cells

assumed
  - nodes are flat
`,
		"markdown": `**fixture · 6 cells · median (min – max) of 3 seeds**

| policy | wait.p95_seconds ↓ | requeues ↓ |
|:--|--:|--:|
| Kueue | 2m (1m – 1h2m) | 1 (0 – 2) |
| x\|y | never (30s – never) | 4 (3 – 5) |

Verdicts:

- deadlock in 3 cells

Assumed:

- nodes are flat
`,
	} {
		var b strings.Builder
		if err := fixedSweep(60, 3720, 120, -1, 30, -1).write(&b, format); err != nil {
			t.Fatal(err)
		}
		table := b.String()
		title, _, _ := strings.Cut(want, "\n")
		table = table[max(0, strings.Index(table, title)):] // after the answer
		if diff := cmp.Diff(want, table); diff != "" {
			t.Errorf("%s:\n%s", format, diff)
		}
	}
}

// With excluded cells, rows aggregate different numbers of seeds.
func TestTitleOfUnevenRows(t *testing.T) {
	if got := fixedSweep(1, 2, 3, 4, 5).title(1); got != "fixture · 5 cells · median (min – max) of 2 to 3 seeds" {
		t.Error(got)
	}
}

// An even-sized median averages the middle two values, and is "never" if either is.
func TestMedianOfTwo(t *testing.T) {
	m, _ := metrics.Lookup("wait.p95_seconds")
	for _, c := range []struct {
		a, b float64
		want string
	}{{60, 120, "1m30s (1m – 2m)"}, {60, 60, "1m"}, {60, -1, "never (1m – never)"}, {-1, -1, "never"}} {
		s := fixedSweep(c.b, c.a)
		if got := SpreadOf(m, []*Cell{&s.Cells[0], &s.Cells[1]}).String(); got != c.want {
			t.Errorf("%v and %v: %s, want %s", c.a, c.b, got, c.want)
		}
	}
}

func TestWriteCSV(t *testing.T) {
	var b strings.Builder
	if err := fixedSweep(60, 0.5, -1).write(&b, "csv"); err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(b.String()), "\n")
	if len(lines) != 4 || !strings.HasPrefix(lines[0], "policy,seed,cell,digest,end_seconds,verdicts,jobs.submitted,") {
		t.Fatalf("%s", b.String())
	}
	if got := strings.Count(lines[0], ","); got != 5+len(metrics.All())+len(ranking.MeanColumns) {
		t.Errorf("%d commas for %d metrics", got, len(metrics.All()))
	}
	if !strings.HasPrefix(lines[2], "gang,2,"+strings.Repeat("a", CellIDDigits)+",0011223344556677,60,1,,") || !strings.Contains(lines[2], ",0.5,") {
		t.Errorf("the second cell is %s", lines[2])
	}
}

func TestShownIsChecked(t *testing.T) {
	s := fixedSweep(60, 30)
	wantError(t, s.write(io.Discard, "tabel"), "unknown format")
	s.Shown = []string{"requeue"}
	wantError(t, s.write(io.Discard, "table"), "did you mean requeues?")
	s.Shown = []string{"verdicts.*", "requeues"}
	var b strings.Builder
	if err := s.write(&b, "markdown"); err != nil || !strings.Contains(b.String(), "| verdicts.never_fits ↓ | requeues ↓ |\n") {
		t.Errorf("%v, %s", err, &b)
	}
}

// Hive names are distinct, portable path elements.
func TestHiveNames(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, b := rapid.String().Draw(t, "a"), rapid.String().Draw(t, "b")
		if a != b && hiveName(a) == hiveName(b) {
			t.Fatalf("%q and %q are both %q", a, b, hiveName(a))
		}
		if name := hiveName(a); len(name) > longestName || strings.ContainsAny(name, "/\\=:*?\"<>|") {
			t.Fatalf("%q is written %q", a, name)
		}
	})
	long := strings.Repeat("{name: gang} ", 30)
	if a, b := hiveName(long), hiveName(long+"x"); a == b || len(a) > longestName {
		t.Errorf("%q and %q", a, b)
	}
	if got := hiveName("queues[prod].quota=8 %"); got != "queues%5Bprod%5D.quota%3D8%20%25" {
		t.Errorf("%s", got)
	}
}
