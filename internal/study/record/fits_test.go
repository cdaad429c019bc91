package record

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// replayOnTwoSizes runs a log on two nodes of 8 H100s and four of 4 A100s, with further fields of the workload.
func replayOnTwoSizes(t *testing.T, log, workload string) (*scenario.Scenario, study.Outcome) {
	t.Helper()
	f, err := file.Parse("s", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
		cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, count: 4, gpus: 4, gpuModel: a100}]},
		workload: {trace: {file: log}, `+workload+"}}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s, outcomes[0]
}

// drawFullLog keeps every node busy for 23 hours of each day, with jobs of 8 GPUs. Some name their model, and some are
// interrupted and go on a day later, on any nodes.
func drawFullLog(r *rand.Rand) string {
	type job struct{ id, submit int }
	log := "job_id,submit_hours,start_hours,end_hours,gpus,state,gpu_model\n"
	var interrupted []job
	for at := 0; at < 20*24; at += 24 {
		waiting := interrupted
		interrupted = nil
		for i, slot := range r.Perm(4) {
			j, model := job{at + i, at}, []string{"h100", "a100"}[slot/2]
			state := []string{"Completed", "Completed", "Preempted", "NODE_FAIL"}[r.IntN(4)]
			if i < len(waiting) {
				j = waiting[i]
			} else if state == "Completed" && r.IntN(2) == 0 {
				model = ""
			}

			if state != "Completed" {
				interrupted = append(interrupted, j)
			}
			log += fmt.Sprintf("%d,%d,%d,%d,8,%s,%s\n", j.id, j.submit, at, at+23, state, model)
		}
	}
	return log
}

func TestALogThatFitsItsNodesOverloadsNoModel(t *testing.T) {
	for seed := range uint64(20) {
		s, outcome := replayOnTwoSizes(t, drawFullLog(rand.New(rand.NewPCG(seed, 0))), "")
		floor := outcome.Measure().Floor
		if floor.Load > 1 || floor.OverloadedModel() != "" || s.Warnings.Has(notice.LogExceedsCluster) {
			t.Errorf("seed %d: the loads are %v and %v, with the warnings %q", seed, floor.Load, floor.LoadByModel, s.Warnings)
		}
	}
}

func TestOnlyAStatedPodSizeConfinesTheRecordedJobs(t *testing.T) {
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus\n"
	for job := range 40 {
		log += fmt.Sprintf("%d,0,23,8\n", job/4*24)
	}

	for workload, want := range map[string]string{"": "", "gang: {gpusPerPod: 8}": "h100"} {
		s, outcome := replayOnTwoSizes(t, log, workload)
		overloaded, audited := outcome.Measure().Floor.OverloadedModel(), needsIn(s)(s.Config.Template(0)).supply
		if overloaded != want || audited != want {
			t.Errorf("%q: the floor overloads %q, and the audit confines a job to %q, want %q", workload, overloaded, audited, want)
		}
	}
}

// The victim ended after 7 hours, and its user submitted again an hour later. In the replay, it ends after 2 hours.
func TestAUserFollowsTheLastAttemptOfAJob(t *testing.T) {
	const log = "job_id,user,submit_hours,start_hours,end_hours,gpus,state\n1,ann,0,0,1,8,Preempted\n1,ann,0,5,7,8,Completed\n2,ann,8,8,9,8,Completed\n"
	_, outcome := replayOnTwoSizes(t, log, "feedback: true")
	row := outcome.Result.Row(1)
	if got := time.Duration(row.Submit).Round(time.Hour); got != 3*time.Hour {
		t.Errorf("the next job is submitted after %v, want 3h", got)
	}
}
