package size

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A site has two kinds of node, two offers and perhaps a pool of spot nodes. All nodes have 8 GPUs.
type site struct {
	kinds, offers []string
	rest          string
	today         [2]int
	nodeHour      [4]float64 // of the kinds, then the offers
	rent          float64    // 0 without a pool
	spares        int
}

const siteJobs = 30 // one an hour

func drawSite(random *rand.Rand) site {
	s := site{today: [2]int{1 + random.IntN(2), 1 + random.IntN(2)}, spares: random.IntN(2)}
	for i := range s.nodeHour {
		s.nodeHour[i] = float64(1000+random.IntN(1000)) / 100
	}
	for i, model := range []string{"a", "b"} {
		s.kinds = append(s.kinds, fmt.Sprintf("{name: n%s, count: %d, gpus: 8, gpuModel: %[1]s}", model, s.today[i]))
	}
	for i, model := range []string{"c", "d"} {
		s.offers = append(s.offers, fmt.Sprintf("{name: %s, gpus: 8, gpuModel: %[1]s, nodeHour: %v}", model, s.nodeHour[2+i]))
	}
	s.rest = fmt.Sprintf(`prices: {nodeHour: {a: %v, b: %v}}
reference: {gpuModel: a}
speeds: {a: 1, b: 1.%d, c: 1.%d, d: 2}
policies: [%s]
`, s.nodeHour[0], s.nodeHour[1], random.IntN(9), random.IntN(9), []string{"gang", "gang-topology", "backfill"}[random.IntN(3)])
	if s.spares > 0 {
		s.rest += "spares: 1\n"
	}
	if random.IntN(2) == 0 {
		s.rest += fmt.Sprintf("queues: [{name: q, quota: {gpu: %d}}]\nscale: {quotas: proportional}\n", 8*(s.today[0]+s.today[1]))
	}
	if random.IntN(4) > 0 {
		s.rent = float64(8 + random.IntN(30))
		s.rest += fmt.Sprintf("rented: [{name: spot, max: 8, gpus: 8, gpuModel: a, nodeHour: %v, stock: [{at: %dh, nodes: 0}, {at: %[2]dh10m, nodes: 8}]}]\n",
			s.rent, 5+random.IntN(20))
	}
	s.rest += "workload:\n  jobs:\n"
	retries := 6 * random.IntN(2)
	for i := range siteJobs {
		s.rest += fmt.Sprintf("  - {id: j%d, submit: %[1]dh, gpus: 8, duration: %dm, backoffLimit: %d}\n", i, 60+random.IntN(360), retries)
	}
	return s
}

func (s site) text() string {
	return fmt.Sprintf("cluster: {nodes: [%s]}\noffers: [%s]\n%s", strings.Join(s.kinds, ", "), strings.Join(s.offers, ", "), s.rest)
}

// ownedPerHour adds up the nodes of each kind and offer, with their spares.
func (s site) ownedPerHour(nodes [4]int) (cost float64) {
	for i, n := range nodes {
		cost += float64(n+min(n, s.spares)) * s.nodeHour[i]
	}
	return cost
}

// run returns the metrics of one cluster, as the command does.
func (s site) run(t *testing.T, nodes [4]int, rents bool) metrics.Values {
	t.Helper()
	pairs := []string{"scale.nodes", fmt.Sprintf("{a: %d, b: %d}", nodes[0], nodes[1]), "offers[c].buy", fmt.Sprint(nodes[2]), "offers[d].buy", fmt.Sprint(nodes[3])}
	if nodes == [4]int{s.today[0], s.today[1]} {
		pairs = nil
	}
	if !rents {
		pairs = append(pairs, "rented", "null")
	}
	f, err := record.With(parse(t, s.text()), pairs...)
	if err != nil {
		t.Fatal(err)
	}
	variant := &study.Variant{Load: func() (*scenario.Scenario, error) { return scenario.Resolve(f, "") }}
	outcome, _, err := new(study.Evaluator).Evaluate(t.Context(), study.Trial{Variant: variant, Policy: f.Policies[0].Name})
	if err != nil {
		t.Fatal(err)
	}
	return metrics.NewRun("", outcome.Result, nil).Metrics
}

// leastCost runs every cluster whose owned nodes cost no more than a bound.
func (s site) leastCost(t *testing.T, bound float64) float64 {
	least := math.Inf(1)
	for code := range 10_000 {
		nodes := [4]int{code % 10, code / 10 % 10, code / 100 % 10, code / 1000}
		givesUp := nodes[0] < s.today[0] || nodes[1] < s.today[1]
		buys := nodes[0] > s.today[0] || nodes[1] > s.today[1] || nodes[2]+nodes[3] > 0
		if givesUp && (buys || s.rent == 0) || s.ownedPerHour(nodes) > bound+1e-6 {
			continue
		}
		for _, rents := range slices.Compact([]bool{code == 0, s.rent > 0}) {
			got := s.run(t, nodes, rents)
			rentedHours, _ := got.Get(metrics.RentedHours) // so few jobs are measured over their whole run
			cost := s.ownedPerHour(nodes) + rentedHours/8*s.rent/(siteJobs-1)
			if billed := number(got, metrics.CostPerHour); math.Abs(billed-cost) > 1e-6 {
				t.Errorf("%v is billed %v an hour, and its node-hours cost %v", nodes, billed, cost)
			}
			if number(got, "wait.max_seconds") <= 1800 && number(got, "jobs.unfinished") == 0 {
				least = min(least, cost)
			}
		}
	}
	return least
}

// settledForSize lets the quotas of a scenario follow its nodes, as package site does before any command asks for a size.
func settledForSize(t *testing.T, text string) *study.Evaluator {
	t.Helper()
	e := &study.Evaluator{Base: parse(t, text)}
	given, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	if !quotagap.QuotasShouldFollow(given) {
		return e
	}
	f, err := record.With(e.Base, "scale.quotas", "proportional")
	if err != nil {
		t.Fatal(err)
	}
	return e.On(f)
}

// choiceOf searches the default range, and returns the words and the whole cost of the choice.
func choiceOf(t *testing.T, scenario, target string) (f *PolicyResult, words string, perHour float64) {
	t.Helper()
	targets, err := ParseTargets([]string{target})
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask(nil, settledForSize(t, scenario), targets)
	if err != nil {
		t.Fatal(err)
	}
	q.OwnRange = true
	_, f = findAnswer(t, q)
	switch {
	case f.Choice == nil:
		t.Fatal(f.Sentences)
	case f.Mix != nil:
		return f, f.Mix.Action(f.Mix.Cheapest), f.Mix.Cheapest.CostPerHour
	}
	return f, f.Choice.Owned.Purchase(), f.Today.point.Seeds[0].bill.OwnedPerHour + file.Or(f.Choice.ExtraPerHour, 0)
}

func TestTheChoiceIsTheCheapestOfAllRunsInAnyOrder(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	sites := 24
	if !fulltest.IsOn() {
		sites = 2
	}
	for seed := range sites {
		s := drawSite(rand.New(rand.NewPCG(uint64(seed), 0)))
		_, words, cost := choiceOf(t, s.text(), "wait.max_seconds<=30m")
		if least := s.leastCost(t, cost); math.Abs(least-cost) > 1e-6 {
			t.Errorf("seed %d: %s for %v, but the cheapest run costs %v", seed, words, cost, least)
		}
		slices.Reverse(s.kinds)
		slices.Reverse(s.offers)
		if _, other, otherCost := choiceOf(t, s.text(), "wait.max_seconds<=30m"); other != words || otherCost != cost {
			t.Errorf("seed %d: %s for %v, but in another order %s for %v", seed, words, cost, other, otherCost)
		}
	}
}

func TestChoices(t *testing.T) {
	fulltest.Only(t, "it makes many whole searches")
	const (
		four    = "cluster: {synthetic: {hosts: 4, gpus: 8, gpuModel: a100}}\n"
		ten     = "cluster: {synthetic: {hosts: 10, gpus: 8, gpuModel: a100}}\n"
		both    = "cluster: {nodes: [{name: old, count: %d, gpus: 8, gpuModel: a100}, {name: new, count: %d, gpus: 8, gpuModel: h100}]}\n"
		prices  = "prices: {nodeHour: {a100: 12, h100: 16}}\n"
		speeds  = "reference: {gpuModel: a100}\nspeeds: {a100: 1, h100: 2}\n"
		stream  = "count: 200, submitEvery: 1h, gpus: 8, duration: 570m" // keeps 9.5 nodes busy
		steady  = "workload: {jobs: [{id: j, " + stream + "}]}\n"
		fragile = "workload: {jobs: [{id: j, backoffLimit: 0, " + stream + "}]}\n"
		pinned  = "workload: {jobs: [{id: a, gpuModels: [a100], " + stream + "}, {id: h, gpuModels: [h100], " + stream + "}]}\n"
		cloud   = "rented: [{name: cloud, max: 16, gpus: 8, gpuModel: a100, nodeHour: 30}]\n"
		instant = "max: 16, gpus: 8, boot: 0s, idle: 0s"
		spot    = "{name: spot, " + instant + ", nodeHour: 1, stock: [{at: 50h10m, nodes: 0}, {at: 51h, nodes: 16}]}"
		deal    = "offers: [{name: deal, gpus: 8, nodeHour: 6}]\n"
		flavors = "cluster: {nodes: [{name: own, count: %d, gpus: 8, gpuModel: a100, labels: {capacity: own}}]}\n" +
			"flavors: [{name: own, nodeLabels: {capacity: own}}, {name: c, nodeLabels: {capacity: c}}]\n" +
			"queues: [{name: q, resourceGroups: [{flavors: [{name: own, quota: {gpu: %d}}, {name: c, quota: {gpu: 128}}]}]}]\n" +
			"rented: [{name: c, nodeHour: %d, labels: {capacity: c}, " + instant + "}]\n"
		byModel = "flavors: [{name: a, gpuModels: [a100]}, {name: h, gpuModels: [h100]}]\n" +
			"queues: [{name: q, resourceGroups: [{flavors: [{name: a, quota: {gpu: 32}}, {name: h, quota: {gpu: 128}}]}]}]\n" +
			"rented: [{name: c, gpuModel: h100, nodeHour: %d, " + instant + "}]\n"
		busy = 200 * 9.5 / 199 // nodes, over the period of the arrivals
	)
	for name, c := range map[string]struct {
		scenario, want string
		perHour        float64
		lacksSpeed     bool
	}{
		"an offer sets the price of today's kind": {four + prices + steady + "offers: [{name: a100, gpus: 8, nodeHour: 20}]", "6 nodes of a100", 48 + 120, false},
		"a new kind brings its spares": {four + prices + speeds + steady + "spares: 2\noffers: [{name: h100, gpus: 8, gpuModel: h100, nodeHour: 17}]",
			"6 nodes of a100", 144, false},
		"a rack and single nodes": {four + steady + "offers: [{name: rack, gpus: 8, nodes: 5, nodeHour: 8}, {name: one, gpus: 8, nodeHour: 12}]",
			"1 node of one (a100) and 5 nodes of rack (a100)", 52, false},
		"one kind is short":             {fmt.Sprintf(both, 20, 8) + pinned, "2 nodes of h100", 0, false},
		"two kinds are short":           {fmt.Sprintf(both, 7, 8) + prices + pinned, "2 nodes of h100 and 3 nodes of a100", 280, false},
		"the cheaper kind has no speed": {fmt.Sprintf(both, 2, 6) + prices + steady, "2 nodes of h100", 24 + 128, true},
		"a second model saves too little": {"cluster: {nodes: [{name: a, gpus: 8, gpuModel: a100}, {name: t, gpus: 5, gpuModel: t4}]}\n" +
			"workload: {jobs: [{id: j, count: 26, gpus: 1, duration: 1h}]}", "3 nodes of t4", 0, false},
		"an offer beside a pool": {four + prices + steady + cloud + deal, "buy 6 nodes of deal (a100), to own 10, and rent none", 84, false},
		"a first cluster":        {"cluster: {nodes: []}\n" + steady + cloud + deal, "own 10 nodes of deal (a100) and rent none", 60, false},
		"the kind to keep":       {fmt.Sprintf(both, 8, 8) + prices + speeds + steady + cloud, "own 5 nodes of h100 (11 fewer than today) and rent none", 80, false},
		"faster rented nodes": {ten + prices + speeds + steady + "rented: [{name: c, gpuModel: h100, nodeHour: 10, " + instant + "}]",
			"own no nodes and rent all", busy / 2 * 10, false},
		"quotas without owned nodes": {four + prices + steady + "queues: [{name: q, quota: {gpu: 32}}]\nscale: {quotas: proportional}\n" +
			"rented: [{name: c, nodeHour: 6, " + instant + "}]", "own no nodes and rent all", busy * 6, false},
		"a dear pool is a flavor":              {fmt.Sprintf(flavors, 4, 32, 30) + prices + steady, "own 10 nodes of a100 (6 more than today) and rent none", 120, false},
		"a flavor as large as today's cluster": {fmt.Sprintf(flavors, 16, 128, 6) + prices + steady, "own no nodes and rent all", busy * 6, false},
		"a flavor names the owned model":       {four + prices + speeds + steady + fmt.Sprintf(byModel, 10), "own no nodes and rent all", busy / 2 * 10, false},
		"a flavor names the rented model": {four + prices + speeds + steady + fmt.Sprintf(byModel, 200),
			"own 10 nodes of a100 (6 more than today) and rent none", 120, false},
		"an event names a rented node": {four + prices + steady + cloud + "events: [{at: 9h, do: down, node: cloud-01}]",
			"own 10 nodes of a100 (6 more than today) and rent none", 120, false},
		"a pool has no speed": {ten + prices + steady + "rented: [{name: c, gpuModel: v100, nodeHour: 1, " + instant + "}]",
			"own 10 nodes of a100 (as today) and rent none", 120, true},
		"jobs fail on spot nodes": {four + prices + fragile + "rented: [" + spot + "]", "own 10 nodes of a100 (6 more than today) and rent none", 120, false},
		"one pool of two": {ten + prices + fragile + "rented: [" + spot + ", {name: safe, nodeHour: 6, " + instant + "}]",
			"own no nodes and rent all from safe alone", busy * 6, false},
		"one long job": {four + prices + cloud + "workload: {jobs: [{id: j, count: 98, submitEvery: 4h, gpus: 8, duration: 39h}, {id: n, gpus: 1, duration: 60d}]}",
			"own 11 nodes of a100 (7 more than today) and rent none", 132, false},
		"large jobs wait for the end": {ten + prices + "rented: [{name: c, max: 4, gpus: 8, nodeHour: 30, atomic: true}]\nworkload: {jobs: [" +
			"{id: s, count: 150, submitEvery: 1h, gpus: 8, duration: 110m}, {id: l, count: 5, submitEvery: 30h, gpus: 64, duration: 20h}]}",
			"own 10 nodes of a100 (as today) and rent none", 120, false},
	} {
		f, words, perHour := choiceOf(t, "policies: [gang]\n"+c.scenario, "wait.p95_seconds<=30m")
		if f.buysOffer() && f.Offers == nil {
			t.Errorf("%s: the offers are not listed", name)
		}
		if words != c.want || math.Abs(perHour-c.perHour) > 1e-6 || f.Notes.Has(UnknownSpeed) != c.lacksSpeed {
			t.Errorf("%s: %s for %v, want %s for %v; %q", name, words, perHour, c.want, c.perHour, f.Notes.Strings())
		}
	}
}

// Too many combinations cost less than the answer to simulate them all.
func TestALargePurchaseOfSeveralKinds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var nodes, jobs []string
	for i, model := range []string{"a", "b", "c"} {
		nodes = append(nodes, fmt.Sprintf("{name: n%s, count: 2, gpus: 8, gpuModel: %[1]s}", model))
		jobs = append(jobs, fmt.Sprintf("{id: %s, gpuModels: [%[1]s], count: %d, gpus: 8, duration: 1h}", model, 20+i))
	}
	scenario := fmt.Sprintf("policies: [gang]\ncluster: {nodes: [%s]}\nworkload: {jobs: [%s]}", strings.Join(nodes, ","), strings.Join(jobs, ","))
	if f, words, _ := choiceOf(t, scenario, "wait.max_seconds<=1m"); words != "18 nodes of a, 19 nodes of b and 20 nodes of c" || label(f.Answer) != "63" {
		t.Errorf("%s, and the answer is %v", words, f.Answer)
	}
}

// The combinations are too many to simulate, so they are narrowed.
func TestALargeCombinationOfOffers(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	_, words, _ := choiceOf(t, `policies: [backfill]
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: j, count: 122, gpus: 8, duration: 1h}]}
offers: [{name: rack, gpus: 8, nodes: 10, nodeHour: 10}, {name: single, gpus: 8, nodeHour: 11}]`, "wait.max_seconds<=1m")
	if words != "120 nodes of rack and 1 node of single" {
		t.Error(words)
	}
}

// Four jobs come together, and two nodes start all of them within ten minutes.
func TestAPoolThatIsGivenUpLosesItsQuota(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const scenario = `cluster: {nodes: [{name: own, count: 2, gpus: 8, labels: {capacity: reserved}}]}
rented: [{name: spot, max: 4, gpus: 8, nodeHour: 30, labels: {capacity: spot}}]
prices: {nodeHour: {default: 10}}
flavors: [{name: reserved, nodeLabels: {capacity: reserved}}, {name: spot, nodeLabels: {capacity: spot}}]
scale: {quotas: proportional}
queues: [{name: q, resourceGroups: [{flavors: [{name: reserved, quota: {gpu: 16}}, {name: spot, quota: {gpu: 32}}]}]}]
workload: {jobs: [{id: t, count: 4, gpus: 8, duration: 10m}]}
policies: [gang]
`
	f, _, _ := choiceOf(t, scenario, "max<=15m")
	if alone := f.Mix.OwnedAlone; alone == nil || alone.Owned != 2 {
		t.Errorf("without renting: %+v, want 2 nodes", alone)
	}

	// Six jobs need a third node.
	withOffer := strings.Replace(scenario, "count: 4", "count: 6", 1) + "offers: [{name: deal, gpus: 8, nodeHour: 6}]"
	f, words, _ := choiceOf(t, withOffer, "max<=15m")
	if words != "buy 1 node of deal, to own 3, and rent none" || !f.Choice.growsQuotas || !f.Mix.lowersQuotas {
		t.Errorf("with an offer: %q", f.Sentences)
	}
}

// Today's cluster meets the target, so the search for a size has no reason to try a larger one.
func TestAPoolThatLosesJobsIsNotTheCheapest(t *testing.T) {
	_, words, _ := choiceOf(t, `cluster: {synthetic: {hosts: 4, gpus: 8}}
rented: [{name: spot, max: 16, gpus: 8, nodeHour: 1, stock: [{at: 12h10m, nodes: 0}, {at: 12h20m, nodes: 16}]}]
prices: {nodeHour: {default: 12}}
workload: {jobs: [{id: j, count: 30, submitEvery: 1h, gpus: 8, duration: 570m, backoffLimit: 0}]}
policies: [gang]`, "max<=30m")
	if words != "own 10 nodes (6 more than today) and rent none" {
		t.Error(words)
	}
}

func TestACheaperClusterThatTheScenarioForbidsIsNamed(t *testing.T) {
	f, words, _ := choiceOf(t, `cluster: {nodes: [{name: large, gpus: 16}, {name: own, gpus: 8}]}
rented: [{name: cloud, max: 4, gpus: 8, nodeHour: 1}]
prices: {gpuHour: {default: 1}}
workload: {jobs: [{id: t, count: 9, submitEvery: 2h, gpus: 8, duration: 1h, node: own}]}
policies: [gang]`, "max<=15m")
	notes := strings.Join(f.Notes.Only(OtherHardware).Strings(), " ")
	if words != "own 1 node like own (1 fewer than today) and rent none" || !strings.Contains(notes, "workload.jobs[0].node") {
		t.Errorf("%s; %s", words, notes)
	}
}

func TestJobsThatTheChosenOfferRunsAreNotUndone(t *testing.T) {
	f, words, _ := choiceOf(t, `policies: [backfill]
cluster: {synthetic: {hosts: 1, gpus: 8, gpuModel: a100}}
workload: {jobs: [{id: old, gpus: 8, duration: 1h, gpuModels: [a100]}, {id: new, gpus: 8, duration: 1h, gpuModels: [h200]}]}
reference: {gpuModel: a100}
speeds: {a100: 1, h200: 1}
offers: [{name: h200, gpus: 8, gpuModel: h200, nodeHour: 10}]`, "wait.max_seconds<=1m")
	if notes := f.undoneNotes(); words != "1 node of h200" || len(notes) > 0 {
		t.Errorf("choice = %s with the notes %v, want 1 node of h200 and none", words, notes)
	}
}

func TestAnOfferOfUnknownSpeedIsNotAmongTheNodesThatFail(t *testing.T) {
	scenario := parse(t, `policies: [backfill]
cluster: {synthetic: {hosts: 1, gpus: 8, gpuModel: a100}}
workload: {jobs: [{id: old, gpus: 8, duration: 1h, gpuModels: [a100]}, {id: new, gpus: 8, duration: 1h, gpuModels: [h200]}]}
offers: [{name: h200, gpus: 8, gpuModel: h200, nodeHour: 10}]`)
	q, err := Ask(nil, &study.Evaluator{Base: scenario}, []Target{{Metric: "wait.max_seconds", Op: "<=", Value: 60}})
	if err != nil {
		t.Fatal(err)
	}

	_, f := findAnswer(t, q)
	if none := f.noValueSentences(q, answer.Decision)[0].Text; !strings.Contains(none, "like today's") {
		t.Errorf("sentence = %q, want it to speak only of today's nodes", none)
	}
}
