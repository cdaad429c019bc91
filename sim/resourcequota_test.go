package sim_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// teamJob has pods of one GPU, and its times in seconds.
type teamJob struct {
	team             int
	submit, duration int64
	pods             int32
	model            string
}

// teamsCase has per-pod with instant timing. Each letter of nodes is a node with one GPU of that model, and
// each quota is the ResourceQuota of a team, in GPUs.
func teamsCase(t tb, nodes string, quotas []int64, jobs ...teamJob) *randomCase {
	var all []topology.Node
	for i, model := range nodes {
		all = append(all, topology.Node{Name: fmt.Sprint("n", i), GPUModel: string(model), Allocatable: topology.DefaultAllocatable(1)})
	}
	cluster, err := topology.Build([]string{"host"}, all)
	if err != nil {
		t.Fatalf("%v", err)
	}
	s := &randomCase{policy: "per-pod", cfg: sim.Config{Timing: sim.Instant, Creation: sim.Interleaved, Cluster: cluster}}

	for i, gpus := range quotas {
		q := quota.Queue{Name: fmt.Sprint("team", i)}
		q.Covers[topology.GPU] = true
		q.Nominal[topology.GPU] = gpus * topology.Milli
		s.cfg.Queues = append(s.cfg.Queues, q)
	}
	s.limitEveryQueue()

	for i, j := range jobs {
		set := workloads.PodSet{Name: "main", Count: j.pods, Request: topology.Resources{topology.GPU: topology.Milli}}
		if j.model != "" {
			set.Models = []string{j.model}
		}
		s.cfg.Jobs = append(s.cfg.Jobs, workloads.Job{ID: fmt.Sprintf("j%02d", i), Row: int64(i), Queue: s.cfg.Queues[j.team].Name,
			Submit: j.submit * sec, Duration: j.duration * sec, PodSets: []workloads.PodSet{set}})
	}
	return s
}

func (s *randomCase) limitEveryQueue() {
	s.policy, s.params, s.cfg.Slurm = "per-pod", nil, nil
	for queue := range int32(len(s.cfg.Queues)) {
		s.cfg.ResourceQuotas = append(s.cfg.ResourceQuotas, queue)
	}
}

func (s *randomCase) newEngine(t tb) *sim.Engine {
	e, err := sim.New(&s.cfg, s.newPolicy(), nil)
	if err != nil {
		t.Fatalf("%v", err)
	}
	return e
}

// wantStarts takes seconds, and -1 for a job that never starts.
func wantStarts(t tb, r *sim.Result, want ...int64) {
	t.Helper()
	var got []int64
	for _, row := range r.Jobs {
		got = append(got, min(row.FirstStart, row.FirstStart/sec))
	}
	if !slices.Equal(got, want) {
		t.Errorf("starts = %v, want %v", got, want)
	}
}

func TestRetriesOfRefusedPods(t *testing.T) {
	for _, c := range []struct {
		name   string
		nodes  string
		jobs   []teamJob
		starts []int64
	}{
		{"the delay doubles: 11, 13, 17, 25", "aaaa",
			[]teamJob{{duration: 20, pods: 2}, {submit: 10, duration: 5, pods: 1}}, []int64{0, 25}},
		{"up to a minute: 41, 73, 133, 193", "aaaa",
			[]teamJob{{duration: 150, pods: 2}, {submit: 10, duration: 5, pods: 1}}, []int64{0, 193}},
		{"a partial creation has two quick retries, which count: 11, 12, 16, 24", "aaaa",
			[]teamJob{{duration: 20, pods: 1}, {submit: 10, duration: 5, pods: 2}}, []int64{0, 24}},
		{"so has a partial retry: 133, 134, 135, 195", "aaaa",
			[]teamJob{{duration: 100, pods: 1}, {duration: 150, pods: 1}, {submit: 10, duration: 5, pods: 2}}, []int64{0, 0, 195}},
		{"the next timer wins, and not the older job", "aaaa",
			[]teamJob{{duration: 200, pods: 2}, {submit: 10, duration: 5, pods: 2}, {submit: 30, duration: 5, pods: 2}}, []int64{0, 253, 213}},
		{"a pod without a node uses quota", "ab",
			[]teamJob{{duration: 20, pods: 1, model: "a"}, {duration: 90, pods: 1, model: "a"}, {submit: 10, duration: 5, pods: 1}}, []int64{0, 20, 25}},
		{"a gang above the quota keeps it", "aaaa",
			[]teamJob{{duration: 20, pods: 3}, {submit: 10, duration: 5, pods: 1}}, []int64{-1, -1}},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, r := teamsCase(t, c.nodes, []int64{2}, c.jobs...).simulate(t)
			wantStarts(t, r, c.starts...)
		})
	}
}

func TestRefusedPodsWaitForQuota(t *testing.T) {
	_, r := teamsCase(t, "aaaa", []int64{2}, teamJob{duration: 20, pods: 1}, teamJob{submit: 10, duration: 5, pods: 2}).simulate(t)

	want := ledger.Uint128{Lo: uint64(14 * sec * topology.Milli)}
	for _, account := range []ledger.Account{ledger.Held, ledger.BlockedQuota} {
		if got := r.Books.Sum(0, account); got != want {
			t.Errorf("%v = %s GPU-s, want 14", account, gpuSeconds(got))
		}
	}
}

func TestResourceQuotaIncludesBorrowing(t *testing.T) {
	s := teamsCase(t, "aaaa", []int64{2, 1}, teamJob{duration: 20, pods: 3}, teamJob{submit: 10, duration: 5, pods: 1})
	for i := range s.cfg.Queues {
		s.cfg.Queues[i].Cohort = "all"
	}
	wantStarts(t, s.newEngine(t).Run(), 0, 25)
}

func TestResourceQuotaFollowsTheCalendar(t *testing.T) {
	s := teamsCase(t, "aaaa", []int64{2}, teamJob{duration: 20, pods: 3})
	raised := quota.Item{FR: quota.Of(0, int(topology.GPU)), Amount: 3 * topology.Milli}
	s.cfg.Calendar = []sim.CalendarEntry{{Do: sim.DoSetQuota, At: 10 * sec, Quota: []quota.Item{raised}}}

	r := s.newEngine(t).Run()
	wantStarts(t, r, 14)
	if r.Findings != nil {
		t.Errorf("verdicts = %v, want none", r.Findings)
	}
}

// The random cases have failures of nodes and pods, preemption and graceful termination. simulate audits the ledger.
func TestNoNamespaceExceedsItsQuota(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawCase(t, options{})
		s.limitEveryQueue()
		s.simulate(t)

		if rapid.Bool().Draw(t, "operator") {
			s.cfg.Notice = sim.Notice{After: 30 * sec, Action: sim.Suspend}
		}
		e := s.newEngine(t)
		for e.Step() {
			for i, q := range s.cfg.Queues {
				charged, existing := e.NamespaceGPUs(int32(i))
				isWrong := charged != existing || existing > q.Nominal[topology.GPU]
				if q.Covers[topology.GPU] && isWrong {
					t.Fatalf("%s has pods of %d milli-GPU, is charged %d, and has a quota of %d", q.Name, existing, charged, q.Nominal[topology.GPU])
				}
			}
		}
		e.Finish()
	})
}

func TestRefusedJobsClaimInRunsAsTheyDoAlone(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawBacklog(t)
		s.limitEveryQueue()
		s.cfg.Notice = sim.Notice{After: 30 * sec, Action: sim.Suspend}

		byJob := s.newEngine(t)
		byJob.ClaimJobByJob()
		got, want := s.newEngine(t).Run(), byJob.Run()
		if !reflect.DeepEqual(got.Books, want.Books) || !slices.Equal(got.Jobs, want.Jobs) {
			t.Fatalf("the ledgers or the reasons differ")
		}
	})
}

// The engine skips the attempts that fail. This makes every one of them, second by second.
func TestSkippedRetriesChangeNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const gpus = 2
		var jobs []teamJob
		var submit int64
		for range rapid.IntRange(3, 20).Draw(t, "jobs") {
			submit += rapid.Int64Range(1, 40).Draw(t, "gap")
			jobs = append(jobs, teamJob{submit: submit, duration: rapid.Int64Range(1, 300).Draw(t, "duration"), pods: 1})
		}

		starts := make([]int64, len(jobs))
		retries := make([]struct{ at, delay int64 }, len(jobs))
		var ends []int64
		attempt := func(j int, now int64) {
			ends = slices.DeleteFunc(ends, func(end int64) bool { return end <= now })
			if len(ends) < gpus {
				starts[j] = now
				ends = append(ends, now+jobs[j].duration)
				return
			}
			retries[j].delay = min(60, max(1, 2*retries[j].delay))
			retries[j].at = now + retries[j].delay
		}
		for now := int64(1); slices.Contains(starts, 0); now++ {
			if j := slices.IndexFunc(jobs, func(j teamJob) bool { return j.submit == now }); j >= 0 {
				attempt(j, now)
			}
			for j := range jobs {
				if retries[j].at == now {
					attempt(j, now)
				}
			}
		}

		wantStarts(t, teamsCase(t, "aaaa", []int64{gpus}, jobs...).newEngine(t).Run(), starts...)
	})
}
