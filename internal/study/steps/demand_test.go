package steps

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestOnlyAPackedRowThatTheHeadlineNamesGetsItsDemand(t *testing.T) {
	for policies, want := range map[string][]string{"[per-pod, gang]": {"gang"}, "[gang, gang-topology]\ntoday: gang-topology": nil} {
		f, err := file.Parse("test", []byte(strings.Replace(fragmented, "steps: true", "policies: "+policies, 1)))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		comparison, err := Run(t.Context(), s, study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		outcomes := comparison.Policies
		if err := CompleteComparison(t.Context(), s, outcomes, 1); err != nil {
			t.Fatal(err)
		}

		if err := AddDrawnDemand(t.Context(), s, nil, outcomes); err != nil {
			t.Fatal(err)
		}
		var withDemand []string
		for _, o := range outcomes {
			if o.Packed != nil && o.Packed.Demand != nil {
				withDemand = append(withDemand, o.Label)
			}
		}
		if !slices.Equal(withDemand, want) {
			t.Errorf("%s: the packed rows of %q have their demand, want %q", policies, withDemand, want)
		}
	}
}
