package sim_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// referenceJob is a job of one-GPU pods for the reference simulators, which step by seconds.
type referenceJob struct {
	submit, work, pods, priority, queue, start, end int
}

func drawReferenceJobs(t *rapid.T, queues int) []referenceJob {
	jobs := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) referenceJob {
		draw := func(label string, from, to int) int { return rapid.IntRange(from, to).Draw(t, label) }
		return referenceJob{draw("submit", 0, 20), draw("work", 0, 12), draw("pods", 1, 6), draw("priority", 0, 2), draw("queue", 0, queues-1), -1, -1}
	}), 1, 12).Draw(t, "jobs")
	slices.SortStableFunc(jobs, func(a, b referenceJob) int { return a.submit - b.submit })
	return jobs
}

func toJobs(reference []referenceJob, queues []quota.Queue) []workloads.Job {
	var jobs []workloads.Job
	for i, d := range reference {
		j := gang(fmt.Sprint("j", i), int32(d.pods), 1, int64(d.work))
		j.Submit, j.Priority, j.Queue = int64(d.submit)*sec, int32(d.priority), queues[d.queue].Name
		jobs = append(jobs, j)
	}
	return jobs
}

// before is the order of a queue.
func before(jobs []referenceJob, a, b int) bool {
	if jobs[a].priority != jobs[b].priority {
		return jobs[a].priority > jobs[b].priority
	}
	if jobs[a].submit != jobs[b].submit {
		return jobs[a].submit < jobs[b].submit
	}
	return a < b
}

// referenceQueues starts jobs as quota allows. The cluster must cover all quota.
func referenceQueues(jobs []referenceJob, queues []quota.Queue) {
	order := make([]int, len(jobs))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int {
		if before(jobs, a, b) {
			return -1
		}
		return 1
	})
	for now := range 400 {
		for started := true; started; {
			started = false
			for q := range queues {
				free := int(queues[q].Nominal[topology.GPU] / 1000)
				for _, j := range jobs {
					if j.queue == q && j.start >= 0 && j.end > now {
						free -= j.pods
					}
				}
				for _, i := range order {
					j := &jobs[i]
					if j.queue != q || j.submit > now || j.start >= 0 {
						continue
					}
					if j.pods <= free {
						j.start, j.end = now, now+j.work
						free -= j.pods
						started = true
					} else if queues[q].Strategy == quota.StrictFIFO {
						break
					}
				}
			}
		}
	}
}

func TestQueuesAgainstReference(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		queues := []quota.Queue{{Name: "a", Covers: [4]bool{true}}, {Name: "b", Covers: [4]bool{true}}}
		for q := range queues {
			queues[q].Nominal[topology.GPU] = rapid.Int64Range(1, 8).Draw(t, "quota") * 1000
			queues[q].Strategy = quota.Strategy(rapid.IntRange(0, 1).Draw(t, "strategy"))
		}
		want := drawReferenceJobs(t, len(queues))
		cfg := sim.Config{Cluster: hosts(8, 8, 8, 8), Queues: queues, Jobs: toJobs(want, queues)}
		referenceQueues(want, queues)
		for _, policy := range []string{"gang", "gang-topology"} {
			s := &randomCase{cfg: cfg, policy: policy, params: nil}
			if policy == "gang-topology" {
				s.params = map[string]string{"mode": "unconstrained", "gates": "wakeTopology=true"} // the reference visits all queues
			}
			_, r := s.simulate(t)
			compareReference(t, policy, want, r)
		}
	})
}

func compareReference(t tb, policy string, want []referenceJob, r *sim.Result) {
	t.Helper()
	at := func(s int) int64 {
		if s < 0 {
			return -1
		}
		return int64(s) * sec
	}
	for i, w := range want {
		if got := r.Jobs[i]; got.FirstStart != at(w.start) || got.Finish != at(w.end) {
			t.Errorf("%s: job %d %+v: from %s to %s", policy, i, w, seconds(got.FirstStart), seconds(got.Finish))
		}
	}
}

// referencePods binds pods in creation order to the first free node, and returns the bindings.
func referencePods(jobs []referenceJob, nodes int, creation sim.Creation) (binds [][4]int, stuck bool) {
	type podOf struct{ job, rank, seq int }
	holder := slices.Repeat([]int{-1}, nodes)
	var waiting []podOf
	bound := make([]int, len(jobs))
	seq := 0
	leave := func(now int) {
		for i := range jobs {
			if jobs[i].start >= 0 && jobs[i].end == now {
				for n := range holder {
					if holder[n] == i {
						holder[n] = -1
					}
				}
			}
		}
	}
	for now := range 400 {
		leave(now)
		var arrived []podOf
		var turns []int
		for i := range jobs {
			if jobs[i].submit == now {
				turns = append(turns, i)
			}
		}
		slices.SortStableFunc(turns, func(a, b int) int { return jobs[b].priority - jobs[a].priority })
		for _, i := range turns {
			for rank := range jobs[i].pods {
				arrived = append(arrived, podOf{i, rank, 0})
			}
		}
		if creation == sim.Interleaved {
			slices.SortStableFunc(arrived, func(a, b podOf) int { return a.rank - b.rank })
		}
		for _, p := range arrived {
			seq++
			p.seq = seq
			waiting = append(waiting, p)
		}
		slices.SortStableFunc(waiting, func(a, b podOf) int {
			if d := jobs[b.job].priority - jobs[a.job].priority; d != 0 {
				return d
			}
			return a.seq - b.seq
		})
		for len(waiting) > 0 && slices.Contains(holder, -1) {
			p := waiting[0]
			waiting = waiting[1:]
			n := slices.Index(holder, -1)
			holder[n] = p.job
			binds = append(binds, [4]int{now, p.job, p.rank, n})
			if bound[p.job]++; bound[p.job] == jobs[p.job].pods {
				jobs[p.job].start, jobs[p.job].end = now, now+jobs[p.job].work
				leave(now)
			}
		}
	}
	return binds, slices.ContainsFunc(holder, func(j int) bool { return j >= 0 })
}

func TestPodsAgainstReference(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nodes := rapid.IntRange(1, 6).Draw(t, "nodes")
		creation := rapid.SampledFrom([]sim.Creation{sim.Burst, sim.Interleaved}).Draw(t, "creation")
		queues := []quota.Queue{{Name: "default"}}
		want := drawReferenceJobs(t, 1)
		s := &randomCase{policy: "per-pod", params: map[string]string{"preemption": "off"}, cfg: sim.Config{Cluster: hosts(slices.Repeat([]int64{1}, nodes)...), Queues: queues, Jobs: toJobs(want, queues), Creation: creation}}
		binds, stuck := referencePods(want, nodes, creation)
		trace, r := s.simulate(t)
		var got [][4]int
		for _, x := range trace {
			if x.Kind == sim.Bind {
				got = append(got, [4]int{int(x.Time / sec), int(x.Job), int(x.Rank), int(x.Place)})
			}
		}
		if d := cmp.Diff(binds, got); d != "" {
			t.Fatalf("binds {second, job, rank, node} (-reference +engine):\n%s", d)
		}
		compareReference(t, "per-pod", want, r)
		deadlocked := slices.ContainsFunc(r.Findings, func(f sim.Finding) bool { return f.Kind == sim.Deadlock })
		if deadlocked != stuck {
			t.Errorf("deadlock %v, reference stuck %v", deadlocked, stuck)
		}
	})
}

// M/M/c: Poisson arrivals, exponential service, c servers. The mean wait is Erlang's.
func TestMeanWaitIsErlangC(t *testing.T) {
	if testing.Short() {
		t.Skip("it needs a large sample: `make long` runs it")
	}
	const c, n, seed = 4, 30_000, 5
	const load, service = 0.7, 100.0 // of each server; mean service time in s
	gap := service / (load * c)
	jobs := make([]workloads.Job, n)
	at := int64(0)
	for i := range jobs {
		at += rng.QuantiseMillis(gap * rng.Exp(rng.Hash(seed, rng.Arrival, uint64(i), 0)))
		jobs[i] = gang(fmt.Sprint("j", i), 1, 1, 0)
		jobs[i].Submit = at
		jobs[i].Duration = rng.QuantiseMillis(service * rng.Exp(rng.Hash(seed, rng.Duration, uint64(i), 0)))
	}
	cfg := sim.Config{Cluster: hosts(c), Jobs: jobs, Queues: []quota.Queue{{Name: "default", Strategy: quota.StrictFIFO,
		Nominal: quota.Amounts{c * 1000}, Covers: [4]bool{true}}}}
	want := erlangC(c, load*c) * service / (c * (1 - load))
	for _, name := range policies.Names() {
		d, _ := policies.Lookup(name)
		e, err := sim.New(&cfg, d.New(nil), nil)
		if err != nil {
			t.Fatal(err)
		}
		r := e.Run()
		mean := 0.0
		for _, j := range r.Jobs {
			mean += float64(j.FirstStart-j.Submit) / 1e9 / n
		}
		if math.Abs(mean/want-1) > 0.04 {
			t.Errorf("%s: mean wait %.1f s, Erlang C says %.1f s", name, mean, want)
		}
	}
}

// erlangC is the probability of waiting with offered load a on c servers.
func erlangC(c int, a float64) float64 {
	term, sum := 1.0, 0.0
	for k := range c {
		sum += term
		term *= a / float64(k+1)
	}
	last := term / (1 - a/float64(c))
	return last / (sum + last)
}
