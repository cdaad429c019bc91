package steps

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
)

func TestAComparisonMarksTopologyThatWinsOnlyWithGuessedUplinks(t *testing.T) {
	for name, c := range map[string]struct {
		pairs []string
		want  float64
	}{
		"a guessed network":    {nil, 1},
		"stated flows":         {[]string{"fabric.flows", "16"}, 0},
		"a stated ratio":       {[]string{ratio, "4"}, 0},
		"a site with topology": {[]string{"today", "gang-topology"}, 0},
		"another label":        {[]string{"policies", "[gang, {name: gang-topology, as: racks}]"}, 1},
	} {
		s := gangsOn(t, "4x4x8", append(c.pairs, "workload.models", talkative)...)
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

func TestTheRunsAgainstOneRivalDecideAsThoseOfAllPolicies(t *testing.T) {
	for _, c := range []struct {
		pairs []string
		want  float64
	}{
		{nil, 1},
		{[]string{"fabric.levels.rack.hostGBps", "50"}, 0}, // topology wins without the guess too
	} {
		s := gangsOn(t, "4x4x8", append(c.pairs, "workload.models", talkative)...)
		s.SetSteps(false)
		for _, rival := range []*ranking.Rival{nil, {Label: "gang"}, {Label: "gang", IsPacked: true}} {
			got, err := UplinksForTopology(t.Context(), s, rival, 1)
			if err != nil || got != c.want {
				t.Errorf("%v against %+v: topology needs the ratio %g (%v), want %g", c.pairs, rival, got, err, c.want)
			}
		}
	}
}
