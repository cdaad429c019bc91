package upstream

import "testing"

func TestOtherRelease(t *testing.T) {
	for installed, want := range map[string]string{
		"1.10":  "YuniKorn 1.10 is newer than gangplan's rules for it, and is simulated as 1.8",
		"1.6":   "YuniKorn 1.6 is simulated as 1.8",
		"1.8":   "",
		"1.8.3": "",
		"":      "",
	} {
		got := ""
		for _, fact := range OtherRelease("YuniKorn", installed, "1.8") {
			got += fact.Note().Text
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", installed, got, want)
		}
	}
}
