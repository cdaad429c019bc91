package sim_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// drawBacklog repeats the jobs of a case. Memory runs out first, so that they claim many free GPUs.
func drawBacklog(t *rapid.T) *randomCase {
	s := drawCase(t, options{})
	for i := range s.cfg.Jobs {
		sets := s.cfg.Jobs[i].PodSets
		for k := range sets {
			sets[k].Models = sets[0].Models
			sets[k].Request[topology.Memory] = s.cfg.Cluster.Nodes[0].Allocatable[topology.Memory] /
				rapid.Int64Range(2, 6).Draw(t, "pods per node")
		}
	}
	s.cfg.Jobs = slices.Repeat(s.cfg.Jobs, 36/len(s.cfg.Jobs))
	for i := range s.cfg.Jobs {
		j := &s.cfg.Jobs[i]
		j.ID, j.Row, j.Submit = fmt.Sprint("j", i), int64(i), j.Submit+int64(i)*sec
	}
	workloads.Sort(s.cfg.Jobs)
	s.cfg.Until = 400 * sec
	return s
}

func TestClaimsInRunsEqualClaimsByJob(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawBacklog(t)
		run := func(prepare func(*sim.Engine)) (*sim.Result, *sim.Transitions) {
			tape := new(sim.Transitions)
			e, err := sim.New(&s.cfg, s.newPolicy(), tape)
			if err != nil {
				t.Fatal(err)
			}
			prepare(e)
			return e.Run(), tape
		}
		got, gotTape := run(func(*sim.Engine) {})
		want, wantTape := run((*sim.Engine).ClaimJobByJob)
		if !reflect.DeepEqual(got.Books, want.Books) {
			t.Fatalf("%s: the ledgers differ", s.policy)
		}
		if !slices.Equal(*gotTape, *wantTape) || !slices.Equal(got.Jobs, want.Jobs) {
			t.Fatalf("%s: the reasons differ", s.policy)
		}
	})
}

func TestRatesOfTenantsEqualAWalkOverAllJobs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawBacklog(t)
		s.cfg.Prices, s.cfg.Until = &sim.Prices{}, 150*sec
		for i := range s.cfg.Jobs {
			s.cfg.Jobs[i].Tenant = fmt.Sprint(i % 5)
		}
		e, err := sim.New(&s.cfg, s.newPolicy(), nil)
		if err != nil {
			t.Fatal(err)
		}
		for step := 0; step < 500 && e.Step(); step++ {
			if kept, walked := e.TenantRates(); !slices.Equal(kept, walked) {
				t.Fatalf("%s, instant %d: the rates are %v, want %v", s.policy, step, kept, walked)
			}
		}
	})
}
