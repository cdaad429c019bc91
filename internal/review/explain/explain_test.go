package explain

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

func TestReasonsAndHolders(t *testing.T) {
	const host = "cluster: {nodes: [{name: a, gpus: 8}]}\n"
	const twoHosts = "cluster: {nodes: [{name: n, count: 2, gpus: 8}]}\n"
	const preempting = host + "queues: [{name: q, preemption: {withinClusterQueue: LowerPriority}}]\n"
	const urgent = "{id: x, gpus: 8, duration: 10h}, {id: urgent, submit: 9h, gpus: 8, duration: 1h, priority: 10}"
	const cohort = "queues: [{name: p, cohort: c, quota: {gpu: 8}}, {name: q, cohort: c, quota: {gpu: 8}}]\n"
	const booking = "{id: a, count: 2, queue: p, gpus: 1, duration: 10h}, {id: c, queue: p, submit: 1m, gpus: 8, duration: 1h}, " +
		"{id: x, queue: q, submit: 2m, gpus: 8, duration: 1h}"
	const preempted = "preempted by urgent, 72 GPU-hours lost"
	for _, c := range []struct{ name, policy, settings, jobs, want string }{
		{"Kueue preempts", "gang", preempting, urgent, "9h00m00s " + preempted},
		{"Kueue preempts with topology", "gang-topology", preempting, urgent, preempted},
		{"kube-scheduler preempts", "per-pod", host, urgent, "1 pod " + preempted},
		{"a PodGroup preempts", "native-gang", host, urgent, preempted},
		{"Volcano preempts", "{name: volcano, actions: 'allocate, preempt'}", host,
			"{id: x, pods: 2, minPods: 1, gpusPerPod: 4, duration: 10h}, {id: urgent, submit: 9h, gpus: 4, duration: 1h, priority: 10}",
			"1 pod preempted by urgent"},
		{"YuniKorn preempts", "yunikorn", twoHosts + "queues: [{name: p, cohort: c, quota: {gpu: 8}}, " +
			"{name: q, cohort: c, quota: {gpu: 8}, preemption: {reclaimWithinCohort: Any}}]\n",
			"{id: x, queue: p, gpus: 16, duration: 10h}, {id: urgent, queue: q, submit: 9h, gpus: 8, duration: 1h}",
			"1 pod preempted by urgent, 144 GPU-hours lost"},
		{"a checkpoint limits the loss", "gang", twoHosts + "events: [{at: 90m, do: down, job: x, pod: 0}]\n",
			"{id: x, gpus: 8, duration: 10h, checkpoint: {interval: 1h}}", ", 4 GPU-hours lost"},
		{"a stall", "gang-topology", "cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}\n" +
			"fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 16}}}\n",
			"{id: a, gpus: 16, duration: 10m}, {id: b, gpus: 24, duration: 10m}, {id: x, submit: 1m, gpus: 24, duration: 4h, model: {communication: 0.4}}",
			"8h48m running; stalled 4h48m (115 GPU-hours) by its placement"},
		{"contention", "gang-topology", "cluster: {nodes: [{name: l, count: 2, gpus: 8, rack: l}, {name: r, count: 2, gpus: 8, rack: r}]}\n" +
			"fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 16}}}\n",
			"{id: a, duration: 4h, model: {communication: 0.4}, podSets: [{name: l, gpusPerPod: 8, node: l-0}, {name: r, gpusPerPod: 8, node: r-0}]}, " +
				"{id: x, gpus: 16, duration: 4h, model: {communication: 0.4}}", "GPU-hours) by contention with other jobs"},
		{"quota for pods without nodes", "gang", twoHosts,
			"{id: a, gpus: 1, duration: 10h}, {id: b, gpus: 1, duration: 10h}, {id: c, submit: 1m, gpus: 8, duration: 1h}, {id: x, submit: 2m, gpus: 7, duration: 1h}",
			"it waits because the GPUs are in use or booked; the jobs in its way are c (8 GPUs, booked for pods that fit on no node)"},
		{"a cohort with the whole cluster", "gang", twoHosts + cohort, booking, "for lack of quota. That wait for quota was a wait for GPUs"},
		{"a stretch in that cohort", "gang", twoHosts + cohort, booking, "it waits because the GPUs are in use or booked"},
		{"all GPUs but little CPU", "gang", host + "queues: [{name: p, quota: {gpu: 8, cpu: 12}}]\n",
			"{id: a, gpus: 1, duration: 1h}, {id: x, gpus: 1, duration: 1h}", "for lack of quota. It was"},
		{"a brief outage", "native-gang", twoHosts + "events: [{at: 5h, do: down, node: n-1}, {at: 5h20s, do: up, node: n-1}]\n",
			"{id: a, gpus: 8, duration: 10h, node: n-0}, {id: x, gpus: 16, duration: 1h}", "the job in its way is a (8 GPUs); 8 GPUs down or cordoned for 20s"},
		{"a brief holding", "per-pod", twoHosts,
			"{id: a, gpus: 8, duration: 599m}, {id: b, gpus: 8, duration: 10h}, {id: x, submit: 1, gpus: 16, duration: 1h}", "it holds 8 of its 16 GPUs for 1m;"},
		{"a holding that grows", "per-pod", host,
			"{id: a, gpus: 6, duration: 9h}, {id: b, gpus: 1, duration: 10h}, {id: x, pods: 8, gpusPerPod: 1, duration: 1h}",
			"it holds up to 7 of its 8 GPUs for 10h (16 GPU-hours)"},
		{"a full cluster", "gang", host, "{id: a, gpus: 8, duration: 1h}, {id: x, submit: 1m, gpus: 1, duration: 1h}",
			"59m it waits because too few GPUs are free; the job in its way is a (8 GPUs) 1h00m00s admitted"},
		{"another GPU model is no holder", "gang", "cluster: {nodes: [{name: a, gpus: 8, gpuModel: A}, {name: b, gpus: 8, gpuModel: B}]}\n",
			"{id: a, gpus: 8, gpuModels: [A], duration: 1h}, {id: b, gpus: 8, gpuModels: [B], duration: 2h}, {id: x, gpus: 1, gpuModels: [A], duration: 1h}",
			"the job in its way is a (8 GPUs) 1h00m00s"},
		{"another queue is no holder", "gang", host + "queues: [{name: p, quota: {gpu: 2}}, {name: q, quota: {gpu: 6}}]\n",
			"{id: a, queue: p, gpus: 2, duration: 1h}, {id: b, queue: q, gpus: 2, duration: 1h}, {id: x, queue: p, gpus: 1, duration: 1h}",
			"1h it waits because its queue lacks quota; the job in its way is a (2 GPUs). ClusterQueue p"},
		{"the limit and a tried remedy", "gang", host + "queues: [{name: p, quota: {gpu: 2}}]\n", "{id: a, gpus: 2, duration: 1h}, {id: x, gpus: 1, duration: 1h}",
			"ClusterQueue p is at its limit: nominalQuota is 2 GPUs, 2 are in use, and the job needs 1. The nodes have room. " +
				"With nominalQuota: 3 GPUs for ClusterQueue p, it would start and evict nothing. 1h00m00s"},
		{"no remedy from a moment with another quota", "gang", host + "queues: [{name: p, quota: {gpu: 8}}]\nevents: [{at: 1m, do: setQuota, queue: p, quota: {gpu: 2}}]\n",
			"{id: a, gpus: 2, duration: 1h}, {id: x, submit: 2m, gpus: 1, duration: 1h}", "the job needs 1. The nodes have room. 1h00m00s"},
		{"a borrower is a holder", "gang", host + "queues: [{name: p, cohort: c, quota: {gpu: 2}}, {name: q, cohort: c, quota: {gpu: 2}}]\n",
			"{id: b, queue: q, gpus: 4, duration: 1h}, {id: x, submit: 1m, queue: p, gpus: 1, duration: 1h}",
			"59m it waits because its queue lacks quota; the job in its way is b (4 GPUs)"},
		{"the head of the queue", "{name: gang, strategy: StrictFIFO}", host,
			"{id: a, gpus: 4, duration: 1h}, {id: b, gpus: 8, duration: 1h}, {id: x, gpus: 1, duration: 1h}",
			"1h it waits because other jobs go first; it is behind b; the job in its way is a (4 GPUs)"},
		{"a reservation", "backfill", host,
			"{id: a, gpus: 4, duration: 1h}, {id: b, gpus: 8, duration: 1h}, {id: x, submit: 1m, gpus: 1, duration: 5h}", "behind b;"},
		{"blockAdmission", "gang", host + "waitForPodsReady: {blockAdmission: true, timeout: 1h}\n",
			"{id: a, gpus: 1, startup: 10m, duration: 1h}, {id: x, gpus: 1, duration: 1h}", "10m it waits because other pods must be ready first; it is behind a"},
		{"the backoff doubles", "gang", host + "waitForPodsReady: {timeout: 5m}\nuntil: 15m\n", "{id: x, gpus: 1, startup: 10m, duration: 1h}",
			"0h11m00s evicted because not all pods were ready in time; backoff 2m 0h11m00s 2m it waits because it may not return"},
		{"placeholders", "yunikorn", host, "{id: a, gpus: 1, duration: 5m}, {id: x, submit: 1m, pods: 8, gpusPerPod: 1, duration: 1h}",
			"it holds 7 of its 8 GPUs; the job in its way is a (1 GPU)"},
		{"a deadlock ends the run", "per-pod", host + "podCreation: interleaved\n",
			"{id: a, pods: 8, gpusPerPod: 1, duration: 1h}, {id: x, pods: 8, gpusPerPod: 1, duration: 1h}",
			"it holds 4 of its 8 GPUs; the job in its way is a (4 GPUs, idle) 0h00m00s the run ends"},
		{"too large", "gang", host, "{id: a, gpus: 1, duration: 1h}, {id: x, gpus: 16, duration: 1h}", "waited 1h, all of it because it could not run"},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := "apiVersion: gangplan/v1\nkind: Scenario\n" + c.settings + "policies: [" + c.policy + "]\nworkload: {jobs: [" + c.jobs + "]}"
			s := must(scenario.Resolve(must(file.Parse("s.yaml", []byte(text))), ""))
			r := must((&Question{ID: "x", Policy: &s.Policies[0]}).Answer("", s.Config, func(w study.Watcher) (*sim.Result, error) {
				return must(study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Watcher: w}))[0].Result, nil
			}))
			var b strings.Builder
			err := (&Document{Runs: []*Run{r}}).Write(&b, "text")
			if err != nil || !strings.Contains(strings.Join(strings.Fields(b.String()), " "), c.want) {
				t.Errorf("want %q in\n%s%v", c.want, &b, err)
			}
		})
	}
}
