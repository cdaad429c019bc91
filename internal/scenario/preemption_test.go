package scenario

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
)

const (
	// The job urgent needs both nodes, which the other has for ten hours.
	classesLog    = "id,queue,priority_class,submit_hours,duration_hours,gpus\nbatch,a,low,0,10,16\nurgent,a,high,1,1,16\n"
	rankedClasses = "priorityClasses: {high: 2, low: -1}\n"
	kueueClasses  = "priorityClasses: {high: {value: 2, kind: WorkloadPriorityClass}, low: {value: 1, kind: WorkloadPriorityClass}}\n"
	onlyQueue     = "queues: [{name: a}]\n"
	teamQueues    = "queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 0}}]\n"
)

// resolveTiered resolves a log on two nodes, with further fields of the trace and of the scenario.
func resolveTiered(log, ofTrace, fields string) (*Scenario, error) {
	f, err := file.Parse("site.yaml", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {nodes: [{name: n, count: 2, gpus: 8}]}\n"+
		"policies: [per-pod, gang, gang-topology, volcano, yunikorn, slurm, backfill]\nworkload: {trace: {file: log.csv, "+ofTrace+"}}\n"+fields))
	if err != nil {
		return nil, err
	}
	return ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
}

func tiered(t *testing.T, log, ofTrace, fields string) *Scenario {
	t.Helper()
	s, err := resolveTiered(log, ofTrace, fields)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestWhichPoliciesPreempt(t *testing.T) {
	const all = "per-pod gang gang-topology volcano slurm"
	for _, c := range []struct{ name, priorities, fields, want string }{
		{"the fact", "tiers", rankedClasses + onlyQueue, all},
		{"turned on", "order", rankedClasses + onlyQueue + "preemption: true", all},
		{"turned off", "tiers", rankedClasses + onlyQueue + "preemption: false", ""},
		{"only pods", "preempt", rankedClasses + onlyQueue, "per-pod"},
		{"quotas", "tiers", rankedClasses + teamQueues, "gang gang-topology volcano"},
		{"Kueue's classes", "tiers", kueueClasses + onlyQueue, "gang gang-topology slurm"},
		{"another setting of a queue", "tiers", rankedClasses + "queues: [{name: a, preemption: {reclaimWithinCohort: Never}}]", all},
		{"a queue's own setting", "tiers", kueueClasses + "queues: [{name: a, preemption: {withinClusterQueue: Never}}]", ""},
	} {
		s := tiered(t, classesLog, "priorities: "+c.priorities, c.fields)
		for _, p := range s.Policies {
			want := slices.Contains(strings.Fields(c.want), p.Name)
			ignores := slices.Contains(s.NotesOn(p).IgnoredSettings(), notice.SitePreemption)
			if ignores != (s.PreemptsByPriority() && !want) {
				t.Errorf("%s: %s ignores preemption = %v", c.name, p.Name, ignores)
			}
			if ignores {
				continue
			}

			e, err := sim.New(s.Config, p.Declaration.New(p.Params), nil)
			if err != nil {
				t.Fatal(err)
			}
			got := e.Run().Preemptions
			lostHours := math.Round(got.Lost.Float64() / 3600e12)
			if want && (got.Count != 1 || lostHours != 16) || !want && got.Count != 0 {
				t.Errorf("%s: %s preempts %d jobs with %g GPU-hours; want one with 16 = %v", c.name, p.Name, got.Count, lostHours, want)
			}
		}
	}
}

func TestTiersAreRefusedWithTheRealNames(t *testing.T) {
	for fields, want := range map[string]string{
		"priorityClasses: {hihg: 2, low: -1}":              "high, low",
		"priorityClasses: {high: 2}":                       `unknown priority class "low"`,
		"priorityClasses: {high: {value: 2, column: qos}}": "in the column qos",
		"preemption: true":                                 ErrNoTiers.Error(),
	} {
		if _, err := resolveTiered(classesLog, "", onlyQueue+fields); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error = %v, want %q in it", fields, err, want)
		}
	}
}

func TestTheNumberOfAWorkloadClassDoesNotReachThePods(t *testing.T) {
	log := strings.NewReplacer("priority_class", "priority", "high", "2", "low", "1").Replace(classesLog)
	s := tiered(t, log, "", onlyQueue+kueueClasses)
	if j := s.Config.Job(1); j.Priority != 2 || j.PriorityOfPods() != 0 || s.Tiers()[0].Name() != "high" {
		t.Errorf("priority = %d, of pods = %d, tiers = %v; want 2, 0 and high first", j.Priority, j.PriorityOfPods(), s.Tiers())
	}
}

// interruptedLog has 20 jobs that are preempted after four hours. Some then complete in one hour, and the others in five.
func interruptedLog(resumed int) string {
	log := "id,state,submit_hours,start_hours,end_hours,gpus\n"
	for id := range 20 {
		end := 10
		if id < resumed {
			end = 6
		}
		log += fmt.Sprintf("%d,Preempted,0,0,4,1\n%[1]d,Completed,0,5,%d,1\n", id, end)
	}
	return log
}

func TestJobsThatResumeKeepTheirWork(t *testing.T) {
	for resumed, want := range map[int]time.Duration{4: time.Hour, 5: 5 * time.Hour} {
		j := tiered(t, interruptedLog(resumed), "", "").Config.Job(0)
		if time.Duration(j.Duration) != want || (j.CheckpointInterval > 0) != (want > time.Hour) {
			t.Errorf("%d resumed: work = %v with checkpoints every %v, want %v", resumed, time.Duration(j.Duration), time.Duration(j.CheckpointInterval), want)
		}
	}
}

func TestTheFieldsOfTiersAreInTheHash(t *testing.T) {
	seen := map[string]bool{}
	for i, s := range []*Scenario{
		tiered(t, classesLog, "", onlyQueue),
		tiered(t, classesLog, "", onlyQueue+rankedClasses),
		tiered(t, classesLog, "", onlyQueue+kueueClasses),
		tiered(t, classesLog, "", onlyQueue+rankedClasses+"preemption: false"),
		tiered(t, classesLog, "", onlyQueue+rankedClasses+"preemption: true"),
		tiered(t, classesLog, "priorities: tiers", onlyQueue+rankedClasses),
		tiered(t, interruptedLog(0), "", ""),
	} {
		if seen[s.Hash()] {
			t.Errorf("scenario %d has the hash of an earlier one", i)
		}
		seen[s.Hash()] = true
	}
}

func TestClassesWithoutAnOrderGetACaveat(t *testing.T) {
	for fields, want := range map[string]bool{"": true, "priorityClasses: {high: -1, low: -1}": true, "priorityClasses: {low: -1}": false, rankedClasses: false} {
		if got := tiered(t, classesLog, "", onlyQueue+fields).Warnings.Has("unranked-classes"); got != want {
			t.Errorf("%q: caveat = %v, want %v", fields, got, want)
		}
	}
}

func TestADerivedPolicyObeysAsItsBase(t *testing.T) {
	s := tiered(t, classesLog, "priorities: tiers", rankedClasses+teamQueues)
	for base, want := range map[string]bool{"gang": true, "per-pod": false} {
		if got := s.ObeysTiers(PolicyChoice{Name: "own", Declaration: &policies.Declaration{Name: "own", Base: base}}); got != want {
			t.Errorf("derived from %s: obeys = %v, want %v", base, got, want)
		}
	}
}

func TestAVictimFromBeforeThePeriodKeepsItsLastAttempt(t *testing.T) {
	// From its first start, the victim's 20 hours would be over when the period begins at hour 40.
	const log = "id,state,submit_hours,start_hours,end_hours,gpus\n" +
		"victim,Preempted,0,0,10,8\nvictim,Completed,0,35,55,8\nfirst,Completed,40,40,41,8\nlast,Completed,60,60,61,8\n"

	for name, ofTrace := range map[string]string{
		"an export": "priorities: order}, completeFrom: 40h, logged: {",
		"a window":  "window: {from: 40h}}, start: warm, logged: {",
	} {
		s := tiered(t, log, ofTrace, "")
		j := s.Config.Job(0)
		if j.ID != "victim" || !j.Carried || time.Duration(j.Duration) != 15*time.Hour {
			t.Errorf("%s: the first job is %s with %v, want the victim with 15h", name, j.ID, time.Duration(j.Duration))
		}

		use := hardware.Of(s.Config).Use
		if gpuHours := use.GPUs * float64(use.To-use.From) / 3600e12; math.Round(gpuHours) != 8*(15+1) {
			t.Errorf("%s: the use is %g GPU-hours, want 128", name, gpuHours)
		}
	}
}

func TestRequeuesDoNotShowWhatPreemptionCosts(t *testing.T) {
	requeued := strings.ReplaceAll(interruptedLog(0), "Preempted", "Requeued")
	for _, c := range []struct {
		name, log, fields string
		want              bool
	}{
		{"the what-if on requeues", requeued, "preemption: false", true},
		{"no what-if", requeued, "", false},
		{"marked victims", interruptedLog(0), "preemption: false", false},
	} {
		if got := tiered(t, c.log, "", c.fields).Warnings.Has(unmarkedRequeues); got != c.want {
			t.Errorf("%s: doubt = %v, want %v", c.name, got, c.want)
		}
	}
}
