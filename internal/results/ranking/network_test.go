package ranking

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOnlyGuessedFactsAreNamed(t *testing.T) {
	for _, c := range []struct {
		guesses *metrics.Guesses
		ratio   float64
		want    string
	}{
		{nil, 4, ""},
		{&metrics.Guesses{}, 4, ""},
		{&metrics.Guesses{WholeNodePods: true, LanguageModels: true}, 4, "each job runs in as few pods as the nodes allow; gangplan guessed each job's network traffic from its size"},
		{&metrics.Guesses{WholeNodePods: true, LanguageModels: true}, 0, "each job runs in as few pods as the nodes allow"},
		{&metrics.Guesses{NVLinkHosts: 18, LanguageModels: true}, 0, "NVLink joins the nodes in groups of 18; gangplan guessed each job's network traffic from its size"},
	} {
		setup := &metrics.Setup{GuessedModels: true, Guesses: c.guesses, Step: &metrics.Step{Oversubscription: c.ratio}}
		if got := strings.Join(answer.Texts(guessedFacts(setup)), "; "); got != c.want {
			t.Errorf("%+v: got %q, want %q", c.guesses, got, c.want)
		}
	}
}

func TestEachGuessOfTheHardwareHasAClause(t *testing.T) {
	for name, c := range map[string]struct {
		guesses metrics.Guesses
		clauses int
	}{
		"none":                 {metrics.Guesses{}, 0},
		"NVLink domains":       {metrics.Guesses{NVLinkHosts: 18}, 1},
		"the GPU of a fabric":  {metrics.Guesses{ComputeOn: "a100"}, 1},
		"an unknown GPU":       {metrics.Guesses{UnknownGPUs: &metrics.UnknownGPUs{Names: []string{"a40"}, ComputedOn: []string{"h100"}}}, 1},
		"another GPU's fabric": {metrics.Guesses{ForeignFabric: &metrics.ForeignFabric{GPU: "a10", Profile: "h100-ndr", NICGBps: 50}}, 1},
	} {
		if got := guessedHardware(&c.guesses); len(got) != c.clauses {
			t.Errorf("%s: clauses = %v, want %d", name, got, c.clauses)
		}
	}
}

func TestGangsAcrossZonesAreCountedForEachCandidate(t *testing.T) {
	for want, counts := range map[string][]int{
		"":                               {0, 0},
		"1 gang.":                        {1},
		"3 in every case.":               {3, 3},
		"3 under p0 and p2; 0 under p1.": {3, 0, 3},
		"up to 6.":                       {1, 2, 3, 4, 5, 6},
	} {
		var all []*Candidate
		for i, gangs := range counts {
			all = append(all, &Candidate{Name: fmt.Sprint("p", i), Runs: []*metrics.Run{{CrossZoneGangs: gangs}}})
		}
		_, got, _ := strings.Cut(strings.Join(zoneNotes(all).Strings(), ""), "higher than shown: ")
		if got != want {
			t.Errorf("%v: got %q, want %q", counts, got, want)
		}
	}
}

func TestAComparisonNamesItsGuessedJobs(t *testing.T) {
	for guesses, want := range map[metrics.Guesses]int{{}: 0, {WarmStart: true}: 1, {WarmStart: true, WholeNodePods: true}: 2} {
		row := func(policy string) *Candidate {
			return &Candidate{Name: policy, Runs: []*metrics.Run{{Policy: policy, Setup: &metrics.Setup{Guesses: &guesses}}}}
		}
		if got := AssumedOfLog([]*Candidate{row("per-pod"), row("gang")}); len(got) != want {
			t.Errorf("%+v: clauses = %v, want %d", guesses, got, want)
		}
	}
}

func TestFullUplinksAreAnAssumptionIfACapSlowsJobs(t *testing.T) {
	for _, c := range []struct {
		excluded []metrics.Exclusion
		clauses  int
	}{{nil, 2}, {[]metrics.Exclusion{metrics.FullUplinks}, 0}, {[]metrics.Exclusion{metrics.OneRack}, 0}} {
		row := func(policy string) *Candidate {
			row := logged(policy, 100, 1000, 10)
			row.Runs[0].Policy = policy
			row.Runs[0].Metrics = metrics.Values{{Name: metrics.MeanSlowdown, Number: 1.4}}.With(row.Runs[0].Metrics)
			row.Runs[0].Setup.Oversubscription = 1
			row.Runs[0].Setup.Excluded = c.excluded
			return &row
		}
		if got := AssumedOfLog([]*Candidate{row("per-pod"), row("gang")}); len(got) != c.clauses {
			t.Errorf("%v: assumed = %v, want %d clauses", c.excluded, got, c.clauses)
		}
	}
}

func TestOnlyGuessedUplinksSayHowToStateTheRealOnes(t *testing.T) {
	for _, isGuessed := range []bool{true, false} {
		if got := uplinksClause(4, false, isGuessed); (got.Hint != "") != isGuessed {
			t.Errorf("guessed: %v; hint = %q", isGuessed, got.Hint)
		}
	}
}
