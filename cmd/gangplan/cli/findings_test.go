package cli

import (
	"encoding/json"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	library "github.com/gangplan/gangplan"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// findingCases has commands on the files of inFolderWithDoubts, with the codes that must stop or could reverse
// their answers.
var findingCases = []struct{ line, codes string }{
	{"run -f poor.yaml", "poor-match"},
	{"run -f starved.yaml", "verdict"},
	{"run -f unfit.yaml", "undone-work verdict"},
	{"run -f over.yaml", "overloaded"},
	{"run -f long.yaml", "late-work"},
	{"run -f clocks.yaml", "mixed-clocks"},
	{"run -f twelve.yaml", "chance"},
	{"run -f gangs.yaml", "untested-tie"},
	{"run -f unenforced.yaml", "ignored-quotas"},
	{"run -f profiles.yaml", "packing"},
	{"run -f rented.yaml", "quotas-exclude-pool"},
	{"run -f rushed.yaml", "log-exceeds-cluster"},
	{"run -f warm.yaml", "short-warm-start"},
	{"run -f sites.yaml", "several-clusters decisive-column unknown-gpu-types"},
	{"run -f misread.yaml", "nodes-as-gpus conflicting-durations"},
	{"run -f joined.yaml", "repeated-records assumed-unit"},
	{"run -f twice.yaml", "overlapping-files"},
	{"run -f strict.yaml", "groups-lose"},
	{"run -f elastic.yaml", "unspent-work"},
	{"run -f models.yaml", "guessed-models"},
	{"run -f constrained.yaml", "pool-ignores-roles pool-ignores-terms"},
	{"run -f blocks.yaml", "pool-ignores-blocks"},
	{"run -f guessed.yaml", "many-guessed-durations"},
	{"run -f imported.yaml", "synthetic-workload"},
	{"run -f pai.yaml", "no-gpu-requests"},
	{"run -f shares.yaml", "uncounted-accelerator"},
	{"run -f unix.yaml", "idle-for-years"},
	{"run -f enqueue.yaml", "no-pods-to-scale"},
	{"run -f lucky.yaml", "undecided"},
	{"sweep -f speeds.yaml --vary cluster.synthetic.gpuModel=a100,h100", "unequal-work"},
	{"sweep -f chain.yaml --set workload.feedback=true --set until=5h --vary scale.cluster=1,2,3", "unranked-settings"},
	{"advise -f lent.yaml", "discarded-work"},
	{"advise -f lent.yaml --set until=149d --set workload.trace=service.yaml", "unranked"},
	{"backtest tail.csv --nodes 2x8 --policy kueue", "poor-tail"},
	{"backtest -f capped.yaml", "peak-quotas"},
	{"size peaks.csv --nodes 2x8 --policy backfill --target p90<=1s --set scale.demand=2", "other-peaks"},
	{"plan peaks.csv --nodes 2x8 --target p90<=1s --set scale.demand=2", "other-peaks"},
	{"plan sites.csv --nodes 2x8", "several-clusters decisive-column unknown-gpu-types"},
	{"sweep -f poor.yaml --vary cluster.synthetic.hosts=2,3", "poor-match"},
	{"sweep -f over.yaml --vary cluster.synthetic.hosts=2,3", "overloaded"},
	{"sweep -f rivals.yaml --vary workload.jobs[0].priority=1,3", "queue-pays"},
	{"sweep over.csv --nodes 2x8 --vary nodes=2,6", "overloaded"},
	{"sweep calm.csv --nodes 2x8 --vary policy=backfill --vary policies[backfill].estimates=requested,actual", "no-time-limits"},
	{"sweep -f failing.yaml --vary failures.meanUptime=1h,90d", "lost-from-start"},
	{`size -f failing.yaml --target p95<=30m --set workload.jobs=[{"id":"p","count":2,"gpus":8,"duration":"20h"}]`, "project"},
	{`size -f calm.yaml --target p50<=30m --set workload.jobs=[{"id":"p","count":9,"gpus":8,"duration":"1h"}]`, "added-jobs-wait"},
	{"compare fast slow", "other-reference"},
	{"compare a100 h100", "equally-fast"},
	{"compare calm renamed", "changed-jobs"},
	{"compare fast fast", "same-path"},
	{"backtest oneuser.csv --nodes 2x8 --policy kueue", "doubtful-load no-contention short-log"},
	{"backtest poor.csv --nodes 2x8 --policy kueue", "poor-match unexplained-waits"},
	{"backtest rushed.csv --nodes 2x8 --policy kueue", "overstated-waits unstarted-jobs"},
	{"advise over.csv --nodes 2x8 --policy kueue", "overloaded short-log"},
	{"advise oneuser.csv --nodes 2x8 --policy kueue", "doubtful-load load-not-accepted"},
	{"advise teams.csv --nodes 2x8 --policy kueue --quotas a=8,b=24 --forbid borrowing", "untried"},
	{"advise teams.csv --nodes 4x8 --policy kueue --quotas a=8,b=24", "short-log"},
	{"advise -f unfit.yaml", "verdict"},
	{"advise -f spread.yaml --policy kueue --forbid packing", "change-risk"},
	{"size twelve.csv --nodes 8x8 --policy kueue --target p95<=30m", "too-short one-pool"},
	{"size oneuser.csv --nodes 2x8 --policy kueue --target p95<=30m", "doubtful-load"},
	{"size teams.csv --nodes 2x8 --policy kueue --target p95<=30m", "queues-pooled"},
	{"size -f poor.yaml --target p95<=30m", "poor-match unexplained-waits"},
	{"size -f failing.yaml --target p95<=30m --set replays=1", "random-failures failure-model"},
	{"size -f long.yaml --target p95<=30m --set infer=false --set workload.trace.window.to=90d --vary cluster.synthetic.hosts=2,3", "late-work"},
	{"size -f rising.yaml --target p50<=20h --headroom 0 --vary cluster.synthetic.hosts=1,2", "rising-load"},
	{"size -f over.yaml --target p95<=90h --vary cluster.synthetic.hosts=2,3", "only-overloaded"},
	{"size -f unfit.yaml --target p50<=30m --vary cluster.synthetic.hosts=2,3", "undone-work"},
	{"size -f unenforced.yaml --policy per-pod --target p95<=30m", "ignored-settings"},
	{"size -f gangs.yaml --policy per-pod --target p95<=9h", "partial-gang"},
	{"size -f gangs.yaml --policy per-pod --set timing=kubernetes --target p95<=9h", "deadlock"},
	{"size -f poor.yaml --set timing=kubernetes --target p95<=9h", "what-if"},
	{"size teams.csv --nodes 4x8 --policy kueue --quotas a=8,b=24 --target p95<=30m --vary cluster.synthetic.hosts=4,5", "waits-for-quota"},
	{"size -f mix.yaml --target p95<=30m", "other-hardware"},
	{"size -f mix.yaml --set rented[0].gpuModel=h100 --target p95<=30m", "unknown-speed"},
	{"size long.csv --nodes 10x8 --policy kueue --target p95<=30m --allow-overload", "other-start"},
	{"size -f late.yaml --target p95<=1m", "unexplained-waits"},
	{"size -f large.yaml --target utilisation>=0.3 --vary nodes=2,8", "only-unfit"},
	{"size -f quotas.yaml --policy kueue --target p95<=90h --headroom 100%", "quotas-must-grow"},
	{"size -f quotas.yaml --policy kueue --target p95<=30m", "quotas-must-grow waits-for-quota"},
	{"size -f calm.yaml --target p95<=30m --vary scale.load=1,9,2", "not-monotone"},
	{"plan -f mix.yaml", "other-hardware"},
	{"plan -f mix.yaml --set rented[0].gpuModel=h100", "unknown-speed"},
	{"plan -f over.yaml --set offers=[{\"name\":\"new\",\"gpus\":8,\"gpuModel\":\"h100\",\"nodeHour\":1}]", "unknown-speed"},
	{"plan -f edges.yaml --target max<=1m", "other-start"},
	{"plan -f late.yaml --target p95<=1m", "unconfirmed"},
	{"plan -f late.yaml --target p95<=65m --set scale.demand=1.001", "rests-on-correction"},
	{"plan -f cpus.yaml", "mixed-nodes"},
	{"plan -f quotas.yaml --policy kueue --forbid borrowing --set scale.quotas=fixed", "no-size"},
	{"plan -f mix.yaml --set window.from=90d --set window.to=91d", "unknown-outcomes"},
	{"plan -f starved.yaml", "verdict"},
	{"plan -f failing.yaml --growth 10% --set replays=1", "random-failures short-log growth"},
	{"plan -f rented.yaml", "no-price"},
	{"plan -f quotas.yaml --policy kueue --forbid borrowing", "untried"},
	{"plan -f poor.yaml", "doubtful-load"},
	{"plan -f poor.yaml --accept-load", "unexplained-waits poor-match"},
	{"plan held.csv --nodes 2x8 --accept-load", "room-in-record"},
	{"plan steady.csv --nodes 2x8 --target max<=1m", "unvalidated-changes"},
	{"plan twelve.csv --nodes 8x8 --policy kueue", "too-short"},
	{"plan oneuser.csv --nodes 2x8 --policy kueue", "doubtful-load"},
	{"plan teams.csv --nodes 2x8 --policy kueue", "unknown-limits"},
}

func inFolderWithDoubts(t *testing.T) {
	t.Chdir(t.TempDir())
	held, steady := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n", "submit_seconds,duration_seconds,gpus\n"
	for i := range 60 {
		held += fmt.Sprintf("%d,3000,8,5000\n", 10_000*i)
		steady += fmt.Sprintf("%d,25000,8\n", 10_000*i)
	}
	write(t, "held.csv", held)
	peaks := "submit_hours,duration_minutes,gpus\n"
	for day := range 20 {
		peaks += strings.Repeat(fmt.Sprintf("%d,50,8\n", 24*day+day*day%23), 4)
	}
	write(t, "peaks.csv", peaks)
	write(t, "steady.csv", steady)
	scenario := func(name, workload, rest string) {
		write(t, name+".yaml", "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 2, gpus: 8}}\n"+
			"workload: {"+workload+"}\n"+rest+"\n")
	}
	// Each log has a job every half hour, and then perhaps one that differs.
	for _, log := range []struct {
		name                 string
		jobs                 int
		columns, cells, last string
	}{
		{"calm", 100, "", "3000,4", ""},
		{"twelve", 12, "", "3000,8", ""},
		{"over", 80, "", "9000,8", ""},
		{"long", 80, "", "200000,1", ""},
		{"unfit", 80, "", "3000,4", "big,9000,600,64\n"},
		{"large", 80, "", "3000,4", "big,9000,6000,64\n"}, // too much work for an outlier
		{"clocks", 12, "", "3000,4", "unix,1700000000,600,1\n"},
		{"teams", 100, ",queue", "3000,8,a", "other,9000,600,1,b\n"},
		{"sites", 80, ",cluster,pool,gpu_type", "3000,4,east,a,h100", "far,9000,600,1,west,b,v100\n"},
		{"misread", 12, ",nodes,start_seconds,end_seconds", "3000,2,2,30000,90000", ""},
		{"poor", 240, ",recorded_wait_seconds", "3000,4,20000", ""},
		{"rushed", 80, ",recorded_wait_seconds", "9000,8,0", "big,140000,600,64,0\n"},
		{"oneuser", 80, ",recorded_wait_seconds,user", "3000,4,0,u", ""},
	} {
		rows := "id,submit_seconds,duration_seconds,gpus" + log.columns + "\n"
		for i := range log.jobs {
			rows += fmt.Sprintf("j%d,%d,%s\n", i, 1800*i, log.cells)
		}
		write(t, log.name+".csv", rows+log.last)
		scenario(log.name, "trace: "+log.name+".csv", "policies: [gang]")
	}
	write(t, "joined.csv", "job_id,num_gpu,submit_time,model_name,duration,interval\n"+strings.Repeat("1,8,0,m,600,0\n", 2))
	scenario("joined", "trace: joined.csv", "policies: [gang]")
	scenario("twice", "trace: {file: held.csv, more: [steady.csv]}", "policies: [gang]")
	// Of three jobs that come together the third waits an hour, and ten minutes longer in the record.
	late := "submit_minutes,duration_minutes,gpus,recorded_wait_minutes\n"
	for i := range 120 {
		late += fmt.Sprintf("%d,60,8,%d\n", 180*(i/3), []int{0, 0, 70}[i%3])
	}
	write(t, "late.csv", late)
	edges := "submit_minutes,duration_minutes,gpus\n" // the last jobs would still run when the first ones come again
	for i := range 100 {
		minutes := 10
		if i < 4 || i >= 96 {
			minutes = 900
		}
		edges += fmt.Sprintf("%d,%d,8\n", 120*i, minutes)
	}
	write(t, "edges.csv", edges)
	scenario("edges", "trace: edges.csv", "policies: [gang]")
	scenario("late", "trace: late.csv", "policies: [gang]")
	scenario("mix", "jobs: [{id: j, count: 20, submitEvery: 4h, gpus: 8, duration: 1h}]",
		"policies: [gang]\nprices: {nodeHour: {default: 12}}\nrented: [{name: cloud, max: 2, gpus: 8, nodeHour: 18}]")
	write(t, "cpus.yaml", "apiVersion: gangplan/v1\nkind: Scenario\npolicies: [gang]\n"+
		"cluster: {nodes: [{name: g, gpus: 8}, {name: c, gpus: 0, cpu: 500}]}\n"+
		"workload: {jobs: [{id: g, gpus: 8, duration: 1h}, {id: c, count: 2, pods: 1, gpusPerPod: 0, cpuPerPod: 400, duration: 1h}]}")
	scenario("twelve", "trace: twelve.csv", "policies: [gang, per-pod]\ninfer: false")
	scenario("failing", "trace: calm.csv", "policies: [gang]\nfailures: {meanUptime: 2d, meanRepair: 10m}")
	scenario("starved", "jobs: [{id: s, count: 250, submitEvery: 1h, gpus: 4, duration: 150m}, "+
		"{id: big, submit: 90m, gpus: 16, duration: 1h}]", "policies: [gang]")
	scenario("rising", "jobs: [{id: early, count: 250, submitEvery: 3h, gpus: 1, duration: 1h}, "+
		"{id: late, count: 125, submit: 750h, submitEvery: 2h, gpus: 8, duration: 5h}]", "policies: [gang]")
	const quotas = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n"
	scenario("quotas", "trace: teams.csv", quotas+"policies: [kueue, per-pod]")
	scenario("unenforced", "trace: teams.csv", quotas+"policies: [kueue, per-pod]\ninfer: false")
	scenario("capped", "trace: capped.csv", quotas+"policies: [kueue]\nfacts: [{code: peak-quotas}]")
	scenario("rented", "trace: teams.csv", quotas+"policies: [kueue]\nrented: [{name: cloud, max: 2, gpus: 8, nodeHour: 18}]")
	scenario("rivals", "jobs: [{id: x, queue: a, gpus: 16, duration: 1h}, {id: y, queue: b, priority: 2, gpus: 16, duration: 1h}]",
		"queues: [{name: a, cohort: c, quota: {gpu: 8}}, {name: b, cohort: c, quota: {gpu: 8}}]\npolicies: [kueue]")
	scenario("warm", "trace: {file: long.csv, window: {from: 5h}}, start: warm", "policies: [gang]")
	scenario("gangs", "jobs: [{id: g, count: 3, gpus: 16, duration: 1h}]", "policies: [gang, per-pod]")
	scenario("spread", "jobs: [{id: a, count: 40, submitEvery: 4h, gpus: 1, duration: 2h}, {id: b, count: 40, submitEvery: 4h, gpus: 1, duration: 2h}, "+
		"{id: whole, count: 40, submit: 1m, submitEvery: 4h, gpus: 8, duration: 1h}]", "policies: [kueue, gang-topology]")
	scenario("profiles", "jobs: [{id: a, count: 2, gpus: 1, duration: 2h}, {id: whole, submit: 1m, gpus: 8, duration: 1h}]",
		"policies: [gang, {name: gang, as: packed, profile: pack}]")
	scenario("renamed", "jobs: [{id: r, count: 100, submitEvery: 30m, gpus: 4, duration: 50m}]", "policies: [gang]")
	scenario("network", "jobs: [{id: t, count: 10, submitEvery: 3h, gpus: 16, duration: 2h, model: llama-3-8b}]",
		"policies: [gang-topology]\nfabric: h100-ndr")
	writeDoubtfulInputs(t, scenario)
	writeDoubtfulResults(t, scenario)
	either(t, words("run -f network.yaml --out fast")...)
	either(t, words("run -f network.yaml --set fabric=legacy-25g --out slow")...)
	either(t, words("run -f calm.yaml --out calm")...)
	either(t, words("run -f renamed.yaml --out renamed")...)
	for _, model := range []string{"a100", "h100"} {
		either(t, "run", "-f", "calm.yaml", "--set", "cluster.synthetic.gpuModel="+model, "--out", model)
	}
}

// writeDoubtfulInputs writes scenarios that get a note before they run.
func writeDoubtfulInputs(t *testing.T, scenario func(name, workload, rest string)) {
	const gang, pool = "policies: [gang]", "\nrented: [{name: cloud, max: 2, gpus: 8, nodeHour: 18}]"
	scenario("enqueue", "jobs: [{id: j, gpus: 32, duration: 1h}]", "policies: [volcano]"+pool)
	scenario("constrained", "jobs: [{id: near, gpus: 8, duration: 1h, podAffinity: [{level: host}]}, "+
		"{id: mpi, gpus: 4, duration: 1h, mpi: AtStartup, topology: {required: host}}]", "policies: [gang-topology]"+pool)
	scenario("unix", "trace: unix.csv", gang+"\nuntil: 1700009000s")
	write(t, "unix.csv", "submit_seconds,duration_seconds,gpus\n1700000000,600,8\n")
	scenario("guessed", "trace: guessed.csv", gang)
	write(t, "guessed.csv", "submit_seconds,duration_seconds,gpus,guessed\n0,600,8,true\n")
	scenario("pai", "trace: pai.csv", gang)
	write(t, "pai.csv", strings.Repeat("a", 24)+",worker,i,w,id,Terminated,100.0,700.0,m\n")
	scenario("shares", "jobs: [{id: j, gpusPerPod: 0, duration: 1h, resources: {volcano.sh/gpu-memory: 500}}]", gang)
	const head = "apiVersion: gangplan/v1\nkind: Scenario\n"
	write(t, "imported.yaml", head+"cluster: {imported: true, nodes: [{name: n, gpus: 8}]}\nworkload: {synthetic: {jobs: 20, mix: llm, load: 0.5}}\n"+gang)
	write(t, "blocks.yaml", head+"cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\nworkload: {trace: twelve.csv}\n"+
		"slurm: {topology: block}\npolicies: [slurm]"+pool)
}

// writeDoubtfulResults writes scenarios and logs whose runs get a note.
func writeDoubtfulResults(t *testing.T, scenario func(name, workload, rest string)) {
	scenario("elastic", "jobs: [{id: j, pods: 4, minPods: 1, gpusPerPod: 8, duration: 1h}]", "policies: [gang, per-pod]")
	scenario("strict", "jobs: [{id: first, gpus: 8, duration: 2h}, {id: big, submit: 1m, gpus: 16, duration: 5m}, "+
		"{id: small, count: 8, submit: 2m, gpus: 1, duration: 4h}]", "policies: [gang, {name: gang, as: strict, strategy: StrictFIFO}]")
	write(t, "split.csv", "submit_seconds,duration_seconds,pods,gpus_per_pod\n0,36000,2,4\n40000,36000,2,4\n")
	scenario("models", "trace: split.csv, models: llm, logged: {}", "policies: [gang, gang-topology]\nfabric: legacy-25g")
	scenario("speeds", "trace: twelve.csv", "policies: [gang]\nspeeds: {a100: 1, h100: 1.05}\nreference: {gpuModel: a100}")
	write(t, "service.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: endless}, "+
		"spec: {template: {spec: {containers: [{name: c, resources: {limits: {nvidia.com/gpu: 1}}}]}}}}")
	write(t, "chain.yaml", ofChainLog)
	write(t, "log.csv", chainLog)
	scenario("lent", "jobs: [{id: a, queue: a, count: 150, submitEvery: 1d, gpus: 8, duration: 10h}, "+
		"{id: borrows, queue: a, count: 150, submitEvery: 1d, gpus: 8, duration: 10h}, "+
		"{id: b, queue: b, count: 150, submit: 5m, submitEvery: 1d, gpus: 8, duration: 2h}]",
		"queues: [{name: a, cohort: c, quota: {gpu: 8}}, {name: b, cohort: c, quota: {gpu: 8}}]\npolicies: [kueue]")

	// Volcano draws among equal nodes, so only some replays leave two of them free for the large job.
	write(t, "lucky.yaml", scenarioHead+`cluster: {synthetic: {hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: s, count: 3, submitEvery: 2m, pods: 1, gpusPerPod: 2, cpuPerPod: 32, memoryPerPod: 256Gi, duration: 10h}
  - {id: large, gpus: 16, submit: 9m, duration: 1h}
policies: [volcano, gang]
replays: 5`)

	// In one log every fifteenth job waits without a reason. In the other, a queue runs one job at a time.
	const header = "submit_minutes,duration_minutes,gpus,recorded_wait_minutes,queue\n"
	tail, capped := header, header
	for i := range 300 {
		wait := 0
		if i%15 == 0 {
			wait = 25
		}
		tail += fmt.Sprintf("%d,50,8,%d,a\n", 60*i, wait)
		capped += fmt.Sprintf("%d,60,8,%s\n", 180*(i/3), []string{"0,a", "60,a", "0,b"}[i%3])
	}
	write(t, "tail.csv", tail)
	write(t, "capped.csv", capped)
}

func TestEveryFormatHasTheHeavyFindings(t *testing.T) {
	fulltest.Only(t, "it runs dozens of whole commands")
	inFolderWithDoubts(t)
	for _, c := range findingCases {
		t.Run(c.line, func(t *testing.T) {
			heavy, outputs := findingsAndOutputs(t, words(c.line))
			for code := range strings.FieldsSeq(c.codes) {
				if !heavy.Has(notice.Code(code)) {
					t.Errorf("JSON has no heavy finding %s: %q", code, heavy.Strings())
				}
			}
			for format, output := range outputs {
				for _, n := range heavy {
					// The plan of that case proposes no size, so its brief has nothing that the finding could reverse.
					isNeedless := n.Code == "room-in-record" && strings.Contains(format, "brief")
					if !statesNote(output, n) && !isNeedless {
						t.Errorf("%s lacks %s: %s", format, n.Code, n.Text)
					}
				}
			}
		})
	}
}

// findingsAndOutputs returns the heavy findings in a command's JSON, and the text of its other formats by name.
func findingsAndOutputs(t *testing.T, args []string) (notice.List, map[string]string) {
	t.Helper()
	command, stored := args[0], args[1:]
	if command != "compare" {
		stored = []string{t.TempDir()}
		args = append(args, "--out", stored[0])
	}
	as := func(format string) string { return either(t, append(args, "-o", format)...) }
	var result struct{ Findings notice.Findings }
	if err := json.Unmarshal([]byte(as("json")), &result); err != nil {
		t.Fatal(err)
	}
	outputs := map[string]string{"the brief's headline": headlineOf(as("brief")), "table": as("table")}
	if command != "plan" {
		outputs["Markdown"] = as("markdown")
	}
	// report takes a folder only once.
	if isRepeated := len(stored) == 2 && stored[0] == stored[1]; !isRepeated {
		outputs["the page"] = html.UnescapeString(pageOf(t, stored...))
	}
	if command == "run" {
		s, err := library.Load(args[2])
		if err != nil {
			t.Fatal(err)
		}
		d, err := library.Run(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		outputs["gangplan.Run"] = strings.Join(notice.List(d.Findings).Where(notice.Note.InHeadline).Strings(), "\n")
	}
	return notice.List(result.Findings).Where(notice.Note.InHeadline), outputs
}

var betweenWords = regexp.MustCompile(`[^a-z0-9]+`)

// statedOtherwise has the words with which a headline or a labelled line takes the place of a finding.
var statedOtherwise = map[notice.Code]string{
	notice.PoorMatch:        "poor; ",
	notice.Overloaded:       "cluster is overloaded",
	notice.UnexplainedWaits: "% unexplained",
	"unknown-limits":        "you have not given their limits",
	notice.QueuesPooled:     "you have not given their limits",
	"quotas-must-grow":      "With the new nodes, raise the quota of a to 16 GPUs",
	"waits-for-quota":       "jobs wait mostly for their team's quota, so you may need fewer nodes",
}

// statesNote looks for a note's fact or short text, however a format wraps and escapes it.
func statesNote(output string, n notice.Note) bool {
	letters := func(s string) string { return betweenWords.ReplaceAllString(strings.ToLower(s), "") }
	output = letters(output)
	if words, ok := statedOtherwise[n.Code]; ok && strings.Contains(output, letters(words)) {
		return true
	}
	wordings := []string{n.Text, metrics.InWords(n.Text), n.Brief(), n.ForPage()}
	return slices.ContainsFunc(wordings, func(words string) bool { return strings.Contains(output, letters(words)) })
}
