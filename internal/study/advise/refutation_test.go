package advise

import "testing"

func TestARefutationNamesWhatThePartPays(t *testing.T) {
	before := Measures{WorkDelay: 1, JobDelay: 0.25}
	for want, after := range map[string]Measures{
		"the job delay rises from 15m to 30m":   {WorkDelay: 1.1, JobDelay: 0.5},
		"the work delay rises from 60m to 2.0h": {WorkDelay: 2, JobDelay: 0.5},
		"more work stays undone":                {Undone: 8},
		"it gains nothing":                      before,
	} {
		if got := (&refutation{partBefore: before, partAfter: after}).cost(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
