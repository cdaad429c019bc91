package steps

import (
	"slices"
	"strings"
	"testing"
)

func TestThePackedRowsFollowFromTheQuestion(t *testing.T) {
	withoutSteps := strings.Replace(fragmented, "steps: true\n", "", 1)
	for policies, want := range map[string][]string{
		"[per-pod, gang, gang-topology]":                            {"per-pod", "gang"},
		"[gang-topology, {name: gang, as: ours}]":                   {"ours"},
		"[per-pod, gang]":                                           {"per-pod", "gang"},
		"[gang]":                                                    nil,
		"[per-pod, gang]\npacking: false":                           nil,
		"[per-pod, gang]\npacking: true":                            nil,
		"[per-pod, gang, {name: gang, as: packing, profile: pack}]": nil,
	} {
		d := compared(t, withoutSteps+"policies: "+policies, "")
		var packed []string
		for _, run := range d.Runs {
			if run.Packed != nil {
				packed = append(packed, run.Policy)
			}
		}
		if !slices.Equal(packed, want) {
			t.Errorf("%s: %q ran with packing, want %q", policies, packed, want)
		}
	}
}

func TestAComparisonMarksOnlyASchedulerThatIsKnownToRun(t *testing.T) {
	withoutSteps := strings.Replace(fragmented, "steps: true\n", "", 1)
	for today, want := range map[string][]bool{"": {false, false}, "today: gang": {false, true}} {
		runs := compared(t, withoutSteps+"policies: [per-pod, gang]\n"+today, "").Runs
		if got := []bool{runs[0].Setup.IsToday, runs[1].Setup.IsToday}; !slices.Equal(got, want) {
			t.Errorf("with %q: marks = %v, want %v", today, got, want)
		}
	}
}
