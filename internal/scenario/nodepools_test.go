package scenario

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestNodesOutsideThePoolsAreNamed(t *testing.T) {
	const pooled = `{apiVersion: gangplan/v1, kind: Scenario, facts: [{code: inferred-pools, value: x=1}],
		workload: {jobs: [{id: j, gpus: 1, duration: 1h}], rules: [{when: {class: {}}, set: {gpuModels: [x]}}]},
		cluster: {gpuModels: {x: a}, nodes: [{name: a, gpus: 8}`

	for _, c := range []struct {
		nodes, fields string
		want          notice.Code
	}{
		{nodes: ", {name: login, gpus: 0, cpu: 4, memory: 8Gi}"},
		{nodes: ", {name: b, gpus: 8}", want: notice.NodesOutsidePools},
		{fields: "offers: [{name: o, gpuModel: x, gpus: 8, nodeHour: 1}]"},
		{fields: "offers: [{name: o, gpuModel: z, gpus: 8, nodeHour: 1, buy: 1}]", want: notice.OffersOutsidePools},
		{fields: "rented: [{name: r, max: 1, gpus: 8, nodeHour: 1}]", want: notice.OffersOutsidePools},
	} {
		f, err := file.Parse("test", []byte(pooled+c.nodes+"]}, "+c.fields+"}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}

		for _, code := range []notice.Code{notice.NodesOutsidePools, notice.OffersOutsidePools} {
			if got := len(s.Warnings.Only(code)) > 0; got != (code == c.want) {
				t.Errorf("%s%s: has %s = %t, want only %q", c.nodes, c.fields, code, got, c.want)
			}
		}
	}
}

func TestOnlyKueueOnInferredPoolsLacksFlavors(t *testing.T) {
	for code, hasPools := range map[notice.FactCode]bool{notice.FactPools: true, notice.FactOwnNodes: true, notice.FactRemark: false} {
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, facts: [{code: `+string(code)+`, value: x=1}],
			cluster: {nodes: [{name: a, gpus: 8}]}, workload: {jobs: [{id: j, gpus: 1, duration: 1h}]},
			policies: [gang, gang-topology, backfill]}`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}

		for _, policy := range s.Policies {
			if got, want := s.LacksPoolFlavors(&policy), hasPools && policy.Name == "gang"; got != want {
				t.Errorf("%s under %s: got %t, want %t", code, policy.Name, got, want)
			}
		}
	}
}
