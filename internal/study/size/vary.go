package size

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Nodes is a pseudo-field that sets the node count through a scenario.Sizer. Jobs are unchanged.
const Nodes = "nodes"

const maxValues = 1_000_000

// Vary is one scenario field, or several that vary in lockstep.
type Vary struct{ axes []axis }

// axis is a field with its values, as they are written in a scenario.
type axis struct {
	path   string
	values []string
}

// ParseVary parses FIELD=LO..HI[:STEP] or FIELD=A,B,C, where FIELD is a path in f or nodes. A range
// may descend and always includes HI. All fields must have the same number of values.
func ParseVary(specs []string, f *file.File) (*Vary, error) {
	v := &Vary{}
	for _, spec := range specs {
		a, err := parseAxis(spec, f)
		if err == nil {
			err = v.checkPath(a.path)
		}
		if err != nil {
			return nil, fmt.Errorf("--vary %s: %w", spec, err)
		}
		if first := v.axes; first != nil && len(first[0].values) != len(a.values) {
			return nil, fmt.Errorf("--vary %s: %s, but %s has %d: fields varied together need the same number of values",
				spec, text.Count(len(a.values), "value"), first[0].path, len(first[0].values))
		}
		v.axes = append(v.axes, *a)
	}
	if v.axes == nil {
		return nil, fmt.Errorf("nothing is varied: expected --vary FIELD=LO..HI")
	}
	return v, v.distinct()
}

// spellOutUplinks gives the short name uplinks the path of its field. It returns an evaluator whose scenario has a fabric.
func (v *Vary) spellOutUplinks(e *study.Evaluator) (*study.Evaluator, error) {
	named := lists.Find(v.axes, func(a *axis) bool { return a.path == file.UplinksPath })
	if named == nil {
		return e, nil
	}
	uplinks, err := scenario.UplinksOf(e.Base, e.Dir, false)
	if err != nil {
		return nil, err
	}
	named.path = uplinks.Field
	if uplinks.Fabric == nil {
		return e, nil
	}

	base, err := e.Base.With(uplinks.Fabric...)
	if err != nil {
		return nil, err
	}
	return e.On(base), nil
}

// checkPath rejects the policy, racks and fields that are already varied.
func (v *Vary) checkPath(path string) error {
	if path == "policy" || path == "policies" {
		return fmt.Errorf("each policy is sized separately: select policies with --policy")
	}
	if path == "racks" {
		return fmt.Errorf("a search counts nodes: give the nodes of one rack as the step, as in nodes=24..48:8, or use `sweep --vary racks=3..6`")
	}
	if v.varies(path) {
		return fmt.Errorf("%s is varied already", path)
	}
	return nil
}

// distinct rejects repeated values.
func (v *Vary) distinct() error {
	seen := map[string]bool{}
	for i := range v.Len() {
		text := label(v.Values(i))
		if seen[text] {
			return fmt.Errorf("--vary: %s: %s is listed twice", v.Field(), text)
		}
		seen[text] = true
	}
	return nil
}

func parseAxis(spec string, f *file.File) (*axis, error) {
	path, values, ok := strings.Cut(spec, "=")
	if path = strings.TrimSpace(path); !ok || path == "" {
		return nil, fmt.Errorf("expected FIELD=LO..HI, as in nodes=4..16 or waitForPodsReady.timeout=1m..30m")
	}
	a := &axis{path: path}
	lo, hi, isRange := strings.Cut(values, "..")
	if !isRange {
		for value := range strings.SplitSeq(values, ",") {
			a.values = append(a.values, strings.TrimSpace(value))
			if a.values[len(a.values)-1] == "" {
				return nil, fmt.Errorf("an empty value: expected LO..HI or comma-separated values")
			}
		}
		return a, nil
	}
	hi, step, _ := strings.Cut(hi, ":")
	lo = strings.TrimSpace(lo)
	err := a.span(lo, strings.TrimSpace(hi), strings.TrimSpace(step))
	if err != nil && path != Nodes && path != file.UplinksPath {
		// An unknown field is a more useful error than its invalid values.
		set, wrong := file.Set("", path, lo)
		if wrong == nil {
			_, wrong = f.With(set)
		}
		err = cmp.Or(wrong, err)
	}
	return a, err
}

// span fills in the values from lo to hi inclusive.
func (a *axis) span(lo, hi, step string) error {
	values, err := matrix.Steps(a.path, lo, hi, step, maxValues)
	if err != nil {
		return err
	}
	last, err := matrix.Steps(a.path, hi, hi, step, 1)
	if err != nil {
		return err
	}
	if a.values = values; values[len(values)-1] != last[0] {
		a.values = append(values, last[0])
	}
	return nil
}

// Len returns how many values there are.
func (v *Vary) Len() int { return len(v.axes[0].values) }

// Field joins the paths of the varied fields.
func (v *Vary) Field() string {
	return strings.Join(lists.Map(v.axes, func(a axis) string { return a.path }), " + ")
}

// Values returns the i-th value of each field.
func (v *Vary) Values(i int) []string {
	return lists.Map(v.axes, func(a axis) string { return a.values[i] })
}

// Extreme returns "smallest" if the first field ascends, "largest" if it descends, else "first".
func (v *Vary) Extreme() string {
	up, down := true, true
	var before float64
	for i, text := range v.axes[0].values {
		x, ok := matrix.NumberOf(v.axes[0].path, text)
		up = up && ok && (i == 0 || x > before)
		down = down && ok && (i == 0 || x < before)
		before = x
	}
	switch {
	case up:
		return "smallest"
	case down:
		return "largest"
	}
	return "first"
}

// ofWorkload reports whether a field changes the jobs on purpose.
func (v *Vary) ofWorkload() bool {
	return slices.ContainsFunc(v.axes, func(a axis) bool { return strings.HasPrefix(a.path, "workload") || ranking.ChangesLoad(a.path) })
}

// changesLoad reports whether a field changes the jobs or the cluster.
func (v *Vary) changesLoad() bool {
	ofCluster := func(a axis) bool {
		return a.path == Nodes || a.path == "scale.cluster" || strings.HasPrefix(a.path, "cluster")
	}
	return v.ofWorkload() || slices.ContainsFunc(v.axes, ofCluster)
}

// builder returns the constructor of the i-th scenario. It rejects conflicting fields.
func (v *Vary) builder(e *study.Evaluator, sizer scenario.Sizer) (func(i int) (*scenario.Scenario, error), error) {
	for _, i := range []int{0, v.Len() - 1} {
		if err := v.contradicts(e.Base, i, sizer); err != nil {
			return nil, err
		}
	}
	return func(i int) (*scenario.Scenario, error) {
		overrides, err := v.overrides(i, sizer)
		if err != nil {
			return nil, err
		}
		s, _, err := e.Resolve(slices.Concat(overrides...))
		if err != nil {
			return nil, err
		}
		return s, v.checkNodes(i, s)
	}, nil
}

func (v *Vary) varies(path string) bool {
	return slices.ContainsFunc(v.axes, func(a axis) bool { return a.path == path })
}

// contradicts detects two overrides whose result depends on their order.
func (v *Vary) contradicts(f *file.File, i int, sizer scenario.Sizer) error {
	if len(v.axes) == 1 {
		return nil
	}
	overrides, err := v.overrides(i, sizer)
	if err != nil {
		return err
	}
	for b := range overrides {
		for a := range b {
			one, err := f.With(slices.Concat(overrides[a], overrides[b])...)
			if err != nil {
				return err
			}
			other, err := f.With(slices.Concat(overrides[b], overrides[a])...)
			if err != nil {
				return err
			}
			if one.Fingerprint() != other.Fingerprint() {
				return fmt.Errorf("--vary: %s and %s set the same field: vary one of them", v.axes[a].path, v.axes[b].path)
			}
		}
	}
	return nil
}

// checkNodes verifies the node count, which another varied field may have changed.
func (v *Vary) checkNodes(i int, s *scenario.Scenario) error {
	for _, a := range v.axes {
		if got := strconv.Itoa(s.Nodes()); a.path == Nodes && got != a.values[i] {
			return fmt.Errorf("--vary: %s: with %s there are %s nodes: vary %s, or the cluster, not both", v.Field(), label(v.Values(i)), got, Nodes)
		}
	}
	return nil
}

// isMixed reports whether some nodes of a run differ in the model or number of their GPUs, or in their flavors.
func isMixed(c *sim.Config, nodes []topology.Node) bool {
	if len(nodes) == 0 {
		return false
	}
	first := &nodes[0]
	return slices.ContainsFunc(nodes, func(n topology.Node) bool {
		hasOneOnly := func(f topology.Flavor) bool { return f.Has(&n) != f.Has(first) }
		return n.Model != first.Model || n.Allocatable[topology.GPU] != first.Allocatable[topology.GPU] || slices.ContainsFunc(c.Flavors, hasOneOnly)
	})
}

// overrides returns those of the i-th value, for each axis.
func (v *Vary) overrides(i int, sizer scenario.Sizer) ([][]file.Override, error) {
	out := make([][]file.Override, len(v.axes))
	for k, a := range v.axes {
		value := a.values[i]
		pairs := []string{a.path, value}
		if a.path == Nodes {
			n, err := strconv.ParseUint(value, 10, 31)
			if err != nil || n == 0 {
				return nil, fmt.Errorf("--vary: nodes: %q: expected a whole number above 0", value)
			}
			pairs = sizer.To(int(n))
		}

		for pair := range slices.Chunk(pairs, 2) {
			o, err := file.Set("--vary", pair[0], pair[1])
			if err != nil {
				return nil, err
			}
			out[k] = append(out[k], o)
		}
	}
	return out, nil
}
