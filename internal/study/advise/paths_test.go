package advise

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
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
			e := &study.Evaluator{Base: parse(t, site+"policies: ["+policy+"]")}
			s, _, err := e.Resolve(nil)
			if err != nil {
				t.Fatal(err)
			}
			steps, err := applyEach(s, []string{c.name})
			if err != nil {
				t.Fatal(err)
			}

			for _, st := range steps {
				own := st.edits[len(st.edits)-1]
				for _, set := range own.sets {
					checked++
					isOnlyRecord := slices.Contains(strings.Split(set.path, "."), "seen")
					if !isOnlyRecord && !sets(c.name, set.path) {
						t.Errorf("%s sets %s under %s, which its paths lack", c.name, set.path, policy)
					}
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
