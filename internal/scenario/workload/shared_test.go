package workload_test

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
)

const sharedSite = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}]
workload: {start: warm, trace: {file: jobs.csv}}
`

func writeLog(t *testing.T) (dir string) {
	t.Helper()
	dir, log := t.TempDir(), "submit_hours,duration_hours,gpus,tenant\n"
	for job := range 60 {
		log += fmt.Sprintf("%d,5,%d,u%d\n", 2*job, 1<<(job%5), job%3)
	}
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

// siteWith takes overrides as PATH=VALUE;PATH=VALUE.
func siteWith(t *testing.T, sets string) *file.File {
	t.Helper()
	f, err := file.Parse("site.yaml", []byte(sharedSite))
	if err != nil {
		t.Fatal(err)
	}
	for set := range strings.SplitSeq(sets, ";") {
		path, value, _ := strings.Cut(set, "=")
		override, err := file.Set("test", path, value)
		if err == nil {
			f, err = f.Vary(override)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return f
}

// Each resolution makes a new list of jobs, so the distinct lists count the resolutions.
func TestTheCandidatesOfASearchResolveTheirJobsOnce(t *testing.T) {
	candidates := []string{"name=today", "scale.cluster=0.5", "scale.cluster=3;scale.quotas=proportional", "scale.nodes={gpu: 7}",
		"packing=true", "policies=[volcano]", "queues[0].cohort=all", "waitForPodsReady.timeout=5m", "timing=kubernetes"}
	dir, cache := writeLog(t), &workload.Traces{}
	var mu sync.Mutex
	var all sync.WaitGroup
	resolutions := map[sim.JobSource]bool{}
	for _, demand := range []string{"1", "2"} {
		for _, sets := range candidates {
			f := siteWith(t, sets+";scale.demand="+demand)
			all.Go(func() {
				s, err := scenario.ResolveSharing(f, dir, cache)
				if err != nil {
					t.Error(err)
					return
				}
				mu.Lock()
				defer mu.Unlock()
				resolutions[s.Config.Source] = true
			})
		}
	}
	all.Wait()
	if len(resolutions) != 2 {
		t.Errorf("%d resolutions, want one for each demand", len(resolutions))
	}
}

func TestSharedJobsEqualThoseResolvedAlone(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const (
		optimal = "workload.rules=[{set: {checkpoint: {interval: optimal, cost: 1m}}}];"
		pinned  = "cluster={nodes: [{name: n1, gpus: 8}, {name: n2, gpus: 8}]};workload.jobs=[{id: p, duration: 1h, podSets: [{name: w, pods: 1, gpusPerPod: 1, node: n2}]}]"
		fitted  = "fabric={profile: h100-ndr};workload.jobs=[{id: m, gpus: 32, model: llama-3-8b, steps: 100}]"
		mapped  = "slurm={mapToQueues: true, partitions: [{name: p, default: true}], accounts: [{name: x}]}"
		mix     = "workload={synthetic: {mix: llm, load: 0.9, jobs: 20}}"
		lacks   = pinned + ";scale.cluster=0.5"
	)
	variants := []string{"name=today", "scale.cluster=2;scale.quotas=proportional", "scale.demand=1.5", "scale.load=2",
		"workload.start=empty", "workload.resample=days", "workload.resample=days;seed=2", "cluster.synthetic.gpus=4",
		"queues[0].name=c", "queues=null", "queues=null;" + mapped, "offers=[{name: small, gpus: 2, nodeHour: 1, buy: 8}]",
		optimal + "failures={meanUptime: 10d, meanRepair: 1h}", optimal + "failures={meanUptime: 90d, meanRepair: 1h}",
		pinned, lacks, fitted, fitted + ";scale.cluster=0.5", mix, mix + ";workload.start=empty"}
	dir := writeLog(t)
	describe := func(sets string, cache *workload.Traces) []any {
		s, err := scenario.ResolveSharing(siteWith(t, sets), dir, cache)
		if err != nil && sets == lacks {
			return []any{err.Error()}
		}
		if err != nil {
			t.Fatal(sets, err)
		}
		facts := []any{s.Assumptions, s.Warnings, s.Inputs, s.Config.Queues, s.AddedJobs()}
		for j := range s.Config.NumJobs() {
			facts = append(facts, s.Config.Job(j))
		}
		return facts
	}
	for _, second := range variants {
		alone := describe(second, nil)
		for _, first := range variants {
			cache := &workload.Traces{}
			describe(first, cache)
			if !reflect.DeepEqual(describe(second, cache), alone) {
				t.Errorf("%s differs after %s", second, first)
			}
		}
	}
}
