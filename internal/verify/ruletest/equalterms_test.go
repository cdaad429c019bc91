package ruletest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
	_ "github.com/gangplan/gangplan/policies/all"
	"github.com/gangplan/gangplan/sim"
)

// A termsRun has four jobs of one GPU and ten hours, which arrive ten minutes apart on 32 empty nodes.
type termsRun struct {
	nodes    []int32 // in the order of binding
	lastBind int64
	pinsPods bool        // topology-aware scheduling chooses each host, and so leaves kube-scheduler no tie
	notes    notice.List // on the policy, in a comparison with per-pod
}

func runOnTerms(t *testing.T, policy, fields string) (r termsRun) {
	t.Helper()
	const text = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 4, hosts: 8, gpus: 8}}
workload: {jobs: [{id: j, count: 4, submitEvery: 10m, gpus: 1, duration: 10h}]}
policies: [%s, {name: per-pod, as: other}]
%s`
	f, err := file.Parse("test", fmt.Appendf(nil, text, policy, fields))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}

	built := s.Policies[0].Declaration.New(s.Policies[0].Params)
	r.pinsPods = built.TAS
	var transitions sim.Transitions
	engine, err := sim.New(s.Config, built, &transitions)
	if err != nil {
		t.Fatal(err)
	}
	engine.Run()
	for _, x := range transitions {
		if x.Kind == sim.Bind {
			r.nodes = append(r.nodes, x.Place)
			r.lastBind = x.Time
		}
	}
	if len(r.nodes) < 4 {
		t.Fatalf("only %d pods were bound", len(r.nodes))
	}

	r.notes = s.Warnings.Where(func(n notice.Note) bool { return slices.Contains(n.Policies, policy) })
	return r
}

func (r termsRun) ignores(setting string) bool {
	return slices.Contains(r.notes.IgnoredSettings(), setting)
}

func TestEveryPolicyObeysTheTermsOfAComparisonOrSaysSo(t *testing.T) {
	for _, policy := range policies.Names() {
		t.Run(policy, func(t *testing.T) {
			expectOne := func(term string, obeys, saysItDoesNot bool) {
				t.Helper()
				if obeys == saysItDoesNot {
					t.Errorf("%s: obeys = %v, and says that it does not = %v", term, obeys, saysItDoesNot)
				}
			}

			// Under a quota of three GPUs, the fourth job waits for the first to end.
			const tenHours = 10 * 3600e9
			for _, field := range []string{"resourceQuotas: true", "resourceQuotas: false"} {
				limited := runOnTerms(t, policy, "queues: [{name: q, quota: {gpu: 3}}]\n"+field)
				expectOne(field, limited.lastBind >= tenHours, limited.ignores("queue quotas"))
			}

			packed := runOnTerms(t, policy, "packing: true")
			expectOne("packing", len(lists.Distinct(packed.nodes)) == 1, packed.ignores("--packing"))

			ordered := runOnTerms(t, policy, "ties: first")
			drawn := runOnTerms(t, policy, "ties: random")
			obeysTies := drawn.pinsPods || !slices.Equal(ordered.nodes, drawn.nodes)
			expectOne("ties", obeysTies, drawn.notes.Has("ordered-ties") || drawn.ignores("random ties"))
		})
	}
}
