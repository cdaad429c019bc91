package check

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
)

// A scenario fails until an update writes its baseline. A second update changes nothing.
func TestFirstBaseline(t *testing.T) {
	dir := folder(t, map[string]string{"a.yaml": queueing, "b.yaml": randomScenario})
	wantReport(t, run(t, dir, Options{}), dir, false, "✗ a: there is no baseline; gangplan check DIR --update accepts the current results", "failed: 2 of 2 scenarios")
	wantReport(t, run(t, dir, Options{Update: true}), dir, true, "2 scenarios, 3 runs,", "a: baseline new", "b: baseline new", "up to date")
	before := contents(t, dir)
	want := []string{"a.baseline.yaml", "a.transitions.gz", "a.yaml", "b.baseline.yaml", "b.transitions.gz", "b.yaml"}
	if len(before) != len(want) {
		t.Errorf("the files are %v", before)
	}
	wantReport(t, run(t, dir, Options{}), dir, true, "✓ 2 scenarios: equal to the baseline passed")
	wantReport(t, run(t, dir, Options{Update: true, Version: "v1.2.3"}), dir, true, "2 scenarios: nothing changed")
	if !maps.Equal(contents(t, dir), before) {
		t.Error("an update with nothing to do wrote something")
	}
}

// A changed queueing strategy fails the gate at the transition where late overtakes the gang.
func TestChangedParameter(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing})
	edit(t, dir, "a.yaml", "policies: [gang,", "policies: [{name: gang, strategy: BestEffortFIFO},")
	g := run(t, dir, Options{})
	wantReport(t, g, dir, false,
		"✗ a · gang:", "parameters: strategy was queue and is BestEffortFIFO",
		"first difference, seed 1: 7 transitions in common, the last 3: 0s barrier first 1 pod 60s submit gang queue default 8 pods 120s submit late queue default 1 pod",
		"then they diverge: baseline now time 600s ≠ 120s kind finish ≠ admit job first ≠ late",
		"admit late: baseline at 1200s, now at 120s", "failed: 1 of 1 scenario, 1 of 2 runs")
	p := g.Scenarios[0].Policies[0].Parting
	late := &gate.Step{TimeNanos: 120e9, Kind: "admit", Job: "late", Queue: "default", Count: 1}
	finish := &gate.Step{TimeNanos: 600e9, Kind: "finish", Job: "first", Count: 1}
	if p.Common != 7 || p.Seed != 1 || !reflect.DeepEqual(p.Value, late) || !reflect.DeepEqual(p.Baseline, finish) {
		t.Errorf("%+v, now %+v", p, p.Value)
	}
	if other := g.Scenarios[0].Policies[1]; other.Fails() || other.Parting != nil {
		t.Errorf("the other policy: %+v", other)
	}
}

// Changed settings with the same demand are still compared, for both policies.
func TestChangedSettings(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing})
	edit(t, dir, "a.yaml", "strategy: StrictFIFO, ", "")
	wantReport(t, run(t, dir, Options{}), dir, false, "a: the scenario changed: its settings differ from the baseline's, but its nodes and jobs are the same",
		"✗ a · gang:", "✗ a · topology:", "admit late: baseline at 1200s, now at 120s", "2 of 2 runs")
	g := run(t, dir, Options{Update: true})
	wantReport(t, g, dir, true, "a: baseline rewritten", "old new change", "digest changed", "admit late: baseline at 1200s")
	wantReport(t, run(t, dir, Options{}), dir, true, "equal to the baseline")
}

// A divergence shows its reasons: here a readiness timeout, then a wait for GPUs.
func TestDivergenceShowsReasons(t *testing.T) {
	sick := strings.Replace(queueing, "gpusPerPod: 1}", "gpusPerPod: 1, startup: 400s}", 1) + "waitForPodsReady: {timeout: 10m}\n"
	dir := withBaselines(t, map[string]string{"a.yaml": sick})
	edit(t, dir, "a.yaml", "timeout: 10m", "timeout: 5m")
	g := run(t, dir, Options{})
	wantReport(t, g, dir, false, "why ≠ cause: pods_ready", "ready gang rank 0: baseline at 1000s (node host-0), now never", "evict gang: baseline never, now at 900s (cause: pods_ready)")
	if p := g.Scenarios[0].Policies[0].Parting; p.Value.Why != "pods_ready" || p.Value.TimeNanos != 900e9 {
		t.Errorf("now %+v", p.Value)
	}
}

// Changed nodes, jobs or seeds give one problem instead of a list of differences.
func TestOtherDemand(t *testing.T) {
	for name, change := range map[string][2]string{
		"nodes": {"hosts: 1", "hosts: 2"}, "jobs": {"submit: 60s", "submit: 61s"},
	} {
		dir := withBaselines(t, map[string]string{"a.yaml": queueing})
		edit(t, dir, "a.yaml", change[0], change[1])
		g := run(t, dir, Options{})
		wantReport(t, g, dir, false, "✗ a: the scenario changed: its nodes or jobs differ from the baseline's, so nothing can be compared; gangplan check DIR --update accepts the current results")
		if lines := strings.Count(render(t, g, dir), "\n"); lines > 8 {
			t.Errorf("%s: %d lines", name, lines)
		}
		wantReport(t, run(t, dir, Options{Update: true}), dir, true, "a: baseline rewritten", "nothing can be compared")
		wantReport(t, run(t, dir, Options{}), dir, true)
	}
	dir := withBaselines(t, map[string]string{"a.yaml": randomScenario})
	put(t, dir, "corpus.yaml", "apiVersion: gangplan/v1\nkind: Corpus\nseeds: 3\n")
	wantReport(t, run(t, dir, Options{}), dir, false, "the baseline has seed 1, the scenario runs with seeds 1 to 3")
	wantReport(t, run(t, dir, Options{Update: true}), dir, true, "1 scenario, 3 runs,")
	wantReport(t, run(t, dir, Options{}), dir, true)
	edit(t, dir, "a.yaml", "kind: Scenario", "kind: Scenario\nseed: 2")
	wantReport(t, run(t, dir, Options{}), dir, false, "the baseline has seeds 1 to 3, the scenario runs with seeds 2 to 4")
}

func TestAddedAndRemovedEntries(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing, "b.yaml": randomScenario})
	edit(t, dir, "a.yaml", "{name: gang-topology, as: topology}", "{name: gang-topology, as: renamed}")
	if err := os.Remove(dir + "/b.yaml"); err != nil {
		t.Fatal(err)
	}
	wantReport(t, run(t, dir, Options{}), dir, false, "✓ a · renamed:", "metrics new", "✗ a · topology: the baseline has this policy, the scenario does not",
		"✗ b: the baseline has no scenario b.yaml; gangplan check DIR --update removes it")
	wantReport(t, run(t, dir, Options{Scenarios: []string{"a"}}), dir, false, "1 scenario, 2 runs")
	wantReport(t, run(t, dir, Options{Update: true}), dir, true, "a: baseline rewritten", "b: baseline removed")
	if files := contents(t, dir); len(files) != 3 {
		t.Errorf("the files are %v", files)
	}
	edit(t, dir, "a.yaml", "{name: gang-topology, as: renamed}", "{name: per-pod, as: renamed}")
	wantReport(t, run(t, dir, Options{}), dir, false, "the baseline has the policy gang-topology, this is per-pod")
}

// A removed metric fails and a new one passes. Metrics can change while the digest does not.
func TestMissingNewAndChangedMetrics(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing})
	edit(t, dir, "a.baseline.yaml", "    wait.p90_seconds: ", "    wait.p91_seconds: ")
	g := run(t, dir, Options{})
	n := len(metrics.All())
	wantReport(t, g, dir, false, fmt.Sprintf("1 of %d metrics missing, 1 new", n+1), "✗ wait.p91_seconds 1,080 – missing", fmt.Sprintf("1 of 2 runs, 1 of %d metrics", 2*n+1))
	edit(t, dir, "a.baseline.yaml", "    wait.p91_seconds: [1080]\n", "")
	wantReport(t, run(t, dir, Options{}), dir, true, fmt.Sprintf("✓ a · gang: 1 of %d metrics new", n), "To refresh the baselines")
	run(t, dir, Options{Update: true})
	edit(t, dir, "a.baseline.yaml", "    wait.p90_seconds: [1080]", "    wait.p90_seconds: [1000]")
	edit(t, dir, "a.baseline.yaml", "    jobs.finished: [3]", "    jobs.finished: [2]")
	wantReport(t, run(t, dir, Options{}), dir, false, fmt.Sprintf("2 of %d metrics failed (1 improved, but must be equal)", n),
		"all transitions match the baseline: only the metrics changed",
		"✗ jobs.finished ↑ 2 equal 3 +50.0%", "✗ wait.p90_seconds ↓ 1,000 ≤ 1,020 1,080 +8.0%")
	wantReport(t, run(t, dir, Options{Update: true}), dir, true, fmt.Sprintf("2 of %d metrics changed", n))
	wantReport(t, run(t, dir, Options{}), dir, true)
}

// A digest alone fails only where the corpus asks for it.
func TestDigestAlone(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing})
	baseline := get(t, dir, "a.baseline.yaml")
	at := strings.Index(baseline, "digests: [\"") + len("digests: [\"")
	put(t, dir, "a.baseline.yaml", baseline[:at]+"0123456789abcdef"+baseline[at+16:])
	wantReport(t, run(t, dir, Options{}), dir, true, "✓ a · gang: digest changed", "a.transitions.gz: the file is out of date with the baseline")
	put(t, dir, "corpus.yaml", "apiVersion: gangplan/v1\nkind: Corpus\nmetrics: {digest: exact}\n")
	wantReport(t, run(t, dir, Options{}), dir, false, "✗ a · gang: digest changed")
}

// A damaged transitions file only disables divergence reports, and an update rewrites it.
func TestDamagedRecord(t *testing.T) {
	for problem, damage := range map[string]func(record string) string{
		"missing": nil,
		"damaged": func(r string) string { return r[:len(r)/2] },
		"written by another version of gangplan": func(r string) string {
			return string(zip([]byte(strings.Replace(string(unzip(t, []byte(r))), "transitions 1", "transitions 9", 1))))
		},
		"missing some runs of the baseline": func(r string) string {
			logs, err := unpackLogs([]byte(r))
			if err != nil {
				t.Fatal(err)
			}
			return string(packLogs(logs[:1]))
		},
	} {
		dir := withBaselines(t, map[string]string{"a.yaml": queueing})
		before := contents(t, dir)
		if damage == nil {
			os.Remove(dir + "/a.transitions.gz")
		} else {
			put(t, dir, "a.transitions.gz", damage(before["a.transitions.gz"]))
		}
		wantReport(t, run(t, dir, Options{}), dir, true, "DIR/a.transitions.gz: the file is "+problem+", so divergences cannot be located; gangplan check DIR --update rewrites it")
		wantReport(t, run(t, dir, Options{Update: true}), dir, true, "a: baseline unchanged, transitions file rewritten")
		if !maps.Equal(contents(t, dir), before) {
			t.Errorf("%s: not as it was", problem)
		}
		edit(t, dir, "a.yaml", "strategy: StrictFIFO, ", "")
		os.Remove(dir + "/a.transitions.gz")
		if g := run(t, dir, Options{}); g.Passed || g.Scenarios[0].Policies[0].Parting != nil {
			t.Errorf("%s: passed %v", problem, g.Passed)
		}
	}
}

// A baseline from another release gives a note but passes. Development versions are not compared.
func TestOtherVersion(t *testing.T) {
	dir := folder(t, map[string]string{"a.yaml": queueing})
	run(t, dir, Options{Update: true, Version: "v1.2.3"})
	for version, want := range map[string]string{
		"v1.3.0": "a: the baseline is from gangplan v1.2.3, this is v1.3.0", "v1.2.3": "✓ 1 scenario: equal", "devel": "✓ 1 scenario: equal",
		"v1.3.0-0.20260101000000-abcdef012345": "✓ 1 scenario: equal", "v1.3.0+dirty": "✓ 1 scenario: equal",
	} {
		wantReport(t, run(t, dir, Options{Version: version}), dir, true, want)
	}
}

// Up to gangplan 0.17, a baseline named no release for Kueue 0.19.2.
func TestOtherKueue(t *testing.T) {
	// From 0.21 on, the urgent job waits until the pods of its victim have left the node.
	const pinned = header + `cluster: {synthetic: {racks: 1, hosts: 1, gpus: 8}}
timing: kubernetes
kueue: 0.19.2
queues: [{name: q, quota: {gpu: 8}, preemption: {withinClusterQueue: LowerPriority}}]
workload: {jobs: [{id: low, queue: q, gpus: 8, duration: 1h}, {id: urgent, queue: q, gpus: 8, priority: 1, submit: 10m, duration: 1h}]}
policies: [gang-topology]
`
	dir := withBaselines(t, map[string]string{"a.yaml": pinned})
	edit(t, dir, "a.baseline.yaml", "  parameters:\n    version: \"0.19.2\"\n", "")
	for _, p := range run(t, dir, Options{}).Scenarios[0].Policies {
		if p.Fails() || p.Notes != nil {
			t.Errorf("under the release of its baseline, %s has the notes %q, or fails", p.Label, p.Notes)
		}
	}

	edit(t, dir, "a.yaml", "kueue: 0.19.2\n", "")
	wantReport(t, run(t, dir, Options{}), dir, false, "the baseline has the rules of Kueue 0.19.2, and this run has those of 0.21.2")
}

// The report and the files do not depend on parallelism.
func TestDeterminismOfWorkers(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	files := map[string]string{"a.yaml": queueing, "b.yaml": randomScenario, "c.yaml": strings.Replace(randomScenario, "jobs: 30", "jobs: 60", 1),
		"corpus.yaml": "apiVersion: gangplan/v1\nkind: Corpus\nseeds: 2\n"}
	var answers []*gate.Report
	var written []map[string]string
	for _, workers := range []int{1, 0, 2, 7} {
		dir := folder(t, files)
		run(t, dir, Options{Update: true, Parallel: workers})
		written = append(written, contents(t, dir))
		edit(t, dir, "b.yaml", "policies: [gang]", "policies: [{name: per-pod, as: gang}]")
		edit(t, dir, "a.yaml", "strategy: StrictFIFO, ", "")
		heard := 0
		g := run(t, dir, Options{Parallel: workers, Progress: func(done, all int) {
			if heard++; done != heard || all != 8 {
				t.Errorf("run %d of %d, %d heard of", done, all, heard)
			}
		}})
		g.Corpus = ""
		for i := range g.Scenarios {
			g.Scenarios[i].File = ""
		}
		answers = append(answers, g)
	}
	for i := range answers {
		if !reflect.DeepEqual(answers[i], answers[0]) {
			t.Errorf("answer %d is another", i)
		}
		if !maps.Equal(written[i], written[0]) {
			t.Errorf("the files of %d are others", i)
		}
	}
}

// Validation errors of all files are reported with positions before any run.
func TestBadInput(t *testing.T) {
	good := withBaselines(t, map[string]string{"a.yaml": queueing})
	baseline := get(t, good, "a.baseline.yaml")
	damaged := func(old, new string) map[string]string {
		if !strings.Contains(baseline, old) {
			t.Fatalf("no %q in the baseline", old)
		}
		return map[string]string{"a.yaml": queueing, "a.baseline.yaml": strings.Replace(baseline, old, new, 1)}
	}
	for _, c := range []struct {
		name  string
		files map[string]string
		only  []string
		want  []string
	}{
		{"nothing", map[string]string{"readme.txt": ""}, nil, []string{"DIR: contains no scenario: expected files NAME.yaml"}},
		{"two scenarios", map[string]string{"a.yaml": header + "clutser: {}\n", "b.yaml": "kind: Scenario\n"}, nil, []string{"DIR/a.yaml:3:1: clutser: unknown field", "DIR/b.yaml:1:1: apiVersion: missing"}},
		{"no such scenario", map[string]string{"queues.yaml": queueing}, []string{"queue"}, []string{"DIR: there is no scenario queue.yaml: expected some of queues (did you mean queues?)"}},
		{"empty baseline", map[string]string{"a.yaml": queueing, "a.baseline.yaml": ""}, nil, []string{"DIR/a.baseline.yaml: the file is empty: expected a baseline, as check --update writes it"}},
		{"cut off", map[string]string{"a.yaml": queueing, "a.baseline.yaml": baseline[:strings.LastIndex(baseline, "]")]}, nil, []string{"DIR/a.baseline.yaml:"}},
		{"of a future format", damaged("gangplan/v1", "gangplan/v1beta1"), nil, []string{`DIR/a.baseline.yaml:2:13: apiVersion: "gangplan/v1beta1": expected gangplan/v1`}},
		{"a scenario", map[string]string{"a.yaml": queueing, "a.baseline.yaml": queueing}, nil, []string{`a.baseline.yaml:2:7: kind: "Scenario": expected Baseline`}},
		{"no number", damaged("jobs.finished: [3]", "jobs.finished: [three]"), nil, []string{`metrics.jobs.finished[0]: "three": expected a number, or none`}},
		{"infinite", damaged("jobs.finished: [3]", "jobs.finished: [+Inf]"), nil, []string{`"+Inf": expected a number`}},
		{"two numbers", damaged("jobs.finished: [3]", "jobs.finished: [3, 4]"), nil, []string{`policies[0].metrics.jobs.finished: 2 values: expected 1, one for each seed`}},
		{"no digest", damaged(`digests: ["`, `digests: ["x`), nil, []string{"policies[0].digests[0]:", "expected 16 hexadecimal digits"}},
		{"no seeds", damaged("seeds: [1]", "seeds: []"), nil, []string{"seeds: the list is empty"}},
		{"no policies", map[string]string{"a.yaml": queueing, "a.baseline.yaml": baseline[:strings.Index(baseline, "policies:")] + "policies: []\n"}, nil, []string{"policies: the list is empty: expected at least one"}},
		{"a typo", damaged("  metrics:", "  metrisc:"), nil, []string{"metrisc: unknown field (did you mean metrics?)"}},
		{"bad settings", map[string]string{"a.yaml": queueing, "corpus.yaml": "apiVersion: gangplan/v1\nkind: Corpus\nscenarios: {b: {seeds: 2}}\n"}, nil,
			[]string{"DIR/corpus.yaml:3:16: scenarios.b: there is no scenario b.yaml here: expected some of a"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := folder(t, c.files)
			before := contents(t, dir)
			for _, update := range []bool{false, true} {
				_, err := Run(t.Context(), dir, Options{Scenarios: c.only, Update: update})
				for _, part := range c.want {
					if err == nil || !strings.Contains(strings.ReplaceAll(err.Error(), dir, "DIR"), part) {
						t.Errorf("error %v, want %s", err, part)
					}
				}
			}
			if !maps.Equal(contents(t, dir), before) {
				t.Error("something was written")
			}
		})
	}
	if _, err := Run(t.Context(), good+"/nowhere", Options{}); err == nil {
		t.Error("a folder that is not there is a corpus")
	}
	if _, err := Run(t.Context(), good+"/a.yaml", Options{}); err == nil || !strings.Contains(err.Error(), "a.yaml: is a file, expected a folder with scenarios") {
		t.Errorf("a file: %v", err)
	}
}

// countdown cancels itself after a fixed number of polls.
type countdown struct {
	context.Context
	left atomic.Int64
}

func (c *countdown) Err() error {
	if c.left.Add(-1) < 0 {
		return context.Canceled
	}
	return nil
}

// An update interrupted at any point changes no file.
func TestInterrupted(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir := withBaselines(t, map[string]string{"a.yaml": queueing, "b.yaml": randomScenario})
	edit(t, dir, "a.yaml", "strategy: StrictFIFO, ", "")
	before := contents(t, dir)
	looks := int64(0)
	for ; ; looks++ {
		ctx := &countdown{Context: t.Context()}
		ctx.left.Store(looks)
		if _, err := Run(ctx, dir, Options{Update: true, Parallel: 1}); err == nil {
			break
		} else if !errors.Is(err, context.Canceled) {
			t.Fatalf("after %d looks: %v", looks, err)
		}
		if !maps.Equal(contents(t, dir), before) {
			t.Fatalf("after %d looks: something was written", looks)
		}
	}
	if looks < 3 {
		t.Errorf("looked %d times only", looks)
	}
	wantReport(t, run(t, dir, Options{}), dir, true)
}

// A run's error names its scenario.
func TestBrokenRun(t *testing.T) {
	c, err := open(folder(t, map[string]string{"a.yaml": queueing}), &Options{})
	if err != nil {
		t.Fatal(err)
	}
	c.entries[0].configs[0] = &sim.Config{}
	if err := c.simulate(t.Context(), Options{Update: true}); err == nil || !strings.Contains(err.Error(), "a.yaml: ") {
		t.Errorf("error %v", err)
	}
	var some decode.Errors
	if errors.As(err, &some) {
		t.Errorf("a failed run was reported as a validation error: %v", err)
	}
}
