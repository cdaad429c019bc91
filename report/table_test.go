package report

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// sampleDocument fills every table group, with a deadlocking, an evicting and a healthy policy.
func sampleDocument() *Document {
	perPod := reporttest.Result(8, 64)
	perPod.Policy, perPod.Digest, perPod.End = "per-pod", 0x0123456789abcdef, 10*reporttest.Hour
	for j := range 5 {
		reporttest.Finish(&perPod.Jobs[j], int64(j)*700, 2*3600)
		perPod.Jobs[j].AllReduce, perPod.Jobs[j].Step = 1_900_000, 1_240_000
	}
	perPod.Books.Move(0, ledger.NoDemand, ledger.Held, 20_000)
	perPod.Books.Move(0, ledger.NoDemand, ledger.BlockedInsufficient, 4_000)
	perPod.Books.Move(0, ledger.NoDemand, ledger.Running, 32_000)
	perPod.Books.Advance(10 * reporttest.Hour)
	perPod.Books.Settle(0, &ledger.Stretch{Milli: 32_000, Useful: 8 * reporttest.Hour, Unshared: 8 * reporttest.Hour, Wall: 10 * reporttest.Hour})
	perPod.Findings = []sim.Finding{{Kind: sim.Deadlock, Time: 3*reporttest.Hour + 25*60*reporttest.Second, Jobs: []int32{5, 6, 7, 2, 1},
		Detail: "these jobs hold GPUs, none has all its pods, and nothing is due that could change it"}}

	gang := reporttest.Result(8, 64)
	gang.Digest, gang.End = 0xfedcba9876543210, 9*reporttest.Hour
	for j := range gang.Jobs {
		reporttest.Finish(&gang.Jobs[j], int64(j)*400+3, 3600)
		gang.Jobs[j].Requeues, gang.Jobs[j].Evictions[sim.CausePodsReady] = 2, 2
		gang.Jobs[j].AllReduce, gang.Jobs[j].Step = 1_450_000, 1_120_000
	}
	gang.Books.Move(0, ledger.NoDemand, ledger.Held, 5_000)
	gang.Books.Move(0, ledger.NoDemand, ledger.BlockedBackoff, 9_000)
	gang.Books.Move(0, ledger.NoDemand, ledger.BlockedQuota, 3_000)
	gang.Books.Move(0, ledger.NoDemand, ledger.Running, 40_000)
	gang.Books.Advance(10 * reporttest.Hour)
	gang.Books.Settle(0, &ledger.Stretch{Milli: 40_000, Useful: 9 * reporttest.Hour, Unshared: 9 * reporttest.Hour, Wall: 10 * reporttest.Hour})
	gang.Findings = []sim.Finding{
		{Kind: sim.Livelock, Time: 600 * reporttest.Second, Jobs: []int32{3}, Detail: "evicted three times"},
		{Kind: sim.Livelock, Time: 900 * reporttest.Second, Jobs: []int32{4}, Detail: "evicted three times"},
		{Kind: sim.NeverFits, Time: 0, Jobs: []int32{0}, Detail: "asks for more than there is"},
	}

	topo := reporttest.Result(8, 64)
	topo.Policy, topo.Digest, topo.End = "gang-topology", 0x1, 8*reporttest.Hour
	for j := range topo.Jobs {
		reporttest.Finish(&topo.Jobs[j], int64(j)*100, 3000)
		topo.Jobs[j].AllReduce, topo.Jobs[j].Step = 1_000_000, 1_000_000
	}
	topo.Books.Move(0, ledger.NoDemand, ledger.BlockedTopology, 2_000)
	topo.Books.Move(0, ledger.NoDemand, ledger.Running, 50_000)
	topo.Books.Advance(10 * reporttest.Hour)
	topo.Books.Settle(0, &ledger.Stretch{Milli: 50_000, Useful: 10 * reporttest.Hour, Unshared: 10 * reporttest.Hour, Wall: 10 * reporttest.Hour})

	return &Document{Version: "v0.1.0", Scenario: "demo", EndSeconds: 36_000,
		Assumptions: notice.Each("requests", notice.Background, "a node has 16 CPU and 128 GiB of memory per GPU, a pod asks for 12 CPU and 96 GiB per GPU, because the trace has none"),
		Warnings:    notice.Each("cpu-jobs", notice.MayChange, "3 rows of the trace ask for no GPU"),
		Runs:        []Run{NewRun("per-pod", perPod, nil), NewRun("gang", gang, nil), NewRun("gang-topology", topo, nil)}}
}

func TestRenderGoldens(t *testing.T) {
	for _, format := range Formats() {
		t.Run(format, func(t *testing.T) {
			var b strings.Builder
			if err := Render(&b, format, sampleDocument()); err != nil {
				t.Fatal(err)
			}
			reporttest.Golden(t, "story."+format, b.String())
		})
	}
}

// The table fits the terminal for any number of policies.
func TestTableKeepsToTheTerminal(t *testing.T) {
	d := sampleDocument()
	for _, label := range []string{"per-pod/pack", "gang strategy=StrictFIFO", "easy-backfill", "kai"} {
		r := d.Runs[1]
		r.Policy = label
		d.Runs = append(d.Runs, r)
	}
	var b strings.Builder
	if err := Render(&b, "table", d); err != nil {
		t.Fatal(err)
	}
	reporttest.Golden(t, "many.table", b.String())
	for line := range strings.Lines(b.String()) {
		if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > tableprint.TerminalWidth {
			t.Errorf("%d columns: %s", n, line)
		}
		if strings.TrimRight(line, " \n")+"\n" != line {
			t.Errorf("blanks at the end of %q", line)
		}
	}
}
