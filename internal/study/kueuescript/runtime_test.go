package kueuescript

import (
	"os/exec"
	"strings"
	"testing"
)

func TestEachFieldCountsForItself(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("the scripts need sh")
	}
	const from, to = "cohort=lab strategy=Best\ncohort=lab strategy=", "cohort= strategy=Strict"
	script := strings.Replace(runtime, `main "$@"`, `if is_due queue "$@"; then say due; else say made; fi`, 1)
	for state, want := range map[string]string{
		"cohort=lab strategy=Best":     "due",
		"cohort=lab strategy=Strict":   "due",
		"cohort= strategy=":            "due",
		"cohort= strategy=Strict":      "made",
		"cohort=other strategy=Strict": "not as the dump showed",
		"cohort=":                      "not as the dump showed",
		"absent":                       "not as the dump showed",
		"":                             "not as the dump showed",
	} {
		if out, err := exec.Command("sh", "-c", script, "undo", state, from, to).CombinedOutput(); !strings.Contains(string(out), want) {
			t.Errorf("%q: %s (%v), want %s", state, out, err, want)
		}
	}
}
