package text

import (
	"regexp"
	"strings"
)

var url = regexp.MustCompile(`\w+://[^\s"]+`)

// WithoutURLs puts the word URL in the place of each, since one may hold a password or a token.
func WithoutURLs(s string) string {
	if !strings.Contains(s, "://") { // a dump has millions of texts, and the pattern is slow
		return s
	}
	return url.ReplaceAllString(s, "URL")
}
