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

func TestALimitOfSlurmHasAShareOfWork(t *testing.T) {
	// Each of three accounts keeps 15 GPUs busy for ten days. Two of them use the QOS high.
	log := "submit_hours,duration_hours,gpus,account,qos\n"
	for at := 0; at <= 240; at += 4 {
		log += strings.Repeat(fmt.Sprintf("%d,3.75,8,a,high\n%[1]d,3.75,8,b,high\n%[1]d,3.75,8,c,normal\n", at), 2)
	}
	const today = "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 8, gpus: 8}}\nworkload: {trace: {file: log.csv}}\n" +
		"policies: [slurm]\nslurm: {accounts: [{name: a, grpTRES: {gpu: 24}}]}\n"
	dir := t.TempDir()
	for name, content := range map[string]string{"log.csv": log, "today.yaml": today} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	for _, c := range []struct {
		set  string
		want []answer.Shortfall
	}{
		{"slurm.accounts=[{name: a, grpTRES: {gpu: 8}}]", []answer.Shortfall{{Of: answer.OfTeam, Name: "a", UsedGPUs: 15, GPUs: 8}}},
		{"slurm.accounts=[{name: a, grpTRES: {gpu: 16}}]", nil},
		{"slurm.accounts=[{name: ab, grpTRES: {gpu: 24}}, {name: a, parent: ab}, {name: b, parent: ab}]",
			[]answer.Shortfall{{Of: answer.OfAccount, Name: "ab", UsedGPUs: 30, GPUs: 24}}},
		{"slurm.qos=[{name: normal}, {name: high, grpTRES: {gpu: 16}}]", []answer.Shortfall{{Of: answer.OfQOS, Name: "high", UsedGPUs: 30, GPUs: 16}}},
		{"slurm.qos=[{name: normal, maxTRESPerAccount: {gpu: 8}}, {name: high}]", []answer.Shortfall{{Of: answer.OfTeam, Name: "c", UsedGPUs: 15, GPUs: 8}}},
	} {
		out, _ := gangplan(t, 0, "run", "-f", filepath.Join(dir, "today.yaml"), "--set", c.set, "-o", "json")
		var result struct {
			Answer struct{ Shortfalls []answer.Shortfall }
		}
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}
		isNear := func(got, want answer.Shortfall) bool {
			return got.Of == want.Of && got.Name == want.Name && math.Abs(got.UsedGPUs-want.UsedGPUs)+math.Abs(got.GPUs-want.GPUs) < 0.2
		}
		if got := result.Answer.Shortfalls; !slices.EqualFunc(got, c.want, isNear) {
			t.Errorf("%s: the shortfalls are %+v, want %+v", c.set, got, c.want)
		}
	}
}

func TestAPeriodCountsOnlyTheAddedJobsThatItHas(t *testing.T) {
	log := "submit_hours,duration_hours,gpus\n"
	for at := 0; at < 480; at += 4 {
		log += fmt.Sprintf("%d,3,8\n", at)
	}
	path := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	for from, want := range map[string]string{"1d": "10 added jobs", "7d": "5 of the 10 added jobs"} {
		out, _ := gangplan(t, 0, "run", path, "--nodes", "2x8", "--policy", "backfill", "--replays", "1", "--from", from, "-o", "json",
			"--set", "workload.jobs=[{id: new, count: 10, submit: 2d, submitEvery: 1d, gpus: 8, duration: 1h}]")
		var result struct{ Runs []metrics.Run }
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}
		if got := result.Runs[0].Setup.WhatIf; !slices.Equal(got, []string{want}) {
			t.Errorf("from %s: the what-if is %q, want %q", from, got, want)
		}
	}
}
