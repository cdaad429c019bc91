package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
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

// The slow model needs 1,000 GPU-hours for jobs that take 10 hours each, and its cluster costs 100.
func TestFasterGPUsCountInTheRanking(t *testing.T) {
	const hour = 3600
	model := func(name string, speed, delay, cost float64) Candidate {
		c := seeds(name, measures{job: delay, work: delay})
		c.Runs[0].Setup = &metrics.Setup{GPUs: &metrics.GPUs{Speeds: true, MeasuredOn: "slow", MeasuredHours: 1000}}
		for i := range c.Runs[0].Metrics {
			if value := &c.Runs[0].Metrics[i]; value.Name == submittedWork {
				value.Number /= speed
			}
		}
		return with(with(with(c, completion, 10*hour/speed+delay), "cost.capacity", cost), "window.seconds", hour)
	}
	for name, c := range map[string]struct {
		fast    Candidate
		outcome Outcome
		says    string
	}{
		"at the same price":         {model("fast", 2, 0, 100), Winner, "Use fast. The GPUs are faster"},
		"dearer":                    {model("fast", 2, 0, 150), TradeOff, "takes 5.0h from submission to end, against 10h"},
		"later, and yet sooner":     {model("fast", 2, hour, 100), TradeOff, "slow delays jobs less, but fast has faster GPUs"},
		"so late that it is slower": {model("fast", 2, 9*hour, 100), Winner, "Use slow."},
		"hardly faster":             {model("fast", 1.05, 0, 100), Tie, "makes no clear difference"},
	} {
		f := Rank([]Candidate{model("slow", 1, 0, 100), c.fast})
		quotesSpeed := strings.Contains(strings.Join(answer.Texts(Brief(f).Sentences), " "), CompletionColumn.Heading)
		if header := Brief(f).Table.Grid().Header; slices.Contains(header, CompletionColumn.Heading) != quotesSpeed {
			t.Errorf("%s: columns = %q, want that of the completion: %v", name, header, quotesSpeed)
		}
		if f.Outcome != c.outcome || !strings.Contains(f.Sentences[0], c.says) {
			t.Errorf("%s: %s, want %s and %q: %s", name, f.Outcome, c.outcome, c.says, f.Sentences[0])
		}
	}
}
