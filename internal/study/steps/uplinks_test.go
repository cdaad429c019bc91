package steps

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

func TestAComparisonMarksTopologyThatWinsOnlyWithGuessedUplinks(t *testing.T) {
	for name, c := range map[string]struct {
		pairs []string
		want  float64
	}{
		"a guessed ratio":      {nil, 4},
		"a stated ratio":       {[]string{ratio, "4"}, 0},
		"a site with topology": {[]string{"today", "gang-topology"}, 0},
		"another label":        {[]string{"policies", "[gang, {name: gang-topology, as: racks}]"}, 4},
	} {
		s := gangsOn(t, "7x2x8", c.pairs...)
		s.SetSteps(false)
		if err := s.Select([]string{"gang", "gang-topology"}); err != nil {
			t.Fatal(err)
		}

		compared, err := Run(t.Context(), s, study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := compared.SettleDoubts(t.Context(), study.Options{}); err != nil {
			t.Fatal(err)
		}
		if got := compared.Policies[1].Setup.NeedsUplinks; got != c.want {
			t.Errorf("%s: topology needs the ratio %g, want %g", name, got, c.want)
		}
	}
}
