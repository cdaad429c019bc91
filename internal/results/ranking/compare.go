package ranking

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const leastSeconds, leastShare = metrics.LeastSeconds, metrics.LeastShare

// outrightShare is the excess of undone work, as a share of the submitted work, that loses outright.
const outrightShare = 0.01

// significance is the level at which seeds show a consistent difference.
const significance = 0.05

// Side names one of two candidates.
type Side int8

// The sides. Their values are the sign of B's measure less A's, when that side is better.
const (
	Neither Side = 0
	A       Side = 1
	B       Side = -1
)

// A Comparison says which of two candidates is better in each measure, and which wins.
type Comparison struct {
	JobDelay, WorkDelay Side
	Undone              Side // by any amount
	Speed               Side // its GPUs are faster, and its jobs end sooner for it
	Outright            bool // the excess of undone work decides alone
	Winner              Side
	// Overlap reports a delay whose means are far enough apart, but which varies too much between
	// replays or seeds to differ.
	Overlap bool
}

// Compare applies the rules of the ranking. It returns false if a candidate has jobs of unknown
// outcome, or was stored without the measures.
//
// A candidate under which no job finishes later never loses. If it finishes the same jobs, neither
// mean is greater. If it finishes more, the other has more undone and cannot win.
func Compare(a, b *Candidate) (Comparison, bool) {
	var c Comparison
	if !a.rankable() || !b.rankable() {
		return c, false
	}
	var jobsOverlap, workOverlaps bool
	c.JobDelay, jobsOverlap = lowerDelay(metrics.JobDelay, a, b)
	c.WorkDelay, workOverlaps = lowerDelay(metrics.WorkDelay, a, b)
	c.Overlap = jobsOverlap || workOverlaps
	c.Undone, c.Outright = lessUndone(a, b)

	c.Speed = fasterGPUs(a, b)

	byDelay := cmp.Or(c.JobDelay, c.WorkDelay, c.Speed)
	switch {
	case c.Outright:
		c.Winner = c.Undone
	case !c.conflicts():
		c.Winner = byDelay
	}
	return c, true
}

// bySpeedAlone reports whether A wins for no other reason than its faster GPUs.
func (c Comparison) bySpeedAlone() bool {
	return !c.Outright && c.Speed == A && c.JobDelay != A && c.WorkDelay != A
}

// conflicts reports whether each side is better in some measure.
func (c *Comparison) conflicts() bool {
	sides := []Side{c.JobDelay, c.WorkDelay, c.Undone, c.Speed}
	return slices.Contains(sides, A) && slices.Contains(sides, B)
}

// lower returns the side with the lower value.
func lower(a, b float64) Side { return Side(cmp.Compare(b, a)) }

// FarApart reports whether two delays, in seconds, differ enough to matter.
func FarApart(a, b float64) bool {
	gap := math.Abs(a - b)
	return gap > leastSeconds && gap > leastShare*max(a, b)
}

// lowerDelay returns the side whose delay is lower by enough, and consistently.
func lowerDelay(metric string, a, b *Candidate) (side Side, overlap bool) {
	meanA, inA := a.mean(metric)
	meanB, inB := b.mean(metric)
	if !inA || !inB || !FarApart(meanA, meanB) {
		return Neither, false
	}
	side = lower(meanA, meanB)
	if side == B {
		a, b = b, a
	}
	if !consistentlyLower(metric, a, b) {
		return Neither, true
	}
	return side, false
}

// consistentlyLower reports whether a delay is lower under one candidate beyond its variation.
//
// Replays vary at random, so the ranges of a few must not overlap. Seeds can also draw other jobs,
// which moves both candidates together, so they are compared in pairs.
func consistentlyLower(metric string, low, high *Candidate) bool {
	if rangeIsBelow(observations(metric, low.Runs...), observations(metric, high.Runs...)) {
		return true
	}
	pairs := distinctPairs(low, high)
	if lowerInEveryDraw(metric, pairs) {
		return true
	}
	if len(pairs) < 2 {
		return len(pairs) == 1 && lowerOverManyReplays(metric, pairs[0])
	}
	var differences []float64
	inEverySeed := true
	for _, p := range pairs {
		lows, highs := observations(metric, p[0]), observations(metric, p[1])
		differences = append(differences, stats.Mean(highs)-stats.Mean(lows))
		inEverySeed = inEverySeed && rangeIsBelow(lows, highs) && FarApart(stats.Mean(lows), stats.Mean(highs))
	}
	significant := stats.SignedRank(differences).P < significance && stats.Median(differences) > 0
	return inEverySeed || significant
}

// replaySignificance is about the chance that the ranges of five replays part by accident. Fewer than eight pairs
// cannot reach it.
const replaySignificance = 0.01

// lowerOverManyReplays tests the replays in pairs, which share their jitter. Ranges only widen with further replays,
// so by them alone more evidence would turn a win into a tie.
func lowerOverManyReplays(metric string, pair [2]*metrics.Run) bool {
	lows, highs := observations(metric, pair[0]), observations(metric, pair[1])
	if len(lows) != len(highs) {
		return false
	}
	var differences []float64
	for i := range lows {
		differences = append(differences, highs[i]-lows[i])
	}
	test := stats.SignedRank(differences)
	return test.P < replaySignificance && test.Plus > test.Minus
}

// fewestDraws is the number of draws of the failures that must agree, as five replays must.
const fewestDraws = 5

// lowerInEveryDraw compares replays one by one if each has its own draw of the failures. A bad draw
// delays both candidates, so their ranges overlap even where one is always the better.
func lowerInEveryDraw(metric string, pairs [][2]*metrics.Run) bool {
	draws := 0
	for _, p := range pairs {
		lows, highs := observations(metric, p[0]), observations(metric, p[1])
		if p[0].Setup == nil || !p[0].Setup.RandomFailures || len(lows) != len(highs) {
			return false
		}
		for i := range lows {
			if lows[i] >= highs[i] || !FarApart(lows[i], highs[i]) {
				return false
			}
		}
		draws += len(lows)
	}
	return draws >= fewestDraws
}

func rangeIsBelow(low, high []float64) bool {
	return low != nil && high != nil && slices.Max(low) < slices.Min(high)
}

// distinctPairs pairs the runs by seed. A seed that changes neither run adds no pair.
func distinctPairs(a, b *Candidate) (pairs [][2]*metrics.Run) {
	seen := map[[2]string]bool{}
	for _, x := range a.Runs {
		at := slices.IndexFunc(b.Runs, func(y *metrics.Run) bool { return y.Seed == x.Seed })
		if at < 0 {
			continue
		}
		y := b.Runs[at]
		digests := [2]string{lastDigest(x), lastDigest(y)}
		if !seen[digests] {
			seen[digests] = true
			pairs = append(pairs, [2]*metrics.Run{x, y})
		}
	}
	return pairs
}

// lastDigest tells seeds apart even if they change only the jitter of the replays.
func lastDigest(r *metrics.Run) string {
	if len(r.Replays) > 0 {
		return r.Replays[len(r.Replays)-1].Digest
	}
	return r.Digest
}

// lessUndone returns the side that leaves less work undone, and whether that decides alone. Jobs
// without GPU-hours count where the hours are equal.
func lessUndone(a, b *Candidate) (side Side, outright bool) {
	hoursA, hoursB := a.Amount(metrics.UndoneWork), b.Amount(metrics.UndoneWork)
	submitted := max(a.Amount("work.submitted_gpu_hours"), b.Amount("work.submitted_gpu_hours"))
	excess := math.Abs(hoursA - hoursB)
	const rounding = 1e-12 // replays add the same jobs in another order
	if excess <= rounding*max(hoursA, hoursB) {
		return lower(a.Amount(metrics.UndoneJobs), b.Amount(metrics.UndoneJobs)), false
	}
	side = lower(hoursA, hoursB)
	if side == B {
		a, b = b, a
	}
	return side, excess > outrightShare*submitted && neverMoreUndone(a, b)
}

// neverMoreUndone reports whether no replay of one candidate leaves more undone than a replay of
// the other with the same seed. Otherwise both are prone to it, and the excess may be chance.
func neverMoreUndone(less, more *Candidate) bool {
	notAbove := func(low, high []*metrics.Run) bool {
		const rounding = 1 + 1e-12
		return slices.Max(observations(metrics.UndoneWork, low...)) <= rounding*slices.Min(observations(metrics.UndoneWork, high...))
	}
	pairs := distinctPairs(less, more)
	if pairs == nil {
		return notAbove(less.Runs, more.Runs)
	}
	return !slices.ContainsFunc(pairs, func(p [2]*metrics.Run) bool { return !notAbove(p[:1], p[1:]) })
}
