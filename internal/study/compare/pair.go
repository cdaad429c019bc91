package compare

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// pairing groups the runs of two sides by dimension values, and pairs each group by seed.
type pairing struct {
	a, b      *Side
	kept      []string // dimensions that define groups
	differ    []string // dimensions with one value per side, different between the sides
	groups    []group
	unmatched []string // descriptions of groups that only one side has
}

// group is the runs of both sides with the same dimension values.
type group struct {
	of    []Dimension
	a, b  []*run
	pairs [][2]*run // by seed
}

func pair(a, b *Side) (*pairing, error) {
	p := &pairing{a: a, b: b}
	p.sortDimensions()
	p.makeGroups()
	if len(p.groups) == 0 {
		return nil, fmt.Errorf("no run of %s matches one of %s: they have %s and %s", a.Path, b.Path, listDimensions(a.runs), listDimensions(b.runs))
	}
	for i := range p.groups {
		p.groups[i].pairSeeds()
	}
	return p, nil
}

// sortDimensions classifies each dimension as defining groups or as distinguishing the sides.
func (p *pairing) sortDimensions() {
	names := lists.Distinct(append(p.a.runs[0].dimensions(), p.b.runs[0].dimensions()...))
	for _, name := range names {
		a, b := valuesOf(p.a.runs, name), valuesOf(p.b.runs, name)
		switch {
		case len(a) > 1 || len(b) > 1:
			p.kept = append(p.kept, name)
		case !slices.Equal(a, b):
			p.differ = append(p.differ, name)
		}
	}
}

func valuesOf(runs []run, name string) []string {
	return lists.Distinct(lists.Map(runs, func(r run) string { return r.value(name) }))
}

func listDimensions(runs []run) string {
	all := lists.Distinct(lists.Map(runs, func(r run) string { return formatDimensions(r.at) }))
	const few = 4
	if len(all) > few {
		return fmt.Sprintf("%s and %d more", strings.Join(all[:few], "; "), len(all)-few)
	}
	return strings.Join(all, "; ")
}

func (p *pairing) groupKey(r *run) []Dimension {
	return lists.Map(p.kept, func(name string) Dimension { return Dimension{name, r.value(name)} })
}

// makeGroups makes the groups in the order of the first side.
func (p *pairing) makeGroups() {
	var all []group
	find := func(r *run) *group {
		at := p.groupKey(r)
		i := slices.IndexFunc(all, func(g group) bool { return slices.Equal(g.of, at) })
		if i < 0 {
			i = len(all)
			all = append(all, group{of: at})
		}
		return &all[i]
	}
	for i := range p.a.runs {
		g := find(&p.a.runs[i])
		g.a = append(g.a, &p.a.runs[i])
	}
	for i := range p.b.runs {
		g := find(&p.b.runs[i])
		g.b = append(g.b, &p.b.runs[i])
	}
	for _, g := range all {
		switch {
		case len(g.a) == 0:
			p.unmatched = append(p.unmatched, formatDimensions(g.of)+" is in B only")
		case len(g.b) == 0:
			p.unmatched = append(p.unmatched, formatDimensions(g.of)+" is in A only")
		default:
			p.groups = append(p.groups, g)
		}
	}
}

// pairSeeds pairs runs of the same seed. One run on each side is a pair whatever its seed.
func (g *group) pairSeeds() {
	if len(g.a) == 1 && len(g.b) == 1 {
		g.pairs = [][2]*run{{g.a[0], g.b[0]}}
		return
	}
	for _, x := range g.a {
		i := slices.IndexFunc(g.b, func(y *run) bool { return y.Manifest.Seed == x.Manifest.Seed })
		if i >= 0 {
			g.pairs = append(g.pairs, [2]*run{x, g.b[i]})
		}
	}
}

// seedsChangeNothing reports whether the pairs are one observation.
func (g *group) seedsChangeNothing() bool {
	return g.repeats(func(r *run) metrics.Values { return r.Summary.Metrics })
}

// jobsRepeat reports whether all pairs have the same tables of jobs, which are those of a first replay.
func (g *group) jobsRepeat() bool { return g.repeats(func(*run) metrics.Values { return nil }) }

func (g *group) repeats(values func(*run) metrics.Values) bool {
	onSide := func(side int) bool {
		return ranking.SeedsChangeNothing(g.pairs, func(p [2]*run) (string, metrics.Values) {
			return p[side].Manifest.Digest, values(p[side])
		})
	}
	return onSide(0) && onSide(1)
}
