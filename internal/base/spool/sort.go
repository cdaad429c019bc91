package spool

import (
	"bytes"
	"cmp"
	"container/heap"
	"encoding/binary"
	"iter"
	"math"
	"slices"
)

// runSize is the bytes that are sorted in memory at a time.
const runSize = 1 << 20

// A Sorter is an external merge sort of records by their bytes.
type Sorter struct {
	spool   *Spool
	runs    []cursor // at the start of each sorted list
	text    []byte   // of the records that are in no run yet
	records []extent // in text
}

type extent struct {
	prefix   uint64
	from, to uint32
}

// prefixOf returns the first bytes of a record as a number, which decides most comparisons.
func prefixOf[T string | []byte](record T) uint64 {
	if len(record) >= 8 {
		return uint64(Uint32(record))<<32 | uint64(Uint32(record[4:]))
	}
	var first [8]byte
	copy(first[:], record)
	return binary.BigEndian.Uint64(first[:])
}

// Uint32 reads four big-endian bytes. Package binary would need a copy of a string, which is slow.
func Uint32[T string | []byte](b T) uint32 {
	return uint32(b[3]) | uint32(b[2])<<8 | uint32(b[1])<<16 | uint32(b[0])<<24
}

// NewSorter returns a sorter without records.
func (s *Spool) NewSorter() *Sorter { return &Sorter{spool: s} }

// Add is as in List.
func (s *Sorter) Add(record []byte) {
	if len(s.text)+len(record) > runSize {
		s.endRun()
	}
	s.records = append(s.records, extent{prefixOf(record), uint32(len(s.text)), uint32(len(s.text) + len(record))})
	s.text = append(s.text, record...)
}

func (s *Sorter) endRun() {
	slices.SortFunc(s.records, func(a, b extent) int {
		if a.prefix != b.prefix {
			return cmp.Compare(a.prefix, b.prefix)
		}
		return bytes.Compare(s.text[a.from:a.to], s.text[b.from:b.to])
	})
	run := s.spool.NewList()
	for _, r := range s.records {
		run.Add(s.text[r.from:r.to])
	}
	s.runs, s.text, s.records = append(s.runs, *run.start()), s.text[:0], s.records[:0]
}

// All yields the records in ascending order.
func (s *Sorter) All() iter.Seq[string] {
	s.endRun()
	s.text, s.records = nil, nil
	return func(yield func(string) bool) {
		var open byRecord
		for _, run := range s.runs {
			if run.next() {
				heap.Push(&open, &run)
			}
		}
		for len(open) > 0 && yield(open[0].record) {
			if open[0].next() {
				heap.Fix(&open, 0)
			} else {
				heap.Pop(&open)
			}
		}
	}
}

type byRecord []*cursor

func (h byRecord) Len() int      { return len(h) }
func (h byRecord) Swap(i, k int) { h[i], h[k] = h[k], h[i] }
func (h *byRecord) Push(c any)   { *h = append(*h, c.(*cursor)) }

func (h byRecord) Less(i, k int) bool {
	if h[i].prefix != h[k].prefix {
		return h[i].prefix < h[k].prefix
	}
	return h[i].record < h[k].record
}

func (h *byRecord) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}

// AppendNatural puts its length before each number in an id, so that job-9 sorts before job-10.
func AppendNatural(b []byte, id string) []byte {
	for id != "" {
		n := 0
		for n < min(len(id), math.MaxUint8) && id[n]-'0' <= 9 {
			n++
		}
		if n > 0 {
			b = append(b, '0', byte(n))
		}
		n = max(n, 1)
		b, id = append(b, id[:n]...), id[n:]
	}
	return b
}
