package manifests

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

func hasUnmodelled(c *Change) bool {
	return slices.ContainsFunc(c.Review.Changes, func(c gate.FieldChange) bool { return c.Effect == gate.NotModelled })
}

func TestAnUntestedCutMustLeaveEnoughForEachGPU(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	ofKueue := edited(kueue, "cpu", "memory", "64", "1920Gi")
	ofVolcano := edited(volcano, "weight: 2", "capability: {memory: 1920Gi, nvidia.com/gpu: 16}")
	ofYuniKorn := edited(yunikorn, "team", "team, resources: {max: {vcore: 240}}")
	withLender := kueue + edited(team("b", 8), "spec: {namespaceSelector", "spec: {cohortName: all, namespaceSelector",
		"[nvidia.com/gpu]", "[cpu, nvidia.com/gpu]", "resources: [", "resources: [{name: cpu, nominalQuota: 2000}, ")
	for name, c := range map[string]struct {
		before string
		edits  []string
		fails  bool
	}{
		"a slip in the unit":        {ofKueue, []string{"1920Gi", "1920Mi"}, true},
		"a slip in a new flavor":    {ofKueue, []string{"1920Gi", "1920Mi", "name: f", "name: g"}, true},
		"fewer of too few CPUs":     {kueue, []string{"64", "6"}, true},
		"a capability":              {ofVolcano, []string{"1920Gi", "1920Mi"}, true},
		"a first capability":        {volcano, []string{"weight: 2", "weight: 2, capability: {memory: 1920Mi}"}, true},
		"a max without GPUs":        {ofYuniKorn, []string{"240", "240m"}, true},
		"a ResourceQuota":           {kueue + hardLimit("team", "requests.memory: 1920Gi"), []string{"1920Gi", "1920Mi"}, true},
		"too little to borrow":      {edited(withLender, "2000", "100"), []string{"64", "6"}, true},
		"a borrowingLimit":          {edited(withLender, "64", "64, borrowingLimit: 8"), []string{"64", "6"}, true},
		"enough to borrow":          {withLender, []string{"64", "6"}, false},
		"a raise":                   {kueue, []string{"64", "65"}, false},
		"enough for a pod":          {ofKueue, []string{"1920Gi", "1536Gi"}, false},
		"in proportion":             {kueue, []string{"64", "32", "16", "8"}, false},
		"enough for the jobs":       {ofYuniKorn, []string{"240", "96"}, false},
		"no limit in Volcano":       {ofVolcano, []string{"1920Gi", "0"}, false},
		"a namespace without a job": {kueue + hardLimit("web", "requests.memory: 1920Gi"), []string{"1920Gi", "1920Mi"}, false},
	} {
		change := changeOf(t, c.before, edited(c.before, c.edits...))
		if hasUnmodelled(change) != c.fails {
			t.Errorf("%s: changes = %+v, want to fail: %v", name, change.Review.Changes, c.fails)
		}
	}
}
