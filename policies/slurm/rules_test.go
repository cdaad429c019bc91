package slurm_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// outcome has what a case states of each job: its starts, and the reasons for which it waited.
type outcome struct {
	cfg     *sim.Config
	starts  map[string][]string
	nodes   map[string][]string
	reasons map[string][]string
}

func (o *outcome) Record(t sim.Transition) {
	if t.Kind == sim.Barrier {
		id := o.cfg.Job(int(t.Job)).ID
		o.starts[id] = append(o.starts[id], file.Duration(t.Time/int64(time.Second)*int64(time.Second)).String())
	}
	if t.Kind == sim.Bind {
		id := o.cfg.Job(int(t.Job)).ID
		o.nodes[id] = append(o.nodes[id], o.cfg.Cluster.Nodes[t.Place].Name)
	}
}

func simulate(t *testing.T, text string) *outcome {
	t.Helper()
	return simulateUnder(t, "slurm", text)
}

func simulateUnder(t *testing.T, policy, text string) *outcome {
	t.Helper()
	f, err := file.Parse("case.yaml", []byte("apiVersion: gangplan/v1\nkind: Scenario\npolicies: ["+policy+"]\n"+text))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	o := &outcome{s.Config, map[string][]string{}, map[string][]string{}, map[string][]string{}}
	e, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), o)
	if err != nil {
		t.Fatal(err)
	}
	for e.Step() {
		v, _ := e.Inspect()
		for j := range s.Config.NumJobs() {
			id, reason := s.Config.Job(j).ID, v.SchedulerReason(int32(j))
			if reason != "" && !slices.Contains(o.reasons[id], reason) {
				o.reasons[id] = append(o.reasons[id], reason)
			}
		}
	}
	return o
}

// hosts is a cluster of nodes n-0, n-1, ... with 8 GPUs each.
func hosts(n int) string {
	return fmt.Sprintf("cluster: {nodes: [{name: n, count: %d, gpus: 8}]}\n", n)
}

// racks is one of the nodes a-0 to a-3, b-0 to b-3, c-0 to c-3 and d-0 to d-3, in two rows.
const racks = `cluster:
  levels: [row, rack, host]
  nodes:
  - {name: a, count: 4, gpus: 8, path: [x, a]}
  - {name: b, count: 4, gpus: 8, path: [x, b]}
  - {name: c, count: 4, gpus: 8, path: [y, c]}
  - {name: d, count: 4, gpus: 8, path: [y, d]}
`

// twoTypes has the nodes a-0, h-0 and h-1.
const twoTypes = "cluster: {nodes: [{name: a-0, gpus: 8, gpuModel: a100}, {name: h, count: 2, gpus: 8, gpuModel: h100}]}\n"

// Each case covers a rule that no recording shows. want has one line for each job that matters:
// its id, and then its starts, some reason after "for" or its nodes after "on".
var ruleCases = []struct {
	name, cluster, slurm string
	jobs, want           []string
}{
	{"backfill waits for its interval, and a new job for batch_sched_delay", hosts(2), "{}",
		[]string{"a, gpus: 8", "wide, gpus: 16, submit: 1s", "short, gpus: 8, submit: 10s, requestedTime: 30m, duration: 5m"},
		[]string{"short 30s", "short for Priority", "wide 1h", "wide for Resources"}},
	{"a job beyond the window reserves nothing", hosts(2), "{scheduler: {bfWindow: 30m}}",
		[]string{"a, gpus: 8", "wide, gpus: 16", "long, gpus: 8, requestedTime: 2h, duration: 2h"},
		[]string{"long 0s", "wide 2h"}},
	{"a job beyond the depth is not tried", hosts(2), "{scheduler: {bfMaxJobTest: 1}}",
		[]string{"a, gpus: 8", "wide, gpus: 16", "short, gpus: 8, requestedTime: 5m, duration: 5m"},
		[]string{"short 2h"}},
	{"an array counts once against the depth", hosts(2), "{scheduler: {bfMaxJobTest: 2}}",
		[]string{"a, gpus: 8", "wide, gpus: 16, count: 5, arrayLimit: 5", "short, gpus: 8, requestedTime: 5m, duration: 5m"},
		[]string{"short 0s"}},
	{"the depth for each user", hosts(2), "{scheduler: {bfMaxJobUser: 1}}",
		[]string{"a, gpus: 8", "wide, gpus: 16, user: u", "own, gpus: 4, user: u, requestedTime: 5m, duration: 5m",
			"other, gpus: 4, user: v, requestedTime: 5m, duration: 5m"},
		[]string{"other 0s", "own 2h"}},
	// The first pass ends after the three limited jobs; the periodic one goes through the whole queue.
	{"the depth of the main scheduler", hosts(2),
		"{scheduler: {type: builtin, defaultQueueDepth: 2}, qos: [{name: one, grpJobs: 1}]}",
		[]string{"limited, count: 3, gpus: 1, qos: one, submit: 10s", "b, gpus: 1, submit: 10s"},
		[]string{"b 1m", "limited-1 1h10s", "limited-1 for QOSGrpJobsLimit"}},
	// At 1h old has 3600 for its age, and new 600 + 2000.
	{"age outweighs a QOS", hosts(1), "{priority: {weightAge: 7200, maxAge: 2h, weightQOS: 2000}, qos: [{name: high, priority: 1}]}",
		[]string{"a, gpus: 8", "old, gpus: 8", "new, gpus: 8, submit: 50m, qos: high"},
		[]string{"old 1h", "new 2h"}},
	{"age stops at maxAge", hosts(1), "{priority: {weightAge: 7200, maxAge: 10m, weightQOS: 2000}, qos: [{name: high, priority: 1}]}",
		[]string{"a, gpus: 8", "old, gpus: 8", "new, gpus: 8, submit: 50m, qos: high"},
		[]string{"new 1h", "old 2h"}},
	// u has 1,000,000 from before. v's hour is billed 3600 x 96 CPUs = 345,600.
	{"earlier usage counts", hosts(1), "{priority: {weightFairShare: 1000}, accounts: [{name: x, users: [{name: u, usage: 1000000}, v]}]}",
		[]string{"a, gpus: 8, user: v", "b, gpus: 8, user: u, submit: 1m", "c, gpus: 8, user: v, submit: 2m"},
		[]string{"c 1h", "b 2h"}},
	// With 100 for each GPU it is billed 2,880,000.
	{"billing weights", hosts(1), `{priority: {weightFairShare: 1000}, accounts: [{name: x, users: [{name: u, usage: 1000000}, v]}],
  partitions: [{name: p, billingWeights: {gpu: 100}}]}`,
		[]string{"a, gpus: 8, user: v", "b, gpus: 8, user: u, submit: 1m", "c, gpus: 8, user: v, submit: 2m"},
		[]string{"b 1h", "c 2h"}},
	// After six half-lives u has 15,625, and v 81,800.
	{"usage decays", hosts(1),
		"{priority: {weightFairShare: 1000, decayHalfLife: 10m}, accounts: [{name: x, users: [{name: u, usage: 1000000}, v]}]}",
		[]string{"a, gpus: 8, user: v", "c, gpus: 8, user: v, submit: 1m", "b, gpus: 8, user: u, submit: 2m"},
		[]string{"b 1h", "c 2h"}},
	{"a limit counts a shared node once", hosts(4), "{qos: [{name: normal, maxTRESPerUser: {node: 1}}]}",
		[]string{"a, count: 9, gpus: 1, user: u", "other, gpus: 8, user: v, submit: 1m"},
		[]string{"a-7 0s", "a-7 on n-0", "a-8 1h", "a-8 for QOSMaxNodePerUserLimit", "other 1m"}},
	// The first free node is n-0, once short has ended.
	{"a job goes to the nodes that its limit counts", hosts(4), "{accounts: [{name: x, grpTRES: {node: 2}}]}",
		[]string{"short, gpus: 8, duration: 1m", "a, gpus: 4, account: x", "b, gpus: 2, account: x, submit: 5m",
			"wide, pods: 2, gpusPerPod: 2, account: x, submit: 6m"},
		[]string{"a on n-1", "b 5m", "b on n-1", "wide 6m"}},
	{"exclusive jobs share no node", hosts(4), "{qos: [{name: normal, maxTRESPerUser: {node: 1}}]}",
		[]string{"a, count: 2, gpus: 1, user: u, slurm: {exclusive: true}"},
		[]string{"a-1 1h", "a-1 for QOSMaxNodePerUserLimit"}},
	{"limits that no job can meet", hosts(4),
		"{partitions: [{name: p, maxTime: 2h, maxNodes: 2}, {name: q, allowAccounts: [x]}], accounts: [{name: x, maxTRES: {gpu: 4}}]}",
		[]string{"long, gpus: 1, requestedTime: 3h", "wide, gpus: 24", "large, gpus: 8, account: x", "alien, gpus: 1, partition: q",
			"either, gpus: 24, partition: 'p,q', account: y", "fine, gpus: 4, partition: q, account: x"},
		[]string{"long", "long for PartitionTimeLimit", "wide", "wide for PartitionNodeLimit", "large for AssocMaxGRESPerJob",
			"alien for AccountNotAllowed", "either", "fine 0s"}},
	// workloads.Unlimited is 365d1s. wide could start only beyond the backfill window, so it reserves nothing.
	{"an unlimited job is planned for a year", hosts(1), "{}",
		[]string{"a, gpus: 4, requestedTime: 365d1s", "wide, gpus: 8, submit: 1m", "b, gpus: 4, submit: 2m, duration: 2d, requestedTime: 2d"},
		[]string{"b 2m"}},
	{"an unlimited job gets the time of its partition", hosts(1), "{partitions: [{name: p, maxTime: 3h, defaultTime: 10m}]}",
		[]string{"a, gpus: 4, requestedTime: 365d1s", "wide, gpus: 8, submit: 1m", "short, gpus: 2, submit: 2m, duration: 10m, requestedTime: 2h",
			"long, gpus: 2, submit: 2m, requestedTime: 3h"},
		[]string{"a 0s", "short 2m", "wide 1h", "long 2h"}},
	{"a limit for each account", hosts(4), "{qos: [{name: normal, maxTRESPerAccount: {gpu: 8}}]}",
		[]string{"a, gpus: 8, account: x, user: u", "b, gpus: 8, account: x, user: v", "c, gpus: 8, account: y, user: u"},
		[]string{"b 1h", "b for MaxGRESPerAccount", "c 0s"}},
	{"a grace time, and the delay of a requeue", hosts(1),
		"{preemption: {type: qos}, qos: [{name: normal, graceTime: 2m}, {name: high, preempt: [normal]}]}",
		[]string{"a, gpus: 8", "b, gpus: 8, qos: high, submit: 10m, duration: 1m"},
		[]string{"b 12m", "a 0s 14m1s", "a for BeginTime"}},
	{"an exempt time", hosts(1), "{preemption: {type: qos, exemptTime: 30m}, qos: [{name: normal}, {name: high, preempt: [normal]}]}",
		[]string{"a, gpus: 8", "b, gpus: 8, qos: high, submit: 10m"},
		[]string{"b 30m", "a 0s 1h30m"}},
	{"victims that are cancelled", hosts(2),
		"{preemption: {type: qos}, qos: [{name: normal}, {name: spot, preemptMode: cancel}, {name: high, preempt: [normal, spot]}]}",
		[]string{"a, gpus: 8, qos: spot", "b, gpus: 8, slurm: {requeue: false}", "c, gpus: 16, qos: high, submit: 10m"},
		[]string{"c 10m", "a 0s", "b 0s"}},
	{"a job waits for its reservation, and others avoid it", hosts(2), "{reservations: [{name: r, nodes: n-0, start: 30m, end: 3h}]}",
		[]string{"own, gpus: 8, slurm: {reservation: r}", "a, gpus: 8", "wide, gpus: 16"},
		[]string{"own 30m", "own for Reservation", "a on n-1", "wide 3h", "wide for ReqNodeNotAvail"}},
	{"light nodes go first", hosts(3), "{nodeWeights: [{nodes: 'n-[0-1]', weight: 5}]}",
		[]string{"a, gpus: 8"}, []string{"a on n-2"}},
	{"a partition grows with the cluster", hosts(2) + "scale: {cluster: 2}\n", "{partitions: [{name: p, nodes: n-0}, {name: q, nodes: n-1}]}",
		[]string{"a, gpus: 16, partition: q"}, []string{"a on n-1 n-1-x2"}},
	// Each block has one node left.
	{"a job no larger than a block waits for one", racks, "{topology: block}",
		[]string{"a, gpus: 24, count: 4", "b, gpus: 16"}, []string{"b 1h"}},
	{"segments may lie in different blocks", racks, "{topology: block}",
		[]string{"a, gpus: 24, count: 4", "b, gpus: 16, slurm: {segment: 1}", "c, gpus: 32, slurm: {segment: 2}"},
		[]string{"b 0s", "b on a-3 b-3", "c 1h"}},
	// Racks a and c are full, so each row has four nodes left.
	{"a larger job waits for one aggregated block", racks, "{topology: block, partitions: [{name: all}, {name: ac, nodes: 'a,c'}]}",
		[]string{"a, gpus: 32, count: 2, partition: ac", "b, gpus: 48"}, []string{"b 1h", "b on a-0 a-1 a-2 a-3 b-0 b-1"}},
	{"no job spans trees that no switch joins", racks, "{topology: {plugin: tree, within: row}}",
		[]string{"a, gpus: 72", "b, gpus: 64"}, []string{"a", "a for PartitionConfig", "b 0s"}},
	{"the wait for switches ends", racks, "{topology: tree}",
		[]string{"a, gpus: 24, count: 4", "b, gpus: 16, slurm: {switches: 1, switchesWait: 1h}"}, []string{"b 5m", "b on a-3 b-3"}},
	// The partition has two nodes in each of two racks.
	{"spare nodes do not enlarge a block", racks, "{topology: {plugin: block, blockSizes: [3, 6]}, partitions: [{name: p, nodes: 'a-[0-1],b-[0-1]'}]}",
		[]string{"a, gpus: 32"}, []string{"a 0s"}},
	// Ten nodes need three base blocks, but may use two rows, and so all four.
	{"a job counts blocks of the next smaller size", racks, "{topology: block, partitions: [{name: p, nodes: 'a-[0-2],b-[0-2],c-[0-2],d-[0-2]'}]}",
		[]string{"a, gpus: 80"}, []string{"a 0s"}},
	{"a segment may exceed a base block", racks, "{topology: block}",
		[]string{"a, gpus: 96, slurm: {segment: 6}"}, []string{"a on a-0 a-1 a-2 a-3 b-0 b-1 c-0 c-1 c-2 c-3 d-0 d-1"}},

	{"a job takes the first node", hosts(2), "{}", []string{"a, gpus: 4", "b, gpus: 6", "c, gpus: 2"}, []string{"c on n-0"}},
	{"or the fullest", hosts(2), "{scheduler: {nodeChoice: fullest}}", []string{"a, gpus: 4", "b, gpus: 6", "c, gpus: 2"}, []string{"c on n-1"}},

	{"a limit on a type holds back the jobs that name it", twoTypes, "{qos: [{name: normal, maxTRESPerUser: {gpuTypes: {h100: 8}}}]}",
		[]string{"a, gpus: 8, gpuModels: [h100]", "b, gpus: 8, gpuModels: [h100]", "c, gpus: 8, gpuModels: [a100]", "d, gpus: 8"},
		[]string{"b 1h", "b for QOSMaxGRESPerUser", "c 0s", "d 0s"}},
	{"and counts the jobs that got it", twoTypes, "{accounts: [{name: root, grpTRES: {gpuTypes: {h100: 8}}}]}",
		[]string{"a, gpus: 8, count: 2", "b, gpus: 8, gpuModels: [h100]"}, []string{"b 1h", "b for AssocGrpGRES"}},
	{"a QOS overrides a limit on a type", twoTypes,
		"{qos: [{name: big, maxTRES: {gpuTypes: {h100: 8}}}], accounts: [{name: root, maxTRES: {gpuTypes: {h100: 4}}}]}",
		[]string{"a, gpus: 8, qos: big, gpuModels: [h100]", "b, gpus: 8, gpuModels: [h100]"}, []string{"a 0s", "b", "b for AssocMaxGRESPerJob"}},
	// a and b count 480 minutes each. After 20 minutes a has 320 left. d alone needs 960.
	{"run minutes fall at each calculation", hosts(3), "{accounts: [{name: root, grpTRESRunMins: {gpu: 830}}]}",
		[]string{"a, gpus: 8", "b, gpus: 8", "c, gpus: 8, requestedTime: 5m, duration: 5m", "d, gpus: 8, requestedTime: 2h"},
		[]string{"b 20m", "b for AssocGrpGRESRunMinutes", "c 0s", "d"}},
	{"run minutes count with the usage factor", hosts(2), "{qos: [{name: normal, usageFactor: 0.5, maxTRESRunMinsPerUser: {gpu: 480}}]}",
		[]string{"a, gpus: 8", "b, gpus: 8"}, []string{"b 0s"}},

	// Both users then wait for all nodes, and the one who was billed less goes first.
	{"billing counts the type that a job got", twoTypes, "{priority: {weightFairShare: 1000}, partitions: [{name: p, billingWeights: {gpuTypes: {a100: 8, h100: 1}}}]}",
		[]string{"a, user: u, gpus: 8", "b, user: v, gpus: 16", "c, user: u, gpus: 24", "d, user: v, gpus: 24"}, []string{"d 1h", "c 2h"}},
	{"an unbilled partition adds no usage", hosts(3), "{priority: {weightFairShare: 1000}, partitions: [{name: p}, {name: free, unbilled: true}]}",
		[]string{"a, user: u, gpus: 8", "b, user: v, gpus: 16, partition: free", "c, user: u, gpus: 24", "d, user: v, gpus: 24"}, []string{"d 1h", "c 2h"}},
	{"a negative weight favours small jobs", hosts(1), "{priority: {weightQOS: 2000, weightTRES: {gpu: -1000}}, qos: [{name: normal, priority: 1}]}",
		[]string{"a, gpus: 8", "b, gpus: 8, submit: 1m", "c, gpus: 1, submit: 2m"}, []string{"c 1h", "b 2h"}},
	{"the exempt time of a partition's QOS comes first", hosts(1), "{preemption: {type: qos}, partitions: [{name: p, qos: own}], " +
		"qos: [{name: own, preemptExemptTime: 20m}, {name: normal, preemptExemptTime: 40m}, {name: high, preempt: [normal]}]}",
		[]string{"a, gpus: 8", "b, gpus: 8, qos: high, submit: 1m"}, []string{"b 20m"}},
}

func TestRules(t *testing.T) {
	for _, c := range ruleCases {
		t.Run(c.name, func(t *testing.T) {
			text := c.cluster + "slurm: " + c.slurm + "\nworkload:\n  jobs:\n"
			for _, job := range c.jobs {
				for _, field := range []string{"duration", "requestedTime"} {
					if !strings.Contains(job, field) {
						job += ", " + field + ": 1h"
					}
				}
				text += "  - {id: " + job + "}\n"
			}
			o := simulate(t, text)
			for _, line := range c.want {
				words := strings.Fields(line)
				id, want := words[0], words[1:]
				got := o.starts[id]
				switch {
				case len(want) > 0 && want[0] == "on":
					got, want = o.nodes[id], want[1:]
				case len(want) > 0 && want[0] == "for":
					if !slices.Contains(o.reasons[id], want[1]) {
						t.Errorf("%s waits for %v, want %s", id, o.reasons[id], want[1])
					}
					continue
				}
				if !slices.Equal(got, want) {
					t.Errorf("%s: got %v, want %v", id, got, want)
				}
			}
		})
	}
}

func TestQuotasLimitAQueueUnlessTheyAreLifted(t *testing.T) {
	const pair = "queues: [{name: a, quota: {gpu: 8}}]\nworkload: {jobs: [{id: x, queue: a, gpus: 8, duration: 1h}, {id: y, queue: a, gpus: 8, duration: 1h}]}"
	for limits, startTogether := range map[string]bool{"on": false, "off": true} {
		o := simulateUnder(t, `{name: slurm, quotaLimits: "`+limits+`"}`, hosts(2)+pair)
		if slices.Equal(o.starts["x"], o.starts["y"]) != startTogether {
			t.Errorf("with quotaLimits %s, the starts are %v", limits, o.starts)
		}
	}
}

func TestTheAdmitterSaysFromWhenAJobIsPastItsRequestedTime(t *testing.T) {
	f, err := file.Parse("case.yaml", []byte("apiVersion: gangplan/v1\nkind: Scenario\npolicies: [{name: slurm, defaultTime: 1h}]\n"+
		hosts(1)+"workload: {jobs: [{id: long, gpus: 8, duration: 3h}, {id: waiting, submit: 10m, gpus: 8, duration: 1h}]}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	policy := s.Policies[0].Declaration.New(s.Policies[0].Params)
	e, err := sim.New(s.Config, policy, nil)
	if err != nil {
		t.Fatal(err)
	}

	earliest := int64(sim.Never)
	for e.Step() {
		earliest = min(earliest, policy.Admitter.(interface{ ActsFrom() int64 }).ActsFrom())
	}
	if got := time.Duration(earliest).Truncate(time.Minute); got != time.Hour {
		t.Errorf("it acts from %v", got)
	}
}

func TestTrueRunTimesLetAJobWithoutALimitBackfill(t *testing.T) {
	const jobs = `workload: {jobs: [{id: first, gpus: 8, duration: 10h}, {id: large, submit: 1m, pods: 2, gpusPerPod: 8, duration: 1h},
  {id: short, submit: 2m, gpus: 8, duration: 9h}]}`
	for estimates, backfills := range map[string]bool{"requested": false, "actual": true} {
		o := simulateUnder(t, "{name: slurm, estimates: "+estimates+"}", hosts(2)+jobs)
		waitsForHours := strings.Contains(o.starts["short"][0], "h")
		if waitsForHours == backfills {
			t.Errorf("with %s times, the starts are %v", estimates, o.starts)
		}
	}
}
