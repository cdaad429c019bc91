package cli

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// writeQueuedDays writes a log of 40 days on one node. Team a takes it at midnight for 10h. The job of team b comes at 6h, waits
// 4h, and runs for 2h.
func writeQueuedDays(t *testing.T) (site string) {
	t.Chdir(t.TempDir())
	log := "id,submit_minutes,recorded_wait_minutes,duration_minutes,gpus,tenant\n"
	for day := range 40 {
		log += fmt.Sprintf("a%d,%d,0,600,8,a\nb%[1]d,%[3]d,240,120,8,b\n", day, day*1440, day*1440+360)
	}
	write(t, "log.csv", log)
	return "log.csv --nodes 1x8 --quotas none --policy backfill --replays 1 "
}

func TestOtherRunTimesAgreeWithACalculationByHand(t *testing.T) {
	site := writeQueuedDays(t)
	for set, wantHours := range map[string]float64{
		`{"durationFactor":0.8}`: 2, // a quarter faster, a ends at 8h
		`{"maxDuration":"7h"}`:   1,
	} {
		runs := answerOf[struct{ Runs []metrics.Run }](t, "run "+site+"--set "+ruleOnTeamA(set)).Runs
		effect := ranking.EffectIn(ranking.Rank(ranking.ByPolicy(runs)))
		before, after := *effect.Before.P95WaitSeconds/3600, *effect.After.P95WaitSeconds/3600
		if math.Abs(before-4) > 0.05 || math.Abs(after-wantHours) > 0.05 {
			t.Errorf("%s: the p95 wait goes from %gh to %gh, want 4h and %gh", set, before, after, wantHours)
		}
		if undone, _ := runs[0].Metrics.Get(metrics.UndoneJobs); undone != 0 {
			t.Errorf("%s: %g jobs do not count as finished", set, undone)
		}
	}
}

func ruleOnTeamA(set string) string {
	return `workload.rules=[{"when":{"tenant":"a"},"set":` + set + `}]`
}

// A limit of 7h takes 3h from each of 40 jobs of 8 GPUs, which is 960 GPU-hours.
func TestALimitIsNotAdvisedAndItsAnswerHasTheCutWork(t *testing.T) {
	line := "run " + writeQueuedDays(t) + "--set " + ruleOnTeamA(`{"maxDuration":"7h"}`)
	got := answerOf[struct {
		Answer   struct{ Decision answer.Ruling }
		Findings notice.List
	}](t, line)
	if cut := got.Findings.Only(notice.CutOff); len(cut) != 1 || !strings.Contains(cut[0].Text, " 960 ") {
		t.Errorf("findings on the cut work = %v, want one with 960 GPU-hours", cut)
	}
	if kind := got.Answer.Decision.Kind; kind != answer.Effect {
		t.Errorf("decision = %q, want only an effect", kind)
	}
}

// Team b needs a second node to start within an hour, unless the jobs of a end before it comes.
func TestAPurchaseFollowsTheRunTimes(t *testing.T) {
	line := "size " + strings.Replace(writeQueuedDays(t), "--replays 1", "", 1) + "--target p95<=1h"
	for flags, want := range map[string]int{"": 1, " --set " + ruleOnTeamA(`{"durationFactor":0.5}`): 0} {
		ruling := answerOf[struct {
			Answer struct{ Decision answer.Ruling }
		}](t, line+flags).Answer.Decision
		if ruling.NodesToBuy == nil || *ruling.NodesToBuy != want {
			t.Errorf("%s: decision = %+v, want a purchase of %d", flags, ruling, want)
		}
	}
}
