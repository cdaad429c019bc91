package upgrade

import "testing"

func TestOnlyAWhatIfLosesItsStep(t *testing.T) {
	for start, want := range map[string]bool{"what-if": false, "today": true} {
		setup := objectOf("step", objectOf("name", "gang", "start", start))
		figures(objectOf("setup", setup))
		if got := setup.child("step").text("name") != ""; got != want {
			t.Errorf("start %s: has a step = %t, want %t", start, got, want)
		}
	}
}
