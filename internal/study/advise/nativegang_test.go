package advise

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

func TestTheTopologyOfNativeGangsIsARequiredRack(t *testing.T) {
	const racks = `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
workload: {models: llm, jobs: [{id: j, gpus: 16, duration: 1h}]}
`
	const fabric = "fabric: h100-ndr\n"
	for _, c := range []struct {
		fields, level string
		isRefused     bool
	}{
		{fabric + "policies: [native-gang]", "rack", false},
		{fabric + "policies: [{name: native-gang, kubernetes: '1.37'}]", "rack", false},
		{fabric + "policies: [{name: native-gang, kubernetes: '1.35'}]", "", true},
		{fabric + "policies: [{name: native-gang, requiredLevel: rack}]", "", false},
		{"policies: [native-gang]", "", false},
	} {
		site := siteOf(parse(t, racks+c.fields), "")
		st, err := site.apply(levers.Topology, site.today)
		_, isRefused := errors.AsType[levers.Refusal](err)
		if err != nil && !isRefused {
			t.Fatal(err)
		}

		level := ""
		if st != nil {
			level = st.to.Policy().Params["requiredLevel"]
		}
		if level != c.level || isRefused != c.isRefused {
			t.Errorf("%s: level = %q with the error %v, want %q", c.fields, level, err, c.level)
		}
	}
}

// blockingSite has pairs of gangs that come together, and block each other under kube-scheduler until an operator steps in.
func blockingSite(fields string) string {
	var jobs []string
	for i := range 80 {
		jobs = append(jobs, fmt.Sprintf("{id: j%d, submit: %dh, duration: 20m, pods: 3, gpusPerPod: 8}", i, 3*(i/2)))
	}
	return "cluster: {imported: true, nodes: [{name: n, count: 4, gpus: 8}]}\npodCreation: interleaved\nreplays: 1\nnotice: {after: 1h, action: suspend}\n" +
		"workload: {jobs: [" + strings.Join(jobs, ", ") + "]}\n" + fields
}

func TestNativeGangsAreRecommendedOnlyWhereTheirAPIIsOn(t *testing.T) {
	const isOn = "seen: {podGroups: true}\n"
	for fields, recommended := range map[string]string{
		isOn + "policies: [{name: per-pod, kubernetes: '1.38'}]":                                                        levers.NativeGangs,
		isOn + "policies: [{name: per-pod, kubernetes: '1.36'}]":                                                        levers.GangAdmission,
		"seen: {podGroups: true, kindsWithoutPodGroups: [PyTorchJob]}\npolicies: [{name: per-pod, kubernetes: '1.38'}]": levers.GangAdmission,

		"policies: [{name: per-pod, kubernetes: '1.38'}]": levers.GangAdmission,
	} {
		q := ask(parse(t, blockingSite(fields)), "", "per-pod")
		a := find(t, q)
		r := a.Recommendation
		if !slices.Equal(r.Changes, []string{recommended}) || r.NativeGangs == nil || r.NativeGangs.Delays.WorkSeconds >= r.Before.WorkSeconds {
			t.Errorf("%s: changes = %v with the native gangs %+v, want %s", fields, r.Changes, r.NativeGangs, recommended)
		}
		if offered := a.Extension(q, levers.NativeGangs); offered != nil {
			t.Errorf("%s: a plan may add native gangs", fields)
		}

		if hasKinds := r.NativeGangs.KindsWithoutPodGroups != nil; hasKinds != strings.Contains(fields, "PyTorchJob") {
			t.Errorf("%s: kinds = %v", fields, r.NativeGangs.KindsWithoutPodGroups)
		}
		if _, err := a.Require(t.Context(), q, []string{levers.NativeGangs, levers.GangAdmission}); err == nil {
			t.Errorf("%s: both ways can be required, although one of them is dropped", fields)
		}

		// Each way takes the place of the other if the user requires it.
		for _, required := range []string{levers.NativeGangs, levers.GangAdmission} {
			with, err := a.With(t.Context(), q, required)
			if err != nil {
				t.Fatal(err)
			}
			hasFile := slices.Contains(with.ChangeFiles(), levers.NativeGangsFile)
			if got := NamesOf(with.Changes); !slices.Equal(got, []string{required}) || hasFile != (required == levers.NativeGangs) {
				t.Errorf("%s: with %s, changes = %v and files = %v", fields, required, got, with.ChangeFiles())
			}
		}
	}
}

func TestKueuesTopologyIsRefusedForARackThatOnlyThePodGroupHas(t *testing.T) {
	for knownTo, wantsRefusal := range map[string]bool{"group": true, "group-and-kueue": false} {
		site := siteOf(parse(t, `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
policies: [gang]
workload: {jobs: [{id: j, gpus: 16, duration: 1h, topology: {required: rack},
  labels: {podgroup.gangplan.io/policy: gang, podgroup.gangplan.io/topology: `+knownTo+`}}]}`), "")
		_, err := site.apply(levers.Topology, site.today)
		if _, isRefused := errors.AsType[levers.Refusal](err); isRefused != wantsRefusal {
			t.Errorf("%s: error = %v, want a refusal: %v", knownTo, err, wantsRefusal)
		}
	}
}

func TestNativeGangsUnderResourceQuotasCanBorrowWithKueue(t *testing.T) {
	site := siteOf(parse(t, `cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
policies: [{name: native-gang, kubernetes: '1.37', preemption: 'off'}]
resourceQuotas: true
queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}]
workload: {jobs: [{id: j, queue: a, gpus: 16, duration: 1h}]}`), "")
	st, err := site.apply("borrowing", site.today)
	if err != nil || st == nil || st.to.Policy().Name != "gang" || st.to.Policy().Params["kubernetes"] != "1.37" {
		t.Errorf("step = %+v with the error %v, want Kueue on Kubernetes 1.37", st, err)
	}
}

// Small jobs keep every node busy if they are spread, so that a native gang never finds two whole nodes.
func TestNativeGangsInPlaceOfKueuesTopologyPackPods(t *testing.T) {
	var jobs []string
	for i := range 120 {
		jobs = append(jobs, fmt.Sprintf("{id: s%d, submit: %dm, duration: 3h, gpus: 1}", i, 30*i))
		if i%12 == 11 {
			jobs = append(jobs, fmt.Sprintf("{id: g%d, submit: %dm, duration: 20m, pods: 2, gpusPerPod: 8}", i, 30*i+1))
		}
	}
	q := ask(parse(t, "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\nreplays: 1\npolicies: [per-pod]\nworkload: {jobs: ["+strings.Join(jobs, ", ")+"]}"), "", "per-pod", levers.Packing)
	a, err := find(t, q).Require(t.Context(), q, []string{levers.Topology})
	if err != nil || !a.advises(levers.GangAdmission) || a.advises(levers.Packing) {
		t.Fatalf("the test needs Kueue without packing: %v", err)
	}
	q.Forbid, a.choice.search.Forbid = nil, nil
	clear(a.choice.search.steps)
	a.withholdsPatches, a.Recommendation.NeedsGuessedNetwork = true, true

	for _, required := range [][]string{{levers.NativeGangs}, {levers.Packing, levers.NativeGangs}} {
		with, err := a.Require(t.Context(), q, required)
		if err != nil {
			t.Fatal(err)
		}
		if got := NamesOf(with.Changes); !slices.Equal(got, []string{levers.Packing, levers.NativeGangs}) || with.Made().NeedsGuessedNetwork {
			t.Errorf("%v: the advice is %+v", required, with.Made())
		}
		for name, words := range map[string]string{levers.SecondSchedulerFile: "GenericWorkload=true", levers.NativeGangsFile: levers.KubeSchedulerFile + " first"} {
			if !slices.Contains(with.ChangeFiles(), name) || !strings.Contains(string(with.schedulerFile(name)), words) {
				t.Errorf("%v: %s lacks %q", required, name, words)
			}
		}
	}
}

func TestTheEditOfNativeGangsFitsTheJobs(t *testing.T) {
	for other, want := range map[string]struct {
		evictsWholeGangs bool
		shortLastWaves   []string
	}{
		"priority: 0":    {},
		"priority: 100":  {evictsWholeGangs: true},
		"completions: 4": {},
		"completions: 3": {shortLastWaves: []string{"b"}},
	} {
		site := siteOf(parse(t, `cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
seen: {podGroups: true}
policies: [{name: per-pod, kubernetes: '1.38', preemption: 'on'}]
workload: {jobs: [{id: a, pods: 2, gpusPerPod: 8, duration: 1h}, {id: b, pods: 2, gpusPerPod: 8, duration: 1h, `+other+`}]}`), "")
		st, err := site.apply(levers.NativeGangs, site.today)
		if err != nil {
			t.Fatal(err)
		}
		has := func(lines []levers.Passage, words string) bool {
			return slices.ContainsFunc(lines, func(l levers.Passage) bool { return strings.Contains(l.Text, words) })
		}
		e, isSimulated := st.edits[0], st.to.Policy().Params["disruptionMode"] == "PodGroup"
		if isSimulated != want.evictsWholeGangs || has(e.Lines, "all: {}") != want.evictsWholeGangs || !has(e.UndoLines, "restart") {
			t.Errorf("%s: parameters = %v, edit = %+v", other, st.to.Policy().Params, e)
		}
		survives := st.to.Policy().Params["podFailurePolicy"] == "ignore-disruptions"
		if survives != want.evictsWholeGangs || has(e.Lines, "type: DisruptionTarget") != want.evictsWholeGangs {
			t.Errorf("%s: the podFailurePolicy does not go with the disruptionMode: parameters = %v, lines = %v", other, st.to.Policy().Params, e.Lines)
		}
		if got := site.today.JobsWithShortLastWave(); !slices.Equal(got, want.shortLastWaves) || has(e.Lines, `"b"`) != (got != nil) {
			t.Errorf("%s: jobs with a short last wave = %v, lines = %v", other, got, e.Lines)
		}
	}
}

func TestTheEditOfNativeGangsFitsTheRelease(t *testing.T) {
	for release, isAlpha := range map[string]bool{"1.37": true, "1.38": false} {
		site := siteOf(parse(t, `cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
policies: [{name: per-pod, kubernetes: '`+release+`'}]
workload: {jobs: [{id: a, pods: 2, gpusPerPod: 8, duration: 1h}]}`), "")
		st, err := site.apply(levers.NativeGangs, site.today)
		if err != nil {
			t.Fatal(err)
		}
		e := st.edits[0]
		has := func(lines []levers.Passage, name string) bool {
			return slices.ContainsFunc(lines, func(l levers.Passage) bool { return strings.Contains(l.Text, name) })
		}
		if site.today.HasGangsInAlpha() != isAlpha || strings.Contains(e.Caveat, "alpha") != isAlpha || has(e.Lines, "CronJob") != isAlpha {
			t.Errorf("%s: edit = %+v, want the limits of 1.37: %v", release, e, isAlpha)
		}
		if !has(e.Lines, "podgroups/status") || !has(e.UndoLines, "schedulingPolicy.gang") {
			t.Errorf("%s: the edit lacks the rights of a second scheduler, or its undo waits for every group: %+v", release, e)
		}
	}
}

func TestARefusalOfNativeGangsGivesItsReason(t *testing.T) {
	q := ask(parse(t, blockingSite("policies: [gang]")), "", "gang")
	_, err := find(t, q).Require(t.Context(), q, []string{levers.NativeGangs})
	if err == nil || !strings.Contains(err.Error(), "kube-scheduler alone") || strings.Count(err.Error(), levers.NativeGangs) != 1 {
		t.Errorf("error = %v", err)
	}
}
