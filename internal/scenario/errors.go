package scenario

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Error and Errors report invalid input in a scenario or in a file that it names.
type (
	Error  = decode.Error
	Errors = decode.Errors
)

// MaxErrors bounds the number of errors reported at once.
const MaxErrors = decode.MaxErrors

// errorList collects errors. It keeps more than are shown, because they are not found in file order.
type errorList struct{ list Errors }

const maxCollected = 10 * MaxErrors

func (p *errorList) add(e *Error) {
	if !p.full() {
		p.list = append(p.list, e)
	}
}

func (p *errorList) full() bool { return len(p.list) >= maxCollected }

// err returns the first MaxErrors by position, or nil. Errors in other files come first.
func (p *errorList) err(file string) error {
	if len(p.list) == 0 {
		return nil
	}
	place := func(e *Error) (line, column int) {
		if e.File != file {
			return 0, 0
		}
		return e.Line, e.Column
	}
	slices.SortStableFunc(p.list, func(a, b *Error) int {
		lineA, columnA := place(a)
		lineB, columnB := place(b)
		return cmp.Or(cmp.Compare(lineA, lineB), cmp.Compare(columnA, columnB))
	})
	return p.list[:min(len(p.list), MaxErrors)]
}

type path = decode.Path

func at(steps ...any) path { return steps }

// errorAt returns an error at the value of p. It has no position if f was built by a program.
func (f *File) errorAt(p path, format string, args ...any) *Error {
	e := decode.Errorf(f.name, 0, 0, decode.Dotted(p), format, args...)
	if n := decode.Find(f.root, p); n != nil {
		e.File, e.Line, e.Column = f.nameOf(n), n.Line, n.Column
	}
	return e
}
