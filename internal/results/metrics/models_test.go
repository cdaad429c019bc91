package metrics

import "testing"

func TestOnlyASizeThatDiffersInOneModelHasResizedIt(t *testing.T) {
	cluster := func(a, b float64) ModelLoads { return ModelLoads{{Name: "a", GPUs: a}, {Name: "b", GPUs: b}} }
	for name, c := range map[string]struct {
		before, after ModelLoads
		want          string
	}{
		"today":           {cluster(8, 8), cluster(8, 8), ""},
		"more of one":     {cluster(8, 8), cluster(8, 16), "b"},
		"more of both":    {cluster(8, 8), cluster(16, 16), ""},
		"none left":       {cluster(8, 8), cluster(0, 8), ""},
		"a new model":     {cluster(8, 8), append(cluster(8, 8), ModelLoad{Name: "c", GPUs: 8}), "c"},
		"one model today": {nil, cluster(0, 8), ""},
	} {
		if got := c.after.Resized(c.before); got != c.want {
			t.Errorf("%s: resized model = %q, want %q", name, got, c.want)
		}
	}
}

func TestTheLoadOfAModelIsAMeanOverTheReplays(t *testing.T) {
	groups := func(busy, wait float64) []Group {
		values := Values{{Name: groupJobs, Number: 1}, {Name: "wait.p95_seconds", Number: wait}, {Name: BusyGPUHours, Number: busy}, {Name: CapacityGPUHours, Number: 10}}
		return []Group{{Kind: ByModel, Name: "a", Metrics: values}}
	}
	r := &Run{ModelLoads: modelLoadsOf(groups(2, 10))} // a search has trimmed its groups by then
	AddReplays(r, []Replay{{models: modelLoadsOf(groups(4, 30))}})

	if got := r.ModelLoads[0]; got.Busy() != 0.3 || *got.P95 != 20 {
		t.Errorf("busy share = %g and wait = %gs, want 0.3 and 20s", got.Busy(), *got.P95)
	}
}

func TestAMetricMayAbbreviateItsModel(t *testing.T) {
	const name = "model.h100.wait.p95_seconds"
	r := &Run{Groups: []Group{{Kind: ByModel, Name: "NVIDIA-H100-80GB-HBM3", Metrics: Values{{Name: "wait.p95_seconds", Number: 7}}}}}
	if err := Resolve([]string{name}, r); err != nil {
		t.Fatal(err)
	}
	if got, _ := r.Metrics.Get(name); got != 7 {
		t.Errorf("%s = %g, want 7", name, got)
	}

	if CheckGroups([]string{name}, []GroupNames{{ByModel: {"a100", "l40s"}}}) == nil {
		t.Error("an unknown model passes")
	}
}
