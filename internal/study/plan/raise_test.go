package plan

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The jobs were limited to six nodes, and the site has ten.
func TestAPlanRaisesTheQuotasBeforeItBuys(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir, _ := madeUpSite(t, 1, 0.8, 0)
	f, err := record.With(siteFile(t, "queues: [{name: a, quota: {gpu: 48}}]"), "cluster.synthetic.hosts", "10")
	if err != nil {
		t.Fatal(err)
	}
	planWithout := func(forbid ...string) *Plan {
		keep := func(*scenario.Scenario) error { return nil }
		p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f, Dir: dir}, Policy: keep, Targets: []string{"p95<=1h"}, Forbid: forbid})
		if err != nil {
			t.Fatal(err)
		}
		return p
	}

	raised := planWithout()
	if raised.Kind != answer.MakeChanges || !slices.Equal(advise.NamesOf(raised.Changes), []string{metrics.QuotasChange}) {
		t.Errorf("kind = %s with %v, want only higher quotas", raised.Kind, advise.NamesOf(raised.Changes))
	}
	if !slices.Contains(raised.Opening.Premises, metrics.GPUsAreNotKept) || raised.steps.unraised == nil {
		t.Errorf("premises = %q and alternative = %v, want both", raised.Opening.Premises, raised.steps.unraised)
	}

	bought := planWithout(metrics.QuotasChange)
	if bought.Kind != answer.Buy || *bought.Nodes.AsIs != *raised.Nodes.AsIs {
		t.Errorf("kind = %s on %d nodes, want a purchase of the %d that today's settings need", bought.Kind, *bought.Nodes.AsIs, *raised.Nodes.AsIs)
	}
}

// The jobs were limited to six nodes, and the site has twenty.
func TestAPlanRaisesASmallShareOnlyAsFarAsItsTargetNeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir, _ := madeUpSite(t, 1, 0.8, 0)
	f, err := record.With(siteFile(t, "queues: [{name: a, quota: {gpu: 48}}]"), "cluster.synthetic.hosts", "20")
	if err != nil {
		t.Fatal(err)
	}
	keep := func(*scenario.Scenario) error { return nil }
	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f, Dir: dir}, Policy: keep, Targets: []string{"p95<=1h"}})
	if err != nil {
		t.Fatal(err)
	}

	factor := p.Recommendation.RaiseQuotas
	if p.Kind != answer.MakeChanges || factor <= 1 || factor >= 2 || p.steps.file.Scale.RaiseQuotas != factor {
		t.Errorf("kind = %s with the factor %g, want a change by less than the double, which today's scenario repeats", p.Kind, factor)
	}
}

func TestAPurchaseComesWithItsHeadroomAndWithChancesOrACaveat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	eightDays, _ := madeUpSite(t, 1, 0.8, 0)
	month := dailySite(t, func(int) (jobs, atOnce int) { return 2 * siteNodes, siteNodes })
	for dir, want := range map[string][2]float64{eightDays: {}, month: {0.5, 0.8}} {
		p := planSite(t, dir, "", 0, "p95<=30m")
		r := p.Answer().Result().Ruling
		got := [2]float64{file.Or(r.Chance, 0), file.Or(r.ChanceWithHeadroom, 0)}
		if !p.buys() || file.Or(r.NodesWithHeadroom, 0) <= *r.Nodes || got != want {
			t.Errorf("%s: the chances are %v, want a purchase with a larger size and %v", p.Decision, got, want)
		}
		if warns := notice.List(p.Findings).Has(notice.FitsLoggedJobs); warns != (want[0] == 0) {
			t.Errorf("%s: warns of a busier month: %v, want that only without chances", p.Decision, warns)
		}
	}
}

func TestThePurchaseOfAnOfferComesWithItsHeadroom(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir, _ := madeUpSite(t, 1, 0.8, 0)
	p := planSite(t, dir, "offers: [{name: cheap, gpus: 8, nodeHour: 5}]", 0, "p95<=1h")
	bought := p.OwnedWithHeadroom.Bought()
	if !p.BuysOffer() || len(bought) != 1 {
		t.Fatalf("offer = %q, and with headroom %+v, want cheap in both", p.Offer, bought)
	}

	want := (6*p.After.Nodes + 4) / 5 // 20 % more, rounded up
	if *p.Nodes.WithHeadroom != want || bought[0].Nodes != want-p.Nodes.Today {
		t.Errorf("with headroom = %d nodes, of which %d are bought, want %d in all", *p.Nodes.WithHeadroom, bought[0].Nodes, want)
	}
}
