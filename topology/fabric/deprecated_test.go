//lint:file-ignore SA1019 These tests cover the deprecated API.

package fabric

import "testing"

// Model-derived: four ranks, 4000 bytes at 10 bytes/ns, 100 ns a link, 10 ns an endpoint.
func TestMultiDimExamples(t *testing.T) {
	dim := func(n, hops int64, alg Algorithm) Dim {
		return Dim{Ranks: n, Rate: 10, Latency: 100, Hops: hops, Algorithm: alg}
	}
	stored := dim(4, 2, Ring)
	stored.StoreForward = true
	tests := []struct {
		name     string
		dims     []Dim
		schedule Schedule
		want     int64
		op       Collective
	}{
		{"ring", []Dim{dim(4, 1, Ring)}, Nested, 6*(200+10) + 10, AllReduce},
		{"over a switch", []Dim{dim(4, 2, Ring)}, Nested, 6*(300+10) + 10, AllReduce},
		{"store and forward", []Dim{stored}, Nested, 6*(400+10) + 10, AllReduce},
		{"direct", []Dim{dim(4, 1, Direct)}, Nested, 2*(200+10) + 10, AllReduce},
		{"halving and doubling", []Dim{dim(4, 1, HalvingDoubling)}, Nested, 2*(300+10) + 2*(200+10) + 10, AllReduce},
		{"nested", []Dim{dim(4, 1, Ring), dim(2, 1, Ring)}, Nested, 2*(3*(200+10)+10) + 2*(150+10) + 10, AllReduce},
		{"one after the other", []Dim{dim(4, 1, Ring), dim(2, 1, Ring)}, PerDim, 6*(200+10) + 10 + 2*(300+10) + 10, AllReduce},
		{"scattered", []Dim{dim(4, 1, Ring), dim(2, 1, Ring)}, Nested, 3*(200+10) + 10 + (150 + 10) + 10, ReduceScatter},
		{"gathered", []Dim{dim(4, 1, Ring), dim(2, 1, Ring)}, Nested, 3*(200+10) + 10 + (150 + 10) + 10, AllGather},
	}
	for _, tt := range tests {
		if got, ok := MultiDim(tt.op, tt.dims, 4000, 10, tt.schedule); got != tt.want || !ok {
			t.Errorf("%s: got %d %v, want %d", tt.name, got, ok, tt.want)
		}
	}
	for _, d := range []Dim{dim(4, 1, Tree), dim(6, 1, HalvingDoubling)} {
		if _, ok := MultiDim(AllReduce, []Dim{d}, 4000, 10, Nested); ok {
			t.Errorf("%v among %d has no such form", d.Algorithm, d.Ranks)
		}
	}
}

// Chunks keep both links busy only if there are enough of them.
func TestPipelined(t *testing.T) {
	d := Dim{Ranks: 4, Rate: 10, Latency: 100, Hops: 2, StoreForward: true}
	if got, ok := d.Pipelined(160_000, 10, 4); got != 6*4*1000+1000+200+20 || !ok {
		t.Errorf("got %d, %v", got, ok)
	}
	if _, ok := d.Pipelined(4000, 10, 2); ok {
		t.Error("two chunks of 50 ns do not fill a lap of 310 ns")
	}
}
