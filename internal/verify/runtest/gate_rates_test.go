package runtest

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

// manyTenants names a log with 24 tenants. It is counted apart, since each further log adds false alarms to a corpus.
const manyTenants = "tenants"

// excerpts are up to 2,000 consecutive rows of public logs, or of one of their queues, on clusters that make their jobs wait.
var excerpts = []struct {
	name, file, flags string
	firstRow          int
	queue             string
}{
	{"philly", "philly-derived/philly_jobs_pollux_sia.csv.gz", "--nodes 5x6x8 --format philly", 20_000, ""},
	{"thetagpu", "thetagpu/jobs.csv.gz", "--nodes 2x2x8", 1, ""},
	{"venus", "helios-venus/jobs.csv.gz", "--nodes 10x6x8 --set workload.start=empty", 1, ""},
	{manyTenants, "helios-venus/jobs.csv.gz", "--nodes 11x8 --set workload.start=empty", 1, "vcYVn"},
}

// TestRatesOfTheGate measures the figures of docs/validation.md: how often `check --by outcome` fails an edit of a policy.
func TestRatesOfTheGate(t *testing.T) {
	if os.Getenv("GANGPLAN_RATES") == "" || os.Getenv("GANGPLAN_SHARED") == "" {
		t.Skip("this measurement takes minutes: set GANGPLAN_RATES=1, and GANGPLAN_SHARED for its logs")
	}
	enterCorpus(t)
	ties := func(i int) []string {
		return []string{fmt.Sprintf("%s=%d", []string{"JOB_TIES", "POD_TIES", "NODE_TIES"}[i%3], i+1)}
	}

	delays := map[string]float64{} // of the baseline, in seconds
	harmless := newTally("only ties change")
	var bounds boundTally
	for i := range 30 {
		scenarios := checkEdit(t, "corpus", "", ties(i)...)
		harmless.add(scenarios)
		if i < boundedEdits {
			bounds.add(t, scenarios, ties(i))
		}
		for _, s := range scenarios {
			if o := s.Policies[0].Outcome; o != nil {
				delays[s.Name] = *o.JobDelay.Before
			}
		}
	}

	// A hold of every job adds its length to the mean delay. The ties change too, or the schedule would only move.
	worse := newTally("15 % worse")
	for i := range 10 {
		var scenarios []gate.Scenario
		for _, log := range excerpts {
			hold := fmt.Sprint("HOLD_SECONDS=", int(math.Round(0.15*delays[log.name])))
			edit := append(ties(i), hold)
			ofLog := checkEdit(t, "corpus", log.name, edit...)
			scenarios = append(scenarios, ofLog...)
			if i < boundedEdits {
				bounds.add(t, ofLog, edit)
			}
		}
		worse.add(scenarios)
	}

	starving := newTally("large gangs starve")
	for i := range 5 {
		starving.add(checkEdit(t, "corpus", "", append(ties(i), "STARVES=1")...))
	}

	checkHeldTenants(t, ties)

	t.Logf("\n%s%s%s", harmless, worse, starving)
	t.Logf("%d of %d bounds of a pass cover the difference in %d replays", bounds.covering, bounds.all, referenceReplays)
	if bounds.all == 0 || 10*bounds.covering < 9*bounds.all {
		t.Error("expected nine bounds in ten to cover it")
	}
	if len(harmless.harms[manyTenants]) > 1 || strings.Contains(fmt.Sprint(harmless.harms), string(gate.TenantDelay)) {
		t.Error("expected at most one harmless edit to fail on the log with many tenants, and none for a tenant")
	}
	if harmless.failed > 1 || worse.failed < worse.edits || starving.failed < starving.edits {
		t.Error("expected at most one harmless edit to fail, and all others")
	}
}

// The bound of a pass is compared with the difference in referenceReplays. Those take most of the test's time, so only
// the first boundedEdits of a kind get them, one for each kind of ties.
const (
	referenceReplays = 100
	boundedEdits     = 3
)

// boundTally counts the bounds of passes, for the job delay and the work delay.
type boundTally struct{ all, covering int }

func (y *boundTally) add(t *testing.T, scenarios []gate.Scenario, edit []string) {
	for _, s := range scenarios {
		passed := s.Policies[0].Outcome
		if passed == nil || s.Fails() {
			continue
		}

		reference := checkEdit(t, "reference", s.Name, edit...)[0].Policies[0].Outcome
		for _, delay := range [][2]gate.Measure{{passed.JobDelay, reference.JobDelay}, {passed.WorkDelay, reference.WorkDelay}} {
			bound := *delay[0].LargestRise / *delay[0].Before
			rise := delay[1].Rise() / *delay[1].Before
			t.Logf("%s %v: at most %+.1f%% in %d replays, and %+.1f%% in the reference", s.Name, edit, 100*bound, passed.Replays, 100*rise)
			y.all++
			if rise <= bound {
				y.covering++
			}
		}
	}
}

// checkHeldTenants holds the jobs of each tenant in turn for eight hours. That cannot be told from chance for all of them,
// since some wait for days anyway.
func checkHeldTenants(t *testing.T, ties func(int) []string) {
	tenantsWith := func(env ...string) []gate.Tenant {
		return checkEdit(t, "corpus", manyTenants, env...)[0].Policies[0].Outcome.Tenants
	}
	tenants := tenantsWith(ties(0)...)

	var named int
	for i, tenant := range tenants {
		held := tenantsWith(append(ties(i), "HOLD_SECONDS=28800", "HELD_TENANT="+tenant.Name)...)[i]
		if held.Harmed {
			named++
		} else {
			t.Logf("tenant %s is not named: its delay goes from %.1fh to %.1fh", held.Name, *held.Delay.Before/3600, *held.Delay.After/3600)
		}
	}

	t.Logf("one tenant is held: %d of %d are named", named, len(tenants))
	if len(tenants) < 20 || 2*named <= len(tenants) {
		t.Error("expected at least 20 tenants, and most of them to be named")
	}
}

// enterCorpus changes to a new module with the program of testdata/edits.go.txt, and two corpora with their baselines.
// The one called reference has referenceReplays.
func enterCorpus(t *testing.T) {
	program := readFile(t, "testdata/edits.go.txt")
	logs := map[string]string{}
	for _, log := range excerpts {
		rows := rowsOf(t, filepath.Join(os.Getenv("GANGPLAN_SHARED"), "traces", log.file))
		jobs := slices.DeleteFunc(rows[log.firstRow:], func(row string) bool { return !strings.Contains(row, log.queue) })
		logs[log.name] = rows[0] + strings.Join(jobs[:min(2000, len(jobs))], "")
	}

	enterNewModule(t)
	writeFile(t, "main.go", program)
	command(t, 0, "go build -o myplan .")
	for _, log := range excerpts {
		writeFile(t, log.name+".csv", logs[log.name])
		initLine := fmt.Sprintf("./myplan init --trace %s.csv %s --set policies=[edited]", log.name, log.flags)
		command(t, 0, fmt.Sprintf("%s --out corpus/%s", initLine, log.name))
		command(t, 0, fmt.Sprintf("%s --set replays=%d --out reference/%s", initLine, referenceReplays, log.name))
	}
	command(t, 0, "./myplan check reference --update")
	command(t, 0, "./myplan check corpus --update")
}

func rowsOf(t *testing.T, path string) []string {
	z, err := gzip.NewReader(strings.NewReader(readFile(t, path)))
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return slices.Collect(strings.Lines(string(text)))
}

// checkEdit checks one log of a corpus, or all for "".
func checkEdit(t *testing.T, corpus, log string, env ...string) []gate.Scenario {
	cmd := exec.CommandContext(t.Context(), "./myplan", "check", corpus, "--by=outcome", "--scenario="+log, "--exit-zero", "-o", "json")
	cmd.Env = append(os.Environ(), env...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	var report gate.Report
	if err == nil {
		err = json.Unmarshal(out, &report)
	}
	if err != nil {
		t.Fatal(err)
	}
	return report.Scenarios
}

// tally counts the edits of one kind that fail.
type tally struct {
	kind          string
	edits, failed int
	harms         map[string][]string  // by log, of each edit that fails on it
	changes       map[string][]float64 // by log, of the mean job delay in percent
}

func newTally(kind string) *tally {
	return &tally{kind: kind, harms: map[string][]string{}, changes: map[string][]float64{}}
}

func (y *tally) add(scenarios []gate.Scenario) {
	y.edits++
	if slices.ContainsFunc(scenarios, func(s gate.Scenario) bool { return s.Fails() && s.Name != manyTenants }) {
		y.failed++
	}
	for _, s := range scenarios {
		change := 0.0
		if o := s.Policies[0].Outcome; o != nil {
			change = 100 * o.JobDelay.Rise() / *o.JobDelay.Before
			if s.Fails() {
				y.harms[s.Name] = append(y.harms[s.Name], fmt.Sprint(o.Harms))
			}
		}
		y.changes[s.Name] = append(y.changes[s.Name], change)
	}
}

func (y *tally) String() string {
	text := fmt.Sprintf("%s: %d of %d edits fail\n", y.kind, y.failed, y.edits)
	for _, log := range excerpts {
		changes, harms := y.changes[log.name], y.harms[log.name]
		text += fmt.Sprintf("  %s: job delay %+.0f%% to %+.0f%%; %d fail %v\n", log.name, slices.Min(changes), slices.Max(changes), len(harms), harms)
	}
	return text
}
