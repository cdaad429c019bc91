package fabric

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// A host has 40 GB/s, a rack of two hosts 20 GB/s, and NVLink 100 GB/s. Each rank has 1 GB.
func TestGroupsCostTheLinksThatTheyCross(t *testing.T) {
	f := compile(t, bare(), regular(t, "rack host", 2, 2), oversubscribed("rack", 4))
	ordered, mixed := podsOn(8000, 0, 1, 2, 3), podsOn(8000, 0, 2, 1, 3)
	for _, tt := range []struct {
		name          string
		pods          []Pod
		op            Collective
		group, stride int32
		millis        float64
		level         string
	}{
		{"ring in a host", mixed, AllGather, 8, 1, 7.0 / 8 * 10, "nvlink"},
		{"ring in a rack", ordered, AllGather, 16, 1, 15.0 / 16 * 25, "nic"},
		{"two rings between racks", mixed, AllGather, 16, 1, 2 * 15.0 / 16 * 50, "rack"},
		{"sixteen pairs between racks", ordered, AllReduce, 2, 16, 16 * 50, "rack"},
		{"pairs in a rack", mixed, AllReduce, 2, 16, 8 * 25, "nic"},
		{"all-to-all", ordered, AllToAll, 32, 1, 8 * 50, "rack"},
		{"all-to-all in another order", mixed, AllToAll, 32, 1, 8 * 50, "rack"},
		{"all-to-all in a rack", ordered, AllToAll, 16, 1, 4 * 25, "nic"},
		{"stages in alternate racks", mixed, SendRecv, 4, 8, 3 * 8 * 50, "rack"},
		{"interleaved stages", ordered, SendRecvRing, 4, 8, 2 * 8 * 50, "rack"},
		{"one rank has one NIC", ordered[:2], SendRecv, 16, 1, 100, "nic"},
		{"groups follow pod order", podsOn(4000, 0, 1, 0, 1), AllGather, 8, 1, 2 * 7.0 / 8 * 25, "nic"},
	} {
		got := f.Collect(NewScratch(f), tt.pods, Traffic{Collective: tt.op, Bytes: 1e9, Group: tt.group, Stride: tt.stride})
		if d := got.Nanos - int64(tt.millis*1e6); d < 0 || d > 1 || f.LevelName(got.Level) != tt.level {
			t.Errorf("%s: %d ns at %s, want %v ms at %s", tt.name, got.Nanos, f.LevelName(got.Level), tt.millis, tt.level)
		}
	}
}

// crowded has gangs of four random hosts on racks of 24, which connect all of them.
func crowded(t testing.TB, racks int) *system {
	s := &system{f: compile(t, h100(t), regular(t, "rack host", racks, 24), oversubscribed("rack", 7))}
	r := rand.New(rand.NewPCG(1, 2))
	for h := range slices.Chunk(r.Perm(24*racks), 4) {
		s.add(podsOn(8000, int32(h[0]), int32(h[1]), int32(h[2]), int32(h[3])), Traffic{Bytes: 16e9},
			Step{Compute: 4e8 + r.Int64N(3e8), Hidden: 1e8})
	}
	return s
}

// termsPerJob returns the solver's mean work for a departure and an arrival, divided by the jobs.
func (s *system) termsPerJob() int64 {
	const departures = 30
	c := NewContention(s.f, len(s.jobs))
	for j := range s.jobs {
		c.Add(int32(j), &s.loads[j], s.jobs[j].step)
	}
	c.Solve()

	c.terms = 0
	for j := range int32(departures) {
		c.Remove(j)
		c.Solve()
		c.Add(j, &s.loads[j], s.jobs[j].step)
		c.Solve()
	}
	return c.terms / departures / int64(len(s.jobs))
}

// Equal gangs fill 40 racks at random, so all uplinks have nearly the same load.
func TestSolverWorkIsSmallForScatteredJobs(t *testing.T) {
	const racks, hostsPerRack, hostsPerJob = 40, 14, 10
	s := &system{f: compile(t, h100(t), regular(t, "rack host", racks, hostsPerRack), oversubscribed("rack", 4))}
	r := rand.New(rand.NewPCG(1, 2))
	for drawn := range slices.Chunk(r.Perm(racks*hostsPerRack), hostsPerJob) {
		var hosts []int32
		for _, host := range drawn {
			hosts = append(hosts, int32(host))
		}
		s.add(podsOn(8000, hosts...), Traffic{Bytes: 16e9}, Step{Compute: 4e8, Hidden: 1e8})
	}

	const most = 1000 // always taking the busiest dirty pool needs over 20,000
	if got := s.termsPerJob(); got > most {
		t.Errorf("a departure and an arrival take %d terms per job, want at most %d", got, most)
	}
}

func TestSolverWorkIsLinearInTheJobs(t *testing.T) {
	small, large := crowded(t, 20).termsPerJob(), crowded(t, 200).termsPerJob()
	if 2*large > 3*small || large > 120 {
		t.Errorf("a departure and an arrival take %d terms per job, and %d with ten times the jobs", small, large)
	}
}

// Job j has the loads j, j + jobs, and so on. The reference is slow, without a job's other loads.
func TestSeveralExchangesReachTheLeastFixedPoint(t *testing.T) {
	const jobs = 12
	s, r := crowded(t, 6), rand.New(rand.NewPCG(3, 4))
	c := NewContention(s.f, jobs)
	s.contend = func(j, k int) bool { return j%jobs != k%jobs && c.Has(int32(k%jobs)) }
	for range 100 {
		if j := r.Int32N(jobs); c.Has(j) {
			c.Remove(j)
		} else {
			for i := int(j); i < len(s.jobs); i += jobs {
				c.Add(j, &s.loads[i], s.jobs[i].step)
			}
		}
		c.Solve()
		for i, want := range s.slow() {
			if got := c.Costs(int32(i%jobs), nil); got != nil && got[i/jobs].Nanos != want {
				t.Fatalf("load %d takes %d ns, want %d", i, got[i/jobs].Nanos, want)
			}
		}
	}
}
