package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestThePremisesEndTheDecisionWhereverItStands(t *testing.T) {
	words := Statement{Sentences: Decision.Of("answer", "figures"), Premises: []string{"a", "b", "a"}}
	premises := words.InOrder()[2].Text
	var o Opening
	o.State(words)
	if !slices.Equal(o.Headline, Texts(words.InOrder())) {
		t.Errorf("stored headline = %q, want it with its premises", o.Headline)
	}

	a := &Answer{Brief: o.Brief(), Findings: notice.Findings{notice.Doubt(notice.CapCost, "Cap.")}}
	want := []string{"answer", "figures", "Cap.", premises}
	if got := a.Screen(Page).Headline; !slices.Equal(got, want) {
		t.Errorf("headline = %q, want %q", got, want)
	}

	a.Brief.Overload = &Overload{}
	if got := a.Conclusion(nil); !slices.Equal(got[2:], want) {
		t.Errorf("after an overload, conclusion = %q, want it to end with %q", got, want)
	}
}

func TestAnAskedChoicePrecedesOnlyACauseOfWaiting(t *testing.T) {
	unexplained := &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 9}
	for name, c := range map[string]struct {
		brief Brief
		leads bool
	}{
		"asked":      {Brief{ChoiceLeads: true}, true},
		"not asked":  {Brief{}, false},
		"overloaded": {Brief{ChoiceLeads: true, Overload: &Overload{}}, false},
	} {
		c.brief.Sentences = Decision.Of("choice")
		c.brief.Check = unexplained
		c.brief.Table = BriefTable{Headings: []string{""}, Rows: []Row{{Labels: []string{"row"}, Advised: true}}}
		s := (&Answer{Brief: &c.brief}).Screen(Text)
		if (s.Headline[0] == "choice") != c.leads || (s.Table.Grid().Recommended != nil) != c.leads || s.Lines[0].Label != "Also" {
			t.Errorf("%s: screen = %+v, want the choice to lead: %v", name, s, c.leads)
		}
	}
}
