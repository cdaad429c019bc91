package report

import (
	"bytes"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// tableOf renders results, each under its position as label.
func tableOf(t *testing.T, results ...*sim.Result) string {
	t.Helper()
	d := &Document{}
	for i, r := range results {
		d.Runs = append(d.Runs, NewRun("run-"+string(rune('0'+i)), r, nil))
	}
	return render(t, "table", d)
}

// lineOf returns the cells of the row with a label, and false if it is not shown.
func lineOf(table, label string) (string, bool) {
	for line := range strings.Lines(table) {
		if rest, ok := strings.CutPrefix(strings.TrimSpace(line), label); ok {
			return strings.Join(strings.Fields(rest), " "), true
		}
	}
	return "", false
}

func wantLine(t *testing.T, table, label, want string) {
	t.Helper()
	if got, _ := lineOf(table, label); got != want {
		t.Errorf("%s: %q, want %q in\n%s", label, got, want, table)
	}
}

// Unstarted jobs show "never", and a run without jobs shows dashes.
func TestTableOfNothing(t *testing.T) {
	table := tableOf(t, reporttest.Result(3, 8), reporttest.Result(0, 8))
	wantLine(t, table, "jobs finished", "↑ 0 of 3 0 of 0")
	wantLine(t, table, "jobs not started", "↓ 3 0")
	wantLine(t, table, "makespan", "↓ – –")
	wantLine(t, table, "wait, p50", "↓ never –")
	wantLine(t, table, "bounded slowdown, p95", "↓ never –")
	wantLine(t, table, "capacity", "0.00 0.00")
}

func TestTableOfSlowdownsWithoutAllReduce(t *testing.T) {
	r := reporttest.Result(2, 8)
	reporttest.Finish(&r.Jobs[0], 1, 2)
	reporttest.Finish(&r.Jobs[1], 1, 2)
	if table := tableOf(t, r); strings.Contains(table, "slowdown, mean") || !strings.Contains(table, "it needs fabric") {
		t.Errorf("want one note in place of the rows of slowdowns:\n%s", table)
	}
}

// A rare row is shown for all runs if it is non-zero in any.
func TestRareRows(t *testing.T) {
	quiet, disturbed := reporttest.Result(1, 8), reporttest.Result(1, 8)
	labels := []string{"jobs deactivated", "evictions: node", "evictions: pods not ready in time", "stall, contention", "lost", "backoff", "topology", "down", "quota reserved"}
	for _, label := range labels {
		if got, shown := lineOf(tableOf(t, quiet), label); shown {
			t.Errorf("%s %s: shown without need", label, got)
		}
	}
	disturbed.Jobs[0].State = sim.Deactivated
	disturbed.Jobs[0].Evictions[sim.CauseNode], disturbed.Jobs[0].Evictions[sim.CausePodsReady] = 1, 2
	for _, a := range []ledger.Account{ledger.BlockedBackoff, ledger.BlockedTopology, ledger.Down} {
		disturbed.Books.Move(0, ledger.NoDemand, a, 1000)
	}
	disturbed.Books.Advance(reporttest.Hour)
	disturbed.Books.Lose(0, &ledger.Stretch{Milli: 1000, Wall: reporttest.Hour})
	disturbed.Books.Settle(0, &ledger.Stretch{Milli: 1000, Useful: 0, Unshared: reporttest.Hour, Wall: reporttest.Hour})
	disturbed.Reserved.AddProduct(1000, uint64(reporttest.Hour))
	table := tableOf(t, quiet, disturbed)
	for _, label := range labels {
		if _, shown := lineOf(table, label); !shown {
			t.Errorf("%s: not shown", label)
		}
	}
	wantLine(t, table, "evictions: pods not ready in time", "↓ 0 2")
	wantLine(t, table, "topology", "0 1.00 10.0%")
}

// The top-level rows sum to the capacity.
func TestTableAccountsForEverything(t *testing.T) {
	r := reporttest.Result(1, 64)
	for i := range int(ledger.NoDemand) {
		if a := ledger.Account(i); a > ledger.StallContention && a != ledger.Lost {
			r.Books.Move(0, ledger.NoDemand, a, int64(i)*100)
		}
	}
	r.Books.Advance(10 * reporttest.Hour)
	vs := Measure(r, nil)
	sum := 0.0
	for _, g := range comparison {
		for i := range g.rows {
			row := &g.rows[i]
			if g.title != "GPU-hours in the window" || strings.HasPrefix(row.label, "  ") || row.label == "capacity" ||
				strings.HasPrefix(row.label, "idle") || strings.HasPrefix(row.label, "quota") {
				continue
			}
			v, _ := row.amount(vs)
			sum += v
		}
	}
	if capacity := reporttest.Get(t, vs, "gpu_hours.capacity"); sum < capacity-1e-9 || sum > capacity+1e-9 {
		t.Errorf("the rows sum to %v of %v GPU-hours", sum, capacity)
	}
}

func TestCausesSumToTheirPart(t *testing.T) {
	r := reporttest.Result(1, 64)
	r.Books.Move(0, ledger.NoDemand, ledger.Held, 2000)
	r.Books.Move(0, ledger.NoDemand, ledger.Starting, 3000)
	r.Books.Move(0, ledger.NoDemand, ledger.Terminating, 5000)
	r.Books.Move(0, ledger.NoDemand, ledger.BlockedGate, 7000)
	r.Books.Move(0, ledger.NoDemand, ledger.BlockedShape, 11_000)
	r.Books.Advance(10 * reporttest.Hour)
	table := tableOf(t, r)
	wantLine(t, table, "allocated, not running", "↓ 100.0 15.6%")
	wantLine(t, table, "starting", "30.0 4.7%")
	wantLine(t, table, "free, jobs blocked", "↓ 180.0 28.1%")
	wantLine(t, table, "free, no demand", "360.0 56.2%")
}

func TestRowsReadTheRegistry(t *testing.T) {
	all := Values{}
	for _, m := range metrics.All() {
		v := Value{Name: m.Name, Number: 1}
		if m.Name == "jobs.submitted" {
			v.Number = 2 // no size class has all jobs
		}
		all = append(all, v)
	}
	for _, g := range comparison {
		for i := range g.rows {
			if v, ok := g.rows[i].amount(all); !ok || v < 1 {
				t.Errorf("%s reads %v, %v", g.rows[i].label, v, ok)
			}
		}
	}
	defer func() {
		if recover() == nil {
			t.Error("a row of a metric that does not exist")
		}
	}()
	plain("oops", "no.such.metric")
}

// A long policy name and the title wrap to the terminal.
func TestOneWidePolicy(t *testing.T) {
	r := NewRun(strings.Repeat("long", 40), reporttest.Result(1, 1), nil)
	d := &Document{Scenario: strings.Repeat("what it is about ", 7), Version: "v1.0.0", Runs: []Run{r, r}}
	_, table, _ := strings.Cut(render(t, "table", d), "The one replay") // sentences keep a name whole
	table, _, _ = strings.Cut(table, "\nnotes")
	if shown := strings.Join(strings.Fields(table), ""); strings.Count(shown, r.Policy) != 2 {
		t.Errorf("not both runs are shown:\n%s", table)
	}
	reporttest.FitsTerminal(t, table)
	if table := render(t, "wide", d); !strings.Contains(table, r.Policy+"  "+r.Policy) {
		t.Errorf("a wide table breaks names:\n%s", table)
	}
}

func TestTableWithoutHeaderFields(t *testing.T) {
	if table := render(t, "table", &Document{}); strings.Contains(table, "·") {
		t.Errorf("a title of nothing:\n%s", table)
	}
}

// Tables are the same in every locale: ambiguous characters are one column wide.
func TestTableIgnoresTheLocale(t *testing.T) {
	want := render(t, "table", sampleDocument())
	t.Setenv("LC_ALL", "ja_JP.UTF-8")
	t.Setenv("RUNEWIDTH_EASTASIAN", "1")
	if got := render(t, "table", sampleDocument()); got != want {
		t.Errorf("another table in Japan:\n%s", got)
	}
}

// The table names a bottleneck by its topology level.
func TestBottlenecksInTheTable(t *testing.T) {
	var out bytes.Buffer
	doc := &Document{Runs: []Run{NewRun("per-pod", reporttest.Contention(t), nil)}}
	if err := Render(&out, "table", doc); err != nil {
		t.Fatal(err)
	}
	if text := out.String(); strings.Count(text, "at rack uplinks") != 2 || strings.Contains(text, "tier") || strings.Count(text, "at nic") != 1 {
		t.Error(text)
	}
	if tiers := doc.Runs[0].Tiers; len(tiers) != 1 || tiers[0] != "rack" {
		t.Errorf("tiers %v", tiers)
	}
}
