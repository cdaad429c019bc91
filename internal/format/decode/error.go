package decode

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Error is an input error with its position.
type Error struct {
	File         string
	Line, Column int    // from 1; 0 if unknown
	Field        string // the path of the value, as in workload.jobs[3].queue
	Msg          string // what was expected, with a suggestion if there is one
}

// Errorf returns an Error with a formatted message.
func Errorf(file string, line, column int, field, format string, args ...any) *Error {
	return &Error{file, line, column, field, fmt.Sprintf(format, args...)}
}

// Error returns "file:line:column: field: message", omitting unknown parts.
func (e *Error) Error() string {
	parts := []string{e.Place(), e.Field, e.Msg}
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ": ")
}

// Place returns "file:line:column", omitting unknown parts.
func (e *Error) Place() string {
	position := e.File
	for _, n := range []int{e.Line, e.Column} {
		if n > 0 {
			position += ":" + strconv.Itoa(n)
		}
	}
	return position
}

// Errors is a non-empty list of input errors.
type Errors []*Error

// MaxErrors bounds the number of errors reported at once.
const MaxErrors = 10

// Error returns one error per line.
func (e Errors) Error() string {
	return strings.Join(lists.Map(e, (*Error).Error), "\n")
}

// maxQuoted is how many bytes of an input value a message shows.
const maxQuoted = 60

// Quote is strconv.Quote with long input truncated.
func Quote(s string) string {
	if len(s) > maxQuoted {
		return strconv.Quote(s[:maxQuoted]) + "..."
	}
	return strconv.Quote(s)
}

// Printable returns s, quoted only if it is long or could disturb a terminal.
func Printable(s string) string {
	if q := Quote(s); q != `"`+s+`"` {
		return q
	}
	return s
}
