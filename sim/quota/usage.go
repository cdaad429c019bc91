package quota

// Use charges an amount of a flavor-resource to a node. What its local quota does not
// cover counts at its parent too.
func (t *Tree) Use(node int32, fr FR, v int64) {
	t.touch(node)
	for {
		i := t.at(node, fr)
		room := max(0, t.cells[i].local-t.cells[i].usage)
		t.set(i, t.cells[i].usage+v)
		if v <= room || t.parent[node] == None {
			return
		}
		v -= room
		node = t.parent[node]
	}
}

// Free takes an amount back, the part that counts at the parent first.
func (t *Tree) Free(node int32, fr FR, v int64) {
	t.touch(node)
	t.frees[t.Root(node)]++
	for {
		i := t.at(node, fr)
		above := t.cells[i].usage - t.cells[i].local
		t.set(i, t.cells[i].usage-v)
		if above <= 0 || t.parent[node] == None {
			return
		}
		v = min(v, above)
		node = t.parent[node]
	}
}

// Releases grows whenever a node may have got more room: by a fall of usage in its cohort tree, or by another quota.
func (t *Tree) Releases(node int32) int64 { return t.frees[t.Root(node)] + t.rewinds + t.version }

// UseAll and FreeAll charge and take back a list.
func (t *Tree) UseAll(node int32, items []Item) {
	for _, it := range items {
		t.Use(node, it.FR, it.Amount)
	}
}

// FreeAll takes a list back.
func (t *Tree) FreeAll(node int32, items []Item) {
	for _, it := range items {
		t.Free(node, it.FR, it.Amount)
	}
}

// touch records a usage change outside a simulation.
func (t *Tree) touch(node int32) {
	if t.open == 0 && !t.isTouched[node] {
		t.isTouched[node] = true
		t.touched = append(t.touched, node)
	}
}

// EachTouched calls f once for each node touched since the last call, but not for its ancestors.
func (t *Tree) EachTouched(f func(node int32)) {
	for _, node := range t.touched {
		t.isTouched[node] = false
		f(node)
	}
	t.touched = t.touched[:0]
}

func (t *Tree) set(i int32, v int64) {
	if t.open > 0 {
		t.log = append(t.log, change{i, t.cells[i].usage})
	}
	t.cells[i].usage = v
}

// Mark is a state that Undo returns to.
type Mark int

// Mark begins a simulation: from now on changes are logged, until its Undo. Simulations
// nest.
func (t *Tree) Mark() Mark {
	t.open++
	return Mark(len(t.log))
}

// Undo ends the simulation begun by the mark and restores every usage.
func (t *Tree) Undo(m Mark) {
	t.Rewind(m)
	t.open--
}

// Rewind restores every usage as it was at the mark, and the simulation goes on.
func (t *Tree) Rewind(m Mark) {
	for i := len(t.log) - 1; i >= int(m); i-- {
		t.cells[t.log[i].at].usage = t.log[i].old
		t.rewinds++
	}
	t.log = t.log[:m]
}

// Usage returns what counts against a node's subtree quota.
func (t *Tree) Usage(node int32, fr FR) int64 { return t.cells[t.at(node, fr)].usage }

// Nominal returns a node's own quota, Subtree what it has with its children's.
func (t *Tree) Nominal(node int32, fr FR) int64 { return t.nominal[t.at(node, fr)] }
func (t *Tree) Subtree(node int32, fr FR) int64 { return t.cells[t.at(node, fr)].subtree }

// BorrowingLimit returns a node's own limit.
func (t *Tree) BorrowingLimit(node int32, fr FR) Limit {
	if l := t.cells[t.at(node, fr)].limit; l != unlimited {
		return Max(l)
	}
	return Limit{}
}

// Potential returns what a node could have if nothing were used.
func (t *Tree) Potential(node int32, fr FR) int64 { return t.potential[t.at(node, fr)] }

// Available returns what a node can still take. It is never negative, even when the tree
// above is overcommitted.
func (t *Tree) Available(node int32, fr FR) int64 { return max(0, t.available(node, fr)) }

func (t *Tree) available(node int32, fr FR) int64 {
	sum, most := int64(0), int64(unlimited)
	for ; ; node = t.parent[node] {
		c := &t.cells[t.at(node, fr)]
		if t.parent[node] == None {
			return min(most, sum+c.subtree-c.usage)
		}
		if c.limit != unlimited {
			most = min(most, sum+c.subtree+c.limit-c.usage)
		}
		sum += max(0, c.local-c.usage)
	}
}

// LocalAvailable returns what is left of a node's local quota.
func (t *Tree) LocalAvailable(node int32, fr FR) int64 {
	i := t.at(node, fr)
	return max(0, t.cells[i].local-t.cells[i].usage)
}

// BorrowsWith reports whether a node with v more would use more than its subtree quota.
func (t *Tree) BorrowsWith(node int32, fr FR, v int64) bool {
	i := t.at(node, fr)
	return t.cells[i].usage+v > t.cells[i].subtree
}

// Exceeds reports whether a node uses more than its subtree quota of any of some
// flavor-resources.
func (t *Tree) Exceeds(node int32, frs []FR) bool {
	for _, fr := range frs {
		if t.BorrowsWith(node, fr, 0) {
			return true
		}
	}
	return false
}

// BorrowLevel returns 0 if a queue can take v more within its nominal quota, and else the
// height of the lowest cohort above it whose subtree quota covers the rest, or of its
// root. Below says that some subtree smaller than the whole tree does.
func (t *Tree) BorrowLevel(q int32, fr FR, v int64) (level int32, below bool) {
	if t.parent[q] == None {
		return 0, false
	}
	if !t.BorrowsWith(q, fr, v) {
		return 0, true
	}
	node := q
	for {
		v -= t.LocalAvailable(node, fr)
		node = t.parent[node]
		if t.parent[node] == None || !t.BorrowsWith(node, fr, v) {
			return t.height[node], t.parent[node] != None
		}
	}
}

// Covers reports whether a node's subtree quota has room for a request, and reduces the
// request to what its local quota leaves over for its parent.
func (t *Tree) Covers(node int32, request []Item) bool {
	covers := true
	for i := range request {
		it := &request[i]
		covers = covers && !t.BorrowsWith(node, it.FR, it.Amount)
		it.Amount = max(0, it.Amount-t.LocalAvailable(node, it.FR))
	}
	return covers
}
