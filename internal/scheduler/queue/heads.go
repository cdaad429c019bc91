package queue

import (
	"github.com/gangplan/gangplan/internal/engine/order"
)

// head is the first item of a class.
type head struct {
	key         order.Key
	item, class int32
}

// heads is a binary heap with at most one head per class.
type heads struct {
	heap []head
	at   []int32 // per class: its index in heap, or order.None
}

// set adds or replaces the head of a class.
func (h *heads) set(x head) {
	if i := h.at[x.class]; i != order.None {
		h.sift(int(i), x)
		return
	}
	h.heap = append(h.heap, x)
	h.sift(len(h.heap)-1, x)
}

// remove drops the head of a class, if it has one.
func (h *heads) remove(class int32) {
	if i, n := int(h.at[class]), len(h.heap)-1; i != order.None {
		last := h.heap[n]
		if h.heap, h.at[class] = h.heap[:n], order.None; i < n {
			h.sift(i, last)
		}
	}
}

// sift overwrites index i with x and restores the order.
func (h *heads) sift(i int, x head) {
	for ; i > 0 && x.key.Less(h.heap[(i-1)/2].key); i = (i - 1) / 2 {
		h.put(i, h.heap[(i-1)/2])
	}
	for child := 2*i + 1; child < len(h.heap); i, child = child, 2*child+1 {
		if child+1 < len(h.heap) && h.heap[child+1].key.Less(h.heap[child].key) {
			child++
		}
		if !h.heap[child].key.Less(x.key) {
			break
		}
		h.put(i, h.heap[child])
	}
	h.put(i, x)
}

func (h *heads) put(i int, x head) { h.heap[i], h.at[x.class] = x, int32(i) }
