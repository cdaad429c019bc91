package metrics

import (
	"maps"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// A userJob has one GPU, runs for a second, and waits for some.
type userJob struct {
	tenant, user string
	wait         int64
}

func resultOfUsers(jobs ...userJob) *sim.Result {
	const second = int64(1e9)
	r := &sim.Result{Config: &sim.Config{}}
	r.Window.To = 1000 * second
	for _, j := range jobs {
		r.Config.Jobs = append(r.Config.Jobs, workloads.Job{Tenant: j.tenant, User: j.user})
		r.Jobs = append(r.Jobs, sim.JobRow{State: sim.Finished, GPUs: 1000, Work: second, FirstStart: j.wait * second, Finish: (j.wait + 1) * second})
	}
	return r
}

func runOfUsers(jobs ...userJob) *Run {
	return timesOf(resultOfUsers(jobs...), make([]bool, len(jobs)))
}

func delaysOfUsers(r *Run) map[string]float64 {
	seconds := map[string]float64{}
	for _, user := range r.Users {
		seconds[user.Name], _ = user.Metrics.Get(JobDelay)
	}
	return seconds
}

func TestUsersAreMeasuredOnlyIfTheyShareOneTenant(t *testing.T) {
	for _, c := range []struct {
		name string
		jobs []userJob
		want map[string]float64
	}{
		{"one account", []userJob{{"lab", "a", 10}, {"lab", "b", 60}, {"lab", "a", 30}}, map[string]float64{"a": 20, "b": 60}},
		{"two accounts", []userJob{{"lab", "a", 10}, {"lab", "b", 60}, {"other", "c", 30}}, nil},
		{"the users are the tenants", []userJob{{"a", "a", 10}, {"b", "b", 60}}, nil},
		{"one user", []userJob{{"lab", "", 10}, {"lab", "a", 60}}, nil},
	} {
		run := runOfUsers(c.jobs...)
		if got := delaysOfUsers(run); !maps.Equal(got, c.want) {
			t.Errorf("%s: delays = %v, want %v", c.name, got, c.want)
		}
		for _, g := range run.Groups {
			if g.Kind == ByUser {
				t.Errorf("%s: the groups have the user %s", c.name, g.Name)
			}
		}
	}
}

func TestAUserHasTheMeanDelayOfTheReplays(t *testing.T) {
	first := runOfUsers(userJob{"lab", "a", 10}, userJob{"lab", "b", 60})
	later := runOfUsers(userJob{"lab", "a", 30}, userJob{"lab", "b", 20})
	withMeans := *first
	AddReplays(&withMeans, []Replay{replayOf(later)})

	if got, want := delaysOfUsers(&withMeans), map[string]float64{"a": 20, "b": 40}; !maps.Equal(got, want) {
		t.Errorf("delays = %v, want %v", got, want)
	}
	if got := delaysOfUsers(first)["a"]; got != 10 {
		t.Errorf("the copied run has a delay of %vs, want its own 10s", got)
	}
}

func TestAddedJobsDoNotShortenTheDelayOfAUser(t *testing.T) {
	jobs := []userJob{{"lab", "a", 40}, {"lab", "b", 60}, {"lab", "a", 0}}
	run := runOfUsers(jobs...)
	Undilute(run, resultOfUsers(jobs...), []bool{false, false, true}, nil)
	if got := delaysOfUsers(run)["a"]; got != 40 {
		t.Errorf("delay = %vs, want the 40s of the user's own job", got)
	}
}
