package policies

import (
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

func TestCustomProfileErrors(t *testing.T) {
	d, _ := Lookup("gang")
	for _, c := range [][3]string{
		{"resources", "", "at least one"},
		{"resources", "gpu=1,gpu=2", "gpu is listed twice"},
		{"resources", "gpu=0", "from 1 to 100"},
		{"resources", "gpu", "expected NAME=NUMBER"},
		{"resources", "pods=1", "expected gpu, cpu or memory"},
		{"shape", "", "at least one point"},
		{"shape", "0=11", "from 0 to 10"},
		{"shape", "101=1", "from 0 to 100"},
		{"shape", "x=1", "from 0 to 100"},
		{"shape", "5=1,5=2", "ascending"},
		{"weights", "NodeResourcesFit=-1", "from 0 to 100"},
		{"weights", "Coscheduling=1", "unknown plugin"},
	} {
		if err := d.Check(c[0], c[1]); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s: %q: %v, want %q", c[0], c[1], err, c[2])
		}
	}
	if err := d.Check("weights", ""); err != nil {
		t.Errorf("no weights: %v", err)
	}
}

func TestIgnored(t *testing.T) {
	d, _ := Lookup("gang-topology")
	for _, c := range []struct {
		given map[string]string
		want  string
	}{
		{nil, ""},
		{map[string]string{"fit": "MostAllocated"}, "fit"},
		{map[string]string{"fit": "MostAllocated", "profile": "pack"}, "fit"},
		{map[string]string{"fit": "MostAllocated", "profile": "custom"}, ""},
	} {
		if got, _ := d.Ignored(c.given); got != c.want {
			t.Errorf("%v: %q, want %q", c.given, got, c.want)
		}
	}
}

func TestGatesAreChecked(t *testing.T) {
	for text, want := range map[string]string{
		"StickyPreemptor=true":   "expected some of PrioritySortingWithinCohort",
		"PartialAdmission":       "expected PartialAdmission=true or PartialAdmission=false",
		"PartialAdmission=maybe": "expected PartialAdmission=true",
	} {
		if err := gang.Check("gates", text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
	if err := gang.Check("gates", " PartialAdmission=false, TASProfileMixed=true ,"); err != nil {
		t.Error(err)
	}
}

// With a shape that peaks at 50%, the third job joins neither the empty nor the fullest node.
func TestShapeDecides(t *testing.T) {
	jobs := []workloads.Job{job("full", 0, 1, 6, 100), job("half", 1, 1, 2, 100), job("third", 2, 1, 2, 100)}
	c := cluster(t, 8, 8, 8)
	for i := range jobs[:2] {
		jobs[i].PodSets[0].Node = c.Nodes[i].Name
	}
	settings := map[string]string{"profile": "custom", "fit": "RequestedToCapacityRatio", "resources": "gpu=1",
		"shape": "25=0,50=10,75=0,100=5", "weights": "NodeResourcesBalancedAllocation=0"}
	trace, _ := runPolicy(t, "per-pod", settings, sim.Config{Cluster: c, Jobs: jobs}, 24)
	if got := nodesOf(trace); !reflect.DeepEqual(got, []int32{0, 1, 1}) {
		t.Errorf("%v", got)
	}
}
