package cli

import (
	"encoding/json"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// These tests ask about the sample log with pools, offers and several targets or policies.

const cloudPool = "rented=[{name: cloud, max: 8, gpus: 8, nodeHour: 30}]"

// onSample decodes the JSON of a command on the sample log.
func onSample[T any](t *testing.T, command string, flags ...string) (result T) {
	t.Helper()
	out := either(t, append([]string{command, "../../../docs/guides/month.csv", "--nodes", "3x4x8", "-o", "json"}, flags...)...)
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err)
	}
	return result
}

type withAnswer struct{ Answer answer.Result }

func pointOfSummary(s answer.Summary, label answer.PointLabel) string {
	if point := lists.Find(s.Points, func(p *answer.Point) bool { return p.Label == label }); point != nil {
		return point.Text
	}
	return ""
}

func TestATestOfAWhatIfWithAPoolKeepsThePoolsQuotasOnBothSides(t *testing.T) {
	if testing.Short() {
		t.Skip("replays a month many times")
	}
	tests := onSample[withAnswer](t, "run", "--policy", "kueue", "--vary", "nodes=5", "--set", cloudPool).Answer.Holds
	packed := lists.Find(tests, func(h *answer.Held) bool { return h.Code == notice.MayPack })
	const withOwnQuotas = 10 * 3600 // today's p95 wait is then 16h
	if packed == nil || packed.Outcome != metrics.StillHolds || *packed.OtherSeconds > withOwnQuotas {
		t.Errorf("test = %+v, want one that holds, with a wait of under %d s today", packed, withOwnQuotas)
	}
}

func TestACutOfQuotaHasItsShareOfWorkBesideSeveralPolicies(t *testing.T) {
	if testing.Short() {
		t.Skip("replays a month many times")
	}
	for cut, wantsShare := range map[string]bool{"quota.llm=16": true, "quota.llm=40": false} {
		got := onSample[withAnswer](t, "run", "--policy", "kueue,volcano", "--replays", "1", "--set", cut).Answer
		if (got.Shortfalls != nil) != wantsShare || (got.Ruling.Kind == answer.Effect) != wantsShare {
			t.Errorf("%s: the decision is %q with the shortfalls %v, want an effect with a shortfall: %t", cut, got.Ruling.Kind, got.Shortfalls, wantsShare)
		}
	}
}

func TestTheRowsOfAPlanWithAPoolIncludeTheRent(t *testing.T) {
	if testing.Short() {
		t.Skip("makes a whole plan")
	}
	p := onSample[plan.Plan](t, "plan", "--policy", "slurm", "--target", "p95<=30m", "--price", "2.5", "--set", cloudPool)
	const twoNodes = 2 * 8 * 2.5 * metrics.HoursOfMonth
	row := lists.Find(p.Answer().Result().Rows, func(row *answer.Row) bool { return row.Nodes == 14 })
	if row == nil || row.AddedCost == nil || math.Round(*row.AddedCost) <= twoNodes {
		t.Errorf("row = %+v, want one that adds more than the %g of its nodes", row, twoNodes)
	}
	if risk := pointOfSummary(p.Answer().Summary(), answer.RiskPoint); p.Kind != answer.OutOfReach || !strings.Contains(risk, "meets the target") {
		t.Errorf("the decision %q has the risk %q, want one on a target that is out of reach", p.Kind, risk)
	}
}

func TestTheSaferPurchaseOfAnOfferNamesItsNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("makes a whole plan")
	}
	p := onSample[plan.Plan](t, "plan", "--policy", "slurm", "--target", "p95<=1h", "--price", "2.5", "--set", "reference.gpuModel=gpu",
		"--set", "offers=[{name: h100, gpus: 8, gpuModel: h100, nodeHour: 14}]", "--set", "speeds={gpu: 1, h100: 2}")
	review := p.Answer().Review()
	if p.HeadroomCost != nil || review.SaferCost != nil || !strings.Contains(review.SaferPurchase, "h100") {
		t.Errorf("the safer purchase is %q for %v, want nodes of h100 without the price of today's kind", review.SaferPurchase, p.HeadroomCost)
	}
	if slices.ContainsFunc(review.Options, func(row answer.Row) bool { return row.Kind == answer.PurchaseRow }) {
		t.Errorf("options = %+v, want none with only today's kind of node", review.Options)
	}
}

func TestAPurchaseForASecondTargetIsNotChartedByTheFirst(t *testing.T) {
	if testing.Short() {
		t.Skip("makes a whole plan")
	}
	p := onSample[plan.Plan](t, "plan", "--policy", "kueue", "--target", "p95<=6h", "--target", "queue.llm.p95<=3h")
	if bars := p.Answer().Summary().Chart.Bars; p.Kind != answer.ChangeAndBuy || bars != nil {
		t.Errorf("the decision %q has the bars %v, want a purchase without bars", p.Kind, bars)
	}
}
