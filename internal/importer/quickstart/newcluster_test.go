package quickstart

import (
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func newCluster(t *testing.T, nodes string, stated ...string) *file.File {
	t.Helper()
	c := &Changes{}
	c.SetNodes(nodes, ".")
	for _, setting := range NewClusterSettings(stated) {
		path, value, _ := strings.Cut(setting, "=")
		c.Set("--set", path, value)
	}
	s, err := New(c, ".", nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.StateDemand(); err != nil {
		t.Fatal(err)
	}
	return s.Parsed()
}

func TestANewClusterStatesItsDemandInGPUs(t *testing.T) {
	want := &file.SyntheticJobs{Mix: "llm", DemandGPUs: 25.6, LargestJobGPUs: 16, CheckpointCost: new(file.Duration(0))}
	for name, f := range map[string]*file.File{
		"by default":    newCluster(t, "2x2x8"),
		"with a load":   newCluster(t, "16x2x8", "workload.synthetic.load=0.1"),
		"with a demand": newCluster(t, "1x8", "workload.synthetic.demandGPUs=25.6"),
	} {
		if got := f.Workload.Synthetic; !reflect.DeepEqual(got, want) || !TakesSeeds(f) {
			t.Errorf("%s: mix = %+v, want %+v and several seeds", name, got, want)
		}
	}
}

func TestANewClusterStatesNoLargerJobThanItsMixHas(t *testing.T) {
	for mix, want := range map[string]int32{"deep-learning": 64, "llm": 512, "pretraining": 1024} {
		f := newCluster(t, "64x8x8", "workload.synthetic.mix="+mix, "workload.synthetic.jobs=10")
		if got := f.Workload.Synthetic.LargestJobGPUs; got != want {
			t.Errorf("%s: largestJobGPUs = %d, want %d", mix, got, want)
		}
	}
}

func TestListedJobsReplaceTheMix(t *testing.T) {
	f := newCluster(t, "2x8", "workload.jobs=[{id: a, gpus: 8, duration: 1h, submitEvery: 1d, arrivals: random}]")
	if f.Workload.Synthetic != nil || !f.IsNewCluster() {
		t.Errorf("workload = %+v, want a new cluster without a mix", f.Workload)
	}
}

// Scripts read the runs by position.
func TestANewClusterKeepsTheOrderOfThePoliciesAndAssumesTopology(t *testing.T) {
	s, err := scenario.Resolve(newCluster(t, "2x2x8"), ".")
	if err != nil {
		t.Fatal(err)
	}
	labels := lists.Map(s.Policies, func(c scenario.PolicyChoice) string { return c.Label })
	if want := []string{"per-pod", "gang", "gang-topology"}; !reflect.DeepEqual(labels, want) {
		t.Errorf("policies = %q, want %q", labels, want)
	}
	if want := (scenario.Today{Policy: "gang-topology", Source: scenario.Assumed}); s.Today() != want {
		t.Errorf("today = %v, want %v", s.Today(), want)
	}
}

func TestADefaultThatInitDeclinesDoesNotComeBack(t *testing.T) {
	if f := Complete(newCluster(t, "2x2x8", "notice=null"), ".", nil); f.Notice != nil {
		t.Errorf("notice = %+v, want none", f.Notice)
	}
	if f := newCluster(t, "2x2x8"); f.Infer != nil {
		t.Errorf("infer = %t, want it left out, so that a log can complete the scenario", *f.Infer)
	}
}

func TestANewClusterHasTheDefaultTimeoutOfItsKueue(t *testing.T) {
	for version, want := range map[string]bool{"0.17": false, "0.19": true} {
		if got := newCluster(t, "2x2x8", "kueue='"+version+"'").WaitForPodsReady != nil; got != want {
			t.Errorf("Kueue %s: has waitForPodsReady = %t, want %t", version, got, want)
		}
	}
}
