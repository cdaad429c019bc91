package answer

import (
	"strings"
	"testing"
)

func TestOnlyALongListOfQuotasGetsSpaces(t *testing.T) {
	for list, want := range map[string]string{
		"a=8,b/h100=16": "a=8,b/h100=16",
		strings.Repeat("team/h100=8,", 6) + `"a,b"=4`: "'" + strings.Repeat("team/h100=8, ", 6) + `"a,b"=4'`,
	} {
		got := quotasArgument(list)
		if got != want {
			t.Errorf("argument = %s, want %s", got, want)
		}
	}
}
