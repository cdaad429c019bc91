package all_test

import (
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// attemptCounter counts the cycles in which a Binder makes an attempt.
type attemptCounter struct {
	sim.Binder
	attempts int
}

func (c *attemptCounter) Cycle(tx *sim.Tx) bool {
	tried := c.Binder.Cycle(tx)
	if tried {
		c.attempts++
	}
	return tried
}

// A waiting job with one pod per host is not tried again for each pod that ends.
func TestABacklogWithAntiAffinityTakesLinearAttempts(t *testing.T) {
	const jobs = 300
	for _, c := range []struct {
		policy      string
		gpusPerHost int64 // and a pod has one
		pods        int32
		timing      sim.Timing
	}{
		{"per-pod", 2, 2, sim.Instant},
		{"per-pod", 1, 1, sim.Kubernetes}, // pods of larger jobs would interleave and deadlock
		{"coscheduling", 1, 2, sim.Kubernetes},
		{"native-gang", 1, 2, sim.Kubernetes},
	} {
		var list []workloads.Job
		for i := range int64(jobs) {
			j := job(0, 100+i, c.pods)
			j.AntiAffinity = []workloads.PodTerm{{Level: "host"}}
			list = append(list, j)
		}
		d, _ := policies.Lookup(c.policy)
		policy := d.New(nil)
		counter := &attemptCounter{Binder: policy.Binder}
		policy.Binder = counter
		cfg := cluster(t, 4, c.gpusPerHost, list...)
		cfg.Timing = c.timing
		e, err := sim.New(cfg, policy, nil)
		if err != nil {
			t.Fatal(err)
		}
		if last := e.Run().Jobs[jobs-1]; last.State != sim.Finished || counter.attempts > 8*jobs {
			t.Errorf("%s: %d attempts for %d jobs, of which the last is %v", c.policy, counter.attempts, jobs, last.State)
		}
	}
}

// No host holds two of these pods anyway.
func TestAntiAffinityOfWholeHostsChangesNothing(t *testing.T) {
	for _, d := range policies.All() {
		digest := func(terms []workloads.PodTerm) sim.Digest {
			var list []workloads.Job
			for i := range int64(20) {
				j := job(10*i, 100+i, int32(1+i%3))
				j.AntiAffinity = terms
				list = append(list, j)
			}
			cfg := cluster(t, 4, 1, list...)
			cfg.Timing = sim.Kubernetes
			return run(t, cfg, d.Name, nil).Digest
		}
		if digest([]workloads.PodTerm{{Level: "host"}}) != digest(nil) {
			t.Errorf("%s: the term changes the digest", d.Name)
		}
	}
}
