package record

import (
	"math"

	"github.com/gangplan/gangplan/internal/scenario"
)

// This file compares the wait of each job in a replay with its recorded one, weighted by GPU time. If all jobs counted alike, one false
// backlog of small jobs would outweigh the right waits of all others. A mean of the waits would let one team's make up for another's.

// A workError has the logarithms of the factors by which the waits are too short and too long, each summed with the weights of the jobs.
type workError struct{ missing, excess, weight float64 }

// workErrorOf takes the ns that each job has waited in a replay.
func workErrorOf(s *scenario.Scenario, waits []int64) (e workError) {
	for i := range s.Config.NumJobs() {
		job := s.Config.Job(i)
		if first, hasStarted := s.Recorded().First(&job); hasStarted && !job.Carried {
			e.add(Pair{float64(job.RecordedQueueWait()) / 1e9, float64(waits[i]) / 1e9}, float64(float64(first.GPUs)*float64(first.Length)))
		}
	}
	return e
}

func (e *workError) add(wait Pair, weight float64) {
	off := float64(weight * math.Log((wait.Predicted+Slack)/(wait.Recorded+Slack)))
	e.missing, e.excess, e.weight = e.missing+max(0, -off), e.excess+max(0, off), e.weight+weight
}

// total counts too long waits half. They may have a cause that is not inferred yet, such as smaller pods or packing.
func (e workError) total() float64 { return e.missing + float64(e.excess/2) }

// LacksWaitingOfWork reports whether the run of FitOf has too short a mean wait, or lacks a twentieth of the waits of the work.
func (f Fit) LacksWaitingOfWork() bool {
	return f.LacksWaiting() || 20*f.workError.missing > f.workError.weight
}

// DelaysTheSameWork is DelaysTheSameJobs with each job weighted by its GPU time.
func (f Fit) DelaysTheSameWork(other Fit) bool {
	return f.workError.total() < 0.9*other.workError.total()
}
