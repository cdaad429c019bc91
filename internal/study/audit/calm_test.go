package audit

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

// teamsAtQuotas has teams that each run their jobs in order within 8 GPUs, some after a pause. The seed also decides how much
// of the cluster those quotas are, and whether it has two GPU models.
func teamsAtQuotas(seed uint64) Log {
	random := rand.New(rand.NewPCG(seed, 2))
	const teams, quota = 8, 8
	log := Log{GPUs: []int64{40_000, 56_000, 128_000}[seed%3], PerNode: 4000, LacksEarlierJobs: seed%4 == 0}
	if seed%5 == 0 {
		log.ByModel = map[string]int64{"0": log.GPUs / 2, "1": log.GPUs / 2}
	}

	for team := range teams {
		var freeAt [quota]float64
		var submit, start float64
		for range 40 {
			submit += random.ExpFloat64() / 2
			gpus := 1 << random.IntN(3)
			slices.Sort(freeAt[:])
			start = max(start, submit, freeAt[gpus-1]) + float64(random.IntN(8)/7)
			end := start + 2*random.ExpFloat64()
			for gpu := range gpus {
				freeAt[gpu] = end
			}

			j := jobOf(fmt.Sprint(team, random.IntN(2)), int64(gpus), submit, start, end)
			j.Queue, j.QOS, j.Model = fmt.Sprint(team), fmt.Sprint(random.IntN(2)), fmt.Sprint(team%2)
			j.Unmeasured = submit < 1
			log.Jobs = append(log.Jobs, j)
		}
	}
	return log
}

// figuresOf lists the seconds that a sweep has charged.
func figuresOf(s *sweep) (figures []float64) {
	addCauses := func(c Causes) {
		figures = append(figures, c.Held, c.Nodes, c.Limits, c.Outages, c.Unclear, c.atQuota, c.whileFull, c.backlog)
	}
	for i := range s.jobs {
		addCauses(s.jobs[i].waited)
		figures = append(figures, s.jobs[i].forWholeNodes, s.jobs[i].forOwnNode)
	}
	for _, c := range s.byPeriod {
		addCauses(c)
	}
	for _, g := range s.groups {
		figures = append(figures, g.held, g.heldAtGPUs, g.heldAtJobs, g.limited)
	}
	for _, t := range s.stretches {
		figures = append(figures, t.held)
	}
	return figures
}

func TestCatchingUpChargesWhatEachStretchWould(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(60) {
		for _, log := range []Log{teamsAtQuotas(seed), randomBatches(seed)} {
			lazy, neverCalm := newSweep(log), newSweep(log)
			neverCalm.extremes = nil
			for _, s := range []*sweep{lazy, neverCalm} {
				s.run()
				s.adoptLimits()
				s.countsNodes = seed%7 == 0
				s.run()
			}

			got, want := figuresOf(lazy), figuresOf(neverCalm)
			for i := range want {
				if math.Abs(got[i]-want[i]) > 1e-5 {
					t.Fatalf("seed %d: figure %d of %d = %v, want %v", seed, i, len(want), got[i], want[i])
				}
			}
		}
	}
}

func TestAnEventChargesOnlyTheCohortsOfItsOwnTeam(t *testing.T) {
	var log Log
	log.GPUs = 128_000
	for _, team := range []string{"a", "b"} {
		log.Jobs = append(log.Jobs, jobOf(team, 8, 0, 0, 2), jobOf(team, 8, 0, 2, 4))
	}
	s := newSweep(log)
	ofA, ofB := &s.jobs[1], &s.jobs[3]
	for _, waiting := range []int{1, 3} {
		s.use(event{0, &s.jobs[waiting-1], 1})
		s.enqueue(&s.jobs[waiting])
	}
	s.updateCalm(2*hour, nil)
	s.stretches = []stretch{{to: 2 * hour}}

	s.catchUpBefore(event{2 * hour, &s.jobs[0], -1})
	if a, b := ofA.cohort.tree.pending.waited.sum(), ofB.cohort.tree.pending.waited.sum(); a != 2*hour || b != 0 {
		t.Errorf("charged seconds = %v and %v, want two hours and none", a, b)
	}
}
