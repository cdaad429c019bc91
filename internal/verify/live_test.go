package verify

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/testdata"
)

func TestLiveRunsAgree(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	r, err := liveSuite.Check(Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range r.Results {
		if o.Verdict != Within {
			t.Errorf("%s: %s", o.ID, o.Reason)
		}
	}
	if r.Cases < 23 {
		t.Errorf("%d cases, want at least 23", r.Cases)
	}
	if r.Independent > 0 {
		t.Errorf("%d cases count as independent, although all were at hand when the rules were written", r.Independent)
	}
}

func TestNineInTenStartsOfKueueAgree(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var stable, missed float64
	check := func(c *liveCase) (Outcome, error) {
		o, err := c.check()
		stable += float64(c.stableJobs())
		missed += o.Error * float64(c.stableJobs())
		return o, err
	}
	r, err := Suite{Run: recordedSuite(testdata.KueueRuns, check)}.Check(Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Within != 9 || missed > stable/10 {
		t.Errorf("%d of 9 runs agree, and %.0f of %.0f starts are missed", r.Within, missed, stable)
	}
}

// withoutGangs switches gang scheduling off in the parameters of each policy.
var withoutGangs = map[string]func(params map[string]string){
	"volcano": func(params map[string]string) {
		const off = "enableJobReady=false enableJobPipelined=false"
		params["tiers"] = strings.NewReplacer("gang(", "gang("+off+" ", "gang,", "gang("+off+"),").Replace(params["tiers"])
	},
	"yunikorn": func(params map[string]string) { params["style"] = "none" },
}

func TestLiveRunsFailWithoutGangs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	check := func(c *liveCase) (Outcome, error) { return c.checkEdited(withoutGangs[c.Policy]) }
	r, err := Suite{Run: recordedSuite(testdata.Live, check)}.Check(Options{})
	if err != nil {
		t.Fatal(err)
	}
	differing := map[string]int{}
	for _, o := range r.Results {
		if policy, _, _ := strings.Cut(o.ID, "/"); o.Got != nil { // it ran, and starts differ
			differing[policy]++
		}
	}
	for policy := range withoutGangs {
		if differing[policy] == 0 {
			t.Errorf("all runs of %s agree with their recordings without gangs", policy)
		}
	}
	t.Log(differing)
}
