package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The digests of the runs stand for their jobs.
func askWithTwoFirstGuesses(t *testing.T) {
	type sizing struct {
		Needed, WithHeadroom string
		Digests              []string
	}
	t.Chdir(t.TempDir())
	const work = " --set workload.synthetic.demandGPUs=20 --set workload.synthetic.largestJobGPUs=32 --set workload.synthetic.jobs=150"

	var sizes []way[sizing]
	var delays []way[float64]
	var headlines []way[[]string]
	for _, guess := range []string{"2x1x8", "24x1x8"} {
		gangplan(t, exitOK, words("init --nodes "+guess+" --out "+guess+work)...)
		found := answerOf[size.Answer](t, "size "+guess+" --policy gang-topology")
		f := found.Policies[0]
		if f.Purchase == nil || f.Today != nil {
			t.Fatalf("%s: purchase = %+v and today = %+v, want only a purchase", guess, f.Purchase, f.Today)
		}

		digests := lists.Map(f.Curve[len(f.Curve)-1].Seeds, func(s size.Seed) string { return s.Digest })
		sizes = append(sizes, way[sizing]{guess, sizing{f.Answer[0], f.Recommended[0], digests}})
		headlines = append(headlines, way[[]string]{"size " + guess, found.Opening.Headline})

		swept := verdictOfSweep(t, guess+" --policy gang --seed 1 --vary nodes=5,6").Values[0].WorkDelaySeconds
		delays = append(delays, way[float64]{"sweep " + guess, *swept})
	}
	headlines = append(headlines, way[[]string]{"plan", answerOf[plan.Plan](t, "plan 2x1x8").Opening.Headline})

	expectOneAnswer(t, sizes...)
	expectOneAnswer(t, delays...)
	expectOneAnswer(t, headlines...)
	askForQuotasWithTwoFirstGuesses(t)
}

func askForQuotasWithTwoFirstGuesses(t *testing.T) {
	const teams = `apiVersion: gangplan/v1
kind: Scenario
workload:
  jobs:
  - {id: train, tenant: llm, gpus: 16, duration: 10h, count: 20, submitEvery: 6h, arrivals: random}
  - {id: test, tenant: speech, gpus: 4, duration: 6h, count: 60, submitEvery: 2h, arrivals: random}
policies: [gang]
seed: 1
`
	var delays []way[float64]
	for _, racks := range []string{"2", "24"} {
		write(t, "teams.yaml", teams+"cluster: {synthetic: {hosts: 2, gpus: 8, racks: "+racks+"}}")
		const question = "teams.yaml --quotas llm=16,speech=8 --vary nodes=6,8"
		swept := verdictOfSweep(t, question).Values[0].WorkDelaySeconds
		curve := answerOf[size.Answer](t, "size "+question+" --all --target delay.work_seconds<=1000h").Policies[0].Curve
		sized, _ := curve[0].Seeds[0].Metrics.Get("delay.work_seconds")
		delays = append(delays, way[float64]{"sweep from " + racks + " racks", *swept}, way[float64]{"size from " + racks + " racks", sized})
	}
	expectOneAnswer(t, delays...)
}

func TestAPlanOfANewClusterIsStored(t *testing.T) {
	t.Chdir(t.TempDir())
	gangplan(t, exitOK, words("init --nodes 2x8 --set workload.synthetic.jobs=100")...)
	gangplan(t, exitOK, words("plan scenario.yaml --seeds 7 --out plan")...)
	gangplan(t, exitOK, words("report plan -o again.html")...)

	stored, err := size.Read("plan/size-as-is/" + size.File)
	if err != nil {
		t.Fatal(err)
	}
	if len(stored.Seeds) != 1 || stored.Seeds[0] != 7 {
		t.Errorf("seeds = %v, want the stated 7", stored.Seeds)
	}
}

// The quotas are shares of the first guess, which is below the answer with two racks and above it with six.
func TestTheQuotasOfTheGuidesNewClusterStayShares(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds: make long runs it")
	}
	guide, err := os.ReadFile("../../../docs/guides/new-cluster.md")
	if err != nil {
		t.Fatal(err)
	}
	_, teams, _ := strings.Cut(string(guide), "```yaml\n")
	teams, _, _ = strings.Cut(teams, "```")
	if !strings.Contains(teams, "racks: 2") {
		t.Fatalf("the guide's scenario has no first guess of two racks:\n%s", teams)
	}
	t.Chdir(t.TempDir())

	var headlines []way[[]string]
	var delays []way[float64]
	for _, racks := range []string{"racks: 2", "racks: 6"} {
		write(t, "teams.yaml", strings.Replace(teams, "racks: 2", racks, 1))
		const question = "teams.yaml --quotas llm=80,vision=40,speech=8"
		headlines = append(headlines,
			way[[]string]{"size with " + racks, answerOf[size.Answer](t, "size "+question).Opening.Headline},
			way[[]string]{"plan with " + racks, answerOf[plan.Plan](t, "plan "+question).Opening.Headline})
		swept := verdictOfSweep(t, question+" --seed 1 --vary nodes=24,32").Values[0].WorkDelaySeconds
		delays = append(delays, way[float64]{"sweep with " + racks, *swept})
	}
	expectOneAnswer(t, headlines...)
	expectOneAnswer(t, delays...)
}
