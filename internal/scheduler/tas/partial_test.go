package tas

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
)

// hostsWith returns the hosts h0, h1 and so on in racks of two.
func hostsWith(capacities []int32) (hosts []host) {
	for i, pods := range capacities {
		hosts = append(hosts, host{[]string{fmt.Sprint("r", i/2), fmt.Sprint("h", i)}, pods})
	}
	return hosts
}

// The expected slots follow from Kueue's source, and no run of it has checked them.
func TestAPartialSlice(t *testing.T) {
	for name, c := range map[string]struct {
		capacities []int32
		count      int32
		want       string
	}{
		"it joins the last whole slice":       {[]int32{4, 6}, 6, "h1:6"},
		"it takes a host that no slice fits":  {[]int32{4, 2}, 6, "h0:4 h1:2"},
		"its ranks come last":                 {[]int32{2, 4}, 6, "h1:4 h0:2"},
		"it is not split":                     {[]int32{5, 1}, 6, ""},
		"a tighter rack lacks room for it":    {[]int32{4, 1, 4, 4}, 6, "h2:4 h3:2"},
		"it prefers a host that is in use":    {[]int32{10, 4}, 14, "h1:4 h0:10"},
		"the whole slices keep their closest": {[]int32{8, 2, 4, 2}, 6, "h2:4 h3:2"},
	} {
		r := Request{Count: c.count, Mode: required, NLayers: 1, Layers: [MaxLayers]Layer{{1, 4}}, Partial: true}
		if got := searchOver(t, []string{"rack", "host"}, hostsWith(c.capacities)).place(t, r); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// A search succeeds if some hosts for the leader and the partial slice leave room for the whole slices, and then places all.
func TestAPartialSliceIsPlacedWheneverItFits(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 118))
	for range 3000 {
		capacities := make([]int32, 6)
		for i := range capacities {
			capacities[i] = random.Int32N(8)
		}
		size := 2 + random.Int32N(4)
		tail := 1 + random.Int32N(size-1)
		r := Request{Count: size*(1+random.Int32N(4)) + tail, Mode: preferred, NLayers: 1, Layers: [MaxLayers]Layer{{1, size}}, Partial: true,
			Algo: Algorithm(random.IntN(2)), Leader: random.IntN(2) == 0, Hosts: true}

		o := searchOver(t, []string{"rack", "host"}, hostsWith(capacities))
		for n, pods := range capacities { // the leader is as large as a pod
			o.leaves.Beside[n] = pods - 1
		}
		fits := o.Place(&r, &o.leaves)
		if want := fitsSomehow(capacities, r); fits != want {
			t.Fatalf("%+v on %v: fits %t, want %t", r, capacities, fits, want)
		}
		if !fits {
			continue
		}

		left := slices.Clone(capacities)
		if r.Leader {
			left[o.Leader]--
		}
		for i, slot := range o.Slots {
			left[slot.Leaf] -= slot.Count
			if isLast := i == len(o.Slots)-1; slot.Count%size != 0 && !isLast {
				t.Fatalf("%+v on %v: %v splits a slice", r, capacities, o.Slots)
			}
		}
		if o.Pods() != r.Count || slices.Min(left) < 0 {
			t.Fatalf("%+v on %v: placed %v with the leader on %d", r, capacities, o.Slots, o.Leader)
		}
	}
}

func fitsSomehow(capacities []int32, r Request) bool {
	size := r.Layers[0].Size
	for ofLeader := range capacities {
		for ofTail := range capacities {
			left := slices.Clone(capacities)
			left[ofTail] -= r.Count % size
			if r.Leader {
				left[ofLeader]--
			}
			var whole int32
			for _, pods := range left {
				whole += pods / size
			}
			if slices.Min(left) >= 0 && whole >= r.Count/size {
				return true
			}
		}
	}
	return false
}
