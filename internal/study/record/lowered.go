package record

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// This file finds a quota that the site has lowered within its log. The earlier peak hides it, so its jobs only seem held.

// A level is the milli-GPU that are in use from a time on, in ns.
type level struct{ time, milli int64 }

// A recordedWait is that of one attempt of a job. Its times are in ns.
type recordedWait struct{ from, to, milli int64 }

// A timeline is what the recorded starts show of one group.
type timeline struct {
	use   []level
	rises []level        // the starts that raised the use, without the last minute of each job
	waits []recordedWait // of over a minute
}

// timelines has those of all groups of a log.
type timelines struct {
	evidence map[string]*groupEvidence
	end      int64 // the last submission

	cluster []level
	perNode int64             // the milli-GPU of a node, or 0 if the nodes differ
	full    int64             // the milli-GPU from which a job may have waited for nodes
	room    map[int64][]int64 // see roomUntil
}

func timelinesOf(g grouping, s *scenario.Scenario) *timelines {
	end := s.Config.Job(s.Config.NumJobs() - 1).Submit
	return newTimelines(evidenceBy(g.of, s, end), end, s)
}

func newTimelines(evidence map[string]*groupEvidence, end int64, s *scenario.Scenario) *timelines {
	var all []demand.Step
	for _, e := range evidence {
		all = append(all, e.changes...)
	}
	full := scenario.InService(s.Config).Total()[topology.GPU] * 95 / 100
	log := &timelines{evidence: evidence, end: end, cluster: levelsOf(all), full: full, room: map[int64][]int64{}}
	if kinds := s.Kinds(); len(kinds) == 1 {
		log.perNode = int64(kinds[0].GPUs) * topology.Milli
	}
	return log
}

// levelsOf sorts the steps. The last level is 0.
func levelsOf(steps []demand.Step) (levels []level) {
	demand.EachStretch(steps, func(from, _, gpus int64, _ int) { levels = append(levels, level{from, gpus}) })
	if len(steps) > 0 {
		levels = append(levels, level{steps[len(steps)-1].Time, 0})
	}
	return levels
}

// levelAt returns the position of the level that holds at a time, or -1 before the first.
func levelAt(levels []level, at int64) int {
	return sort.Search(len(levels), func(i int) bool { return levels[i].time > at }) - 1
}

func (log *timelines) of(name string) (t timeline) {
	e := cmp.Or(log.evidence[name], &groupEvidence{})
	t.use = levelsOf(e.changes)

	var before int64
	for _, l := range levelsOf(e.lasting) {
		if l.milli > before {
			t.rises = append(t.rises, l)
		}
		before = l.milli
	}

	for pair := range slices.Chunk(e.waits, 2) {
		if from, to := pair[0].Time, min(pair[1].Time, log.end); to-from > int64(time.Minute) {
			t.waits = append(t.waits, recordedWait{from, to, pair[0].GPUs})
		}
	}
	return t
}

// roomUntil returns the ns before a time in which the cluster had room for a job of some milli-GPU.
func (log *timelines) roomUntil(at, milli int64) int64 {
	hasRoom := func(i int) bool { return log.cluster[i].milli+milli <= log.full }
	if log.room[milli] == nil {
		sums := make([]int64, len(log.cluster))
		for i := 1; i < len(sums); i++ {
			sums[i] = sums[i-1]
			if hasRoom(i - 1) {
				sums[i] += log.cluster[i].time - log.cluster[i-1].time
			}
		}
		log.room[milli] = sums
	}

	i := levelAt(log.cluster, at)
	switch {
	case i < 0:
		return 0
	case hasRoom(i):
		return log.room[milli][i] + at - log.cluster[i].time
	}
	return log.room[milli][i]
}

// cutOf returns the level to which the quota of a group seems to have fallen, and when. It returns nil if the log shows no cut.
// The thresholds are fitted to two cuts of one real cluster, so the result is a guess.
func (log *timelines) cutOf(name string) (cut *level) {
	const shortest = 3 * demand.Day
	group := log.of(name)
	if len(group.waits) < 2 || len(group.rises) == 0 {
		return nil
	}
	peak := slices.MaxFunc(group.rises, func(a, b level) int { return cmp.Compare(a.milli, b.milli) }).milli

	// Going back from the end, each start above all later ones precedes a time in which the group kept to one level.
	var highest int64
	var most float64
	for i, last := range slices.Backward(group.rises) {
		if last.milli <= highest {
			continue
		}
		kept := highest
		highest = last.milli

		// 1. The level must be clearly below the peak. Partly used nodes can keep a team up to a quarter below its quota, so a
		// smaller cut must be to whole nodes.
		isWholeNodes := log.perNode > 0 && kept%log.perNode == 0
		if kept == 0 || 10*kept > 9*peak || 4*kept > 3*peak && !isWholeNodes {
			continue
		}

		// 2. The group must have filled it on several days, and not have exceeded it for the last days of the log.
		at := levelAt(group.use, last.time)
		for group.use[at].milli > kept {
			at++
		}
		since := level{group.use[at].time, kept}
		filled := lists.Filter(group.rises[i+1:], func(rise level) bool { return rise.milli == kept })
		if log.end-since.time < shortest || filled[len(filled)-1].time-filled[0].time < demand.Day {
			continue
		}

		// 3. Of such levels, take the one that explains most waiting. A cut stops no running job, so jobs may have waited for
		// it earlier. The last start above the level needs a minute to happen in a replay too.
		if explained := log.waitingAt(group, since, peak); explained > most {
			from := min(since.time, group.firstWaitAt(level{last.time, kept}, peak))
			most, cut = explained, &level{max(from, last.time+int64(time.Minute)), kept}
		}
	}
	return cut
}

// firstWaitAt returns the first time from that of a level at which a waiting job would have fitted under a peak, but not under the
// level. It returns the largest time if there is none.
func (t *timeline) firstWaitAt(kept level, peak int64) int64 {
	first := int64(math.MaxInt64)
	for _, w := range t.waits {
		from := max(w.from, kept.time)
		for i := max(0, levelAt(t.use, from)); i < len(t.use) && max(from, t.use[i].time) < min(first, w.to); i++ {
			if needed := t.use[i].milli + w.milli; kept.milli < needed && needed <= peak {
				first = max(from, t.use[i].time)
			}
		}
	}
	return first
}

// waitingAt returns the ns for which later jobs waited at a level that their group has kept since some time. Those are the ns in
// which a job had room in the cluster and under the group's peak, but not under the level.
//
// It returns 0 unless those jobs waited for an hour in all, and those ns are a third of that, and most of the wait of two jobs.
func (log *timelines) waitingAt(group timeline, kept level, peak int64) (explained float64) {
	use := group.use[levelAt(group.use, kept.time):]
	atLevelWithin := func(i int, to, milli int64) int64 {
		if needed := use[i].milli + milli; needed <= kept.milli || needed > peak {
			return 0
		}
		return log.roomUntil(to, milli) - log.roomUntil(use[i].time, milli)
	}

	// The sums by size spare each of many waiting jobs its own pass over the levels.
	sums := map[int64][]int64{}
	atLevelUntil := func(at, milli int64) int64 {
		if sums[milli] == nil {
			sums[milli] = make([]int64, len(use))
			for i := 1; i < len(use); i++ {
				sums[milli][i] = sums[milli][i-1] + atLevelWithin(i-1, use[i].time, milli)
			}
		}
		i := levelAt(use, at)
		return sums[milli][i] + atLevelWithin(i, at, milli)
	}

	var all float64
	mostlyAtLevel := 0
	for _, w := range group.waits {
		if w.from < kept.time {
			continue
		}
		atLevel := atLevelUntil(w.to, w.milli) - atLevelUntil(w.from, w.milli)
		all, explained = all+float64(w.to-w.from), explained+float64(atLevel)
		if 2*atLevel > w.to-w.from {
			mostlyAtLevel++
		}
	}
	if all < float64(time.Hour) || 3*explained < all || mostlyAtLevel < 2 {
		return 0
	}
	return explained
}
