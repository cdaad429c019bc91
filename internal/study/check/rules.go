package check

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const configFile = "corpus.yaml"

// digestRule is the pseudo-metric under which corpus.yaml sets the rule for digests.
const digestRule = "digest"

// config is corpus.yaml: defaults and per-scenario overrides.
type config struct {
	APIVersion string              `yaml:"apiVersion,required"`
	Kind       string              `yaml:"kind,required"`
	All        settings            `yaml:",inline"`
	Scenarios  map[string]settings `yaml:"scenarios"`
}

// settings give the number of consecutive seeds and the tolerances. Metric names may end in .*.
type settings struct {
	Seeds     int               `yaml:"seeds,positive"`
	Tolerance string            `yaml:"tolerance"`    // of sampled metrics
	Better    string            `yaml:"improvements"` // of exact metrics: fail, or pass
	Metrics   map[string]string `yaml:"metrics"`
}

const (
	maxSeeds         = 1000
	defaultTolerance = "2%"
)

// rule says how far a metric may be from its baseline.
type rule struct {
	text     string
	kind     ruleKind
	relative float64 // of the baseline's size
	absolute float64 // in the unit of the metric
}

type ruleKind uint8

const (
	equal  ruleKind = iota // any difference fails
	within                 // worse by more than the tolerance fails
	ignore                 // nothing fails
)

// parseRule reads exact, any, a percentage, a number, or a duration for a metric in seconds.
func parseRule(text, unit string) (rule, error) {
	r := rule{text: text, kind: within}
	switch text {
	case "exact":
		r.kind = equal
		return r, nil
	case "any":
		r.kind = ignore
		return r, nil
	}
	if percent, ok := strings.CutSuffix(text, "%"); ok {
		v, ok := amount(percent)
		r.relative = v / 100
		return r, ruleError(ok, text)
	}
	if v, ok := amount(text); ok {
		r.absolute = v
		return r, nil
	}
	d, err := duration.Parse(text)
	r.absolute = time.Duration(d).Seconds()
	return r, ruleError(err == nil && unit == "s", text)
}

// amount parses a finite, non-negative number.
func amount(text string) (float64, bool) {
	v, err := strconv.ParseFloat(text, 64)
	return v, err == nil && v >= 0 && v <= math.MaxFloat64
}

func ruleError(ok bool, text string) error {
	if ok {
		return nil
	}
	return fmt.Errorf("%q: expected exact, any, a percentage such as 2%%, or a number in the unit of the metric", text)
}

// loadConfig reads corpus.yaml and validates it against the scenario names.
func loadConfig(f string, names []string) (*config, error) {
	c := &config{}
	d, err := file.LoadDocument(f, "Corpus", "the settings of a corpus with apiVersion, kind, seeds, tolerance and metrics", c)
	if err != nil {
		return nil, err
	}
	c.All.check(d)
	for _, name := range slices.Sorted(maps.Keys(c.Scenarios)) {
		if !slices.Contains(names, name) {
			d.Fail([]any{"scenarios", name}, "there is no scenario %s.yaml here: expected some of %s", name, text.ListAndHint(name, names))
		}
		s := c.Scenarios[name]
		s.check(d, "scenarios", name)
	}
	return c, d.Err()
}

// check validates settings located at the path under.
func (s *settings) check(d *file.Document, under ...any) {
	at := func(steps ...any) []any { return append(slices.Clip(under), steps...) }
	if s.Seeds > maxSeeds {
		d.Fail(at("seeds"), "%d: expected at most %d", s.Seeds, maxSeeds)
	}
	if s.Tolerance != "" {
		if r, err := parseRule(s.Tolerance, ""); err != nil || r.absolute != 0 {
			d.Fail(at("tolerance"), "%q: expected a percentage such as 2%%, exact or any: it applies to metrics of several units", s.Tolerance)
		}
	}
	if s.Better != "" && s.Better != "fail" && s.Better != "pass" {
		d.Fail(at("improvements"), "%q: expected fail or pass", s.Better)
	}
	for _, name := range slices.Sorted(maps.Keys(s.Metrics)) {
		unit, known := unitOf(name)
		_, err := parseRule(s.Metrics[name], unit)
		switch {
		case !known:
			d.Fail(at("metrics", name), "there is no such metric%s", cmp.Or(metrics.Hint(name), text.Hint(name, []string{digestRule})))
		case name == digestRule && s.Metrics[name] != "exact" && s.Metrics[name] != "any":
			d.Fail(at("metrics", name), "%q: expected exact or any", s.Metrics[name])
		case err != nil:
			d.Fail(at("metrics", name), "%v", err)
		}
	}
}

// unitOf returns the unit of a metric or pattern, "" if the matches have different units.
func unitOf(name string) (unit string, known bool) {
	if name == digestRule {
		return "", true
	}
	if m, ok := metrics.Lookup(name); ok {
		return m.Unit, true
	}
	for _, m := range metrics.All() {
		if !matches(name, m.Name) {
			continue
		}
		if known && unit != m.Unit {
			return "", true
		}
		unit, known = m.Unit, true
	}
	return unit, known
}

// matches reports whether a name ends in .* and covers a metric.
func matches(name, metric string) bool {
	return strings.HasSuffix(name, ".*") && strings.HasPrefix(metric, strings.TrimSuffix(name, "*"))
}

// ruleSet is the effective settings of one scenario.
type ruleSet struct {
	seeds  int
	layers []settings // most specific first
}

func (c *config) of(name string) ruleSet {
	own := c.Scenarios[name]
	return ruleSet{seeds: cmp.Or(own.Seeds, c.All.Seeds, 1), layers: []settings{own, c.All, {Tolerance: defaultTolerance}}}
}

// rule returns the longest matching rule of the most specific layer. By default exact metrics must
// be equal and sampled metrics have the tolerance.
func (g *ruleSet) rule(m *metrics.Metric) rule {
	for _, s := range g.layers {
		if text, ok := s.named(m.Name); ok {
			return mustRule(text, m.Unit)
		}
	}
	for _, s := range g.layers {
		switch {
		case !m.Exact && s.Tolerance != "":
			return mustRule(s.Tolerance, m.Unit)
		case m.Exact && s.Better == "pass" && m.Better == metrics.Neutral:
			return rule{text: "any", kind: ignore}
		case m.Exact && s.Better == "pass":
			return rule{text: "not worse", kind: within}
		case m.Exact && s.Better == "fail":
			return rule{text: "exact"}
		}
	}
	return rule{text: "exact"}
}

// digests reports whether runs must have the digests of the baseline.
func (g *ruleSet) digests() bool {
	for _, s := range g.layers {
		if text, ok := s.Metrics[digestRule]; ok {
			return text == "exact"
		}
	}
	return false
}

func (s *settings) named(metric string) (text string, ok bool) {
	if text, ok = s.Metrics[metric]; ok {
		return text, true
	}
	longest := 0
	for name, t := range s.Metrics { // the longest prefix is unique, so map order is irrelevant
		if matches(name, metric) && len(name) > longest {
			longest, text, ok = len(name), t, true
		}
	}
	return text, ok
}

// mustRule parses a rule that was already validated.
func mustRule(text, unit string) rule {
	r, err := parseRule(text, unit)
	if err != nil {
		panic("check: " + err.Error())
	}
	return r
}
