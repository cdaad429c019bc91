package site

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

const nodesOfTwoModels = "name,gpus,gpuModel\nh[1-4],8,h100\na[1-4],8,a100\n"

// settleOnNodes settles 30 days. On each, the team x asks for two H100 nodes, and waits some hours for the second. Later it has
// one node of each model.
func settleOnNodes(t *testing.T, nodes string, waitHours int, o Options) *Site {
	t.Helper()
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus,queue,gpu_model\n"
	for day := range 30 {
		log += fmt.Sprintf("%d,0,2,8,x,h100\n%[1]d,%d,2,8,x,h100\n", 24*day, waitHours)
		log += fmt.Sprintf("%d,0,2,8,x,h100\n%[1]d,0,2,8,x,a100\n%[1]d,0,2,8,y,h100\n%[1]d,0,2,8,y,a100\n", 24*day+8)
	}
	return settleLog(t, log, nodes, o)
}

func settleLog(t *testing.T, log, nodes string, o Options) *Site {
	t.Helper()
	o.Dir = "."
	o.Infers = true
	o.Changes = &quickstart.Changes{}
	o.Changes.SetTrace([]string{writeTemporary(t, "log.csv", log)}, o.Dir)
	o.Changes.SetNodes(writeTemporary(t, "nodes.csv", nodes), o.Dir)
	settled, err := Settle(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return settled
}

func TestALogShowsQuotasByModel(t *testing.T) {
	s := settleOnNodes(t, nodesOfTwoModels, 2, Options{})
	want := "x/a100=16,x/h100=8,y/a100=16,y/h100=24"
	if s.Shown.Quotas != want || s.Shown.WaitedAt != "x/h100=8" {
		t.Errorf("quotas = %+v, of which jobs waited at %q, want %+v and x/h100=8", s.Shown.Quotas, s.Shown.WaitedAt, want)
	}
}

func TestOnlySeveralModelsGetFlavorsAndModelQuotas(t *testing.T) {
	for name, c := range map[string]struct {
		nodes string
		want  bool
	}{
		"two models": {nodesOfTwoModels, true},
		"one model":  {"name,gpus,gpuModel\nh[1-4],8,h100\n", false},
	} {
		base := settleOnNodes(t, c.nodes, 2, Options{Quotas: "none"}).Base
		if hasFlavors := base.ModelFlavors != nil; hasFlavors != c.want || base.HasModelQuotas() != c.want {
			t.Errorf("%s: modelFlavors = %v and modelQuotas = %v, want %v", name, hasFlavors, base.HasModelQuotas(), c.want)
		}
	}
}

func TestInferredBorrowingIsWithinEachModel(t *testing.T) {
	s := settleOnNodes(t, nodesOfTwoModels, 0, Options{Quotas: "x/h100=8,y/h100=8,x/a100=8,y/a100=8"})
	if !s.Shown.Borrowing || len(s.Base.Cohorts) != 1 || !s.Base.Cohorts[0].ByModel {
		t.Fatalf("borrowing = %+v in the cohorts %+v, want one with byModel", s.Shown.Borrowing, s.Base.Cohorts)
	}
	if plain := lists.Find(s.Base.Queues, func(q *file.Queue) bool { return q.Name == "x" }); plain.Cohort != "" || plain.Quota != nil {
		t.Errorf("plain queue = %+v, want no cohort and no quota", plain)
	}
}

// The jobs for A100s really ran at once on more GPUs than the nodes have, so their waits in a replay hide those that the H100s lack.
func TestTooLongWaitsOnOneModelHideNoQuotaOfAnother(t *testing.T) {
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus,queue,gpu_model\n"
	for day := range 30 {
		log += fmt.Sprintf("%d,0,2,8,x,h100\n%[1]d,2,2,8,x,h100\n", 24*day)
		log += fmt.Sprintf("%d,0,2,8,x,h100\n%[1]d,0,2,8,x,a100\n%[1]d,0,2,8,y,h100\n", 24*day+8)
		log += fmt.Sprintf("%d,0,2,32,y,a100\n%[1]d,0,2,8,z,a100\n", 24*day+16)
	}

	if s := settleLog(t, log, nodesOfTwoModels, Options{}); s.Shown.WaitedAt != "x/h100=8" {
		t.Errorf("quotas = %+v, of which jobs waited at %q, want x/h100=8", s.Shown.Quotas, s.Shown.WaitedAt)
	}
}

func TestFlavorsNeedMostWorkToKeepToOneModel(t *testing.T) {
	for bound, want := range map[int]bool{0: false, 7: false, 8: true} { // of ten equal jobs
		log := "submit_hours,duration_hours,gpus,gpu_model\n" + strings.Repeat("0,1,1,h100\n", bound) + strings.Repeat("0,1,1,\n", 10-bound)
		if got := settleLog(t, log, nodesOfTwoModels, Options{}).Base.ModelFlavors != nil; got != want {
			t.Errorf("flavors if %d jobs name a model = %t, want %t", bound, got, want)
		}
	}
}

func TestOneStatedQuotaKeepsTheOthersOfTheLog(t *testing.T) {
	for stated, want := range map[string]string{
		"x/h100=8":  "x/a100=16,x/h100=8,y/a100=16,y/h100=24",
		"y/A100=12": "x/a100=16,x/h100=8,y/A100=12,y/h100=24",
		"x=32,y=32": "",
	} {
		s := settleOnNodes(t, nodesOfTwoModels, 2, Options{Quotas: stated})
		if s.Shown.Quotas != want || record.LeavesModelsUnlimited(s.Base.Queues) {
			t.Errorf("%s: quotas = %q in %s, want %q", stated, s.Shown.Quotas, file.Inline(s.Base.Queues), want)
		}
	}
}
