package answer

import (
	"slices"
	"testing"
)

func TestAListIsNotDividedWithinAQuotedName(t *testing.T) {
	for list, want := range map[string][]string{
		"":              nil,
		"a=8,b/h100=16": {"a=8", "b/h100=16"},
		`a=8,"b,c"=4`:   {"a=8", `"b,c"=4`},
	} {
		if got := entriesOf(list); !slices.Equal(got, want) {
			t.Errorf("entries of %s = %q, want %q", list, got, want)
		}
	}
}
