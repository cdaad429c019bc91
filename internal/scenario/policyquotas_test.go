package scenario

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestTheQueuesOfAnImportedSchedulerFollowTheCluster(t *testing.T) {
	const (
		nodes    = "levels: [host], nodes: [{name: n0, gpus: 8, gpuModel: a100}, {name: n1, gpus: 8, gpuModel: h100}]"
		imported = "cluster: {imported: true, " + nodes + "}, "
		written  = "cluster: {" + nodes + "}, "
		limits   = "policies: [{name: volcano, queues: [{name: a, capability: {gpu: 8}}, {name: b}]}], "
		weights  = "policies: [{name: volcano, queues: [{name: a, weight: 2}, {name: b}]}], "
		ofKueue  = "policies: [{name: volcano, queues: [{name: default}]}], "
		doubled  = "scale: {cluster: 2, quotas: proportional}"
		rest     = ", queues: [{name: a, quota: {gpu: 8}, cohort: root}, {name: b, quota: {gpu: 8}, cohort: root}], " +
			"workload: {jobs: [{id: x, queue: a, gpus: 1, duration: 1h, gpuModels: [a100]}, {id: y, queue: b, gpus: 1, duration: 1h, gpuModels: [h100]}]}"
	)
	twice := &hardware.LimitGrowth{Factor: 2, ByQueue: map[string]float64{}}
	grows := &hardware.QuotaChange{Grow: true}

	for name, c := range map[string]struct {
		fields string
		growth *hardware.LimitGrowth
		change *hardware.QuotaChange
		warns  bool
	}{
		"a larger cluster":   {imported + limits + doubled, twice, grows, false},
		"today's cluster":    {imported + limits + "scale: {quotas: proportional}", nil, nil, false},
		"fixed quotas":       {imported + limits + "scale: {cluster: 2}", nil, &hardware.QuotaChange{}, false},
		"a written scenario": {written + limits + doubled, twice, grows, false},
		"shares of the gain": {imported + limits + "scale: {cluster: 2, quotas: proportional, quotaShares: {a: 1}}", nil, grows, true},
		"only weights":       {imported + weights + doubled, twice, nil, false},
		"beside Kueue":       {imported + ofKueue + doubled, twice, grows, false},
		"more of one model": {imported + limits + "modelQuotas: true, scale: {nodes: {h100: 3}, quotas: proportional}",
			&hardware.LimitGrowth{Factor: 2, ByQueue: map[string]float64{"a": 1, "b": 3}}, grows, false},
		"a smaller cluster": {imported + limits + "scale: {cluster: 0.5, quotas: proportional}",
			&hardware.LimitGrowth{Factor: 0.5, ByQueue: map[string]float64{}}, &hardware.QuotaChange{Shrink: true, Stay: true}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f, err := file.Parse(name, []byte("{apiVersion: gangplan/v1, kind: Scenario, "+c.fields+rest+"}"))
			if err != nil {
				t.Fatal(err)
			}
			s, err := Resolve(f, "")
			if err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(c.growth, hardware.Of(s.Config).LimitGrowth); diff != "" {
				t.Errorf("growth (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(c.change, s.QuotaChange); diff != "" {
				t.Errorf("change (-want +got):\n%s", diff)
			}
			if got := s.Warnings.Has("policy-quotas-fixed"); got != c.warns {
				t.Errorf("warns of fixed amounts = %t, want %t", got, c.warns)
			}
			if s.HasOnlyWeights() && s.Assumptions.Has(notice.QuotasFollowCluster) {
				t.Error("a site without quotas is said to raise them")
			}
		})
	}
}
