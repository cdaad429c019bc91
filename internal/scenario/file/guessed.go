package file

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Generated is the origin of the overrides by which a command fills in what its user left open.
const Generated = "the generated scenario"

// Guesses reports whether a command chose the value of a field that the file has. A saved scenario shows that only by
// words under assumed. They include the value, so they no longer match once a user has edited it.
func (f *File) Guesses(field decode.Path, words string) bool {
	origin, isOverride := f.foreign[f.Node(field)]
	if isOverride {
		return origin == Generated
	}
	return slices.ContainsFunc(f.Assumed, func(sentence string) bool { return strings.Contains(sentence, words) })
}
