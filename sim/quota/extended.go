package quota

import "slices"

// ExtendedQuota is a group's quota of one extended resource, in whole units.
type ExtendedQuota struct {
	Name  string
	Quota []Quota // parallel to Group.Flavors
}

// Extended returns the sorted names of the extended resources that have quota. The resource number
// of the i-th is Resources + i.
func (t *Tree) Extended() []string { return t.extended }

// Flavors returns the number of flavors, up to the last that has quota.
func (t *Tree) Flavors() int { return int(t.firstExtended) / Resources }

// Of is the function Of for any resource number, extended resources included.
func (t *Tree) Of(flavor int32, resource int) FR {
	if resource < Resources {
		return Of(flavor, resource)
	}
	return t.firstExtended + FR(int(flavor)*len(t.extended)+resource-Resources)
}

// Resource returns the resource number of any flavor-resource of the tree.
func (t *Tree) Resource(fr FR) int {
	if fr < t.firstExtended {
		return fr.Resource()
	}
	return Resources + int(fr-t.firstExtended)%len(t.extended)
}

// Flavor returns the flavor of any flavor-resource of the tree.
func (t *Tree) Flavor(fr FR) int32 {
	if fr < t.firstExtended {
		return fr.Flavor()
	}
	return int32(fr-t.firstExtended) / int32(len(t.extended))
}

// CoversExtended reports whether the group has quota for an extended resource.
func (g *Group) CoversExtended(name string) bool {
	return slices.ContainsFunc(g.Extended, func(e ExtendedQuota) bool { return e.Name == name })
}

// numberExtended places the extended flavor-resources after all others.
func (t *Tree) numberExtended(flavors int32) {
	groups := slices.Concat(t.groups...)
	for c := range t.cohorts {
		groups = append(groups, t.cohorts[c].Groups...)
	}
	for _, g := range groups {
		for _, e := range g.Extended {
			t.extended = append(t.extended, e.Name)
		}
	}
	slices.Sort(t.extended)
	t.extended = slices.Compact(t.extended)
	t.firstExtended = FR(flavors * Resources)
	t.frs = flavors * int32(t.resources())
}

func (t *Tree) resources() int { return Resources + len(t.extended) }

// extendShare raises a share to that of an extended resource, if one dominates.
func (t *Tree) extendShare(s *Share, node int32, items []Item, sign int64) {
	for r := Resources; r < t.resources(); r++ {
		var borrowed int64
		for f := range int32(t.Flavors()) {
			fr := t.Of(f, r)
			over := t.cells[t.at(node, fr)].usage - t.cells[t.at(node, fr)].subtree
			for _, it := range items {
				if it.FR == fr {
					over += sign * it.Amount
				}
			}
			borrowed += max(0, over)
		}
		s.Borrowing = s.Borrowing || borrowed > 0
		if lend := t.lendable[int(node)*t.resources()+r]; lend > 0 && ratio(borrowed, lend) > s.ratio() {
			s.Borrowed, s.Lendable, s.Dominant = borrowed, lend, int8(min(r, 127))
		}
	}
}
