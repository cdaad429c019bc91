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
		isOn + "policies: [{name: per-pod, kubernetes: '1.38'}]": levers.NativeGangs,
		isOn + "policies: [{name: per-pod, kubernetes: '1.36'}]": levers.GangAdmission,
		"policies: [{name: per-pod, kubernetes: '1.38'}]":        levers.GangAdmission,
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
