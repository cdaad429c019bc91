package demand

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// weeksOfJobs has seven jobs of a day in each week, which keep some GPUs busy. A week with 0 has no jobs.
func weeksOfJobs(gpus ...int64) (jobs []Job) {
	for week, busy := range gpus {
		for day := range int64(7) {
			if busy > 0 {
				jobs = append(jobs, Job{Submit: int64(week)*Week + day*Day, Duration: Day, GPUs: busy * topology.Milli})
			}
		}
	}
	return jobs
}

func trendOfTeams(teams map[string][]Job) *Trend {
	a := Arrivals{}
	for _, jobs := range teams {
		for _, j := range jobs {
			a.Last = max(a.Last, j.Submit)
		}
	}
	return a.TrendOf(teams)
}

func TestOnlyAClearRiseIsOne(t *testing.T) {
	for name, c := range map[string]struct {
		gpus []int64
		want Direction // "" for no trend
	}{
		"a steady rise":     {[]int64{50, 55, 60, 65, 70, 75, 80, 85}, Rising},
		"a step":            {[]int64{50, 50, 50, 50, 50, 50, 80, 80, 80, 80}, Rising},
		"under 15 %":        {[]int64{100, 102, 104, 106, 108, 110, 112, 114}, NoRise},
		"one busy week":     {[]int64{50, 50, 50, 50, 50, 200, 50, 50}, NoRise},
		"a fall":            {[]int64{85, 80, 75, 70, 65, 60, 55, 50}, NoRise},
		"a hole in the log": {[]int64{50, 0, 0, 0, 50, 50, 50, 50, 50, 50, 50}, NoRise},
		"seven weeks":       {[]int64{50, 60, 70, 80, 90, 100, 110}, ""},
		"seven full weeks":  {[]int64{50, 0, 60, 70, 80, 90, 100, 110}, ""},
	} {
		var got Direction
		if trend := trendOfTeams(map[string][]Job{"": weeksOfJobs(c.gpus...)}); trend != nil {
			got = trend.Direction
		}
		if got != c.want {
			t.Errorf("%s: direction = %q, want %q", name, got, c.want)
		}
	}
}

func TestTheTeamWithTheLargestRiseIsFirst(t *testing.T) {
	got := trendOfTeams(map[string][]Job{
		"a": weeksOfJobs(90, 90, 90, 90, 90, 90, 90, 90),
		"b": weeksOfJobs(10, 10, 10, 10, 50, 50, 50, 50),
	})
	want := &Trend{Direction: Rising, Change: Change{"", 100, 140}, Teams: []Change{{"b", 10, 50}, {"a", 90, 90}}, From: 4*Week - Day}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("trend = %+v, want %+v", got, want)
	}
}

func TestTheOrderOfJobsDecidesNoTrend(t *testing.T) {
	for seed := range uint64(50) {
		random := rand.New(rand.NewPCG(seed, 0))
		teams, shuffled := map[string][]Job{}, map[string][]Job{}
		for _, team := range []string{"a", "b", "c"} {
			for range 200 {
				submit := random.Int64N(12 * Week)
				teams[team] = append(teams[team], Job{Submit: submit, Duration: random.Int64N(Day + submit/50), GPUs: 1 + random.Int64N(64_000)})
			}
			jobs := slices.Clone(teams[team])
			random.Shuffle(len(jobs), func(i, k int) { jobs[i], jobs[k] = jobs[k], jobs[i] })
			shuffled[team] = jobs
		}
		if got, want := trendOfTeams(shuffled), trendOfTeams(teams); want == nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("seed %d: trend = %+v, want %+v", seed, got, want)
		}
	}
}
