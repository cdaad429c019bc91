package levers

import (
	"slices"
	"strings"
	"testing"
)

func TestEveryCandidateHasItsPaths(t *testing.T) {
	for _, name := range Names() {
		if len(candidatePaths[name]) == 0 {
			t.Errorf("%s has no paths", name)
		}
	}
}

func TestThePathsOfACandidateCoverItsEdits(t *testing.T) {
	const site = `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]
waitForPodsReady: {timeout: 1h}
workload: {jobs: [{id: a, queue: a, gpus: 16, duration: 1h}, {id: b, queue: b, gpus: 4, duration: 1h}]}
`
	checked := 0
	for _, c := range candidates {
		for _, policy := range c.policies {
			e := siteOf(site + "policies: [" + policy + "]")
			own, _ := apply(t, e, c.name, setupsOf(t, e)[0])
			if own == nil {
				continue
			}
			for _, set := range own.Sets {
				checked++
				isOnlyRecord := slices.Contains(strings.Split(set.Path, "."), "seen")
				if !isOnlyRecord && !sets(c.name, set.Path) {
					t.Errorf("%s sets %s under %s, which its paths lack", c.name, set.Path, policy)
				}
			}
		}
	}
	if checked < len(Names()) {
		t.Errorf("only %d settings were checked", checked)
	}
}

func TestWhichPathsAChangeMaySet(t *testing.T) {
	for path, want := range map[string]bool{
		"queues[a.b].quota.gpu": true, "borrowing": true, "policies[gang].ties": true, "waitForPodsReady.timeout": true, "slurm.scheduler": true,
		"nodes": false, "scale.tenantDemand[llm]": false, "cluster.synthetic.hosts": false, "outage": false, "maxTime": false, "queuesOf": false,
	} {
		if got := MaySet(path); got != want {
			t.Errorf("MaySet(%q) = %v, want %v", path, got, want)
		}
	}
}
