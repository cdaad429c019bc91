package size

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study"
)

// steadyJobs keep two of four nodes busy.
const steadyJobs = `cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [backfill]
workload: {jobs: [{id: j, count: 48, submitEvery: 1h, gpus: 16, duration: 1h}]}`

func TestTheHeadlineClaimsOnlyWhatTheRangeShows(t *testing.T) {
	for _, c := range []struct {
		vary, target, size string
		standing           answer.SizeStanding
		isRecommended      bool
	}{
		{"nodes=1..4", "p95<=1m", "2 nodes", answer.Smallest, true},
		{"nodes=1,3,4", "p95<=1m", "3 nodes", answer.SmallestTested, true},
		{"nodes=2..5", "utilisation>=90%", "2 nodes", answer.SmallestTested, false},
	} {
		a, f := findAnswer(t, askOf(t, parse(t, steadyJobs), []string{c.vary}, c.target))
		got := f.firstValue(a.question, lists.Find(f.Curve, isMet))
		if got.Size != c.size || got.Standing != c.standing || (f.sufficient != nil) != c.isRecommended {
			t.Errorf("%+v: outcome = %+v", c, got)
		}
		if sentences := a.Opening.Brief().Sentences; !slices.Equal(sentences[1:], got.Sentences(answer.Figures)) {
			t.Errorf("%s: headline = %v, want the outcome after the decision", c.vary, sentences)
		}
	}
}

// A job starts at once each hour, and every seventh hour another one is held for three hours beside free nodes.
func TestUnexplainedWaitingLeadsOnlyIfTodayMissesTheTarget(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for hour := range 240 {
		log += fmt.Sprintf("%d,%d,8,0\n", hour, 1+hour%2)
		if hour%7 == 0 {
			log += fmt.Sprintf("%d,1,8,3\n", hour)
		}
	}
	path := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f := parse(t, fmt.Sprintf("cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {trace: {file: %q}}\npolicies: [backfill]\n", path))

	missed, _ := findAnswer(t, askOf(t, f, []string{"nodes=3..5"}, "p95<=30m"))
	if !answer.RestLeads(missed.Check) || missed.Opening.Headline[0] != answer.NodesMayHelp {
		t.Errorf("headline = %q with the check %+v, want no verdict on nodes", missed.Opening.Headline, missed.Check)
	}

	met, result := findAnswer(t, askOf(t, f, []string{"nodes=3..5"}, "p95<=5h"))
	headline := strings.Join(met.Opening.Headline, " ")
	if answer.RestLeads(met.Check) || !strings.HasPrefix(headline, "Buy no nodes. Today's 4 nodes meet the target") {
		t.Errorf("headline = %q with the check %+v, want today's nodes", headline, met.Check)
	}

	result.logCheck = missed.Check
	if got, _ := result.shortAnswer(met.question); got.headline[0].Text != answer.NodesMayHelp || !strings.Contains(got.headline[1].Text, NoHiddenCause) {
		t.Errorf("a size beside leading unexplained waiting = %v, want a condition", got)
	}
}

// Four jobs at once need twice the quota of their queue.
func TestAPurchaseOfOneKindSaysToRaiseTheQuotas(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const site = `cluster: {nodes: [{name: old, count: 2, gpus: 8, gpuModel: a100}, {name: new, count: 2, gpus: 8, gpuModel: h100}]}
policies: [gang]
scale: {quotas: proportional}
queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}]
workload: {jobs: [{id: j, queue: a, count: 96, submitEvery: 15m, gpus: 8, duration: 1h}]}`
	f, _, _ := choiceOf(t, site, "p95<=1m")
	if headline := strings.Join(f.Sentences[:f.Headline], " "); !strings.Contains(headline, answer.RaiseInProportion) {
		t.Errorf("headline = %q, want it to raise the quotas", headline)
	}
}

func TestAnActionNamesItsWhatIf(t *testing.T) {
	f := parse(t, steadyJobs)
	a, result := findAnswer(t, askOf(t, f, []string{"nodes=1..4"}, "p95<=1m"))
	a.question.evaluator.WhatIf = &study.WhatIf{Today: f, Changes: []string{"maxTime=4h"}}
	if got := result.opening(a.question).Headline[0]; !strings.Contains(got, "4h") {
		t.Errorf("action = %q, want the change in it", got)
	}
}
