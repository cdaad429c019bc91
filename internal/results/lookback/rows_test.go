package lookback

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/workloads"
)

var newYear = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// job takes its times in days. A negative wait is none.
func job(queue string, gpus int32, submit, wait, length int64) workloads.Job {
	j := workloads.Job{RecordedQueue: queue, Tenant: "user of " + queue, GPUs: gpus, Submit: submit * day, Duration: length * day}
	if wait >= 0 {
		j.RecordedWait = workloads.DelayOf(wait * day)
	}
	return j
}

func rowsOf(t testing.TB, unit Unit, site Site, jobs ...workloads.Job) []Row {
	t.Helper()
	var c Collector
	for i := range jobs {
		c.Add(&jobs[i], recorded.LogOf(&jobs[i]))
	}
	rows, err := c.Rows(unit, site)
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

func TestUseIsSplitAtTheBorderAndAWaitStaysWithItsSubmission(t *testing.T) {
	site := Site{Start: newYear, Quotas: map[string]float64{"llm": 16}, GPUs: 24, GPUHour: new(2.0)}
	rows := rowsOf(t, Month, site, job("llm", 8, 0, 26, 10), job("llm", 16, 30, 6, 22))
	january, unused, february := rows[0], rows[1], rows[2]

	if *january.Jobs != 2 || january.GPUHours != 8*5*24 || *january.PeakGPUs != 8 || *january.WaitP95 != 26*86400 {
		t.Errorf("January = %+v", january)
	}
	if *february.Jobs != 0 || february.WaitP95 != nil || february.GPUHours != (8*5+16*22)*24 || *february.PeakGPUs != 16 {
		t.Errorf("February = %+v", february)
	}
	if unused.Team != Unused || *unused.Cost+*january.Cost != 24*744*2 || *january.ShareOfQuota != 960.0/(16*744) {
		t.Errorf("January has %+v beside %+v, want the whole bill", unused, january)
	}
	if len(rows) != 4 || january.isPartial || !february.isPartial || february.Hours != 27*24 {
		t.Errorf("rows = %+v, want January and a part of February", rows)
	}
}

func TestTheTeamIsTheQueueOnlyIfTheQuotasNameQueues(t *testing.T) {
	for quota, want := range map[string]string{"llm": "llm", "user of llm": "user of llm", "other": "user of llm"} {
		row := rowsOf(t, Week, Site{Quotas: map[string]float64{quota: 8}}, job("llm", 8, 0, 0, 1))[0]
		if row.Team != want || (row.QuotaGPUs != nil) != (quota == want) {
			t.Errorf("with a quota for %s: row = %+v, want the team %s", quota, row, want)
		}
	}
}

func TestALogWithoutStartsOrDatesIsPlacedAtItsSubmissions(t *testing.T) {
	rows := rowsOf(t, Month, Site{}, job("a", 1, 5, -1, 40))
	if len(rows) != 2 || rows[1].Period != "30d" || rows[1].GPUHours != 240 || rows[0].PeakGPUs != nil || rows[0].WaitMean != nil {
		t.Errorf("rows = %+v, want 30 and 10 days without waits or peaks", rows)
	}
}

func TestAJobThatNeverStartedOrEndedAddsNoTime(t *testing.T) {
	endless := job("a", 2, 0, 0, 0)
	endless.Duration = workloads.MaxTime
	rows := rowsOf(t, Week, Site{}, job("a", 8, 0, -1, 300), endless, job("a", 1, 0, 0, 3))
	if len(rows) != 1 || *rows[0].Jobs != 3 || rows[0].GPUHours != 3*3*24 {
		t.Errorf("rows = %+v, want three jobs and three GPUs for three days", rows)
	}
}

func TestAFailedAttemptCounts(t *testing.T) {
	j := job("a", 1, 0, 1, 2)
	j.Conditions = &workloads.Conditions{RecordedAttempts: []workloads.Attempt{{Start: day, Length: day}, {Start: 3 * day, Length: 2 * day}}}
	if row := rowsOf(t, Week, Site{}, j)[0]; row.GPUHours != 72 || *row.WaitP95 != 86400 {
		t.Errorf("row = %+v, want both attempts and the first wait", row)
	}
}

func drawnJobs(r *rand.Rand, count int) (jobs []workloads.Job) {
	for range count {
		jobs = append(jobs, job(string(rune('a'+r.IntN(6))), 1+r.Int32N(8), r.Int64N(90), r.Int64N(4), r.Int64N(20)))
	}
	return jobs
}

func TestNoOrderOrDivisionChangesTheSums(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 20 {
		jobs := drawnJobs(r, 40)
		var want float64
		for _, j := range jobs {
			want += float64(j.GPUs) * time.Duration(j.Duration).Hours()
		}

		for _, site := range []Site{{Start: newYear}, {MostTeams: 3}} {
			for _, unit := range []Unit{Month, Week} {
				rows := rowsOf(t, unit, site, jobs...)
				var hours float64
				for _, row := range rows {
					hours += row.GPUHours
				}
				slices.Reverse(jobs)
				if hours != want || !reflect.DeepEqual(rows, rowsOf(t, unit, site, jobs...)) {
					t.Fatalf("by %s with %+v: %g GPU-hours, want %g in any order", unit, site, hours, want)
				}
			}
		}
	}
}

func TestATeamStaysTextInCSV(t *testing.T) {
	var b strings.Builder
	if err := WriteCSV(&b, []Row{{Period: "0d", Team: "=cmd()"}}); err != nil || !strings.Contains(b.String(), ",'=cmd(),") {
		t.Errorf("wrote %q (%v)", &b, err)
	}
}

func TestTheHeldShareEndsAtTheLastSubmission(t *testing.T) {
	for name, c := range map[string]struct {
		jobs []workloads.Job
		want float64
	}{
		"a job outlasts the log": {[]workloads.Job{job("a", 8, 0, 0, 5), job("b", 4, 5, 0, 100), job("a", 8, 10, 1, 1)}, 0.375},
		"all jobs come at once":  {[]workloads.Job{job("a", 8, 0, 0, 2), job("b", 8, 0, 0, 1)}, 0.75},
	} {
		var all Collector
		for i := range c.jobs {
			all.Add(&c.jobs[i], recorded.LogOf(&c.jobs[i]))
		}
		if got := all.Stored(Site{GPUs: 16}, "").HeldShare; got != c.want {
			t.Errorf("%s: share = %g, want %g", name, got, c.want)
		}
	}
}
