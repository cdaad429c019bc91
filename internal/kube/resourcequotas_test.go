package kube

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestTakeGPUQuotas(t *testing.T) {
	quota := func(name, spec string) string {
		return "---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: " + name + ", namespace: ml}, spec: {" + spec + "}}\n"
	}
	const four, eight = "hard: {requests.nvidia.com/gpu: 4}", "hard: {requests.nvidia.com/gpu: '8'}"
	const ofOneClass = ", scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [low]}]}"
	all, others := []string{allResourceQuotas}, []string{otherResourceQuotas}

	for name, c := range map[string]struct {
		objects     string
		want        map[string]int64
		notModelled []string
	}{
		"one":                {quota("a", eight), map[string]int64{"ml": 8000}, nil},
		"a ban":              {quota("a", "hard: {requests.nvidia.com/gpu: 0}"), map[string]int64{"ml": 0}, nil},
		"the smallest holds": {quota("a", eight) + quota("b", four) + quota("c", eight), map[string]int64{"ml": 4000}, nil},
		"a scope":            {quota("a", four+", scopes: [Terminating]"), nil, all},
		"beside a selector":  {quota("a", eight) + quota("b", four+ofOneClass), map[string]int64{"ml": 8000}, others},
		"with CPUs":          {quota("a", "hard: {requests.nvidia.com/gpu: 4, cpu: 9}"), map[string]int64{"ml": 4000}, others},
		"another vendor":     {quota("a", "hard: {requests.amd.com/gpu: 4}"), nil, all},
		"no number":          {quota("a", "hard: {requests.nvidia.com/gpu: many}"), nil, all},
	} {
		var d Dump
		if err := d.Add("quotas.yaml", strings.NewReader(c.objects)); err != nil {
			t.Fatal(err)
		}
		if got := d.TakeGPUQuotas("nvidia.com/gpu"); !maps.Equal(got, c.want) {
			t.Errorf("%s: limits = %v, want %v", name, got, c.want)
		}
		if got := d.NotModelled(); !slices.Equal(got, c.notModelled) {
			t.Errorf("%s: not modelled = %q, want %q", name, got, c.notModelled)
		}
	}
}
