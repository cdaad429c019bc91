package size

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestAProjectIsSetAgainstTheLogAlone(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	// Four jobs of a node each come together, and a hundred small ones later, one at a time. So one node meets
	// the p95 of all jobs, and four that of the large ones.
	rows := "submit_seconds,duration_seconds,gpus\n" + strings.Repeat("0,3600,8\n", 4)
	for i := range 100 {
		rows += fmt.Sprintf("%d,288,1\n", 3600*(10+i))
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	const text = "cluster: {synthetic: {hosts: 4, gpus: 8}}\npolicies: [gang]\nworkload: {trace: %q, jobs: [{id: p, gpus: 8, %s}]}"
	for _, c := range []struct {
		project, target string
		alone, with     int // nodes
	}{
		{"count: 2, duration: 1h", "max<=1m", 4, 6},
		{"count: 2, duration: 1h, submit: 5h", "max<=1m", 4, 4},
		{"count: 140, duration: 1m, submit: 5h, submitEvery: 2m", "p99<=1m", 3, 3},
		{"count: 140, duration: 1m, submit: 5h, submitEvery: 2m", "wait.mean_seconds<=40s", 3, 3},
		{"count: 140, duration: 1m, submit: 5h, submitEvery: 2m", "queue.default.delay.job_seconds<=40s", 3, 3},
	} {
		q := askOf(t, parse(t, fmt.Sprintf(text, log, c.project)), []string{"nodes=1..8"}, c.target)
		q.AcceptLoad = true
		_, f := findAnswer(t, q)
		if alone := nodesUnder(f, projectEffect); alone != c.alone || f.sufficient.Nodes() != c.with {
			t.Errorf("%+v: the log takes %d nodes alone, and %v with the project", c, alone, f.Answer)
		}
	}

	_, f := findAnswer(t, askOf(t, parse(t, fmt.Sprintf(text, log, "count: 2, duration: 1h")), []string{"nodes=1..8"}, "p90<=1m"))
	if !f.decisive().AddedJobNotes([]Target{{Metric: "wait.p90_seconds", Op: "<=", Value: 60}}).Has(notice.AddedJobsWait) {
		t.Errorf("notes = %v, want that the added jobs still wait", f.Notes)
	}
}

// The added job keeps the log's large one from starting, which lets the small ones pass it on one node.
func TestAProjectSparesNoNode(t *testing.T) {
	log := filepath.Join(t.TempDir(), "jobs.csv")
	rows := "submit_seconds,duration_seconds,gpus\n0,1,1\n60,3600,8\n" + strings.Repeat("120,60,1\n", 6)
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	const text = "cluster: {synthetic: {hosts: 1, gpus: 8}}\npolicies: [gang]\nworkload: {trace: %q, jobs: [{id: p, gpus: 1, duration: 1h}]}"
	q := askOf(t, parse(t, fmt.Sprintf(text, log)), []string{"nodes=1..3"}, "p50<=1m")
	q.AcceptLoad, q.AllowOverload = true, true
	if _, f := findAnswer(t, q); f.sufficient.Nodes() != 2 {
		t.Errorf("%d nodes suffice, and the log alone needs 2", f.sufficient.Nodes())
	}
}

// The log alone takes four nodes as simulated, and six with corrected waits.
func TestAProjectIsSetAgainstTheCorrectedSize(t *testing.T) {
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte("submit_hours,duration_hours,gpus\n"+daily(12, "1,8")), 0o600); err != nil {
		t.Fatal(err)
	}
	const text = "cluster: {synthetic: {hosts: 2, gpus: 8}}\npolicies: [backfill]\nrecord: {waits: {p95: 5h}}\n" +
		"workload: {trace: %q, jobs: [{id: p, count: 20, submitEvery: 24h, gpus: 8, duration: 1h}]}"
	q := askOf(t, parse(t, fmt.Sprintf(text, log)), []string{"nodes=1..8"}, "p95<=2h")
	q.AcceptLoad = true
	_, f := findAnswer(t, q)
	if alone := nodesUnder(f, projectEffect); alone != 6 || label(f.Answer) != "7" {
		t.Errorf("the log takes %d nodes alone, and %v with the project, want 6 and 7", alone, f.Answer)
	}
}
