package upgrade

import (
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

func TestEmptyLabelsThatABaselineLacksAreNotMeasured(t *testing.T) {
	for fields, want := range map[string]string{
		"apiVersion: gangplan/v1alpha1, untested: {a: b}":                         "none",
		"apiVersion: gangplan/v1alpha1, untested: {the labels that are empty: c}": "c",
		"apiVersion: gangplan/v1alpha1":                                           "",
		"apiVersion: gangplan/v1, untested: {a: b}":                               "",
	} {
		var document yaml.Node
		if err := yaml.Unmarshal([]byte("{kind: Baseline, "+fields+"}"), &document); err != nil {
			t.Fatal(err)
		}
		root := document.Content[0]
		Document(root)

		got := ""
		if checksum := decode.Child(root, "untested", "the labels that are empty"); checksum != nil {
			got = checksum.Value
		}
		if got != want {
			t.Errorf("%s: checksum = %q, want %q", fields, got, want)
		}
	}
}

func TestABaselineKeepsTheFormerModeOfTopology(t *testing.T) {
	for policy, want := range map[string]string{
		"{policy: gang-topology}":                               "preferred",
		"{policy: gang-topology, parameters: {level: block}}":   "preferred",
		"{policy: gang-topology, parameters: {mode: required}}": "required",
		"{policy: volcano}":                                     "",
	} {
		var document yaml.Node
		if err := yaml.Unmarshal([]byte("{apiVersion: gangplan/v1alpha1, kind: Baseline, policies: ["+policy+"]}"), &document); err != nil {
			t.Fatal(err)
		}
		root := document.Content[0]
		Document(root)

		got := ""
		if mode := decode.Child(decode.Child(root, "policies").Content[0], "parameters", "mode"); mode != nil {
			got = mode.Value
		}
		if got != want {
			t.Errorf("%s: mode = %q, want %q", policy, got, want)
		}
	}
}
