package batch

import (
	"iter"
	"slices"
	"sort"
)

// maxChunk bounds the items that one change of a Sorted moves.
const maxChunk = 256

// Sorted is a set in a total order, for lists that can hold a whole backlog.
type Sorted[T any] struct {
	chunks [][]T // only a sole chunk can be empty
	size   int
}

// Len returns the number of items.
func (s *Sorted[T]) Len() int { return s.size }

// First returns the first item of a set that is not empty.
func (s *Sorted[T]) First() T { return s.chunks[0][0] }

// All yields the items in order.
func (s *Sorted[T]) All() iter.Seq[T] {
	return func(yield func(T) bool) {
		for _, chunk := range s.chunks {
			for _, x := range chunk {
				if !yield(x) {
					return
				}
			}
		}
	}
}

// SetMember adds x or removes it. All calls must use the same order.
func (s *Sorted[T]) SetMember(x T, member bool, compare func(a, b T) int) {
	if s.chunks == nil {
		s.chunks = make([][]T, 1)
	}
	i := sort.Search(len(s.chunks)-1, func(i int) bool { return compare(x, s.chunks[i+1][0]) < 0 })
	chunk := SetMember(s.chunks[i], x, member, compare)
	s.size += len(chunk) - len(s.chunks[i])
	switch s.chunks[i] = chunk; {
	case len(chunk) > maxChunk:
		s.chunks = slices.Replace(s.chunks, i, i+1, slices.Clone(chunk[:maxChunk/2]), chunk[maxChunk/2:])
	case len(chunk) == 0 && len(s.chunks) > 1:
		s.chunks = deleteAt(s.chunks, i)
	}
}
