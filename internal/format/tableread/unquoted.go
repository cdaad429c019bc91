package tableread

import (
	"io"
	"regexp"
	"slices"
	"strings"
)

// Shape describes the cells of a column in a file without quoting.
type Shape struct {
	Free    bool           // may hold separators and line breaks
	Pattern *regexp.Regexp // nil accepts any cell

	// Complete returns the whole value of a cell for which Reader.IsCut holds, or else the cell. It may be nil.
	Complete func(cut string) string
}

// Unquoted declares that a pipe-separated or aligned file has no quoting. Rows that free text has broken are
// restored from the shapes, one per column. Other files are unaffected. Call it before Next.
func (r *Reader) Unquoted(shapes []Shape) {
	if r.aligned != nil {
		r.aligned.shapes = shapes
	}
	if r.comma == '|' && !r.quoted {
		r.comma, r.read = 0, (&unquoted{r: r, shapes: shapes, line: r.header.line}).read
	}
}

type unquoted struct {
	r      *Reader
	shapes []Shape
	line   int      // the last one that was taken
	next   []string // the parts of the following line, once it is read
	err    error
}

func (u *unquoted) peek() []string {
	if u.next == nil && u.err == nil {
		var text string
		if text, u.err = u.r.readLine(); u.err == nil {
			u.next = strings.Split(text, "|")
		}
	}
	return u.next
}

func (u *unquoted) take() []string {
	parts := u.peek()
	u.next, u.line = nil, u.line+1
	return parts
}

// maxRowLines bounds the lines that one row may be broken into.
const maxRowLines = 1000

func (u *unquoted) read(to *row) error {
	parts := u.take()
	if parts == nil {
		return u.err
	}
	to.line, to.cells = u.line, parts // if nothing aligns, Next reports the width
	if len(parts) != len(u.shapes) && u.r.filler(parts) != "" {
		return nil
	}
	aligned := len(parts) == len(u.shapes)
	for !aligned {
		if cells := align(u.shapes, parts); cells != nil {
			to.cells, aligned = cells, true
		} else if u.peek() == nil || align(u.shapes, u.next) != nil || u.line-to.line > maxRowLines {
			break
		} else {
			more, last := u.take(), len(parts)-1
			parts = slices.Concat(parts[:last], []string{parts[last] + "\n" + more[0]}, more[1:])
		}
	}
	for aligned && u.shapes[len(u.shapes)-1].Free && u.peek() != nil && !u.beginsRow(u.next) {
		u.take() // further lines of the last cell
	}
	if u.err != io.EOF {
		return u.err
	}
	return nil
}

// beginsRow reports whether a line is as wide as a row, or fits the first pattern.
func (u *unquoted) beginsRow(parts []string) bool {
	i := slices.IndexFunc(u.shapes, func(s Shape) bool { return s.Pattern != nil && !s.Free })
	return len(parts) >= len(u.shapes) || isAnnotation(parts[0]) ||
		i >= 0 && i < len(parts) && len(parts) > 1 && u.shapes[i].Pattern.MatchString(parts[i])
}

// align gives the surplus parts to free columns, the earliest first, so that all patterns match.
// It returns nil if there is no such way.
func align(shapes []Shape, parts []string) []string {
	const maxSurplus = 1000
	surplus := len(parts) - len(shapes)
	if surplus < 0 || surplus > maxSurplus {
		return nil
	}
	cells, failed := make([]string, len(shapes)), map[[2]int]bool{}
	var fill func(column, shift int) bool
	fill = func(column, shift int) bool {
		if column == len(cells) {
			return shift == surplus
		}
		if failed[[2]int{column, shift}] {
			return false
		}
		failed[[2]int{column, shift}] = true
		s, at := shapes[column], column+shift
		if !s.Free {
			cells[column] = parts[at]
			return !strings.Contains(parts[at], "\n") &&
				(s.Pattern == nil || s.Pattern.MatchString(parts[at])) && fill(column+1, shift)
		}
		for n := surplus - shift; n >= 0; n-- {
			if s.Pattern != nil && !s.Pattern.MatchString(strings.Join(parts[at:at+n+1], "|")) {
				continue
			}
			if fill(column+1, shift+n) {
				cells[column] = strings.Join(parts[at:at+n+1], "|")
				return true
			}
		}
		return false
	}
	if !fill(0, 0) {
		return nil
	}
	return cells
}
