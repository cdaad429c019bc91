package kueue

import (
	"testing"

	"github.com/gangplan/gangplan/workloads"
)

// placementCase gives the start of the last job under Kueue's placement and under another.
type placementCase struct {
	name, placement, mode string
	racks                 []string
	jobs                  []workloads.Job
	kueue, other          int64
}

func (d *placementCase) fight(t *testing.T) {
	t.Helper()
	c := rows(t, d.racks...)
	last := len(d.jobs) - 1
	for _, e := range []struct {
		placement string
		want      int64
	}{{"kueue", d.kueue}, {d.placement, d.other}} {
		s := runTopology(t, c, map[string]string{"placement": e.placement, "mode": d.mode}, nil, d.jobs...)
		if got := s.start(last); got != e.want {
			t.Errorf("%s: with %s the last job starts at %d, want %d", d.name, e.placement, got, e.want)
		}
	}
}

// long returns a job that runs from 0 to 1000 s.
func long(id string, pods int32, gpus int64) workloads.Job { return job(id, 0, pods, gpus, 1000) }

func gangOf(id string, pods int32, gpus int64) workloads.Job {
	return withTopology(job(id, 1, pods, gpus, 100), need(workloads.TopologyRequired, "rack"))
}

func pinned(j workloads.Job, node string) workloads.Job {
	j.PodSets[0].Node = node
	return j
}

// The first rack is the tighter one, so a pod that prefers a rack breaks up its empty host, for which the last job then waits.
func TestOnlyAJobOfSeveralPodsPrefersARackByDefault(t *testing.T) {
	asksForRack := withTopology(long("small", 1, 1), need(workloads.TopologyPreferred, "rack"))
	for name, c := range map[string]struct {
		params map[string]string
		small  workloads.Job
		want   int64
	}{
		"one pod":           {nil, long("small", 1, 1), 1},
		"two pods":          {nil, long("small", 2, 1), 1000},
		"its own request":   {nil, asksForRack, 1000},
		"every job prefers": {map[string]string{"mode": "preferred"}, long("small", 1, 1), 1000},
		"every job needs":   {map[string]string{"mode": "required"}, long("small", 1, 1), 1000},
	} {
		left, right := pinned(long("left", 1, 1), "r1-0"), pinned(long("right", 1, 1), "r1-1")
		s := runTopology(t, rows(t, "8", "8 8"), c.params, nil, left, right, c.small, job("whole", 1, 1, 8, 100))
		if got := s.start(3); got != c.want {
			t.Errorf("%s: the last job starts at %d, want %d", name, got, c.want)
		}
	}
}

func TestPlacementsWinAndLose(t *testing.T) {
	for _, d := range []placementCase{
		{
			// Kueue sends B to the small host of the empty rack. rack-aware uses the partly used
			// rack, which leaves five GPUs for C.
			name: "rack-aware wins", placement: "rack-aware", mode: "unconstrained", racks: []string{"4 4", "4 1"},
			jobs:  []workloads.Job{pinned(long("A", 1, 2), "r0-0"), pinned(long("A2", 1, 4), "r0-1"), long("B", 1, 1), gangOf("C", 5, 1)},
			kueue: 1000, other: 1,
		},
		{
			// rack-aware splits the only host of the smaller rack. Kueue fills the partly used
			// host, so two hosts stay empty.
			name: "rack-aware loses", placement: "rack-aware", mode: "unconstrained", racks: []string{"4", "4 4"},
			jobs:  []workloads.Job{pinned(long("A", 1, 3), "r1-0"), long("B", 1, 1), job("C", 1, 2, 4, 100)},
			kueue: 1, other: 1000,
		},
		{
			// 19 + 1 leaves no host of 19; 10 + 10 does.
			name: "fewest-domains wins", placement: "fewest-domains", mode: "preferred", racks: []string{"19", "10", "10"},
			jobs:  []workloads.Job{long("A", 20, 1), job("B", 1, 1, 19, 100)},
			kueue: 1000, other: 1,
		},
		{
			// 5 + 5 is exact but takes both hosts that a pod of 5 could have had.
			name: "fewest-domains loses", placement: "fewest-domains", mode: "preferred", racks: []string{"2 2 2", "5", "5"},
			jobs:  []workloads.Job{long("A", 10, 1), job("B", 1, 1, 5, 100)},
			kueue: 1, other: 1000,
		},
		{
			// A pod on every host of the rack leaves no host whole.
			name: "spread loses", placement: "spread", mode: "preferred", racks: []string{"4 4 4 4"},
			jobs:  []workloads.Job{long("A", 4, 1), job("B", 1, 1, 4, 100)},
			kueue: 1, other: 1000,
		},
		{
			// Five pods need two racks. Kueue starts with an empty one; keep-whole fills the two
			// partly used ones, so both whole-rack gangs start.
			name: "keep-whole wins", placement: "keep-whole", mode: "preferred", racks: []string{"4", "4", "4", "4"},
			jobs: []workloads.Job{pinned(long("A", 1, 2), "r0-0"), pinned(long("A2", 1, 1), "r1-0"), long("B", 5, 1),
				gangOf("C", 4, 1), gangOf("D", 4, 1)},
			kueue: 101, other: 1,
		},
		{
			// The small rack is an exact fit, but keep-whole uses the large one, which then lacks
			// eight GPUs.
			name: "keep-whole loses", placement: "keep-whole", mode: "preferred", racks: []string{"4", "4 4 4"},
			jobs:  []workloads.Job{pinned(long("A", 1, 4), "r1-0"), long("B", 4, 1), gangOf("C", 8, 1)},
			kueue: 1, other: 1000,
		},
	} {
		d.fight(t)
	}
}

// A job that needs three of its four pods survives a host failure only if it is spread.
func TestSpreadWinsWhenAHostFails(t *testing.T) {
	c := rows(t, "4 4 4 4")
	j := job("A", 0, 4, 1, 1000)
	j.PodSets[0].MinCount = 3
	for _, e := range []struct {
		placement string
		want      int64
	}{{"kueue", 1500}, {"spread", 1000}} {
		placement, want := e.placement, e.want
		s := runTopology(t, c, map[string]string{"placement": placement}, fault(c, 500, false, "r0-0"), j)
		if got := s.r.Jobs[0].Finish / sec; got != want {
			t.Errorf("%s: finished at %d, want %d", placement, got, want)
		}
	}
}
