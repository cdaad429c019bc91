package site

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/study/record"
)

// teamsLog gives each of some teams two jobs of one GPU a day, of which the second waits for the first. The teams take turns,
// so the cluster is never full. userOf names the user of a team's first or second job.
func teamsLog(teams, days int, userOf func(team, job int) string) string {
	var log strings.Builder
	log.WriteString("submit_hours,duration_hours,gpus,recorded_wait_hours,team,user\n")
	for day := range days {
		for team := range teams {
			for job := range 2 {
				fmt.Fprintf(&log, "%g,1,1,%d,t%d,%s\n", float64(24*day)+20*float64(team)/float64(teams), job, team, userOf(team, job))
			}
		}
	}
	return log.String()
}

func twoUsersEach(team, job int) string { return fmt.Sprintf("u%d-%d", team, job) }

func TestQuotasStayIfTheRightJobsWaitInAPoorMatch(t *testing.T) {
	// The job of b is held for no visible cause, so the replay has half of the p95 wait even with the quota of a.
	log := repeated(40, batch{1, 8, 0, 2, 0, "a"}, batch{1, 8, 0, 2, 2, "a"}, batch{1, 32, 12, 1, 4, "b"})
	if s := settle(t.Context(), t, log, Options{Policy: "backfill"}); s.Shown.WaitedAt != "a=8" {
		t.Errorf("jobs waited at %q, want a=8", s.Shown.WaitedAt)
	}
}

func TestManyTeamsGetTheirQuotas(t *testing.T) {
	s := settle(t.Context(), t, teamsLog(25, 7, twoUsersEach), Options{Policy: "backfill"})
	if got := strings.Count(s.Shown.EvidentQuotas()+",", "=1,"); got != 25 {
		t.Errorf("%d teams have a quota of 1 in %q, want 25", got, s.Shown.Quotas)
	}
}

func TestTooManyTeamsAreCounted(t *testing.T) {
	s := settle(t.Context(), t, teamsLog(201, 2, twoUsersEach), Options{Policy: "backfill"})
	logged, err := s.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	if got := record.Audit(logged).Unexplained.UnsearchedTeams(); got != 201 || s.Shown.Quotas != "" {
		t.Errorf("%d teams were not searched, and the quotas are %q, want 201 and none", got, s.Shown.Quotas)
	}
}

func TestManyTeamsWithoutQuotasGetNone(t *testing.T) {
	// Each day, 60 teams submit a job of 8 GPUs at once, and four of those run at a time.
	fullPool := "submit_hours,duration_hours,gpus,recorded_wait_hours,team,user\n"
	for day := range 7 {
		for team := range 60 {
			fullPool += fmt.Sprintf("%d,1,8,%d,t%d,u%[3]d\n", 24*day, (team+7*day)%60/4, team)
		}
	}

	for name, log := range map[string]string{
		"one full pool":        fullPool,
		"no column of users":   teamsLog(25, 7, func(int, int) string { return "" }),
		"teams that are users": teamsLog(25, 7, func(team, _ int) string { return fmt.Sprintf("t%d", team) }),
	} {
		if s := settle(t.Context(), t, log, Options{Policy: "backfill"}); s.Shown.Quotas != "" {
			t.Errorf("%s: quotas = %q, want none", name, s.Shown.Quotas)
		}
	}
}

func TestAPeriodMayLackATeam(t *testing.T) {
	log := teamsLog(3, 14, twoUsersEach) + "1,1,1,0,early,e\n300,1,1,0,late,l\n"
	const active = "t0=1,t1=1,t2=1"
	for _, c := range []struct {
		name, quotas string
		sets         []string
		isValid      bool
	}{
		{"inferred quotas", "", []string{"workload.period.from=7d"}, true},
		{"inferred quotas before a team begins", "", []string{"workload.period.to=7d"}, true},
		{"a quota for every team", active + ",early=1,late=1", []string{"workload.period.from=7d"}, true},
		{"none for the quiet team", active + ",late=1", []string{"workload.period.from=7d"}, true},
		{"none for a team with jobs", active + ",early=1", []string{"workload.period.from=7d"}, false},
		{"a rule for the quiet team", "", []string{"workload.period.from=7d", "workload.rules=[{when: {tenant: early}, set: {priority: 1}}]"}, true},
		{"a misspelt rule", "", []string{"workload.period.from=7d", "workload.rules=[{when: {tenant: erly}, set: {priority: 1}}]"}, false},
	} {
		o := Options{Dir: ".", Stdin: strings.NewReader(log), Changes: &quickstart.Changes{}, Policy: "backfill", Quotas: c.quotas, Purpose: Purpose{Infers: true}}
		o.Changes.SetTrace([]string{"-"}, o.Dir)
		o.Changes.SetNodes("2x2x8", o.Dir)
		for _, set := range c.sets {
			path, value, _ := strings.Cut(set, "=")
			o.Changes.Set("--set", path, value)
		}

		s, err := Settle(t.Context(), o)
		if err == nil {
			_, err = s.Scenario()
		}
		if (err == nil) != c.isValid {
			t.Errorf("%s: error = %v, want valid = %v", c.name, err, c.isValid)
		} else if c.isValid && len(s.Base.Queues) < 4 {
			t.Errorf("%s: queues = %+v, want one for each team", c.name, s.Base.Queues)
		}
	}
}
