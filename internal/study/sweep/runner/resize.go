package runner

import (
	"cmp"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/topology"
)

const baseField = "scale.baseGPUs"

// A resizing has the overrides of one cell while they are rewritten.
type resizing struct {
	*study.Evaluator
	set   []file.Override
	notes notice.List // on the kinds of node that the cell adds or removes
}

// resize returns the overrides that a cell runs with, and notes on its nodes. The error is that of an invalid value or scenario.
func resize(e *study.Evaluator, set []file.Override) ([]file.Override, notice.List, error) {
	r := &resizing{Evaluator: e, set: slices.Clone(set)}
	err := r.rewrite(r.toRacks, r.toNodes)
	if err != nil {
		return nil, nil, err
	}
	r.dropTodaysCounts()
	err = r.fixVariedQuotas()
	return r.set, r.notes, err
}

// fixVariedQuotas keeps the quotas that an axis states from following the nodes, so that a cell has the quota of its label.
func (r *resizing) fixVariedQuotas() error {
	var holders []string
	for _, o := range r.set {
		holders = append(holders, r.Base.QuotaHolders(o)...)
	}
	if holders == nil {
		return nil
	}

	cell, invalid := r.Base.With(r.set...)
	if invalid != nil { // the cell reports the error
		return nil
	}
	scale := &cell.Scale
	isResized := cmp.Or(scale.Cluster, 1) != 1 || scale.Nodes != nil || scale.BaseGPUs != 0
	if !isResized || !scale.GrowsQuotas() {
		return nil
	}
	return r.add(file.Generated, "scale.fixedQuotas", file.Block(lists.Distinct(slices.Concat(scale.FixedQuotas, holders))))
}

// dropTodaysCounts removes each number of one GPU model's nodes that the cluster has anyway. Any entry of scale.nodes sorts
// the nodes, so the cell of today's size would otherwise have other ties than today, and not count as today.
func (r *resizing) dropTodaysCounts() {
	kindOf := func(o file.Override) string { return file.KindOfNodes(o.Path.String()) }
	others := slices.DeleteFunc(slices.Clone(r.set), func(o file.Override) bool { return kindOf(o) != "" })
	if len(others) == len(r.set) {
		return
	}
	uncounted, _, invalid := r.Resolve(others)
	if invalid != nil { // the counts complete the scenario, or the cell reports the error
		return
	}

	r.set = slices.DeleteFunc(r.set, func(o file.Override) bool {
		nodes, isKnown := uncounted.NodesOf(kindOf(o))
		return isKnown && o.Value.String() == strconv.Itoa(nodes)
	})
}

// A spelling returns the pairs of a path and a value that give an unscaled scenario a number of nodes.
type spelling func(listed *scenario.Scenario, nodes int) []string

func (r *resizing) rewrite(ofRacks, ofNodes spelling) error {
	scaleByRacks := func() error { return r.scaleByRacks(ofRacks) }
	scaleToNodes := func() error { return r.scaleToNodes(ofNodes) }
	for _, step := range []func() error{r.spellOutShape, r.spellOutRacks, scaleByRacks, r.shareQuotas, r.keepBase, scaleToNodes} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (r *resizing) toRacks(listed *scenario.Scenario, nodes int) []string {
	return r.toSize(size.WithoutGuess(listed.RackSizer(), listed), nodes)
}

func (r *resizing) toNodes(listed *scenario.Scenario, nodes int) []string {
	return r.toSize(size.WithoutGuess(listed.Sizer(), listed), nodes)
}

func (r *resizing) toSize(sizer scenario.Sizer, nodes int) []string {
	r.notes = sizer.Notes(nodes)
	return sizer.To(nodes)
}

func (r *resizing) find(path string) int {
	return slices.IndexFunc(r.set, func(o file.Override) bool { return o.Path.String() == path })
}

// take removes an override, and returns its value.
func (r *resizing) take(at int) file.Value {
	given := r.set[at].Value
	r.set = slices.Delete(r.set, at, at+1)
	return given
}

// add sets pairs of a path and a value last, so that no other override replaces them.
func (r *resizing) add(origin string, pairs ...string) error {
	for pair := range slices.Chunk(pairs, 2) {
		o, err := file.Set(origin, pair[0], pair[1])
		if err != nil {
			return err
		}
		r.set = append(r.set, o)
	}
	return nil
}

func refuse(given file.Value, path, format string, args ...any) error {
	return decode.Errorf(given.Origin, given.Node.Line, given.Node.Column, path, format, args...)
}

func countOf(given file.Value, path string) (int, error) {
	count, err := strconv.Atoi(given.String())
	if err != nil || count < 1 {
		return 0, refuse(given, path, "%s: expected a whole number above 0", decode.Quote(given.String()))
	}
	return count, nil
}

// shape returns that of the scenario, if it has racks of equal hosts and no levels above them.
func (r *resizing) shape() (shape file.Shape, isRegular bool) {
	listed := r.Base.Cluster.Synthetic
	if listed == nil || listed.Counts["hosts"] == 0 {
		return shape, false
	}
	for level, count := range listed.Counts {
		if count > 1 && level != "racks" && level != "hosts" {
			return shape, false
		}
	}
	return file.Shape{Racks: int64(max(1, listed.Counts["racks"])), Hosts: int64(listed.Counts["hosts"]), GPUs: int64(listed.GPUs)}, true
}

// spellOutShape replaces a shape or a file of nodes. A shape sets only what differs, so the nodes keep their model and labels.
func (r *resizing) spellOutShape() error {
	at := r.find(matrix.NodesPath)
	if at < 0 || r.set[at].Value.Node.ShortTag() != "!!str" {
		return nil
	}
	given := r.take(at)
	shape, notShape := file.ParseShape(given.Node.Value)
	if notShape != nil {
		return r.readNodes(given)
	}

	number := func(n int64) string { return strconv.FormatInt(n, 10) }
	today, isRegular := r.shape()
	switch {
	case !isRegular:
		return r.add(given.Origin, "cluster", "{synthetic: {}}", sweep.RacksField, number(shape.Racks), sweep.HostsField, number(shape.Hosts), sweep.GPUsField, number(shape.GPUs))
	case shape.Hosts == today.Hosts && shape.GPUs == today.GPUs:
		return r.add(given.Origin, sweep.RacksField, number(shape.Racks))
	case shape.IsSizeOf(today) && r.Base.Cluster.GPUModels != nil: // further hosts would be in no pool
		return r.add(given.Origin, matrix.NodesPath, number(shape.Hosts))
	}
	return r.add(given.Origin, sweep.RacksField, number(shape.Racks), sweep.HostsField, number(shape.Hosts), sweep.GPUsField, number(shape.GPUs))
}

func (r *resizing) readNodes(given file.Value) error {
	name := given.Node.Value
	if _, err := os.Stat(file.PathIn(r.Dir, name)); err != nil {
		return refuse(given, matrix.NodesPath, "%s: expected a whole number, NODESxGPUS such as 32x8, RACKSxNODESxGPUS or a file of nodes", decode.Quote(name))
	}
	return r.add(given.Origin, "cluster", "from: {file: "+strconv.Quote(name)+"}")
}

func (r *resizing) spellOutRacks() error {
	at := r.find(matrix.RacksPath)
	if at < 0 {
		return nil
	}
	given := r.take(at)
	if _, err := countOf(given, matrix.RacksPath); err != nil {
		return err
	}
	if _, isRegular := r.shape(); !isRegular {
		return refuse(given, matrix.RacksPath, "the cluster is no RACKSxNODESxGPUS: vary nodes instead")
	}
	return r.add(given.Origin, sweep.RacksField, given.String())
}

func changesCluster(o file.Override) bool { return strings.HasPrefix(o.Path.String()+".", "cluster.") }

// scaleByRacks gives more or fewer of the same racks the scenario that their number of nodes has.
func (r *resizing) scaleByRacks(spell spelling) error {
	at := r.find(sweep.RacksField)
	today, isRegular := r.shape()
	isScaled := r.Base.Scale.Cluster != 0 || len(r.Base.Scale.Nodes) > 0
	if at < 0 || !isRegular || isScaled {
		return nil
	}

	racks, invalid := countOf(r.set[at].Value, sweep.RacksField) // the scenario reports that
	resizesToo := func(o file.Override) bool {
		return o.Path.String() != sweep.RacksField && matrix.MayResize(o.Path.String())
	}
	if invalid != nil || racks > limits.Nodes.Int() || slices.ContainsFunc(r.set, resizesToo) {
		return nil
	}

	origin := r.take(at).Origin
	listed, err := r.unscaled(origin)
	if err != nil {
		return err
	}
	return r.add(origin, spell(listed, racks*int(today.Hosts))...)
}

// shareQuotas gives a size of a new cluster the quotas that a search for its size gives it.
func (r *resizing) shareQuotas() error {
	at := slices.IndexFunc(r.set, func(o file.Override) bool { return matrix.MayResize(o.Path.String()) })
	if at < 0 || !r.Base.IsNewCluster() {
		return nil
	}
	origin := r.set[at].Value.Origin
	listed, err := r.unscaled(origin)
	if err != nil {
		return err
	}
	return r.add(origin, size.QuotasAsShares(listed)...)
}

// unscaled resolves the cell with the nodes that it lists.
func (r *resizing) unscaled(origin string) (*scenario.Scenario, error) {
	listed := &resizing{Evaluator: r.Evaluator, set: slices.DeleteFunc(slices.Clone(r.set), isNodeCount)}
	if err := listed.add(origin, sweep.FactorField, "1"); err != nil {
		return nil, err
	}
	s, _, err := r.Resolve(listed.set)
	return s, err
}

func isNodeCount(o file.Override) bool { return o.Path.String() == matrix.NodesPath }

// keepBase lets proportional quotas and made-up jobs refer to the scenario's own cluster, although the cell lists other nodes.
func (r *resizing) keepBase() error {
	base := r.Base

	// The quota of a flavor must follow its own nodes, which one number cannot describe.
	growsQuotas := base.Scale.GrowsQuotas() && len(base.Flavors) <= 1
	refersToSize := growsQuotas || base.Workload.Synthetic != nil
	at := slices.IndexFunc(r.set, changesCluster)
	hasBase := base.Scale.BaseGPUs != 0 || r.find(baseField) >= 0
	if at < 0 || !refersToSize || hasBase {
		return nil
	}

	listedGPUs := func(set []file.Override) int64 {
		s, _, invalid := r.Resolve(slices.DeleteFunc(slices.Clone(set), isNodeCount))
		if invalid != nil { // the axes complete the scenario, or the cell reports the error
			return 0
		}
		return s.ListedGPUs() / topology.Milli
	}
	today := listedGPUs(nil)
	if today == 0 || today == listedGPUs(r.set) {
		return nil
	}
	return r.add(r.set[at].Value.Origin, baseField, strconv.FormatInt(today, 10))
}

// scaleToNodes replaces a number of nodes by a field that yields it. The other overrides may change the cluster that is scaled.
func (r *resizing) scaleToNodes(spell spelling) error {
	at := r.find(matrix.NodesPath)
	if at < 0 {
		return nil
	}
	given := r.take(at)
	nodes, err := countOf(given, matrix.NodesPath)
	if err != nil {
		return err
	}

	declared, err := r.unscaled(given.Origin)
	switch {
	case err != nil:
		return err
	case len(declared.Parsed().Scale.Nodes) > 0:
		return refuse(given, matrix.NodesPath, "scale.nodes sets them too: vary one of its entries")
	}
	return r.add(given.Origin, spell(declared, nodes)...)
}
