package runtest

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// A scenario that a user writes reads its log, its nodes and its quotas as a command on a log does.
func TestAWrittenScenarioFinishesTheJobsOfItsFiles(t *testing.T) {
	for name, want := range map[string]struct {
		jobs, gpuHours float64
		teams          []string
	}{
		"requests": {4, 33, []string{"speech", "vision"}}, // guessed CPUs keep no job out, and the namespaces are the teams
		"attempts": {2, 32, []string{""}},                 // two rows are attempts of one job
		"nodes":    {1, 16, []string{""}},                 // the column cpus is no level that would split the rack
		"quotas":   {1, 16, []string{""}},                 // a hard quota does not shrink below its job
	} {
		s, err := scenario.Load("testdata/written/" + name + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
		if err != nil {
			t.Fatal(err)
		}

		m := numbersOf(metrics.NewRun(name, outcomes[0].Result, nil))
		if m["jobs.submitted"] != want.jobs || m["jobs.finished"] != want.jobs || !near(m["work.submitted_gpu_hours"], want.gpuHours) {
			t.Errorf("%s: %g of %g jobs with %g GPU-hours finish, want %+v", name, m["jobs.finished"], m["jobs.submitted"], m["work.submitted_gpu_hours"], want)
		}
		var teams []string
		for j := range s.Config.Templates() {
			teams = lists.AppendNew(teams, j.Tenant)
		}
		slices.Sort(teams)
		if !slices.Equal(teams, want.teams) {
			t.Errorf("%s: teams = %q, want %q", name, teams, want.teams)
		}
	}
}
