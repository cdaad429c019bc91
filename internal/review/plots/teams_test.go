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

func TestASlideOfAGainKeepsTheTeamThatPays(t *testing.T) {
	c := storedTeams([]teamRow{twoTeams("today", 90000, 600), twoTeams("after", 600, 7200)}, nil, false)
	if loss := c.finding[1]; !loss.Qualifies || !strings.Contains(loss.Text, "team b") {
		t.Errorf("finding = %v, want the loss of b as its reservation", c.finding)
	}
	if words := strings.ToLower(sprint(c.finding)); strings.Contains(words, "team "+NoTeam) {
		t.Errorf("finding = %q, which takes jobs without a team for a team", words)
	}
}

func TestATeamGainsMostOnlyInHoursAndInProportion(t *testing.T) {
	for waitOfB, gainsMost := range map[float64]bool{600: true, 60000: false} {
		before, after := twoTeams("today", 9000, 90000), twoTeams("after", 900, waitOfB)
		unchanged := team{name: "c", wait: 60}
		before.teams, after.teams = append(before.teams, unchanged), append(after.teams, unchanged)

		title := teamChanges(before, after, false)[0]
		if !strings.Contains(strings.ToLower(title), "team b") || strings.Contains(title, "most") != gainsMost {
			t.Errorf("title = %q, want team b, which gains most = %v", title, gainsMost)
		}
	}
}

func TestOnlyAChangeOfTheWaitsLosesThePanelOfTheGPUHours(t *testing.T) {
	today := twoTeams("today", 90000, 600)
	changed := storedTeams([]teamRow{today, twoTeams("after", 600, 600)}, nil, false)
	if names := changed.Panels[0].Bars.Categories; len(changed.Panels) != 1 || !strings.Contains(names[1], "10%") {
		t.Errorf("a change has %d panels and the teams %q, want one panel with their shares", len(changed.Panels), names)
	}

	level := storedTeams([]teamRow{today, twoTeams("after", 90000, 600)}, nil, false)
	if layers := level.Panels[0].Bars.Layers; len(level.Panels) != 2 || len(layers) != 1 {
		t.Errorf("without a change, %d panels draw the same GPU-hours %d times", len(level.Panels), len(layers))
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

func TestATeamAboveTheTargetGetsASentenceOnIt(t *testing.T) {
	for target, want := range map[float64]bool{0: false, 3600: true, 9000: false} {
		teams := &teamComparison{rows: []teamRow{twoTeams("today", 500, 72000), twoTeams("after", 50, 7200)}, target: target}
		isOnTarget := func(s answer.SlideSentence) bool { return s.Qualifies && strings.Contains(s.Text, "target") }
		if got := slices.ContainsFunc(teams.storedChart().finding, isOnTarget); got != want {
			t.Errorf("with a target of %gs, the sentence is there: %v", target, got)
		}
	}
}

func TestATitleSaysThatAllTeamsWaitLessOnlyIfEachDoes(t *testing.T) {
	for waitOfUnnamed, want := range map[float64]bool{900: true, 9000: false} {
		title := teamChanges(twoTeams("today", 9000, 90000), twoTeams("after", waitOfUnnamed, 600), false)[0]
		if strings.Contains(title, "All teams") != want {
			t.Errorf("title = %q, want all teams: %t", title, want)
		}
	}
}

func TestATitleNamesABaselineThatIsNotToday(t *testing.T) {
	for where, want := range map[string]bool{todaysPlace: false, "under kube-scheduler": true} {
		before := twoTeams("", 9000, 90000)
		before.where = where
		if title := teamChanges(before, twoTeams("", 9000, 600), false)[0]; strings.Contains(title, where) != want {
			t.Errorf("title = %q, want %q in it: %t", title, where, want)
		}
	}
}

func TestAGainThatTheLogLeavesNoRoomForIsQualified(t *testing.T) {
	for name, c := range map[string]struct {
		pair     Pair
		recorded float64
		want     bool
	}{
		"a shorter wait":         {Pair{}, 7000, true},
		"a wait about as long":   {Pair{}, 7300, true},
		"a longer wait":          {Pair{}, 80000, false},
		"a what-if":              {Pair{isWhatIf: true}, 7000, false},
		"cells at another point": {Pair{shared: "with twice the demand"}, 7000, false},
	} {
		check := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByTeam: map[string]float64{"": 500, "b": c.recorded}}}
		rows := []teamRow{twoTeams("before", 500, 90000), twoTeams("after", 500, 7200)}
		finding := (&teamComparison{rows: rows, check: check, isAsLogged: c.pair.isAsLogged()}).storedChart().finding

		isDoubt := func(s answer.SlideSentence) bool { return s.Qualifies && strings.Contains(s.Text, "may be smaller") }
		if got := slices.ContainsFunc(finding, isDoubt); got != c.want {
			t.Errorf("%s: finding = %v, want the doubt: %t", name, finding, c.want)
		}
		if title := finding[0].Text; strings.Contains(title, "may wait less") != c.want {
			t.Errorf("%s: title = %q, want only a possible gain: %t", name, title, c.want)
		}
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

func TestADoubtfulGainTakesTheTitleFromNoOtherChange(t *testing.T) {
	losingJobs := twoTeams("after", 9000, 7200)
	losingJobs.teams[0].undone = 3

	for name, after := range map[string]teamRow{"another team gains": twoTeams("after", 500, 7200), "jobs never finish": losingJobs} {
		check := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByTeam: map[string]float64{"": 9000, "b": 7000}}}
		rows := []teamRow{twoTeams("before", 9000, 90000), after}

		title := (&teamComparison{rows: rows, check: check, isAsLogged: true}).storedChart().Finding()
		if want := teamChanges(rows[0], after, false)[0]; title != want {
			t.Errorf("%s: title = %q, want %q", name, title, want)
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
