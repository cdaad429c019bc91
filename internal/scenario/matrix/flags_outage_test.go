package matrix

import "testing"

func TestAHostlistStaysOneValueOfAnAxisOfOutages(t *testing.T) {
	for given, want := range map[string]string{
		"null,4@1d+2d,rack-0@1d+2d":      "null,4@1d+2d,rack-0@1d+2d",
		"none,4@1d+2d":                   "none,4@1d+2d",
		"null,a[1,3]@1d+2d,a1,b1@1d+2d":  `null,"a[1,3]@1d+2d","a1,b1@1d+2d"`,
		`null,"a[1-2]@1d+2d",rack-0@1d+`: `null,"a[1-2]@1d+2d",rack-0@1d+`,
	} {
		if got := quotedOutages(given); got != want {
			t.Errorf("%s becomes %s, want %s", given, got, want)
		}
	}
}
