package kueueversion

import "testing"

func TestLookup(t *testing.T) {
	for name, want := range map[string]string{
		"0.19": "v0.19.16", "v0.20": "v0.20.11", "0.19.2": "v0.19.2", "v0.19.2": "v0.19.2", "v0.13.4": "v0.13.4", "0.21.9": "v0.21.9",
		"": Default().Release, "0.1": "", "0.18": "", "0.22.0": "", "0.19.": "", "0.19.2-rc.1": "", "1.19": "", "0.190000": "",
	} {
		if got, ok := Lookup(name); got.Release != want || ok != (want != "") {
			t.Errorf("Lookup(%q) = %q, %v, want %q", name, got.Release, ok, want)
		}
	}
}

func TestNearest(t *testing.T) {
	for _, c := range []struct {
		tag, name string
		exact     bool
	}{{"v0.20.3", "0.20.3", true}, {"v0.20.0-rc.1", "0.20.0", true}, {"0.20", "0.20", true}, {"v0.18.4", "0.17", false},
		{"v0.9.1", "0.13", false}, {"v0.99.0", Newest().Minor, false}} {
		if got, exact, ok := Nearest(c.tag); got.Name != c.name || exact != c.exact || !ok {
			t.Errorf("Nearest(%q) = %q, %v, %v, want %q, %v", c.tag, got.Name, exact, ok, c.name, c.exact)
		}
	}
}

// A fix that a patch brings to an older minor release is absent from the first patches of the next one.
func TestRulesGoByPatch(t *testing.T) {
	for _, c := range []struct {
		feature       Feature
		with, without []string
	}{
		{PreserveScan, []string{"0.19.1", "0.19.2", "0.20.0"}, []string{"0.17", "0.19.0"}},
		{VerifyTargets, []string{"0.19.8", "0.19", "0.20.1", "0.20", "0.21.0"}, []string{"0.17", "0.19.7", "0.20.0"}},
		{AtNominal, []string{"0.20.11", "0.21.2", "0.21", "0.21.9"}, []string{"0.19", "0.20.10", "0.21.1"}},
		{ExitingPodsRemain, []string{"0.21.0"}, []string{"0.20", "0.20.99"}},
		{UsagePerResource, []string{"0.13", "0.17"}, []string{"0.19.0"}},
	} {
		for i, name := range append(c.with, c.without...) {
			if v, _ := Lookup(name); v.Has(c.feature) != (i < len(c.with)) {
				t.Errorf("%s has the feature %#x: got %v, want %v", name, c.feature, v.Has(c.feature), i < len(c.with))
			}
		}
	}
}
