package plan

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestARefusedChangeGivesItsReason(t *testing.T) {
	for reason, want := range map[string]string{"job a would stall": "topology, because job a would stall.", "forbidden": "place jobs by topology, but you ruled that out."} {
		s := &steps{Question: &Question{Forbid: []string{"topology"}}, all: &proposal{advice: &advise.Answer{Untried: []advise.Untried{{Name: "topology", Reason: reason}}}}}
		notes := s.untriedNotes(&Plan{Nodes: Nodes{ToBuy: new(1)}}, notice.MayChange)
		if len(notes) != 1 || !strings.HasSuffix(notes[0].Text, want) {
			t.Errorf("%s: %v", reason, notes)
		}
	}
}

func TestAChangeLeadsIfTheWaitOfTheTargetMatches(t *testing.T) {
	today := audit.Range{Low: 9000, Expected: 9000, High: 9000}
	for simulated, want := range map[float64]bool{9500: true, 3000: false} {
		p := &Plan{Kind: answer.Options, Match: new(record.Poor), Changes: []advise.Advice{{Name: "packing"}}, Nodes: Nodes{Today: 4},
			Today: Today{Recorded: new(9000.0), Simulated: &simulated}, Sizes: []Option{{Nodes: 4, Wait: today}},
			WithChanges: &Sizing{Curve: []Point{{Nodes: 4, Range: &audit.Range{High: 4000}}}}}
		if got := p.ChangedToday() != nil; got != want {
			t.Errorf("with a simulated wait of %v s, the change leads: %v", simulated, got)
		}
	}
}

func TestBorrowingLeadsIfTheLogShowsWaitingAtQuotas(t *testing.T) {
	today := audit.Range{Low: 9000, Expected: 9000, High: 9000}
	for share, want := range map[float64]bool{0.8: true, 0.2: false} {
		p := &Plan{Kind: answer.Options, Match: new(record.Poor), Changes: []advise.Advice{{Name: "borrowing"}}, Nodes: Nodes{Today: 4},
			Summary: audit.Summary{Waiting: &audit.Causes{Limits: 1}, QuotaShare: share}, Sizes: []Option{{Nodes: 4, Wait: today}},
			WithChanges: &Sizing{Curve: []Point{{Nodes: 4, Range: &audit.Range{High: 4000}}}}}
		if got := p.ChangedToday() != nil; got != want {
			t.Errorf("with a share of %v, borrowing leads: %v", share, got)
		}
	}
}

func TestSizesBeginWithAnOverload(t *testing.T) {
	for _, isOverloaded := range []bool{false, true} {
		sizes := []Option{{Nodes: 4, Overloaded: isOverloaded}, {Nodes: 6}}
		p := &Plan{Kind: answer.Buy, Metric: "wait.p95_seconds", Sizes: sizes, Purchase: &sizes[1], Choice: &size.Choice{}}
		if got := p.chooseTarget(); strings.HasPrefix(got, "the cluster is overloaded, so add nodes") != isOverloaded {
			t.Error(got)
		}
	}
}

func TestAPlanWithOffersShowsMoreOfTodaysNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const site = `cluster: {synthetic: {hosts: 10, gpus: 8}}
prices: {nodeHour: {default: 10}}
replays: 2
workload: {start: empty, jobs: [{id: j, count: 200, submitEvery: 1h, gpus: 8, duration: 750m}]}
`
	p := planOf(t, site+"offers: [{name: cheap, gpus: 8, nodeHour: 5}]")
	table, replays := p.table()
	if p.Offer != "cheap" || len(p.BesideOffers) != 3 || len(table.Rows) != 4 {
		t.Fatalf("%s %v", p.Decision, table.Rows)
	}
	for i, added := range []int{1, 3, 5} {
		if o := p.BesideOffers[i]; o.Nodes != 10+added || o.Owned.HasOffer() || o.Cost.Amount != float64(added*10*720) {
			t.Errorf("%+v for %s, want %d more of today's nodes", o, o.Cost, added)
		}
	}
	if replays[0] != 2 || replays.Legend() == nil {
		t.Errorf("the replays are %v, with the legend %v", replays, replays.Legend())
	}

	if p := planOf(t, site+"offers: [{name: small, gpus: 4, nodeHour: 1}]"); !p.showsSizes() {
		t.Errorf("an offer that does not help hides the sizes: %v", p.brief().Table.Rows)
	}
}
