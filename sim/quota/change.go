package quota

import "slices"

// SetNominal replaces nominal quotas of a queue or cohort and keeps the usage of every queue, which may then
// exceed its quota. The queue's limits stay. It must not be called between Mark and Undo.
func (t *Tree) SetNominal(queue int32, items ...Item) {
	if int(queue) < len(t.queues) && t.queues[queue].Stopped {
		return
	}
	for _, it := range items {
		t.nominal[t.at(queue, it.FR)] = it.Amount
	}
	t.version++
	used := slices.Clone(t.cells[:t.at(int32(len(t.queues)), 0)])
	t.clearUsage()
	clear(t.lendable)
	t.derive()
	for q := range int32(len(t.queues)) {
		for fr := range FR(t.frs) {
			t.Use(q, fr, used[t.at(q, fr)].usage)
		}
	}
}

// Version counts the calls of SetNominal, which outdate whatever was derived from the quotas.
func (t *Tree) Version() int64 { return t.version }

// Unused returns a copy of the tree in which nothing is used.
func (t *Tree) Unused() *Tree {
	c := *t
	c.cells, c.lendable = slices.Clone(t.cells), slices.Clone(t.lendable)
	c.nominal, c.potential = slices.Clone(t.nominal), slices.Clone(t.potential)
	c.log, c.open, c.touched, c.isTouched = nil, 0, nil, make([]bool, len(t.parent))
	c.frees = make([]int64, len(t.parent))
	c.clearUsage()
	return &c
}

func (t *Tree) clearUsage() {
	for i := range t.cells {
		t.cells[i].usage = 0
	}
}
