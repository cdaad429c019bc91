package scenario

import (
	"maps"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestAStatedParameterWinsOrIsNamed(t *testing.T) {
	type params = map[string]string
	for _, c := range []struct {
		fields, name, runsWith string
		overruled              params
	}{
		{"ties: random\npolicies: [{name: gang, ties: first}]", "ties", "first", nil},
		{"kueue: '0.19'\npolicies: [{name: gang, version: '0.13'}]", "version", "0.13", nil},
		{"packing: true\npolicies: [gang]", "profile", "pack", nil},
		{"packing: true\npolicies: [{name: gang, profile: best-fit}]", "profile", "best-fit", nil},
		{"packing: true\npolicies: [{name: gang, profile: spread}]", "profile", "pack", params{"profile": "spread"}},
		{"packing: true\npolicies: [{name: gang, profile: custom, fit: LeastAllocated}]", "fit", "", params{"profile": "custom", "fit": "LeastAllocated"}},
	} {
		s, err := resolveText("cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {jobs: [{id: a, duration: 1h, gpusPerPod: 1}]}\n" + c.fields)
		if err == nil {
			err = s.Select([]string{"gang"}) // it packs the choices again
		}
		if err != nil {
			t.Fatal(err)
		}

		choice := s.Policies[0]
		if choice.Params[c.name] != c.runsWith || !maps.Equal(choice.Overruled(), c.overruled) {
			t.Errorf("%q: runs with %v and overrules %v, want %s=%q and %v", c.fields, choice.Params, choice.Overruled(), c.name, c.runsWith, c.overruled)
		}
		if got, want := len(s.Warnings.Only(notice.OverruledParameter)), min(1, len(c.overruled)); got != want {
			t.Errorf("%q: %d notes, want %d", c.fields, got, want)
		}
	}
}
