package record

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario"
)

// This file compares the waits of a replay with the recorded ones, weighted by GPU time. Too long waits on one GPU model can make up
// for those that another lacks, and so can those of a lower tier. So each of those parts is compared by itself. Most logs are one part.

// A workPart is the jobs of one tier that need one GPU model.
type workPart struct {
	waits Pair    // the means, weighted by GPU time
	work  float64 // milli-GPU x ns
}

// workPartsOf takes the ns that each job has waited in a replay.
func workPartsOf(s *scenario.Scenario, waits []int64) (parts []workPart) {
	type key struct {
		model    string
		priority int32
	}
	needOf, hasTiers := needsIn(s), s.Parsed().HasTiers()
	positions := map[key]int{}
	for i := range s.Config.NumJobs() {
		job := s.Config.Job(i)
		first, hasStarted := s.Recorded().First(&job)
		work := float64(float64(first.GPUs) * float64(first.Length))
		if !hasStarted || job.Carried || work == 0 {
			continue
		}

		k := key{model: needOf(s.Config.Template(i)).modelOfQuota}
		if hasTiers {
			k.priority = job.Priority
		}
		if _, isKnown := positions[k]; !isKnown {
			positions[k], parts = len(parts), append(parts, workPart{})
		}
		p := &parts[positions[k]]
		p.work += work
		p.waits.Recorded += float64(work * float64(job.RecordedQueueWait()) / 1e9)
		p.waits.Predicted += float64(work * float64(waits[i]) / 1e9)
	}

	for i, p := range parts {
		parts[i].waits = Pair{p.waits.Recorded / p.work, p.waits.Predicted / p.work}
	}
	return parts
}

// LacksWaitingOfSomePart reports whether the run of FitOf has too little of the mean wait, or of the wait of some GPU model or tier.
func (f Fit) LacksWaitingOfSomePart() bool {
	return f.LacksWaiting() || slices.ContainsFunc(f.byPart, func(p workPart) bool { return p.waits.TooShort() })
}

// DelaysTheSameWork reports whether the waits, weighted by GPU time, are closer to the log than in another run. Both are of FitOf.
func (f Fit) DelaysTheSameWork(other Fit) bool { return f.errorByWork() < other.errorByWork() }

// errorByWork sums the logarithms of the factors by which the parts are off, each weighted by its work.
func (f Fit) errorByWork() (sum float64) {
	for _, p := range f.byPart {
		sum += float64(p.work * math.Log(Error([]Pair{p.waits})))
	}
	return sum
}
