package answer

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// testedAnswer returns a decision on 20 nodes, where there are 18 today, with some tests and the findings of its input.
func testedAnswer(decision metrics.TestedDecision, findings notice.Findings, tests ...Held) *Answer {
	for i := range tests {
		tests[i].Clause, tests[i].Metric = "with "+string(tests[i].Code), "wait.p95_seconds"
	}
	h := &metrics.Holds{Decision: decision, Metric: "wait.p95_seconds", Target: "1h", BoundSeconds: 3600, Nodes: 20, TodaysNodes: 18, Policies: []string{"slurm"}, Tests: tests}
	a := &Answer{Brief: &Brief{Sentences: Decision.Of("Do it."), Ruling: Ruling{Kind: Buy}, Holds: h}, Findings: findings}
	a.SettleFindings()
	return a
}

func weightOf(a *Answer, code notice.Code) notice.Weight {
	return notice.List(a.Findings).Only(code)[0].Weight
}

func TestEachOutcomeHasItsPlace(t *testing.T) {
	for _, c := range []struct {
		decision metrics.TestedDecision
		test     Held
		want     notice.Weight
	}{
		{metrics.NodesKept, Held{Code: notice.MoreDemand, Outcome: metrics.Fails}, notice.MayReverse},
		{metrics.NodesKept, Held{Code: notice.MoreDemand, Outcome: metrics.Fails, IsOverstated: true}, notice.MayChange},
		{metrics.NodesBought, Held{Code: notice.MoreDemand, Outcome: metrics.Fails}, notice.Background},
		{metrics.NodesBought, Held{Code: notice.OtherStart, Outcome: metrics.Needless, Nodes: new(18)}, notice.MayReverse},
		{metrics.NodesBought, Held{Code: notice.OtherStart, Outcome: metrics.Needless, Nodes: new(19)}, notice.MayChange},
		{metrics.ChangesChosen, Held{Code: notice.MayPack, Outcome: metrics.Shifts}, notice.MayChange},
		{metrics.EffectMeasured, Held{Code: notice.LostFromStart, Outcome: metrics.RuledOut}, notice.Background},
		{metrics.PolicyChosen, Held{Code: notice.GuessedPods, Outcome: metrics.StillHolds}, notice.Background},
	} {
		a := testedAnswer(c.decision, notice.Findings{notice.Doubt(c.test.Code, "A general caveat.")}, c.test)
		screen, sentence := a.Screen(Text), a.Holds().Sentence(a.Holds().Tests[0])
		isInLine := slices.ContainsFunc(screen.Lines, func(l Line) bool { return strings.HasSuffix(l.Text, sentence) })
		wantsLine := c.want == notice.MayChange || c.test.Outcome == metrics.StillHolds
		if len(a.Findings) != 1 || a.Findings[0].Weight != c.want || slices.Contains(screen.Headline, sentence) != (c.want == notice.MayReverse) || isInLine != wantsLine {
			t.Errorf("%s, %+v: findings = %v, headline = %q, lines = %v, want the weight %v", c.decision, c.test, a.Findings, screen.Headline, screen.Lines, c.want)
		}
		if len(screen.Caveats) > 0 || len(a.Result().Holds) != 1 || len(screen.Holds.Grid().Rows) != 2 {
			t.Errorf("%s, %+v: caveats = %q, tests = %+v, want the test and no caveat", c.decision, c.test, screen.Caveats, a.Result().Holds)
		}
	}
}

func TestATestBesideUntestedRowsIsToldOnce(t *testing.T) {
	const general = "A general caveat."
	a := testedAnswer(metrics.ChangesChosen, nil, Held{Code: notice.GuessedPods, Outcome: metrics.Shifts})
	a.Findings, a.Brief.HoldsAreAside = notice.Findings{notice.Doubt(notice.GuessedPods, general)}, true
	a.SettleFindings()
	if got := a.Screen(Text).Caveats; len(got) != 1 || !strings.Contains(fmt.Sprint(got), general) {
		t.Errorf("caveats = %q, want only the one that the other rows keep", got)
	}
}

func TestAHeadlineNamesTheFirstTwoTestsThatFail(t *testing.T) {
	codes := []notice.Code{notice.OtherStart, notice.NoTimeLimits, notice.MayPack}
	a := testedAnswer(metrics.NodesKept, nil, lists.Map(codes, func(code notice.Code) Held { return Held{Code: code, Outcome: metrics.Fails} })...)
	got := lists.Map(codes, func(code notice.Code) notice.Weight { return weightOf(a, code) })
	if want := []notice.Weight{notice.MayReverse, notice.MayReverse, notice.MayChange}; !slices.Equal(got, want) {
		t.Errorf("weights = %v, want %v", got, want)
	}
}

func TestTheNoteOnTimeLimitsStaysOnlyIfThoseMayDecide(t *testing.T) {
	for _, c := range []struct {
		policy  string
		outcome metrics.HeldOutcome
		want    notice.Weight
	}{
		{"slurm", metrics.StillHolds, notice.Background},
		{"slurm", metrics.Shifts, notice.MayChange},
		{"backfill", metrics.StillHolds, notice.MayChange},
	} {
		note := notice.Warning(notice.DefaultTimeLimit, "One day.")
		note.Policies = []string{c.policy}
		a := testedAnswer(metrics.NodesKept, notice.Findings{note}, Held{Code: notice.NoTimeLimits, Outcome: c.outcome})
		if got := weightOf(a, notice.DefaultTimeLimit); got != c.want {
			t.Errorf("%+v: weight = %v", c, got)
		}
	}
}

func TestAnAnswerThatAFindingStopsHasNoTests(t *testing.T) {
	stop := notice.Doubt(notice.DoubtfulLoad, "Too few jobs.").Weighing(notice.StopsAnswer)
	a := testedAnswer(metrics.NodesKept, notice.Findings{stop}, Held{Code: notice.MoreDemand, Outcome: metrics.Fails})
	stored, err := a.JSON(map[string]int{"a": 1})
	if err != nil || !strings.Contains(string(stored), `"holds": []`) || len(a.Findings) != 1 {
		t.Errorf("findings = %v, JSON = %s (%v), want no test", a.Findings, stored, err)
	}
}

func TestTheTableHasTheJobDelaysOfAStoredTest(t *testing.T) {
	stored := Held{Metric: metrics.WorkDelay, Seconds: new(60.0), OtherSeconds: new(120.0), JobDelaySeconds: new(30.0), OtherJobDelaySeconds: new(40.0)}
	h := Holds{Holds: metrics.Holds{Decision: metrics.ChangesChosen, Metric: metrics.WorkDelay, OtherSeconds: new(90.0), Tests: []Held{stored}}}
	if got, want := h.Grid().Rows[1][1:3], []string{"2.0m (job delay 40s)", "1.0m (job delay 30s)"}; !slices.Equal(got, want) {
		t.Errorf("the cells are %q, want %q", got, want)
	}
}

func TestTheTableCallsOnlyAWaitBeyondTheTargetMissed(t *testing.T) {
	for seconds, want := range map[float64]string{3000: "a target may be missed", 4000: "missed"} {
		a := testedAnswer(metrics.NodesKept, nil, Held{Code: notice.MoreDemand, Outcome: metrics.Fails, Seconds: &seconds})
		if got := a.Holds().Grid().Rows[1][2]; got != want {
			t.Errorf("a failed test with %g s has the verdict %q, want %q", seconds, got, want)
		}
	}
}

func TestTheTableSaysWhichTestsRestOnOneReplay(t *testing.T) {
	h := testedAnswer(metrics.NodesBought, nil, Held{Code: "a", Seconds: new(60.0), Replays: 1}, Held{Code: "b", Seconds: new(60.0), Replays: 5}).Holds()
	if got := h.Legend(); len(got) != 1 || !strings.Contains(got[0], `"with a" rests on one replay`) {
		t.Errorf("the legend is %q, want a sentence on the first test alone", got)
	}
}

func TestTheTestsBesideAScheduleNameTheirCluster(t *testing.T) {
	h := testedAnswer(metrics.NodesBought, nil, Held{Code: "a"}).Holds()
	if got := h.Legend(); got != nil {
		t.Errorf("without a schedule, the legend is %q, want none", got)
	}
	h.LacksGrowth = true
	if got := h.Legend(); len(got) != 1 || !strings.Contains(got[0], "20 nodes") {
		t.Errorf("beside a schedule, the legend is %q, want a sentence on the 20 nodes", got)
	}
}

func TestTheLineHoldsSaysSoIfItsFirstTestDoesNotHold(t *testing.T) {
	for outcome, want := range map[metrics.HeldOutcome]bool{metrics.Needless: true, metrics.Shifts: false, metrics.StillHolds: false} {
		h := Holds{Holds: metrics.Holds{Decision: metrics.PolicyChosen, Tests: []Held{{Clause: "with small pods", Outcome: outcome}}}}
		if got := h.lines(Text); strings.HasPrefix(got[0], notInEveryCase) != want {
			t.Errorf("%s: lines = %q, want the opening: %t", outcome, got, want)
		}
	}
}
