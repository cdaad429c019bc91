package run

import (
	"math"
	"os"
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// With half of the quota, the second job waits an hour for the first.
func TestTheSingleRunOfAChangedSettingStandsAgainstToday(t *testing.T) {
	today := withQuota(t, "16", "[gang]")
	checked := checkedWhatIf(t, today)
	for policies, want := range map[string]bool{"[gang]": true, "[gang, volcano]": false} {
		s := withQuota(t, "8", policies)
		outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Replays: 3})
		if err != nil {
			t.Fatal(err)
		}
		if err := AddBaseline(t.Context(), s, outcomes, Question{Today: today, Checked: checked, Changes: []string{"quota=8"}}); err != nil {
			t.Fatal(err)
		}

		e := ranking.EffectIn(Complete(s, outcomes, checked).Finding)
		if (e != nil) != want {
			t.Fatalf("%s: effect = %+v, want one: %v", policies, e, want)
		}
		if e == nil {
			continue
		}
		if before, after := *e.Before.P95WaitSeconds, *e.After.P95WaitSeconds; before != 0 || math.Round(after/3600) != 1 {
			t.Errorf("the wait goes from %gs to %gs, want 0 to about an hour", before, after)
		}
		if before, after := len(e.Before.Setup.Runs[0].Replays), len(e.After.Setup.Runs[0].Replays); before != after {
			t.Errorf("today has %d replays, want the %d of the what-if", before, after)
		}
	}
}

// withQuota has a log of two jobs that each need one of two nodes for an hour.
func withQuota(t *testing.T, gpus, policies string) *scenario.Scenario {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"jobs.csv": "id,submit_seconds,duration_seconds,gpus,queue\na,0,3600,8,q\nb,0,3600,8,q\n",
		"s.yaml": "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 2, gpus: 8}}\nworkload: {trace: jobs.csv}\n" +
			"queues: [{name: q, quota: {gpu: " + gpus + "}}]\npolicies: " + policies + "\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	s, err := scenario.Load("s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// checkedWhatIf runs a scenario of the current folder once, as today's cluster.
func checkedWhatIf(t *testing.T, today *scenario.Scenario) *record.WhatIf {
	t.Helper()
	e := &study.Evaluator{Base: today.Parsed(), Dir: ".", WhatIf: &study.WhatIf{Today: today.Parsed(), Changes: []string{"quota=8"}}}
	checked, err := record.WhatIfOf(t.Context(), e, func(*scenario.Scenario) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	return checked
}

// The pool doubles the quota of both rows, so neither shows the hour that the second job waits today.
func TestTheQuotasOfAPoolAreNotPassedOffAsTodays(t *testing.T) {
	today := withQuota(t, "8", "[gang]")
	checked := checkedWhatIf(t, today)
	s := withQuota(t, "8", "[gang]\nscale: {quotas: proportional}\nrented: [{name: c, max: 2, gpus: 8, nodeHour: 1, after: 30d}]")
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Replays: 3})
	if err != nil {
		t.Fatal(err)
	}
	if err := AddBaseline(t.Context(), s, outcomes, Question{Today: today, Checked: checked, Changes: []string{"rented=c"}}); err != nil {
		t.Fatal(err)
	}

	e := ranking.EffectIn(Complete(s, outcomes, checked).Finding)
	if !e.HasQuotasOfPools() || checked.Beside(e) != checked {
		t.Errorf("has the quotas of pools = %t, want true, and today's own figures in the notes", e.HasQuotasOfPools())
	}
}
