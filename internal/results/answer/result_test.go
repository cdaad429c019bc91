package answer

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestTheDecisionIsThatOfTheStatementWhichLeads(t *testing.T) {
	effect := Decision.Of("The wait falls.")
	stop := notice.Findings{notice.Doubt("stop", "The log is empty.").Weighing(notice.StopsAnswer)}
	for name, c := range map[string]struct {
		brief    Brief
		findings notice.Findings
		want     []Kind // the decision, and then the further ones
	}{
		"advice":               {Brief{}, nil, []Kind{MakeChanges}},
		"advice and an effect": {Brief{EffectSentences: effect}, nil, []Kind{MakeChanges, Effect}},
		"an effect leads":      {Brief{EffectSentences: effect, EffectLeads: true}, nil, []Kind{Effect, MakeChanges}},
		"a finding stops it":   {Brief{}, stop, []Kind{CannotTell, MakeChanges}},
		"an overload":          {Brief{Overload: &Overload{}}, nil, []Kind{Buy, MakeChanges}},
		"a refusal":            {Brief{IsRefusal: true}, nil, []Kind{CannotTell}},
		"a gate":               {Brief{GateRuling: ToPass(false)}, nil, []Kind{Fail, MakeChanges}},
	} {
		c.brief.State(Statement{Sentences: Decision.Of("Pack pods."), Ruling: ToDo("gang", []string{"packing"}, false)})
		c.brief.Rows = []Row{{Advised: true}}
		r := (&Answer{Brief: &c.brief, Findings: c.findings}).Result()

		got := lists.Map(append([]Ruling{r.Ruling}, r.Also...), func(ruling Ruling) Kind { return ruling.Kind })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the kinds are %q, want %q", name, got, c.want)
		}
		if adviceLeads := r.Headline[0] == "Pack pods." && !c.brief.IsRefusal; r.Rows[0].Advised != adviceLeads {
			t.Errorf("%s: advised = %v under the headline %q", name, r.Rows[0].Advised, r.Headline)
		}
	}
}

func TestTheJSONHasTheAnswerBesideTheEvidence(t *testing.T) {
	data, err := (&Answer{Brief: &Brief{}}).JSON(map[string]int{"runs": 3})
	if err != nil {
		t.Fatal(err)
	}
	var got struct {
		Answer Result
		Runs   int
	}
	if err := json.Unmarshal(data, &got); err != nil || got.Runs != 3 || got.Answer.Ruling.Kind != Report || got.Answer.Ruling.Changes == nil {
		t.Errorf("got %s (%v), want a report with no changes, and 3 runs", data, err)
	}
}
