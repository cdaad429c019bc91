package file

import (
	"cmp"
	"errors"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// ErrorList collects errors. It keeps more than are shown, because they are not found in file order.
type ErrorList struct{ list decode.Errors }

const maxCollected = 10 * decode.MaxErrors

// Add records an error unless the list is full.
func (p *ErrorList) Add(e *decode.Error) {
	if !p.Full() {
		p.list = append(p.list, e)
	}
}

// Full reports whether further errors would be dropped, so that a reader may stop.
func (p *ErrorList) Full() bool { return len(p.list) >= maxCollected }

// Err returns the first MaxErrors by position, or nil. Errors in other files come first.
func (p *ErrorList) Err(file string) error {
	if len(p.list) == 0 {
		return nil
	}
	place := func(e *decode.Error) (line, column int) {
		if e.File != file {
			return 0, 0
		}
		return e.Line, e.Column
	}
	slices.SortStableFunc(p.list, func(a, b *decode.Error) int {
		lineA, columnA := place(a)
		lineB, columnB := place(b)
		return cmp.Or(cmp.Compare(lineA, lineB), cmp.Compare(columnA, columnB))
	})
	return p.list[:min(len(p.list), decode.MaxErrors)]
}

// ErrorAt returns an error at the value of p. It has no position if f was built by a program.
func (f *File) ErrorAt(p decode.Path, format string, args ...any) *decode.Error {
	e := decode.Errorf(f.name, 0, 0, decode.Dotted(p), format, args...)
	if n := decode.Find(f.root, p); n != nil {
		e.File, e.Line, e.Column = f.nameOf(n), n.Line, n.Column
	}
	return e
}

// Len returns the number of errors so far.
func (p *ErrorList) Len() int { return len(p.list) }

// Truncate forgets all errors but the first n.
func (p *ErrorList) Truncate(n int) { p.list = p.list[:n] }

// AddAll records the errors that reading another file has returned. An error without a position is
// attributed to the file as a whole.
func (p *ErrorList) AddAll(file string, err error) {
	list, isList := errors.AsType[decode.Errors](err)
	one, isPositioned := errors.AsType[*decode.Error](err)
	switch {
	case isList:
		p.list = append(p.list, list...)
	case isPositioned:
		p.Add(one)
	case err != nil:
		p.Add(decode.Errorf(file, 0, 0, "", "%v", err))
	}
}

// Origin returns the name that the file has in errors.
func (f *File) Origin() string { return f.name }

// Node returns the YAML node at p, or else the nearest above it. It is nil if f was built by a program.
func (f *File) Node(p decode.Path) *yaml.Node { return decode.Find(f.root, p) }

// States reports whether the file has a top-level field, which tells a stated false from the default.
func (f *File) States(field string) bool {
	n := decode.Child(f.root, field)
	return n != nil && n.ShortTag() != "!!null"
}

// IsOpen reports whether the file names a log, which completes the fields that it leaves out.
func (f *File) IsOpen() bool { return f.Workload.Trace != nil && Or(f.Infer, true) }
