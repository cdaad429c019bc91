package scenario

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// onNetwork resolves a scenario of one job. Each of sets is the value of a --set.
func onNetwork(t *testing.T, cluster, network string, sets ...string) *Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: "+cluster+", fabric: "+network+
		", workload: {jobs: [{id: a, gpus: 1, duration: 1h}]}}"))
	if err != nil {
		t.Fatal(err)
	}
	for _, set := range sets {
		path, value, _ := strings.Cut(set, "=")
		o, err := file.Set("--set", path, value)
		if err == nil {
			f, err = f.With(o)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestOnlyAnUplinkThatAGangCanCrossIsCounted(t *testing.T) {
	const (
		oneZone  = "{synthetic: {racks: 4, hosts: 2, gpus: 8}}"
		twoZones = "{synthetic: {zones: 2, racks: 1, hosts: 2, gpus: 8}}"
		cpuZone  = "{nodes: [{name: a, gpus: 8, path: [z0, r0]}, {name: b, gpus: 8, path: [z0, r1]}, {name: c, gpus: 0, path: [z1, r2]}]}"
		nvlink   = "{synthetic: {racks: 2, hosts: 18, gpus: 4, nvlinkHosts: 18}}"
	)
	for _, c := range []struct {
		cluster, fabric string
		highest         float64
		isLimited       bool
	}{
		{oneZone, "meta-24k", 1, false},
		{oneZone, "{profile: h100-ndr, levels: {zone: {oversubscription: 8}}}", 1, false},
		{oneZone, "{profile: h100-ndr, levels: {host: {oversubscription: 8}}}", 1, false},
		{oneZone, "{profile: h100-ndr, levels: {rack: {efficiency: 0.6}}}", 1, true},
		{cpuZone, "meta-24k", 1, false},
		{oneZone, "h100-roce", 1, true},
		{oneZone, "{profile: h100-roce, flows: 0}", 1, false},
		{oneZone, "{profile: h100-ndr, flows: 64}", 1, true},
		{"{synthetic: {hosts: 2, gpus: 8}}", "h100-roce", 1, false},
		{twoZones, "meta-24k", 7, true},
		{twoZones, "{profile: meta-24k, levels: {zone: {efficiency: 0.6}}}", 7, true},
		{twoZones, "{profile: h100-ndr, levels: {rack: {oversubscription: 3}}}", 3, true},
		{nvlink, "gb200-nvl72", 1, true},
	} {
		s := onNetwork(t, c.cluster, c.fabric)
		if s.Oversubscription != c.highest || s.LimitedUplinks != c.isLimited {
			t.Errorf("%+v: %v:1, limited %t", c, s.Oversubscription, s.LimitedUplinks)
		}
	}
}

func TestTheHashHasTheRatioThatALevelKeeps(t *testing.T) {
	const cluster = "{synthetic: {zones: 2, racks: 2, hosts: 2, gpus: 8}}"
	hashOf := func(level string) string {
		return onNetwork(t, cluster, "{profile: meta-24k, levels: {zone: "+level+"}}").Hash()
	}
	omitted := hashOf("{efficiency: 0.6}")
	if omitted != hashOf("{efficiency: 0.6, oversubscription: 7}") || omitted == hashOf("{efficiency: 0.6, oversubscription: 1}") {
		t.Error("an omitted ratio is not hashed as the profile's 7")
	}
}

// networkField is a field under fabric with the profile's own value, which may be "", and a worse one.
type networkField struct{ path, own, worse string }

func fieldsOf(p *fabric.Profile, c *topology.Cluster) []networkField {
	bandwidth := func(path string, own float64) networkField {
		return networkField{path, fmt.Sprint(own), fmt.Sprint(own / 2)}
	}
	latency := func(path string, micros float64) networkField {
		return networkField{path, fmt.Sprint(micros, "us"), fmt.Sprint(micros+5, "us")}
	}
	fields := []networkField{
		bandwidth("domainBusGBps", p.DomainBusBW), bandwidth("nicGBps", p.NICGBps), bandwidth("netEfficiency", p.NetEfficiency),
		{"nics", fmt.Sprint(p.NICs), "1"}, {"nvls", "on", "off"}, latency("hop", p.HopMicros), {"flows", fmt.Sprint(p.Flows), "8"},
		bandwidth("intra.b0", p.Intra.B0), latency("intra.a0", p.Intra.A0), latency("intra.a1", p.Intra.A1),
		bandwidth("inter.b0", p.Inter.B0), latency("inter.a0", p.Inter.A0), latency("inter.a1", p.Inter.A1),
	}
	for level, name := range c.Levels {
		at, ratio := "levels."+name+".", p.DefaultLevel(c, int32(level)).Oversubscription
		fields = append(fields, networkField{at + "oversubscription", fmt.Sprint(ratio), fmt.Sprint(ratio + 1)},
			bandwidth(at+"efficiency", 1), latency(at+"latency", 0), networkField{at + "hostGBps", "", "100"})
	}
	return fields
}

// collectiveTimes returns the ns of some collectives, on placements that depend only on the cluster.
func collectiveTimes(s *Scenario) (times []int64) {
	random, nodes := rand.New(rand.NewPCG(2, 2)), s.Config.Cluster.Nodes
	scratch := fabric.NewScratch(s.Config.Fabric)
	for range 40 {
		var pods []fabric.Pod
		for _, node := range random.Perm(len(nodes))[:1+random.IntN(len(nodes))] {
			pods = append(pods, fabric.Pod{Node: int32(node), GPUs: int32(nodes[node].Allocatable[topology.GPU])})
		}
		traffic := fabric.Traffic{Collective: fabric.Collective(random.IntN(int(fabric.AllToAll))), Bytes: 1 << (10 + random.IntN(24))}
		times = append(times, s.Config.Fabric.Collect(scratch, pods, traffic).Nanos)
	}
	return times
}

func TestAWorseFieldNeverSpeedsUpACollectiveAndTheProfilesOwnChangesNone(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	random := rand.New(rand.NewPCG(1, 1))
	for _, name := range fabric.Names() {
		p, _ := fabric.Lookup(name)
		for _, above := range []string{"blocks: 1, racks: 3", "blocks: 2, racks: 1", "zones: 2, blocks: 2, racks: 2"} {
			hosts := 1 + random.IntN(4)
			cluster := fmt.Sprintf("{levels: [zone, block, rack, host], synthetic: {%s, hosts: %d, gpus: %d, nvlinkHosts: %d}}",
				above, hosts, p.HostGPUs(), min(hosts, max(1, p.DomainHosts)))
			base := onNetwork(t, cluster, name)
			before := collectiveTimes(base)

			for _, field := range fieldsOf(&p, base.Config.Cluster) {
				worse := collectiveTimes(onNetwork(t, cluster, name, "fabric."+field.path+"="+field.worse))
				own := before
				if field.own != "" {
					own = collectiveTimes(onNetwork(t, cluster, name, "fabric."+field.path+"="+field.own))
				}
				for i := range before {
					if worse[i] < before[i] || own[i] != before[i] {
						t.Fatalf("%s on %s, %+v: %d ns become %d and %d", name, cluster, field, before[i], own[i], worse[i])
					}
				}
			}
		}
	}
}
