package check

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// The files of a scenario NAME.
const (
	scenarioSuffix = ".yaml"
	baselineSuffix = ".baseline.yaml"
	recordSuffix   = ".transitions.gz"
	folderScenario = "scenario.yaml" // in a folder NAME, as init writes it
)

// baseline holds the last accepted results of a scenario.
type baseline struct {
	APIVersion string       `yaml:"apiVersion,required"`
	Kind       string       `yaml:"kind,required"`
	Version    string       `yaml:"gangplan,required"` // the version that wrote it
	Hash       string       `yaml:"scenario,required"`
	Demand     string       `yaml:"demand,required"` // hash of the nodes and jobs alone
	Seeds      []uint64     `yaml:"seeds,required"`
	Policies   []basePolicy `yaml:"policies,required"`

	// AsToday says that the lasting changes of the scenario held from time 0 on. Otherwise they had their dates.
	AsToday bool `yaml:"asToday"`

	Untested  map[string]string `yaml:"untested"`  // see Loaded
	Manifests *baseManifests    `yaml:"manifests"` // nil if the scenario has none
}

// basePolicy is one policy. Lists have an entry for each seed.
type basePolicy struct {
	Label       string              `yaml:"label,required"`
	Policy      string              `yaml:"policy,required"`
	Parameters  map[string]string   `yaml:"parameters"` // see storedParams
	Digests     []string            `yaml:"digests,required"`
	Transitions []int               `yaml:"transitions,required"` // count per run
	Metrics     map[string][]string `yaml:"metrics,required"`

	// These have an entry for each replay of each seed, or none; see replays.go.
	ReplayDigests []string            `yaml:"replayDigests"`
	Replays       map[string][]string `yaml:"replays"`

	KeepsQuotas bool `yaml:"keepsQuotas"` // set only for a user's policy, whose next edit may ignore them

	HasLoop bool `yaml:"hasEvictionLoop"` // some run or replay has a lasting one

	// Overruled has the stated parameters that packing has replaced. It is nil without packing.
	Overruled map[string]string `yaml:"overruled"`

	values, replayValues map[string][]value
}

type value struct {
	number float64
	null   bool
}

const (
	baselineKind = "Baseline"
	nullText     = "none" // YAML's own null reads like a forgotten value
)

// loadBaseline returns nil if the file does not exist. The error is a decode.Errors.
func loadBaseline(f string) (*baseline, error) {
	if _, err := os.Lstat(f); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	b := &baseline{}
	d, err := file.LoadDocument(f, baselineKind, "a baseline, as check --update writes it", b)
	if err != nil {
		return nil, err
	}
	b.check(d)
	return b, d.Err()
}

// check parses the values and requires one list entry per seed.
func (b *baseline) check(d *file.Document) {
	if len(b.Seeds) == 0 {
		d.Fail([]any{"seeds"}, "the list is empty: expected at least one")
	}
	if len(b.Policies) == 0 {
		d.Fail([]any{"policies"}, "the list is empty: expected at least one")
	}
	for i := range b.Policies {
		p := &b.Policies[i]
		at := func(steps ...any) []any { return append([]any{"policies", i}, steps...) }
		b.checkLength(d, at("digests"), len(p.Digests))
		b.checkLength(d, at("transitions"), len(p.Transitions))
		for k, text := range p.Digests {
			if _, err := strconv.ParseUint(text, 16, 64); err != nil || len(text) != 16 {
				d.Fail(at("digests", k), "%q: expected 16 hexadecimal digits", text)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(p.Metrics)) {
			b.checkLength(d, at("metrics", name), len(p.Metrics[name]))
		}
		p.values = parseValues(d, p.Metrics, func(steps ...any) []any { return append(at("metrics"), steps...) })
		p.checkReplays(d, len(b.Seeds), at)
	}
}

// parseValues takes at, which makes a path within the mapping.
func parseValues(d *file.Document, texts map[string][]string, at func(...any) []any) map[string][]value {
	values := map[string][]value{}
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		for k, text := range texts[name] {
			v, err := parseValue(text)
			if err != nil {
				d.Fail(at(name, k), "%v", err)
			}
			values[name] = append(values[name], v)
		}
	}
	return values
}

func (b *baseline) checkLength(d *file.Document, at []any, n int) {
	if n != len(b.Seeds) {
		d.Fail(at, "%s: expected %d, one for each seed", text.Count(n, "value"), len(b.Seeds))
	}
}

func parseValue(text string) (value, error) {
	if text == nullText {
		return value{null: true}, nil
	}
	v, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsInf(v, 0) || math.IsNaN(v) {
		return value{}, fmt.Errorf("%q: expected a number, or none", text)
	}
	return value{number: v}, nil
}

// text returns the shortest form that round-trips.
func (v value) text() string {
	if v.null {
		return nullText
	}
	return strconv.FormatFloat(v.number, 'g', -1, 64)
}

func newBaseline(e *entry, version string) *baseline {
	b := &baseline{APIVersion: file.APIVersion, Kind: baselineKind, Version: release(version),
		Hash: "sha256:" + e.scenario.Hash(), Demand: "sha256:" + e.scenario.Demand(), Seeds: e.seeds, Untested: e.untested, AsToday: e.scenario.HasOtherPast()}
	b.Manifests = acceptManifests(e.manifests)
	for i := range e.policies {
		p := &e.policies[i]
		out := basePolicy{Label: p.Label, Policy: p.Name, Parameters: storedParams(p.PolicyChoice), values: e.values(p)}
		for _, r := range p.runs {
			out.Digests = append(out.Digests, r.measured.Digest)
			out.Transitions = append(out.Transitions, r.transitions)
			if r.replayed != nil {
				out.addReplays(r.replayed)
			}
			out.HasLoop = out.HasLoop || cmp.Or(r.replayed, r.measured).Loop.IsLasting()
		}
		out.KeepsQuotas = isOwn(&p.PolicyChoice) && !p.ignoresQuotas()
		out.Overruled = p.Overruled()
		b.Policies = append(b.Policies, out)
	}
	return b
}

// storedParams returns the parameters that lack their default, and the exact release of Kueue.
func storedParams(c scenario.PolicyChoice) map[string]string {
	defaults := c.Declaration.Complete(nil)
	out := map[string]string{}
	for name, v := range c.Declaration.Complete(c.Params) {
		if v != defaults[name] {
			out[name] = v
		}
	}
	if release := kueueOf(&c); release != "" {
		out[kueueParam] = release
	}
	if c.Root() == "native-gang" { // whose default follows Kubernetes
		out["kubernetes"] = c.Declaration.Complete(c.Params)["kubernetes"]
	}
	return out
}

// release maps pseudo-versions to "devel", because a commit cannot contain its own version.
func release(version string) string {
	if strings.HasPrefix(version, "v") && !strings.ContainsAny(version, "-+") {
		return version
	}
	return "devel"
}

// write puts each metric on its own line, so that a diff of two baselines lists the changes.
func (b *baseline) write(subject string) []byte {
	var w bytes.Buffer
	fmt.Fprintf(&w, "# Baseline of %s, written by `gangplan check --update`. Review the diff before committing.\n", subject)
	fmt.Fprintf(&w, "apiVersion: %s\nkind: %s\ngangplan: %s\n", b.APIVersion, b.Kind, quoted(b.Version))
	fmt.Fprintf(&w, "scenario: %s\ndemand: %s\n", quoted(b.Hash), quoted(b.Demand))
	fmt.Fprintf(&w, "seeds: %s\n", flow(b.Seeds, func(s uint64) string { return strconv.FormatUint(s, 10) }))
	if b.AsToday {
		fmt.Fprintf(&w, "asToday: true\n")
	}
	if len(b.Untested) > 0 {
		fmt.Fprintf(&w, "untested:\n")
	}
	for _, name := range slices.Sorted(maps.Keys(b.Untested)) {
		fmt.Fprintf(&w, "  %s: %s\n", quoted(name), quoted(b.Untested[name]))
	}
	b.Manifests.write(&w)
	fmt.Fprintf(&w, "policies:\n")
	for i := range b.Policies {
		p := &b.Policies[i]
		fmt.Fprintf(&w, "- label: %s\n  policy: %s\n", quoted(p.Label), quoted(p.Policy))
		if len(p.Parameters) > 0 {
			fmt.Fprintf(&w, "  parameters:\n")
		}
		for _, name := range slices.Sorted(maps.Keys(p.Parameters)) {
			fmt.Fprintf(&w, "    %s: %s\n", name, quoted(p.Parameters[name]))
		}
		p.writeOverruled(&w)
		fmt.Fprintf(&w, "  digests: %s\n", flow(p.Digests, quoted))
		fmt.Fprintf(&w, "  transitions: %s\n", flow(p.Transitions, strconv.Itoa))
		if p.KeepsQuotas {
			fmt.Fprintf(&w, "  keepsQuotas: true\n")
		}
		if p.HasLoop {
			fmt.Fprintf(&w, "  hasEvictionLoop: true\n")
		}
		p.writeReplays(&w)
		fmt.Fprintf(&w, "  metrics:\n")
		for _, name := range p.names() {
			key := name
			if metrics.OnDemand(name) {
				key = quoted(name)
			}
			fmt.Fprintf(&w, "    %s: %s\n", key, flow(p.values[name], value.text))
		}
	}
	return w.Bytes()
}

// names lists the metrics in registry order, then those that rules name, then the unknown ones.
func (p *basePolicy) names() (names []string) {
	for _, m := range metrics.All() {
		if _, ok := p.values[m.Name]; ok {
			names = append(names, m.Name)
		}
	}
	return slices.Concat(names, onDemand(p.values), p.unknown())
}

// unknown lists the baseline's metrics that the registry lacks.
func (p *basePolicy) unknown() (names []string) {
	for _, name := range slices.Sorted(maps.Keys(p.values)) {
		if _, ok := metrics.Lookup(name); !ok {
			names = append(names, name)
		}
	}
	return names
}

// quoted returns a JSON string, which is also valid YAML.
func quoted(s string) string { return tableprint.MustMarshal(s) }

func flow[T any](list []T, text func(T) string) string {
	parts := lists.Map(list, text)
	return "[" + strings.Join(parts, ", ") + "]"
}
