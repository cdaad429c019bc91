package study

import "github.com/gangplan/gangplan/internal/scenario"

// One rule ties the work of a command to the size of its log: a setup gets UsualReplays as long as its jobs, times the
// weight of its purpose, are at most mostWeightedJobs. Otherwise it gets the fewest that serve that purpose. The size never
// decides which setups run.
const (
	UsualReplays     = 5
	mostWeightedJobs = 50_000
)

// A Purpose is the reason for some runs.
type Purpose struct {
	weight int // about how often a command repeats them on other inputs
	fewest int // replays
}

// The purposes.
var (
	// ForAnswer is that of today's setup and the recommended one, and of all setups if the choice is close.
	ForAnswer = Purpose{weight: 1, fewest: 1}
	// ForRivals is that of the other setups in the table and in the choice. It takes two replays to see whether that is close.
	ForRivals = Purpose{weight: 5, fewest: 2}
	// ForCheck is that of other uplinks, time limits, starts and sizes.
	ForCheck = Purpose{weight: 5, fewest: 1}
	// ForCells is that of a sweep. The real number of its cells must not count, or one more value would outdate the finished ones.
	ForCells = Purpose{weight: 10, fewest: 1}
)

// Replays returns the number that a log of some jobs gets, unless the user has stated one.
func (p Purpose) Replays(jobs int) int { return p.lowered(UsualReplays, jobs) }

// Of returns how many of an answer's replays a scenario gets. A number that the user has stated holds for every purpose.
func (p Purpose) Of(s *scenario.Scenario, replays int) int {
	if s.Replays > 0 {
		return replays
	}
	return p.lowered(replays, s.Config.NumJobs())
}

// lowered returns the replays of an answer for a log that is small enough for the purpose, and otherwise at most the fewest.
func (p Purpose) lowered(replays, jobs int) int {
	if jobs > mostWeightedJobs/p.weight {
		return min(max(1, replays), p.fewest)
	}
	return replays
}
