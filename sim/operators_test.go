package sim_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

func (s *randomCase) runWithOperators(t tb) *sim.Result {
	s.cfg.Notice = sim.Notice{After: 1000 * sec, Action: sim.Suspend}
	return s.newEngine(t).Run()
}

// A gang with some of its pods retries at 2, 6, 14, 30 and 62 s after its submission, and then every minute.
func TestOperatorsOfNamespaces(t *testing.T) {
	for _, c := range []struct {
		name          string
		nodes         string
		jobs          []teamJob
		starts        []int64
		interventions int
	}{
		{"no team waits for the quota of another", "aaaaaa", []teamJob{
			{duration: 9000, pods: 1}, {team: 1, duration: 3000, pods: 1},
			{submit: 10, duration: 5, pods: 2}, {team: 1, submit: 20, duration: 5, pods: 2},
		}, []int64{0, 0, 9012, 3022}, 0},
		{"gangs that split a quota", "aaaa", []teamJob{
			{duration: 5, pods: 2}, {duration: 5, pods: 2},
		}, []int64{1022, 1029}, 1},
		{"each team separates its own gangs", "aaaa", []teamJob{
			{duration: 5, pods: 2}, {duration: 5, pods: 2}, {team: 1, duration: 5, pods: 2}, {team: 1, duration: 5, pods: 2},
		}, []int64{1022, 1029, 1022, 1029}, 2},
		{"teams that split the nodes", "aa", []teamJob{
			{duration: 5, pods: 2}, {team: 1, duration: 5, pods: 2},
		}, []int64{1000, 1005}, 1},
		{"and so beside a job on another model", "aabb", []teamJob{
			{duration: 5, pods: 2, model: "a"}, {team: 1, duration: 5, pods: 2, model: "a"}, {team: 2, duration: 9000, pods: 1, model: "b"},
		}, []int64{1000, 1005, 0}, 1},
		{"and beside an older gang that only lacks quota", "aabb", []teamJob{
			{team: 2, duration: 9000, pods: 2, model: "b"}, {team: 2, submit: 1, duration: 5, pods: 2, model: "b"},
			{submit: 2, duration: 5, pods: 2, model: "a"}, {team: 1, submit: 2, duration: 5, pods: 2, model: "a"},
		}, []int64{0, 9004, 1002, 1007}, 1},
		{"a gang above its quota is suspended", "aaaa", []teamJob{
			{duration: 5, pods: 3}, {submit: 10, duration: 5, pods: 1},
		}, []int64{-1, 1033}, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := teamsCase(t, c.nodes, []int64{2, 2, 2}, c.jobs...).runWithOperators(t)
			wantStarts(t, r, c.starts...)
			if r.Interventions != c.interventions {
				t.Errorf("interventions = %d, want %d", r.Interventions, c.interventions)
			}
		})
	}
}

func TestGangAboveItsQuotaNeverFits(t *testing.T) {
	r := teamsCase(t, "aaaa", []int64{2}, teamJob{duration: 5, pods: 3}).runWithOperators(t)
	if len(r.Findings) != 1 || r.Findings[0].Kind != sim.NeverFits {
		t.Errorf("verdicts = %v, want never_fits", r.Findings)
	}
}

func TestSuspendedGangWaitsForQuota(t *testing.T) {
	gang := teamJob{duration: 5, pods: 2}
	r := teamsCase(t, "aaaaaa", []int64{2}, gang, gang).runWithOperators(t)
	if got := r.Books.Sum(0, ledger.BlockedLatency); got != (ledger.Uint128{}) {
		t.Errorf("blocked by latency = %s GPU-s, want 0", gpuSeconds(got))
	}
}

func TestOperatorsLetEveryGangFinish(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nodes := rapid.IntRange(4, 10).Draw(t, "nodes")
		quotas := rapid.SliceOfN(rapid.Int64Range(4, 8), 3, 3).Draw(t, "quotas")
		var jobs []teamJob
		var submit int64
		for range rapid.IntRange(5, 40).Draw(t, "jobs") {
			submit += rapid.Int64Range(0, 200).Draw(t, "gap")
			jobs = append(jobs, teamJob{team: rapid.IntRange(0, 2).Draw(t, "team"), submit: submit,
				duration: 100 * rapid.Int64Range(1, 50).Draw(t, "duration"), pods: rapid.Int32Range(1, 4).Draw(t, "pods")})
		}
		s := teamsCase(t, strings.Repeat("a", nodes), quotas, jobs...)
		s.cfg.Timing = drawTiming(t, options{})

		r := s.runWithOperators(t)
		for j, row := range r.Jobs {
			if row.State != sim.Finished {
				t.Fatalf("job %d ends in the state %v, with the verdicts %v", j, row.State, r.Findings)
			}
		}
		for _, f := range r.Findings {
			if f.Kind == sim.Deadlock {
				t.Fatalf("all jobs finish, but there is the verdict %v", f)
			}
		}
	})
}

// The two older gangs split the CPU nodes for good, and the two later ones split the GPUs.
func TestNoGangWithGPUsWaitsForOneOnTheCPUNodes(t *testing.T) {
	older, later := teamJob{duration: 5, pods: 2}, teamJob{submit: 10, duration: 5, pods: 2}
	s := teamsCase(t, "aaaa", []int64{4}, older, older, later, later)
	s.cfg.ResourceQuotas = nil
	for i := range 2 {
		node := &s.cfg.Cluster.Nodes[i]
		node.Allocatable[topology.GPU] = 0
		node.Labels = map[string]string{hardware.CPUNodeLabel: "true"}

		set := &s.cfg.Jobs[i].PodSets[0]
		set.Request = topology.Resources{topology.CPU: node.Allocatable[topology.CPU]}
		set.NodeSelector = []topology.Requirement{{Key: hardware.CPUNodeLabel, Operator: topology.In, Values: []string{"true"}}}
	}

	wantStarts(t, s.runWithOperators(t), -1, -1, 1010, 1015)
}
