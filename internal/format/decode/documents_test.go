package decode

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
)

func firstError(text string) *Error {
	for _, err := range Documents("t", text) {
		if err != nil {
			return err
		}
	}
	return nil
}

func TestSyntaxErrorsNameTheirCause(t *testing.T) {
	for text, want := range map[string]struct {
		line  int
		cause string
	}{
		"a:\n\tb: 1\n":                      {2, "a tab"},
		"a:\u00a01\nb: 2\n":                 {1, "no-break space"},
		"a:\n  b: 1\n  c:\u00a0d\n  e: 2\n": {3, "no-break space"},
		"```yaml\na: 1\n```\n":              {1, "code fence"},
		"a: 1\n# Gr\xf6\xdfe\n":             {2, "not UTF-8"},
		"# a:\u00a0b\na: b: c\n":            {2, "mapping values"},
	} {
		err := firstError(text)
		if err == nil || err.Line != want.line || !strings.Contains(err.Msg, want.cause) {
			t.Errorf("%q: %v, want %v", text, err, want)
		}
	}
	if err := firstError("a: |\n  ```\n  \u00a0b\n"); err != nil {
		t.Errorf("valid YAML: %v", err)
	}
}

func TestDocumentsLimitsTheEntries(t *testing.T) {
	limits.YAMLEntries.Set(2)
	defer limits.YAMLEntries.Set(0)
	if within, past := firstError("[a, b, c]"), firstError("[a, b, c, d]"); within != nil || past == nil {
		t.Errorf("two entries: %v; three: %v", within, past)
	}
}
