package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestRankAcrossGPUModels(t *testing.T) {
	cluster := func(a100, h100 float64) *metrics.GPUs {
		g := &metrics.GPUs{ByModel: map[string]float64{}, MeasuredHours: 1000}
		for model, gpus := range map[string]float64{"a100": a100, "h100": h100} {
			if gpus > 0 {
				g.ByModel[model], g.MeasuredOn = gpus, model
			}
		}
		if len(g.ByModel) > 1 {
			g.MeasuredOn = ""
		}
		return g
	}
	fast := func(measuredOn string, hours float64) *metrics.GPUs {
		return &metrics.GPUs{ByModel: map[string]float64{"h100": 8}, Speeds: true, MeasuredOn: measuredOn, MeasuredHours: hours}
	}
	for name, c := range map[string]struct {
		a, b *metrics.GPUs
		want Outcome
	}{
		"another model":            {cluster(8, 0), cluster(0, 8), Unranked},
		"a further model":          {cluster(8, 0), cluster(8, 8), Unranked},
		"one model for another":    {cluster(16, 8), cluster(8, 16), Unranked},
		"more of the same":         {cluster(8, 8), cluster(8, 16), Tie},
		"a run of a release":       {nil, cluster(8, 0), Tie},
		"speeds":                   {fast("a100", 1000), fast("a100", 1000), Tie},
		"today is the reference":   {cluster(8, 0), fast("a100", 1000), Tie},
		"today is no reference":    {cluster(0, 8), fast("a100", 1000), Unranked},
		"today has several models": {cluster(8, 8), fast("", 1000), Unranked},
		"speeds and other jobs":    {fast("a100", 1000), fast("a100", 1100), Unranked},
	} {
		a, b := seeds("a", measures{}), seeds("b", measures{})
		a.Scenario, b.Scenario = "a", "b"
		a.Runs[0].Setup, b.Runs[0].Setup = &metrics.Setup{GPUs: c.a}, &metrics.Setup{GPUs: c.b}
		if f := Rank([]Candidate{a, b}); f.Outcome != c.want {
			t.Errorf("%s: %s, want %s: %s", name, f.Outcome, c.want, f.Sentences[0])
		}
	}
}
