package tableread

import (
	"encoding/binary"
	"iter"
	"slices"
)

// A caller can pack the rows of a table as it reads them, and make each the current row again later, in any order.

// Pack appends to b some cells with the position of the current row.
func (r *Reader) Pack(b []byte, cells []string) []byte {
	b = binary.AppendUvarint(b, uint64(r.row.line))
	b = binary.AppendUvarint(b, uint64(len(cells)))
	for _, cell := range cells {
		b = binary.AppendUvarint(b, uint64(len(cell)))
		b = append(b, cell...)
	}
	if r.row.hasPlainPositions(cells) {
		return append(b, plainPositions...)
	}
	for _, at := range r.row.at {
		b = binary.AppendUvarint(b, uint64(max(0, at.line-r.row.line+1))) // 0 is a cell without a position
		b = binary.AppendUvarint(b, uint64(at.column))
	}
	return b
}

// plainPositions stands for positions that follow from the cells. Any others take two bytes or more.
const plainPositions = "\x00"

// hasPlainPositions reports whether the cells lie on one line, with one byte between them.
func (to *row) hasPlainPositions(cells []string) bool {
	if len(cells) != len(to.at) {
		return false
	}
	column := 1
	for i, cell := range cells {
		if to.at[i] != (position{to.line, column}) {
			return false
		}
		column += len(cell) + 1
	}
	return true
}

// Unpack makes a packed row the current one, and returns its cells as Next does.
func (r *Reader) Unpack(packed string) []string {
	r.row.unpack(packed)
	return r.row.cells
}

func (to *row) unpack(packed string) {
	to.line, packed = cutNumber(packed)
	n, packed := cutNumber(packed)
	cells := slices.Grow(to.cells[:0], n)[:n]
	for i := range cells {
		size, rest := cutNumber(packed)
		cells[i], packed = rest[:size], rest[size:]
	}
	to.cells, to.at, to.packedAt = cells, nil, packed
}

// unpackPositions is put off until an error needs them.
func (to *row) unpackPositions() {
	if to.packedAt == plainPositions {
		column := 1
		for _, cell := range to.cells {
			to.at = append(to.at, position{to.line, column})
			column += len(cell) + 1
		}
		to.packedAt = ""
	}
	for to.packedAt != "" {
		var at position
		at.line, to.packedAt = cutNumber(to.packedAt)
		at.column, to.packedAt = cutNumber(to.packedAt)
		if at.line > 0 {
			at.line += to.line - 1
		}
		to.at = append(to.at, at)
	}
}

// cutNumber is binary.Uvarint for a string.
func cutNumber(s string) (n int, rest string) {
	if s[0] < 0x80 {
		return int(s[0]), s[1:]
	}
	for i := 0; ; i++ {
		n |= int(s[i]&0x7f) << (7 * i)
		if s[i] < 0x80 {
			return n, s[i+1:]
		}
	}
}

// A Set is the tables of one input, after their last rows. One that does not show its notation takes that of the others.
type Set struct{ tables []*Reader }

// Add frees the buffers of a table. Its Peek then shows the packed rows, from the first.
func (s *Set) Add(r *Reader, packed iter.Seq[string]) {
	s.tables = append(s.tables, r)
	r.set, r.packed = s, packed
	r.Source.Reader, r.lines, r.read = nil, nil, nil
}

func (r *Reader) peekPacked(more func(cells []string) bool) {
	rows := 0
	for packed := range r.packed {
		var next row
		next.unpack(packed)
		rows++
		if !more(next.cells) || rows > maxAhead {
			return
		}
	}
}
