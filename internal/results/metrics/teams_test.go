package metrics

import (
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

func TestOf200TeamsTheLargestAreNamedAndTheRestIsOne(t *testing.T) {
	r := &sim.Result{Config: &sim.Config{}}
	r.Window.To = 1000
	for i := range int64(200) {
		r.Config.Jobs = append(r.Config.Jobs, workloads.Job{Tenant: strconv.FormatInt(i, 10)})
		r.Jobs = append(r.Jobs, sim.JobRow{State: sim.Finished, GPUs: 1000, Work: i, Finish: i})
	}

	teams := teamsOf(r)
	if len(teams) != 8 || teams[0].Name != "199" || teams[6].Name != "193" || teams[7].Sums != 193 || teams[7].Jobs != 193 {
		t.Errorf("teams = %v, want 199 down to 193, and the sum of 193 others", teams)
	}
	if single, lacking := SingleTeams(teams); len(single) != 200 || single[7].Name != "192" || single[7].Jobs != 1 || lacking != 0 {
		t.Errorf("%d single teams and %d lacking, want 200 with 192 as the eighth, and none", len(single), lacking)
	}
}

func TestWhenTheTeamsAreTheQueues(t *testing.T) {
	name := func(prefix string, i int) string { return prefix + strconv.Itoa(i) }
	for site, c := range map[string]struct {
		job  func(i int) workloads.Job
		want string // of job 13
	}{
		"no tenants":                {func(i int) workloads.Job { return workloads.Job{Queue: name("q", i%3)} }, "q1"},
		"tenants with one queue":    {func(i int) workloads.Job { return workloads.Job{Tenant: name("u", i%30), Queue: name("q", i%3)} }, "q1"},
		"a few tenants":             {func(i int) workloads.Job { return workloads.Job{Tenant: name("t", i%6), Queue: name("q", i%3)} }, "t1"},
		"tenants with every queue":  {func(i int) workloads.Job { return workloads.Job{Tenant: name("t", i%20), Queue: name("q", i%3)} }, "t13"},
		"tenants without any queue": {func(i int) workloads.Job { return workloads.Job{Tenant: name("t", i%20)} }, "t13"},
		"users with every queue": {func(i int) workloads.Job {
			return workloads.Job{Tenant: name("u", i%20), User: name("u", i%20), Queue: name("q", i%3)}
		}, "q1"},
		"tenants with two of ten queues": {func(i int) workloads.Job {
			return workloads.Job{Tenant: name("u", i%30), Queue: name("q", (i+i/30)%10)}
		}, "q3"},
		"accounts": {func(i int) workloads.Job {
			return workloads.Job{Tenant: name("a", i%30), User: name("u", i), Queue: name("q", i%3)}
		}, "a13"},
	} {
		config := &sim.Config{}
		for i := range 60 {
			config.Jobs = append(config.Jobs, c.job(i))
		}
		if teamOf, areSeveral := TeamsOfJobs(config); teamOf(13) != c.want || !areSeveral {
			t.Errorf("%s: the team is %q and there are several: %t, want %q and true", site, teamOf(13), areSeveral, c.want)
		}
	}
}

func TestATeamHasItsMeanWaitOverTheReplays(t *testing.T) {
	r := &Run{Teams: []Team{{Name: "a", P95: new(10.0)}}}
	AddReplays(r, []Replay{{teams: []Team{{Name: "b", P95: new(99.0)}, {Name: "a", P95: new(30.0)}}}})
	if got := r.Teams[0]; *got.P95 != 10 || *got.MeanP95 != 20 {
		t.Errorf("waits = %g and %g in the mean, want 10 and 20", *got.P95, *got.MeanP95)
	}
}

func TestATeamOfAMixedLogHasTheWaitOfItsJobsWithGPUs(t *testing.T) {
	const second = int64(1e9)
	r := &sim.Result{Config: &sim.Config{}}
	r.Window.To = 1000 * second
	hardware.Of(r.Config).IsMixedLog = true
	addJob := func(team string, gpus, wait int64) {
		r.Config.Jobs = append(r.Config.Jobs, workloads.Job{Tenant: team})
		r.Jobs = append(r.Jobs, sim.JobRow{State: sim.Finished, GPUs: 1000 * gpus, Work: second, FirstStart: wait * second, Finish: (wait + 1) * second})
	}
	addJob("both kinds", 1, 10)
	addJob("both kinds", 0, 500)
	addJob("no GPUs", 0, 30)

	if teams := teamsOf(r); *teams[0].P95 != 10 || *teams[1].P95 != 30 {
		t.Errorf("waits = %gs and %gs, want 10s and 30s", *teams[0].P95, *teams[1].P95)
	}
}

func TestATeamHasTheDelayOfItsFinishedJobsAndCountsTheOthers(t *testing.T) {
	const second = int64(1e9)
	r := &sim.Result{Config: &sim.Config{}}
	r.Window.To = 1000 * second
	addJob := func(team string, row sim.JobRow) {
		row.GPUs, row.Work = 1000, 10*second
		r.Config.Jobs = append(r.Config.Jobs, workloads.Job{Tenant: team})
		r.Jobs = append(r.Jobs, row)
	}
	addJob("a", sim.JobRow{State: sim.Finished, Finish: 30 * second})
	addJob("a", sim.JobRow{State: sim.Finished, Finish: 50 * second})
	addJob("a", sim.JobRow{State: sim.Failed, Finish: -1})
	addJob("b", sim.JobRow{State: sim.Finished, Finish: 10 * second})

	first := &Run{Teams: teamsOf(r)}
	if a := first.Teams[0]; *a.JobDelay != 30 || a.UndoneJobs != 1 {
		t.Errorf("job delay = %gs with %g jobs undone, want 30s with 1", *a.JobDelay, a.UndoneJobs)
	}

	AddReplays(first, []Replay{{teams: []Team{{Name: "a", JobDelay: new(50.0)}}}})
	if a := first.Teams[0]; *a.JobDelay != 40 || a.UndoneJobs != 0.5 {
		t.Errorf("mean job delay = %gs with %g jobs undone, want 40s with 0.5", *a.JobDelay, a.UndoneJobs)
	}
}

func TestATeamHasTheHoursOfItsEarlierJobsButNotOfGuessedOnes(t *testing.T) {
	const hour = int64(3600e9)
	for isLogged, want := range map[bool]float64{true: 2, false: 1} {
		r := &sim.Result{Config: &sim.Config{Jobs: []workloads.Job{{Tenant: "a"}, {Tenant: "a"}, {Tenant: "b"}}}}
		r.Window.To = hour
		hardware.Of(r.Config).HasEarlierJobs = isLogged
		for _, isCarried := range []bool{true, false, false} {
			row := sim.JobRow{State: sim.Finished, GPUs: 1000, Work: hour, Finish: hour, Carried: isCarried}
			row.Spent.Useful.Lo = uint64(1000 * hour)
			r.Jobs = append(r.Jobs, row)
		}

		if got := teamsOf(r)[0]; got.Name != "a" || got.GPUHours != want {
			t.Errorf("with logged earlier jobs = %t, team %s has %g GPU-hours, want a with %g", isLogged, got.Name, got.GPUHours, want)
		}
	}
}
