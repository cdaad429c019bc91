package notice

// The codes of the tests of a decision, beside OtherStart and MayPack. Each is also the code of that test's finding.
const (
	NoTimeLimits  Code = "no-time-limits"  // most jobs of the log have none
	LostFromStart Code = "lost-from-start" // the log does not show checkpoints
	GuessedPods   Code = "guessed-pods"    // the log gives only each job's total of GPUs
	MoreDemand    Code = "more-demand"
	LastWeeks     Code = "last-weeks"
	StartUpTimes  Code = "start-up-times"
	SlowerModels  Code = "slower-models"
	SlowBoots     Code = "slow-boots"
)

// DefaultTimeLimit is the code of a policy's note on the time limit that it gives to jobs without one.
const DefaultTimeLimit Code = "default-time-limit"

// AssumesTimeLimit begins the sentence of that note. A policy declares its assumptions only as sentences, and this one gets its code as
// it becomes a note.
const AssumesTimeLimit = "gangplan assumes a requested time limit"

// CopiesOverstate is the code of the note on an answer for more demand, if the users of the log fit their jobs to the free GPUs.
const CopiesOverstate Code = "copies-overstate"
