package study

// One rule ties the work of a command to the size of its log: a setup gets UsualReplays as long as its jobs, times the
// weight of its purpose, are at most mostWeightedJobs. Otherwise it gets one. The size never decides which setups run.
const (
	UsualReplays     = 5
	mostWeightedJobs = 50_000
)

// A Purpose is the weight of some runs, which is about how often a command repeats them on other inputs.
type Purpose int

// The purposes.
const (
	ForAnswer Purpose = 1  // the table and the recommendation
	ForCheck  Purpose = 5  // other uplinks, time limits, starts and sizes
	ForCells  Purpose = 10 // of a sweep. Their real number must not count, or one more value would outdate the finished cells.
)

// Replays returns the number that a log of some jobs gets, unless the user has stated one.
func (p Purpose) Replays(jobs int) int {
	if jobs > mostWeightedJobs/int(p) {
		return 1
	}
	return UsualReplays
}

// Lowered returns the replays of an answer for a log that is small enough for the purpose, and otherwise 1.
func (p Purpose) Lowered(replays, jobs int) int {
	if p.Replays(jobs) == 1 {
		return 1
	}
	return replays
}
