package site

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A logRow is one attempt of a job of the whole cluster. Its times are hours of the day.
type logRow struct {
	partition, state   string
	submit, start, end int
}

// attemptsLog has one job for each partition and day.
func attemptsLog(days int, rows ...logRow) string {
	log := "job_id,partition,state,submit_hours,start_hours,end_hours,gpus\n"
	for day := range days {
		for _, r := range rows {
			log += fmt.Sprintf("%s-%d,%[1]s,%[3]s,%d,%d,%d,32\n", r.partition, day, r.state, 24*day+r.submit, 24*day+r.start, 24*day+r.end)
		}
	}
	return log
}

var (
	victimRow    = logRow{"scavenge", "Preempted", 0, 0, 2}
	preemptorRow = logRow{"gpu", "Completed", 2, 2, 4}
	rerunRow     = logRow{"scavenge", "Completed", 0, 4, 10}

	preemptingLog = attemptsLog(12, victimRow, preemptorRow, rerunRow)
)

func TestALogShowsPreemption(t *testing.T) {
	for _, c := range []struct {
		name, log, policy   string
		isFound, isRejected bool
	}{
		{"an assumed scheduler", preemptingLog, "", true, false},
		{"Slurm", preemptingLog, "slurm", true, false},
		{"kube-scheduler, which evicts four pods for each job", preemptingLog, "per-pod", true, false},
		{"backfill", preemptingLog, "backfill", false, true},
		{"strays", attemptsLog(9, victimRow, preemptorRow, rerunRow), "slurm", false, false},
		{"failed nodes", strings.ReplaceAll(preemptingLog, "Preempted", "NODE_FAIL"), "slurm", false, false},
		{"cancelled victims", attemptsLog(12, victimRow, preemptorRow), "slurm", false, true},
		{"one partition", strings.ReplaceAll(preemptingLog, ",scavenge,", ",gpu,"), "slurm", false, true},
		{"other waits", attemptsLog(12, logRow{"scavenge", "Preempted", 0, 0, 5}, logRow{"gpu", "Completed", 1, 5, 6}, logRow{"scavenge", "Completed", 0, 6, 12}), "slurm", false, true},
		{"another count", attemptsLog(12, victimRow, preemptorRow, logRow{"scavenge", "Preempted", 0, 4, 5}, logRow{"scavenge", "Preempted", 0, 5, 6},
			logRow{"scavenge", "Completed", 0, 6, 12}), "slurm", false, true},
	} {
		s := settle(t.Context(), t, c.log, Options{Policy: c.policy})
		if s.Base.HasTiers() != c.isFound || (s.Shown.LacksPreemption != "") != c.isRejected {
			t.Errorf("%s: tiers = %v and rejection = %q, want %v and %v", c.name, s.Base.HasTiers(), s.Shown.LacksPreemption, c.isFound, c.isRejected)
		}
	}
}

func TestARejectionAsksOnlyForQuotasThatAreNotStated(t *testing.T) {
	log := attemptsLog(12, logRow{"scavenge", "Preempted", 0, 0, 5}, logRow{"gpu", "Completed", 1, 5, 6}, logRow{"scavenge", "Completed", 0, 6, 12})
	for quotas, want := range map[string]bool{"": true, noQuotas: false} {
		s := settle(t.Context(), t, log, Options{Policy: "slurm", Quotas: quotas})
		if s.Shown.LacksPreemption == "" || strings.Contains(s.Shown.LacksPreemption, "--quotas") != want {
			t.Errorf("quotas %q: rejection = %q, want one that asks for --quotas = %v", quotas, s.Shown.LacksPreemption, want)
		}
	}
}

func TestInferredTiersGetTheirClassesAndAPreemptingScheduler(t *testing.T) {
	s := settle(t.Context(), t, preemptingLog, Options{})
	want := map[string]file.PriorityClass{"scavenge": {Value: -1}}
	if !s.Base.HasTiers() || !maps.Equal(s.Base.PriorityClasses, want) || s.Scheduler.Policy != scenario.PreemptingBatch {
		t.Errorf("classes = %v under %s, want %v under slurm", s.Base.PriorityClasses, s.Scheduler.Policy, want)
	}
}

func TestInferredTiersKeepTheirColumn(t *testing.T) {
	// The victims' partition has the name of the preemptors' QOS.
	log := strings.NewReplacer("job_id,partition,", "job_id,partition,qos,", ",scavenge,", ",normal,long,", ",gpu,", ",gpu,normal,").Replace(preemptingLog)
	log += "spared,gpu,long,Completed,999,999,1000,1\n"

	s := settle(t.Context(), t, log, Options{})
	want := map[string]file.PriorityClass{"normal": {Value: -1, Column: "partition"}}
	if !s.Base.HasTiers() || !maps.Equal(s.Base.PriorityClasses, want) {
		t.Errorf("classes = %v with the rejection %q, want %v", s.Base.PriorityClasses, s.Shown.LacksPreemption, want)
	}
}

func TestWhatIfsAfterARejection(t *testing.T) {
	log := attemptsLog(12, victimRow, preemptorRow)
	if _, err := settle(t.Context(), t, log, Options{}, "preemption=false").Scenario(); err == nil {
		t.Error("preemption=off is accepted, although today's replay has none")
	}

	s, err := settle(t.Context(), t, log, Options{}, "checkpoint=1h").Scenario()
	if err != nil || !s.Warnings.Has(notice.UntestedCheckpoints) {
		t.Errorf("checkpoints lack their note; error = %v", err)
	}
}

func TestStatedSettingsThatLackTheLogsPreemption(t *testing.T) {
	tiers := []string{"workload.trace.priorities=tiers", "priorityClasses={scavenge: -1}"}
	for _, c := range []struct {
		name, log, policy string
		sets              []string
		want              bool
	}{
		{"nothing is inferred", preemptingLog, "slurm", nil, true},
		{"priorities that only order", preemptingLog, "slurm", []string{"workload.trace.priorities=order", tiers[1]}, true},
		{"a scheduler that cannot preempt", preemptingLog, "backfill", tiers, true},
		{"stated tiers", preemptingLog, "slurm", tiers, false},
		{"strays", attemptsLog(9, victimRow, preemptorRow, rerunRow), "slurm", nil, false},
	} {
		s := settleAsAsked(t.Context(), t, c.log, Options{Policy: c.policy}, c.sets...)
		if (s.Shown.LacksPreemption != "") != c.want {
			t.Errorf("%s: lack of preemption = %q, want one = %v", c.name, s.Shown.LacksPreemption, c.want)
		}
	}
}

func TestAPurchaseDoubtsTheAssumedSlurmBesideQuotas(t *testing.T) {
	for quotas, want := range map[string]bool{"none": false, "gpu=32,scavenge=32": true} {
		o := Options{Quotas: quotas, Purpose: Purpose{Use: ForPlan}}
		s := settle(t.Context(), t, preemptingLog, o, "workload.trace.priorities=tiers", "priorityClasses={scavenge: -1}")
		if got := s.Purchase.Base.Facts.Has(notice.FactAssumedPreemptor); got != want {
			t.Errorf("quotas %s: doubt = %v, want %v", quotas, got, want)
		}
	}
}
