package stats

import "slices"

// sortValues sorts a long sample by radix, which is several times faster than by comparison.
func sortValues(values []int64) {
	const digitBits, shortest = 11, 4096
	if len(values) < shortest {
		slices.Sort(values)
		return
	}
	least := slices.Min(values)
	span := uint64(slices.Max(values) - least)
	from, to := values, make([]int64, len(values))
	for shift := uint(0); span>>shift != 0; shift += digitBits {
		digit := func(v int64) uint64 { return uint64(v-least) >> shift % (1 << digitBits) }
		var next [1 << digitBits]int
		for _, v := range from {
			next[digit(v)]++
		}
		for d, start := 0, 0; d < len(next); d++ {
			next[d], start = start, start+next[d]
		}
		for _, v := range from {
			to[next[digit(v)]] = v
			next[digit(v)]++
		}
		from, to = to, from
	}
	copy(values, from)
}
