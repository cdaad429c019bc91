package file

import (
	"maps"
	"testing"
)

func TestAScenarioTakesTheWorkOfAnother(t *testing.T) {
	scenario := func(policy, rest string) *File {
		f, err := Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\nfabric: h100-ndr\n"+
			"workload: {trace: jobs.csv, models: llm, logged: {policy: "+policy+"}}\n"+rest))
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	today := scenario("volcano", "ties: random\ncluster: {synthetic: {hosts: 2, gpus: 8}}")
	f, err := scenario("gang", "ties: first\ncluster: {synthetic: {hosts: 4, gpus: 8}}").WithWorkOf(today)
	if err != nil {
		t.Fatal(err)
	}
	if got := f.Workload.Logged; got.Policy.Name != "volcano" || !maps.Equal(got.Fields, map[string]Excerpt{"ties": "random"}) {
		t.Errorf("%+v", got)
	}
}
