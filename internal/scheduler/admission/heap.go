package admission

// indexHeap is a binary heap of indexes. Only the key of the first may change, after which the caller calls sink.
type indexHeap struct {
	items  []int32
	before func(a, b int32) bool
}

func (h *indexHeap) reset()        { h.items = h.items[:0] }
func (h *indexHeap) isEmpty() bool { return len(h.items) == 0 }
func (h *indexHeap) first() int32  { return h.items[0] }

func (h *indexHeap) push(x int32) {
	h.items = append(h.items, x)
	at := len(h.items) - 1
	for ; at > 0 && h.before(x, h.items[(at-1)/2]); at = (at - 1) / 2 {
		h.items[at] = h.items[(at-1)/2]
	}
	h.items[at] = x
}

// drop takes the first index out.
func (h *indexHeap) drop() {
	last := len(h.items) - 1
	h.items[0] = h.items[last]
	h.items = h.items[:last]
	h.sink()
}

// sink moves the first index to its place.
func (h *indexHeap) sink() {
	items := h.items
	for at, child := 0, 1; child < len(items); at, child = child, 2*child+1 {
		if child+1 < len(items) && h.before(items[child+1], items[child]) {
			child++
		}
		if !h.before(items[child], items[at]) {
			return
		}
		items[at], items[child] = items[child], items[at]
	}
}
