package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// inTeamsLog writes a week of two teams without waits. Small jobs block whole nodes unless they are packed, and the
// last job outlasts the log, so that quotas, packing and the start all change the waits.
func inTeamsLog(t *testing.T) {
	t.Helper()
	inStoredFiles(t, "19b04c40") // for its dump
	log := "id,submit_minutes,duration_minutes,gpus,queue\n"
	for i := range 170 {
		log += fmt.Sprintf("j%d,%d,%d,%d,%c\n", i, 60*i+i*i%47, 60+i*53%490, []int{1, 1, 1, 2, 8}[i%5], "ab"[i%7%2])
	}
	if err := os.Mkdir("exports", 0o700); err != nil {
		t.Fatal(err)
	}
	write(t, "exports/teams.csv", log+"long,10190,2000,16,a\n")

	// These gangs stall on the network if their pods are spread.
	gangs := "id,submit_minutes,duration_minutes,pods,gpus_per_pod\n"
	for i := range 170 {
		gangs += fmt.Sprintf("j%d,%d,%d,%d,%d\n", i, 60*i+i*i%47, 60+i*53%290, 1+i%3, []int{1, 2, 4, 2, 8}[i%5])
	}
	write(t, "gangs.csv", gangs)
}

const onRacks = "gangs.csv --nodes 2x2x8 --recorded mean=99h"

// todaysCommands says where the JSON of each command has today's simulated p95 wait, and where its folder has the scenario.
var todaysCommands = []struct{ line, p95, scenario string }{
	{"run", "runs/0/metrics/wait.p95_seconds", ""},
	{"sweep --vary seed=1 --plots=false", "cells/0/metrics/wait.p95_seconds", ""},
	{"size --target p95<=60h --accept-load", "policies/0/today/metrics/wait.p95_seconds", ""},
	{"advise --accept-load", "record/simulated/wait.p95_seconds", "scenario.yaml"},
	{"backtest", "", "scenario.yaml"},
	{"plan --target p95<=60h --accept-load", "today/simulated_seconds", "today/scenario.yaml"},
}

// valueAt returns the text of the JSON value at a path of keys and positions.
func valueAt(t *testing.T, document, path string) string {
	t.Helper()
	value := json.RawMessage(document)
	for step := range strings.SplitSeq(path, "/") {
		var list []json.RawMessage
		var object map[string]json.RawMessage
		at, isKey := strconv.Atoi(step)
		switch {
		case isKey == nil && json.Unmarshal(value, &list) == nil && at < len(list):
			value = list[at]
		case json.Unmarshal(value, &object) == nil && object[step] != nil:
			value = object[step]
		default:
			t.Fatalf("the JSON lacks %s of %s", step, path)
		}
	}
	return string(value)
}

func resultOf(t *testing.T, line string) string {
	t.Helper()
	out, _ := gangplan(t, 0, strings.Fields(line+" -o json")...)
	return out
}

func TestCommandsAgreeOnToday(t *testing.T) {
	fulltest.Only(t, "it runs dozens of whole commands")
	inTeamsLog(t)
	const site, kueue = " --nodes 3x8 --recorded mean=99h", " --policy kueue"
	const log, quotas = "exports/teams.csv" + site, " --quotas a=16,b=8"
	gangplan(t, 0, strings.Fields("init "+log+" --out written")...)
	gangplan(t, 0, strings.Fields("init "+onRacks+" --out racks")...)

	// Inputs of one cluster must give one wait, and those of different clusters different ones.
	clusterOf := map[string]string{}
	waitOf := map[string]string{}
	for _, c := range []struct{ cluster, input string }{
		{"plain", log + kueue},
		{"plain", "written" + kueue},
		{"quotas", log + kueue + quotas},
		{"quotas", "exports" + site + kueue + quotas},
		{"quotas", "written/scenario.yaml" + kueue + quotas},
		{"packing", log + kueue + " --packing"},
		{"empty start", "exports/teams.csv --nodes 3x8 --recorded mean=1s" + kueue},
		{"more nodes", log + kueue + " --nodes 4x8"},
		{"racks", onRacks + kueue},
		{"racks, packing", onRacks + kueue + " --packing"},
		{"racks, a setting", onRacks + kueue + " --set ties=first"},
		{"racks, backfill", onRacks + " --policy backfill"},
		{"racks, backfill", "racks --policy backfill"},
		{"racks, per-pod", onRacks + " --policy per-pod"},
		{"dump", "dump --policy slurm"},
	} {
		var digests []string
		for _, command := range todaysCommands {
			out := unusedName("out")
			// size exits with 1 where the stated waits match too poorly for a purchase.
			result := string(answerOf[json.RawMessage](t, command.line+" "+c.input+" --price 7.77 --out "+out))
			path := command.p95
			isAdvised := strings.HasPrefix(command.line, "advise")
			priced := result
			if command.scenario != "" {
				priced = resultOf(t, "run -f "+filepath.Join(out, command.scenario))
			}
			if command.scenario != "" && !isAdvised { // a digest covers the nodes, the queues and the start
				digests = append(digests, valueAt(t, priced, "runs/0/digest"))
			}
			if path == "" {
				result, path = priced, todaysCommands[0].p95
			}
			wait := valueAt(t, result, path)
			waitOf[c.cluster], clusterOf[wait] = cmp.Or(waitOf[c.cluster], wait), cmp.Or(clusterOf[wait], c.cluster)
			if wait != waitOf[c.cluster] || clusterOf[wait] != c.cluster {
				t.Errorf("%s %s: p95 wait %s as on the cluster %q, want %s as on %q",
					command.line, c.input, wait, clusterOf[wait], waitOf[c.cluster], c.cluster)
			}
			if !hasCost.MatchString(priced) {
				t.Errorf("%s %s: --price has no effect", command.line, c.input)
			}
		}
		if len(slices.Compact(digests)) != 1 {
			t.Errorf("%s: the written scenarios differ", c.input)
		}
	}
}

var hasCost = regexp.MustCompile(`"(cost\.per_hour|cost_of_30_days)": -?\d`)

func TestCommandsAssumeOneScheduler(t *testing.T) {
	inTeamsLog(t)
	for command, path := range map[string]string{"advise": "policy", "backtest": "policy", "plan": "input/policy"} {
		if got := valueAt(t, resultOf(t, command+" exports --nodes 3x8 --recorded mean=1h"), path); got != `"backfill"` {
			t.Errorf("%s assumes %s", command, got)
		}
	}
}

func TestAWhatIfLeavesTodayAndItsMatch(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTeamsLog(t)
	const log = " exports --nodes 4x8 --quotas a=16,b=8 --recorded p95=9h"
	const change = " --set queues[b].quota.gpu=16"
	gangplan(t, 0, strings.Fields("init"+log+" --out written")...)
	for _, given := range []string{log + " --policy backfill", " written --policy backfill"} {
		today, changed := resultOf(t, "plan"+given), resultOf(t, "plan"+given+change)
		for _, path := range []string{"today", "record/error"} {
			if got, want := valueAt(t, changed, path), valueAt(t, today, path); got != want {
				t.Errorf("plan%s: %s is %s beside a what-if, want %s", given, path, got, want)
			}
		}
		expectCommand(t, "plan"+given+change, exitOK, "\na quota of 16 GPUs for b ")
		expectCommand(t, "run"+given+change+" -o brief", exitOK, "\ntoday ")
		const ofToday = "These figures include a quota of 16 GPUs for b. Without that, the p95 wait is"
		for _, command := range []string{"advise", "sweep --vary seed=1 --plots=false --out " + unusedName("out")} {
			expectCommand(t, command+given+change+" -o brief", exitOK, ofToday)
		}
		// The match is too poor for a purchase.
		expectCommand(t, "size --target p95<=60h"+given+change+" -o brief", exitFailed, ofToday)
	}
}

func TestRunsOfOnePolicyEachCanBeCompared(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTeamsLog(t)
	const run = "run " + onRacks + " --set fabric=legacy-25g --policy "
	digest := func(line string) string { return valueAt(t, resultOf(t, line), "runs/0/digest") }
	digest(run + "kueue --out first")
	alone := digest(run + "gang-topology --out second")
	expectCommand(t, "compare first second -o brief", exitOK, "use Kueue with topology.")

	// A comparison repeats its second side with the work of the first.
	digest(run + "gang,gang-topology --replays 1 --out both")
	digest(run + "kueue --set ties=first --out set")
	digest(run + "kueue --vary ties=first --replays 1 --out varied")
	for separate, together := range map[string]string{"second": "both/gang-topology", "set": "varied"} {
		const rows = "groups/0/rows"
		if valueAt(t, resultOf(t, "compare --exit-zero first "+separate), rows) != valueAt(t, resultOf(t, "compare --exit-zero first "+together), rows) {
			t.Errorf("%s compares otherwise than %s", separate, together)
		}
	}

	// A run does the work of those that stay in its folder, and not of one that it replaces.
	beside := digest(run + "gang-topology,gang")
	if joined := digest(run + "gang-topology --out first"); joined != beside || joined == alone {
		t.Errorf("the added run has the digest %s, want %s and not %s", joined, beside, alone)
	}
	if replacing := digest(run + "gang-topology,gang --out second"); replacing != beside {
		t.Errorf("the replacing run has the digest %s, want %s", replacing, beside)
	}
}

func TestAScenarioWithoutPolicyFromFlagKeepsItsRuns(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTeamsLog(t)
	gangplan(t, 0, strings.Fields("init "+onRacks+" --set workload.logged={} --out racks")...)
	alone, beside := resultOf(t, "run racks --policy backfill"), resultOf(t, "run racks --policy backfill,gang")
	if valueAt(t, alone, "runs/0/digest") != valueAt(t, beside, "runs/0/digest") {
		t.Error("--policy has changed the jobs")
	}
}

func TestStatedModelsLeaveTheWaitsOfTheAssumedScheduler(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTeamsLog(t)
	const plan = "plan " + onRacks + " --accept-load --target p95<=200h"
	const wait = "today/simulated_seconds"
	plain := valueAt(t, resultOf(t, plan), wait)
	modelled := valueAt(t, resultOf(t, plan+` --set fabric=legacy-25g --set workload.rules=[{"set":{"model":"vgg-16"}}]`), wait)
	if modelled != plain {
		t.Errorf("the p95 wait is %s with models, and %s with the logged times", modelled, plain)
	}
}
