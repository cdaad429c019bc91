package explain

import (
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// Outside `make full` each scenario takes one policy, in turn.
func TestLeavingOutSteadyJobsChangesNoHolder(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for i, path := range must(filepath.Glob("../../../testdata/corpus/*.yaml")) {
		if strings.HasSuffix(path, ".baseline.yaml") || filepath.Base(path) == "corpus.yaml" {
			continue
		}
		s := must(scenario.Load(path))
		if err := s.Select([]string{"all"}); err != nil {
			t.Fatal(err)
		}
		for k, choice := range study.Choices(s) {
			if s.Config.NumJobs() >= 1000 || !fulltest.IsOn() && k != i%len(s.Policies) {
				continue
			}
			got, want := someLives(t, s.Config, choice, false), someLives(t, s.Config, choice, true)
			for j := range want {
				for n, stretch := range want[j].Stretches {
					own := got[j].Stretches[n]
					own.Answer = stretch.Answer // it has functions, which are never equal
					if !reflect.DeepEqual(own, stretch) {
						t.Fatalf("%s under %s: %s has the stretch\n%+v, want\n%+v", path, choice.Label, want[j].ID, own, stretch)
					}
				}
			}
		}
	}
}

// someLives explains about twenty jobs from all parts of a scenario.
func someLives(t *testing.T, cfg *sim.Config, choice study.Choice, listsAll bool) []*Job {
	var chosen []int32
	for j := 0; j < cfg.NumJobs(); j += 1 + cfg.NumJobs()/20 {
		chosen = append(chosen, int32(j))
	}
	w := newWatcher(cfg, chosen, nil)
	w.observe = func(s *Stretch, j int32, status sim.JobStatus, from int64) {
		if listsAll {
			s.scope = nil
		}
		w.cluster.observe(s, j, status, from)
	}
	return w.finish(must(study.Run(t.Context(), cfg, []study.Choice{choice}, study.Options{Watcher: w}))[0].Result)
}
