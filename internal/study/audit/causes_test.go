package audit

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// sentenceOf returns that of the largest cause, or else of the rest.
func sentenceOf(a *Audit) string {
	if len(a.Causes) > 0 {
		return a.Causes[0].Sentence()
	}
	return a.Unexplained.Sentence()
}

func kindsOf(a *Audit) string {
	return fmt.Sprint(lists.Map(a.Causes, func(c metrics.Cause) metrics.CauseKind { return c.Kind }))
}

// A job waits two hours at a limit, another three in an outage, and a third some for nodes.
func TestEveryCauseWithAFifthIsNamed(t *testing.T) {
	for _, c := range []struct {
		forNodes float64
		want     string
		leads    bool
	}{{2, "[outage limit]", true}, {4, "[outage limit]", false}, {6, "[outage]", false}, {11, "[]", false}} {
		log := logOf(jobOf("a", 2, 0, 0, 2), jobOf("a", 2, 0, 2, 3), jobOf("", 1, 10, 13, 14),
			jobOf("", 10, 20, 20, 20+c.forNodes), jobOf("", 1, 20, 20+c.forNodes, 40))
		log.Outages = []Outage{{10 * hour, 13 * hour}}
		if a := Of(log); kindsOf(a) != c.want || (a.Recorded().Leading() != nil) != c.leads {
			t.Errorf("%+v: %s", c, a.Shares())
		}
	}
}

// User a runs one job of two GPUs at a time, and some others run two jobs at once.
func TestABoundThatThreeOtherUsersExceedIsNoLimit(t *testing.T) {
	for _, c := range []struct {
		others int
		gpus   int64
		want   string
	}{{2, 2, "a limit of 2 GPUs or 1 running job (user a)"}, {3, 1, "a limit of 2 GPUs (user a)"}, {3, 2, "unexplained"}} {
		jobs := []Job{jobOf("a", 2, 0, 0, 2), jobOf("a", 2, 0, 2, 3)}
		for i := range c.others {
			at := float64(10 + i)
			other := jobOf(fmt.Sprint(i), c.gpus, at, at, at+1)
			jobs = append(jobs, other, other)
		}
		if got := sentenceOf(Of(logOf(jobs...))); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

// A log that lacks some jobs looks the same, so this is no evidence of dependencies.
func TestJobsThatStartAsTheirUsersEndStayUnexplained(t *testing.T) {
	a := Of(inTurns(func(r, w *Job) { r.User = w.User }))
	if kindsOf(a) != "[]" || a.Unexplained.Share != 1 {
		t.Errorf("causes = %s with an unexplained share of %v, want none and 1", kindsOf(a), a.Unexplained.Share)
	}
}

// Each day, a job of another user waits beside a full cluster, and then with room until the evening.
func TestADailyRuleAlsoHoldsItsJobsOnAFullOrIdleCluster(t *testing.T) {
	log := days(func(day int, at float64) []Job {
		return []Job{jobOf("", 10, at, at, at+8), jobOf(fmt.Sprint(day), 1, at, at+18, at+19)}
	})
	for day := range 12 {
		at := float64(day) * secondsOfDay
		log.Outages = append(log.Outages, Outage{at + 10*hour, at + 18*hour})
	}
	if a := Of(log); kindsOf(a) != "[daily-rule]" || a.Unexplained != nil {
		t.Error(a.Shares())
	}
}

func TestTheDrainForAWideJobIsNoOutage(t *testing.T) {
	for widest, want := range map[int64][]Outage{99: {{hour, 9 * hour}}, 100: nil} {
		jobs := []Job{jobOf("", 1, 0, 0, 9), jobOf("", widest, 1, 9, 10), jobOf("", 1, 1, 10, 11), jobOf("", 1, 1, 10, 11)}
		if got := OutagesOf(jobs, 100_000); !slices.Equal(got, want) {
			t.Errorf("with a job of %d GPUs: %v", widest, got)
		}
	}
}

func TestTheEndsOfACutLogShowNoOutage(t *testing.T) {
	const day = secondsOfDay
	s := &sweep{seenFrom: day, last: 14 * day}
	for o, want := range map[Outage]bool{{0, 1.5 * day}: false, {0, 7 * day}: true, {day, 1.5 * day}: true, {14 * day, 15 * day}: false} {
		if s.isSeen(o) != want {
			t.Errorf("%v: want %v", o, want)
		}
	}
}

// A job waits on a cluster that seems empty until it is first full. The last job leaves no work behind.
func TestACutLogThatBeginsBehindABacklogAsksForTheEarlierJobs(t *testing.T) {
	for _, c := range []struct {
		firstFull   float64
		isCut, asks bool
	}{{90, true, true}, {90, false, false}, {110, true, false}} {
		log := logOf(jobOf("", 10, 0, c.firstFull, 120), jobOf("", 10, 119, 120, 121), jobOf("", 1, 300, 300, 301))
		log.LacksEarlierJobs = c.isCut
		if a := Of(log); (a.CutNotes().OfWeight(notice.MayReverse) != nil) != c.asks || (a.Waiting.Held == 0) != c.asks {
			t.Errorf("%+v: %+v", c, a.Waiting)
		}
	}
}

func TestTheFirstDaysShowNoFreeGPUs(t *testing.T) {
	log := logOf(jobOf("", 1, 0, 3, 4), jobOf("", 1, 200, 201, 202), jobOf("", 10, 300, 300, 305))
	log.LacksEarlierJobs = true
	if w := Of(log).Waiting; w.Held != 0.25 || w.Unclear != 0.75 {
		t.Errorf("%+v", w)
	}
}

func TestTheRestCountsTheJobsThatTheirLikePassed(t *testing.T) {
	for laterUser, want := range map[string]int{"a": 1, "b": 0} {
		a := Of(logOf(jobOf("a", 1, 0, 9, 10), jobOf(laterUser, 1, 1, 1, 2)))
		if got := a.Unexplained.Evidence.Held.Passed; got != want {
			t.Errorf("with a later job of %s: %d", laterUser, got)
		}
	}
}

func TestNoSecondOfWaitingCountsTwice(t *testing.T) {
	const rounding = 1e-6
	withSeveral := 0
	for seed := range uint64(150) {
		a, s := examine(randomBatches(seed))
		if len(a.Causes) > 1 {
			withSeveral++
		}
		if sum := lists.Sum(lists.Map(a.parts(), func(p Part) float64 { return p.Value })); math.Abs(sum-1) > rounding {
			t.Errorf("seed %d: the shares add up to %v", seed, sum)
		}

		s.run() // as for whole nodes
		if ofLimits := lists.Sum(lists.Map(s.limits(1), func(l Limit) float64 { return l.Share })); ofLimits > s.allWaiting().Limits+rounding {
			t.Errorf("seed %d: the limits have %v of %v s", seed, ofLimits, s.allWaiting().Limits)
		}
	}
	if withSeveral == 0 {
		t.Error("no log has several causes")
	}
}
