package runtest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const (
	everyPolicy = `"policies": ["per-pod", "gang", "gang-topology", "volcano", "yunikorn", "backfill", "slurm", "coscheduling", "native-gang"]`
	twiceAsFast = `"reference": {"gpuModel": "a100"}, "speeds": {"a100": 1, "h100": 2}`
	oneH100     = `"cluster": {"nodes": [{"name": "h", "rack": "r", "gpus": 8, "gpuModel": "h100"}]}`
	oneOfEach   = `"cluster": {"nodes": [{"name": "a", "rack": "r", "gpus": 8, "gpuModel": "a100"}, {"name": "h", "rack": "r", "gpus": 8, "gpuModel": "h100"}]}`
)

func withSpeeds(t *testing.T, fields ...string) object {
	t.Helper()
	return scenarioOf(t, "{"+strings.Join(append([]string{everyPolicy, twiceAsFast}, fields...), ", ")+"}")
}

func oneJob(fields string) string { return `"workload": {"jobs": [{"id": "j", ` + fields + `}]}` }

// logOf returns the field workload for a job log.
func logOf(t *testing.T, rows string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(path, []byte(rows), 0o666); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf(`"workload": {"trace": %q}`, path)
}

// Each job is alone on its cluster, so it has no delay on any model, and all its time is useful.
func TestRunTimeOnAnotherModel(t *testing.T) {
	for name, c := range map[string]struct {
		fields  []string
		seconds float64
	}{
		"faster":           {[]string{oneH100, oneJob(`"gpus": 8, "duration": "2h"`)}, 3600},
		"slower":           {[]string{oneH100, oneJob(`"gpus": 8, "duration": "2h"`), `"speeds": {"a100": 2, "h100": 0.5}`}, 4 * 7200},
		"accepts the fast": {[]string{oneOfEach, oneJob(`"gpus": 8, "gpuModels": ["h100"], "duration": "2h"`)}, 3600},
		"accepts the slow": {[]string{oneOfEach, oneJob(`"gpus": 8, "gpuModels": ["a100"], "duration": "2h"`)}, 7200},
		"slowest pod":      {[]string{oneOfEach, oneJob(`"gpus": 16, "duration": "2h"`)}, 7200},
		"no GPU":           {[]string{oneH100, oneJob(`"pods": 1, "gpusPerPod": 0, "duration": "2h"`)}, 7200},
		"waves":            {[]string{oneH100, oneJob(`"pods": 2, "gpusPerPod": 4, "completions": 5, "duration": "2h"`)}, 3 * 3600},
		"its own speed": {[]string{oneH100, `"workload": {"jobs": [{"id": "j", "tenant": "llm", "gpus": 8, "duration": "2h"}],
			"rules": [{"set": {"speeds": {"h100": 3}}}, {"when": {"tenant": "llm"}, "set": {"speeds": {"h100": 4}}}]}`}, 1800},
		"the log names its model": {[]string{oneOfEach, logOf(t, "id,submit_s,duration_s,gpus,gpu_models\nj,0,7200,8,h100\n")}, 7200},
		"it took any type": {[]string{oneH100, `"speeds": {"v100": 0.5, "a100": 1, "h100": 2}`, logOf(t, "JobID|Submit|Start|End|State|AllocTRES|ReqTRES\n"+
			"1|2026-01-01T00:00:00|2026-01-01T00:00:00|2026-01-01T02:00:00|COMPLETED|cpu=8,gres/gpu=8,gres/gpu:v100=8,node=1|cpu=8,gres/gpu=8,node=1\n")}, 1800},
		"Slurm's log names a type": {[]string{oneH100, logOf(t, "id,submit_s,duration_s,gpus,slurm_gpu_type\nj,0,7200,8,V100\n"), `"speeds": {"v100": 0.5, "a100": 1, "h100": 2}`}, 1800},
	} {
		t.Run(name, func(t *testing.T) {
			for policy, r := range runsOf(t, withSpeeds(t, c.fields...)) {
				got := numbersOf(r)
				ran := got["jct.mean_seconds"] - got["wait.mean_seconds"]
				if !near(ran, c.seconds) || !near(got["delay.job_seconds"], got["wait.mean_seconds"]) || got["window.badput_gpu_hours"] > 0.1 {
					t.Errorf("%s: it runs for %v s with a delay of %v s and %v GPU-hours of badput, want %v s",
						policy, ran, got["delay.job_seconds"], got["window.badput_gpu_hours"], c.seconds)
				}
			}
		})
	}
}

// The limit of 90m is 45m on the faster model, where the job would need 1h.
func TestTimeLimitsScale(t *testing.T) {
	for _, limit := range []string{"timeLimit", "maximumExecutionTime"} {
		s := withSpeeds(t, oneOfEach, oneJob(`"gpus": 8, "gpuModels": ["h100"], "duration": "2h", "`+limit+`": "90m"`), `"policies": ["gang"]`)
		expectMetric(t, s, "jobs.finished", 0)
		if end := runsOf(t, s)["gang"].EndSeconds; end != 2700 {
			t.Errorf("%s ends the job at %v s, want 2700", limit, end)
		}
	}
}

// The job does 1h of its 4h on the A100, which then fails. The other 3h take 1h30m on the H100.
func TestWorkLeftMovesToAnotherModel(t *testing.T) {
	s := withSpeeds(t, oneOfEach, oneJob(`"gpus": 8, "duration": "4h", "checkpoint": {"interval": "1h", "cost": 0}`), `"policies": ["gang"]`,
		`"events": [{"at": 0, "do": "cordon", "node": "h"}, {"at": "70m", "do": "uncordon", "node": "h"}, {"at": "70m", "do": "down", "node": "a"}]`)
	expectMetric(t, s, "jct.mean_seconds", 4200+5400)
	expectMetric(t, s, "delay.job_seconds", 600)
}

// At twice the speed, first ends at 1h, for which wide reserves both nodes. The job fits asks for 40m there and
// starts at once, and long asks for 1h and must not. Unscaled estimates would let long pass too.
func TestBatchPoliciesPlanWithScaledTimes(t *testing.T) {
	for _, policy := range []string{`"slurm"`, `"backfill"`, `{"name": "backfill", "estimates": "actual"}`} {
		for requested, wait := range map[string]float64{"80m": 0, "105m": 3600 + 1800 - 600} {
			s := withSpeeds(t, `"cluster": {"synthetic": {"hosts": 2, "gpus": 8, "gpuModel": "h100"}}`, `"policies": [`+policy+`]`,
				`"workload": {"jobs": [{"id": "first", "gpus": 8, "duration": "2h", "requestedTime": "2h"},
					{"id": "wide", "submit": "1m", "gpus": 16, "duration": "1h", "requestedTime": "1h"},
					{"id": "small", "submit": "10m", "gpus": 1, "duration": "`+requested+`", "requestedTime": "`+requested+`"}]}`)
			expectMetric(t, s, "wait.gpus_1.max_seconds", wait)
		}
	}
}

// Without overlap a step is its computation and then its exchange, which is here 40 % of it. Twice the speed
// leaves 0.3 + 0.4 of the time.
func TestOnlyComputeScales(t *testing.T) {
	s := withSpeeds(t, `"cluster": {"synthetic": {"hosts": 2, "gpus": 8, "gpuModel": "h100"}}`, `"fabric": "legacy-25g"`, `"policies": ["gang"]`,
		oneJob(`"gpus": 16, "duration": 10000, "model": {"gradientGB": 1, "communication": 0.4, "overlap": 0}`))
	expectMetric(t, s, "jct.mean_seconds", 7000)
	expectMetric(t, s, "delay.job_seconds", 0)
}

// Jobs of 8h arrive every hour, so 7 earlier ones still run at the start, but only 3 at twice the speed.
func TestWarmStartCarriesWhatRunsAtThatSpeed(t *testing.T) {
	s := withSpeeds(t, `"cluster": {"synthetic": {"hosts": 4, "gpus": 8, "gpuModel": "h100"}}`, `"policies": ["gang"]`,
		`"workload": {"start": "warm", "jobs": [{"id": "j", "count": 100, "submitEvery": "1h", "gpus": 8, "duration": "8h"}]}`)
	expectMetric(t, s, "wait.max_seconds", 0)
}

func TestSpeedsInRandomScenarios(t *testing.T) {
	for seed := range propertySeeds() {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			with := func(speeds object) object {
				s := underEveryPolicy(seed)
				s["reference"], s["speeds"] = object{"gpuModel": "a100"}, speeds
				return s
			}
			before := runsOf(t, underEveryPolicy(seed))
			checkSameWaits(t, "equal speeds", before, runsOf(t, with(object{"gpu": 3, "a100": 3, "h100": 3})))

			unequal := with(object{"gpu": 0.7, "a100": 1, "h100": 2.3})
			for policy, r := range runsOf(t, unequal) {
				checkAccounts(t, unequal, r)
				if got := numbersOf(r); got["delay.job_seconds"] < 0 || got["delay.work_seconds"] < 0 {
					t.Errorf("%s has a negative delay", policy)
				}
			}
		})
	}
}

func TestBadSpeeds(t *testing.T) {
	job := oneJob(`"gpus": 8, "duration": "1h"`)
	for want, fields := range map[string][]string{
		`the cluster's GPU model "h100" has no speed`: {job, `"speeds": {"a100": 1}`},
		`reference.gpuModel: "a100" has no speed`:     {job, `"speeds": {"h100": 1}`},
		"missing: expected reference.gpuModel":        {job, `"reference": {"fabric": "h100-ndr"}`},
		"expected a relative speed from 0.001":        {job, `"speeds": {"a100": 1, "h100": 0}`},
		"reference.fabric: missing":                   {job, `"reference": {}`},
		`ran on "v100", which has no speed`:           {logOf(t, "id,submit_s,duration_s,gpus,slurm_gpu_type\nj,0,60,8,v100\n")},
		"that the scenario's own speeds have": {`"workload": {"jobs": [{"id": "j", "gpus": 8, "duration": 60}],
			"rules": [{"set": {"speeds": {"h200": 3}}}]}`},
	} {
		text, _ := json.Marshal(withSpeeds(t, append(fields, oneH100)...))
		f, err := file.Parse("test", text)
		if err == nil {
			_, err = scenario.Resolve(f, "")
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}
