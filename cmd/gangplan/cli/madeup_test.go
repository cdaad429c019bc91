package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/stats"
)

// A madeUpRun is the part of a run's JSON that these tests read.
type madeUpRun struct {
	Digest  string             `json:"digest"`
	Metrics map[string]float64 `json:"metrics"`
}

func onlyRunOf(t *testing.T, line string) madeUpRun {
	t.Helper()
	var document struct {
		Runs []madeUpRun `json:"runs"`
	}
	if err := json.Unmarshal([]byte(mustPass(t, line+" --steps=false -o json")), &document); err != nil {
		t.Fatal(err)
	}
	return document.Runs[0]
}

// One host with Poisson arrivals that serves its jobs in order is an M/G/1 queue.
func TestDrawnDurationsWaitAsPollaczekAndKhinchinePredict(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", scenarioHead+`cluster: {synthetic: {hosts: 1, gpus: 8}}
workload:
  jobs: [{id: j, count: 10000, submitEvery: 2h, arrivals: random, gpus: 8, duration: {median: 1h, p99: 5h}}]
policies: [{name: gang, strategy: StrictFIFO}]
`)
	sigma := math.Log(5) / 2.3263478740408411
	meanHours, secondMoment := math.Exp(sigma*sigma/2), math.Exp(2*sigma*sigma)
	const jobsPerHour = 0.5
	wantHours := jobsPerHour * secondMoment / (2 * (1 - jobsPerHour*meanHours))

	var waits []float64
	for seed := 1; seed <= 4; seed++ {
		waits = append(waits, onlyRunOf(t, fmt.Sprint("run s.yaml --seed ", seed)).Metrics["wait.mean_seconds"]/3600)
	}
	if got := stats.Mean(waits); math.Abs(got/wantHours-1) > 0.08 || waits[0] == waits[1] {
		t.Errorf("the mean waits are %.2f hours, want different ones around %.2f", waits, wantHours)
	}
}

func TestAnExportedMixReplaysWithTheDigestOfItsScenario(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	const cluster = "cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}\npolicies: [gang-topology]\n"
	for _, start := range []string{"empty", "warm"} {
		write(t, "mix.yaml", scenarioHead+cluster+"infer: false\nworkload: {synthetic: {mix: llm, jobs: 300, load: 0.9}, start: "+start+"}\n")
		write(t, "replay.yaml", scenarioHead+cluster+"infer: false\nworkload: {trace: "+start+".csv, start: "+start+"}\n")
		mustPass(t, "trace convert mix.yaml --seed 3 --out "+start+".csv")

		if drawn, replayed := onlyRunOf(t, "run mix.yaml --seed 3"), onlyRunOf(t, "run replay.yaml --seed 3"); drawn.Digest != replayed.Digest {
			t.Errorf("with the start %s: the digest of the export is %s, want %s", start, replayed.Digest, drawn.Digest)
		}
	}

	for _, line := range []string{"trace convert mix.yaml empty.csv", "trace convert mix.yaml --skip-bad-rows"} {
		gangplan(t, exitUsage, strings.Fields(line)...)
	}
}

func TestAnExportWarnsOfWhatItsFileCannotHold(t *testing.T) {
	t.Chdir(t.TempDir())
	const cluster = "cluster: {nodes: [{name: n, count: 2, gpus: 8, gpuModel: h100}]}\nspeeds: {h100: 1}\nreference: {gpuModel: h100}\n"
	const job = "jobs: [{id: a, gpus: 16, duration: 1h, model: %s}]"
	for workload, warns := range map[string]bool{
		fmt.Sprintf(job, "llama-3-8b"):                                             false,
		fmt.Sprintf(job, "{name: llama-3-8b, fsdp: true}"):                         true,
		fmt.Sprintf(job, "{gradientGB: 8, compute: 300ms}"):                        true,
		fmt.Sprintf(job, "llama-3-8b") + ", rules: [{set: {speeds: {h100: 1.4}}}]": true,
	} {
		write(t, "s.yaml", scenarioHead+cluster+"workload: {"+workload+"}\n")
		if _, notes := gangplan(t, exitOK, "trace", "convert", "s.yaml"); strings.Contains(notes, "warnings") != warns {
			t.Errorf("%s: the notes are %q, want a warning = %t", workload, notes, warns)
		}
	}
}

func TestTheScenarioOfInitReachesItsLoad(t *testing.T) {
	if testing.Short() {
		t.Skip("simulates thirty months")
	}
	t.Chdir(t.TempDir())
	for _, mix := range []string{"llm", "deep-learning", "pretraining"} {
		for _, racks := range []int{4, 32} {
			folder := fmt.Sprint(mix, racks)
			mustPass(t, fmt.Sprintf("init --nodes %dx8x8 --set workload.synthetic.mix=%s --out %s", racks, mix, folder))

			var shares []float64
			for seed := 1; seed <= 5; seed++ {
				m := onlyRunOf(t, fmt.Sprintf("run %s --policy gang-topology --seed %d", folder, seed)).Metrics
				shares = append(shares, m["window.gpu_hours.useful"]/m["window.gpu_hours.capacity"])
			}
			if got := stats.Mean(shares); math.Abs(got/0.8-1) > 0.1 {
				t.Errorf("%s on %d racks: the GPUs are %.0f%% busy, want about 80%%", mix, racks, 100*got)
			}
		}
	}
}

func TestTheNameOfAParameterGetsItsPath(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", scenarioHead+oneNodeOfEight+"workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}\n")
	for name, wantsPath := range map[string]bool{"mode": true, "modus": false} {
		_, errOut := gangplan(t, exitUsage, "sweep", "s.yaml", "--vary", name+"=required,preferred", "--out", "cells")
		if strings.Contains(errOut, "policies[gang-topology].mode") != wantsPath {
			t.Errorf("%s: %s", name, errOut)
		}
	}
}
