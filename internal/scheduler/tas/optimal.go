package tas

import (
	"math/bits"
	"slices"
)

// dpTable finds the set of n domains that fits a request with the least spare capacity. Row i holds
// the states reachable with i domains. A state keeps the first path that reached it.
type dpTable struct {
	states []dpState
	rows   []dpRow
}

// dpState holds the pods left to place, the last domain taken and the previous state.
type dpState struct{ left, domain, from int32 }

// dpRow holds state indexes sorted by pods left: [0] with the leader placed, [1] without.
type dpRow [2][]int32

func (t *dpTable) reset(rows int32) {
	for int32(len(t.rows)) < rows {
		t.rows = append(t.rows, dpRow{})
	}
	for i := range t.rows {
		t.rows[i][0], t.rows[i][1] = t.rows[i][0][:0], t.rows[i][1][:0]
	}
	t.states = t.states[:0]
}

// reach adds a state unless it is known.
func (t *dpTable) reach(row, leaders int32, w dpState) {
	list := t.rows[row][leaders]
	at, known := slices.BinarySearchFunc(list, w.left, func(i, left int32) int { return int(t.states[i].left) - int(left) })
	if known {
		return
	}
	t.states = append(t.states, w)
	t.rows[row][leaders] = slices.Insert(list, at, int32(len(t.states)-1))
}

// cheapestSet chooses as many domains as a greedy pass needs, with the least spare capacity.
// byEntropy breaks ties in favour of domains whose children are filled most evenly.
func (s *Search) cheapestSet(list []int32, byEntropy bool) bool {
	e, fits := s.greedy()
	if !fits {
		return false
	}
	if byEntropy {
		s.sortByEntropy(list)
	} else {
		slices.SortStableFunc(list, s.byName)
	}
	s.dp.reset(e.domains + 1)
	s.dp.reach(0, s.leaders(), dpState{left: s.need() * s.size, domain: -1, from: -1})
	for _, d := range list {
		for row := e.domains; row > 0; row-- {
			s.addDomain(row, d)
		}
	}
	return s.readCheapest(e.domains)
}

// addDomain extends each state of the previous row by a domain, with and without the leader.
func (s *Search) addDomain(row, d int32) {
	t := s.st[d]
	for leaders := range int32(2) {
		for _, i := range s.dp.rows[row-1][leaders] {
			left := s.dp.states[i].left
			if leaders == 0 && left <= 0 {
				continue
			}
			if leaders > 0 && t.leader > 0 {
				s.dp.reach(row, 0, dpState{left - t.podsL, d, i})
			}
			if t.slices > 0 {
				s.dp.reach(row, leaders, dpState{left - t.pods, d, i})
			}
		}
	}
}

// readCheapest follows the best state of the last row back.
func (s *Search) readCheapest(row int32) bool {
	best := int32(-1)
	for _, i := range s.dp.rows[row][0] {
		if s.dp.states[i].left <= 0 {
			best = i
		}
	}
	s.chosen = s.chosen[:0]
	for i := best; i >= 0 && s.dp.states[i].domain >= 0; i = s.dp.states[i].from {
		s.chosen = append(s.chosen, s.dp.states[i].domain)
	}
	return best >= 0
}

// sortByEntropy orders by leader fit, slices beside the leader and entropy (descending), then name.
func (s *Search) sortByEntropy(list []int32) {
	slices.SortStableFunc(list, func(a, b int32) int {
		x, y := &s.st[a], &s.st[b]
		switch {
		case x.leader != y.leader:
			return int(y.leader - x.leader)
		case x.slicesL != y.slicesL:
			return int(y.slicesL) - int(x.slicesL)
		}
		if p, q := s.entropy(a), s.entropy(b); p != q {
			return int(q - p)
		}
		return s.byName(a, b)
	})
}

// entropy returns the Shannon entropy of the capacity of a domain's children, in 2^-20 bits.
// Integer arithmetic gives the same order on every machine.
func (s *Search) entropy(d int32) int64 {
	dom := &s.cluster.Domains[d]
	var total, sum int64
	for c := dom.FirstChild; c < dom.LastChild; c++ {
		n := int64(s.st[c].pods)
		total += n
		sum += n * log2(n)
	}
	if total == 0 {
		return 0
	}
	return ((total*log2(total)-sum)/total + 1<<11) >> 12
}

// log2 is the binary logarithm of n in 2^-32, 0 for n < 2: the whole part from the number
// of bits, then one bit for every squaring of the mantissa.
func log2(n int64) int64 {
	if n < 2 {
		return 0
	}
	whole := bits.Len64(uint64(n)) - 1
	m := uint64(n) << (63 - whole) // mantissa in [1, 2) with 63 fractional bits
	result := int64(whole)
	for range 32 {
		hi, _ := bits.Mul64(m, m)
		result <<= 1
		if hi >= 1<<63 {
			result |= 1
			m = hi
		} else {
			m = hi << 1
		}
	}
	return result
}
