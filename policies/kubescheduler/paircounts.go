package kubescheduler

import "slices"

// pairCounts counts matching pods per topology pair, that is, per domain of a level. Domains are
// numbered from the level's first. It is sparse, because every job can have counters of its own.
type pairCounts struct {
	counterKey
	total   int32
	touched []int32 // domains with a count, in no order
	counts  []int32 // parallel to touched
	index   []int32 // per domain: 1 + its position in touched, or 0; nil for up to fewDomains
	pool    *levelPool
	waiting []reader
}

// fewDomains is the number of domains that a counter searches without an index.
const fewDomains = 8

// levelPool holds what the counters of a level reuse.
type levelPool struct {
	domains  int32
	counters []int32
	indexes  [][]int32 // all zero
}

// find returns the position of a domain in touched, or -1.
func (t *pairCounts) find(domain int32) int {
	if t.index != nil {
		return int(t.index[domain]) - 1
	}
	return slices.Index(t.touched, domain)
}

func (t *pairCounts) count(domain int32) int32 {
	if i := t.find(domain); i >= 0 {
		return t.counts[i]
	}
	return 0
}

// change adds by (1 or -1) to a domain and reports whether the node is in scope.
func (t *pairCounts) change(node, domain int32, by int32, scopes []scope) bool {
	if in := scopes[t.scope]; in != nil && !in[node] {
		return false
	}
	t.total += by
	if i := t.find(domain); i < 0 {
		t.insert(domain, by)
	} else if t.counts[i] += by; t.counts[i] == 0 {
		t.remove(i)
	}
	return true
}

func (t *pairCounts) insert(domain, count int32) {
	t.touched, t.counts = append(t.touched, domain), append(t.counts, count)
	if t.index != nil {
		t.index[domain] = int32(len(t.touched))
	} else if len(t.touched) > fewDomains {
		t.buildIndex()
	}
}

func (t *pairCounts) buildIndex() {
	if last := len(t.pool.indexes) - 1; last >= 0 {
		t.index, t.pool.indexes = t.pool.indexes[last], t.pool.indexes[:last]
	} else {
		t.index = make([]int32, t.pool.domains)
	}
	for i, d := range t.touched {
		t.index[d] = int32(i) + 1
	}
}

func (t *pairCounts) remove(i int) {
	last := len(t.touched) - 1
	if t.index != nil {
		t.index[t.touched[last]] = int32(i) + 1
		t.index[t.touched[i]] = 0
		if last == 0 {
			t.index, t.pool.indexes = nil, append(t.pool.indexes, t.index)
		}
	}
	t.touched[i], t.counts[i] = t.touched[last], t.counts[last]
	t.touched, t.counts = t.touched[:last], t.counts[:last]
}

// least returns the lowest count of the domains [from, to).
func (t *pairCounts) least(from, to int32) int32 {
	if int(to-from) > len(t.touched) {
		return 0
	}
	if to-from == t.pool.domains {
		return slices.Min(t.counts)
	}
	least := t.count(from)
	for d := from + 1; d < to; d++ {
		least = min(least, t.count(d))
	}
	return least
}
