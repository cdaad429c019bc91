package size

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

// sizeTrace searches the nodes of a cluster for a log.
func sizeTrace(t *testing.T, cluster, log, target string) (*Question, *PolicyResult) {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	targets, err := ParseTargets([]string{target})
	if err != nil {
		t.Fatal(err)
	}

	f := parse(t, "policies: [backfill]\nworkload: {trace: {file: jobs.csv}}\ncluster: "+cluster)
	q, err := Ask(nil, &study.Evaluator{Base: f, Dir: dir}, targets)
	if err != nil {
		t.Fatal(err)
	}
	q.OwnRange, q.AcceptLoad = true, true
	_, result := findAnswer(t, q)
	return q, result
}

// Three jobs of 8 GPUs arrive each day, whose guessed pods fit only the two nodes of h100.
func TestWhichJobsATargetOnAModelCovers(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const nodes = "{nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: l, gpus: 4, gpuModel: l40s}]}"
	for _, c := range []struct {
		name, target string
		namedModel   string // of a further job on each day
		podGPUs      int64
		obstacle     Obstacle
	}{
		{"only the guess ties jobs to it", "model.h100.wait.p95_seconds<=1m", "", 8, ""},
		{"some jobs name it", "model.h100.wait.p95_seconds<=1m", "h100", 0, ""},
		{"no job needs it", "model.l40s.wait.p95_seconds<=1m", "", 0, NoJobs},
		{"a target on all jobs", "p95<=1m", "", 0, ""},
	} {
		log := "submit_hours,duration_hours,gpus,gpu_models\n"
		for day := range 20 {
			log += strings.Repeat(fmt.Sprintf("%d,4,8,\n", 24*day), 3) + fmt.Sprintf("%d,1,1,%s\n", 24*day+12, c.namedModel)
		}

		q, f := sizeTrace(t, nodes, log, c.target)
		if got := GuessedPodGPUs(q.given.Config); got != c.podGPUs || len(q.sitePremises()) != len(PodsPremise(c.podGPUs)) {
			t.Errorf("%s: guessed pods of %d with the premises %q, want %d", c.name, got, q.sitePremises(), c.podGPUs)
		}
		if f.Obstacle != c.obstacle || f.Met != (c.obstacle == "") {
			t.Errorf("%s: obstacle = %q, and met = %v, want %q", c.name, f.Obstacle, f.Met, c.obstacle)
		}
	}
}
