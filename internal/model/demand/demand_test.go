package demand

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/workloads"
)

const hour = int64(time.Hour)

// stream returns n jobs of one GPU, submitted a gap apart.
func stream(n int, gap, duration int64) (jobs []Job) {
	for i := range int64(n) {
		jobs = append(jobs, Job{Submit: i * gap, Duration: duration, GPUs: 1000})
	}
	return jobs
}

func offered(jobs []Job) (o Offered) {
	for _, j := range jobs {
		o.Add(j)
	}
	return o
}

func near(a, b float64) bool { return math.Abs(a-b) < 1e-9 }

func TestPeriodAndWindow(t *testing.T) {
	for _, c := range []struct {
		name                  string
		a                     Arrivals
		until, period, window int64
	}{
		{"one instant", Arrivals{hour, hour, 1}, 0, 0, 0},
		{"the span and one mean gap", Arrivals{hour, 4 * hour, 4}, 0, 4 * hour, 4 * hour},
		{"until ends only the window", Arrivals{hour, 4 * hour, 4}, 3 * hour, 4 * hour, 2 * hour},
		{"nearly a week", Arrivals{0, 166 * hour, 167}, 0, Week, 167 * hour},
		{"nearly three days", Arrivals{0, 70 * hour, 71}, 0, 3 * Day, 71 * hour},
		{"more than 2 % short of three days", Arrivals{0, 69 * hour, 70}, 0, 70 * hour, 70 * hour},
	} {
		if period, window := c.a.Period(), c.a.Window(c.until); period != c.period || window != float64(c.window) {
			t.Errorf("%s: period %d and window %v, want %d and %d", c.name, period, window, c.period, c.window)
		}
	}
}

func TestArrivalsLeaveOutCarriedJobsServicesAndOutliers(t *testing.T) {
	jobs := &joblist.List{}
	jobs.Append(&workloads.Job{Carried: true})
	jobs.Append(&workloads.Job{Duration: workloads.MaxTime})
	jobs.Append(&workloads.Job{Submit: hour})
	for i := range int64(40) {
		jobs.Append(&workloads.Job{Submit: Week + i/2*hour})
	}
	if got, want := ArrivalsOf(jobs), (Arrivals{hour, Week + 19*hour, 21}); got != want {
		t.Errorf("all arrivals are %v, want %v", got, want)
	}
	if got, want := MainArrivalsOf(jobs), (Arrivals{Week, Week + 19*hour, 20}); got != want {
		t.Errorf("the main arrivals are %v, want %v", got, want)
	}
}

// The cluster has two GPUs.
func TestWork(t *testing.T) {
	service := Job{Submit: 3 * hour, Duration: workloads.MaxTime, GPUs: 1000}
	for _, c := range []struct {
		name             string
		jobs             []Job
		batch, sustained bool
		load, late       float64
	}{
		{"each job ends as the next arrives", stream(4, hour, hour), false, true, 0.5, 0},
		{"3 of 12 GPU-hours lie after the window", stream(4, hour, 3*hour), false, true, 1.5, 0.25},
		{"a service counts within the window", append(stream(4, hour, hour), service), false, true, 0.625, 0},
		{"two jobs are no rate", stream(2, hour, hour), false, false, 0.5, 0},
		{"three are", stream(3, hour, hour), false, true, 0.5, 0},
		{"long jobs within an hour", stream(4, hour/4, 2*hour), true, false, 0, 0},
		{"short jobs within an hour", stream(4, hour/4, hour), false, true, 2, 0.375},
		{"long jobs over an hour", stream(5, hour/4, 5*hour), false, true, 10, 0.85},
	} {
		a := offered(c.jobs).Arrivals
		w := WorkOf(slices.Values(c.jobs), a, a.Window(0))
		if w.IsBatch() != c.batch || w.IsSustained() != c.sustained || !near(w.SteadyLoad(2000), c.load) || !near(w.LateShare(), c.late) {
			t.Errorf("%s: batch %v, sustained %v, load %v, late share %v", c.name, w.IsBatch(), w.IsSustained(), w.SteadyLoad(2000), w.LateShare())
		}
	}
}

func TestOfferedLoad(t *testing.T) {
	for _, c := range []struct {
		name           string
		jobs           []Job
		capacity, load float64
		ok             bool
	}{
		{"a batch has one", stream(4, hour/4, 2*hour), 2000, 4, true},
		{"one instant", stream(4, 0, hour), 2000, 0, false},
		{"no GPUs", stream(4, hour, hour), 0, 0, false},
	} {
		o := offered(c.jobs)
		if load, ok := o.Load(c.capacity, 0); ok != c.ok || !near(load, c.load) {
			t.Errorf("%s: %v, %v", c.name, load, ok)
		}
	}
}

func TestCut(t *testing.T) {
	straggler := append(stream(9, 10, hour), Job{Submit: 1000})
	for _, c := range []struct {
		name   string
		jobs   []Job
		fewest int
		want   Parts
	}{
		{"no jobs", nil, 1, Parts{}},
		{"60 % of the time", stream(10, 10, hour), 4, Parts{To: 90, Cut: 54, First: 6, HeldOut: 4}},
		{"one job is enough", straggler, 1, Parts{To: 1000, Cut: 600, First: 9, HeldOut: 1}},
		{"60 % of the jobs", straggler, 2, Parts{To: 1000, Cut: 60, First: 6, HeldOut: 4}},
		{"one instant", stream(10, 0, hour), 1, Parts{HeldOut: 10}},
	} {
		if got := Cut(c.jobs, c.fewest); got != c.want {
			t.Errorf("%s: %+v, want %+v", c.name, got, c.want)
		}
	}
}

// One GPU gets a job every hour, and those of the last quarter take longer.
func TestLateLoad(t *testing.T) {
	growing := func(n int, gap, late int64) []Job {
		jobs := stream(n, gap, hour)
		for i := n * 3 / 4; i < n; i++ {
			jobs[i].Duration = late
		}
		return jobs
	}
	oneLarge := stream(400, hour, hour)
	oneLarge[350].Duration = 200 * hour
	for _, c := range []struct {
		name       string
		jobs       []Job
		load, rise float64
	}{
		{"steady", growing(400, hour, hour), 1, 1},
		{"doubled", growing(400, hour, 2*hour), 2, 1.6},
		{"one large job is an event", oneLarge, 1, 1},
		{"a straggler adds no idle days", append(growing(400, hour, 2*hour), Job{Submit: 9 * Week}), 2, 1.6},
		{"a quarter shorter than a day", growing(400, hour/5, 2*hour), 0, 0},
		{"too few late jobs", growing(80, Day, 2*hour), 0, 0},
	} {
		l := LateLoadOf(c.jobs, func(from, to int64) float64 { return 1000 * float64(to-from) })
		if math.Abs(l.Load-c.load) > 0.05 || math.Abs(l.Rise-c.rise) > 0.05 {
			t.Errorf("%s: load %v, rise %v", c.name, l.Load, l.Rise)
		}
	}
}
