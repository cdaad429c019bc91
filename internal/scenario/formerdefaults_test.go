package scenario

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

func resolveVersion(t *testing.T, version, fields string) *Scenario {
	t.Helper()
	const rest = ", kind: Scenario, cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, "
	f, err := file.Parse("s.yaml", []byte("{apiVersion: gangplan/"+version+rest+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resolve(f, "")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

const (
	shortMix = "synthetic: {mix: llm, load: 0.9, jobs: 50}"
	onePod   = "workload: {jobs: [{id: a, gpus: 1, duration: 1h}]}"
)

func TestAnOlderScenarioKeepsItsDefaults(t *testing.T) {
	if c := resolveVersion(t, "v1alpha1", "workload: {"+shortMix+"}").Config; c.Warm {
		t.Error("a mix starts warm")
	}
	if c := resolveVersion(t, "v1alpha1", "workload: {"+shortMix+", start: warm}").Config; c.Window.Kind != sim.WindowAuto {
		t.Errorf("the window of a warm mix is %v, want auto", c.Window.Kind)
	}

	for version, want := range map[string]string{"v1alpha1": "preferred", "v1": "preferred-for-gangs"} {
		s := resolveVersion(t, version, onePod+", policies: [gang]")
		if err := s.Select([]string{"gang-topology", "volcano"}); err != nil {
			t.Fatal(err)
		}
		topology, volcano := s.Policies[0], s.Policies[1]
		if got := topology.Declaration.Complete(topology.Params)["mode"]; got != want || topology.Label != "gang-topology" {
			t.Errorf("%s: %s has the mode %s, want gang-topology with %s", version, topology.Label, got, want)
		}
		if got := volcano.Params["mode"]; got != "" {
			t.Errorf("%s: Volcano has got the mode %s", version, got)
		}
	}
}

func TestOneNoteNamesTheFormerDefaultsThatMatter(t *testing.T) {
	for fields, want := range map[string]int{
		"workload: {" + shortMix + "}": 1,
		"workload: {" + shortMix + ", start: warm}, policies: [gang], timing: kubernetes":                            1,
		"workload: {" + shortMix + ", start: empty}, policies: [gang]":                                               1,
		"workload: {" + shortMix + ", start: empty}, policies: [gang], timing: kubernetes":                           0,
		"workload: {synthetic: {mix: llm, load: 0.1, jobs: 500}, start: warm}, policies: [gang], timing: kubernetes": 0, // it had that window
		onePod:                        1,
		onePod + ", policies: [gang]": 0,
		onePod + ", policies: [{name: gang-topology, mode: preferred}]": 0,
		"workload: {jobs: [{id: a, gpus: 16, duration: 1h}]}":           0,
	} {
		if got := resolveVersion(t, "v1alpha1", fields).Warnings.Only(formerDefaults); len(got) != want {
			t.Errorf("%s: notes = %q, want %d", fields, got.Strings(), want)
		}
		if resolveVersion(t, "v1", fields).Warnings.Has(formerDefaults) {
			t.Errorf("%s: a current scenario has the note", fields)
		}
	}
}

func TestDefaultRequestsFitTheNodesUnlessTheScenarioIsOlder(t *testing.T) {
	for _, jobs := range []string{
		shortMix + ", start: empty",
		"synthetic: {mix: llm, load: 0.9, jobs: 50, shares: [{queue: default, gpus: 32}]}, start: empty",
		"jobs: [{id: a, gpus: 16, duration: 1h}]",
		"jobs: [{id: a, pods: 2, gpusPerPod: 8, duration: 1h}]",
	} {
		for _, c := range []struct {
			version    string
			cpus, want int64 // of a node, and for each GPU of a pod
		}{{"v1", 64, 8}, {"v1", 128, 12}, {"v1alpha1", 64, 12}} {
			const format = "{apiVersion: gangplan/%s, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8, cpu: %d}}, workload: {%s}}"
			f, err := file.Parse("s.yaml", fmt.Appendf(nil, format, c.version, c.cpus, jobs))
			if err != nil {
				t.Fatal(err)
			}
			s, err := Resolve(f, "")
			if err != nil {
				t.Fatal(err)
			}
			for job := range s.Config.DistinctTemplates() {
				if request := job.PodSets[0].Request; request[topology.CPU] != c.want*request[topology.GPU] {
					t.Errorf("%s, %s on %d CPUs: request = %v, want %d CPUs for each GPU", c.version, jobs, c.cpus, request, c.want)
				}
			}
		}
	}
}
