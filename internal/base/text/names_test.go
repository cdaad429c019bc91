package text

import (
	"strings"
	"testing"
)

func TestANameComesBackAsItIs(t *testing.T) {
	for _, name := range []string{"plain", "a, b", `"a"`, `a"b`, "'a'", "it's", "`a`", "a=b,", `a,\`, "ü, ß"} {
		written := QuoteIf(name, strings.Contains(name, ","))
		before, after, _ := CutOutsideName(written+",next", ",")
		if Unquoted(before) != name || after != "next" || strings.Contains(written, "=") {
			t.Errorf("%s is written as %s, and read as %s before %s", name, written, Unquoted(before), after)
		}
		if got := FromShellWord(ShellWord(name)); got != name {
			t.Errorf("%s comes back from a shell word as %s", name, got)
		}
	}
}
