package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestThePremiseOfPackingPrecedesOtherDoubts(t *testing.T) {
	notes := notice.List{notice.Doubt(notice.PoorMatch, "Poor match."), notice.Doubt(notice.MayPack, "Only if spread.")}
	if got := conclusionOf(&Brief{Sentences: Decision.Of("Pack.")}, notes); !slices.Equal(got, []string{"Pack.", "Only if spread.", "Poor match."}) {
		t.Error(got)
	}
}

func conclusionOf(b *Brief, notes notice.List) []string {
	return (&Answer{Brief: b, Findings: notice.Findings(notes)}).Conclusion(notes)
}

func TestTheConclusionBeginsAsTheScreenDoes(t *testing.T) {
	stop := notice.KindNotModelled.Note("a", "jobs are hidden; the simulated load is therefore wrong").Weighing(notice.StopsAnswer).WithShort("Some jobs are hidden.")
	for name, a := range map[string]*Answer{
		"a decision":  {Brief: &Brief{Sentences: Decision.Of("Pack.")}},
		"an overload": {Brief: &Brief{Sentences: Decision.Of("Pack."), Overload: &Overload{DemandGPUs: 16, GPUs: 8}}},
		"a stop":      {Brief: &Brief{Sentences: Decision.Of("Pack.")}, Findings: notice.Findings{stop}},
	} {
		want := a.Screen(Text).Headline
		if got := a.Conclusion(nil); !slices.Equal(got[:len(want)], want) || !slices.Contains(got, "Pack.") {
			t.Errorf("%s: conclusion = %q, want the decision after %q", name, got, want)
		}
	}
}
