package ranking

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func effectOnTeams(before, after []metrics.Team) *Effect {
	today, whatIf := measuredAs("gang", 0, nil), measuredAs("gang", 0, nil)
	today.Runs[0].Teams, today.Runs[0].Log = before, &metrics.Log{}
	whatIf.Runs[0].Teams, whatIf.Runs[0].Log = after, &metrics.Log{}
	return NewEffect("more", &today, &whatIf)
}

// replayedTeam has a job delay in each replay, and three times their mean as its p95 wait.
func replayedTeam(name string, jobs int, delayError float64, delays ...float64) metrics.Team {
	team := metrics.Team{Name: name, Jobs: jobs, DelayError: delayError, JobDelay: new(stats.Mean(delays)), P95: new(3 * stats.Mean(delays))}
	if len(delays) > 1 {
		team.JobDelays = delays
	}
	return team
}

func TestWhenATeamClearlyGainsOrLoses(t *testing.T) {
	steady := replayedTeam("other", 100, 10, 1000, 1000)
	for name, c := range map[string]struct {
		before, after metrics.Team
		want          answer.TeamOutcome
	}{
		"a rise in all replays":        {replayedTeam("a", 100, 900, 1000, 1100), replayedTeam("a", 100, 900, 2000, 2100), answer.Loses},
		"a fall in all replays":        {replayedTeam("a", 100, 900, 2000, 2100), replayedTeam("a", 100, 900, 1000, 1100), answer.Gains},
		"replays that vary":            {replayedTeam("a", 100, 10, 1000, 2000), replayedTeam("a", 100, 10, 2100, 3000), answer.IsLevel},
		"a small share":                {replayedTeam("a", 100, 10, 40_000, 40_000), replayedTeam("a", 100, 10, 43_000, 43_000), answer.IsLevel},
		"one late job of ten":          {replayedTeam("a", 10, 0, 0, 0), replayedTeam("a", 10, 5000, 5000, 5000), answer.IsLevel},
		"all of ten jobs late":         {replayedTeam("a", 10, 0, 0, 0), replayedTeam("a", 10, 500, 5000, 5000), answer.Loses},
		"two jobs":                     {replayedTeam("a", 2, 0, 0, 0), replayedTeam("a", 2, 0, 5000, 5000), answer.IsLevel},
		"one replay of unequal jobs":   {replayedTeam("a", 100, 900, 1000), replayedTeam("a", 100, 900, 2000), answer.IsLevel},
		"one replay of similar jobs":   {replayedTeam("a", 100, 100, 1000), replayedTeam("a", 100, 100, 2000), answer.Loses},
		"a result without the counts":  {replayedTeam("a", 0, 0, 1000), replayedTeam("a", 0, 0, 2000), answer.Loses},
		"a job that never finishes":    {replayedTeam("a", 1, 0, 1000), metrics.Team{Name: "a", Jobs: 1, UndoneJobs: 1}, answer.Loses},
		"a job that finishes, if late": {metrics.Team{Name: "a", Jobs: 1, UndoneJobs: 1}, replayedTeam("a", 1, 0, 9000), answer.Gains},
	} {
		changes := effectOnTeams([]metrics.Team{c.before, steady}, []metrics.Team{c.after, steady}).teams.Changes
		if got := lists.Find(changes, func(c *answer.TeamChange) bool { return c.Team == "a" }).Outcome; got != c.want {
			t.Errorf("%s: the outcome is %s, want %s", name, got, c.want)
		}
	}
}

func TestTheTeamsLoseByTheirJobDelaysAndKeepTheirWaits(t *testing.T) {
	team := func(name string, p95, delay float64) metrics.Team {
		return metrics.Team{Name: name, P95: new(0.0), MeanP95: &p95, JobDelay: &delay}
	}
	e := effectOnTeams(
		[]metrics.Team{team("longer tail", 1000, 170), team("small", 0, 0), team("large", 9000, 5000)},
		[]metrics.Team{team("longer tail", 1300, 175), team("small", 0, 100), team("large", 9000, 7000)})

	want := []TeamLoss{{"large", new(9000.0), new(9000.0), 5000, new(7000.0), 0}, {"small", new(0.0), new(0.0), 0, new(100.0), 0}}
	if !reflect.DeepEqual(e.Losers, want) {
		t.Errorf("losers = %v, want %v", e.Losers, want)
	}
}

func TestATeamWhoseJobsNeverFinishLosesMost(t *testing.T) {
	e := effectOnTeams(
		[]metrics.Team{{Name: "late", JobDelay: new(0.0)}, {Name: "some", JobDelay: new(900.0), UndoneJobs: 1}, {Name: "all", JobDelay: new(0.0)}},
		[]metrics.Team{{Name: "late", JobDelay: new(9000.0)}, {Name: "some", JobDelay: new(10.0), UndoneJobs: 3}, {Name: "all", UndoneJobs: 5}})

	got := lists.Map(e.teams.Changes, func(c answer.TeamChange) string { return c.Team })
	if want := []string{"all", "some", "late"}; !slices.Equal(got, want) {
		t.Errorf("teams = %v, want %v", got, want)
	}
}

func TestAScreenShowsTheTeamsOfItsHeadlineAndOfTheChange(t *testing.T) {
	var before, after []metrics.Team
	for i := range 300 {
		name := fmt.Sprint("t", i)
		before, after = append(before, replayedTeam(name, 50, 1, 5000)), append(after, replayedTeam(name, 50, 1, 10_000+float64(i)))
	}
	after[0], after[1] = replayedTeam("t0", 50, 1, 4000), replayedTeam("t1", 100, 1, 5000)

	a := &answer.Answer{Brief: &answer.Brief{}}
	effectOnTeams(before, after).AddTo(a.Brief)
	got := lists.Map(a.Screen(answer.Page).Teams.Changes, func(c answer.TeamChange) string { return c.Team })
	if want := []string{"t0", "t299", "t298", "t297", "t296", "t1"}; !slices.Equal(got, want) {
		t.Errorf("the screen has %v, want %v", got, want)
	}
	if whole, inJSON := len(a.Screen(answer.Text).Teams.Changes), len(a.Result().Teams); whole != 300 || inJSON != 300 {
		t.Errorf("the long formats have %d teams and the JSON %d, want 300", whole, inJSON)
	}
}

func TestTheWordsOnTheTeams(t *testing.T) {
	today := []metrics.Team{replayedTeam("a", 100, 10, 3600), replayedTeam("b", 100, 10, 3600), replayedTeam("c", 3, 10, 3600)}
	sameTail := replayedTeam("a", 100, 10, 7200)
	sameTail.P95 = today[0].P95

	var got strings.Builder
	for _, changed := range [][]metrics.Team{
		nil,
		{replayedTeam("a", 100, 10, 600)},
		{replayedTeam("a", 100, 10, 600), replayedTeam("b", 100, 10, 36_000)},
		{sameTail},
		{{Name: "a", Jobs: 100, UndoneJobs: 40}},
		{today[0], today[1], replayedTeam("c", 3, 10, 36_000)},
		{{Name: "a", Jobs: 100}},
	} {
		fmt.Fprintln(&got, answer.Texts(effectOnTeams(today, slices.Concat(changed, today[len(changed):])).onTeams()))
	}
	reporttest.Golden(t, "teams.golden", got.String())
}

func TestNoRowIsBestThatOnlyTheOtherJobsPrefer(t *testing.T) {
	for name, c := range map[string]struct {
		minutes, addedWait float64 // of the second row; the first has 100 and 10h
		want               Standing
	}{
		"better for the added job":         {200, 60, Trades},
		"only the added job differs":       {100, 60, Trades},
		"worse for all":                    {200, 360_000, Behind},
		"the added job waits just as long": {200, 36_000, Behind},
	} {
		leader, row := replayedRow("a", 100, 100), replayedRow("b", c.minutes, c.minutes)
		leader.Runs[0].Added = &metrics.AddedJobs{Jobs: 1, P95WaitSeconds: new(36_000.0)}
		row.Runs[0].Added = &metrics.AddedJobs{Jobs: 1, P95WaitSeconds: &c.addedWait}
		if got := row.standingAgainst(leader); got != c.want {
			t.Errorf("%s: the standing is %s, want %s", name, got, c.want)
		}
	}
}

func TestAChangeThatTheReplaysLeaveOpenMayBeChance(t *testing.T) {
	steady := replayedTeam("other", 100, 10, 1000, 1000)
	for name, c := range map[string]struct {
		after []float64
		want  bool
	}{
		"a fivefold mean":         {[]float64{1500, 2000, 19_000}, true},
		"ranges that lie apart":   {[]float64{2100, 2400, 3000}, true},
		"ranges that overlap":     {[]float64{1200, 1900, 2300}, false},
		"a change that is steady": {[]float64{9000, 9100, 9200}, false},
	} {
		e := effectOnTeams([]metrics.Team{replayedTeam("a", 100, 10, 1000, 1500, 2000), steady}, []metrics.Team{replayedTeam("a", 100, 10, c.after...), steady})
		team := lists.Find(e.teams.Changes, func(c *answer.TeamChange) bool { return c.Team == "a" })
		if team.MayBeChance != c.want || (len(e.Losers) > 0) != (team.Outcome == answer.Loses) {
			t.Errorf("%s: the team is %+v and the losers are %v, want chance = %v, and the losers of the table", name, team, e.Losers, c.want)
		}
	}
}

func TestTheCaveatsHaveTheLosersOfTheTable(t *testing.T) {
	side := func(clear, doubtful []float64) *Candidate {
		c := measuredAs("gang", 0, nil)
		run := c.Runs[0]
		run.Teams = []metrics.Team{replayedTeam("clear", 100, 10, clear...), replayedTeam("doubtful", 100, 10, doubtful...)}
		for _, team := range run.Teams {
			delay := metrics.Values{{Name: metrics.JobDelay, Number: *team.JobDelay}}
			run.Groups = append(run.Groups, metrics.Group{Kind: metrics.ByQueue, Name: team.Name, Metrics: delay},
				metrics.Group{Kind: metrics.ByTenant, Name: "of " + team.Name, Metrics: delay})
		}
		return &c
	}
	losses := Losses(side([]float64{9000, 9000}, []float64{100, 3000}), side([]float64{100, 100}, []float64{100, 200}))
	got := lists.Map(losses, func(l Loss) string { return string(l.Kind) + " " + l.Name })
	if want := []string{"queue clear", "user of clear", "user of doubtful"}; !slices.Equal(got, want) {
		t.Errorf("losers = %v, want %v", got, want)
	}
}

func TestATeamLosesIfItsJobsEndEarly(t *testing.T) {
	for _, hasLimit := range []bool{true, false} {
		today := roomySite{gpus: 100, uses: []float64{50, 30}}.candidate()
		after := roomySite{gpus: 100, uses: []float64{45, 30}, setup: metrics.Setup{EndsJobsEarly: hasLimit}}.candidate()
		after.Runs[0].Room.Uses[0].SubmittedGPUHours *= 0.9
		if losers := NewEffect("less", today, after).Losers; len(losers) != stats.OneIf(hasLimit) {
			t.Errorf("with a limit = %v, the losers are %v, want team a only under a limit", hasLimit, losers)
		}
	}
}

func TestTheTeamsThatAReplayMisses(t *testing.T) {
	today := measuredAs("gang", 0, nil)
	today.Runs[0].Teams = []metrics.Team{{Name: "close", MeanWait: new(4000.0)}, {Name: "far", MeanWait: new(9000.0)}, {Name: "short", MeanWait: new(200.0)}}
	check := &metrics.LogCheck{LogHistory: metrics.LogHistory{MeanByTeam: map[string]float64{"close": 3000, "far": 3000, "short": 10}}}
	if got := check.MissedTeams(MeanTeams(&today)); len(got) != 1 || got[0].Team != "far" {
		t.Errorf("missed teams = %+v, want only far", got)
	}
}

func TestAWhatIfNamesNoQuotaThatStandsForTheCluster(t *testing.T) {
	side := func(quota, gpus float64) *Candidate {
		c := roomySite{gpus: gpus}.candidate()
		c.Runs[0].Metrics = metrics.Values{{Name: "window.seconds", Number: 3600}}
		c.Runs[0].Groups = []metrics.Group{{Kind: metrics.ByQueue, Name: "a", Metrics: metrics.Values{{Name: metrics.QuotaGPUHours, Number: quota}}}}
		return c
	}
	for quota, want := range map[float64]int{120: 0, 64: 1} {
		if got := NewEffect("less", side(136, 136), side(quota, 120)).onQuotas(); len(got) != want {
			t.Errorf("a quota of %v: the sentences are %v, want %d", quota, got, want)
		}
	}
}
