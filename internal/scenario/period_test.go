package scenario

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/demand"
)

const periodHeader = "id,submit,recorded_wait_hours,duration_hours,gpus\n"

// marchLog has a job that runs on 2027-03-05, one that waits then, and one that has ended.
const marchLog = periodHeader + `ended,2027-03-01T08:00:00,0,1,8
running,2027-03-01T09:00:00,0,200,8
waiting,2027-03-02T00:00:00,96,5,8
early,2027-03-03T12:00:00,0,1,8
within,2027-03-05T00:00:00,0,1,8
later,2027-03-07T00:00:00,0,1,8
`

func inPeriod(t *testing.T, log, workload string) *Scenario {
	t.Helper()
	s, err := resolveWithLog("workload: {trace: {file: log, format: csv}, "+workload+"}", log)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// timesOfJobs lists the jobs by name, each with its submission, its duration and any wait that is left of it.
func timesOfJobs(s *Scenario) (jobs []string) {
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		earlier, _ := s.Recorded().EarlierOf(&j)
		hours := func(ns int64) float64 { return time.Duration(ns).Round(time.Minute).Hours() }
		jobs = append(jobs, fmt.Sprintf("%s at %g for %g after %g, carried: %v", j.ID, hours(j.Submit), hours(j.Duration), hours(earlier.Wait), j.Carried))
	}
	slices.Sort(jobs)
	return jobs
}

func TestAPeriodHasItsJobsBehindTheEarlierOnes(t *testing.T) {
	want := []string{
		"running at 88 for 113 after 0, carried: true",
		"waiting at 88 for 5 after 24, carried: true",
		"within at 88 for 1 after 0, carried: false",
	}
	for _, workload := range []string{
		"period: {from: 2027-03-05, to: 2027-03-07}",
		"period: {from: 88h, to: 136h}",
		"period: {from: 2027-03-05, to: 2027-03-07}, completeFrom: 2d",
	} {
		if got := timesOfJobs(inPeriod(t, marchLog, workload)); !slices.Equal(got, want) {
			t.Errorf("%s: jobs = %q, want %q", workload, got, want)
		}
	}
}

func TestAPeriodEndsAsStatedOrWithTheLog(t *testing.T) {
	for to, want := range map[string]time.Duration{"2027-03-07T12:00": 148 * time.Hour, "2028-01-01": 136*time.Hour + time.Second} {
		if _, got := inPeriod(t, marchLog, "period: {from: 2027-03-05, to: '"+to+"'}").Cut().Bounds(); got != int64(want) {
			t.Errorf("to %s: the end is at %s, want %s", to, time.Duration(got), want)
		}
	}
}

func TestAddedJobsKeepToThePeriod(t *testing.T) {
	s := inPeriod(t, marchLog, "period: {from: 88h, to: 136h}, jobs: [{id: new, count: 10, submitEvery: 1d, gpus: 1, duration: 20h}]")
	var carried, submitted int
	for j, isAdded := range s.AddedJobs() {
		if isAdded && s.Config.Job(j).Carried {
			carried++
		} else if isAdded {
			submitted++
		}
	}
	if carried != 1 || submitted != 2 {
		t.Errorf("%d added jobs are carried and %d submitted, want 1 and 2", carried, submitted)
	}
}

func TestACoveringPeriodAndTheOrderOfRowsChangeNothing(t *testing.T) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		var rows []string
		for id := range 60 {
			submit := time.Date(2027, 3, 1, random.IntN(20*24), 0, 0, 0, time.UTC).Format("2006-01-02T15:04:05")
			rows = append(rows, fmt.Sprintf("j%d,%s,%d,%d,1\n", id, submit, random.IntN(30), 1+random.IntN(60)))
		}
		log := periodHeader + strings.Join(rows, "")
		whole, covered := inPeriod(t, log, ""), inPeriod(t, log, "period: {from: 2027-03-01, to: 2027-04-01}")
		if covered.Cut() != nil || covered.Hash() != whole.Hash() || !slices.Equal(timesOfJobs(covered), timesOfJobs(whole)) {
			t.Fatalf("seed %d: a period that covers the log has changed it", seed)
		}

		const part = "period: {from: 2027-03-08, to: 2027-03-15}"
		random.Shuffle(len(rows), func(i, k int) { rows[i], rows[k] = rows[k], rows[i] })
		cut, shuffled := inPeriod(t, log, part), inPeriod(t, periodHeader+strings.Join(rows, ""), part)
		if got, want := timesOfJobs(shuffled), timesOfJobs(cut); !slices.Equal(got, want) {
			t.Fatalf("seed %d: jobs = %q, want %q", seed, got, want)
		}
		if cut.Demand() == whole.Demand() {
			t.Fatalf("seed %d: a part of the log has the demand of all of it", seed)
		}
	}
}

func TestAnInvalidPeriodSaysWhatTheLogCovers(t *testing.T) {
	const dates, undatedLog = "2027-03-01T08:00:00 to 2027-03-07", "submit_hours,duration_hours,gpus\n0,1,8\n48,1,8\n"
	for _, c := range []struct{ log, period, covers string }{
		{marchLog, "from: 2027-04-01", dates},
		{marchLog, "to: 2027-02-01", dates},
		{marchLog, "from: 2027-03-04, to: 2027-03-05", dates},
		{marchLog, "from: 2027-03-05, to: 2027-03-02", dates},
		{undatedLog, "from: 2027-03-01", "0s to 2d"},
	} {
		_, err := resolveWithLog("workload: {trace: {file: log, format: csv}, period: {"+c.period+"}}", c.log)
		if err == nil || !strings.Contains(err.Error(), c.covers) {
			t.Errorf("%s: error = %v, want one with %q", c.period, err, c.covers)
		}
	}
}

func TestAnOutageMayBeDatedOnTheFirstDay(t *testing.T) {
	const workload = "workload: {trace: {file: log, format: csv}}\n"
	s, err := resolveWithLog(workload+"outage: 1@2027-03-01+2d", marchLog)
	if err != nil {
		t.Fatal(err)
	}
	if e, want := s.Config.Calendar[0], 2*demand.Day-int64(8*time.Hour); e.At != 0 || e.For != want {
		t.Errorf("the outage is at %d for %d ns, want 0 and %d", e.At, e.For, want)
	}
	if _, err := resolveWithLog(workload+"outage: 1@2027-02-28+2d", marchLog); err == nil {
		t.Error("an earlier date is accepted")
	}
}
