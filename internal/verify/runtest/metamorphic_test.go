package runtest

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// A change edits a scenario in a way that cannot matter.
type change struct {
	name  string
	apply func(s object)
}

func jobsOf(s object) []object  { return s["workload"].(object)["jobs"].([]object) }
func nodesOf(s object) []object { return s["cluster"].(object)["nodes"].([]object) }

// onPodSets returns a change that sets a field of every PodSet.
func onPodSets(name, key string, value any) change {
	return change{name, func(s object) {
		for _, job := range jobsOf(s) {
			sets, ok := job["podSets"].([]object)
			if !ok {
				sets = []object{job}
			}
			for _, pods := range sets {
				pods[key] = value
			}
		}
	}}
}

// withTerm returns a change that adds an inter-pod constraint to every job.
func withTerm(name, key string, term object) change {
	return change{name, func(s object) {
		for _, job := range jobsOf(s) {
			terms, _ := job[key].([]object)
			job[key] = append(terms, term)
		}
	}}
}

var noPod = object{"matchLabels": object{"app": "absent"}}

var harmlessChanges = []change{
	onPodSets("toleration of no taint", "tolerations", []object{{"key": "absent", "operator": "Exists"}}),
	onPodSets("selector of all nodes", "nodeSelector", object{"pool": "main"}),
	onPodSets("affinity to all nodes", "nodeAffinity",
		object{"required": []object{{"matchExpressions": []object{{"key": "absent", "operator": "DoesNotExist"}}}}}),
	withTerm("anti-affinity to no pod", "podAntiAffinity", object{"level": "host", "labelSelector": noPod}),
	withTerm("preference for no pod", "podAffinity", object{"level": "rack", "weight": 50, "labelSelector": noPod}),
	withTerm("spread of no pod", "topologySpreadConstraints", object{"level": "rack", "labelSelector": noPod}),
	withTerm("spread that allows all pods", "topologySpreadConstraints", object{"level": "rack", "maxSkew": 100}),
	{"label per job", func(s object) {
		for _, job := range jobsOf(s) {
			job["labels"] = object{"run": job["id"]}
		}
	}},
	{"other names in the same order", func(s object) { // job IDs stay, because they seed random draws
		text, _ := json.Marshal(s)
		text = regexp.MustCompile(`"((node|rack|queue)\d)"`).ReplaceAll(text, []byte(`"my-$1"`))
		if err := json.Unmarshal(text, &s); err != nil {
			panic(err)
		}
	}},
	{"unused queue", func(s object) {
		if queues, ok := s["queues"].([]object); ok {
			s["queues"] = append(queues, object{"name": "unused", "quota": object{"gpu": 0}})
		}
	}},
	{"unused resource", func(s object) {
		for _, node := range nodesOf(s) {
			resources := object{"example.com/dongle": 3}
			given, _ := node["resources"].(object)
			maps.Copy(resources, given)
			node["resources"] = resources
		}
	}},
	{"other prices", func(s object) { s["prices"] = object{"currency": "EUR", "gpuHour": object{"default": 7}} }},
	{"sampling", func(s object) { s["sample"] = "17m" }},
	{"reversed policies", func(s object) { slices.Reverse(s["policies"].([]object)) }},
	{"reversed jobs", func(s object) {
		if s["timing"] == nil { // rows seed the random draws of a timing preset
			slices.Reverse(jobsOf(s))
		}
	}},
}

// Whole-run GPU-hours depend on the ends of the other policies, so the window's stand in for them.
var comparedMetric = regexp.MustCompile(`^(jobs\.|makespan|wait\.|jct\.|requeues|evictions\.|verdicts\.|step_slowdown\.|window\.gpu_hours\.)`)

func runsOf(t *testing.T, s object) map[string]metrics.Run {
	t.Helper()
	text, _ := json.Marshal(s)
	f, err := file.Parse("test", text)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	resolved, err := scenario.Resolve(f, "")
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	outcomes, err := study.Run(t.Context(), resolved.Config, study.Choices(resolved), study.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	runs := map[string]metrics.Run{}
	for _, r := range study.Compare(&scenario.Scenario{}, outcomes).Runs {
		runs[r.Policy] = r
	}
	return runs
}

func numbersOf(r metrics.Run) map[string]float64 {
	numbers := map[string]float64{}
	for _, v := range r.Metrics {
		if !v.Null {
			numbers[v.Name] = v.Number
		}
	}
	return numbers
}

func near(a, b float64) bool { return a == b || math.Abs(a-b) <= 1e-6*max(1, math.Abs(a)) }

// TestMetamorphic runs random scenarios under all policies. The results must satisfy invariants, and
// must not move under a harmless change. The seeds take the changes in turn.
func TestMetamorphic(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const changesPerSeed = 3
	seeds := len(harmlessChanges)
	if fulltest.IsOn() {
		seeds = 150
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := randomScenario(uint64(seed))
			runs := runsOf(t, s)
			for _, r := range runs {
				checkAccounts(t, s, r)
				checkVerdicts(t, s, r)
			}
			for i := range changesPerSeed {
				c := harmlessChanges[(seed*changesPerSeed+i)%len(harmlessChanges)]
				changed := randomScenario(uint64(seed))
				c.apply(changed)
				for policy, after := range runsOf(t, changed) {
					checkUnchanged(t, c.name, runs[policy], after)
				}
			}
			policies := s["policies"].([]object)
			s["policies"] = policies[seed%len(policies):][:1]
			for policy, alone := range runsOf(t, s) {
				if alone.Digest != runs[policy].Digest {
					t.Errorf("%s has another digest when it runs alone", policy)
				}
			}
		})
	}
}

func checkUnchanged(t *testing.T, change string, before, after metrics.Run) {
	t.Helper()
	for _, was := range before.Metrics {
		i := slices.IndexFunc(after.Metrics, func(v metrics.Value) bool { return v.Name == was.Name })
		same := i >= 0 && after.Metrics[i].Null == was.Null && near(was.Number, after.Metrics[i].Number)
		if !same && comparedMetric.MatchString(was.Name) {
			t.Errorf("%s under %s: %s was %v and is %v", change, before.Policy, was.Name, was.Number, numbersOf(after)[was.Name])
			return
		}
	}
}

func checkAccounts(t *testing.T, s object, r metrics.Run) {
	t.Helper()
	m := numbersOf(r)
	for _, prefix := range []string{"gpu_hours.", "window.gpu_hours."} {
		var sum float64
		for name, hours := range m {
			account, ok := strings.CutPrefix(name, prefix)
			if ok && !strings.Contains(account, ".") && !slices.Contains([]string{"capacity", "unused", "at_risk"}, account) {
				sum += hours
			}
		}
		if !near(sum, m[prefix+"capacity"]) {
			t.Errorf("%s: %s* add up to %v of %v", r.Policy, prefix, sum, m[prefix+"capacity"])
		}
	}
	for name, n := range m {
		if n < 0 {
			t.Errorf("%s: %s is %v", r.Policy, name, n)
		}
	}
	work := gpuHoursOf(s)
	if work > 0 && s["speeds"] != nil { // it depends on the GPUs, so the rows of the jobs must agree with the ledger
		work = m["work.submitted_gpu_hours"]
		if s["window"] != nil {
			work = 0
		}
	}
	if work > 0 && m["jobs.unfinished"] == 0 && !near(work, m["gpu_hours.useful"]) {
		t.Errorf("%s: %v useful GPU-hours for %v of work", r.Policy, m["gpu_hours.useful"], work)
	}
	if s["prices"] != nil && !near(m["cost.unused"], m["window.unused_gpu_hours"]*gpuHourPrice) {
		t.Errorf("%s: %v idle GPU-hours cost %v", r.Policy, m["window.unused_gpu_hours"], m["cost.unused"])
	}
}

// gpuHoursOf returns the work of all jobs, or 0 if the scheduler has a say in it.
func gpuHoursOf(s object) (hours float64) {
	for _, job := range jobsOf(s) {
		for _, key := range []string{"podSets", "spark", "minPods", "completions", "model"} {
			if job[key] != nil {
				return 0
			}
		}
		hours += float64(job["pods"].(int)*job["gpusPerPod"].(int)*job["duration"].(int)) / 3600
	}
	return hours
}

func checkVerdicts(t *testing.T, s object, r metrics.Run) {
	t.Helper()
	m, named := numbersOf(r), map[string]bool{}
	for _, v := range r.Verdicts {
		for _, id := range v.Jobs {
			named[id] = true
		}
	}
	left := int(m["jobs.unfinished"] - m["jobs.failed"] - m["jobs.deactivated"])
	switch {
	case int(m["jobs.finished"]+m["jobs.unfinished"]) != len(jobsOf(s)):
		t.Errorf("%s: %v of %d jobs are counted", r.Policy, m["jobs.finished"]+m["jobs.unfinished"], len(jobsOf(s)))
	case left > len(named) && m["verdicts.deadlock"]+m["verdicts.livelock"] == 0:
		t.Errorf("%s: %d jobs wait for ever, and verdicts name %d", r.Policy, left, len(named))
	case m["preemptions"] > 500 && m["verdicts.livelock"] == 0:
		t.Errorf("%s: %v preemptions without a verdict", r.Policy, m["preemptions"])
	case m["jobs.unfinished"] == 0 && m["verdicts.never_fits"] > 0:
		t.Errorf("%s: a job that never fits has finished", r.Policy)
	}
}
