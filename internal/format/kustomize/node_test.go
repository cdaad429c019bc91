package kustomize

import (
	"strings"
	"testing"
)

func TestOnlyAPlainMappingIsEdited(t *testing.T) {
	for text, want := range map[string]bool{"a: 1": true, "": false, "[a]": false, "a: [": false, "a: &x {}\nb: *x": false, "a: 1\n---\nb: 2": false} {
		if _, got := Parse(text); got != want {
			t.Errorf("%q can be edited: %v", text, got)
		}
	}
}

func TestNamesStayText(t *testing.T) {
	c := Component{Patches: []Patch{{Target{Kind: "Queue", Name: "a.b"}, `{"cohort": "no", "parent": "007", "limit": null}`}}}
	got, _ := c.Files()
	for _, want := range []string{`name: a\.b`, `cohort: "no"`, `parent: "007"`, "limit: null"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in\n%s", want, got)
		}
	}
}
