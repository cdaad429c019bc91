package size

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// The jobs keep 15.5 nodes of A100 busy at even intervals, and today's cluster has 8.
const evenJobs = `cluster: {synthetic: {hosts: 8, gpus: 8, gpuModel: a100}}
workload: {jobs: [{id: j, count: 200, submitEvery: 1h, gpus: 8, duration: 930m}]}
policies: [gang]
`

const twoOffers = `offers:
  - {name: old, gpus: 8, gpuModel: a100, nodeHour: 12}
  - {name: new, gpus: 8, gpuModel: NVIDIA-H100-80GB, nodeHour: %v}
`

func offersOf(t *testing.T, scenario string) (*PolicyResult, string) {
	t.Helper()
	_, f := findAnswer(t, askOf(t, parse(t, scenario), []string{"nodes=8..20"}, "wait.p90_seconds<=6h"))
	var parts []string
	for _, o := range f.Offers {
		parts = append(parts, fmt.Sprintf("%s: %d for %v", o.Name, file.Or(o.Nodes, -1), file.Or(o.CostPerHour, -1)))
	}
	return f, strings.Join(parts, ", ")
}

func wantSentence(t *testing.T, f *PolicyResult, part string) {
	t.Helper()
	if headline := strings.Join(f.Sentences[:f.Headline], " "); !strings.Contains(headline, part) {
		t.Errorf("the headline lacks %q: %s", part, headline)
	}
}

// wantDetail is wantSentence for the sentences and the notes.
func wantDetail(t *testing.T, f *PolicyResult, part string) {
	t.Helper()
	if all := strings.Join(slices.Concat(f.Sentences, f.Notes.Sentences()), " "); !strings.Contains(all, part) {
		t.Errorf("the sentences lack %q: %s", part, all)
	}
}

func TestOffersComeCheapestFirst(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const speeds = "reference: {gpuModel: a100}\nspeeds: {a100: 1, NVIDIA-H100-80GB: 2}\n"
	for price, want := range map[float64]string{20: "new: 4 for 80, old: 8 for 96", 30: "old: 8 for 96, new: 4 for 120"} {
		f, got := offersOf(t, evenJobs+speeds+fmt.Sprintf(twoOffers, price))
		if got != want {
			t.Errorf("at a price of %v: %s, want %s", price, got, want)
		}
		wantSentence(t, f, "the scenario says 2; published ratios are 1.5 to 2.8")
	}
}

func TestOffersSayWhatATargetOnWaitsLeavesOut(t *testing.T) {
	f, _ := offersOf(t, evenJobs+"reference: {gpuModel: a100}\nspeeds: {a100: 1, v100: 0.5}\noffers: [{name: slow, gpus: 8, gpuModel: v100, nodeHour: 1}]")
	wantSentence(t, f, "Jobs run longer on slower GPUs")
}

func TestTheSpeedsToStateHaveTheScenariosModels(t *testing.T) {
	f, _ := offersOf(t, strings.Replace(evenJobs, ", gpuModel: a100", "", 1)+"offers: [{name: new, gpus: 8, gpuModel: h100, nodeHour: 1}]")
	wantSentence(t, f, "reference: {gpuModel: gpu} and speeds: {gpu: 1, h100: ?}")
}

// Four new nodes cost less than eight old ones, and must do the work of 7.5: 7.5 / 4 = 1.875.
func TestAnOfferWithoutASpeedHasOnlyABreakEven(t *testing.T) {
	f, got := offersOf(t, evenJobs+fmt.Sprintf(twoOffers, 20))
	if want := "old: 8 for 96, new: -1 for -1"; got != want {
		t.Fatalf("%s, want %s", got, want)
	}
	o := f.Offers[1]
	if speed := *o.BreakEven.Speed; speed < 1.85 || speed > 1.95 || *o.NodesAtEqualSpeed != 8 {
		t.Errorf("break-even at %v, and %d nodes at equal speed", speed, *o.NodesAtEqualSpeed)
	}
	wantSentence(t, f, "depends on the speed of new, which you have not given")
}

func TestAnOfferIsBoughtInWholeUnits(t *testing.T) {
	f, got := offersOf(t, evenJobs+"offers: [{name: rack, gpus: 8, nodes: 6, nodeHour: 10}, {name: single, gpus: 8, nodeHour: 12}]\n")
	if want := "single: 8 for 96, rack: 12 for 120"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	wantSentence(t, f, "6 nodes of rack (a100) and 2 nodes of single (a100) meets the target for 84 an hour, against 96 for 8 nodes of single")
}

func TestAnOfferThatCannotUndercutAtAnySpeedDecidesNothing(t *testing.T) {
	f, _ := offersOf(t, evenJobs+fmt.Sprintf(twoOffers, 96))
	wantSentence(t, f, "The cheapest purchase is 8 nodes of old")
	wantSentence(t, f, "The offer new is no cheaper than old, even") // both cost 96
}

func TestAQuoteForTodaysNodeGetsTheAnswerOfTheCurve(t *testing.T) {
	if testing.Short() {
		t.Skip("makes many whole searches")
	}
	for seed := range 6 {
		site := fmt.Sprintf(`seed: %d
cluster: {synthetic: {hosts: 10, gpus: 8}}
workload: {synthetic: {mix: llm, jobs: 150, load: 0.9}, start: empty}
policies: [gang]
prices: {nodeHour: {default: 20}}
`, seed)
		for _, target := range []string{"p95<=10m", "p95<=1h"} {
			plain, _, _ := choiceOf(t, site, target)
			quoted, words, _ := choiceOf(t, site+"offers: [{name: quote, gpus: 8, nodeHour: 15}]", target)
			got, want := quoted.Choice.point, plain.Choice.point
			if got.Nodes() != want.Nodes() || number(got.Metrics, "wait.mean_seconds") != number(want.Metrics, "wait.mean_seconds") {
				t.Errorf("seed %d, %s: %s differ from the cluster of %d", seed, target, words, want.Nodes())
			}
		}
	}
}

func TestNothingIsBoughtWhileTodaySuffices(t *testing.T) {
	_, got := offersOf(t, strings.Replace(evenJobs, "hosts: 8", "hosts: 16", 1)+fmt.Sprintf(twoOffers, 20))
	if want := "old: 0 for 0, new: 0 for 0"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// The one large job fits only on nine nodes of eight GPUs, and does not move the median.
func TestAnOfferMustFitTheJobsThatMoreOfTodaysNodesFit(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {hosts: 8, gpus: 8}}
workload: {jobs: [{id: j, count: 9, submitEvery: 1h, gpus: 1, duration: 1h}, {id: big, pods: 9, gpusPerPod: 8, duration: 1h}]}
policies: [gang]
offers: [{name: small, gpus: 4, nodeHour: 1}, {name: large, gpus: 8, nodeHour: 12}]`)
	_, found := findAnswer(t, askOf(t, f, []string{"nodes=8..12"}, "wait.p50_seconds<=2h"))
	if cheapest := found.Offers.Cheapest(); cheapest == nil || cheapest.Purchase() != "1 node of large" || found.Offers[1].Nodes != nil {
		t.Errorf("%v", found.Sentences)
	}
	wantSentence(t, found, "The nodes of small are too small for the pods of 89% of the work")
}

// The jobs need A100s, so no number of the offer's nodes helps.
func TestAPurchaseThatSufficesLeadsAnOfferThatDoesNot(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	f, _, _ := choiceOf(t, `cluster: {nodes: [{name: a, count: 7, gpus: 8, gpuModel: a100}, {name: v, gpus: 8, gpuModel: v100}]}
workload: {jobs: [{id: j, count: 200, submitEvery: 1h, gpus: 8, duration: 630m, gpuModels: [a100]}]}
policies: [gang]
offers: [{name: new, gpus: 8, gpuModel: h100, nodeHour: 20}]
`, "wait.p90_seconds<=6h")
	if f.Choice == nil || f.buysOffer() {
		t.Fatalf("choice = %+v, want one of today's kinds", f.Choice)
	}
	if purchase := f.Choice.Owned.Purchase(); !strings.Contains(f.Sentences[0], purchase) {
		t.Errorf("first sentence = %q, want it to name %s", f.Sentences[0], purchase)
	}
	if figures := strings.Join(f.Sentences[1:3], " "); !strings.Contains(figures, "p90 wait") {
		t.Errorf("figures = %q, want the wait after that purchase", figures)
	}
}

func TestOnlyOneNoteAsksForTheSpeeds(t *testing.T) {
	f := &PolicyResult{Choice: &Choice{}, Offers: Offers{{Name: "new"}}}
	if notes := f.hardwareNotes(); len(notes) != 1 {
		t.Errorf("notes = %q, want one for the offer without a speed", notes.Strings())
	}

	f.choiceNotes = notice.List{{Code: UnknownSpeed}}
	if notes := f.hardwareNotes(); len(notes) != 0 {
		t.Errorf("notes = %q, want none beside that of the choice", notes.Strings())
	}
}

func TestPublishedRatios(t *testing.T) {
	for pair, want := range map[[2]string]string{
		{"NVIDIA-H100-80GB-HBM3", "a100"}: "1.5 to 2.8",
		{"a100", "h100"}:                  "0.35 to 0.69",
		{"B200", "H100"}:                  "1.1 to 2.2",
		{"NVIDIA-H100-PCIe", "a100"}:      "",
		{"H100-NVL", "a100"}:              "",
		{"h100", "A100-SXM4-40GB"}:        "",
		{"gb200", "h100"}:                 "",
		{"b200", "a100"}:                  "",
		{"h100", "A100-MIG-1g.10gb"}:      "",
	} {
		got := ""
		if p := publishedRatio(pair[0], pair[1]); p != nil {
			got = p.span()
		}
		if got != want {
			t.Errorf("%v: %q, want %q", pair, got, want)
		}
	}
}
