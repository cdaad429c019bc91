package decode

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Path locates a value in a document. Each step is a field name (string) or a list index (int).
type Path []any

// To returns a copy of the path extended by steps.
func (p Path) To(steps ...any) Path { return append(slices.Clip(p), steps...) }

// String formats the path as Kubernetes does: a.b[3].c, or a[example.com/b] for a name that is
// not a plain word.
func (p Path) String() string { return p.format(true) }

// Dotted formats p without bracketing names, for files whose keys can be paths themselves, such
// as the axes of a study.
func Dotted(p Path) string { return p.format(false) }

func isPunctuation(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' && r != '-'
}

func (p Path) format(bracketNames bool) string {
	var b strings.Builder
	for _, step := range p {
		switch name, isName := step.(string); {
		case !isName:
			fmt.Fprintf(&b, "[%v]", step)
		case bracketNames && (name == "" || strings.ContainsFunc(name, isPunctuation)):
			b.WriteString("[" + Printable(name) + "]")
		case b.Len() > 0:
			b.WriteString("." + name)
		default:
			b.WriteString(name)
		}
	}
	return b.String()
}

// At returns the Path of some field names and list indexes.
func At(steps ...any) Path { return steps }
