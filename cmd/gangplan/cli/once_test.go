package cli

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// runsOf returns the runs of the engine that a command finishes, and its output.
func runsOf(t *testing.T, args []string) (runs []study.Finished, output string) {
	t.Helper()
	var mu sync.Mutex
	ctx := study.Sharing(t.Context(), func(f study.Finished) {
		mu.Lock()
		defer mu.Unlock()
		runs = append(runs, f)
	})
	var out, errOut bytes.Buffer
	if code := execute(ctx, args, strings.NewReader(""), &out, &errOut); code > exitFailed { // a size may lack the support of its log
		t.Fatalf("gangplan %q: exit code %d: %s", args, code, errOut.String())
	}
	return runs, out.String()
}

func isSameRun(a, b study.Finished) bool {
	samePolicy := a.Result.Policy == b.Result.Policy && maps.Equal(a.Params, b.Params)
	if !samePolicy || a.Result.Digest != b.Result.Digest {
		return false
	}
	first, second := a.Result.Config, b.Result.Config
	if isLaterReplay := first.PolicySeed != 0; isLaterReplay { // SameInput does not look into its postponed jobs
		haveSameModels := hasModels(first) == hasModels(second) // a plan chooses with the guessed ones, and sizes without
		return haveSameModels && first.Window == second.Window && len(first.Cluster.Nodes) == len(second.Cluster.Nodes) &&
			a.Result.Stalls == b.Result.Stalls
	}
	return study.SameInput(first, second)
}

func hasModels(c *sim.Config) bool {
	for j := range c.NumJobs() {
		if c.Template(j).Model != nil {
			return true
		}
	}
	return false
}

// writeTenDays writes a log with recorded waits. A warm start adds a job if the longest one outlasts the log.
func writeTenDays(t *testing.T, name string, longestHours int) {
	log := "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds,tenant,user\n"
	const jobs = 80
	for i := range jobs {
		seconds := 1800 + 900*(i*i%23)
		if i == jobs-20 {
			seconds = 3600 * longestHours
		}
		burst := i / 8 * 86_000
		log += fmt.Sprintf("j%d,%d,%d,%d,%d,team%d,user%d\n", i, burst+61*(i%8), seconds, []int{16, 8, 24, 1, 8}[i%5], 900*(i%8/5), i%2, i%7)
	}
	write(t, name, log+"last,900000,1,1,0,team0,user0\n")
}

func TestNoCommandFinishesTwoRunsOfOneConfigurationAndPolicy(t *testing.T) {
	fulltest.Only(t, "it runs many whole commands")
	t.Chdir(t.TempDir())
	writeTenDays(t, "short.csv", 8)
	writeTenDays(t, "long.csv", 200)
	shared := "submit_seconds,duration_seconds,gpus,tenant,user,recorded_wait_seconds\n" // the light user's jobs pass the heavy one's
	for day := range 20 {
		for k := range 3 {
			shared += fmt.Sprintf("%d,14400,8,heavy,heavy,%d\n", day*86400+100*k, 14400*k+600*min(k, 1))
		}
		shared += fmt.Sprintf("%d,600,8,light,light,13400\n", day*86400+1000)
	}
	write(t, "shared.csv", shared)

	for _, c := range []struct {
		line string
		runs int // 0: any number
	}{
		{"run short.csv --nodes 10x8 --policy backfill --steps=false", 1},
		{"run short.csv --nodes 10x8 --policy kueue --steps=false --out one --report first.html", 11}, // ten test whether the site packs
		{"run short.csv --nodes 10x8 --policy kueue --out two --report steps.html", 0},
		{"run long.csv --nodes 10x8 --policy backfill --set workload.models=null", 0},
		{"run long.csv --nodes 10x8 --policy backfill --set workload.models=null --out warm --report warm.html", 0},
		{"run long.csv --nodes 3x4x8", 0},
		{"run short.csv --nodes 5x3x8 --policy kueue --set fabric.levels.rack.oversubscription=8 --steps=false --replays 1 --packing=false --out shared", 1},
		{"sweep short.csv --nodes 10x8 --vary nodes=8,10 --out sizes", 0},
		{"sweep short.csv --nodes 10x8 --policy kueue --vary nodes=8,10 --vary seed=1,2,3 --out seeds", 0},
		{"sweep long.csv --nodes 10x8 --policy backfill --set workload.models=null --vary nodes=8,10 --out started", 0},
		{"run short.csv --nodes 10x8 --policy backfill --set mtbf=9d", 0},
		{"report one -o one.html", 1},
		{"explain shared j3", 1},
		{"explain shared --worst wait", 1},
		{"size short.csv --nodes 10x8 --policy kueue --target p95<=10m --seeds 3", 0},
		{"advise short.csv --nodes 10x8 --policy kueue --accept-load", 0},
		{"run long.csv --nodes 10x8 --policy backfill --steps", 0},
		{"run shared.csv --nodes 1x8 --policy backfill --steps", 0},
		{"plan shared.csv --nodes 1x8 --policy backfill", 0},
		{"backtest long.csv --nodes 10x8 --policy backfill", 0},
		{"size short.csv --nodes 10x8 --policy backfill --target p95<=10m", 0},
		{"plan long.csv --nodes 10x8 --policy backfill --accept-load", 0},
		{"plan short.csv --nodes 10x8 --policy kueue --accept-load", 0},
	} {
		runs, _ := runsOf(t, strings.Fields(c.line))
		if len(runs) == 0 || c.runs > 0 && len(runs) != c.runs {
			t.Errorf("%s: %d runs, want %d", c.line, len(runs), c.runs)
		}

		var repeats []string
		for i, run := range runs {
			for k, earlier := range runs[:i] {
				if isSameRun(earlier, run) {
					repeats = append(repeats, fmt.Sprintf("run %d of %d, under %s, repeats run %d", i+1, len(runs), run.Label, k+1))
				}
			}
		}

		if len(repeats) > 0 {
			t.Errorf("%s: %q", c.line, repeats)
		}
	}
}

// writeLargeLog writes 5,100 jobs of two teams, each of which starts them in order within its 16 GPUs.
func writeLargeLog(t *testing.T, name string) {
	random := rand.New(rand.NewPCG(1, 1))
	log := []byte("submit_seconds,duration_seconds,gpus,queue,recorded_wait_seconds\n")
	var freeAt [2][16]int
	var lastStart [2]int
	for i := range 5100 {
		team, gpus := random.IntN(2), 1<<random.IntN(4)
		submit, seconds := 300*i, 60+random.IntN(3000)
		slices.Sort(freeAt[team][:])
		start := max(submit, lastStart[team], freeAt[team][gpus-1])
		for gpu := range gpus {
			freeAt[team][gpu] = start + seconds
		}
		lastStart[team] = start
		log = fmt.Appendf(log, "%d,%d,%d,team%d,%d\n", submit, seconds, gpus, team, start-submit)
	}
	write(t, name, string(log))
}

// A log of over 5,000 jobs gets fewer replays for most purposes, so its commands share other runs than those of a small one.
func TestFewRunsOnALargeLogHaveEqualDigests(t *testing.T) {
	fulltest.Only(t, "it runs whole commands on a large log")
	t.Chdir(t.TempDir())
	writeLargeLog(t, "log.csv")
	const queue = `---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: ClusterQueue, metadata: {name: %[1]s}, spec: {namespaceSelector: {},
  resourceGroups: [{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: %[2]d}]}]}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: %[1]s, namespace: %[1]s}, spec: {clusterQueue: %[1]s}}
`
	unchanged := "{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: f}}\n" + fmt.Sprintf(queue, "team0", 16)
	write(t, "before.yaml", unchanged+fmt.Sprintf(queue, "team1", 16))
	write(t, "after.yaml", unchanged+fmt.Sprintf(queue, "team1", 24))

	// Only its run shows whether training models slow any job, so that repeats no run without them. Another window has other figures.
	type outcome struct {
		digest    sim.Digest
		hasModels bool
		window    sim.Window
	}

	const site = " log.csv --nodes 4x8 --policy kueue --quotas team0=16,team1=16 -o brief"
	for _, line := range []string{
		"run" + site,
		"plan" + site + " --target p95<=10m",
		"sweep" + site + " --target p95<=10m --vary nodes=4,5,6,7 --out sizes",
		"check --trace log.csv --nodes 4x8 --before before.yaml --after after.yaml",
	} {
		runs, _ := runsOf(t, strings.Fields(line))
		outcomes := map[outcome]bool{}
		for _, run := range runs {
			outcomes[outcome{run.Result.Digest, hasModels(run.Result.Config), run.Result.Config.Window}] = true
		}
		if repeats := len(runs) - len(outcomes); len(runs) == 0 || 20*repeats > len(runs) {
			t.Errorf("%s: %d of %d runs repeat a digest, want at most a twentieth", line, repeats, len(runs))
		}
	}
}
