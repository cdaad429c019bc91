package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

const threePolicies = "per-pod,gang,gang-topology"

// An entrySite is what must be equal, however a site was given.
type entrySite struct {
	MilliGPUs      map[string]int64  // the quota of each queue
	Models         map[string]string // the only one that the jobs of a queue get under Kueue
	ResourceQuotas int
	RackRatio      float64
	HasModels      bool
	Replays        int
}

// observeRuns runs a command, calls each with the configuration of every simulation, and returns the exit code and the errors.
// The command is cancelled once each returns true.
func observeRuns(t *testing.T, args []string, each func(*sim.Config) bool) (int, string) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var turn sync.Mutex
	ctx = study.Sharing(ctx, func(run study.Finished) {
		turn.Lock()
		defer turn.Unlock()
		if run.Result != nil && each(run.Result.Config) {
			cancel()
		}
	})

	var errs strings.Builder
	code := execute(ctx, args, strings.NewReader(""), io.Discard, &errs)
	return code, errs.String()
}

// siteOfRuns takes a command whose last simulation is one of the comparison.
func siteOfRuns(t *testing.T, line string) (found entrySite) {
	t.Helper()
	code, errs := observeRuns(t, strings.Fields(line), func(c *sim.Config) bool {
		found = entrySite{MilliGPUs: map[string]int64{}, ResourceQuotas: len(c.ResourceQuotas), RackRatio: sizedClusterOf(c).RackRatio}
		found.Models = map[string]string{}
		for i := range c.Queues {
			name, given := c.Queues[i].Name, c.Queues[i].Resolved()[0].Flavors[0]
			found.MilliGPUs[name] = given.Quota[topology.GPU].Nominal
			if len(c.Flavors) > 1 {
				selected := lists.Filter(c.Cluster.Nodes, func(n topology.Node) bool { return c.Flavors[given.Flavor].Has(&n) })
				found.Models[name] = strings.Join(lists.Distinct(lists.Map(selected, func(n topology.Node) string { return n.GPUModel })), ",")
			}
		}
		return false
	})
	if code != 0 {
		t.Fatalf("gangplan %s: exit code %d: %s", line, code, errs)
	}
	return found
}

// drawnDump returns a folder with the nodes 2x4x4 and the quotas of a drawnLog. With two kinds, each team has the flavor of one rack.
func drawnDump(t *testing.T, hasTwoKinds bool) string {
	models := []string{"h100", "h100"}
	if hasTwoKinds {
		models = drawnModels
	}
	product := func(rack int) string { return "nvidia.com/gpu.product: NVIDIA-" + strings.ToUpper(models[rack]) }

	var objects string
	for node := range drawnNodes {
		objects += fmt.Sprintf(`
---
{apiVersion: v1, kind: Node, metadata: {name: %c%d, labels: {cloud.google.com/gce-topology-block: r%d, %s}},
  status: {allocatable: {nvidia.com/gpu: 4, cpu: 64, memory: 512Gi, pods: 110}}}`, "ab"[node/4], 1+node%4, node/4, product(node/4))
	}
	for rack, model := range lists.Distinct(models) {
		objects += fmt.Sprintf(`
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: %s}, spec: {nodeLabels: {%s}}}`, model, product(rack))
	}
	for i, team := range []string{"a", "b"} {
		objects += fmt.Sprintf(`
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: %[1]s, namespace: %[1]s}, spec: {clusterQueue: %[1]s}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: ClusterQueue, metadata: {name: %[1]s}, spec: {namespaceSelector: {},
  resourceGroups: [{coveredResources: [nvidia.com/gpu, cpu, memory], flavors: [{name: %[3]s, resources: [
    {name: nvidia.com/gpu, nominalQuota: %[2]d}, {name: cpu, nominalQuota: 512}, {name: memory, nominalQuota: 4Ti}]}]}]}}`, team, 12-4*i, models[i])
	}

	dir := t.TempDir()
	write(t, filepath.Join(dir, "objects.yaml"), objects)
	return dir
}

func mustPass(t *testing.T, line string) string {
	t.Helper()
	out, _ := gangplan(t, 0, strings.Fields(line)...)
	return out
}

func TestEveryEntryHasTheSameSite(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	checkDrawnLogs(t, 1, 8, func(t *testing.T, r *rand.Rand, log drawnLog) {
		t.Chdir(t.TempDir())
		log.HasQuotas, log.NamesModels = true, log.HasTwoKinds
		write(t, "jobs.txt", log.drawJobs(r))
		dump := drawnDump(t, log.HasTwoKinds)
		nodes := []string{dump, filepath.Join(dump, "objects.yaml")}
		if !log.HasTwoKinds {
			nodes = append(nodes, "2x4x4")
		}
		flags := "jobs.txt --nodes " + oneOf(r, nodes...)
		if !log.HasWaits || oneOf(r, true, false) {
			flags += " --quotas a=12,b=8"
		}
		mustPass(t, "init "+flags)

		var sites []way[entrySite]
		var digests []way[[]string]
		add := func(line string, found entrySite, runs []metrics.Run) {
			found.Replays = len(runs[0].Replays)
			found.HasModels = runs[0].Setup.GuessedModels
			sites = append(sites, way[entrySite]{line, found})
			digests = append(digests, way[[]string]{line, lists.Map(runs, func(run metrics.Run) string { return run.Digest })})
		}
		for _, entry := range []string{dump + " --trace jobs.txt", flags, "scenario.yaml"} {
			line := "run " + entry + " --policy " + threePolicies
			add(line, siteOfRuns(t, line), answerOf[report.Document](t, line).Runs)
		}

		mustPass(t, "sweep "+flags+" --vary policy="+threePolicies+" --out parts --shard 0/2")
		ofShard := siteOfRuns(t, "sweep -f parts/study.yaml --out parts --shard 1/2")
		mustPass(t, "sweep merge -f parts/study.yaml --out parts --plots=false")
		merged, err := sweep.Read("parts")
		if err != nil {
			t.Fatal(err)
		}
		add("sweep merge", ofShard, lists.Map(merged.Cells, func(c sweep.Cell) metrics.Run { return *c.Run() }))

		expectOneAnswer(t, sites...)
		expectOneAnswer(t, digests[1:]...)
		if got := sites[0].answer; got.ResourceQuotas != 2 || got.RackRatio != 1 || !got.HasModels || got.Replays < 2 {
			t.Errorf("site = %+v, want two ResourceQuotas, 1:1 uplinks, models and replays", got)
		}
		if got := sites[0].answer.Models; log.HasTwoKinds && (got["a"] != "NVIDIA-H100" || got["b"] != "NVIDIA-V100") {
			t.Errorf("GPU models of the queues = %v, want the H100 for a and the V100 for b", got)
		}
	})
}

func TestAMergeAsksTheQuestionOfItsSweep(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, question := range []string{"--set quota.a=8 --target p95<=3h --accept-load", "--set demand=1.5 --steps"} {
		t.Chdir(t.TempDir())
		line := "sweep " + fourAtOnce(t) + " --replays 1 --vary nodes=2,4 --plots=false " + question
		mustPass(t, line+" --out parts --shard 0/2")
		mustPass(t, "sweep -f parts/study.yaml --out parts --shard 1/2")

		expectOneAnswer(t,
			way[any]{line, answerOf[any](t, line+" --out one")},
			way[any]{"merge", answerOf[any](t, "sweep merge -f parts/study.yaml --out parts --plots=false")})
	}

	const launcher = "sweep plan -f parts/study.yaml -o xargs --target "
	if script := mustPass(t, launcher+"p95<=2h"); !regexp.MustCompile(`sweep merge .*--target 'p95<=2h'`).MatchString(script) {
		t.Errorf("the merge lacks the target:\n%s", script)
	}
	gangplan(t, 2, strings.Fields(launcher+"soon")...)
}

// A table leaves today's scheduler open, and sacct shows one that is none of the three.
func TestRunAndSweepHaveOneMatch(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, isSacct := range []bool{false, true} {
		t.Chdir(t.TempDir())
		write(t, "jobs.txt", drawnLog{HasWaits: true, HasQuotas: true, IsSacct: isSacct}.drawJobs(rand.New(rand.NewPCG(1, 0))))
		const input = "jobs.txt --nodes 8x4 --replays 1 "

		var ofRun *metrics.LogCheck
		for _, run := range answerOf[report.Document](t, "run "+input+"--policy "+threePolicies).Runs {
			ofRun = cmp.Or(ofRun, run.Setup.Check)
		}
		type withToday struct{ Today sweep.Today }
		ofSweep := answerOf[withToday](t, "sweep "+input+"--plots=false --vary policy="+threePolicies).Today.Check

		matchOf := func(c *metrics.LogCheck) []any { return []any{c.Match, c.Scheduler, c.Statistic, c.ReplaySeconds} }
		expectOneAnswer(t, way[[]any]{"run", matchOf(ofRun)}, way[[]any]{"sweep", matchOf(ofSweep)})
	}
}

func TestNodesFromTheHostsOfALog(t *testing.T) {
	t.Chdir(t.TempDir())
	log := drawnLog{HasWaits: true, IsSacct: true}.drawJobs(rand.New(rand.NewPCG(1, 0)))
	write(t, "jobs.txt", log)
	write(t, "few.txt", strings.Join(strings.SplitAfter(log, "\n")[:6], ""))
	for name, want := range map[string]string{"jobs.txt": loggedHosts, "few.txt": "NODESxGPUS"} {
		if _, hint := gangplan(t, 2, "run", name); !strings.HasSuffix(hint, "--nodes "+want+"\n") {
			t.Errorf("want --nodes %s in: %s", want, hint)
		}
	}

	const line = "run jobs.txt --nodes hosts --policy gang"
	if _, cluster := observeSite(t, line, drawnNodes); cluster == nil {
		t.Errorf("no run has the %d hosts of the log", drawnNodes)
	}
	write(t, loggedHosts, "name,gpus\nn[1-9],4\n")
	if _, cluster := observeSite(t, line, 9); cluster == nil {
		t.Error("no run has the nodes of the file hosts")
	}
}
