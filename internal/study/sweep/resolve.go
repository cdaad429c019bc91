package sweep

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
)

// ResolveCell returns the scenario that a sweep runs for some values of --vary. It fails if an axis other than
// that of the policies has several values.
func ResolveCell(e *study.Evaluator, axes []string) (*scenario.Scenario, error) {
	s, err := matrix.StudyOf(e.Base, e.Dir, axes)
	if err != nil {
		return nil, err
	}
	var set []file.Override
	for _, axis := range s.Axes[len(s.Axes)-len(axes):] { // without the policies that a study puts first
		switch {
		case axis.Paths[0] == policyPath:
			set = append(set, allPolicies(&axis))
		case len(axis.Points) == 1:
			set = append(set, axis.Points[0].Set...)
		default:
			return nil, fmt.Errorf("--vary %s: expected one value; `gangplan sweep` with the same flags and --out runs several", axis.Paths[0])
		}
	}
	if err := scaleToNodes(e, set); err != nil {
		return nil, err
	}
	resolved, _, err := e.Resolve(set)
	return resolved, err
}

// scaleToNodes replaces a number of nodes among overrides by a field that yields it. The other overrides may change
// the cluster that is scaled.
func scaleToNodes(e *study.Evaluator, set []file.Override) error {
	at := slices.IndexFunc(set, func(o file.Override) bool { return o.Path.String() == matrix.NodesPath })
	if at < 0 {
		return nil
	}
	given := set[at].Value
	nodes, err := strconv.Atoi(given.String())
	if err != nil || nodes < 1 {
		return decode.Errorf(given.Origin, given.Node.Line, given.Node.Column, matrix.NodesPath,
			"%s: expected a whole number above 0", decode.Quote(given.String()))
	}
	copy(set[at:], set[at+1:]) // the size is set last, so that no other override replaces it
	setSize := func(path string, value float64) (err error) {
		set[len(set)-1], err = file.Set(given.Origin, path, strconv.FormatFloat(value, 'f', -1, 64))
		return err
	}
	if err := setSize("scale.cluster", 1); err != nil {
		return err
	}
	declared, _, err := e.Resolve(set)
	switch {
	case err != nil:
		return err
	case len(declared.Parsed().Scale.Nodes) > 0:
		return decode.Errorf(given.Origin, given.Node.Line, given.Node.Column, matrix.NodesPath, "scale.nodes sets them too: vary one of its entries")
	case nodes > declared.Nodes() && e.Base.Scale.Cluster == 0 && growsWithinRack(declared):
		return setSize("cluster.synthetic.hosts", float64(nodes))
	}
	return setSize("scale.cluster", float64(nodes)/float64(declared.Nodes()))
}

// growsWithinRack reports whether further nodes can join a cluster's only rack, so that 32x8 grows to 36x8.
// scale.cluster would open a second rack. It is still needed where jobs or quotas refer to the declared size.
func growsWithinRack(s *scenario.Scenario) bool {
	f := s.Parsed()
	shape := f.Cluster.Synthetic
	isOnePlainRack := shape != nil && shape.Counts["hosts"] == s.Nodes() && shape.NVLinkHosts <= 1
	refersToSize := f.Workload.Synthetic != nil || f.Scale.Quotas == "proportional"
	return isOnePlainRack && !refersToSize
}
