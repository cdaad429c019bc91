package slots

// pageSize is the number of slots that are allocated together. Pages never move, so a pointer to a
// slot stays valid until its release.
const pageSize = 64

// Table maps indexes to values of T in slots that are reused.
type Table[T any] struct {
	slotOf []uint32 // 0: none
	pages  []*[pageSize]T
	free   []uint32
	taken  uint32 // the highest slot so far
}

// New returns a table for the indexes [0, n), none of which has a slot.
func New[T any](n int) Table[T] {
	return Table[T]{slotOf: make([]uint32, n), pages: []*[pageSize]T{new([pageSize]T)}}
}

// Has reports whether i has a slot.
func (t *Table[T]) Has(i int32) bool { return t.slotOf[i] != 0 }

// At returns the value of i, or Absent if i has no slot.
func (t *Table[T]) At(i int32) *T {
	s := t.slotOf[i]
	return &t.pages[s/pageSize][s%pageSize]
}

// Absent returns the value that all indexes without a slot share. It is zero unless the caller sets
// it after New.
func (t *Table[T]) Absent() *T { return &t.pages[0][0] }

// Take gives i a slot unless it has one, and returns its value. A reused slot still holds its last
// value, so that the caller can keep the buffers in it.
func (t *Table[T]) Take(i int32) *T {
	switch last := len(t.free) - 1; {
	case t.Has(i):
	case last >= 0:
		t.slotOf[i], t.free = t.free[last], t.free[:last]
	default:
		if t.taken++; t.taken%pageSize == 0 {
			t.pages = append(t.pages, new([pageSize]T))
		}
		t.slotOf[i] = t.taken
	}
	return t.At(i)
}

// Release frees the slot of i, if it has one.
func (t *Table[T]) Release(i int32) {
	if t.Has(i) {
		t.free, t.slotOf[i] = append(t.free, t.slotOf[i]), 0
	}
}

// Len returns the number of indexes.
func (t *Table[T]) Len() int { return len(t.slotOf) }

// Peak returns the largest number of slots that were in use at once.
func (t *Table[T]) Peak() int { return int(t.taken) }
