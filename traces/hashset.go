package traces

import "math/bits"

// hashSet holds well-mixed hashes in less than half the memory of a map, which matters for logs
// of millions of rows. It is split so that growing copies a small part.
type hashSet [64]hashPart

// hashPart is a table with open addressing, in which 0 is a free slot.
type hashPart struct {
	slots []uint64
	used  int
}

// add reports whether h is new.
func (s *hashSet) add(h uint64) bool {
	p := &s[h%uint64(len(s))]
	if old := p.slots; 5*p.used >= 4*len(old) {
		*p = hashPart{slots: make([]uint64, 8+len(old)*3/2)}
		for _, h := range old {
			if h != 0 {
				p.add(h)
			}
		}
	}
	return p.add(h | 1)
}

func (s *hashSet) has(h uint64) bool {
	p := &s[h%uint64(len(s))]
	return len(p.slots) > 0 && *p.slotOf(h | 1) != 0
}

func (p *hashPart) add(h uint64) bool {
	slot := p.slotOf(h)
	if *slot != 0 {
		return false
	}
	*slot = h
	p.used++
	return true
}

// slotOf returns the slot that has a hash, or else the free one that it would take.
func (p *hashPart) slotOf(h uint64) *uint64 {
	n := uint64(len(p.slots))
	i, _ := bits.Mul64(h, n)
	for p.slots[i] != 0 && p.slots[i] != h {
		i++
		if i == n { // a division would be slow
			i = 0
		}
	}
	return &p.slots[i]
}
