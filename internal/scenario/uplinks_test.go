package scenario

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAPartlyFilledRackHasTheUplinkOfAFullOne(t *testing.T) {
	for _, scale := range []string{"0.625", "1.125"} { // 5 and 9 nodes in racks of 4
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1alpha1, kind: Scenario, scale: {cluster: `+scale+`},
  cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}, fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}},
  workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}}`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		c := s.Config.Cluster
		rack := c.Level("rack")
		for d := c.LevelStart[rack]; d < c.LevelStart[rack+1]; d++ {
			if got, want := s.Config.Fabric.Uplink(d), s.Config.Fabric.Uplink(c.LevelStart[rack]); got != want {
				t.Errorf("scale %s: rack %d has %v GB/s, want %v", scale, d, got, want)
			}
		}
	}
}
