package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func inAccount(name string, j Job) Job {
	j.Account = name
	return j
}

func TestAnAccountCanHaveTheLimitOfSeveralUsers(t *testing.T) {
	a := Of(logOf(inAccount("team", jobOf("a", 2, 0, 2, 3)), inAccount("team", jobOf("b", 2, 0, 0, 2))))
	if got := a.Shares(); got != "100% of the real waiting was at a limit of 2 GPUs or 1 running job (account team)." {
		t.Error(got)
	}
}

// User a fills the account alone for two hours, and so has the same peak.
func TestTheGroupThatExplainsMoreWaitingHasTheLimit(t *testing.T) {
	a := Of(logOf(
		inAccount("team", jobOf("a", 2, 0, 0, 2)),
		inAccount("team", jobOf("a", 2, 0, 2, 3)),
		inAccount("team", jobOf("b", 2, 2, 3, 4))))
	if limits := a.EvidentLimits; len(limits) != 1 || limits[0].Account != "team" || a.Detail.Limit.Kind != metrics.OfAccount {
		t.Errorf("%+v", limits)
	}
}

// The third job would fit under the peak of 5 GPUs, but arrives behind one that does not.
func TestAJobBehindOneAtAQuotaWaitsAtItToo(t *testing.T) {
	jobs := []Job{jobOf("a", 3, 0, 0, 4), jobOf("b", 4, 1, 4, 6), jobOf("c", 1, 2, 4.5, 6)}
	for i := range jobs {
		jobs[i].Queue = "q"
	}
	if got := Of(logOf(jobs...)).waits[2]; got != (Causes{Limits: 2 * hour, Held: hour / 2}) {
		t.Errorf("%+v", got)
	}
}

// One cycle admits both waiting jobs, and the pod of the later one is ready first.
func TestAJobIsBehindAnotherThatStartsSecondsAfterIt(t *testing.T) {
	jobs := []Job{jobOf("a", 3, 0, 0, 4), jobOf("b", 4, 1, 4.01, 6), jobOf("c", 1, 2, 4, 6)}
	for i := range jobs {
		jobs[i].Queue = "q"
	}
	if got := Of(logOf(jobs...)).waits[2]; got != (Causes{Limits: 2 * hour}) {
		t.Errorf("%+v", got)
	}
}

func TestALimitIsNotTheOnlyCauseOnAFullCluster(t *testing.T) {
	wait := Of(logOf(jobOf("a", 2, 0, 3, 4), jobOf("a", 2, 0, 0, 3), jobOf("b", 8, 0, 0, 1))).waits[0]
	if wait.Limits != 3*hour || wait.LimitsAlone() != 2*hour {
		t.Errorf("%+v", wait)
	}
}

// Only user a waits beside free GPUs. The third jobs of b and c wait while one job without a user fills the cluster.
func TestALimitAppliesToAllUsersWithThatPeak(t *testing.T) {
	for gpusOfC, want := range map[int64]int{2: 3, 1: 1, 3: 1} {
		jobs := []Job{jobOf("", 6, 10, 10, 30)}
		for i, user := range []string{"a", "b", "c"} {
			at, gpus := float64(10*i), []int64{2, 2, gpusOfC}[i]
			jobs = append(jobs, jobOf(user, gpus, at, at, at+2), jobOf(user, gpus, at, at, at+2), jobOf(user, 2, at, at+2, at+3))
		}

		a := Of(logOf(jobs...))
		if len(a.EvidentLimits) != want {
			t.Errorf("if c has jobs of %d GPUs: %+v", gpusOfC, a.EvidentLimits)
		}
		if a.Detail.RestP95Seconds != 2*hour {
			t.Errorf("without the limit, jobs on a full cluster wait %v s", a.Detail.RestP95Seconds)
		}
	}
}
