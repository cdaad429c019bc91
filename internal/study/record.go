package study

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// autoLimit caps the transitions stored by default: 128 MiB of memory and about 25 MB on disk.
const autoLimit = 4 << 20

// RecordModes returns the values of --decisions.
func RecordModes() []string { return []string{"auto", "always", "never"} }

// ParseRecordMode returns the options for a value of --decisions.
func ParseRecordMode(word string) (Options, error) {
	switch word {
	case "auto":
		return Options{Record: true, RecordLimit: autoLimit}, nil
	case "always":
		return Options{Record: true}, nil
	case "never":
		return Options{}, nil
	}
	return Options{}, fmt.Errorf("expected one of %s, not %q%s", strings.Join(RecordModes(), ", "), word, text.Hint(word, RecordModes()))
}
