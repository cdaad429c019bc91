package advise

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func delayedTrial(workMinutes, jobMinutes float64) *trial {
	values := metrics.Values{{Name: metrics.WorkDelay, Number: 60 * workMinutes}, {Name: metrics.JobDelay, Number: 60 * jobMinutes},
		{Name: metrics.UndoneWork}, {Name: "work.jobs", Number: 100}, {Name: "jct.mean_seconds", Number: 36000}}
	return &trial{run: metrics.Run{Metrics: values, Setup: &metrics.Setup{Step: &metrics.Step{}}}}
}

func TestTheLabelOfAChangeSaysHowFirmItIs(t *testing.T) {
	outages := &metrics.RecordedWaiting{NodesShare: 0.3, CauseShare: 0.45, OtherCause: metrics.WaitedForOutages, Detail: &metrics.CauseDetail{P95Seconds: 7200}}
	for want, change := range map[string]func(*Answer){
		"Advised:":  func(*Answer) {},
		"Optional:": func(a *Answer) { a.compared.All[0] = delayedTrial(1, 1).shown(false) },
		"Candidate:": func(a *Answer) {
			a.otherStart = &otherStart{today: delayedTrial(240, 80), advised: delayedTrial(160, 150)}
		},
		"First avoid the outages": func(a *Answer) { a.missedWaiting = outages },
	} {
		trials := []*trial{delayedTrial(240, 80), delayedTrial(240, 60)}
		a := &Answer{Verdict: Change, Log: &metrics.Log{}, steps: trials, whole: &wholeLog{steps: trials}}
		a.compared = &ranking.Steps{All: []*ranking.Candidate{trials[0].shown(false)}}
		change(a)

		if got := a.verdictWithRealLever(); !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
