package steps

import (
	"slices"
	"strings"
	"testing"
)

func TestLosersRunWithPackingUntilOneTies(t *testing.T) {
	withoutSteps := strings.Replace(fragmented, "steps: true\n", "", 1)
	for policies, want := range map[string][]string{
		"[per-pod, gang, gang-topology]":                   {"per-pod"},
		"[gang-topology, {name: gang, as: ours}]":          {"ours"},
		"[per-pod, gang]":                                  nil, // they tie
		"[gang, {name: gang, as: packing, profile: pack}]": nil,
	} {
		d := compared(t, withoutSteps+"policies: "+policies, "")
		var packed []string
		for _, run := range d.Runs {
			if run.Packed != nil {
				packed = append(packed, run.Policy)
			}
		}
		if !slices.Equal(packed, want) || d.Finding.Packing.ExplainsLead() != (want != nil) {
			t.Errorf("%s: %q ran with packing, want %q; check = %+v", policies, packed, want, d.Finding.Packing)
		}
	}
}
