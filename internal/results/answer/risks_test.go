package answer

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func codesOfRisks(s Summary) []notice.Code {
	return lists.Map(s.Risks, func(r Risk) notice.Code { return r.Note.Code })
}

func TestTheFirstSlideHasTheTopOfOneRankingAndTheChance(t *testing.T) {
	all := []struct {
		code notice.Code
		add  func(*Answer)
	}{
		{notice.GuessedPods, func(a *Answer) {
			test := Held{Code: notice.GuessedPods, Clause: "with small pods", Outcome: metrics.Needless, Nodes: new(14)}
			a.Brief.Holds = &metrics.Holds{Decision: metrics.NodesBought, Nodes: 16, TodaysNodes: 12, Tests: []Held{test}}
		}},
		{notice.GroupsMiss, func(a *Answer) {
			a.Brief.Misses = []Miss{{Jobs: "jobs of team llm", Share: 0.37, Metric: p95Metric, Seconds: new(17 * 3600.0)}}
			a.Findings = append(a.Findings, notice.Warning(notice.GroupsMiss, "The same jobs miss the target."))
		}},
		{notice.FairMatch, func(a *Answer) { a.Brief.Check.Match = "fair" }},
		{notice.GroupsLose, func(a *Answer) { a.Brief.Teams = &Teams{Changes: []TeamChange{{Team: "speech", Outcome: Loses}}} }},
		{"grave", func(a *Answer) { a.Findings = append(a.Findings, notice.Doubt("grave", "Grave.")) }},
	}
	for first := range len(all) + 1 {
		a := purchaseOfFour(func(*Brief, *Review) {})
		a.Findings = notice.Findings{notice.Warning("lesser", "Lesser.")}
		want := []notice.Code{BusierMonth, "lesser"}
		for _, risk := range slices.Backward(all[first:]) {
			risk.add(a)
			want = slices.Insert(want, 0, risk.code)
		}

		s := a.Summary()
		if got := codesOfRisks(s); !slices.Equal(got, want) {
			t.Fatalf("risks = %q, want %q", got, want)
		}
		weighty := len(all) - first
		inPoint := append(slices.Clone(s.Risks[:min(3, weighty)]), s.Risks[weighty])
		if got, want := pointOf(s, RiskPoint), strings.Join(lists.Map(inPoint, func(r Risk) string { return r.Short }), " "); got != want {
			t.Errorf("the point Risk is %q, want %q", got, want)
		}
	}
}

func TestAMatchThatIsNotGoodComesWithTheUnexplainedShare(t *testing.T) {
	for match, want := range map[string]bool{"good": false, "fair": true, metrics.PoorMatch: true} {
		s := purchaseOfFour(func(b *Brief, _ *Review) {
			b.Check.Match, b.Check.Waiting = match, &metrics.RecordedWaiting{NodesShare: 0.57}
		}).Summary()
		if got := pointOf(s, RiskPoint); strings.Contains(got, "43%") != want {
			t.Errorf("%s: risk = %q, want the share: %t", match, got, want)
		}
	}
}

func TestAMissThatTheHeadlineNamesIsOneRisk(t *testing.T) {
	miss := Miss{Jobs: "jobs of team llm", Share: 0.6, Metric: p95Metric, Seconds: new(30 * 3600.0)}
	s := purchaseOfFour(func(b *Brief, _ *Review) {
		b.Misses, b.Sentences = []Miss{miss}, append(b.Sentences, Reservation.Of(miss.InHeadline())...)
	}).Summary()
	if got, want := codesOfRisks(s), []notice.Code{notice.GroupsMiss, BusierMonth}; !slices.Equal(got, want) {
		t.Errorf("risks = %q, want %q", got, want)
	}
}

func TestABriefKeepsTheCaveatOnALargeMiss(t *testing.T) {
	for _, misses := range [][]Miss{nil, {{Share: 0.37}}} {
		a := purchaseOfFour(func(b *Brief, _ *Review) { b.Misses = misses })
		a.Findings = notice.Findings(append(notice.Each("lesser", notice.MayChange, "A.", "B.", "C."), notice.Warning(notice.GroupsMiss, "Miss.")))
		if got := a.Screen(briefText).Caveats; slices.Contains(got, "Miss.") != (misses != nil) {
			t.Errorf("with the misses %v, the caveats are %q", misses, got)
		}
	}
}

func TestAWhatIfSaysOnceThatJobsNeverFinish(t *testing.T) {
	a := purchaseOfFour(func(b *Brief, r *Review) {
		b.Ruling, b.Effect, *r = Ruling{Kind: Effect}, &EffectReview{DropsWork: true}, Review{}
		b.Teams = &Teams{IsOfWhatIf: true, Changes: []TeamChange{{Team: "llm", Outcome: Loses, MoreUndoneJobs: 30}}}
		b.Sentences = append(b.Sentences, Sentence{Role: Reservation, Code: OnStrandedJobs, Text: "30 jobs."}, Sentence{Role: Figures, Code: OnChangedTeam, Text: "30 jobs."})
	})
	a.Findings = notice.Findings{notice.Doubt(notice.UndoneWork, "30 jobs never finish.")}
	if points := a.Summary().Points; len(points) != 2 || points[0].Label != LosesPoint || strings.Contains(points[1].Text, "30") {
		t.Errorf("points = %q, want the team that loses, and a risk that does not count its jobs again", points)
	}
}
