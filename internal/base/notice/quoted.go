package notice

import (
	"strings"
)

// A headline or a paragraph may quote a note. This file finds a known note among such words, so that a writer neither repeats nor
// omits it.

// joints is the punctuation that WithRemedy may put before a remedy.
var joints = []string{"; ", ": ", ". ", ", so "}

// NotIn returns the notes whose facts none of some paragraphs quotes.
func (l List) NotIn(paragraphs ...string) List {
	all := strings.Join(paragraphs, "\n")
	return l.Where(func(n Note) bool {
		fact := strings.TrimSuffix(strings.TrimPrefix(n.Text, n.Kind.prefix()), ".")
		return !strings.Contains(all, fact) && !strings.Contains(all, strings.TrimSuffix(n.Fact(), "."))
	})
}

// WithoutRemedies returns some paragraphs without the remedies of the notes that they quote.
func (l List) WithoutRemedies(paragraphs []string) (kept []string) {
	remedied := l.Where(func(n Note) bool { return n.Remedy != "" })
	for _, paragraph := range paragraphs {
		for _, n := range remedied {
			for _, joint := range joints {
				paragraph = strings.ReplaceAll(paragraph, joint+n.Remedy+".", ".")
			}
			paragraph = strings.TrimPrefix(paragraph, n.Remedy+".")
		}
		if paragraph != "" {
			kept = append(kept, paragraph)
		}
	}
	return kept
}
