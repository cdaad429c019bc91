package scenario

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

const twoQueues = "queues: [{name: a, quota: {gpu: 8}}, {name: b.c, quota: {gpu: 8}}]\n" +
	"workload: {jobs: [{id: j, queue: a, gpus: 1, duration: 1m}]}\n"

// withPolicy parses a scenario with one policy, and applies overrides of its parameters.
func withPolicy(policy string, sets ...string) (*file.File, error) {
	f, err := file.Parse("s.yaml", []byte(withHeader(twoQueues+"policies:\n- "+policy)))
	if err != nil {
		return nil, err
	}
	var list []file.Override
	for _, set := range sets {
		path, value, _ := strings.Cut(set, "=")
		o, err := file.Set("--set", "policies[0]."+path, value)
		if err != nil {
			return nil, err
		}
		list = append(list, o)
	}
	return f.With(list...)
}

// parameters returns what a manifest records of the first policy.
func parameters(t *testing.T, f *file.File, err error) map[string]string {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s.Policies[0].Declaration.Complete(s.Policies[0].Params)
}

// Each policy, after its overrides, equals the one in text, also when it is written and read again.
func TestPackedFormsAgree(t *testing.T) {
	const (
		tree     = "{name: yunikorn, queues: 'root, root.lab(max.gpu=8), root.lab.a(priority.offset=1)'}"
		defaults = "priority, gang(enablePreemptable=false), conformance; overcommit, drf(enablePreemptable=false), predicates, proportion, nodeorder"
		onDemand = ", network-topology-aware(onlyIfRequested=true)"
	)
	for _, c := range []struct{ policy, sets, want string }{
		{"{name: volcano, actions: [enqueue, allocate]}", "", "actions: 'enqueue,allocate'"},
		{"{name: volcano, queues: [{name: a, weight: 2, guarantee: {resource: {nvidia.com/gpu: 4}}}, b.c]}", "",
			"queues: a(weight=2 guarantee.gpu=4) b.c"},
		{"{name: volcano, queues: {a: {spec: {weight: 2}}, b.c: }}", "", "queues: a(weight=2) b.c"},
		{"{name: volcano, tiers: [[gang], {plugins: [{name: binpack, arguments: {binpack.resources.nvidia.com/gpu: 5}}]}]}", "",
			"tiers: gang;binpack(binpack.resources.nvidia.com/gpu=5)"},
		{"{name: yunikorn, queues: [{name: lab, parent: true, resources: {max: {vcore: 8}}, queues: [{name: a, properties: {preemption.delay: 1w}}]}]}", "",
			"queues: root.lab(max.cpu=8) root.lab.a(preemption.delay=1w)"},
		{"{name: yunikorn, queues: [root.x, root.y, root.x.a]}", "", "queues: root.x root.y root.x.a"},
		{"{name: gang, profile: custom, shape: {100: 5, 0: 0, 80: 10}}", "", "profile: custom, shape: '0=0, 80=10, 100=5'"},

		{"gang", "gates.PartialAdmission=false", "gates: PartialAdmission=false"},
		{"yunikorn", "weights[nvidia.com/gpu]=3 weights.cpu=null", "weights: 'memory=1,gpu=3'"},
		{"volcano", "actions[backfill]=reclaim", "actions: enqueue allocate reclaim"},
		{"volcano", "queues[b.c].weight=3", "queues: b.c(weight=3 fromQuota=true)"},
		{"volcano", "tiers[nodeorder].arguments.leastrequested.weight=0",
			"tiers: '" + defaults + "(leastrequested.weight=0) binpack" + onDemand + "'"},
		{"volcano", "tiers[binpack]=null tiers[1].plugins[binpack]={} tiers[binpack].binpack.weight=2",
			"tiers: '" + defaults + onDemand + " binpack(binpack.weight=2)'"},
		{"{name: volcano, tiers: 'gang; drf'}", "tiers[0]=[priority] tiers[1].plugins[0]=gang", "tiers: priority;gang"},
		{"{name: volcano, tiers: binpack(binpack.resources.nvidia.com/gpu=5)}", "tiers[binpack].binpack.resources=nvidia.com/gpu",
			"tiers: binpack(binpack.resources=nvidia.com/gpu binpack.resources.nvidia.com/gpu=5)"},
		{"{name: volcano, queues: 'a(weight=1 capability.gpu=4 deserved.gpu=2), b.c'}", "queues.a.weight=5 queues[0].capability=null queues[b.c]=null",
			"queues: a(weight=5 deserved.gpu=2)"},
		{tree, "queues[root.lab].resources.max[nvidia.com/gpu]=4 queues[a].properties=null", "queues: root root.lab(max.gpu=4) root.lab.a"},
		{tree, "queues.root.lab.max.gpu=4 queues[root].queues[lab].queues[a].priority.offset=2",
			"queues: root root.lab(max.gpu=4) root.lab.a(priority.offset=2)"},
		{tree, "queues[lab]=null", "queues: root"},
		{"yunikorn", "queues[root.a].max.gpu=4", "queues: root.a(fromQuota=true max.gpu=4)"},
	} {
		t.Run(c.policy+c.sets, func(t *testing.T) {
			f, err := withPolicy(c.policy, strings.Fields(c.sets)...)
			got := parameters(t, f, err)
			asText, err := withPolicy("{name: " + f.Policies[0].Name + ", " + c.want + "}")
			if want := parameters(t, asText, err); !maps.Equal(got, want) {
				t.Errorf("%v, expected %v", got, want)
			}
			for _, write := range []func() ([]byte, error){asText.Text, f.Source} {
				written, err := write()
				if err != nil {
					t.Fatal(err)
				}
				again, err := file.Parse("again.yaml", written)
				if read := parameters(t, again, err); !maps.Equal(got, read) {
					t.Errorf("%v, but %v after reading\n%s", got, read, written)
				}
			}
		})
	}
}

func TestPackedErrors(t *testing.T) {
	const weights = "name: volcano\n  queues:\n  - {name: a, weight: 1}\n  - name: b.c\n    weight: 0"
	for _, c := range []struct{ policy, set, want string }{
		{weights, "", `:13: policies[0].queues: weight of "b.c" is "0": expected a number from 1`},
		{weights, "queues[a].weight=2", `:13: policies[0].queues: weight of "b.c" is "0"`},
		{weights, "queues[a].wieght=2", `--set: policies[0].queues: "a" has no setting "wieght"`},
		{"{name: volcano, queues: [a b]}", "", `"a b": expected a name without spaces`},
		{"{name: volcano, queues: ['a(weight=2)']}", "", "expected a name without spaces"},
		{"{name: volcano, queues: [{name: a, weight: 1 priority=2}]}", "", "expected a value without spaces"},
		{"{name: volcano, queues: [{name: a, weight: }]}", "", "empty: expected a value"},
		{"{name: volcano, queues: [{weight: 2}]}", "", "queues[0].name: missing"},
		{"{name: volcano, queues: [a, a]}", "", `"a" is listed twice`},
		{"{name: volcano, queues: {a: {deserved: {gpu: 1, nvidia.com/gpu: 2}}}}", "", "deserved.gpu is given a second time"},
		{"{name: volcano, queues: {a: &a {x: *a}}}", "", "nested too deeply"},
		{"{name: volcano, tiers: []}", "", "no plugin is listed"},
		{"{name: volcano, actions: [enqueue, 'allocate, preempt']}", "", "expected a name without spaces"},
		{"{name: volcano, period: [1s]}", "", "expected a string, got a list"},
		{"{name: yunikorn, queues: [{name: root, queues: [x.y]}]}", "", "expected a name without dots below root"},
		{"volcano", "queues[z].weight=2", "has no entry z: expected one of a, b.c"},
		{"volcano", "tiers[capacity].enableHierarchy=true", "add it with tiers[1].plugins[capacity]={}"},
		{"volcano", "tiers[2].plugins[gang]={}", "there is no tier 2: expected 0 to 1"},
		{"{name: volcano, tiers: gang}", "tiers[gang]=null", "no plugin is listed"},
		{"{name: yunikorn, queues: root.x.a root.y.a}", "queues[a].max.gpu=1", "a matches 2 queues"},
	} {
		f, err := withPolicy(c.policy, strings.Fields(c.set)...)
		if err == nil {
			_, err = Resolve(f, ".")
		}
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s with %q: %v, expected %s", c.policy, c.set, err, c.want)
		}
	}
}

func TestRangesOfPolicyParameters(t *testing.T) {
	for path, want := range map[string][]string{ // the step is the first value
		"policies[volcano].queues[a].weight":            {"1", "2", "3"},
		"policies[v].queues[a].capability.gpu":          {"0.5", "1", "1.5"},
		"policies[v].queues[a].capability.memory":       {"1Gi", "2Gi", "3Gi"},
		"policies[v].tiers[binpack].binpack.memory":     {"1", "2", "3"},
		"policies[yunikorn].timeout":                    {"30s", "1m", "1m30s"},
		"policies[yunikorn].queues[a].preemption.delay": {"30s", "1m", "1m30s"},
	} {
		got, err := matrix.Steps(path, want[0], want[2], want[0], 10)
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %v, %v; expected %v", path, got, err, want)
		}
	}
}
