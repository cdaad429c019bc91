package ranking

import (
	"math"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A roomySite has the teams a, b and c, each in the queue of its name, unless it has no quotas.
type roomySite struct {
	gpus         float64
	quotas, uses []float64
	cohort       string
	work         float64 // the factor on the submitted work; 0 is 1
	setup        metrics.Setup
}

func (s roomySite) candidate() *Candidate {
	c := measuredAs("gang", 0, nil)
	run := c.Runs[0]
	run.Setup, run.Room = &s.setup, &metrics.Room{GPUs: s.gpus}
	for i, gpus := range s.uses {
		name, queue := "abc"[i:i+1], "default"
		if s.quotas != nil {
			queue = name
			run.Room.Quotas = append(run.Room.Quotas, metrics.QuotaRoom{Queue: name, GPUs: s.quotas[i], Cohort: s.cohort})
		}
		use := metrics.TeamUse{Team: name, Queue: queue, GPUs: gpus, SubmittedGPUHours: 1000}
		if s.work > 0 {
			use.SubmittedGPUHours *= s.work
		}
		run.Room.Uses = append(run.Room.Uses, use)
		run.Teams = append(run.Teams, replayedTeam(name, 100, 10, 1000, 1000))
	}
	return &c
}

func TestTheShareOfWorkThatNoLongerFits(t *testing.T) {
	today := roomySite{gpus: 100, quotas: []float64{60, 36, 4}, uses: []float64{50, 26, 4}}
	for name, c := range map[string]struct {
		after roomySite
		want  []float64
		leads answer.ShortfallKind
	}{
		"a cut below the use":        {roomySite{gpus: 100, quotas: []float64{20, 36, 4}, uses: []float64{19, 26, 4}}, []float64{0.6, 0, 0}, answer.OfTeam},
		"a cut above the use":        {roomySite{gpus: 100, quotas: []float64{52, 36, 4}, uses: []float64{45, 26, 4}}, []float64{0, 0, 0}, ""},
		"jobs that are too large":    {roomySite{gpus: 100, quotas: []float64{40, 36, 4}, uses: []float64{5, 26, 4}}, []float64{0.2, 0, 0}, answer.OfTeam},
		"a small team":               {roomySite{gpus: 100, quotas: []float64{60, 36, 1}, uses: []float64{50, 26, 1}}, []float64{0, 0, 0.75}, answer.OfTeam},
		"a team that borrows":        {roomySite{gpus: 100, quotas: []float64{20, 36, 4}, uses: []float64{29, 26, 4}, cohort: "all"}, []float64{0.4, 0, 0}, answer.OfTeam},
		"a team that borrows enough": {roomySite{gpus: 100, quotas: []float64{45, 36, 4}, uses: []float64{47, 26, 4}, cohort: "all"}, []float64{0, 0, 0}, ""},
		"a team that takes any GPU": {roomySite{gpus: 100, quotas: []float64{20, 36, 4}, uses: []float64{47, 26, 4}, cohort: "all",
			setup: metrics.Setup{BorrowsAnyGPU: true}}, []float64{0, 0, 0}, ""},
		"quotas that are ignored": {roomySite{gpus: 100, quotas: []float64{20, 36, 4}, uses: []float64{47, 26, 4},
			setup: metrics.Setup{Ignores: []string{"queue quotas"}}}, []float64{0, 0, 0}, ""},
		"a cut with less demand": {roomySite{gpus: 100, quotas: []float64{30, 36, 4}, uses: []float64{24, 13, 2}, work: 0.5}, []float64{0, 0, 0}, ""},
		"more demand":            {roomySite{gpus: 100, quotas: []float64{60, 36, 4}, uses: []float64{58, 35, 4}, work: 3}, []float64{0, 0, 0}, ""},
		"too few nodes":          {roomySite{gpus: 60, uses: []float64{35, 18, 3}}, []float64{0.25, 0.25, 0.25}, answer.OfCluster},
		"enough nodes":           {roomySite{gpus: 88, uses: []float64{48, 25, 4}}, []float64{0, 0, 0}, ""},
	} {
		e := NewEffect("less", today.candidate(), c.after.candidate())
		for _, team := range e.teams.Changes {
			want := c.want[team.Team[0]-'a']
			if got := *team.WorkNotFitting; math.Abs(got-want) > 1e-9 {
				t.Errorf("%s: the share of team %s is %v, want %v", name, team.Team, got, want)
			}
			if got, want := team.Outcome == answer.Loses, want > 0 && c.leads == answer.OfTeam; got != want {
				t.Errorf("%s: team %s loses = %v, want %v", name, team.Team, got, want)
			}
		}

		var leads answer.ShortfallKind
		if len(e.Shortfalls) > 0 {
			leads = e.Shortfalls[0].Of
		}
		if leads != c.leads || len(e.Shortfalls) > 1 {
			t.Errorf("%s: the shortfalls are %+v, want one of %q", name, e.Shortfalls, c.leads)
		}
	}
}

func TestABusyTeamMayFillWhatItGets(t *testing.T) {
	today := roomySite{gpus: 100, quotas: []float64{60, 40}, uses: []float64{50, 30}}
	for name, c := range map[string]struct {
		quotas []float64
		cohort string
		want   []string
	}{
		"a raise for the busy team":  {[]float64{68, 32}, "", []string{"a"}},
		"a raise for the other team": {[]float64{52, 48}, "", nil},
		"borrowing":                  {today.quotas, "all", []string{"a"}},
		"no change":                  {today.quotas, "", nil},
	} {
		after := roomySite{gpus: 100, quotas: c.quotas, uses: today.uses, cohort: c.cohort}
		changes := NewEffect("more", today.candidate(), after.candidate()).teams.Changes
		filling := lists.Filter(changes, func(c answer.TeamChange) bool { return c.MayFill })
		if got := lists.Map(filling, func(c answer.TeamChange) string { return c.Team }); !slices.Equal(got, c.want) {
			t.Errorf("%s: the teams %v may fill their GPUs, want %v", name, got, c.want)
		}
		if got := len(MayFillSentence(today.candidate(), after.candidate())); got != len(c.want) {
			t.Errorf("%s: the headline gets %d sentences, want %d", name, got, len(c.want))
		}
	}
}

func TestATeamThatBeganLateMayBeBusy(t *testing.T) {
	for lateShare, want := range map[float64]int{0: 0, 0.5: 1} {
		today := roomySite{gpus: 100, quotas: []float64{60, 40}, uses: []float64{27, 20}}.candidate()
		today.Runs[0].Room.Uses[0].LateShare = lateShare
		after := roomySite{gpus: 100, quotas: []float64{68, 32}, uses: []float64{27, 20}}.candidate()
		if got := len(MayFillSentence(today, after)); got != want {
			t.Errorf("a team that began after %g of the window gets %d sentences, want %d", lateShare, got, want)
		}
	}
}

func TestAResultWithoutItsRoomHasNoShare(t *testing.T) {
	today := roomySite{gpus: 100, quotas: []float64{60, 40}, uses: []float64{50, 30}}.candidate()
	after := roomySite{gpus: 100, quotas: []float64{10, 40}, uses: []float64{10, 30}}.candidate()
	today.Runs[0].Room, after.Runs[0].Room = nil, nil
	if e := NewEffect("less", today, after); e.Shortfalls != nil || e.teams.Changes[0].WorkNotFitting != nil {
		t.Errorf("the shortfalls are %+v, and the first team is %+v, want no share", e.Shortfalls, e.teams.Changes[0])
	}
}

func TestNoTeamIsJudgedOnOtherJobsThatWereNotCounted(t *testing.T) {
	for _, c := range []struct {
		arrivals string
		jobs     int
		want     bool
	}{{"more", 0, false}, {"more", 100, true}, {"same", 0, true}} {
		today := roomySite{gpus: 100, uses: []float64{50, 30}, setup: metrics.Setup{Arrivals: "same"}}.candidate()
		after := roomySite{gpus: 100, uses: []float64{50, 30}, setup: metrics.Setup{Arrivals: c.arrivals}}.candidate()
		for i := range after.Runs[0].Teams {
			today.Runs[0].Teams[i].Jobs, after.Runs[0].Teams[i].Jobs = c.jobs, c.jobs
		}
		if got := compareTeams(today, after) != nil; got != c.want {
			t.Errorf("%+v: the teams are judged = %v", c, got)
		}
	}
}
