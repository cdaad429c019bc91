package site

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file draws the sites of the round trip, and writes their logs.

const (
	nodesOfKind = 4 // in two racks
	gpusOfNode  = 4
	loggedDays  = 8
)

var trueTeams = []string{"research", "product"}

// A trueSite has a partition for each kind of node, and two teams that use all of them.
type trueSite struct {
	seed       uint64
	kinds      int
	cpusPerGPU int // each with 8 GiB

	hasCPUPartition bool
	hasQuotas       bool
	hasQuietTeam    bool
	hasSmallPods    bool // of one GPU
	hasModelQuotas  bool // its quotas are for each team and kind of node

	// hasAnyModelJobs lets the largest jobs take any model, and halves the nodes of the first kind, on which their pods do not fit.
	hasAnyModelJobs bool
}

// gpusOf returns the GPUs of a node of some kind.
func (s trueSite) gpusOf(kind int) int {
	if s.hasAnyModelJobs && kind == 0 {
		return gpusOfNode / 2
	}
	return gpusOfNode
}

func drawSite(seed uint64) trueSite {
	random := rand.New(rand.NewPCG(seed, 0))
	toss := func() bool { return random.IntN(2) == 0 }
	return trueSite{
		seed:            seed,
		kinds:           1 + random.IntN(3),
		cpusPerGPU:      4 << random.IntN(4),
		hasCPUPartition: toss(),
		hasQuotas:       toss(),
		hasQuietTeam:    toss(),
		hasSmallPods:    toss(),
	}
}

// drawSites returns the site of each seed. One with quotas and several kinds of node comes again, with quotas by team and model.
func drawSites(seeds int) (sites []trueSite) {
	for seed := range uint64(seeds) {
		s := drawSite(seed)
		sites = append(sites, s)
		if s.hasQuotas && s.kinds > 1 {
			s.hasModelQuotas = true
			sites = append(sites, s)
		}
	}
	return sites
}

// drawAnyModelSites returns those sites again that have several kinds of node, large pods and no quotas, with hasAnyModelJobs.
func drawAnyModelSites(seeds int) (sites []trueSite) {
	for _, s := range drawSites(seeds) {
		if s.kinds > 1 && !s.hasSmallPods && !s.hasQuotas {
			s.hasAnyModelJobs = true
			sites = append(sites, s)
		}
	}
	return sites
}

// quotaGPUs returns the value of each quota, which is half of the GPUs that it spans.
func (s trueSite) quotaGPUs() int {
	if s.hasModelQuotas {
		return nodesOfKind * gpusOfNode / 2
	}
	return s.kinds * nodesOfKind * gpusOfNode / 2
}

// queues returns the entries of that list in the site's scenario.
func (s trueSite) queues() (entries []string) {
	for _, team := range trueTeams {
		if !s.hasModelQuotas {
			entries = append(entries, fmt.Sprintf("{name: %s, quota: {gpu: %d}}", team, s.quotaGPUs()))
			continue
		}
		entries = append(entries, "{name: "+team+", unlimited: true}")
		for kind := range s.kinds {
			entries = append(entries, fmt.Sprintf("{name: %s/k%d, partOf: %[1]s, gpuModel: k%[2]d, quota: {gpu: %d}}", team, kind, s.quotaGPUs()))
		}
	}
	return entries
}

// gpuNodes returns the table that a user would give, which lacks the CPUs and the memory. Only nodes of several sizes
// have their GPU models.
func (s trueSite) gpuNodes() string {
	table := "name,gpus,rack,gpuModel\n"
	for kind := range s.kinds {
		model := ""
		if s.hasAnyModelJobs {
			model = fmt.Sprint("k", kind)
		}
		for node := range nodesOfKind {
			table += fmt.Sprintf("k%dn%d,%d,k%[1]dr%[4]d,%s\n", kind, node, s.gpusOf(kind), node/2, model)
		}
	}
	return table
}

// jobs returns the jobs with GPUs. Each team loads its half of the first kind to 80 %, and of the others to 50 %. A quiet one has a
// tenth of that.
func (s trueSite) jobs() string {
	const meanHours, meanGPUs = 3, 4
	sizes := []int{1, 1, 2, 4, 8, 8}
	random := rand.New(rand.NewPCG(s.seed, 1))

	var table strings.Builder
	table.WriteString("submit_seconds,duration_seconds,pods,gpus_per_pod,cpus_per_pod,memory_per_pod,gpu_models,tenant,queue\n")
	for kind := range s.kinds {
		for _, team := range trueTeams {
			load := []float64{0.8, 0.5, 0.5}[kind]
			if s.hasQuietTeam && team == "product" {
				load /= 10
			}
			meanGap := meanHours * meanGPUs / (load * nodesOfKind * float64(s.gpusOf(kind)) / 2)

			for hour := meanGap * random.ExpFloat64(); hour < 24*loggedDays; hour += meanGap * random.ExpFloat64() {
				gpus := sizes[random.IntN(len(sizes))]
				model, ofPod := fmt.Sprint("k", kind), min(gpus, s.gpusOf(kind))
				if s.hasAnyModelJobs && gpus > gpusOfNode {
					model, ofPod = "", gpusOfNode
				}
				if s.hasSmallPods {
					ofPod = 1
				}
				cpus := ofPod * s.cpusPerGPU
				bytes := 8 * topology.GiB * int64(cpus)
				seconds := 60 + 3600*meanHours*random.ExpFloat64()
				fmt.Fprintf(&table, "%.0f,%.0f,%d,%d,%d,%d,%s,%s,%[8]s\n", 3600*hour, seconds, gpus/ofPod, ofPod, cpus, bytes, model, team)
			}
		}
	}
	return table.String()
}

// scenario returns the GPU nodes and their jobs under some policies. No network slows a job.
func (s trueSite) scenario(t *testing.T, policies ...string) *scenario.Scenario {
	t.Helper()
	text := "apiVersion: gangplan/v1\nkind: Scenario\nworkload: {trace: jobs.csv}\npolicies: [" + strings.Join(policies, ",") + "]\n" +
		"timing: logged\nties: random\nwaitForPodsReady: {}\nnotice: {after: 1h, action: suspend}\nmodelFlavors: true\n"
	if s.hasQuotas {
		text += "resourceQuotas: true\nqueues: [" + strings.Join(s.queues(), ", ") + "]\n"
	}

	text += "cluster:\n  levels: [rack, host]\n  nodes:\n"
	cpus := gpusOfNode * s.cpusPerGPU
	for kind := range s.kinds {
		for node := range nodesOfKind {
			text += fmt.Sprintf("  - {name: k%dn%d, path: [k%[1]dr%[3]d], gpuModel: k%[1]d, gpus: %[4]d, cpu: %d, memory: %dGi}\n",
				kind, node, node/2, s.gpusOf(kind), cpus, 8*cpus)
		}
	}

	f, err := file.Parse("truth", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	resolved, err := scenario.ResolveFS(f, fstest.MapFS{"jobs.csv": {Data: []byte(s.jobs())}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return resolved
}

// A sacctRow has its times in ns.
type sacctRow struct {
	id                 int
	partition, account string
	submit, start, end int64
	gpus, cpus         int64
	hosts              []string
}

// log simulates the site under backfill. A CPU partition has a host for each of its jobs, which come in the period of the others.
func (s trueSite) log(t *testing.T) (rows []sacctRow) {
	t.Helper()
	truth := s.scenario(t, "backfill")
	outcomes, err := study.Run(t.Context(), truth.Config, study.Choices(truth), study.Options{Record: true})
	if err != nil {
		t.Fatal(err)
	}

	hosts := make([][]string, truth.Config.NumJobs())
	for _, x := range outcomes[0].Transitions {
		if x.Kind == sim.Bind {
			hosts[x.Job] = lists.AppendNew(hosts[x.Job], truth.Config.Cluster.Nodes[x.Place].Name)
		}
	}

	for i, ran := range outcomes[0].Result.Rows() {
		job := truth.Config.Job(i)
		if ran.State != sim.Finished {
			t.Fatalf("job %s has not finished: %+v", job.ID, outcomes[0].Result.Findings)
		}
		gpus := ran.GPUs / topology.Milli
		rows = append(rows, sacctRow{
			id: 1000 + 2*i, partition: cmp.Or(needs.NamedModel(&job), "any"), account: job.Tenant,
			submit: ran.Submit, start: ran.FirstStart, end: ran.Finish,
			gpus: gpus, cpus: gpus * int64(s.cpusPerGPU), hosts: hosts[i],
		})
		if s.hasCPUPartition {
			rows = append(rows, sacctRow{
				id: 1001 + 2*i, partition: "cpu", account: "chemistry",
				submit: ran.Submit, start: ran.Submit, end: ran.Finish,
				cpus: 96, hosts: []string{fmt.Sprint("c", i)},
			})
		}
	}
	return rows
}

func asSacct(rows []sacctRow) string {
	at := func(ns int64) string {
		return time.Date(2026, time.March, 2, 0, 0, 0, 0, time.UTC).Add(time.Duration(ns)).Format("2006-01-02T15:04:05")
	}

	var log strings.Builder
	log.WriteString("JobID|User|Account|Partition|State|Submit|Start|End|AllocTRES|NodeList\n")
	for _, r := range rows {
		tres := fmt.Sprintf("cpu=%d,mem=%dG,node=%d", r.cpus, 8*r.cpus, len(r.hosts))
		if r.gpus > 0 {
			tres += fmt.Sprint(",gres/gpu=", r.gpus)
		}
		fmt.Fprintf(&log, "%d|%s%d|%[2]s|%[4]s|COMPLETED|%s|%s|%s|%s|%s\n",
			r.id, r.account, r.id%7, r.partition, at(r.submit), at(r.start), at(r.end), tres, strings.Join(r.hosts, ","))
	}
	return log.String()
}
