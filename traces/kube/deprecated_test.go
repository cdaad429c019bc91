//lint:file-ignore SA1019 These tests keep the deprecated names working.

package kube_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/traces/kube"
)

func TestDeprecatedWatchNames(t *testing.T) {
	const node = `{"apiVersion":"v1","kind":"Node","metadata":{"name":"n","creationTimestamp":"2025-06-01T12:00:00Z"}}`
	got := &kube.Sighting{Pod: &kube.SeenPod{}, Job: &kube.SeenJob{}, Workload: &kube.SeenWorkload{},
		Node: &kube.SeenNode{}, Conditions: []kube.SeenCondition{}}
	_, err := kube.ReadWatch("w", strings.NewReader(node), func(s *kube.Sighting) error {
		got = s
		return nil
	})
	if err != nil || got.String() != "Node/n" {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestDeprecatedFormatting(t *testing.T) {
	got := kube.Count(1200, "pod", "pods") + ": " + kube.Few(strings.Fields("a b c d"))
	if want := "1200 pods: a, b, c and 1 more"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The error and path types keep their fields and methods, and the two Error types stay distinct.
func TestErrorTypesAreSourceCompatible(t *testing.T) {
	field := append(kube.Path{"a"}, kube.At(1).To("b/c")...).String()
	list := kube.Errors{{File: "f", Line: 1, Column: 2, Field: field, Msg: "m"}}
	for _, err := range []error{list, list[0], (*traces.Error)(list[0])} {
		var position string
		switch e := err.(type) {
		case kube.Errors:
			position = e[0].Place()
		case *kube.Error:
			position = e.Place()
		case *traces.Error:
			position = fmt.Sprintf("%s:%d:%d", e.File, e.Line, e.Column)
		}
		if position != "f:1:2" || err.Error() != "f:1:2: a[1][b/c]: m" {
			t.Errorf("%T at %s: %v", err, position, err)
		}
	}
}
