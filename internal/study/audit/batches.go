package audit

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// This file finds pipelines and throttled arrays on a busy cluster, where their jobs seem to wait for nodes.

// A batch is the jobs that one user has submitted together, in the order of their starts.
type batch []*job

// A turn is the time in which a job waited for the earlier ones of its batch.
type turn struct {
	job *job
	hold
}

// adoptBatches is adoptHolds for the batches that ran a fixed number of jobs at a time.
func (s *sweep) adoptBatches(all Causes) bool {
	// 1. A batch is evidence only if later jobs got further nodes meanwhile. It can also just fill those that long jobs leave.
	const fewestPasses = 3
	var evident, serial []turn
	for _, b := range s.batches() {
		turns := b.turns()
		switch {
		case turns == nil || b.waitedAtLimits():
		case s.passes(b, turns) >= fewestPasses:
			evident = append(evident, turns...)
		case len(turns) == len(b)-1:
			serial = append(serial, turns...)
		}
	}

	// 2. Those must have a tenth of all waiting.
	const fewest = 20 // jobs, which rule out chance
	secondsOf := func(t turn) float64 { return max(0, min(t.heldUntil, s.last)-max(t.heldFrom, s.seenFrom)) }
	if len(evident) < fewest || 10*lists.Sum(lists.Map(evident, secondsOf)) <= all.sum() {
		return false
	}

	// 3. The site has such batches then. Few jobs can pass a large one, so any batch that ran one at a time counts too.
	for _, t := range slices.Concat(evident, serial) {
		t.job.hold = t.hold
	}
	s.hasDependencies = true
	return true
}

// batches has none for jobs without a user.
func (s *sweep) batches() (all []batch) {
	latest := map[string]int{}
	for _, i := range s.inOrderOfSubmission() {
		j := &s.jobs[i]
		switch at, hasBatch := latest[j.User]; {
		case j.User == "":
		case hasBatch && j.Submit-all[at][len(all[at])-1].Submit <= slack:
			all[at] = append(all[at], j)
		default:
			latest[j.User], all = len(all), append(all, batch{j})
		}
	}

	for _, b := range all {
		slices.SortStableFunc(b, func(x, y *job) int { return cmp.Compare(x.Start, y.Start) })
	}
	return all
}

// turns returns nil unless a batch seems to have limited its own running jobs.
func (b batch) turns() (turns []turn) {
	// 1. Find the most jobs that ran at once. One more round can follow by chance.
	ends := slices.Sorted(slices.Values(lists.Map(b, func(j *job) float64 { return j.End })))
	atOnce := 1
	for i, j := range b {
		ended, _ := slices.BinarySearch(ends, j.Start+1)
		atOnce = max(atOnce, i+1-ended)
	}
	if len(b) <= 2*atOnce {
		return nil
	}

	// 2. The batch must have run that many for most of the time. One that only lacks nodes grows and shrinks with what others leave.
	first, last := b[0], b[len(b)-1]
	var atPeak float64
	for i := atOnce; i < len(b); i++ {
		atPeak += max(0, ends[i-atOnce]-b[i-1].Start)
	}
	if 2*atPeak < last.Start-first.Start {
		return nil
	}

	// 3. On a cluster with room for all, each job would start as soon as one of those before it ends.
	freeAt := make([]float64, atOnce)
	for i, j := range b {
		next := slices.Index(freeAt, slices.Min(freeAt))
		start := max(j.Submit, freeAt[next])
		freeAt[next] = start + j.End - j.Start
		if i >= atOnce {
			turns = append(turns, turn{j, hold{heldFrom: max(j.Submit, first.Start), heldUntil: min(j.Start, ends[i-atOnce]), leastWait: start - j.Submit}})
		}
	}
	return turns
}

func (b batch) waitedAtLimits() bool {
	var waited Causes
	for _, j := range b {
		waited.add(j.waited, 1)
	}
	return 2*waited.Limits > waited.sum()
}

// passes counts the later jobs that started in place of the next of a batch, while that ran its most jobs.
func (s *sweep) passes(b batch, turns []turn) (count int) {
	atOnce := len(b) - len(turns)
	for i, t := range turns {
		fullFrom := b[atOnce+i-1].Start
		at, _ := slices.BinarySearchFunc(s.events, event{time: fullFrom}, byTime)
		for ; at < len(s.events) && s.events[at].time < t.heldUntil; at++ {
			if e := s.events[at]; e.running > 0 && e.job.wouldFollow(t.job) {
				count++
			}
		}
	}
	return count
}

// wouldFollow reports whether a job came after another, and has nothing that would let it start first.
func (j *job) wouldFollow(other *job) bool {
	sharesQuota := other.Quota == 0 || j.Queue == other.Queue
	isPeer := j.Priority <= other.Priority && j.QOS == other.QOS && j.Model == other.Model && sharesQuota
	isAsLarge := j.GPUs >= other.GPUs && j.CPUs >= other.CPUs && j.Memory >= other.Memory && j.Requested >= other.Requested
	return isPeer && isAsLarge && j.Submit > other.Submit+slack
}
