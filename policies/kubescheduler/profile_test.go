package kubescheduler

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
)

func profileOf(given map[string]string) *plugins.Profile {
	return NewPolicy("per-pod", given).Binder.(*binder).Profile
}

func TestCustomProfile(t *testing.T) {
	if got := profileOf(map[string]string{"profile": "custom"}); got.Fit.Strategy != plugins.LeastAllocated ||
		!reflect.DeepEqual(got.Fit.Resources, plugins.SpreadProfile().Fit.Resources) || got.Weights != plugins.DefaultWeights {
		t.Errorf("custom without parameters is not the default profile: %+v", got)
	}
	pack := profileOf(map[string]string{"profile": "custom", "fit": "MostAllocated", "resources": "gpu=5, cpu=1,memory=1"})
	pack.Fit.Shape = nil // another strategy's
	if !reflect.DeepEqual(pack, plugins.PackProfile()) {
		t.Errorf("%+v, want the pack profile", pack)
	}
	got := profileOf(map[string]string{"profile": "custom", "fit": "RequestedToCapacityRatio", "resources": "gpu=1", "shape": "0=0,80=10,100=5",
		"weights": "NodeResourcesBalancedAllocation=0,PodTopologySpread=100"})
	if got.Fit.Strategy != plugins.RequestedToCapacityRatio || !reflect.DeepEqual(got.Fit.Shape, plugins.Shape{{Utilization: 0, Score: 0}, {Utilization: 80, Score: 10}, {Utilization: 100, Score: 5}}) ||
		got.Weights[plugins.BalancedAllocation] != 0 || got.Weights[plugins.PodTopologySpread] != 100 || got.Weights[plugins.TaintToleration] != 3 {
		t.Errorf("%+v", got)
	}
}

func TestCustomAgainstScan(t *testing.T) {
	for i, settings := range []map[string]string{
		{"fit": "RequestedToCapacityRatio", "resources": "gpu=3,memory=1", "shape": "0=3,40=10,100=0"},
		{"fit": "MostAllocated", "resources": "gpu=1", "weights": "NodeResourcesFit=7,TaintToleration=0", "ties": "random"},
	} {
		settings["profile"] = "custom"
		r := rand.New(rand.NewPCG(uint64(i), 77))
		c := mixedCluster(t, r, 40)
		if w := runWatched(t, c, mixedJobs(r, c, 50, false), settings); w.decisions < 50 {
			t.Errorf("%v: only %d decisions", settings, w.decisions)
		}
	}
}
