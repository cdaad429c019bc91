package plots

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/size"
)

// twoTeams returns a row in which the larger team has no name.
func twoTeams(name string, waitOfUnnamed, waitOfB float64) teamRow {
	stored := []metrics.Team{{GPUHours: 900, P95: &waitOfUnnamed}, {Name: "b", GPUHours: 100, P95: &waitOfB}}
	return teamRow{name: name, teams: lists.Map(stored, teamOf)}
}

func waitsIn(c *Chart) [][]float64 {
	waits := lists.Find(c.Panels, func(p *figure.Panel) bool { return p.X.Scale == figure.Seconds })
	if waits == nil {
		return nil
	}
	return lists.Map(waits.Bars.Layers, func(l figure.Layer) []float64 { return l.Values })
}

func TestTheWaitsOfTheTeamsComeFromTheLog(t *testing.T) {
	recorded := metrics.LogHistory{P95ByTeam: map[string]float64{"": 10, "b": 72000}}
	good, poor := &metrics.LogCheck{Match: "good", LogHistory: recorded}, &metrics.LogCheck{Match: "poor", LogHistory: recorded}
	today, after := twoTeams("today", 500, 600), twoTeams("after", 50, 60)

	for name, c := range map[string]struct {
		check *metrics.LogCheck
		rows  []teamRow
		want  [][]float64
	}{
		"no log":                    {nil, []teamRow{today}, [][]float64{{500, 600}}},
		"no change":                 {good, []teamRow{today}, [][]float64{{10, 72000}}},
		"a change":                  {good, []teamRow{today, after}, [][]float64{{10, 72000}, {500, 600}, {50, 60}}},
		"a poor match":              {poor, []teamRow{today, after}, [][]float64{{10, 72000}}},
		"a poor match in a release": {&metrics.LogCheck{Match: "poor"}, []teamRow{today}, nil},
	} {
		if got := waitsIn(storedTeams(c.rows, c.check, false)); sprint(got) != sprint(c.want) {
			t.Errorf("%s: waits = %v, want %v", name, got, c.want)
		}
	}
}

func TestASmallTeamThatWaitsLongestIsDrawnAndNamed(t *testing.T) {
	today := twoTeams("today", 500, 600)
	today.teams = append(today.teams, teamOf(metrics.Team{Sums: 2, P95: new(5.0)}))
	withPooled := today
	withPooled.pooled = []team{{name: "c", wait: 5}, {name: "robotics", wait: 90000}}
	inLog := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByTeam: map[string]float64{"b": 600, "c": 5, "robotics": 90000}}}

	for source, c := range map[string]*Chart{"replay": storedTeams([]teamRow{withPooled}, nil, false), "log": storedTeams([]teamRow{today}, inLog, false)} {
		at := slices.Index(c.Panels[0].Bars.Categories, "robotics")
		if at < 0 || waitsIn(c)[0][at] != 90000 || !strings.Contains(c.Finding(), "robotics") {
			t.Errorf("%s: %q has the waits %v of %q, want those of robotics", source, c.Finding(), waitsIn(c), c.Panels[0].Bars.Categories)
		}
	}

	withPooled.pooled = withPooled.pooled[:1]
	if names := storedTeams([]teamRow{withPooled}, nil, false).Panels[0].Bars.Categories; len(names) != 3 {
		t.Errorf("teams = %q, want no small one if a large one waits longest", names)
	}
}

func TestTheLogsWaitsHaveABarForTheOtherTeamsAndPointOutTheLongest(t *testing.T) {
	today := twoTeams("today", 0, 0)
	today.teams = append(today.teams, teamOf(metrics.Team{Sums: 2}))
	check := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByTeam: map[string]float64{"": 10, "b": 72000, "c": 5, "d": 900}}}

	c := storedTeams([]teamRow{today}, check, false)
	waits := c.Panels[1].Bars.Layers[0]
	if want := []figure.Color{DarkGrey, figure.Style(todayStyle), DarkGrey}; waits.Values[2] != 900 || !slices.Equal(waits.Colors, want) {
		t.Errorf("waits = %v in %v, want 900 for the other teams, and the colours %v", waits.Values, waits.Colors, want)
	}
	if !c.isOfLog || storedTeams([]teamRow{today}, nil, false).isOfLog {
		t.Error("want isOfLog for the recorded waits alone")
	}
}

func TestTeamsThatDoNotWaitHaveNoFinding(t *testing.T) {
	for wait, want := range map[float64]bool{5: true, 5000: false} {
		if got := storedTeams([]teamRow{twoTeams("today", 0, wait)}, nil, false).LacksFinding; got != want {
			t.Errorf("with a wait of %gs, lacksFinding = %t, want %t", wait, got, want)
		}
	}
}

func TestOnlyAChartOfAnOverloadedRowSaysSo(t *testing.T) {
	today, doubled := row{&ranking.Candidate{}, "today"}, row{&ranking.Candidate{}, "with twice the demand"}
	pair := &Pair{overloaded: []row{doubled}}

	both, alone := &Chart{}, &Chart{}
	pair.qualify(both, []row{today, doubled})
	pair.qualify(alone, []row{today})
	if len(both.Remarks) != 1 || !strings.Contains(both.Remarks[0], doubled.where) || alone.Remarks != nil {
		t.Errorf("remarks = %q and %q, want one on the overloaded row", both.Remarks, alone.Remarks)
	}
}

func TestAWhatIfDoesNotOpenATitleOnTheLog(t *testing.T) {
	const change = "twice the demand"
	recorded := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByTeam: map[string]float64{"": 500, "b": 7000}}}
	for check, want := range map[*metrics.LogCheck]int{recorded: 1, nil: 0} {
		a := wordyAnswer()
		a.Brief.WhatIf.Changes = []string{change}
		finding := Slide{Chart: storedTeams([]teamRow{twoTeams("", 500, 90000)}, check, true), Answer: a}.finding()

		hasChange := func(s answer.SlideSentence) bool { return strings.Contains(s.Text, change) && s.Qualifies }
		if got := slices.IndexFunc(finding, hasChange); got != want {
			t.Errorf("finding = %v, want the change in sentence %d", finding, want)
		}
	}
}

func TestTheStoredTeamsOfASizeAreDrawnWithTheirMeans(t *testing.T) {
	stored := []metrics.Team{{Name: "replayed", P95: new(24.0), MeanP95: new(23.0)}, {Name: "once", P95: new(11.0)}}
	row := teamsOn("today", "", todayStyle, &size.Teams{Teams: stored})[0]
	if got := lists.Map(row.teams, func(own team) float64 { return own.wait }); !slices.Equal(got, []float64{23, 11}) {
		t.Errorf("waits = %v, want the mean of 23 s, and 11 s", got)
	}
}
