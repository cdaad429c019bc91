package plots

import (
	"fmt"
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
)

func TestNumbers(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{FormatPercent(0), "0%"}, {FormatPercent(0.0004), "0%"}, {FormatPercent(0.007), "0.7%"}, {FormatPercent(0.0899), "9%"}, {FormatPercent(0.123), "12%"}, {FormatPercent(0.996), "99.6%"}, {FormatPercent(1), "100%"},
		{FormatNumber(0), "0"}, {FormatNumber(1234567), "1,234,567"}, {FormatNumber(-1234), "-1,234"}, {FormatNumber(-123), "-123"}, {FormatNumber(3.14159), "3.14"}, {FormatNumber(0.12345), "0.123"}, {FormatNumber(99.95), "100"}, {FormatNumber(123.4), "123"}, {FormatNumber(2.5), "2.5"},
		{tableprint.GPUs(1), "1 GPU"}, {tableprint.GPUs(0.5), "0.5 GPUs"},
		{exactTime(0), "0"}, {exactTime(90), "1.5m"}, {exactTime(4500), "75m"}, {exactTime(36 * 3600), "36h"}, {exactTime(60 * 3600), "2.5d"},
		{waited(math.Inf(1)), "never"}, {waited(0), "0s"},
	} {
		if c.got != c.want {
			t.Errorf("%q, want %q", c.got, c.want)
		}
	}
}

// Every metric has a plot title and an axis label.
func TestLabelsOfMetrics(t *testing.T) {
	for name, want := range map[string]string{
		"wait.p95_seconds": "p95 wait", "window.gpu_hours.useful": "useful GPU-hours", "jobs.finished": "finished jobs", "requeues": "requeues (count)",
		"allreduce_slowdown.mean": "mean all-reduce slowdown", "window.utilisation": "utilisation (ratio)", "makespan_seconds": "time of the last finish",
	} {
		m, ok := metrics.Lookup(name)
		if !ok {
			t.Fatal(name)
		}
		wantText(t, name, axisLabel(m), want)
	}
}

// Equal labels are disambiguated by seed or directory.
func TestLabelled(t *testing.T) {
	run := func(dir, label string, seed uint64) *rundir.Run {
		return &rundir.Run{Dir: dir, Manifest: rundir.Manifest{Label: label, Seed: seed}}
	}
	for _, c := range []struct {
		runs []*rundir.Run
		want string
	}{
		{[]*rundir.Run{run("a/gang", "gang", 1), run("a/per-pod", "per-pod", 1)}, "[gang per-pod]"},
		{[]*rundir.Run{run("a/gang", "gang", 1), run("b/gang", "gang", 2), run("b/x", "x", 2)}, "[Kueue (seed 1) Kueue (seed 2) x]"},
		{[]*rundir.Run{run("a/gang", "gang", 1), run("b/gang", "gang", 1)}, "[Kueue (a) Kueue (b)]"},
		{[]*rundir.Run{run("a/x/gang", "gang", 1), run("b/x/gang", "gang", 1)}, "[Kueue (a/x/gang) Kueue (b/x/gang)]"},
	} {
		var got []string
		for _, r := range labelled(c.runs) {
			got = append(got, r.Label)
		}
		wantText(t, "labels", fmt.Sprint(got), c.want)
	}
}

func TestOpenNothing(t *testing.T) {
	_, err := Open([]string{t.TempDir()})
	wantError(t, err, "contains no run")
}
