package ranking

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

func TestWhichRowsAHeadlineNames(t *testing.T) {
	type places struct{ named, undecided, aside string }
	for name, c := range map[string]struct {
		row  *Candidate
		want places
	}{
		"a level row":             {replayedRow("b", 101, 101), places{named: "a,b"}},
		"a level packed row":      {packedAt(replayedRow("b", 200, 200), 101, 101), places{named: "a,b with packing"}},
		"the plain row suffices":  {packedAt(replayedRow("b", 101, 101), 99, 99), places{named: "a,b"}},
		"level by an operator":    {withOperator(replayedRow("b", 99, 99)), places{named: "a", aside: "b"}},
		"leading by an operator":  {withOperator(replayedRow("b", 9, 9)), places{named: "b"}},
		"an undecided asked row":  {replayedRow("b", 90, 300), places{named: "a", undecided: "b"}},
		"an undecided packed row": {packedAt(replayedRow("b", 400, 400), 90, 300), places{named: "a", aside: "b with packing"}},
	} {
		f := rankRows(replayedRow("a", 100, 100), c.row)
		h := f.headline
		list := func(rows []int) string { return strings.Join(lists.Map(rows, h.contest.name), ",") }
		if got := (places{list(h.named), list(h.undecided), list(h.aside)}); got != c.want {
			t.Errorf("%s: rows = %+v, want %+v", name, got, c.want)
		}
		if want := c.want.undecided != ""; h.IsOpen() != want || f.notes.Has(undecidedRows) != want {
			t.Errorf("%s: open = %v with the notes %v, want %v", name, h.IsOpen(), f.notes, want)
		}
	}
}

func TestTheBaselineIsTheFirstThatIsBehind(t *testing.T) {
	for _, c := range []struct {
		today         string
		perPodMinutes float64
		want          string
	}{{"far", 50, "far"}, {"", 50, "per-pod"}, {"best", 50, "per-pod"}, {"", 10, "near"}} {
		rows := []*Candidate{replayedRow("far", 90), replayedRow("per-pod", c.perPodMinutes), replayedRow("near", 20), replayedRow("best", 10)}
		for _, row := range rows {
			row.Runs[0].Setup.IsToday = row.Name == c.today
		}
		if got := rows[rankRows(rows...).headline.baseline].Name; got != c.want {
			t.Errorf("%+v: baseline = %s", c, got)
		}
	}
}

func TestAHeadlineQuotesOnlyTheFiguresThatDiffer(t *testing.T) {
	for held, want := range map[float64]bool{105: false, 120: true} {
		leader := having(replayedRow("a", 10), metrics.HeldHours, 100)
		loser := having(having(replayedRow("b", 10), metrics.JobDelay, 3600), metrics.HeldHours, held)
		if words := rankRows(leader, loser).headline.Words("", nil); words.QuotesIdle != want || !words.QuotesJobDelay {
			t.Errorf("%g held GPU-hours: words = %+v, want the job delay and QuotesIdle %v", held, words, want)
		}
	}
}

func TestAHeadlineAdvisesOneRowAndKeepsTheLevelOnesOnItsSlide(t *testing.T) {
	for level, want := range map[float64]int{101: 1, 200: 0} {
		words := rankRows(replayedRow("a", 1000, 1000), replayedRow("b", 10*level, 10*level), replayedRow("c", 3000, 3000)).headline.Words("", nil)
		if alternatives := answer.Only(words.Sentences, answer.Alternative); len(alternatives) != want {
			t.Errorf("b has %g%% of the leader's delay: alternatives = %v, want %d", level, alternatives, want)
		}
	}
}

func TestALeadRestsOnTheNetworkOnlyIfThatSlowsTheLoserMore(t *testing.T) {
	for _, c := range []struct {
		slowdown, stalledHours float64 // of the loser; the leader has 1.1 and none
		isGuessed, want        bool
	}{{1.5, 0, true, true}, {1.15, 1e5, true, true}, {1.15, 0, true, false}, {1.105, 1e5, true, false}, {1.5, 1e5, false, false}} {
		loser := having(having(replayedRow("b", 90), metrics.MeanSlowdown, c.slowdown), "gpu_hours.stall_locality", c.stalledHours)
		loser.Runs[0].Setup.GuessedModels = c.isGuessed
		h := rankRows(having(replayedRow("a", 10), metrics.MeanSlowdown, 1.1), loser).headline
		if got := h.restsOnGuessedNetwork(); got != c.want {
			t.Errorf("%+v: premise = %v", c, got)
		}
	}
}

// contestAlong sets row b, with some delays in minutes along one axis, against row a with 100 minutes everywhere.
func contestAlong(minutes ...float64) *Contest {
	var points []Point
	for at, delay := range minutes {
		points = append(points, Point{Rows: []*Candidate{replayedRow("a", 100), replayedRow("b", delay)}, Name: fmt.Sprint(at), Place: []int{at}})
	}
	return NewContest(points, NoRow)
}

func TestAHeadlineSaysWhereAResultTurns(t *testing.T) {
	for name, c := range map[string]struct {
		minutes      []float64
		best         []int
		quoted, turn string
	}{
		"level everywhere":    {[]float64{101, 101}, []int{0, 1}, "0", ""},
		"behind everywhere":   {[]float64{200, 900}, []int{0}, "0", ""},
		"level up to a point": {[]float64{101, 101, 200, 900}, []int{0}, "2", "b from 1 to 2"},
		"the lead changes":    {[]float64{200, 200, 50}, nil, "0", ""},
	} {
		contest := contestAlong(c.minutes...)
		h := contest.Headline()
		turn := ""
		if h.turn != nil {
			turn = contest.name(h.turn.row) + " from " + h.turn.keepsUp.Name + " to " + h.turn.behind.Name
		}
		if !slices.Equal(contest.Best(), c.best) || h.quoted.Name != c.quoted || turn != c.turn {
			t.Errorf("%s: best = %v, quoted = %s, turn = %q; want %+v", name, contest.Best(), h.quoted.Name, turn, c)
		}
	}
}

func TestOneReplayOfALogHasNoTurningPoint(t *testing.T) {
	contest := contestAlong(101, 200)
	contest.row(0).Runs[0].Log = &metrics.Log{}
	if got := contest.Headline().turn; got != nil {
		t.Errorf("turn = %+v, want none", got)
	}
}

func TestNoNewValueIsChosenWithoutAClearReason(t *testing.T) {
	for name, c := range map[string]struct {
		minutes     []float64 // of row 1, against 100 of row 0
		today, want int
		isAdvised   bool
	}{
		"today's is behind":    {[]float64{200, 200}, 1, 0, true},
		"today's is level":     {[]float64{105, 105}, 1, 1, true},
		"today's is undecided": {[]float64{90, 300}, 1, 1, true},
		"another is undecided": {[]float64{90, 300}, NoRow, 0, false},
	} {
		rows := []*Candidate{replayedRow("a", 100, 100), replayedRow("b", c.minutes...)}
		if got, isAdvised := NewContest([]Point{{Rows: rows}}, c.today).Choice(); got != c.want || isAdvised != c.isAdvised {
			t.Errorf("%s: choice = %d, %v; want %d, %v", name, got, isAdvised, c.want, c.isAdvised)
		}
	}
}

func TestALittleUndoneWorkCountsAlikeWhetherATableWithholdsTheDelays(t *testing.T) {
	for minutes, want := range map[float64]Standing{99: Level, 10: Trades} {
		rows := []*Candidate{replayedRow("a", 100), having(replayedRow("b", minutes), metrics.UndoneJobs, 1)}
		for _, faulty := range [][]*metrics.Run{nil, rows[1].Runs} {
			c := NewContest([]Point{{Rows: rows, Faulty: faulty}}, NoRow)
			if got, named := c.standing(1), c.Headline().named; got != want || !slices.Equal(named, []int{0}) {
				t.Errorf("%g minutes, %d withheld: standing = %s, named = %v; want %s and only the leader", minutes, len(faulty), got, named, want)
			}
		}
	}
}

func TestARowWithUndoneWorkAtOnePointDoesNotLeadASweep(t *testing.T) {
	points := lists.Map(contestAlong(50, 100).points, func(p *judgedPoint) Point { return p.Point })
	having(points[1].Rows[1], metrics.UndoneJobs, 1)
	contest := NewContest(points, NoRow)
	if h := contest.Headline(); !h.lacksBest || contest.largestException(1) != contest.points[1] {
		t.Errorf("lacksBest = %v; want no best row, and the point with undone work as the exception", h.lacksBest)
	}
}

func TestTheOnlyPolicyWithQuotasStillMeetsItsPackedRow(t *testing.T) {
	withoutQuotas := replayedRow("b", 10)
	withoutQuotas.Runs[0].Setup.Ignores = []string{"queue quotas"}
	f := rankRows(packedAt(replayedRow("a", 100), 50), withoutQuotas)
	if got := Brief(f).Table.Grid().Recommended; f.Outcome != Single || !slices.Equal(got, []int{1}) {
		t.Errorf("outcome = %s, recommended rows = %v; want single, and the packed row 1", f.Outcome, got)
	}
}

func TestAPackedRowIsNamedIfItsPlainRowDoesNotBeatTheBaseline(t *testing.T) {
	h := rankRows(packedAt(replayedRow("a", 108, 108), 100, 100), replayedRow("b", 114, 114)).headline
	if got, want := lists.Map(h.named, h.contest.name), []string{"a with packing", "a"}; !slices.Equal(got, want) {
		t.Errorf("named = %q, want %q", got, want)
	}
}

func TestChanceDoesNotChooseBetweenAnAskedRowAndALevelPackedOne(t *testing.T) {
	for isToday, want := range map[bool][]string{false: {"b", "a with packing"}, true: {"a with packing", "b"}} {
		for _, packedMinutes := range []float64{99, 101} {
			a := packedAt(replayedRow("a", 200, 200), packedMinutes, packedMinutes)
			a.Runs[0].Setup.IsToday = isToday

			h := rankRows(a, replayedRow("b", 100, 100)).headline
			if got := names(h.Advised()); !slices.Equal(got, want) {
				t.Errorf("a is today's = %v, and its packed delay %g minutes: advised = %q, want %q", isToday, packedMinutes, got, want)
			}
		}
	}
}

func TestJobsRunUnderASchedulerButWithASetting(t *testing.T) {
	row := packedAt(replayedRow("a", 200), 100)
	got := []string{row.under(), row.AsSetting().under(), row.AsSetting().Packed().preposition()}
	if want := []string{"under a", "with a", "with"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyLevelRowsWithoutADrawbackTie(t *testing.T) {
	for name, c := range map[string]struct {
		third *Candidate
		want  bool
	}{
		"level":     {replayedRow("c", 102, 102), true},
		"behind":    {replayedRow("c", 200, 200), false},
		"undecided": {replayedRow("c", 90, 300), false},
		"aided":     {withOperator(replayedRow("c", 102, 102)), false},
	} {
		if got := rankRows(replayedRow("a", 100, 100), replayedRow("b", 101, 101), c.third).headline.isTie(); got != c.want {
			t.Errorf("%s: tie = %v, want %v", name, got, c.want)
		}
	}
}

func TestAHeadlineQuotesTheIdleHoursUnlessTheirDifferenceIsPetty(t *testing.T) {
	for _, c := range []struct {
		freeOfLeader, work float64
		want               bool
	}{{0, 1e4, true}, {100, 1e4, false}, {0, 1e6, false}} {
		leader := having(replayedRow("a", 10), accountMetric(ledger.BlockedOrder), c.freeOfLeader)
		loser := having(having(replayedRow("b", 100), metrics.HeldHours, 100), submittedWork, c.work)
		having(leader, submittedWork, c.work)
		if got := rankRows(leader, loser).headline.Words("", nil).QuotesIdle; got != c.want {
			t.Errorf("%+v: quotes the idle hours: %v", c, got)
		}
	}
}

func TestATurningPointTakesThePlaceOfTheIdleHours(t *testing.T) {
	contest := contestAlong(101, 200)
	having(contest.points[1].Rows[0], metrics.HeldHours, 0)
	having(contest.points[1].Rows[1], metrics.HeldHours, 100)
	if words := contest.Headline().Words("", nil); words.QuotesIdle || !words.HeldDiffers || len(words.Sentences) != 1+mostFigures {
		t.Errorf("words = %+v, want the gain and the turning point alone", words)
	}
}

func TestAComparisonPrecedesUnexplainedWaitingIfARowIsBehind(t *testing.T) {
	for minutes, want := range map[float64]bool{101: false, 200: true} {
		leader := replayedRow("a", 100)
		leader.Runs[0].Setup.Check = &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 9}
		if got := rankRows(leader, replayedRow("b", minutes)).conclusion().ChoiceLeads; got != want {
			t.Errorf("against %g minutes: the choice leads: %v, want %v", minutes, got, want)
		}
	}
}

func TestTheOperatorOfALeaderIsAPremiseOfTheBrief(t *testing.T) {
	if b := rankRows(withOperator(replayedRow("a", 9, 9)), replayedRow("b", 100, 100)).conclusion(); len(b.Premises) != 1 {
		t.Errorf("premises = %q, want the operator", b.Premises)
	}
}

func TestTheRowThatMatchesTheLogIsTheBaseline(t *testing.T) {
	for name, c := range map[string]struct {
		check   *metrics.LogCheck
		today   string
		minutes float64 // of the row "near"; the best has 10
		want    string
	}{
		"a good match":          {&metrics.LogCheck{Match: "good", Scheduler: "near"}, "", 20, "near"},
		"a poor match":          {&metrics.LogCheck{Match: metrics.PoorMatch, Scheduler: "near"}, "", 20, "per-pod"},
		"no recorded waits":     {nil, "", 20, "per-pod"},
		"the leader matches":    {&metrics.LogCheck{Match: "good", Scheduler: "best"}, "", 20, "per-pod"},
		"a known scheduler":     {&metrics.LogCheck{Match: "good", Scheduler: "near"}, "per-pod", 20, "per-pod"},
		"the row is not behind": {&metrics.LogCheck{Match: "good", Scheduler: "near"}, "", 10.1, "per-pod"},
	} {
		rows := []*Candidate{replayedRow("per-pod", 50), replayedRow("near", c.minutes), replayedRow("best", 10)}
		for _, row := range rows {
			row.Runs[0].Setup.IsToday = row.Name == c.today
		}
		rows[0].Runs[0].Setup.Check = c.check

		h := rankRows(rows...).headline
		if got := h.contest.name(h.baseline); got != c.want {
			t.Errorf("%s: baseline = %s, want %s", name, got, c.want)
		}
	}
}
