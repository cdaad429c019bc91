package runner

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Each day on two nodes, one job waits four hours for lack of nodes. Another waits nine hours if two small ones are spread, and
// the log gives it some hours.
func TestAnAxisOfPackingGetsNoCreditForTheErrorOfTodaysReplay(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		recordedHours int
		target        string
		wantMeets     bool
	}{
		{0, "p95<=210m", false}, // the site packs, and waits four hours
		{9, "p95<=6h", true},    // it spreads, and waits nine
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 20 {
			log += fmt.Sprintf("%d,10,4,0\n%[1]d,10,4,0\n%d,1,8,%d\n", 24*day, 24*day+1, c.recordedHours)
			log += fmt.Sprintf("%d,4,8,0\n%[1]d,4,8,0\n%[1]d,4,8,4\n", 24*day+12)
		}
		path := filepath.Join(t.TempDir(), "log.csv")
		if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
		p, err := tryPlan(fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, matrix: {nodes: [2, 3], packing: [true, false]},
  scenario: {cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [per-pod], workload: {trace: %q, start: empty}}}`, path), "test")
		if err == nil {
			err = p.SetTargets(t.Context(), []string{c.target})
		}
		if err != nil {
			t.Fatal(err)
		}

		packedToday := finish(t, p, finished(t, p, 1)).Estimates[0]
		if packedToday.Meets != c.wantMeets {
			t.Errorf("%+v: estimate with packing on today's nodes = %+v", c, packedToday)
		}
	}
}

func TestATargetJudgesTheCellsWithoutRunningThemAgain(t *testing.T) {
	p, err := tryPlan(`{apiVersion: gangplan/v1, kind: Study, matrix: {nodes: [3, 4]}, scenario: {cluster: {synthetic: {hosts: 2, gpus: 8}},
  policies: [backfill], workload: {jobs: [{id: a, gpus: 8, duration: 4h, count: 40, submitEvery: 1h}]}}}`, "test")
	if err == nil {
		err = p.SetTargets(t.Context(), []string{"p95<=30m"})
	}
	if err != nil {
		t.Fatal(err)
	}

	var runsOnThreeNodes atomic.Int64
	ctx := study.Sharing(t.Context(), func(f study.Finished) {
		if len(f.Result.Config.Cluster.Nodes) == 3 {
			runsOnThreeNodes.Add(1)
		}
	})
	dir := t.TempDir()
	if _, err = p.Run(ctx, Options{Dir: dir}); err == nil {
		_, err = p.Finish(ctx, dir, 1)
	}
	if err != nil || runsOnThreeNodes.Load() != 1 {
		t.Errorf("%d runs on three nodes and the error %v, want one run", runsOnThreeNodes.Load(), err)
	}
}

// In the log, only low is ever preempted.
func TestATargetOnATierDoubtsUnshownVictims(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	rows := "submit_hours,duration_hours,gpus,priority_class,recorded_wait_hours,recorded_attempts\n"
	for day := range 30 {
		rows += fmt.Sprintf("%d,6,8,low,0,preempted:0+3600|completed:7200+21600\n", 24*day)
		rows += fmt.Sprintf("%d,1,8,high,0,\n%d,1,8,normal,0,\n", 24*day+1, 24*day+12)
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		policy, tier string
		want         bool
	}{
		{"slurm", "high", true},
		{"slurm", "normal", false},
		{"backfill", "high", false},
	} {
		p, err := tryPlan(fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, keep: summary, matrix: {cluster.synthetic.hosts: [1, 2]},
  scenario: {cluster: {synthetic: {hosts: 1, gpus: 8}}, priorityClasses: {high: 3, normal: 2, low: 1}, policies: [%s],
    workload: {trace: {file: %q, priorities: tiers}}}}`, c.policy, log), "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		if err := p.SetTargets(t.Context(), []string{"tier." + c.tier + ".p95<=10h"}); err != nil {
			t.Fatal(err)
		}

		dir := t.TempDir()
		run(t, p, Options{Dir: dir})
		if got := finish(t, p, dir).Warnings.Has(size.UnshownVictims); got != c.want {
			t.Errorf("%s under %s: doubt on the victims = %v, want %v", c.tier, c.policy, got, c.want)
		}
	}
}

func TestATargetNeedsSizesAndABoundOnATime(t *testing.T) {
	wantError(t, planOf(t, "matrix: {seed: [1, 2]}").SetTargets(t.Context(), []string{"p95<=1h"}), "--vary nodes")
	wantError(t, planOf(t, "matrix: {nodes: [4, 6]}").SetTargets(t.Context(), []string{"utilisation>=50%"}), "upper bound")
}
