package check

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestAnUntestedSettingFailsOnlyIfItWasMeasuredAndDiffers(t *testing.T) {
	for stored, fails := range map[string]bool{"": true, nullText: false, "same": false, "other": true} {
		e := entry{untested: map[string]string{"a setting": "same"}, baseline: &baseline{Untested: map[string]string{}}}
		e.options = &Options{}
		if stored != "" {
			e.baseline.Untested["a setting"] = stored
		}
		var g gate.Scenario
		e.compareUntested(&g)
		if (g.Problem != "") != fails {
			t.Errorf("the stored checksum %q gives the problem %q", stored, g.Problem)
		}
	}
}

func TestALogInWhichMostJobsNeverFinishIsUntested(t *testing.T) {
	// The jobs have 6, 8 and 1 GPUs, so two of three never finish with a quota of 1, and one with a quota of 6.
	for quota, isUntested := range map[string]bool{"1": true, "6": false} {
		dir := corpusOfLog(t, strings.Replace(logged, "StrictFIFO, quota: {gpu: 8}", "BestEffortFIFO, quota: {gpu: "+quota+"}", 1))
		for _, o := range []Options{{Update: true}, byOutcome, {ByOutcome: true, Strict: true}} {
			g := run(t, dir, o)
			got, wantsPass := g.Scenarios[0].Policies[0].Untested, !isUntested || !o.Strict
			if got != isUntested || g.Passed != wantsPass {
				t.Errorf("quota %s with %+v: untested = %v and passed = %v, want %v and %v", quota, o, got, g.Passed, isUntested, wantsPass)
			}
		}
		if !run(t, dir, Options{Strict: true}).Passed {
			t.Errorf("quota %s: the check by metrics fails", quota)
		}
	}
}
