package volcanohalt

import (
	"slices"
	"testing"
)

func TestFind(t *testing.T) {
	const gpu = "nvidia.com/gpu"
	gpus := func(n float64) map[string]float64 { return map[string]float64{gpu: n} }
	cpus := map[string]float64{"cpu": 8}
	all, early, last := []string{"1.11", "1.12", "1.13"}, []string{"1.11", "1.12"}, []string{"1.13"}
	for name, c := range map[string]struct {
		root, org, team Queue
		want            Halt
		haltsIn         []string
	}{
		"equal limits":      {org: Queue{Capability: gpus(64), Deserved: gpus(8)}, team: Queue{Capability: gpus(64), Deserved: gpus(8)}},
		"inherited CPUs":    {team: Queue{Capability: cpus}},
		"above the nodes":   {org: Queue{Capability: gpus(72)}, want: Halt{"org", Root, "capability", gpu, 72, 64}, haltsIn: all},
		"above the parent":  {org: Queue{Capability: gpus(8)}, team: Queue{Capability: gpus(9)}, want: Halt{"team", "org", "capability", gpu, 9, 8}, haltsIn: all},
		"a stated root":     {root: Queue{Capability: gpus(99)}, org: Queue{Capability: gpus(72)}, want: Halt{"org", Root, "capability", gpu, 72, 64}, haltsIn: early},
		"no inherited GPUs": {team: Queue{Capability: gpus(8)}, want: Halt{"team", "org", "capability", gpu, 8, 0}, haltsIn: early},
		"deserved":          {org: Queue{Deserved: gpus(8)}, team: Queue{Deserved: gpus(9)}, want: Halt{"team", "org", "deserved", gpu, 9, 8}, haltsIn: all},
		"capped deserved":   {org: Queue{Deserved: gpus(72)}, want: Halt{"org", Root, "deserved", gpu, 72, 64}, haltsIn: last},
		"guarantee":         {org: Queue{Deserved: gpus(8)}, team: Queue{Guarantee: gpus(4)}, want: Halt{"team", "org", "guarantee", gpu, 4, 0}, haltsIn: all},
	} {
		c.root.Name, c.org.Name, c.team.Name, c.team.Parent = Root, "org", "team", "org"
		for _, minor := range []string{"1.10", "1.11", "1.12", "1.13", "1.14"} {
			var want []Halt
			if slices.Contains(c.haltsIn, minor) {
				want = []Halt{c.want}
			}
			got := Find(minor, []Queue{c.root, c.org, c.team}, func(string) float64 { return 64 })
			if !slices.Equal(got, want) {
				t.Errorf("%s in %s: halts = %v, want %v", name, minor, got, want)
			}
		}
	}
}
