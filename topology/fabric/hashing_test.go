package fabric

import (
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// flowsFor gives even seeds adaptive routes, and odd ones up to 37 hashed flows.
func flowsFor(seed uint64) int { return int(seed % 2 * (1 + seed%37)) }

func hashed(p Profile, flows int) Profile {
	p.Flows = flows
	return p
}

// formula is K' of the package's doc.
func formula(crossings float64, flows, links int) float64 {
	g := float64(links-1) / float64(flows)
	return crossings + g + float64(bits.Len(uint(links)))/3*math.Sqrt(g*(crossings-1/float64(flows)))
}

func isNear(got, want float64) bool { return math.Abs(got/want-1) < 1e-4 }

// The exact values hold on every processor.
func TestDeterminismOfTheBusiestLink(t *testing.T) {
	for _, c := range []struct {
		crossings, flows, links int
		want                    uint64 // in 2^-grainBits
	}{
		{1, 16, 256, 29919787}, {8, 16, 256, 60481535}, {1, 1, 2, 2 << grainBits}, {3, 7, 33, 15518358}, {5, 16, 1, 5 << grainBits},
	} {
		got := grainOf(int64(c.flows), uint32(c.links)).busiest(uint64(c.crossings)<<loadBits) >> (loadBits - grainBits)
		if got != c.want || !isNear(float64(got)/grainOne, formula(float64(c.crossings), c.flows, c.links)) {
			t.Errorf("%+v: got %d, and the formula gives %v crossings", c, got, formula(float64(c.crossings), c.flows, c.links))
		}
	}
	if got := grainOf(1, maxLinks).busiest(math.MaxUint64 - 1); got != math.MaxUint64 {
		t.Errorf("the largest load becomes %d, want it to saturate", got)
	}
}

// Four hosts of four NICs of 10 GB/s have 16 links, and send 1.5 GB for each GB that they reduce.
func TestHashedFlowsSlowOnlyAGangThatLeavesItsLeaf(t *testing.T) {
	p := bare()
	p.Algorithm = Hierarchical
	c := regular(t, "rack host", 2, 4)
	adaptive, ethernet := compile(t, p, c, nil), compile(t, hashed(p, 4), c, nil)
	for _, tt := range []struct {
		hosts []int32
		want  float64
	}{
		{[]int32{0, 1, 2, 3}, 1},
		{[]int32{0, 1, 4, 5}, formula(1, 4, 16) / 4},
		{[]int32{0, 4, 1, 5}, formula(2, 4, 16) / 4},
	} {
		nanos := func(f *Fabric) float64 {
			return float64(f.Collect(NewScratch(f), podsOn(8000, tt.hosts...), Traffic{Bytes: 1e9}).Nanos)
		}
		if got := nanos(ethernet) / nanos(adaptive); !isNear(got, tt.want) {
			t.Errorf("hosts %v: slowdown = %v, want %v", tt.hosts, got, tt.want)
		}
	}
}

func TestTwoJobsCollideOnAnUplinkThatHasRoomForBoth(t *testing.T) {
	p := hashed(bare(), 8)
	p.Algorithm = Hierarchical
	s := &system{f: compile(t, p, regular(t, "rack host", 2, 4), nil)}
	for i := range int32(2) {
		s.add(podsOn(8000, i, 4+i), Traffic{Bytes: 1e9}, Step{})
	}
	const atNICSpeed = 25e6
	for j, got := range s.times(s.all()) {
		if want := atNICSpeed * formula(2, 8, 16) / 4; !isNear(float64(got), want) {
			t.Errorf("job %d takes %d ns, want %v", j, got, want)
		}
	}
}

// Eight groups that each use one NIC of every host send as much as one ring over all NICs, and have as many flows.
func TestGroupsDivideTheFlowsOfTheirHost(t *testing.T) {
	p := hashed(bare(), 16)
	p.NICs, p.DomainBusBW, p.Algorithm = 8, 1000, Hierarchical
	f := compile(t, p, regular(t, "rack host", 2, 4), nil)
	times := func(traffic Traffic) (alone, together float64) {
		s := &system{f: f}
		s.add(podsOn(8000, 0, 4, 1, 5), traffic, Step{})
		s.add(podsOn(8000, 2, 6, 3, 7), Traffic{Bytes: 8e9}, Step{})
		return float64(s.loads[0].Idle.Nanos), float64(s.times(s.all())[0])
	}
	ringAlone, ringTogether := times(Traffic{Bytes: 8e9})
	alone, together := times(Traffic{Bytes: 1e9, Group: 4, Stride: 8})
	if !isNear(alone, ringAlone) || !isNear(together, ringTogether) {
		t.Errorf("the groups take %v ns alone and %v beside another job, want %v and %v", alone, together, ringAlone, ringTogether)
	}
}

func TestARingThatLeavesAnNVLinkRackHasTheFlowsOfAllItsHosts(t *testing.T) {
	const hosts = 18
	shape := topology.Synthetic{Levels: []string{"rack", "host"}, Counts: []int{2, hosts}, GPUs: 4}
	nodes, err := shape.Nodes()
	if err != nil {
		t.Fatal(err)
	}
	var pods []Pod
	for i := range nodes {
		nodes[i].Labels = map[string]string{topology.NVLinkDomainLabel: nodes[i].Path[0]}
		pods = append(pods, Pod{Node: int32(i), GPUs: 4000})
	}
	p := bare()
	p.DomainBusBW = 1e6
	c, traffic := build(t, shape.Levels, nodes), Traffic{Bytes: 1e12}
	adaptive, ethernet := compile(t, p, c, nil), compile(t, hashed(p, 16), c, nil)

	nanos := ethernet.Collect(NewScratch(ethernet), pods, traffic).Nanos
	got := float64(nanos) / float64(adaptive.Collect(NewScratch(adaptive), pods, traffic).Nanos)
	if want := formula(hosts, 16, hosts*p.NICs) / hosts; math.Abs(got/want-1) > 1e-3 {
		t.Errorf("slowdown = %v, want %v", got, want)
	}
	if best := ethernet.BestTime(sizesOf(pods), traffic); best != nanos {
		t.Errorf("the best placement takes %d ns, want the %d of the only one", best, nanos)
	}
}

func TestAnAllToAllIsNotHashed(t *testing.T) {
	c, pods := regular(t, "rack host", 2, 4), podsOn(8000, 0, 4, 1, 5)
	traffic := Traffic{Collective: AllToAll, Bytes: 1e9, Group: 32}
	adaptive, ethernet := compile(t, bare(), c, nil), compile(t, hashed(bare(), 1), c, nil)
	if got, want := ethernet.Collect(NewScratch(ethernet), pods, traffic), adaptive.Collect(NewScratch(adaptive), pods, traffic); got != want {
		t.Errorf("cost = %v, want %v", got, want)
	}
}

// Adaptive routes are the limit of ever more flows, so they come last.
func TestMoreFlowsNeverLengthenACollective(t *testing.T) {
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 11))
		collective := []Collective{AllReduce, AllGather, SendRecv, SendRecvRing}[r.IntN(4)]
		groups := Traffic{Collective: collective, Bytes: 1e9, Group: 2 + r.Int32N(7), Stride: 1 << r.IntN(4)}

		var before []int64
		for _, flows := range []int{1, 2, 3, 4, 7, 8, 9, 10, 15, 16, 17, 64, 1000, 0} {
			s := hashedSystem(t, seed, flows)
			s.add(s.jobs[0].pods, groups, s.jobs[0].step)
			now := s.times(s.all())
			for j, job := range s.jobs {
				now = append(now, s.loads[j].Idle.Nanos, s.f.BestTime(sizesOf(job.pods), Traffic{Bytes: job.traffic.Bytes}))
			}
			for i := range before {
				if now[i] > before[i] {
					t.Fatalf("seed %d: time %d rises from %d ns to %d with %d flows", seed, i, before[i], now[i], flows)
				}
			}
			before = now
		}
	}
}

// A rack of seven hosts has 56 links and one of eight has 64, on which the formula spreads a single ring less evenly.
func TestNoPlacementBeatsTheBestWithHashedRoutes(t *testing.T) {
	rack := func(hosts int) []int64 { return slices.Repeat([]int64{8}, hosts) }
	f := compile(t, hashed(h100(t), 16), racksOf(t, rack(7), rack(7), rack(8), rack(8)), nil)
	traffic := Traffic{Bytes: gib}
	for hosts := 2; hosts <= 30; hosts++ {
		for first := 0; first+hosts <= 30; first++ {
			var pods []Pod
			for node := range hosts {
				pods = append(pods, Pod{Node: int32(first + node), GPUs: 8000})
			}
			if got, best := f.Collect(NewScratch(f), pods, traffic).Nanos, f.BestTime(sizesOf(pods), traffic); got < best {
				t.Fatalf("%d hosts from host %d take %d ns, and the best %d", hosts, first, got, best)
			}
		}
	}
}

func TestTheLinksOfAnUplink(t *testing.T) {
	for _, c := range []struct {
		level Level
		want  uint32
	}{
		{full, 12},
		{Level{Oversubscription: 8, Efficiency: 0.5}, 2},
		{Level{Oversubscription: 100, Efficiency: 1}, 1},
		{Level{Oversubscription: 2, Efficiency: 1, Links: 4}, 4},
	} {
		if got := compile(t, bare(), regular(t, "rack host", 2, 3), map[string]Level{"rack": c.level}).links[0]; got != c.want {
			t.Errorf("%+v: %d links, want %d", c.level, got, c.want)
		}
	}
}
