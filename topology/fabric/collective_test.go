package fabric

import "testing"

// With n = 8m ranks, 1e9 bytes over 40 GB/s take phi x 25 ms, unless NVLink's 100 GB/s is slower.
func TestPhi(t *testing.T) {
	tests := []struct {
		alg       Algorithm
		op        Collective
		two, four float64
	}{
		{Ring, AllReduce, 1, 2. * 31 / 32},
		{Tree, AllReduce, 1, 2},
		{Hierarchical, AllReduce, 1, 1.5},
		{InNetwork, AllReduce, 1, 1},
		{HalvingDoubling, AllReduce, 1, 1.5},
		{Direct, AllReduce, 8, 12},
		{Ring, ReduceScatter, 15. / 16, 31. / 32},
		{Tree, AllGather, 15. / 16, 31. / 32},
		{Hierarchical, ReduceScatter, 0.5, 0.75},
		{InNetwork, AllGather, 1, 1},
		{HalvingDoubling, AllGather, 0.5, 0.75},
		{Direct, ReduceScatter, 4, 6},
	}
	c := regular(t, "host", 4)
	for _, tt := range tests {
		p := bare()
		p.Algorithm = tt.alg
		p.DomainBusBW = 1e6
		f := compile(t, p, c, nil)
		s := NewScratch(f)
		two, four := f.Collect(s, podsOn(8000, 0, 1), Traffic{Collective: tt.op, Bytes: 1e9}), f.Collect(s, podsOn(8000, 0, 1, 2, 3), Traffic{Collective: tt.op, Bytes: 1e9})
		if two.Nanos != int64(tt.two*25e6) || four.Nanos != int64(tt.four*25e6) {
			t.Errorf("%v %s: %v and %v", tt.alg, Collectives[tt.op], two, four)
		}
	}
}

// A reduce-scatter and an all-gather take half the time of a ring's all-reduce each, in a
// domain and over many.
func TestHalves(t *testing.T) {
	f := compile(t, bare(), regular(t, "rack host", 2, 4), oversubscribed("rack", 4))
	s := NewScratch(f)
	for _, pods := range [][]Pod{podsOn(4000, 0, 0), podsOn(8000, 0, 4, 1, 5), podsOn(2000, 1, 2, 3)} {
		whole := f.Collect(s, pods, Traffic{Collective: AllReduce, Bytes: 1e9})
		for _, op := range []Collective{ReduceScatter, AllGather} {
			half := f.Collect(s, pods, Traffic{Collective: op, Bytes: 1e9})
			if d := 2*half.Nanos - whole.Nanos; d < 0 || d > 1 || half.Level != whole.Level {
				t.Errorf("%v: %s takes %v, the all-reduce %v", pods, Collectives[op], half, whole)
			}
		}
	}
}

// Steps of the algorithms over eight domains, each 7 us: both ways of an all-reduce, one
// of an all-gather.
func TestHopsOfCollectives(t *testing.T) {
	for alg, steps := range []int64{14, 6, 14, 2, 6, 2} {
		p := bare()
		p.Algorithm, p.HopMicros = Algorithm(alg), 7
		f := compile(t, p, regular(t, "host", 8), nil)
		if both, one := f.hops(AllReduce, 8), f.hops(AllGather, 8); both != float64(steps*7000) || one*2 != both {
			t.Errorf("%s: %v and %v ns, want %d steps", Algorithms[alg], both, one, steps)
		}
	}
}
