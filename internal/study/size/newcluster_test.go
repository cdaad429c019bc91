package size

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

const twoTeams = `workload:
  jobs:
  - {id: test, queue: small, gpus: 4, duration: 6h, count: 60, submitEvery: 2h, arrivals: random}
  - {id: train, queue: large, gpus: 16, duration: 10h, count: 20, submitEvery: 6h, arrivals: random}
policies: [gang]
`

const (
	onePoolOfTeams = twoTeams + "queues: [{name: small, cohort: all, quota: {gpu: 8}}, {name: large, cohort: all, quota: {gpu: 8}}]\n"
	fourNodes      = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n"
)

// askAsSize makes the question of the command size.
func askAsSize(t *testing.T, text string, vary []string, targets ...string) *Question {
	t.Helper()
	bounds, err := ParseTargets(targets)
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask(vary, &study.Evaluator{Base: parse(t, text)}, bounds)
	if err != nil {
		t.Fatal(err)
	}
	q.OwnRange, q.Headroom = vary == nil, 0.2
	return q
}

func digestsOf(p *Point) []string { return lists.Map(p.Seeds, func(s Seed) string { return s.Digest }) }

func TestANewClusterIsBoughtWhole(t *testing.T) {
	a, f := findAnswer(t, askAsSize(t, fourNodes+onePoolOfTeams+"prices: {nodeHour: {default: 10}}", nil))
	if want := []string{"delay.work_seconds <= 1h"}; !slices.Equal(a.Targets, want) {
		t.Errorf("targets = %v, want %v", a.Targets, want)
	}

	nodes := a.question.withHeadroom(f.sufficient.Nodes())
	if p := f.Purchase; f.Today != nil || p.Today != 0 || p.Difference != nodes || *p.Cost != float64(nodes)*10*720 {
		t.Errorf("today = %+v, purchase = %+v, want no today and the price of all %d nodes", f.Today, p, nodes)
	}
	if lead := fmt.Sprintf("You need at least %d nodes, or %d to be safer.", f.sufficient.Nodes(), nodes); !strings.HasPrefix(a.Opening.Headline[0], lead) {
		t.Errorf("headline = %q, want it to begin with %q", a.Opening.Headline, lead)
	}
}

func TestTheFirstGuessDecidesNoSize(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const separate = twoTeams + "queues: [{name: small, quota: {gpu: 8}}, {name: large, quota: {gpu: 24}}]\n"
	for _, guesses := range [][2]string{{"racks: 2, hosts: 2", "racks: 40, hosts: 2"}, {"hosts: 1", "hosts: 64"}} {
		_, small := findAnswer(t, askAsSize(t, "cluster: {synthetic: {gpus: 8, "+guesses[0]+"}}\n"+separate, nil))
		_, large := findAnswer(t, askAsSize(t, "cluster: {synthetic: {gpus: 8, "+guesses[1]+"}}\n"+separate, nil))
		if evaluated(small) != evaluated(large) || !slices.Equal(digestsOf(small.sufficient), digestsOf(large.sufficient)) {
			t.Errorf("%q: the sizes %s and %s, or their runs, differ", guesses, evaluated(small), evaluated(large))
		}

		gpus := float64(8 * large.Purchase.Difference)
		if want := []quotagap.RaisedQuota{{Queue: "small", GPUs: gpus / 4}, {Queue: "large", GPUs: gpus * 3 / 4}}; !slices.Equal(large.Purchase.shares, want) {
			t.Errorf("%q: quotas = %v, want %v", guesses, large.Purchase.shares, want)
		}
	}
}

func TestALargestJobThatFitsNoSize(t *testing.T) {
	const mix = "workload:\n  synthetic: {mix: pretraining, jobs: 100, demandGPUs: 8,\n    largestJobGPUs: 64}\npolicies: [gang]\n"
	for name, c := range map[string]struct {
		q    *Question
		line int
	}{
		"a mix":           {askAsSize(t, fourNodes+mix, []string{"nodes=3..4"}, "p50<=1h"), 6},
		"a team":          {askAsSize(t, fourNodes+onePoolOfTeams, []string{"nodes=1..1"}), 7},
		"too large a pod": {askAsSize(t, fourNodes+strings.Replace(onePoolOfTeams, "gpus: 16", "gpusPerPod: 16", 1), nil), 7},
	} {
		_, err := Find(t.Context(), c.q)
		if list, _ := errors.AsType[decode.Errors](err); len(list) != 1 || list[0].Line != c.line {
			t.Errorf("%s: error = %v, want one at line %d", name, err, c.line)
		}
	}
}
