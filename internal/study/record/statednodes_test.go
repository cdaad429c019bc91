package record

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// onHalves has two partitions of two equal nodes each, and one of a node without GPUs.
func onHalves(t *testing.T, log, size string) *scenario.Scenario {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [slurm], workload: {trace: log.csv, start: empty},
		cluster: {nodes: [{name: p, count: 2, gpus: 8`+size+`}, {name: o, count: 2, gpus: 8`+size+`}, {name: c, gpus: 0}]},
		slurm: {partitions: [{name: busy, nodes: p}, {name: idle, nodes: o}, {name: cpu, nodes: c}]}}`))
	if err != nil {
		t.Fatal(err)
	}
	return resolved(t, &study.Evaluator{Base: f, Dir: dir})
}

func dailyInPartitions(rows ...string) string {
	return strings.Replace(dailyOnModels(rows...), "gpu_model", "partition", 1)
}

func TestTheAuditKnowsThePartitionsOfOneModel(t *testing.T) {
	a := Audit(onHalves(t, dailyInPartitions("0,0,,busy", "0,0,,busy", "0,2,,busy", "6,0,,idle"), ""))
	if a.Waiting.Nodes < 0.99 || len(a.Causes) > 0 {
		t.Errorf("waiting = %+v with the causes %+v, want all for lack of nodes", a.Waiting, a.Causes)
	}
}

func TestOnlyStatedSizesOfGPUNodesReachTheAudit(t *testing.T) {
	const log = "submit_hours,duration_hours,recorded_wait_hours,gpus,cpus,partition\n0,1,0,1,4,busy\n1,1,0,0,4,cpu\n2,1,0,0,4,busy\n"
	for size, want := range map[string]audit.Size{"": {}, ", cpu: 32": {CPUs: 128_000}, ", cpu: 32, memory: 1Ti": {CPUs: 128_000, Memory: 4 << 40}} {
		got, _ := recordedLog(onHalves(t, log, size), byTeam)
		if got.Size != want {
			t.Errorf("with %q: size = %+v, want %+v", size, got.Size, want)
		}
		if apart, beside := got.Jobs[1].CPUs, got.Jobs[2].CPUs; apart != 0 || beside == 0 {
			t.Errorf("with %q: milli-CPU = %g on a CPU node and %g on a GPU node, want only the latter", size, apart, beside)
		}
	}
}

func TestOnlyAGoodReplayExplainsWhatTheAuditCannot(t *testing.T) {
	const topology = "waiting.topology_seconds"
	run := &metrics.Run{WaitingTime: &metrics.WaitingTime{Metrics: metrics.Values{{Name: topology, Number: 1e6}}}}
	for name, c := range map[string]struct {
		match       Match
		unexplained float64
		lacks, want bool
	}{
		"a good match":         {Good, 0.9, false, true},
		"a fair match":         {Fair, 0.9, false, false},
		"the audit has causes": {Good, 0.3, false, false},
		"the replay lacks it":  {Good, 0.9, true, false},
	} {
		rest := metrics.NewCause(metrics.Unexplained, c.unexplained, metrics.CauseDetail{})
		waiting := &metrics.RecordedWaiting{NodesShare: 1 - c.unexplained, Causes: []metrics.Cause{}, Unexplained: &rest}
		check := &metrics.LogCheck{Match: string(c.match), Waiting: waiting, LacksWaiting: c.lacks}

		addReplayCauses(check, run)
		if got := len(check.ReplayCauses) == 1 && check.ReplayCauses[0].Metric == topology; got != c.want {
			t.Errorf("%s: causes = %+v", name, check.ReplayCauses)
		}
	}
}
