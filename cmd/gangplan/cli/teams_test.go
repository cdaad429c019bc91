package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/rundir"
)

// inTwoTeamSite makes a folder whose jobs.csv has ten days from 2026-08-01. On each, team a submits six jobs at once, and team b two.
// Every job takes a node for an hour.
func inTwoTeamSite(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	var log strings.Builder
	log.WriteString("id,submit,duration_seconds,gpus,team\n")
	for i := range 80 {
		fmt.Fprintf(&log, "%d,2026-08-%02dT08:00:%02d,3600,8,%c\n", i, 1+i/8, i%8, "aaaaaabb"[i%8])
	}
	write(t, "jobs.csv", log.String())
}

func answerOnTwoTeams(t *testing.T, command string, more ...string) answer.Result {
	t.Helper()
	out, _ := gangplan(t, exitOK, slices.Concat([]string{command, "jobs.csv", "--nodes", "4x8", "--policy", "kueue", "-o", "json"}, more)...)
	var result struct{ Answer answer.Result }
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err)
	}
	return result.Answer
}

func TestTheTeamsOfAWhatIfAgreeWithItsJobs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTwoTeamSite(t)
	got := answerOnTwoTeams(t, "run", "--quotas", "a=16,b=16", "--set", "quota.a=24", "--set", "quota.b=8", "--replays", "1", "--out", "runs").Teams
	if len(got) != 2 || got[0].Team != "a" || got[0].Outcome != answer.Gains || got[1].Outcome != answer.Loses {
		t.Fatalf("teams = %+v, want a gain of a and a loss of b", got)
	}

	runs, err := rundir.OpenAll("runs")
	if err != nil {
		t.Fatal(err)
	}
	jobs, err := runs[0].Jobs("tenant", "wait_ns", "submit_ns", "finish_ns", "carried")
	if err != nil {
		t.Fatal(err)
	}
	for _, team := range got {
		var waits, delays []float64
		for j := range jobs.Rows() {
			if jobs.Strings(0)[j] == team.Team && !jobs.Bools(4)[j] {
				waits, delays = append(waits, float64(jobs.Int64s(1)[j])/1e9), append(delays, float64(jobs.Int64s(3)[j]-jobs.Int64s(2)[j])/1e9-3600)
			}
		}
		slices.Sort(waits)
		p95, delay := waits[(95*len(waits)+99)/100-1], stats.Mean(delays)
		if team.Jobs != len(waits) || math.Abs(*team.After.P95WaitSeconds-p95) > 0.001 || math.Abs(*team.After.JobDelaySeconds-delay) > 0.001 {
			t.Errorf("%s has %d jobs, a p95 wait of %gs and a delay of %gs, want %d, %gs and %gs",
				team.Team, team.Jobs, *team.After.P95WaitSeconds, *team.After.JobDelaySeconds, len(waits), p95, delay)
		}
	}
}

func TestARecommendationHasItsTeams(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTwoTeamSite(t)
	for _, command := range []string{"run", "advise"} {
		got := answerOnTwoTeams(t, command, "--quotas", "a=8,b=24").Teams
		if len(got) != 2 || got[0].Team != "a" || got[0].Outcome != answer.Gains {
			t.Errorf("%s: teams = %+v, want two, of which a gains by borrowing", command, got)
		}
	}
}

func TestWhenAnAddedJobStarts(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTwoTeamSite(t)
	for submit, want := range map[string]string{ // the last of the day's jobs ends just after 10:00
		"2026-08-05T09:30": "2026-08-05T10:00",
		"2026-08-05":       "2026-08-05T00:00",
		"4d1h30m":          "2026-08-05T10:00",
		"2026-08-01":       "2026-08-01T10:00",
		"2026-07-31T23:00": "",
		"2026-07-20":       "",
		"2026-09-20":       "",
	} {
		job := answerOnTwoTeams(t, "run", "--quotas", "none", "--replays", "1", "--set", "workload.start=empty",
			"--set", "workload.jobs=[{id: big, tenant: new, gpus: 32, duration: 1h, submit: "+submit+"}]").AddedJob
		got := ""
		if job.Start != nil {
			got = (*job.Start)[:len(want)]
		}
		if got != want || job.IsOutside != (want == "") {
			t.Errorf("%s: the job starts at %q and is outside the log: %t, want %q", submit, got, job.IsOutside, want)
		}
	}
}

func TestATargetOnAnAddedJob(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTwoTeamSite(t)
	ask := func(target string) []string { // at 09:00, six nodes have room for it beside the last two jobs of the day
		return []string{"--quotas", "none", "--set", "workload.jobs=[{id: big, tenant: new, gpus: 32, duration: 1h, submit: 2026-08-05T08:50}]", "--target", target}
	}
	for _, command := range []string{"size", "plan"} {
		got := answerOnTwoTeams(t, command, ask("tenant.new.wait.max_seconds<=15m")...)
		if got.Ruling.Nodes == nil || *got.Ruling.Nodes != 6 || len(got.Teams) < 2 {
			t.Errorf("%s: the decision is %+v with the teams %+v, want 6 nodes and both teams of the log", command, got.Ruling, got.Teams)
		}
		gangplan(t, exitUsage, slices.Concat([]string{command, "jobs.csv", "--nodes", "4x8"}, ask("tenant.mew.wait.max_seconds<=15m"))...)
	}
}

func TestANewTeamOutsideTheLogGetsNoAnswer(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inTwoTeamSite(t)
	from := func(date string) []string {
		return []string{"--quotas", "none", "--set", "workload.jobs=[{id: n, tenant: new, count: 8, submitEvery: 1d, gpus: 16, duration: 1h, submit: " + date + "}]"}
	}
	for date, isKnown := range map[string]bool{"2026-08-01": true, "2026-08-05": true, "2027-01-10": false} {
		effect := answerOnTwoTeams(t, "run", from(date)...)
		purchase := answerOnTwoTeams(t, "size", append(from(date), "--target", "tenant.new.p95<=1h")...)
		if (effect.Ruling.Kind != answer.CannotTell) != isKnown || (purchase.Ruling.Kind != answer.CannotTell) != isKnown || !isKnown && len(purchase.Also) > 0 {
			t.Errorf("%s: run decides %s and size %s with %v, want an answer: %t", date, effect.Ruling.Kind, purchase.Ruling.Kind, purchase.Also, isKnown)
		}
	}
	gangplan(t, exitUsage, append([]string{"run", "jobs.csv", "--nodes", "4x8"}, from("2026-07-31")...)...)
}
