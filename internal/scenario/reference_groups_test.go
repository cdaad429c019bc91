package scenario

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A fieldGroup is a section of the reference with some top-level fields of a scenario, and with the types below them.
type fieldGroup struct {
	title, fields, introduction string
	example                     string // TestExamplesAreValid loads it, after wholeScenario has completed it
}

var fieldGroups = []fieldGroup{
	{"The file", "apiVersion kind name encoding infer facts assumed notModelled",
		"Every scenario begins with `apiVersion` and `kind`. The other fields here say what gangplan may guess, and what it has guessed.",
		"name: lab\ninfer: false\n"},
	{"Nodes", "cluster scale speeds reference rented",
		"`cluster` lists the nodes that you own, and `rented` the nodes that you can rent. `scale` makes the cluster or its load larger or smaller.",
		"cluster:\n  nodes:\n  - {name: a, count: 4, gpus: 8, gpuModel: h100, rack: r0}\n  - {name: b, count: 4, gpus: 8, gpuModel: h100, rack: r1}\nscale: {cluster: 1.5}\n"},
	{"The network", "fabric",
		"`fabric` describes the [network between the GPUs](../concepts/fabric.md).",
		"fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}\n"},
	{"Jobs", "workload priorityClasses podDisruptionBudgets",
		"`workload` takes the jobs from a log (`trace`), from a list (`jobs`) or from a made-up mix (`synthetic`).",
		"workload:\n  jobs:\n  - {id: notebook, count: 2, gpus: 1, duration: 4h}\n  - {id: train, submit: 1m, pods: 8, gpusPerPod: 8, duration: 1h}\n"},
	{"Queues and quotas", "queues cohorts flavors localQueues resourceQuotas modelFlavors modelQuotas userLimits admissionFairSharing resources manifests",
		"These fields mirror the objects of [Kueue](../concepts/kueue.md). The other schedulers derive their own queues from them.",
		"queues:\n- {name: research, cohort: lab, quota: {gpu: 64}}\n- {name: product, cohort: lab, quota: {gpu: 64}, preemption: {reclaimWithinCohort: Any}}\n" +
			"workload: {jobs: [{id: train, queue: research, gpus: 16, duration: 2h}]}\n"},
	{"Schedulers", "policies today assumedPolicy steps packing kueue ties topologyMode waitForPodsReady",
		"`policies` lists the schedulers to compare, each with its [parameters](policies.md).",
		"policies: [gang, {name: gang, strategy: StrictFIFO, as: strict}]\nwaitForPodsReady: {timeout: 10m}\n"},
	{"The rules of a Slurm site", "slurm",
		"A [dump of Slurm](../guides/slurm.md) fills in this field from slurm.conf and the accounting database.",
		"policies: [slurm]\nslurm:\n  partitions: [{name: gpu, maxTime: 2d}]\n  scheduler: {type: backfill, bfWindow: 7d}\n"},
	{"The control plane", "timing podCreation notice",
		"These fields say [how long Kubernetes takes to act](../concepts/control-plane.md), and when an admin separates blocked gangs.",
		"timing: kubernetes\nnotice: {after: 1h, action: suspend}\n"},
	{"Failures and events", "events asToday failures spares startDate",
		"`events` changes the cluster at stated times, and `failures` [takes nodes down](../guides/failures.md) at random or as a log has recorded.",
		"failures: {meanUptime: 240d, meanRepair: 2d}\nspares: {count: 1, per: rack}\n"},
	{"Short forms of what-ifs", "outage mtbf mttr checkpoint maxTime restartTime borrowing preemption",
		"Each of these fields asks a [what-if](../guides/what-if.md). You usually give them with `--set` or `--vary`.",
		"maxTime: 24h\nrestartTime: 5m\n"},
	{"Prices and purchases", "prices offers record correction",
		"`prices` turns GPU-hours into money. `offers` and `record` are for [purchases](../concepts/purchase.md).",
		"prices: {currency: USD, gpuHour: {default: 2.5}}\n"},
	{"Runs and their measurement", "until window sample starvation seed replays seen",
		"These fields say how long and how often gangplan simulates, and [which part of a run it measures](../concepts/measurement.md#the-measurement-window).",
		"until: 7d\nreplays: 5\n"},
}

// wholeScenario adds the required fields that an example lacks, so that a reader can run it as it stands.
func wholeScenario(example string) string {
	text := "apiVersion: gangplan/v1\nkind: Scenario\n"
	if !strings.HasPrefix(example, "cluster:") {
		text += "cluster: {synthetic: {racks: 4, hosts: 4, gpus: 8}}\n"
	}
	if !strings.Contains("\n"+example, "\nworkload:") {
		text += "workload: {jobs: [{id: train, gpus: 16, duration: 2h}]}\n"
	}
	return text + example
}

// groupedMarkdown returns the contents, and then each group with its example, its fields and the types that no earlier group has.
func (c comments) groupedMarkdown() string {
	root := reflect.TypeFor[file.File]()
	var contents, sections strings.Builder
	contents.WriteString("\n|Section|Top-level fields|\n|---|---|\n")
	described := []reflect.Type{root}
	for _, group := range fieldGroups {
		names := strings.Fields(group.fields)
		anchor := strings.ToLower(strings.ReplaceAll(group.title, " ", "-"))
		fmt.Fprintf(&contents, "|[%s](#%s)|`%s`|\n", group.title, anchor, strings.Join(names, "`, `"))
		fmt.Fprintf(&sections, "\n## %s\n\n%s\n\n```yaml\n%s```\n%s", group.title, group.introduction, wholeScenario(group.example), fieldsHeader)

		earlier := len(described)
		for _, f := range file.SchemaOf(root).Fields {
			if slices.Contains(names, f.Name) {
				sections.WriteString(c.row(root, &f))
				described = structsUnder(f.Type, described)
			}
		}
		sections.WriteString(c.markdown(root, described[earlier:]))
	}
	return contents.String() + sections.String()
}

func TestEveryTopLevelFieldIsInOneGroupOfTheReference(t *testing.T) {
	var got, want []string
	for _, group := range fieldGroups {
		got = append(got, strings.Fields(group.fields)...)
	}
	for _, f := range file.SchemaOf(reflect.TypeFor[file.File]()).Fields {
		want = append(want, f.Name)
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("fieldGroups has the fields\n%v\nwant\n%v", got, want)
	}
}
