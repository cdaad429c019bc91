package quota

// Used returns what a queue's admitted jobs are charged, over all flavors.
func (t *Tree) Used(q int32) (sum Amounts) {
	for fr := range int32(t.firstExtended) {
		sum[fr%Resources] += t.cells[t.at(q, FR(fr))].usage
	}
	return sum
}

// Fits reports whether a queue has quota available for a request in each group's first flavor.
func (t *Tree) Fits(q int32, req Amounts) bool { return t.within(q, req, t.Available) }

// Lists reports whether a resource group of the queue covers the resource.
func (t *Tree) Lists(q int32, resource int) bool {
	for i := range t.groups[q] {
		if t.groups[q][i].Covers[resource] {
			return true
		}
	}
	return false
}

// AppendWith appends the usage of a request under a choice of flavors, given as a bit set.
func (t *Tree) AppendWith(items []Item, q int32, req Amounts, choice uint64) []Item {
	for _, g := range t.groups[q] {
		for _, f := range g.Flavors {
			for r, covered := range g.Covers {
				if covered && req[r] != 0 && choice>>f.Flavor&1 == 1 {
					items = append(items, Item{Of(f.Flavor, r), req[r]})
				}
			}
		}
	}
	return items
}

func (t *Tree) within(q int32, req Amounts, room func(int32, FR) int64) bool {
	for _, g := range t.groups[q] {
		for r, covered := range g.Covers {
			if covered && len(g.Flavors) > 0 && req[r] > room(q, Of(g.Flavors[0].Flavor, r)) {
				return false
			}
		}
	}
	return true
}

// Add charges a request to a queue, to each group's first flavor.
func (t *Tree) Add(q int32, req Amounts) { t.eachFirst(q, req, t.Use) }

// Remove gives a request back.
func (t *Tree) Remove(q int32, req Amounts) { t.eachFirst(q, req, t.Free) }

// AppendFirst appends what a request takes of each group's first flavor.
func (t *Tree) AppendFirst(items []Item, q int32, req Amounts) []Item {
	t.eachFirst(q, req, func(_ int32, fr FR, v int64) { items = append(items, Item{fr, v}) })
	return items
}

func (t *Tree) eachFirst(q int32, req Amounts, f func(int32, FR, int64)) {
	for _, g := range t.groups[q] {
		for r, covered := range g.Covers {
			if covered && len(g.Flavors) > 0 && req[r] != 0 {
				f(q, Of(g.Flavors[0].Flavor, r), req[r])
			}
		}
	}
}
