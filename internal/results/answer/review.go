package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Review has what a command knows beyond its screen, and what the slides of a review need. Each part may be zero.
// [Answer.Summary], [Answer.Steps] and [Answer.Grounds] word it.
type Review struct {
	Log          *metrics.Log // nil if the jobs are made up
	IsNewCluster bool         // so it has no today, and nothing to change
	Currency     string

	// IsPlain says that the first sentence of the command's decision has no more than its Ruling, the Action and the Concerns. Only then
	// does a summary put that decision into other words.
	IsPlain    bool
	Action     string   // the changes of the scheduler, as an imperative clause
	Concerns   []string // clauses on whom the decision concerns, such as "you run Slurm"
	WhatIf     WhatIf   // that the decision rests on, if the stored sentences have it already
	MainWhatIf WhatIf   // the part of it that a title names

	// Options are the rows that a summary draws, each named in everyday words. KeyRows chooses them.
	Options []Row
	// Metric is the metric of the options' ExpectedWait, and BoundSeconds is the target on it. Without a Metric, the rows have their delays.
	Metric          string
	BoundSeconds    float64
	RecordedSeconds *float64 // of the Metric, in the log
	HasOtherTargets bool     // which the Options do not show

	// Burst has the few days whose jobs had most of the logged waiting. TodaysGPUs are the GPUs of the cluster.
	Burst      *lookback.Burst
	TodaysGPUs float64

	// These describe a purchase.
	Purchase      string   // the nodes in words, unless they are like today's
	ShortPurchase string   // likewise, for a title
	SaferPurchase string   // likewise, with headroom
	Mix           string   // the sentences on the nodes to own beside rented ones
	Cost          *float64 // of the Purchase for 30 days; nil if only the whole bill is known
	SaferCost     *float64 // of the purchase with headroom
	Chance        Chance   // of the decided size, if the Ruling has only its low end
	Headroom      float64  // of the safer sizes; 0.2 is 20 %
	MayFallShort  bool     // the changes meet the target so narrowly that the headline buys no nodes yet
	GrowsQuotas   bool     // in a way that the result has not stored
	SaferQuotas   string   // a clause that ends the step on the safer size
	FirstStage    int      // the nodes that may be bought before the others
	MayWait       bool     // the advised row has nodes that the changes alone may spare
	Savings       []string // sentences on what would spare some of the nodes
	Declined      string   // a sentence on a cheaper purchase that is not recommended

	Changes []Step // of the scheduler
	Needs   []Step // the sizes for more demand
	// These are sentences on what the changes cost some jobs, beside the waits of the teams.
	Losses, Requeues string

	// These describe a sweep.
	IsOfSweep   bool
	HasNetworks bool      // on some axis
	Networks    *Networks // nil unless the network is its only question beside the scheduler
}

// Review returns the review of an answer that has a Brief.
func (a *Answer) Review() Review {
	if a.Brief.Review == nil {
		return Review{}
	}
	return a.Brief.Review()
}

// mostBars are today and three options.
const mostBars = 4

// KeyRows returns the few rows that a summary has room for: today's first, then the decided one, and then the alternatives to it.
func KeyRows(rows []Row) []Row {
	weight := func(row Row) int {
		return slices.Index([]bool{row.IsBase, row.Kind == WhatIfRow, row.Advised, row.IsLikeToday, row.Kind == HeadroomRow, row.Kind == PurchaseRow, true}, true)
	}
	key := lists.Filter(rows, func(row Row) bool { return row.IsBase || row.Advised || !row.IsDetail && !row.isOtherScheduler() })
	slices.SortStableFunc(key, func(a, b Row) int { return weight(a) - weight(b) })
	return key[:min(len(key), mostBars)]
}

// Networks has the answer of a sweep to the question of how fast the network must be.
type Networks struct {
	Scheduler string // under which they were judged, or "" if the sweep has only one
	Metric    string // the delay that sets them apart
	// Fastest is the measure of the others. Enough is the slowest that does as well, and may be the same. Worse is the next one, or nil.
	Fastest, Enough Network
	Worse           *Network
	// Softened is the Worse network under the scheduler that copes best with it. It is nil unless that is another scheduler.
	Softened *Network
	// Advised is the setup that the headline advises, if that has another scheduler. It may be nil.
	Advised *Network

	GuessesTraffic, GuessesRoutes bool
}

// A Network is one setup of Networks.
type Network struct {
	Name, Scheduler string // as in "4:1 uplinks" and "Kueue"
	Seconds         float64
	IsToday         bool // the cluster has these uplinks, whatever its scheduler
}

// An EffectReview has what a summary needs of a what-if.
type EffectReview struct {
	Change string // follows the word "with"
	Action string // is the subject of a sentence, as "moving 8 GPUs of quota from a to b" is. It may be "".
	Jobs   string // names the jobs of the figures, unless those are all jobs

	Before, After EffectFigures
	// Waits and Delays are -1 if that figure clearly falls, 1 if it clearly rises, and otherwise 0.
	Waits, Delays int
	// LeastWaitSeconds is nil unless a queue keeps growing after the change. Only this lower bound of the wait is then known.
	LeastWaitSeconds *float64
	// DropsWork says that more jobs never finish, or end early. A shorter wait is then no gain.
	DropsWork bool
	// IsPlain says that the headline has nothing graver to say than how the waits change, such as that jobs never finish.
	IsPlain bool
}

// EffectFigures are the figures of one side of a what-if.
type EffectFigures struct {
	Name           string
	P95WaitSeconds *float64
	DelayText      string // the work delay, as a table has it
	IsEstimate     bool   // recorded waits have corrected the wait
}
