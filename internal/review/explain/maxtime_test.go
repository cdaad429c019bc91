package explain

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestAStopAtTheCapDiffersFromTheJobsOwnLimit(t *testing.T) {
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, policies: [gang], maxTime: 24h,
  workload: {jobs: [{id: long, gpus: 8, duration: 60h, timeLimit: 30h}, {id: short, submit: 1h, gpus: 8, duration: 1h}]}}`
	s := must(scenario.Resolve(must(file.Parse("test", []byte(site))), ""))
	w := newWatcher(s.Config, []int32{0}, nil)
	long := w.finish(must(study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Watcher: w}))[0].Result)[0]

	var texts []string
	for _, e := range long.Events {
		if e.Cause != "" {
			texts = append(texts, e.text())
		}
	}
	if len(texts) != 2 || !strings.Contains(texts[0], "stopped at maxTime") || !strings.Contains(texts[1], "its time limit passed") {
		t.Errorf("events = %q, want a stop at the cap, and then the end at the job's own limit", texts)
	}

	waitsBetweenRuns := func(s *Stretch) bool { return !s.InWait && s.State == "queued" && s.Duration > 3000e9 }
	if !slices.ContainsFunc(long.Stretches, waitsBetweenRuns) {
		t.Error("no stretch has the hour for which the short job ran")
	}
}
