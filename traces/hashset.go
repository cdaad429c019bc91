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
	n := uint64(len(p.slots))
	for i, _ := bits.Mul64(h|1, n); n > 0 && p.slots[i] != 0; i = nextSlot(i, n) {
		if p.slots[i] == h|1 {
			return true
		}
	}
	return false
}

func (p *hashPart) add(h uint64) bool {
	n := uint64(len(p.slots))
	for i, _ := bits.Mul64(h, n); p.slots[i] != h; i = nextSlot(i, n) {
		if p.slots[i] == 0 {
			p.slots[i], p.used = h, p.used+1
			return true
		}
	}
	return false
}

// nextSlot is (i + 1) % n without the slow division.
func nextSlot(i, n uint64) uint64 {
	if i+1 == n {
		return 0
	}
	return i + 1
}
