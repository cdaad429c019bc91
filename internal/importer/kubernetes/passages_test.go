package kubernetes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// racksOf returns the nodes n0, n1 and so on, with 8 GPUs each, in racks of some size.
func racksOf(racks, size int) string {
	var b strings.Builder
	for n := range racks * size {
		fmt.Fprintf(&b, "--- {apiVersion: v1, kind: Node, metadata: {labels: {example.com/rack: r%d}, name: n%d}, status: {allocatable: {cpu: 96, memory: 900Gi, "+
			"nvidia.com/gpu: 8}, conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T12:00:00Z'}]}}\n", n/size, n)
	}
	return b.String()
}

// nativeGang has a pod of 8 GPUs for each of some nodes, or a pending one for "". spec has further fields of its PodGroup.
func nativeGang(name, spec string, nodes ...string) string {
	all := fmt.Sprintf("--- {apiVersion: scheduling.k8s.io/v1beta1, kind: PodGroup, metadata: {name: %s, namespace: lab}, "+
		"spec: {schedulingPolicy: {gang: {minCount: %d}}, %s}}\n", name, len(nodes), spec)
	for i, node := range nodes {
		all += lonePod(fmt.Sprint(name, "-", i), node, "", "restartPolicy: Never, schedulingGroup: {podGroupName: "+name+"},")
	}
	return all
}

// volcanoGang is the same in the queue team.
func volcanoGang(name, spec string, priority int, nodes ...string) string {
	all := fmt.Sprintf("--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: PodGroup, metadata: {name: %s, namespace: lab, creationTimestamp: '2026-03-02T06:00:00Z'}, "+
		"spec: {queue: team, minMember: %d, minResources: {nvidia.com/gpu: %d}, %s}, status: {phase: Inqueue}}\n", name, len(nodes), 8*len(nodes), spec)
	for i, node := range nodes {
		all += lonePod(fmt.Sprint(name, "-", i), node, "annotations: {scheduling.k8s.io/group-name: "+name+"}",
			fmt.Sprintf("restartPolicy: Never, schedulerName: volcano, priority: %d,", priority))
	}
	return all
}

func notebook(node string) string {
	return strings.Replace(lonePod("nb-"+node, node, "", ""), "gpu: 8", "gpu: 1", 1)
}

type passageCase struct{ dump, want string }

func checkPassages(t *testing.T, cases map[string]passageCase) {
	for name, c := range cases {
		if got := answerTo(t, c.dump); !strings.Contains(got, c.want) {
			t.Errorf("%s: expected %q in %s", name, c.want, got)
		}
	}
}

const inOneRack = "schedulingConstraints: {topology: [{key: example.com/rack}]}"

func TestAWaitForARack(t *testing.T) {
	volcano := racksOf(2, 2) + strings.Replace(volcanoCluster(0, 99, "allocate"), "overcommit", "network-topology-aware", 1)
	for rack := range 2 {
		volcano += fmt.Sprintf("--- {apiVersion: topology.volcano.sh/v1alpha1, kind: HyperNode, metadata: {name: r%d}, spec: {tier: 3, tierName: rack, "+
			"members: [{type: Node, selector: {labelMatch: {matchLabels: {example.com/rack: r%[1]d}}}}]}}\n", rack)
	}
	const hard = "networkTopology: {mode: hard, highestTierAllowed: 3}"
	train, notebooks := volcanoGang("train", hard, 0, "", ""), notebook("n1")+notebook("n3")
	cordoned := strings.NewReplacer("n1},", "n1}, spec: {unschedulable: true},", "n3},", "n3}, spec: {unschedulable: true},")
	const pressure = " spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]},"
	underPressure := strings.NewReplacer("n1},", "n1},"+pressure, "n3},", "n3},"+pressure)

	checkPassages(t, map[string]passageCase{
		"a full disk closes a node": {underPressure.Replace(volcano) + train + notebooks, "it fits there only with n1 back in full service. With net"},
		"pods outside the scheduler are in the way": {volcano + train + notebooks,
			"(networkTopology.highestTierAllowed: 3), and the closest, r0, has room for 1. Without pod lab/nb-n1, it would start. With networkTopology.mode: soft"},
		"they take whole nodes":        {volcano + train + strings.ReplaceAll(notebooks, "gpu: 1", "gpu: 8"), "Without pod lab/nb-n1, it would start."},
		"cordoned nodes may come back": {cordoned.Replace(volcano) + train, "has room for 1. Even without other jobs, it fits there only with n1 back"},
		"another gang goes first":      {volcano + train + volcanoGang("urgent", hard, 9, "", "") + notebooks, "has room for 1. It also waits behind lab/urgent."},
		"a stuck gang keeps its rack": {volcano + volcanoGang("train", hard, 0, "n2", "") + notebook("n3"),
			"It must place 1 more pod in rack r1 (networkTopology.highestTierAllowed: 3), which has room for none. Without pod lab/nb-n3, it would start."},
		"a key becomes a level": {racksOf(2, 2) + nativeGang("train", inOneRack, "", "") + notebooks,
			"(schedulingConstraints.topology: example.com/rack), and the closest, r0, has room for 1. Without pod lab/nb-n1, it would start."},
		"no rack is large enough": {racksOf(2, 2) + nativeGang("train", inOneRack, "", "", "") + notebooks, "It can never start on these nodes"},
	})
}

func TestTheGroupsOfKubernetesExplainAWait(t *testing.T) {
	nodes, train := racksOf(1, 3), nativeGang("train", "", "", "")
	const child = "parentCompositePodGroupName: all"
	composite := nativeGang("a", child, "", "") + "--- {apiVersion: scheduling.k8s.io/v1beta1, kind: CompositePodGroup, metadata: {name: all, namespace: lab}, " +
		"spec: {schedulingPolicy: {gang: {minGroupCount: 2}}}}\n"

	checkPassages(t, map[string]passageCase{
		"no group":         {nodes + without(train, "kind: PodGroup") + nativeGang("old", "", "n0"), "Its pods name the PodGroup train, which the dump lacks"},
		"no such kind":     {nodes + without(train, "kind: PodGroup"), "Check that it exists"},
		"too few pods":     {nodes + without(train, "train-1"), "minCount of PodGroup train is 2 pods, but it has only 1."},
		"too few groups":   {nodes + composite, "minGroupCount of CompositePodGroup all is 2 groups, but it has only 1."},
		"no room for both": {nodes + composite + nativeGang("b", child, "", ""), "They need 4 pods, and the nodes have room for 3 pods."},
		"room for both":    {nodes + composite + nativeGang("b", child, ""), "The likely cause is the minGroupCount of CompositePodGroup all"},
	})
}

func TestAcceleratorsOfAnyNameGetNoAllClear(t *testing.T) {
	as := func(resource, dump string) string { return strings.ReplaceAll(dump, "nvidia.com/gpu", resource) }
	stuckGang := racksOf(1, 2) + nativeGang("train", "", "n0", "") + notebook("n1")
	atLimit := volcanoCluster(3, 12, "allocate") + volcanoGang("old", "", 0, "n0") + volcanoGang("new", "", 0, "")
	otherModel := as("nvidia.com/v100", strings.Replace(racksOf(1, 1), "n0", "v0", 1)+volcanoGang("other", "", 0, "v0"))

	checkPassages(t, map[string]passageCase{
		"a model":               {as("nvidia.com/a100", stuckGang), "It has held 8 GPUs"},
		"a TPU":                 {as("google.com/tpu", stuckGang), "It has held 8 google.com/tpu"},
		"an unknown device":     {as("example.com/chip", stuckGang), "Pods that ask for example.com/chip have had no node"},
		"its group has no pods": {as("example.com/chip", strings.ReplaceAll(without(atLimit, "new-0"), "Inqueue", "Pending")), "Job lab/new has waited"},
		"the limit of a model":  {as("nvidia.com/a100", atLimit), "With capability: 16 GPUs for Queue team, it would start"},
		"two models":            {as("nvidia.com/a100", atLimit) + otherModel, "capability is 12 nvidia.com/a100, 8 are in use, and the job needs 8. No change is tried"},
		"the limit of an NPU":   {as("huawei.com/Ascend910", atLimit), "capability is 12 huawei.com/Ascend910, 8 are in use"},
	})
	if models := Inspect(importedText(t, as("nvidia.com/a100", atLimit)).Scenario).Models; !slices.Equal(models, []Model{{"a100", 3, 24000}}) {
		t.Errorf("the models are %v", models)
	}
}

func TestStuckGangsAndIdleGroupsUnderVolcano(t *testing.T) {
	pending := strings.Replace(volcanoGang("new", "", 0, ""), "Inqueue", "Pending", 1)
	checkPassages(t, map[string]passageCase{
		"a stuck gang may not preempt": {volcanoCluster(2, 99, "allocate") + volcanoGang("train", "", 9, "n0", "") + volcanoGang("low", "", 0, "n1"),
			"has a lower priority, but is not preempted: Volcano's actions lack preempt."},
		"a PodGroup is left over": {volcanoCluster(2, 12, "enqueue, allocate") + without(volcanoGang("left", "", 0, ""), "kind: Pod,") + pending,
			"0 are in use, 8 are booked, and the job needs 8. PodGroup lab/left books 8 GPUs"},
	})
}

func TestAnImportKeepsTheNamesThatItPrints(t *testing.T) {
	dump := volcanoCluster(1, 99, "allocate") + kueueObjects + kueueJob{name: "train", nodes: []string{""}, phase: "Inqueue"}.objects("volcano") + notebook("n0")
	w := importedText(t, dump).File.Workload
	if w.Names["lab/train"] != "lab/job-train" || w.Names["train-0"] != "lab/job-train" || w.InDump["lab/nb-n0"] == "" {
		t.Errorf("names %v, in the dump %v", w.Names, w.InDump)
	}
}

func TestASavedImportKeepsItsPassages(t *testing.T) {
	im := importedText(t, racksOf(2, 2)+nativeGang("train", inOneRack, "", "")+notebook("n1")+notebook("n3"))
	if _, err := im.Save(t.TempDir()); err != nil {
		t.Fatal(err)
	}
	if got := im.File.Workload.InDump; !strings.Contains(got["lab/train"], "the closest, r0, has room for 1") {
		t.Error(got)
	}
}

func TestAnUnreadableTimeGetsANoticeAndNoAllClear(t *testing.T) {
	dump := volcanoCluster(1, 99, "allocate") + volcanoGang("old", "", 0, "n0")
	pending := strings.Replace(without(volcanoGang("new", "", 0, ""), "new-0"), "Inqueue", "Pending", 1)
	for name, dump := range map[string]string{
		"of the dump": strings.ReplaceAll(dump, "T12:00:00Z", " 12:00") + pending,
		"of the wait": dump + strings.ReplaceAll(pending, "T06:00:00Z", " 06:00"),
	} {
		notices := strings.Join(importedText(t, dump).File.NotModelled, " ")
		if got := answerTo(t, dump); strings.Contains(got, "No GPU job") || !strings.Contains(notices, "an unreadable time") {
			t.Errorf("%s: %s %s", name, got, notices)
		}
	}
}

// As for BenchmarkExplainWaits, the time of explain counts as a share of that of import.
func BenchmarkExplainRacks(b *testing.B) {
	for _, nodes := range []int{500, 5000} {
		objects := []string{racksOf(nodes/4, 4)}
		for n := range nodes {
			if n%4 > 0 {
				objects = append(objects, notebook(fmt.Sprint("n", n)))
			}
		}
		for i := range nodes / 5 {
			objects = append(objects, nativeGang(fmt.Sprint("train", i), inOneRack, "", ""))
		}
		benchmarkDump(b, nodes, strings.Join(objects, ""))
	}
}
