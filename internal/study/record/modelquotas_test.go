package record

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
)

// onTwoModels returns a log on 32 H100s and 32 A100s.
func onTwoModels(t *testing.T, log, more string) *study.Evaluator {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill], workload: {trace: log.csv},
		cluster: {nodes: [{name: h, count: 4, gpus: 8, gpuModel: h100}, {name: a, count: 4, gpus: 8, gpuModel: a100}]}, `+more+"}"))
	if err != nil {
		t.Fatal(err)
	}
	return &study.Evaluator{Base: f, Dir: dir}
}

func resolved(t *testing.T, e *study.Evaluator) *scenario.Scenario {
	t.Helper()
	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// dailyOnModels repeats the rows of one day, each of which has the hour, the recorded wait in hours, the team and the GPU model.
// Every job takes one node for two hours.
func dailyOnModels(rows ...string) string {
	log := "gpus,duration_hours,submit_hours,recorded_wait_hours,queue,gpu_model\n"
	for day := range 30 {
		for _, row := range rows {
			digits, rest, _ := strings.Cut(row, ",")
			hour, _ := strconv.Atoi(digits)
			log += fmt.Sprintf("8,2,%d,%s\n", 24*day+hour, rest)
		}
	}
	return log
}

// The team x has one node of each model, and waits only while it uses one of them.
var logWithModelQuotas = dailyOnModels("0,0,x,h100", "0,2,x,h100", "8,0,x,h100", "8,0,x,a100", "16,0,y,a100", "20,0,y,")

func TestPeaksAreByModelOnlyIfThoseOfTeamsExplainLess(t *testing.T) {
	for name, c := range map[string]struct {
		log                   string
		wantPairs, wantLimits []string
	}{
		"by team and model":    {logWithModelQuotas, []string{"x/a100=16", "x/h100=8", "y/a100=16"}, []string{"x/h100=8"}},
		"by team":              {dailyOnModels("0,0,x,h100", "0,2,x,h100", "8,0,x,h100", "8,2,x,a100", "16,0,y,a100"), []string{"x=8", "y=28"}, []string{"x=8"}},
		"one queue":            {strings.ReplaceAll(logWithModelQuotas, ",y,", ",x,"), nil, nil},
		"a queue of that name": {strings.ReplaceAll(logWithModelQuotas, ",y,", ",x/h100,"), nil, nil},
	} {
		var pairs, limits []string
		if peaks := PeaksOf(resolved(t, onTwoModels(t, c.log, ""))); peaks != nil {
			pairs, limits = peaks.Pairs, peaks.WaitedAt
		}
		if !slices.Equal(limits, c.wantLimits) || !slices.Equal(pairs, c.wantPairs) {
			t.Errorf("%s: peaks = %v with the limits %v, want %v with %v", name, pairs, limits, c.wantPairs, c.wantLimits)
		}
	}
}

func TestWaitingAtTheQuotaOfAModelIsAtAStatedQuota(t *testing.T) {
	const flavors = `flavors: [{name: h, gpuModels: [h100]}, {name: a, gpuModels: [a100]}],
		queues: [{name: x, resourceGroups: [{flavors: [{name: h, quota: {gpu: 8}}, {name: a, quota: {gpu: 8}}]}]},
			{name: y, resourceGroups: [{flavors: [{name: a, quota: {gpu: 8}}]}]}]`
	byFlag := onTwoModels(t, logWithModelQuotas, "")
	if err := StateQuotas(byFlag, "x/h100=8"); err != nil {
		t.Fatal(err)
	}

	for name, e := range map[string]*study.Evaluator{"flavors": onTwoModels(t, logWithModelQuotas, flavors), "--quotas": byFlag} {
		if share := Audit(resolved(t, e)).QuotaShare; share < 0.99 {
			t.Errorf("%s: share at quotas = %v, want 1", name, share)
		}
	}
}

func TestQuotasMayNameAModel(t *testing.T) {
	const unlimited = -1
	log := dailyOnModels("0,0,x,h100", "1,0,x,a100", "2,0,x,", "3,0,y,a100")
	table := filepath.Join(t.TempDir(), "quotas.csv")
	if err := os.WriteFile(table, []byte("team,gpu_model,gpus\nx,h100,8\nx,a100,16\ny,,24\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		log, quotas string
		want        map[string]int64
	}{
		{log, "x/h100=8", map[string]int64{"x": unlimited, "x/h100": 8, "x/a100": unlimited, "y": unlimited, "y/a100": unlimited}},
		{log, "x=4,x/H100=8,y=24", map[string]int64{"x": 4, "x/H100": 8, "x/a100": unlimited, "y": 24}},
		{log, table, map[string]int64{"x": unlimited, "x/h100": 8, "x/a100": 16, "y": 24}},
		{strings.ReplaceAll(log, ",y,", ",x/h100,"), "x=8,x/h100=16,x/idle=8", map[string]int64{"x": 8, "x/h100": 16, "x/idle": 8}},
	} {
		e := onTwoModels(t, c.log, "")
		if err := StateQuotas(e, c.quotas); err != nil {
			t.Fatalf("%s: %v", c.quotas, err)
		}

		got := map[string]int64{}
		for _, q := range resolved(t, e).Parsed().Queues {
			got[q.Name] = unlimited
			if q.Quota != nil {
				got[q.Name] = int64(*q.Quota.GPU) / topology.Milli
			}
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: quotas = %v, want %v", c.quotas, got, c.want)
		}
	}
}

func TestAnUnknownTeamOrModelIsRefusedWithTheRealOnes(t *testing.T) {
	withoutModels := dailyOnModels("0,0,x,", "1,0,y,")
	for _, c := range []struct{ log, quotas, want string }{
		{logWithModelQuotas, "z/h100=8", "no team z: expected one of x, y"},
		{logWithModelQuotas, "x/h100=8,z=8", "no team z: expected one of x, y"},
		{logWithModelQuotas, "x/b200=8", "h100, a100"},
		{logWithModelQuotas, "x/h100=8,x/H100=8", "are the same quota"},
		{withoutModels, "x/h100=8", "no job needs one of the cluster's GPU models"},
	} {
		err := StateQuotas(onTwoModels(t, c.log, ""), c.quotas)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: error = %v, want %q", c.quotas, err, c.want)
		}
	}
}

func TestJobsOutsideTheCohortBorrowNoNodes(t *testing.T) {
	for quotas, wantsDoubt := range map[string]bool{"x/h100=8": false, "x/h100=8,y=8": true} {
		e := onTwoModels(t, logWithModelQuotas, "")
		if err := StateQuotas(e, quotas); err != nil {
			t.Fatal(err)
		}
		if doubt := BorrowedNodesOf(resolved(t, e)); (doubt != "") != wantsDoubt {
			t.Errorf("%s: doubt = %q, want one: %v", quotas, doubt, wantsDoubt)
		}
	}
}

func TestAQueueWithoutALimitExceedsNoQuota(t *testing.T) {
	const onlyOneQuota = `modelQuotas: true, modelFlavors: true, queues: [{name: x, unlimited: true}, {name: y, unlimited: true},
		{name: x/h100, partOf: x, gpuModel: h100, quota: {gpu: 8}}, {name: x/a100, partOf: x, gpuModel: a100, unlimited: true}]`
	if ExceedsQuotas(resolved(t, onTwoModels(t, logWithModelQuotas, onlyOneQuota))) {
		t.Error("the log exceeds its quotas, although x has never had more than one H100 node")
	}
}
