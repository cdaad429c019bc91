package file

import "testing"

func TestOversubscriptionTakesARatio(t *testing.T) {
	const refused = 0
	for given, want := range map[string]float64{"3": 3, "3:1": 3, `"2.5:1"`: 2.5, "3:2": refused, "0:1": refused, "x:1": refused} {
		f, err := Parse("site.yaml", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n"+
			"workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}\nfabric: {profile: h100-ndr, levels: {rack: {oversubscription: "+given+"}}}"))
		if (err != nil) != (want == refused) {
			t.Errorf("%s: error = %v", given, err)
		} else if err == nil && f.Fabric.Levels["rack"].Oversubscription != want {
			t.Errorf("%s: oversubscription = %g, want %g", given, f.Fabric.Levels["rack"].Oversubscription, want)
		}
	}
}
