package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

const scenarioHead = "apiVersion: gangplan/v1\nkind: Scenario\n"

// sharedCluster has two tenants that compete for a window of 256 GPU-hours.
const sharedCluster = scenarioHead + `cluster: {synthetic: {racks: 1, hosts: 4, gpus: 8}}
cohorts: [{name: c, quota: {gpu: 24}}]
queues:
- {name: a, cohort: c, quota: {gpu: 8}}
- {name: b, cohort: c, quota: {gpu: 0}}
workload:
  jobs:
  - {id: a, count: 30, queue: a, tenant: "ml/v1.2: x", gpus: 8, duration: 1h}
  - {id: b, count: 30, submit: 1s, queue: b, tenant: b, gpus: 8, duration: 1h}
policies: [{name: gang, fairSharing: "on"}]
window: {to: 8h}
`

// says runs a command and expects some texts in its output, whatever the spacing.
func says(t *testing.T, code int, args []string, texts ...string) string {
	t.Helper()
	out, errOut := gangplan(t, code, args...)
	all := strings.Join(strings.Fields(out+errOut), " ")
	for _, text := range texts {
		if !strings.Contains(all, text) {
			t.Errorf("%v: want %q in\n%s%s", args, text, out, errOut)
		}
	}
	return all
}

func TestSharesAndWaitsOfGroups(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", sharedCluster)
	// Queue a has all four nodes for an hour, and then two, because each cycle admits a job of each queue.
	says(t, 0, strings.Fields("run -f s.yaml --out out -o table"),
		"a 30 GPU-hours 144.0 share 56% quota GPU-hours 64.0 borrowed GPU-hours 80.0",
		"b 30 GPU-hours 112.0 share 44%", "of the waiting is because too few GPUs are free")

	const share, misspelt = "tenant.ml/v1.2: x.window.share", "tenant.ml/v1.3: x.window.share"
	const suggestion = "did you mean ml/v1.2: x"
	write(t, "study.yaml", "apiVersion: gangplan/v1\nkind: Study\nscenario: s.yaml\n"+
		"matrix: {cluster.synthetic.hosts: [4, 5]}\nmetrics: ['"+share+"']\n")
	says(t, 0, strings.Fields("sweep -f study.yaml --out sweep -o table"), "0.56")
	says(t, 0, strings.Fields("sweep show sweep -o csv --metric queue.b.window.borrowed_gpu_hours"), ",112,")
	for _, command := range []string{"sweep show sweep", "plot sweep --kind sweep-curve --output c.svg", "compare out out"} {
		says(t, 0, append(strings.Fields(command), "--metric", "queue.b.wait.p95_seconds"))
		says(t, 2, append(strings.Fields(command), "--metric", misspelt), suggestion)
	}
	says(t, 0, strings.Fields("compare out out --metric queue.b.window.running_gpu_hours -o table"), "queue.b.window.running_gpu_hours", "112.0")
	size := strings.Fields("size -f s.yaml --vary nodes=1..4 --target")
	says(t, 0, append(size, "queue.a.window.running_gpu_hours>=144"), "the target is 4 nodes")
	says(t, 2, append(size, misspelt+">=50%"), suggestion)

	if err := os.Mkdir("corpus", 0o777); err != nil {
		t.Fatal(err)
	}
	const rules = "apiVersion: gangplan/v1\nkind: Corpus\nmetrics:\n  "
	write(t, "corpus/s.yaml", sharedCluster)
	write(t, "corpus/corpus.yaml", rules+"'"+share+"': 0.01\n")
	says(t, 0, strings.Fields("check corpus --update"))
	says(t, 0, strings.Fields("check corpus"))
	write(t, "corpus/s.yaml", strings.Replace(sharedCluster, "to: 8h", "to: 4h", 1))
	says(t, 1, strings.Fields("check corpus"), share)
	write(t, "corpus/corpus.yaml", rules+"'"+misspelt+"': 0.01\n")
	says(t, 2, strings.Fields("check corpus"), suggestion)
}

func TestSizeClaimsOnlyWhatItKnows(t *testing.T) {
	t.Chdir(t.TempDir())
	const host = scenarioHead + "cluster: {synthetic: {racks: 1, hosts: 1, gpus: 8}}\n"
	size := func(flags string) []string {
		return strings.Fields("size -f s.yaml -o table --vary nodes=1..2 " + flags)
	}

	write(t, "s.yaml", host+"policies: [gang]\nuntil: 1h\n"+
		"workload: {jobs: [{id: a, gpus: 8, duration: 61m}, {id: b, submit: 59m, gpus: 8, duration: 10m}]}")
	out := says(t, 0, size("--target wait.p95_seconds<=30m --seeds 1..10"),
		"the target is 1 node", "p95 wait would be 2.0m", "2 jobs in 1h ", "one observation", "one replay")
	if strings.Contains(out, "With confidence") || strings.Contains(out, "never") {
		t.Errorf("a confidence or a never in %s", out)
	}

	// On one node the two gangs deadlock, and the only job that finishes has no delay.
	write(t, "s.yaml", host+"policies: [per-pod]\npodCreation: interleaved\nworkload: {jobs: [{id: a, gpus: 1, duration: 1m},"+
		"{id: b, count: 2, submit: 5m, pods: 8, gpusPerPod: 1, duration: 1h}]}")
	says(t, 0, size("--target delay.job_seconds<=1h"), "the target is 2 nodes", "jobs that never finish")
	says(t, 0, size("--target delay.job_seconds<=1h --target work.undone_gpu_hours<=16"), "the target is 1 node")
}

func TestFindingTellsQuotaFromPlacement(t *testing.T) {
	t.Chdir(t.TempDir())
	const hosts = scenarioHead + "cluster: {synthetic: {racks: 1, hosts: 2, gpus: 8}}\npolicies: [gang]\n"
	run := strings.Fields("run -f s.yaml -o table")
	write(t, "s.yaml", hosts+"queues: [{name: q, quota: {gpu: 4}}]\nworkload: {jobs: [{id: a, count: 4, gpus: 4, duration: 1h}]}")
	says(t, 0, run, "100% of the waiting is because the queue lacks quota")

	// The jobs a are spread over both nodes, so b holds the rest of the quota and no node.
	write(t, "s.yaml", hosts+"workload: {jobs: [{id: a, count: 2, gpus: 4, duration: 9h}, {id: b, submit: 1m, gpus: 8, duration: 1m},"+
		"{id: c, count: 8, submit: 2m, gpus: 1, duration: 1m}]}")
	says(t, 0, run, "because admitted jobs have booked the GPUs", "placement may be the limit")
}

func TestCheckHonoursReplaysAndShowsBounds(t *testing.T) {
	t.Chdir(t.TempDir())
	const file = scenarioHead + "cluster: {synthetic: {racks: 1, hosts: 1, gpus: 8}}\npolicies: [gang]\nuntil: 1h\n" +
		"workload: {jobs: [{id: a, gpus: 8, duration: 61m}, {id: b, submit: 59m, gpus: 8, duration: 10m}]}\n"
	write(t, "s.yaml", file)
	says(t, 0, strings.Fields("check . --update"))
	says(t, 0, strings.Fields("check . -o json"), `"value_at_least": 60`)
	before := says(t, 0, strings.Fields("check . -o json"))
	write(t, "s.yaml", file+"replays: 5\n")
	says(t, 0, strings.Fields("check . --update"))
	delay := regexp.MustCompile(`"delay.job_seconds".*?"value": [0-9.]+`)
	if after := says(t, 0, strings.Fields("check . -o json")); delay.FindString(after) == delay.FindString(before) {
		t.Errorf("the replays leave %s", delay.FindString(after))
	}
}
