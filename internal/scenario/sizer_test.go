package scenario

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// withPairs resolves a scenario of one job with some fields, after the pairs of a Sizer.
func withPairs(t *testing.T, fields string, pairs ...string) *Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, workload: {jobs: [{id: j, gpus: 1, duration: 1h}]}, "+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	var overrides []file.Override
	for pair := range slices.Chunk(pairs, 2) {
		overrides = append(overrides, generatedOverride(decode.At("scale", strings.TrimPrefix(pair[0], "scale.")), pair[1]))
	}
	f, err = f.Vary(WithGuessedUplinks(f, overrides, ".")...)
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestTheOrderOfTheNodeListChangesNoSize(t *testing.T) {
	entries := []string{"{name: a, count: 4, gpus: 8, model: h100}", "{name: b, count: 2, gpus: 8, model: v100}", "{name: c, count: 2, gpus: 8}"}
	r := rand.New(rand.NewPCG(1, 0))
	for range 6 {
		r.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
		cluster := "cluster: {gpuModels: {t4: 'c-[0-1]'}, nodes: [" + strings.Join(entries, ", ") + "]}"

		for nodes, want := range map[int]map[string]int{4: {"h100": 2, "v100": 1, "t4": 1}, 10: {"h100": 5, "v100": 2, "t4": 3}} {
			got := map[string]int{}
			for _, n := range withPairs(t, cluster, withPairs(t, cluster).Sizer().To(nodes)...).Config.Cluster.Nodes {
				got[n.GPUModel]++
			}
			if !maps.Equal(got, want) {
				t.Errorf("%s on %d nodes = %v, want %v", cluster, nodes, got, want)
			}
		}
	}
}

func TestFurtherRacksGetTheAssumedUplinks(t *testing.T) {
	const written = "cluster: {synthetic: {hosts: 4, gpus: 8}}, fabric: h100-ndr"
	const generated = written + ", facts: [{code: guessed, field: fabric.profile, value: h100-ndr}]"
	oneRack := withPairs(t, generated)

	for _, c := range []struct {
		name, fields string
		pairs        []string
		racks        int
		want         Racks
	}{
		{"more nodes", generated, oneRack.Sizer().To(12), 1, Racks{}},
		{"more racks", generated, oneRack.RackSizer().To(12), 3, Racks{Level: "rack", Oversubscription: 1, IsGuessed: true, HasGuessedFlows: true}},
		{"a stated factor", generated, []string{"scale.cluster", "3"}, 3, Racks{Level: "rack", Oversubscription: 1}},
		{"a stated fabric", written, oneRack.RackSizer().To(12), 3, Racks{Level: "rack", Oversubscription: 1}},
	} {
		s := withPairs(t, c.fields, c.pairs...)
		if racks := racksOf(s.Config.Cluster); racks != c.racks || s.Racks != c.want {
			t.Errorf("%s: %d racks with %+v, want %d with %+v", c.name, racks, s.Racks, c.racks, c.want)
		}
		if s.Config.Reference != nil {
			t.Errorf("%s: the jobs keep the durations of another network", c.name)
		}
	}
}
