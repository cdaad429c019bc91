package plots

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/compat"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// markedIn returns the sizes that have a callout.
func markedIn(c *Chart) (sizes []float64) {
	for _, p := range c.Panels {
		for _, callout := range p.Callouts {
			sizes = append(sizes, callout.At.X)
		}
	}
	return sizes
}

// purchase is a plan that goes from 32 nodes to 48, after a search from 8 to 200.
func purchase() *plan.Plan {
	p := &plan.Plan{Kind: answer.Buy, Decision: "Buy 16 nodes.", Metric: "wait.p95_seconds", Bound: 3600, Nodes: plan.Nodes{Today: 32}, AsIs: &plan.Sizing{}}
	p.Opening = &answer.Opening{}
	p.Opening.State(answer.Statement{Sentences: answer.Decision.Of(p.Decision)})
	for i, nodes := range []int{8, 16, 32, 48, 52, 200} {
		hours := []float64{900, 400, 41, 0.5, 0.25, 0}[i]
		p.AsIs.Curve = append(p.AsIs.Curve, plan.Point{Nodes: nodes, Wait: new(3600 * hours)})
	}
	p.After = p.AsIs.At(48)
	return p
}

func TestAPlanMarksTheSizeOfItsHeadline(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*plan.Plan)
		want   []float64
	}{
		"a purchase":      {func(*plan.Plan) {}, []float64{48}},
		"an earlier step": {func(p *plan.Plan) { p.BeforeBuying = "Look for drained nodes." }, nil},
		"a remedy":        {func(p *plan.Plan) { p.AfterRemedy = &plan.AfterRemedy{Nodes: 36} }, []float64{36}},
		"a stop": {func(p *plan.Plan) {
			p.Findings = notice.Findings{notice.Warning("x", "x").Weighing(notice.StopsAnswer)}
		}, nil},
		"a new cluster": {func(p *plan.Plan) {
			p.IsWhole, p.Headroom, p.HeadroomWait = true, 0.2, exactly(60)
			p.Nodes = plan.Nodes{WithHeadroom: new(58)}
		}, []float64{58}},
	} {
		p := purchase()
		test.change(p)
		if got := markedIn(Plan(p)); !slices.Equal(got, test.want) {
			t.Errorf("%s: marked sizes = %v, want %v", name, got, test.want)
		}
	}
}

func TestAPurchaseForOneBurstAlsoMarksTheSizeWithoutIt(t *testing.T) {
	p := purchase()
	p.Burst = &size.Burst{ToBuy: 1}
	if rules := Plan(p).Panels[0].Uprights; len(rules) != 2 || rules[1].X != 33 {
		t.Errorf("uprights = %v, want today's and one at 33", rules)
	}
}

func TestTheSizesNearTheDecisionFillALinearPanel(t *testing.T) {
	lenient := purchase()
	lenient.Bound = 12 * 3600
	p := Plan(lenient).Panels[0]
	sizes := lists.Map(p.Lines[0].Points, func(at figure.Point) float64 { return at.X })
	wantText(t, "sizes, today and target", sprint(sizes, p.Uprights[0].X, p.Guides[0].Y), "[16 32 48 52] 32 43200")
	if p.Y.Scale != figure.Seconds || p.Y.Max > 100*3600 {
		t.Errorf("axis = %+v, want a linear one that the wait on 16 nodes does not stretch", p.Y)
	}
	wantText(t, "a tick and two labels", sprint(p.Y.Format(36*3600), p.Lines[0].Texts[0], p.Callouts[0].Text), "36h 41h 48 nodes (+16): 30m")
}

func TestATargetFarBelowTodaysWaitGetsALogarithmicAxis(t *testing.T) {
	far := purchase()
	far.AsIs.At(52).Wait = new(1.1)
	p := Plan(far).Panels[0]
	if last := p.Lines[0].Points[len(p.Lines[0].Points)-1]; p.Y.Scale != figure.LogSeconds || p.Y.Min != 60 || last.Y != 0 {
		t.Errorf("axis = %+v and last point = %v, want a logarithmic one that a wait of 1.1s does not stretch", p.Y, last)
	}
}

func TestThePlansOfReleasesHaveTheChart(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	paths, _ := filepath.Glob(filepath.Join(compat.Unpack(t), "*/plans/*/plan.json"))
	decided := 0
	for _, path := range paths {
		p, err := plan.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		c := Plan(p)
		if p.After == nil || p.BeforeBuying != "" || p.IsWhole || p.Answer().Lead() != answer.DecisionLeads {
			continue
		}
		decided++
		if p.Opening.Schedule.IsDecision() {
			first := p.Opening.Scope.Purchases[0]
			if got := c.Panels[0].Lines[0].Points[0].Y; got != float64(*first.Nodes) || markedIn(c) != nil {
				t.Errorf("%s: the chart begins with %g nodes and marks %v, want the %d of the first month alone", path, got, markedIn(c), *first.Nodes)
			}
			continue
		}
		if got := markedIn(c); !slices.Equal(got, []float64{float64(p.After.Nodes)}) {
			t.Errorf("%s: marked sizes = %v, want %d", path, got, p.After.Nodes)
		}
	}
	if decided == 0 {
		t.Error("no stored plan has a size")
	}
}

func TestASearchSpacesNamesEvenlyAndNumbersTruly(t *testing.T) {
	curve := []size.Point{{Values: []string{"10"}}, {Values: []string{"11"}}, {Values: []string{"40"}}}
	for second, want := range map[string]float64{"11": 40, "StrictFIFO": 2} {
		curve[1].Values[0] = second
		s := sizePanel{x: searchAxis(&size.Answer{Policies: []size.PolicyResult{{Curve: curve}}})}
		if got := s.searched(&curve[2], "requeues").size; got != want {
			t.Errorf("after %s, 40 lies at %g, want %g", second, got, want)
		}
	}
}

func TestASearchDrawsNoSizesIfTheLogCannotTell(t *testing.T) {
	f := size.PolicyResult{Today: &size.Today{Nodes: 8}}
	a := &size.Answer{Policies: []size.PolicyResult{f}, Check: &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 3600}}
	if charts := Search(a); charts != nil {
		t.Errorf("got %d charts, want none", len(charts))
	}
}

func TestAFirstChartAloneHasTheFindingAndItsTermsButNoFlag(t *testing.T) {
	a := &answer.Answer{
		Brief:    &answer.Brief{Subject: "A log.", Sentences: answer.NewStatement(nil, "buy 2", "it helps", "it costs").Sentences, Assumed: []answer.Sentence{{Text: "Kueue", Hint: " (name yours with --policy)"}, {Text: "an operator (8 times)"}}},
		Findings: notice.Findings{notice.Doubt("major", "It may reverse.").WithRemedy("; ", "if so, give --packing"), notice.Warning("minor", "It may change.").Weighing(notice.MayChange)},
	}
	c := Slide{Chart: NewChart("Waits", "Means."), Answer: a, IsFirst: true}.Alone()
	wantText(t, "titles", c.Title+"|"+c.Subtitle, "Buy 2.|It helps. It costs.")
	wantText(t, "caption", c.Caption, "A log. These waits are simulated only. It may reverse. Assumed: Kueue; an operator (8 times). Means.")
}

func TestTeamsAreMatchedByNameAndKeepTheirNamesOnAPhone(t *testing.T) {
	p := purchase()
	p.Today.Teams = &size.Teams{Teams: []metrics.Team{{Name: "a", P95: new(90.0)}, {Name: "b", P95: new(80.0)}}}
	p.TeamsAfter = &size.Teams{Teams: []metrics.Team{{Name: "b", P95: new(78.0)}, {Name: "a", P95: new(89.0)}}}

	waits := ForPhone(storedTeams(slices.Concat(teamsOn("a", "", 0, p.Today.Teams), teamsOn("b", "", 1, p.TeamsAfter)), nil, false)).Panels[1].Bars
	wantText(t, "waits", sprint(waits.Categories, waits.Layers[0].Values, waits.Layers[1].Values), "[a b] [90 80] [89 78]")
}

func TestALabelHasTheUnitOfTheTableWhateverTheAxis(t *testing.T) {
	wait := sizePoint{value: &audit.Range{Low: 41, High: 580}, isRange: true}
	wantText(t, "a wait and its target", sprint(wait.label(tableprint.Rounded), level{sweep.TargetLevel, 600}.timeText()), "41s to 9.7m target: 10m")
}

func TestASlideSaysThatNoRecordHasCheckedItsWaits(t *testing.T) {
	a := &answer.Answer{
		Brief:    &answer.Brief{Sentences: answer.Decision.Of("Buy 2.")},
		Findings: notice.Findings{notice.Warning(notice.NoRecord, "Unchecked.").Weighing(notice.MayChange)},
	}
	wantText(t, "caption", Slide{Chart: NewChart("Waits", ""), Answer: a, IsFirst: true}.Alone().Caption, "Unchecked.")
}

func TestAPlanThatSparesNodesMarksTheSizeWithoutItsChanges(t *testing.T) {
	for _, c := range []struct {
		kind              answer.Kind
		change            string
		wantRules         int
		wantHoldsIfPacked bool
	}{{answer.MakeChanges, "borrowing", 2, true}, {answer.MakeChanges, "packing", 2, false}, {answer.ChangeAndBuy, "borrowing", 2, false}, {answer.Buy, "borrowing", 1, false}} {
		p := purchase()
		p.Kind, p.Changes, p.WithChanges, p.Nodes.AsIs = c.kind, []advise.Advice{{Name: c.change}}, p.AsIs, new(52)

		chart := Plan(p)
		if rules := chart.Panels[0].Uprights; len(rules) != c.wantRules || chart.holdsIfPacked != c.wantHoldsIfPacked {
			t.Errorf("%+v: uprights = %v and holdsIfPacked = %t", c, rules, chart.holdsIfPacked)
		}
	}
}
