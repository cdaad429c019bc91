package all_test

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

func TestPreemptedPodsCountTowardsTheBackoffLimit(t *testing.T) {
	whole := params{"disruptionMode": "PodGroup"}
	ignoring := params{"disruptionMode": "PodGroup", "podFailurePolicy": "ignore-disruptions"}
	for name, c := range map[string]struct {
		policy string
		given  params
		pods   int32
		limit  *int32
		fails  bool
	}{
		"a whole gang of seven":      {"native-gang", whole, 7, new(int32(6)), true},
		"a whole gang of six":        {"native-gang", whole, 6, new(int32(6)), false},
		"a gang without a limit":     {"native-gang", whole, 8, nil, false},
		"a gang that ignores it":     {"native-gang", ignoring, 8, new(int32(6)), false},
		"a single pod is no gang":    {"native-gang", ignoring, 1, new(int32(0)), true},
		"one pod of eight":           {"per-pod", nil, 8, new(int32(6)), false},
		"no retry":                   {"per-pod", nil, 1, new(int32(0)), true},
		"no retry, by Coscheduling":  {"coscheduling", nil, 1, new(int32(0)), true},
		"no retry, by Volcano":       {"volcano", params{"actions": "allocate, preempt"}, 1, new(int32(0)), true},
		"Kueue suspends its victims": {"gang", nil, 8, new(int32(0)), false},
	} {
		for _, timing := range []sim.Timing{sim.Instant, {Termination: 30 * second}} {
			cfg := cluster(t, int(c.pods), 1, job(0, 1000, c.pods), withPriority(job(10, 10, 1), 1))
			cfg.Jobs[0].BackoffLimit, cfg.Timing = c.limit, timing
			if q := &cfg.Queues[0]; c.policy == "gang" {
				q.Covers[0], q.Nominal, q.Preemption.Within = true, quota.Amounts{1000 * int64(c.pods)}, quota.LowerPriority
			}

			o := run(t, cfg, c.policy, c.given).wantPreemptions(t, 1, 0)
			want := sim.Finished
			if c.fails {
				want = sim.Failed
			}
			if got := o.Jobs[0]; got.State != want || got.EndedByPreemption != c.fails || o.Preemptions.Count != 1 || o.Jobs[1].State != sim.Finished {
				t.Errorf("%s: the victim is %v after %d preemptions, ended by them: %v; want %v after one", name, got.State, o.Preemptions.Count, got.EndedByPreemption, want)
			}
		}
	}
}

func TestThePodsOfSeveralPreemptionsAddUp(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 1000, 4), withPriority(job(10, 10, 1), 1), withPriority(job(100, 10, 1), 1))
	cfg.Jobs[0].BackoffLimit = new(int32(6))
	if got := run(t, cfg, "native-gang", params{"disruptionMode": "PodGroup"}).wantPreemptions(t, 2, 0, 0).Jobs[0].State; got != sim.Failed {
		t.Errorf("state after the loss of eight pods = %v, want %v", got, sim.Failed)
	}
}
