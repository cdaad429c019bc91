package audit

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"
)

const hour = 3600

// jobOf takes hours and whole GPUs.
func jobOf(user string, gpus int64, submit, start, end float64) Job {
	return Job{User: user, GPUs: 1000 * gpus, Submit: submit * hour, Start: start * hour, End: end * hour}
}

// logOf has ten GPUs, and a last submission after all waiting.
func logOf(jobs ...Job) Log { return Log{GPUs: 10_000, Jobs: append(jobs, jobOf("", 1, 56, 56, 57))} }

func TestCauses(t *testing.T) {
	outage := logOf(jobOf("", 1, 0, 5, 6))
	outage.Outages = []Outage{{3 * hour, 5 * hour}}
	for name, c := range map[string]struct {
		log   Log
		hours Causes // of the first job
	}{
		"a full cluster":       {logOf(jobOf("", 2, 0, 2, 3), jobOf("", 8, 0, 0, 2)), Causes{Nodes: 2}},
		"room up to 90%":       {logOf(jobOf("", 1, 0, 2, 3), jobOf("", 8, 0, 0, 2)), Causes{Held: 2}},
		"an empty cluster":     {logOf(jobOf("", 10, 0, 2, 3)), Causes{Held: 2}},
		"a long hold":          {logOf(jobOf("", 2, 0, 3, 4), jobOf("", 8, 0, 0, 2)), Causes{Unclear: 2, Held: 1}},
		"a short hold":         {logOf(jobOf("", 2, 0, 2.25, 4), jobOf("", 8, 0, 0, 2)), Causes{Nodes: 2, Held: 0.25}},
		"behind a blocked job": {logOf(jobOf("", 1, 0, 3, 4), jobOf("", 5, 0, 0, 3), jobOf("", 8, 0, 3, 4)), Causes{Held: 2, Nodes: 1}},
		"a user's peak":        {logOf(jobOf("a", 2, 0, 2, 3), jobOf("a", 2, 0, 0, 2)), Causes{Limits: 2}},
		"a brief peak":         {logOf(jobOf("a", 2, 0, 0.5, 3), jobOf("a", 2, 0, 0, 0.5)), Causes{Held: 0.5}},
		"an outage":            {outage, Causes{Held: 2, Outages: 3}},
		"after the log":        {logOf(jobOf("", 2, 55, 60, 61), jobOf("", 8, 0, 0, 56)), Causes{Nodes: 5}},
	} {
		var want Causes
		want.add(c.hours, hour)
		if got := Of(c.log).waits[0]; got != want {
			t.Errorf("%s: %+v, want %+v", name, got, want)
		}
	}
}

func TestAQueueAtALowPeakSuggestsFewerGPUs(t *testing.T) {
	for gpus, want := range map[int64]bool{4: true, 8: false} {
		if got := Of(logOf(jobOf("", gpus, 0, 2, 3), jobOf("", gpus, 0, 0, 2))).SuggestsFewerGPUs(); got != want {
			t.Errorf("a peak of %d: %v", gpus, got)
		}
	}
	if Of(logOf(jobOf("", 4, 0, 2, 3))).SuggestsFewerGPUs() {
		t.Error("a hold on an empty cluster suggests fewer GPUs")
	}
}

func randomLog(seed uint64, jobs int) Log {
	random := rand.New(rand.NewPCG(seed, 0))
	log := Log{GPUs: 16_000, Outages: []Outage{{5 * hour, 8 * hour}}}
	for i := range jobs {
		start := i + random.IntN(12)
		log.Jobs = append(log.Jobs, jobOf(string(rune('a'+random.IntN(9))), random.Int64N(9), float64(i), float64(start), float64(start+random.IntN(8))))
	}
	return log
}

func TestCausesAddUpToTheRecordedWaiting(t *testing.T) {
	for seed := range uint64(200) {
		log := randomLog(seed, 5+int(seed))
		a := Of(log)
		var uncharted float64
		for i, j := range log.Jobs {
			uncharted += min(j.Start, a.Seconds) - j.Submit
			if math.Abs(a.waits[i].sum()-(j.Start-j.Submit)) > 1e-6 {
				t.Fatalf("seed %d: %+v has %+v", seed, j, a.waits[i])
			}
		}
		for _, p := range a.Periods {
			uncharted -= p.Jobs.sum() * (p.To - p.From)
		}
		if math.Abs(uncharted) > 1e-3 || math.Abs(a.Waiting.sum()-1) > 1e-9 {
			t.Fatalf("seed %d: shares %+v, and %v seconds are in no period", seed, a.Waiting, uncharted)
		}
	}
}

// BenchmarkTenTimesTheJobs fails if they take more than twelve times as long.
func BenchmarkTenTimesTheJobs(b *testing.B) {
	logs, best := []Log{randomLog(1, 20_000), randomLog(1, 200_000)}, []time.Duration{time.Hour, time.Hour}
	for b.Loop() {
		for i := range 10 {
			start := time.Now()
			Of(logs[i%2])
			best[i%2] = min(best[i%2], time.Since(start))
		}
	}
	ratio := float64(best[1]) / float64(best[0])
	b.ReportMetric(ratio, "ratio")
	if ratio > 12 {
		b.Errorf("%v against %v", best[1], best[0])
	}
}

func TestAJobWaitsForNodesOfItsModel(t *testing.T) {
	log := logOf(jobOf("", 2, 0, 2, 3), jobOf("", 2, 0, 0, 2))
	log.ByModel = map[string]int64{"new": 2000, "old": 8000}
	log.Jobs[0].Model, log.Jobs[1].Model = "new", "new"
	if a := Of(log); a.Waiting.Nodes != 1 || a.SuggestsFewerGPUs() {
		t.Errorf("%+v", a.Waiting)
	}
}

// The first job seems to wait on an idle cluster. Later ones wait for each other, and the last keeps the cluster busy for some days.
func TestTheFirstDaysShowNoCauseIfJobsOutlastTheLog(t *testing.T) {
	for _, c := range []struct {
		lastHours    float64
		lacksEarlier bool
		wantHeld     bool
	}{{72, true, false}, {1, true, true}, {72, false, true}} {
		log := logOf(jobOf("", 8, 0, 48, 49), jobOf("", 10, 200, 200, 210), jobOf("", 10, 200, 210, 211), jobOf("", 10, 300, 300, 300+c.lastHours))
		log.LacksEarlierJobs = c.lacksEarlier

		a := Of(log)
		if (a.Waiting.Held > 0.8) != c.wantHeld || (a.Waiting.Nodes > 0.99) == c.wantHeld || (a.Periods[0].Jobs.Unclear > 0) != c.lacksEarlier {
			t.Errorf("%+v: %+v, and at first %+v", c, a.Waiting, a.Periods[0].Jobs)
		}
	}
}

// Each job of user a is recorded to start five seconds before the one that it has waited for ends.
func TestAnOverlapOfSecondsDoesNotHideALimit(t *testing.T) {
	const overlap = 5.0 / hour
	a := Of(logOf(jobOf("a", 4, 0, 0, 2+overlap), jobOf("a", 4, 0, 2, 4+overlap), jobOf("a", 4, 0, 4, 6)))
	if a.Waiting.Limits < 0.99 || a.UserGPUs() != 4 {
		t.Errorf("%+v, with the limits %+v", a.Waiting, a.EvidentLimits)
	}
}

// User a runs one job of 36 seconds at a time.
func TestJobsOfUnderAMinuteShowTheirLimit(t *testing.T) {
	var jobs []Job
	for i := range 100 {
		jobs = append(jobs, jobOf("a", 2, 0, float64(i)/100, float64(i+1)/100))
	}
	if a := Of(logOf(jobs...)); a.UserGPUs() != 2 {
		t.Errorf("the limit is %v GPUs", a.UserGPUs())
	}
}
