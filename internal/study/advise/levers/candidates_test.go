package levers

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// Every row of the table must apply to some scenario, change it, and say what to do.
func TestEveryCandidateApplies(t *testing.T) {
	const cluster = `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
fabric: h100-ndr
workload: {jobs: [{id: a, tenant: x, gpus: 8, duration: 1h, model: {gradientGB: 10, compute: 3s}, requestedTime: 3d}, {id: b, tenant: y, gpus: 8, duration: 1h},
  {id: c, tenant: y, pods: 2, gpusPerPod: 4, duration: 1h}]}
`
	const separate = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}, strategy: StrictFIFO}]\n"
	const limited = `queues: [{name: a, cohort: x, quota: {gpu: 8}, borrowingLimit: {gpu: 0}}, {name: b, cohort: y, quota: {gpu: 8}}]
waitForPodsReady: {timeout: 10m}
`
	applied := map[string]bool{}
	for _, fields := range []string{
		separate + "policies: [per-pod, gang, {name: gang-topology, mode: unconstrained}, volcano, yunikorn, backfill, coscheduling, native-gang]",
		limited + "policies: [gang, gang-topology, volcano, yunikorn, backfill]",
		separate + `policies:
- {name: volcano, tiers: "priority; proportion, predicates", queues: [{name: a, capability: {gpu: 8}}]}
- {name: yunikorn, style: none, queues: [{name: root.a, resources: {max: {gpu: 8}}, properties: {preemption.policy: fence}}]}`,
		"policies: [slurm]\nslurm: {scheduler: {type: builtin}, accounts: [{name: x, grpTRES: {gpu: 8}}], qos: [{name: normal, grpTRES: {gpu: 8}, maxTRESPerUser: {gpu: 1}}]}",
		"policies: [slurm]",
	} {
		site := siteOf(cluster + fields)
		for _, today := range setupsOf(t, site) {
			p := today.Policy()
			if gap := quotagap.Of(today.Scenario); gap != nil && gap.Raises != nil {
				today.QuotaGap = gap
			}
			for _, name := range Names() {
				own, changed := apply(t, site, name, today)
				if own == nil {
					continue
				}
				applied[name+" "+p.Name] = true
				if own.Text == "" || len(own.Lines) == 0 && !strings.HasPrefix(own.Text, "Install Kueue") {
					t.Errorf("%s of %s says nothing", name, p.Name)
				}
				sameScenario := changed.Hash() == today.Hash()
				if sameScenario && fmt.Sprint(changed.Policy().Name, changed.Policy().Params) == fmt.Sprint(p.Name, p.Params) {
					t.Errorf("%s of %s changes nothing", name, p.Name)
				}
			}
		}
	}
	for _, c := range candidates {
		if !slices.ContainsFunc(c.policies, func(p string) bool { return applied[c.name+" "+p] }) {
			t.Errorf("%s of %v applies to no scenario", c.name, c.policies)
		}
	}
}
