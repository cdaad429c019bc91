package sweep

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// A Role says which question an axis asks.
type Role string

// The roles.
const (
	ChoiceRole  Role = "choice"  // which value is best
	NetworkRole Role = "network" // how slow a network is enough
	SizeRole    Role = "size"    // what each size gives
	DemandRole  Role = "demand"  // what more jobs need
)

// roleOrder is that of the sentences. Each holds the choices before it.
var roleOrder = []Role{ChoiceRole, NetworkRole, SizeRole, DemandRole}

func (a *Axis) role() Role {
	isSize := func(path string) bool { return path == matrix.NodesPath || path == "scale.cluster" }
	isOutsideFabric := func(path string) bool { return !strings.HasPrefix(path+".", "fabric.") }
	switch {
	case slices.ContainsFunc(a.Paths, isSize):
		return SizeRole
	case a.Sets("scale.demand"), a.Sets("scale.load"), a.Sets("workload.scale.load"):
		return DemandRole
	case len(a.Paths) > 0 && !slices.ContainsFunc(a.Paths, isOutsideFabric):
		return NetworkRole
	}
	return ChoiceRole
}

// setsNumber reports whether the axis has numbers for one field, whose name has a suffix.
func (a *Axis) setsNumber(suffix string) bool {
	return a.Numbers != nil && len(a.Paths) == 1 && strings.HasSuffix(a.Paths[0], suffix)
}

// A Dimension is an axis that varies, in the words of a review.
type Dimension struct {
	*Axis
	Index int // among the axes of the sweep
	Role  Role
	Title string // of a column, or of an axis of a chart

	today int // the position of the scenario's own value, or -1
}

// IsPolicy reports whether the values are policies, or the rows of the steps.
func (d *Dimension) IsPolicy() bool { return d.Sets(policyPath) }

func (d *Dimension) isRatio() bool { return d.setsNumber(".oversubscription") }

func (d *Dimension) isTimeout() bool {
	setsTimeout := slices.Contains(d.Paths, "waitForPodsReady.timeout") || slices.Contains(d.Paths, "waitForPodsReady")
	return d.Role == ChoiceRole && setsTimeout
}

func (d *Dimension) isStartUp() bool {
	return slices.ContainsFunc(d.Paths, func(path string) bool {
		return path == "timing.start" || path == "timing.start.median" || path == "timing.start.p99"
	})
}

func (d *Dimension) value(s *Setup) string { return s.cells[0].Values[d.Index] }

// Number returns a setup's value, or its position on an axis without numbers.
func (d *Dimension) Number(s *Setup) float64 {
	if d.Numbers == nil {
		return float64(s.at(d.Index))
	}
	return d.Numbers[s.at(d.Index)]
}

// IsToday reports whether a setup is known to have the scenario's own value.
func (d *Dimension) IsToday(s *Setup) bool { return s.at(d.Index) == d.today }

// Label writes a setup's value for a place under the Title, as "4:1".
func (d *Dimension) Label(s *Setup) string {
	switch {
	case d.IsPolicy():
		return ranking.SchedulerOf(d.value(s))
	case d.isRatio():
		return d.value(s) + ":1"
	case d.Role == DemandRole && d.Numbers != nil:
		return d.value(s) + "×"
	}
	return d.value(s)
}

// Phrase writes a setup's value so that it stands alone, as "4:1 uplinks".
func (d *Dimension) Phrase(s *Setup) string {
	switch {
	case d.IsPolicy():
		return d.Label(s)
	case d.isRatio():
		return d.Label(s) + " " + d.Title
	case d.Role == SizeRole:
		return text.Count(d.size(s), d.unit())
	case d.Role == DemandRole && d.Numbers != nil && d.Number(s) == 1:
		return "today's " + d.Title
	case d.Role == DemandRole && d.Numbers != nil && d.Number(s) == 2:
		return "twice the " + d.Title
	case d.Role == DemandRole && d.Numbers != nil:
		return d.value(s) + " times the " + d.Title
	}
	return d.Title + " " + d.value(s)
}

// size counts a setup's cluster in the unit of an axis of sizes.
func (d *Dimension) size(s *Setup) int {
	if d.setsNumber(matrix.NodesPath) {
		return int(d.Number(s))
	}
	return s.gpus()
}

func (d *Dimension) unit() string {
	if d.setsNumber(matrix.NodesPath) {
		return "node"
	}
	return "GPU"
}

// Describe names a setup on some dimensions, as "12 nodes at twice the demand". A comma would not show where it ends in a list.
func Describe(s *Setup, on []*Dimension) string {
	return strings.Join(lists.Map(on, func(d *Dimension) string { return d.Phrase(s) }), " at ")
}

// dimensions returns them in an order that does not depend on that of the study.
func (g *pointGrid) dimensions() []*Dimension {
	all := lists.Map(g.varying, func(axis int) *Dimension {
		a := &g.Axes[axis]
		d := &Dimension{Axis: a, Index: axis, Role: a.role(), Title: a.Name}
		if d.isRatio() { // the name has the level if two levels vary
			d.Title = strings.NewReplacer("oversubscription", "uplinks", ".", " ").Replace(a.Name)
		}
		d.today = g.todayOn(d)
		return d
	})

	place := func(d *Dimension) int {
		if d.IsPolicy() {
			return -1
		}
		return slices.Index(roleOrder, d.Role)
	}
	slices.SortFunc(all, func(a, b *Dimension) int { return cmp.Or(place(a)-place(b), cmp.Compare(a.Name, b.Name)) })
	return all
}

// todayOn also finds today's size and demand if another axis lacks its own value.
func (g *pointGrid) todayOn(d *Dimension) int {
	isToday := func(p *point) bool {
		switch {
		case g.Today == nil:
			return false
		case d.IsPolicy():
			return p.cells[0].Policy == g.Today.knownPolicy()
		case g.Today.At != nil:
			return p.at(d.Index) == g.Today.At[d.Index]
		case d.Role == SizeRole:
			return float64(p.gpus()) == math.Round(g.Today.GPUs)
		}
		return d.Role == DemandRole && d.Numbers != nil && d.Numbers[p.at(d.Index)] == 1
	}
	if at := slices.IndexFunc(g.points, isToday); at >= 0 {
		return g.points[at].at(d.Index)
	}
	return -1
}
