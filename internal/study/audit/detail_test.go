package audit

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// days repeats some jobs on each of twelve days, on ten GPUs.
func days(jobsOf func(day int, start float64) []Job) Log {
	log := Log{GPUs: 10_000}
	for day := range 12 {
		log.Jobs = append(log.Jobs, jobsOf(day, 24*float64(day))...)
	}
	return log
}

func named(id string, j Job) Job {
	j.ID = id
	return j
}

func TestTheRemedyNamesWhereTheLogShowsItsCause(t *testing.T) {
	outages := days(func(_ int, at float64) []Job { return []Job{jobOf("", 1, at, at+2, at+3)} })
	for day := range 12 {
		outages.Outages = append(outages.Outages, Outage{24 * hour * float64(day), 24*hour*float64(day) + 2*hour})
	}
	outages.Outages[4].To += hour

	for want, log := range map[string]Log{
		"for 11 outages (23h in all, the longest from day 5): shorten outages and their drains": outages,

		"at a limit of 2 GPUs or 1 running job (2 users): review the limit of 2 GPUs or 1 running job for each user": days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 2, at, at, at+2), jobOf("a", 2, at, at+2, at+3), jobOf("b", 2, at, at, at+2), jobOf("b", 2, at, at+2, at+3)}
		}),
		"at a limit of 1 running job (user a): review the limit of user a": days(func(day int, at float64) []Job {
			return []Job{jobOf("a", 1, at, at, at+2), jobOf("a", 1, at, at+2, at+3), jobOf("a", 3, at+5, at+5, at+6), jobOf("b", 10, at+8, at+8, at+9)}
		}),

		"while at most 6 GPUs ran (on days 5 to 9): look for drained or reserved nodes, or for jobs that the log lacks": days(func(day int, at float64) []Job {
			if day >= 4 && day < 9 {
				return []Job{jobOf("", 6, at+6, at+6, at+8), jobOf("", 2, at+6, at+8, at+9)}
			}
			return []Job{jobOf("", 10, at, at, at+2)}
		}),

		"unexplained: look up job held, which had room for 2.0h": days(func(_ int, at float64) []Job {
			return []Job{named("held", jobOf("a", 1, at, at+2, at+3)), jobOf("b", 10, at+4, at+4, at+5)}
		}),
	} {
		if got := sentenceOf(Of(log)); got != "100% of the waiting was "+want+"." {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestASmallCauseHasNoDetail(t *testing.T) {
	if d := Of(logOf(jobOf("", 2, 0, 2.1, 4), jobOf("", 8, 0, 0, 2))).Detail; d != nil {
		t.Errorf("a twentieth of the waiting has the detail %+v", d)
	}
}

// From day 5 to day 9, a job waits while six GPUs run. A long job keeps the use higher when that begins.
func TestADrainIsTheLevelAtWhichJobsWaited(t *testing.T) {
	for _, c := range []struct {
		usualGPUs, usedWhileWaiting int64
		want                        *metrics.Ceiling
	}{
		{10, 6, &metrics.Ceiling{GPUs: 6, FirstDay: 5, LastDay: 9, IsTemporary: true}},
		{6, 6, &metrics.Ceiling{GPUs: 6, FirstDay: 5, LastDay: 9}},
		{10, 1, nil}, // the job had room below six too
	} {
		a := Of(days(func(day int, at float64) []Job {
			switch {
			case day == 3:
				return []Job{jobOf("", min(8, c.usualGPUs), at, at, at+20)}
			case day >= 4 && day < 9:
				return []Job{jobOf("", c.usedWhileWaiting, at+6, at+6, at+8), jobOf("", 2, at+6, at+8, at+9), jobOf("", 6, at+12, at+12, at+13)}
			}
			return []Job{jobOf("", c.usualGPUs, at, at, at+2)}
		}))
		if got := a.Detail.Held.Ceiling; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

// Queue a waits at a peak of two GPUs.
func TestWaitingAtAStatedQuotaIsNoOtherCause(t *testing.T) {
	for quota, isStated := range map[int64]bool{0: false, 2000: true, 2200: true, 4000: false} {
		log := logOf(jobOf("", 2, 0, 2, 3), jobOf("", 2, 0, 0, 2))
		for i := range 2 {
			log.Jobs[i].Queue, log.Jobs[i].Quota = "a", quota
		}
		if w := Of(log).Recorded(); (w.QuotaShare == 1) != isStated || (w.LeadingOrRest() == nil) != isStated {
			t.Errorf("with a quota of %d: %+v", quota, w)
		}
	}
}

// Eight jobs of the whole cluster arrive in an outage of two hours, and then run one after the other. Most of that queue is no backlog of the outage.
func TestTheBacklogCountsWithItsOutage(t *testing.T) {
	var jobs []Job
	for i := range 8 {
		jobs = append(jobs, jobOf("", 10, 0, float64(2+i), float64(3+i)))
	}
	log := logOf(append(jobs, jobOf("", 10, 20, 20, 22), jobOf("", 10, 20, 22, 23))...)
	log.Outages = []Outage{{0, 2 * hour}}

	a := Of(log)
	if got := a.Shares(); got != "63% of the real waiting was for an outage (2.0h from day 1), 37% for lack of nodes." {
		t.Error(got)
	}
	if w := a.Recorded(); w.OtherCause != metrics.WaitedForOutages || w.IsMostlyForNodes() || w.NodesShare == 0 || a.Waiting.Nodes < 0.6 {
		t.Errorf("%+v of %+v", w, a.Waiting)
	}

	var stored Summary
	data, err := json.Marshal(a.Summary)
	if err == nil {
		err = json.Unmarshal(data, &stored)
	}
	if err != nil || stored.Shares() != a.Shares() || !reflect.DeepEqual(stored.Recorded(), a.Recorded()) {
		t.Errorf("read back: %s, %v", stored.Shares(), err)
	}
}

func TestALimitWithOneMainUserHasTheWaitOfTheOthers(t *testing.T) {
	for hoursOfB, want := range map[float64]*float64{1: new(1.0 * hour), 4: nil} {
		limit := Of(days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 2, at, at, at+4), jobOf("a", 2, at, at+4, at+5), jobOf("b", 2, at, at, at+hoursOfB), jobOf("b", 2, at, at+hoursOfB, at+5)}
		})).Detail.Limit
		if !reflect.DeepEqual(limit.OthersP95Seconds, want) {
			t.Errorf("if b waits for %v hours: %+v", hoursOfB, limit)
		}
	}
}

// The job of user b passes one of user a, which waits at its limit.
func TestALimitIsNoPriority(t *testing.T) {
	if Of(logOf(jobOf("a", 2, 0, 0, 2), jobOf("a", 2, 0, 2, 3), jobOf("b", 2, 1, 1, 2))).ShowsPriorities() {
		t.Error("it shows priorities")
	}
}

func TestAShortBreakDoesNotDivideAnOutage(t *testing.T) {
	log := logOf(jobOf("", 1, 0, 5, 6))
	log.Outages = []Outage{{0, 2 * hour}, {3 * hour, 5 * hour}}
	if got := sentenceOf(Of(log)); !strings.Contains(got, "for an outage (4.0h from day 1)") {
		t.Error(got)
	}
}

func TestAnOutageHasTheDateOfItsLog(t *testing.T) {
	log := logOf(jobOf("", 1, 25, 30, 31))
	log.Outages, log.Origin = []Outage{{26 * hour, 30 * hour}}, time.Date(2026, 3, 1, 23, 0, 0, 0, time.UTC)
	if got := sentenceOf(Of(log)); !strings.Contains(got, "(4.0h from 2026-03-03)") {
		t.Error(got)
	}
}

func TestEveryQueueThatWaitedAtItsLimitIsNamed(t *testing.T) {
	log := days(func(_ int, at float64) []Job {
		inQueue := func(queue string, j Job) Job {
			j.Queue = queue
			return j
		}
		small := jobOf("", 1, at+8, at+8, at+9) // two at once show that the limit is none of jobs
		return []Job{inQueue("a", jobOf("", 3, at, at, at+3)), inQueue("a", jobOf("", 2, at, at+3, at+4)),
			inQueue("b", jobOf("", 2, at, at, at+2)), inQueue("b", jobOf("", 1, at, at+2, at+3)), jobOf("", 10, at+12, at+12, at+13),
			inQueue("a", small), inQueue("a", small), inQueue("b", small), inQueue("b", small)}
	})
	a := Of(log)
	if got := sentenceOf(a); !strings.Contains(got, "queues (a=3, b=2)") || a.Detail.RestP95Seconds != 0 {
		t.Errorf("%s, which leaves %v s", got, a.Detail.RestP95Seconds)
	}
}

// The last job starts at 0h, and the running ones end at 3h and 10h.
func TestAnOutageBeginsWithItsDrain(t *testing.T) {
	for submit, want := range map[float64]string{1: "(9.0h", 6: "(6.0h"} {
		log := logOf(jobOf("", 5, 0, 0, 3), jobOf("", 5, 0, 0, 10), jobOf("", 1, submit, 12, 20), jobOf("", 1, 30, 30, 31))
		log.Jobs[2].Requested = 24 * hour
		log.Outages = []Outage{{10 * hour, 12 * hour}}
		if got := sentenceOf(Of(log)); !strings.Contains(got, want) {
			t.Errorf("with a job submitted at %vh: %s", submit, got)
		}
	}
}

// Each day, small jobs run on five nodes of two GPUs, and one more job waits for them.
func TestHeldJobsShowHowSmallOnesUsedTheNodes(t *testing.T) {
	for _, c := range []struct {
		running int
		gpus    int64
		want    string
	}{{5, 2, "check that small jobs are packed"}, {5, 1, "let small jobs share nodes"}, {6, 1, "unexplained"}, {3, 2, "unexplained"}} {
		log := days(func(_ int, at float64) []Job {
			jobs := slices.Repeat([]Job{jobOf("", 1, at, at, at+2)}, c.running)
			return append(jobs, jobOf("", c.gpus, at, at+2, at+3), jobOf("", 10, at+12, at+12, at+13))
		})
		log.PerNode = 2000
		if got := sentenceOf(Of(log)); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestACeilingFromTheFirstDayIsAClusterThatGrew(t *testing.T) {
	for firstDay, want := range []string{"(until day 6): rely only on the later days if the cluster grew, or else export the earlier jobs", "look for drained"} {
		a := Of(days(func(day int, at float64) []Job {
			if day >= firstDay && day < 6 {
				return []Job{jobOf("", 6, at+6, at+6, at+8), jobOf("", 2, at+6, at+8, at+9)}
			}
			return []Job{jobOf("", 10, at, at, at+2)}
		}))
		if got := sentenceOf(a); !strings.Contains(got, want) {
			t.Error(got)
		}
	}
}

func TestAFewSmallJobsCanHaveHadNodesToThemselves(t *testing.T) {
	log := days(func(_ int, at float64) []Job {
		jobs := slices.Repeat([]Job{jobOf("", 1, at, at, at+2)}, 5)
		for hours := 4.0; hours < 14; hours++ {
			jobs = append(jobs, jobOf("", 10, at+hours, at+hours, at+hours+1))
		}
		return append(jobs, jobOf("", 1, at, at+2, at+3))
	})
	log.PerNode = 2000
	if held := Of(log).Detail.Held; !held.Exclusive {
		t.Errorf("%+v", held)
	}
}

func TestALimitThatOnlyHoldsTasksMayBeThatOfTheirArrays(t *testing.T) {
	for id, want := range map[string]string{"90_2": "see if the job arrays set their", "91": "review the limit"} {
		log := days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 1, at, at, at+2), named(id, jobOf("a", 1, at, at+2, at+3)), jobOf("b", 10, at+8, at+8, at+9)}
		})
		if got := sentenceOf(Of(log)); !strings.Contains(got, want) {
			t.Error(got)
		}
	}
}
