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
		"shorten outages and drains, which took 21h (the longest of 10 began on day 5)": outages,

		"review the limit of 2 GPUs or 1 running job at which 2 users waited": days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 2, at, at, at+2), jobOf("a", 2, at, at+2, at+3), jobOf("b", 2, at, at, at+2), jobOf("b", 2, at, at+2, at+3)}
		}),
		"review the limit of 1 running job at which user a waited": days(func(day int, at float64) []Job {
			return []Job{jobOf("a", 1, at, at, at+2), jobOf("a", 1, at, at+2, at+3), jobOf("a", 3, at+5, at+5, at+6), jobOf("b", 10, at+8, at+8, at+9)}
		}),

		"look for drained or reserved nodes on days 5 to 9, when jobs waited and at most 6 GPUs ran": days(func(day int, at float64) []Job {
			if day >= 4 && day < 9 {
				return []Job{jobOf("", 6, at+6, at+6, at+8), jobOf("", 2, at+6, at+8, at+9)}
			}
			return []Job{jobOf("", 10, at, at, at+2)}
		}),

		// The later jobs of user a show that it has no limit.
		"see if dependencies or a limit make the jobs of user a run in turn": days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 1, at, at, at+2), jobOf("a", 1, at, at+2, at+3), jobOf("a", 5, at+4, at+4, at+5), jobOf("a", 5, at+4, at+4, at+5), jobOf("b", 1, at, at, at+1)}
		}),
		"look up why jobs waited while GPUs were free, first those of user a": days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 1, at, at+2, at+3), jobOf("b", 10, at+4, at+4, at+5)}
		}),

		// Jobs from before the log may have filled the cluster on its first day.
		"look up why jobs waited while GPUs were free, as job later did for 3.0h": days(func(day int, at float64) []Job {
			first := map[int]Job{0: named("first", jobOf("", 1, at, at+9, at+10)), 7: named("later", jobOf("", 1, at, at+3, at+4))}
			jobs := []Job{jobOf("", 1, at, at+2, at+3), jobOf("", 10, at+12, at+12, at+13)}
			if j, ok := first[day]; ok {
				jobs = append(jobs, j)
			}
			return jobs
		}),
	} {
		if got := Of(log).Recorded().OtherRemedy(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAUserWithMostJobsIsNoClue(t *testing.T) {
	log := days(func(_ int, at float64) []Job {
		return []Job{jobOf("a", 1, at, at+2, at+3), jobOf("a", 1, at, at+2, at+3), jobOf("a", 1, at, at+2, at+3), jobOf("b", 10, at+4, at+4, at+5)}
	})
	if held := Of(log).Detail.Held; held.User != "" {
		t.Errorf("%+v", held)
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
		if got := a.Detail.Held.Ceiling; !reflect.DeepEqual(got, c.want) || a.HadDrainedNodes() != (got != nil && got.IsTemporary) {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

func TestUnclearWaitingCountsWithACeiling(t *testing.T) {
	s := Summary{Waiting: &Causes{Nodes: 0.25, Held: 0.375, Unclear: 0.375}, Detail: &metrics.CauseDetail{Held: &metrics.HeldJobs{}}}
	if got := s.Recorded(); got.CauseShare != 0.375 || got.Remedy() != "" {
		t.Errorf("without a ceiling: %+v", got)
	}
	s.Detail.Held.Ceiling = &metrics.Ceiling{GPUs: 6, IsTemporary: true}
	if got := s.Recorded(); got.CauseShare != 0.75 || got.Remedy() == "" {
		t.Errorf("with a ceiling: %+v", got)
	}
}

// Each day, a job waits while nine of the ten GPUs run.
func TestGPUsThatNeverRanAreACeilingIfTheWaitingJobsFitThem(t *testing.T) {
	for gpus, want := range map[int64]bool{1: true, 2: false} {
		a := Of(days(func(_ int, at float64) []Job {
			return []Job{jobOf("", 9, at, at, at+2), jobOf("", gpus, at, at+2, at+3)}
		}))
		if a.HadCeiling() != want || a.Recorded().IsMostlyForNodes() == want {
			t.Errorf("with a job of %d GPUs: %+v", gpus, a.Recorded())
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
		if w := Of(log).Recorded(); (w.QuotaShare == 1) != isStated || (w.Remedy() == "") != isStated || w.IsUnclear() == isStated {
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
	if got := a.Shares(); got != "37% of the real waiting was for nodes, 35% for outages, 28% for the backlog after outages." {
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
	if got := Of(log).Recorded().OtherRemedy(); got != "avoid outages like that of day 1, which took 4.0h with its drain" {
		t.Error(got)
	}
}

func TestAnOutageHasTheDateOfItsLog(t *testing.T) {
	log := logOf(jobOf("", 1, 25, 30, 31))
	log.Outages, log.Origin = []Outage{{26 * hour, 30 * hour}}, time.Date(2026, 3, 1, 23, 0, 0, 0, time.UTC)
	if got := Of(log).Recorded().OtherRemedy(); got != "avoid outages like that of 2026-03-03, which took 4.0h with its drain" {
		t.Error(got)
	}
}

func TestAnOutageOfTheFirstDayCountsIfItLastsForDays(t *testing.T) {
	const day = 24 * hour
	for end, want := range map[float64]int{1.5 * day: 10, 7 * day: 1} {
		s := &sweep{last: 14 * day, outages: []Outage{{15 * hour, end}, {9 * day, 9.5 * day}}}
		if got := new(Audit).describeOutages(s).LongestDay; got != want {
			t.Errorf("with an end after %v s, the longest began on day %d", end, got)
		}
	}
}

func TestTheWaitsOfOtherUsersStayWithoutTheNamedOne(t *testing.T) {
	log := days(func(_ int, at float64) []Job {
		return []Job{jobOf("a", 1, at, at+6, at+7), jobOf("b", 1, at, at+2, at+3), jobOf("c", 10, at+12, at+12, at+13)}
	})
	if d := Of(log).Detail; d.Held.User != "a" || d.P95Seconds != 6*hour || d.RestP95Seconds != 2*hour {
		t.Errorf("%+v, %+v", d, d.Held)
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
	if got := a.Recorded().OtherRemedy(); !strings.HasSuffix(got, "limited to a=3, b=2") || a.Detail.RestP95Seconds != 0 {
		t.Errorf("%s, which leaves %v s", got, a.Detail.RestP95Seconds)
	}
}

// The last job starts at 0h, and the running ones end at 3h and 10h.
func TestAnOutageBeginsWithItsDrain(t *testing.T) {
	for submit, want := range map[float64]string{1: "took 9.0h", 6: "took 6.0h"} {
		log := logOf(jobOf("", 5, 0, 0, 3), jobOf("", 5, 0, 0, 10), jobOf("", 1, submit, 12, 20), jobOf("", 1, 30, 30, 31))
		log.Jobs[2].Requested = 24 * hour
		log.Outages = []Outage{{10 * hour, 12 * hour}}
		if got := Of(log).Recorded().OtherRemedy(); !strings.Contains(got, want) {
			t.Errorf("with a job submitted at %vh: %s", submit, got)
		}

		log.Jobs[2].Requested, log.Jobs[2].End = 0, 13*hour // the job then had room in most of the drain
		log.Outages[0].From = 7 * hour
		a, s := divide(log)
		if rest := a.p95Without(&metrics.CauseDetail{Outages: &metrics.RecordedOutages{}}, s); rest != max(0, 3-submit)*hour {
			t.Errorf("with a job submitted at %vh, a wait of %v s stays", submit, rest)
		}
	}
}

// Each day, small jobs run on five nodes of two GPUs, and one more job waits for them.
func TestHeldJobsShowHowSmallOnesUsedTheNodes(t *testing.T) {
	for _, c := range []struct {
		running int
		gpus    int64
		want    string
	}{{5, 2, "check that small jobs are packed"}, {5, 1, "let small jobs share nodes"}, {6, 1, "look up why"}, {3, 2, "look up why"}} {
		log := days(func(_ int, at float64) []Job {
			jobs := slices.Repeat([]Job{jobOf("", 1, at, at, at+2)}, c.running)
			return append(jobs, jobOf("", c.gpus, at, at+2, at+3), jobOf("", 10, at+12, at+12, at+13))
		})
		log.PerNode = 2000
		if got := Of(log).Recorded().OtherRemedy(); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestACeilingFromTheFirstDayIsAClusterThatGrew(t *testing.T) {
	for firstDay, want := range []string{"go by the days after day 6, as only 6 GPUs seem to have been in service until then", "look for drained"} {
		a := Of(days(func(day int, at float64) []Job {
			if day >= firstDay && day < 6 {
				return []Job{jobOf("", 6, at+6, at+6, at+8), jobOf("", 2, at+6, at+8, at+9)}
			}
			return []Job{jobOf("", 10, at, at, at+2)}
		}))
		if got := a.Recorded().OtherRemedy(); !strings.HasPrefix(got, want) {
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
	for id, want := range map[string]string{"90_2": "see if a limit or the job arrays themselves hold user a to 1 running job", "91": "review the limit of "} {
		log := days(func(_ int, at float64) []Job {
			return []Job{jobOf("a", 1, at, at, at+2), named(id, jobOf("a", 1, at, at+2, at+3)), jobOf("b", 10, at+8, at+8, at+9)}
		})
		if got := Of(log).Recorded().OtherRemedy(); !strings.HasPrefix(got, want) {
			t.Error(got)
		}
	}
}
