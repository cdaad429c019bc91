package group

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

// By is Keyed for a caller that needs no keys.
func By[T any, K comparable](all []T, key func(T) K) (groups [][]T) {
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
