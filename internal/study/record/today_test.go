package record

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

func TestTheLoggedPolicyIsTheNamedOne(t *testing.T) {
	gang, _ := policies.Lookup("gang")
	packed, _ := gang.Packed(nil)
	strict := map[string]string{"strategy": "StrictFIFO"}
	for _, c := range []struct {
		logged, rest, label string
		want                *file.Policy
	}{
		{"{}", "", "volcano", &file.Policy{Name: "volcano"}},
		{"{}", "packing: true", "kueue", &file.Policy{Name: "gang", Params: packed}},
		{"{}", "policies: [{name: gang, strategy: StrictFIFO}]", "kueue", &file.Policy{Name: "gang", Params: strict}},
		{"{}", "policies: [gang, {name: gang, as: strict, strategy: StrictFIFO}]", "strict", &file.Policy{Name: "gang", Params: strict}},
		{"{policy: slurm}", "", "volcano", &file.Policy{Name: "slurm"}},
		{"{}", "", "", nil},
		{"{}", "", "misspelt", nil},
	} {
		given, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 2, gpus: 8}}\n"+
			"workload: {trace: jobs.csv, logged: "+c.logged+"}\n"+c.rest))
		if err != nil {
			t.Fatal(err)
		}
		named, err := WithLoggedPolicy(given, c.label)
		if err != nil {
			t.Fatal(err)
		}
		if got := named.Workload.Logged.Policy; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%+v: the policy is %+v, want %+v", c, got, c.want)
		}
	}
}
