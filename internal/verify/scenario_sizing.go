package verify

import (
	"context"
	"math"
	"strconv"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
)

// sizing is what a search over the count of the scenario's first node must find.
type sizing struct {
	Nodes    []int                         `yaml:"nodes,required"` // the candidates, ascending
	Smallest map[string]string             `yaml:"smallest"`       // target: the fewest nodes that meet it, or none
	Metrics  map[string]map[string]float64 `yaml:"metrics"`        // by candidate: metrics, and offered_load to nine decimals
}

func (e *sizing) compare(m *comparison, f *file.File, dir string) error {
	for target, want := range e.Smallest {
		a, err := e.search(f, dir, target, false)
		if err != nil {
			return err
		}
		got := "none"
		if a.AllMet() {
			got = a.Policies[0].Answer[0]
		}
		expectValue(m, "smallest."+target, &want, got)
	}

	const anySize = "p95>=0"
	a, err := e.search(f, dir, anySize, true)
	if err != nil {
		return err
	}
	points := map[string]size.Point{}
	for _, p := range a.Policies[0].Curve {
		points[p.Values[0]] = p
	}
	for nodes, want := range e.Metrics {
		p, got := points[nodes], map[string]float64{}
		for name := range want {
			if value, ok := p.Metrics.Get(name); ok {
				got[name] = value
			}
		}
		if p.OfferedLoad != nil {
			got["offered_load"] = math.Round(*p.OfferedLoad*1e9) / 1e9
		}
		expectEntries(m, "metrics."+nodes, want, got)
	}
	return nil
}

// search looks for the fewest nodes that meet a target. With all, it evaluates every candidate.
func (e *sizing) search(f *file.File, dir, target string, all bool) (*size.Answer, error) {
	t, err := size.ParseTarget(target)
	if err != nil {
		return nil, err
	}
	q := &size.Question{Field: size.Nodes, Extreme: "smallest", Targets: []size.Target{t}, All: all, Confidence: 0.95, Share: 0.5}
	for _, n := range e.Nodes {
		q.Values = append(q.Values, []string{strconv.Itoa(n)})
	}
	q.Build = func(i int) (*scenario.Scenario, error) {
		count, err := file.Set("sizing.nodes", "cluster.nodes[0].count", q.Values[i][0])
		if err != nil {
			return nil, err
		}
		sized, err := f.With(count)
		if err != nil {
			return nil, err
		}
		return resolveCase(sized, dir)
	}
	return size.Find(context.Background(), q)
}
