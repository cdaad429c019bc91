package lists

import (
	"cmp"
	"maps"
	"slices"
)

// Keyed returns the distinct keys in order, and the elements of each.
func Keyed[T any, K comparable](all []T, key func(T) K) (keys []K, groups map[K][]T) {
	groups = map[K][]T{}
	for _, x := range all {
		k := key(x)
		if groups[k] == nil {
			keys = append(keys, k)
		}
		groups[k] = append(groups[k], x)
	}
	return keys, groups
}

// GroupBy is Keyed for a caller that needs no keys.
func GroupBy[T any, K comparable](all []T, key func(T) K) (groups [][]T) {
	keys, byKey := Keyed(all, key)
	for _, k := range keys {
		groups = append(groups, byKey[k])
	}
	return groups
}

// Distinct returns the first occurrence of each element.
func Distinct[T comparable](all []T) []T {
	keys, _ := Keyed(all, func(x T) T { return x })
	return keys
}

// AppendNew appends an element unless the list has it.
func AppendNew[T comparable](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}

// Map returns the result of f for each element.
func Map[T, R any](all []T, f func(T) R) (results []R) {
	for _, x := range all {
		results = append(results, f(x))
	}
	return results
}

// Filter returns the elements that keep accepts.
func Filter[T any](all []T, keep func(T) bool) (kept []T) {
	for _, x := range all {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}

// Find returns the address of the first element that matches, or nil.
func Find[T any](all []T, matches func(*T) bool) *T {
	for i := range all {
		if matches(&all[i]) {
			return &all[i]
		}
	}
	return nil
}

// Sum adds the elements in their order.
func Sum[T ~int | ~int32 | ~int64 | ~float64](all []T) (sum T) {
	for _, x := range all {
		sum += x
	}
	return sum
}

// Order returns the positions 0 to n-1, sorted stably by a key.
func Order[K cmp.Ordered](n int, key func(i int) K) []int {
	order := make([]int, n)
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(key(a), key(b)) })
	return order
}

// Merged returns a new map with the entries of all, of which later ones win.
func Merged[M ~map[K]V, K comparable, V any](all ...M) M {
	merged := M{}
	for _, m := range all {
		maps.Copy(merged, m)
	}
	if len(merged) == 0 {
		return nil
	}
	return merged
}
