package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAnEffectLeadsUnlessAChoiceWasAsked(t *testing.T) {
	for _, c := range []struct {
		brief Brief
		want  []string
	}{
		{Brief{}, []string{"choice"}},
		{Brief{EffectLeads: true}, []string{"effect"}},
		{Brief{EffectLeads: true, Overload: &Overload{}}, []string{"effect"}},
		{Brief{EffectLeads: true, Check: &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 9}}, []string{"effect"}},
	} {
		c.brief.Sentences, c.brief.EffectSentences = Decision.Of("choice"), Decision.Of("effect")
		if got := (&Answer{Brief: &c.brief}).Screen(Text).Headline; !slices.Equal(got, c.want) {
			t.Errorf("headline = %v, want %v", got, c.want)
		}
	}
}
