package kubernetes

import (
	"bytes"
	"os"
	"testing"

	"github.com/gangplan/gangplan/traces/kube"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestRedactionKeepsTheJobsOfOperators(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	demand := func(text []byte) *kube.Demand {
		var d kube.Dump
		check(d.Add("dump", bytes.NewReader(text)))
		out, err := d.Demand(nil)
		check(err)
		return out
	}
	text, err := os.ReadFile("../../../traces/kube/testdata/operators.yaml")
	check(err)
	list, err := yaml.YAMLToJSON(text)
	check(err)
	items, err := redactList(bytes.NewReader(list))
	check(err)
	redacted := bytes.Join(items, []byte("\n"))
	if bytes.Contains(redacted, []byte("hunter2")) {
		t.Errorf("private text remains:\n%s", redacted)
	}
	want := demand(text)
	if diff := cmp.Diff(want, demand(redacted)); diff != "" || len(want.Jobs) != 11 {
		t.Errorf("%d jobs, want 11\n%s", len(want.Jobs), diff)
	}
}
