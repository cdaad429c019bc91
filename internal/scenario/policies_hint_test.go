package scenario

import (
	"strings"
	"testing"
)

func TestAnUnknownReleaseGetsTheNearestAsItsHint(t *testing.T) {
	for got, want := range map[string]string{"1.39": "1.38", "1.9": "1.35", "nwest": "newest"} {
		if hint := listWithHint(got, []string{"1.35", "1.36", "1.38", "newest"}); !strings.HasSuffix(hint, want+"?)") {
			t.Errorf("%s: hint = %q, want %s", got, hint, want)
		}
	}
}
