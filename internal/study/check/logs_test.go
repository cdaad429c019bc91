package check

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

func TestOnlyANoisyLogGetsTwentyReplays(t *testing.T) {
	const race = "id,submit_seconds,duration_seconds,gpus\nwide,0,12000,8\nnarrow,0,6000,1\n"
	const ofLog = header + "cluster: {synthetic: {hosts: 1, gpus: 8}}\npolicies: [gang]\nworkload: {trace: {file: "
	dir := folder(t, map[string]string{
		"jobs.csv": jobLog, "race.csv": race, "listed.yaml": queueing,
		"calm.yaml": ofLog + "jobs.csv}}\n", "noisy.yaml": ofLog + "race.csv}}\n", "stated.yaml": ofLog + "race.csv}}\nreplays: 6\n",
	})
	logs, err := ReadLogs(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, log := range logs.All {
		s, err := scenario.Resolve(log.Scenario, dir)
		if err != nil {
			t.Fatal(err)
		}
		log.Before, log.After = s, s
		log.Review.Changes = []gate.FieldChange{{Effect: gate.Simulated}}
	}

	g, err := logs.Review(t.Context(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(g.WithoutLog, []string{"listed"}) {
		t.Errorf("without a log: %v, want listed", g.WithoutLog)
	}
	for i, want := range []int{5, 20, 6} {
		got, change := g.Scenarios[i], logs.All[i]
		change.Before.Replays = want
		single, err := Review(t.Context(), change.Review, change.Before, change.After, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got.Replays != want || !reflect.DeepEqual(got.Review.Outcome, single.Review.Outcome) {
			t.Errorf("%s: %d replays give %+v, want %d and %+v", got.Name, got.Replays, got.Review.Outcome, want, single.Review.Outcome)
		}
	}
}

func TestAnotherHashPassesOnlyWithEqualResults(t *testing.T) {
	for name, c := range map[string]struct {
		log      string
		isEdited bool // a metric of the baseline
		passes   bool
	}{
		"other line ends": {strings.ReplaceAll(jobLog, "\n", "\r\n"), false, true},
		"another metric":  {strings.ReplaceAll(jobLog, "\n", "\r\n"), true, false},
		"one more job":    {jobLog + "more,7300,60,1\n", false, false},
		"one job fewer":   {strings.Replace(jobLog, "gang,3600,12000,8\n", "", 1), false, false},
	} {
		dir := corpusOfLog(t, logged)
		put(t, dir, "jobs.csv", c.log)
		if c.isEdited {
			edit(t, dir, "month.baseline.yaml", " jobs.submitted: [3]", " jobs.submitted: [4]")
		}
		for _, o := range []Options{{}, byOutcome} {
			g := run(t, dir, o)
			isRefused := g.Scenarios[0].Problem != "" && g.Scenarios[0].Policies == nil
			if g.Passed != c.passes || isRefused == c.passes {
				t.Errorf("%s with %+v: passed = %v and refused = %v, want a pass = %v", name, o, g.Passed, isRefused, c.passes)
			}
		}
	}
}

func TestTheReportOnLogsNamesAPoorMatch(t *testing.T) {
	for match, want := range map[string]bool{metrics.PoorMatch: true, "good": false} {
		notes := poorMatchOf("month", &gate.Review{Match: &metrics.LogCheck{Match: match}})
		if notes.Has(notice.PoorMatch) != want {
			t.Errorf("after a %s match the notes are %v, want one on the match: %v", match, notes, want)
		}
	}
}
