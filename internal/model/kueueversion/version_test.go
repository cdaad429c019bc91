package kueueversion

import (
	"strings"
	"testing"
)

func TestLookup(t *testing.T) {
	for _, v := range All {
		if !strings.HasPrefix(v.Release, "v"+v.Minor+".") {
			t.Errorf("%s is not a release of %s", v.Release, v.Minor)
		}
		for _, name := range []string{v.Minor, v.Release} {
			if got, ok := Lookup(name); !ok || got != v {
				t.Errorf("Lookup(%q) = %v, %v", name, got, ok)
			}
		}
	}
	if got, ok := Lookup(""); !ok || got != Default() {
		t.Errorf("the empty name gives %v, %v", got, ok)
	}
	if _, ok := Lookup("0.1"); ok {
		t.Error("found an unknown version")
	}
}
