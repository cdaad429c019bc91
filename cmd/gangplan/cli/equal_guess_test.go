package cli

import (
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
	}
	headlines = append(headlines, way[[]string]{"plan", answerOf[plan.Plan](t, "plan 2x1x8").Opening.Headline})

	expectOneAnswer(t, sizes...)
	expectOneAnswer(t, headlines...)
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
