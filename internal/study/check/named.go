package check

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A baseline holds a metric of a tenant, a queue or waiting time only if a rule names it.

// onDemand returns such metrics among the keys of a map, sorted.
func onDemand[V any](named map[string]V) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(named)), func(name string) bool { return !metrics.OnDemand(name) })
}

// onDemand lists such metrics of all layers of the rules.
func (g *ruleSet) onDemand() []string {
	all := map[string]string{}
	for _, layer := range g.layers {
		maps.Copy(all, layer.Metrics)
	}
	return onDemand(all)
}

// resolveNamed adds the metrics that the rules name to the results. A rule of one scenario must
// apply to it, and a rule of the corpus to some scenario. whole is false if some were not selected.
func (c *corpus) resolveNamed(whole bool) error {
	var ofCorpus []*metrics.Run
	known := map[string]bool{} // in some baseline, so the comparison reports its absence
	for _, e := range c.entries {
		runs := e.measured()
		whole = whole && runs != nil
		ofCorpus = append(ofCorpus, runs...)
		for _, name := range e.rules.onDemand() {
			err := metrics.Resolve([]string{name}, runs...)
			_, own := e.rules.layers[0].Metrics[name]
			inBaseline := e.baseline.has(name)
			known[name] = known[name] || inBaseline
			if err != nil && own && runs != nil && !inBaseline {
				return fmt.Errorf("%s: scenario %s: %w", filepath.ToSlash(filepath.Join(c.dir, configFile)), e.name, err)
			}
		}
	}
	if !whole || len(c.entries) == 0 {
		return nil
	}
	ofAll := onDemand(c.entries[0].rules.layers[1].Metrics)
	ofAll = slices.DeleteFunc(ofAll, func(name string) bool { return known[name] })
	if err := metrics.Resolve(ofAll, ofCorpus...); err != nil {
		return fmt.Errorf("%s: %w", filepath.ToSlash(filepath.Join(c.dir, configFile)), err)
	}
	return nil
}

// measured returns the runs of all policies and seeds, or nil if the scenario was not simulated.
func (e *entry) measured() (runs []*metrics.Run) {
	for i := range e.policies {
		for _, r := range e.policies[i].runs {
			if r.measured != nil {
				runs = append(runs, r.measured)
			}
		}
	}
	return runs
}

func (b *baseline) has(metric string) bool {
	return b != nil && slices.ContainsFunc(b.Policies, func(p basePolicy) bool { return p.values[metric] != nil })
}

// gated returns the metrics of the registry, and then the named ones that some seed has.
func (e *entry) gated(p *policy) []metrics.Metric {
	all := slices.Clip(metrics.All())
	for _, name := range e.rules.onDemand() {
		if slices.ContainsFunc(p.metrics(), func(vs metrics.Values) bool { return vs.Has(name) }) {
			m, _ := metrics.Lookup(name)
			all = append(all, *m)
		}
	}
	return all
}

// metrics returns the values of each seed.
func (p *policy) metrics() (seeds []metrics.Values) {
	for _, r := range p.runs {
		if r.measured != nil {
			seeds = append(seeds, r.measured.Metrics)
		}
	}
	return seeds
}

// values returns each gated metric by seed. It is null for a seed that lacks it.
func (e *entry) values(p *policy) map[string][]value {
	out, seeds := map[string][]value{}, p.metrics()
	for _, m := range e.gated(p) {
		for _, vs := range seeds {
			number, ok := vs.Get(m.Name)
			out[m.Name] = append(out[m.Name], value{number, !ok})
		}
	}
	return out
}
