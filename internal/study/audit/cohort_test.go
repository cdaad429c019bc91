package audit

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"
)

// randomBatches has batches of jobs with one request, whose waits overlap. Its times are quarters of an hour.
func randomBatches(seed uint64) Log {
	random := rand.New(rand.NewPCG(seed, 1))
	hours := func(most int) float64 { return float64(random.IntN(4*most)) / 4 }

	log := Log{GPUs: 16_000, PerNode: 4000, LacksEarlierJobs: seed%2 == 0}
	for range 3 + random.IntN(9) {
		user, queue := fmt.Sprint(random.IntN(6)), fmt.Sprint(random.IntN(3))
		gpus, submit, runsInTurn := 1+random.Int64N(8), hours(20+int(seed)*2), random.IntN(2) == 0
		end := submit
		for range 1 + random.IntN(12) {
			submit += hours(1)
			start := submit + hours(12)
			if runsInTurn {
				start = max(submit, end)
			}
			end = start + hours(6)

			j := jobOf(user, gpus, submit, start, end)
			j.Queue = queue
			log.Jobs = append(log.Jobs, j)
		}
	}
	log.Outages = OutagesOf(log.Jobs, log.GPUs)
	return log
}

func TestACohortChargesEachJobAsIfItWereAlone(t *testing.T) {
	for seed := range uint64(100) {
		log := randomBatches(seed)
		together, alone := newSweep(log), newSweep(log)
		for i := range alone.jobs {
			if j := &alone.jobs[i]; j.cohort != nil {
				j.cohort = &cohort{jobs: []*job{j}}
				j.position = 0
			}
		}

		for _, s := range []*sweep{together, alone} {
			s.run()
			s.adoptLimits()
			s.run()
		}
		for i := range log.Jobs {
			got, want := together.jobs[i].waited, alone.jobs[i].waited
			for k, part := range got.Parts() {
				if math.Abs(part.Value-want.Parts()[k].Value) > 1e-6 {
					t.Fatalf("seed %d, job %d: %+v, want %+v", seed, i, got, want)
				}
			}
		}
	}
}

// throttledArray has tasks that are submitted at once, and of which 50 run at a time. Each starts some seconds after another ends.
func throttledArray(tasks int) Log {
	random := rand.New(rand.NewPCG(1, 0))
	log := Log{GPUs: 256_000}
	var freeAt [50]float64
	for i := range tasks {
		start := freeAt[i%len(freeAt)] + 0.001
		freeAt[i%len(freeAt)] = start + 0.1 + random.ExpFloat64()
		log.Jobs = append(log.Jobs, jobOf("a", 1, 0, start, freeAt[i%len(freeAt)]))
		log.Jobs[i].Requested = 24 * hour
	}
	for at := 0.0; at < freeAt[0]; at += 5 {
		log.Jobs = append(log.Jobs, jobOf("b", 200, at, at+1, at+2))
	}
	return log
}

// BenchmarkTenTimesTheQueue fails if it takes over 30 times as long, which allows for misses of the processor's cache. A visit of each
// waiting job would take a hundred times.
func BenchmarkTenTimesTheQueue(b *testing.B) {
	logs, best := []Log{throttledArray(2_000), throttledArray(20_000)}, []time.Duration{time.Hour, time.Hour}
	for b.Loop() {
		for i := range 6 {
			start := time.Now()
			Of(logs[i%2]).ShowsPriorities()
			best[i%2] = min(best[i%2], time.Since(start))
		}
	}

	ratio := float64(best[1]) / float64(best[0])
	b.ReportMetric(ratio, "ratio")
	if ratio > 30 {
		b.Errorf("%v against %v", best[1], best[0])
	}
}
