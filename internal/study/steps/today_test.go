package steps

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Each day, 20 jobs of one node come to a queue that has a part of the ten nodes.
func TestALeverLeadsASweepFromAThirdOfTheDelay(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,queue\n"
	for day := range 10 {
		log += strings.Repeat(fmt.Sprintf("%d,2,8,a\n", 24*day), 20)
	}

	for quota, want := range map[int]notice.Code{64: notice.LargeLeverToday, 72: notice.LeverToday} {
		f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 10, gpus: 8}},
  policies: [backfill], queues: [{name: a, quota: {gpu: %d}}, {name: b, quota: {gpu: %d}}], workload: {trace: log}}`, quota, 80-quota))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
		if err != nil {
			t.Fatal(err)
		}

		if notes, err := LeverNote(t.Context(), s, "backfill"); err != nil || !notes.Has(want) {
			t.Errorf("with a quota of %d: %v, %v", quota, notes, err)
		}
	}
}

func TestASweepDoesNotScaleAWaitThatHasEnded(t *testing.T) {
	grown := &metrics.Ceiling{IsTemporary: true, EndsWithGrowth: true, Growth: &metrics.Recovery{Day: 9}}
	wait := &metrics.RealWait{Waiting: metrics.RecordedWaiting{OtherShare: 1, CauseShare: 1, Detail: &metrics.CauseDetail{Held: &metrics.HeldJobs{Ceiling: grown}}}}

	clauses := realWaitClauses(nil, 20, wait, false)
	if len(clauses) != 1 || !strings.Contains(clauses[0], "go by the days after day 9") || realWaitClauses(nil, 20, wait, true) != nil {
		t.Error(clauses)
	}
}
