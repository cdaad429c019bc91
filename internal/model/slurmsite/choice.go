package slurmsite

// Candidate is a node that has room for a job.
type Candidate struct {
	Node    int32
	FreeCPU int64
}

// FullestNode returns the node that select/cons_tres gives a job on one node that names no number of tasks, or
// None. Among the runs of consecutive candidates it takes that with the fewest free CPUs, and in it the node
// with the fewest. The first wins a tie. The candidates must be in ascending order.
func FullestNode(candidates []Candidate) int32 {
	best, bestSum := int32(None), int64(0)
	for first := 0; first < len(candidates); {
		fullest, sum := candidates[first], candidates[first].FreeCPU
		end := first + 1
		for ; end < len(candidates) && candidates[end].Node == candidates[end-1].Node+1; end++ {
			sum += candidates[end].FreeCPU
			if candidates[end].FreeCPU < fullest.FreeCPU {
				fullest = candidates[end]
			}
		}
		if best == None || sum < bestSum {
			best, bestSum = fullest.Node, sum
		}
		first = end
	}
	return best
}
