package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Some settings leave a scheduler no stable state. Under Kueue's fair sharing, job A preempts B by its share, C reclaims its
// quota from A, and B preempts C by priority, several times a second. The real Kueue does the same. This file finds such
// loops under any policy, and loopskip.go keeps a run from spending its time in them.

const (
	// An eviction is quick if it follows the job's last one within quickGap. A run skips rounds only after quickPerRun of those.
	quickGap    = 60 * int64(1e9)
	quickPerRun = 1000

	// A job is a member of a loop after roundsOfMember evictions in a row. Preemptions may be up to preemptionGap apart, because a
	// round of many jobs can take over a minute. Timeouts must be quick, since an ordinary timeout of some minutes is no loop.
	roundsOfMember = 10
	preemptionGap  = 300 * int64(1e9)

	leastOverlap = 10 // a Loop names the members that took part for at least a tenth of its time
)

// A Loop is the longest time for which a job stood still because it was evicted again and again.
type Loop struct {
	// Jobs has that job first, and then the jobs that were evicted with it or that kept preempting them. It is nil
	// if no job stood still.
	Jobs        []int32
	From, Nanos int64
	IsEndless   bool // the run ended because nothing can break the loop

	// SkippedNanos is the time for which the engine skipped rounds of any loop of the run. If it is not 0, the counts of
	// evictions and requeues are lower bounds.
	SkippedNanos int64
}

// A streak is a series of evictions of one job, which follow each other closely.
type streak struct {
	job       int32
	count     int
	from, to  int64       // of the first eviction, and of the last eviction or the end of the last rest that stopped the job
	skipped   int64       // ns of rests since the last eviction, which do not count towards the gap
	key       evictionKey // of the last eviction
	preemptor int32       // the last job that has preempted it twice in a row, or noPreemptor
	keepsOn   bool        // the job can run without the pods that it loses, and so does not stand still
	lostRuns  int         // since the news, the evictions that ended a run which had lasted through a rest
	gpus      []gpuMeter  // by model
	usualGPUs []int64     // by model, the mean milli-GPU of its pods before the first rest; nil until then
}

// loopWatch has the loops of a run.
type loopWatch struct {
	quick   int       // evictions so far
	rounds  int       // evictions in streaks so far
	maySkip bool      // the quick evictions have reached quickPerRun
	all     []*streak // that have reached roundsOfMember
	members []*streak // those of all that may still go on
	rest
}

// noteRound counts an eviction of a job or of one of its pods. The pods that a job loses before it gets any back are one eviction.
// An eviction that repeats no earlier one does not count, since a stream of urgent jobs that each preempt once is no loop.
func (e *Engine) noteRound(j int32, key evictionKey, repeats bool) {
	l, jb := &e.loops, &e.jobs[j]
	isNewRound := repeats && jb.isBack && !l.isStopping
	jb.isBack = false
	if !isNewRound {
		return
	}
	previous, isClose := jb.roundAt, e.followsClosely(j, key.cause)
	isSecondOfPeriod := jb.roundPeriod == l.period
	jb.roundAt, jb.roundPeriod, jb.roundRested = e.now, l.period, l.skipped
	if !isClose {
		jb.streak = nil
		return
	}

	s := jb.streak
	if s == nil {
		s = &streak{job: j, from: previous, preemptor: noPreemptor, key: key, gpus: e.meterGPUs(j)}
		jb.streak = s
	}
	if key.preemptor == s.key.preemptor {
		s.preemptor = key.preemptor
	}
	s.key, s.to, s.skipped, s.keepsOn = key, e.now, 0, jb.running
	s.count++
	if previous <= jb.runningSince && l.newsAt <= jb.runningSince && jb.runningSince < l.restedAt {
		s.lostRuns++
	}
	l.rounds++
	if e.now-previous < quickGap { // the time of a rest or a pause counts here
		l.quick++
	}
	jb.hasLooped = jb.hasLooped || l.maySkip || s.count == roundsOfMember
	if s.count == roundsOfMember {
		e.dropFormerMembers()
		l.all, l.members = append(l.all, s), append(l.members, s)
	}
	if !l.maySkip && l.quick >= quickPerRun { // the run has not looked for news so far
		l.maySkip = true
		e.noteNews()
	} else if l.maySkip && s.count >= roundsOfMember && isSecondOfPeriod {
		e.considerRest(previous, key)
	}
}

// endPause follows a pause of the controllers, which began at some time after a livelock within an instant. The members that were
// evicted in that instant have stood still since, as they do in a rest.
func (e *Engine) endPause(from int64) {
	l, length := &e.loops, e.now-from
	isLoop := false
	for _, s := range l.members {
		if jb := &e.jobs[s.job]; jb.streak == s && jb.roundAt == from && !jb.running {
			s.to, s.skipped, isLoop = e.now, length, true
		}
	}
	if isLoop {
		l.skipped += length
	}
}

// followsClosely reports whether an eviction of a job with some cause would now continue a streak. The time of a rest does not count.
func (e *Engine) followsClosely(j int32, cause Cause) bool {
	gap := quickGap
	if cause == CausePreempted {
		gap = preemptionGap
	}
	jb, now := &e.jobs[j], e.now
	if e.loops.isResting {
		now = e.loops.restFrom
	}
	if jb.roundAt >= e.loops.newsAt {
		now -= e.loops.skipped - jb.roundRested
	} else if jb.streak != nil { // after news, only the rests in which the job stood still are left out
		now -= jb.streak.skipped
	}
	return jb.roundAt >= 0 && now-jb.roundAt < gap
}

// goesOn reports whether the streak of a member can still get a further eviction.
func (e *Engine) goesOn(s *streak) bool {
	return e.jobs[s.job].streak == s && e.followsClosely(s.job, s.key.cause)
}

func (e *Engine) dropFormerMembers() {
	e.loops.members = slices.DeleteFunc(e.loops.members, func(s *streak) bool { return !e.goesOn(s) })
}

// LoopNanos returns for how long a job has stood still in a loop of evictions that goes on, or 0. It is for the View of Engine.Inspect.
func (v View) LoopNanos() (longest int64) {
	for _, s := range v.e.loops.members {
		if !s.keepsOn && v.e.goesOn(s) {
			longest = max(longest, s.to-s.from)
		}
	}
	return longest
}

// longestLoop returns Result.Loop. A loop that ends the run precedes any other.
func (e *Engine) longestLoop() Loop {
	l := &e.loops
	loop := Loop{SkippedNanos: l.skipped}
	if l.isResting {
		loop.SkippedNanos += max(0, e.now-l.restFrom)
	}

	// 1. Find the streak that stopped its job for longest.
	end := func(s *streak) int64 {
		if l.isResting && slices.Contains(l.stopped, s) {
			return max(s.to, e.now)
		}
		return s.to
	}
	stopped := lists.Filter(l.all, func(s *streak) bool { return !s.keepsOn })
	if endless := lists.Filter(stopped, e.goesOn); endless != nil && e.endsInLivelock() {
		stopped, loop.IsEndless = endless, true
	}
	if stopped == nil {
		return loop
	}
	longest := slices.MaxFunc(stopped, func(a, b *streak) int { return cmp.Compare(end(a)-a.from, end(b)-b.from) })
	loop.From, loop.Nanos = longest.from, end(longest)-longest.from

	// 2. Name the jobs that took part in it, and then their preemptors, which may never have been admitted.
	overlap := func(s *streak) int64 { return min(end(s), end(longest)) - max(s.from, longest.from) }
	members := lists.Filter(stopped, func(s *streak) bool { return s != longest && overlap(s) >= loop.Nanos/leastOverlap })
	slices.SortStableFunc(members, func(a, b *streak) int { return cmp.Compare(overlap(b), overlap(a)) })
	members = slices.Insert(members, 0, longest)
	for _, s := range members {
		loop.Jobs = lists.AppendNew(loop.Jobs, s.job)
	}
	for _, s := range members {
		if s.preemptor != noPreemptor {
			loop.Jobs = lists.AppendNew(loop.Jobs, s.preemptor)
		}
	}
	return loop
}
