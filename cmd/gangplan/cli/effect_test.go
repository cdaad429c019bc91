package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestRunAndSweepGiveOneEffect(t *testing.T) {
	if testing.Short() {
		t.Skip("replays a month six times over")
	}
	site := []string{"../../../docs/guides/month.csv", "--nodes", "3x4x8", "--policy", "kueue", "--replays", "2", "-o", "json"}
	read := func(into any, args ...string) {
		out, _ := gangplan(t, 0, append(args, site...)...)
		if err := json.Unmarshal([]byte(out), into); err != nil {
			t.Fatal(err)
		}
	}
	figures := func(e *ranking.Effect) [4]float64 {
		return [4]float64{*e.Before.P95WaitSeconds, *e.After.P95WaitSeconds, *e.Before.WorkDelaySeconds, *e.After.WorkDelaySeconds}
	}

	for change, today := range map[string]string{"outage=rack-0@10d+3d": "none", "mtbf=20d": "none", "demand=1.3": "1"} {
		var ofRun struct{ Runs []metrics.Run }
		read(&ofRun, "run", "--set", change)
		var ofSweep struct {
			Finding struct{ Effect *ranking.Effect }
		}
		read(&ofSweep, "sweep", "--vary", change+","+today, "--plots=false", "--out", t.TempDir())

		got, want := figures(ranking.EffectIn(ranking.Rank(ranking.ByPolicy(ofRun.Runs)))), figures(ofSweep.Finding.Effect)
		if got != want || got[3] <= got[2] {
			t.Errorf("%s: run has %v and sweep %v, want equal figures and a longer delay", change, got, want)
		}
	}
}

func TestEveryWayToAskHasTheSameShareOfWork(t *testing.T) {
	// Each of two teams keeps 15 of its 16 GPUs busy for ten days.
	log := "submit_hours,duration_hours,gpus,queue\n"
	for at := 0; at <= 240; at += 4 {
		log += strings.Repeat(fmt.Sprintf("%d,3.75,8,a\n%[1]d,3.75,8,b\n", at), 2)
	}
	path := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		ask      string
		want     float64
		wantFill bool
	}{
		{"run --set quota.a=8", 1 - 8.0/15, false},
		{"run --vary quota.a=8", 1 - 8.0/15, false},
		{"sweep --vary quota.a=16,8", 1 - 8.0/15, false},
		{"sweep --vary quota.a=12,8", 1 - 8.0/15, false},
		{"run --set quota.a=8 --set borrowing=on", 0, true},
		{"run --set quota.a=24", 0, true},
		{"run --set demand=1.5", 0, false},
	} {
		args := append(strings.Fields(c.ask), path, "--nodes", "6x8", "--policy", "backfill", "--quotas", "a=16,b=16", "--replays", "1", "-o", "json")
		if args[0] == "sweep" {
			args = append(args, "--plots=false", "--out", t.TempDir())
		}
		out, _ := gangplan(t, 0, args...)
		var result struct {
			Answer struct {
				Teams      []answer.TeamChange
				Shortfalls []answer.Shortfall
			}
		}
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}

		team := lists.Find(result.Answer.Teams, func(c *answer.TeamChange) bool { return c.Team == "a" })
		if team == nil || team.WorkNotFitting == nil {
			t.Fatalf("%s: the teams are %+v, want a share for a", c.ask, result.Answer.Teams)
		}
		if got := *team.WorkNotFitting; math.Abs(got-c.want) > 0.005 || team.MayFill != c.wantFill || (result.Answer.Shortfalls != nil) != (c.want > 0) {
			t.Errorf("%s: the share is %.3f in %+v, and the team may fill more = %v, want %.3f and %v", c.ask, got, result.Answer.Shortfalls, team.MayFill, c.want, c.wantFill)
		}
	}
}

func TestAColumnThatIsTitledTeamHasTheTeams(t *testing.T) {
	for title, want := range map[string]int{"team": 10, "user": 2} {
		log := "submit_hours,duration_hours,gpus,queue," + title + "\n"
		for i := range 40 {
			log += fmt.Sprintf("%d,3,8,q%d,n%d\n", i, i%2, i%10)
		}
		path := filepath.Join(t.TempDir(), "log.csv")
		if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		out, _ := gangplan(t, 0, "run", path, "--nodes", "4x8", "--policy", "backfill", "--quotas", "none", "--replays", "1", "--set", "demand=2", "-o", "json")
		var result struct {
			Answer struct{ Teams []answer.TeamChange }
		}
		if err := json.Unmarshal([]byte(out), &result); err != nil || len(result.Answer.Teams) != want {
			t.Errorf("a column %s gives %d teams (%v), want %d", title, len(result.Answer.Teams), err, want)
		}
	}
}

func TestAnAxisCanCompleteTheFailuresOfSet(t *testing.T) {
	const repair, uptimes = "failures.meanRepair=1d", "failures.meanUptime=200d,50d"
	for _, c := range []struct{ set, wantAxes []string }{
		{[]string{repair, "seed=2"}, []string{uptimes, repair}},
		{[]string{repair, "failures.meanUptime=9d"}, []string{uptimes}},
	} {
		if _, axes := moveIncompleteFailures(c.set, []string{uptimes}); !slices.Equal(axes, c.wantAxes) {
			t.Errorf("%v: axes = %v, want %v", c.set, axes, c.wantAxes)
		}
	}
}
