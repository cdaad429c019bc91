package audit

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the times in which jobs waited on an idle cluster.

// OutagesOf returns each hour or more in which under 5 % of some milli-GPU were in use while three jobs waited. A time in which a
// waiting job does not fit beside the running ones is none, since the scheduler then drains the cluster for that job.
func OutagesOf(jobs []Job, gpus int64) (outages []Outage) {
	const shortest, fewestWaiting = 3600, 3
	type change struct {
		time                   float64
		gpus, waiting, running int64
	}

	hasGPUJobs := slices.ContainsFunc(jobs, func(j Job) bool { return j.GPUs > 0 })
	changes := make([]change, 0, 3*len(jobs))
	for _, j := range jobs {
		if j.GPUs > 0 || !hasGPUJobs { // the others often wait for another partition
			changes = append(changes, change{j.Submit, j.GPUs, 1, 0}, change{j.Start, j.GPUs, -1, 1}, change{j.End, j.GPUs, 0, -1})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.time, b.time) })

	var used, waiting int64
	waitingBySize := map[int64]int64{}
	isDraining := func() bool {
		for size, count := range waitingBySize {
			if count > 0 && used > 0 && used+size > gpus {
				return true
			}
		}
		return false
	}

	for i := 1; i < len(changes); i++ {
		c, until := changes[i-1], changes[i].time
		used += c.running * c.gpus
		waiting += c.waiting
		waitingBySize[c.gpus] += c.waiting

		isIdle := until > c.time && 20*used < gpus && waiting >= fewestWaiting
		switch last := len(outages) - 1; {
		case !isIdle || isDraining():
		case last >= 0 && outages[last].To == c.time:
			outages[last].To = until
		default:
			outages = append(outages, Outage{c.time, until})
		}
	}
	return lists.Filter(outages, func(o Outage) bool { return o.To-o.From >= shortest })
}

// isSeen is false for an outage at either end of the log, where jobs that the log lacks may have had the GPUs. Earlier jobs do not
// explain one that outlasts the first days by another.
func (s *sweep) isSeen(o Outage) bool {
	return (o.From >= s.seenFrom || o.To > s.seenFrom+secondsOfDay) && o.From < s.last
}

// outage explains the waiting for an idle cluster, and for the backlog that it leaves.
func (q *inquiry) outage() *finding {
	explains := func(_ *job, open Causes) Causes {
		return Causes{Outages: open.Outages, Nodes: open.backlog, backlog: open.backlog}
	}
	return &finding{
		evidence:    metrics.CauseDetail{Outages: q.describeOutages(q.sweep)},
		explains:    explains,
		isSuspicion: q.sweep.mayHaveBeenDeadlocked(),
		absences:    lists.Map(q.sweep.outages, func(o Outage) Absence { return Absence{o.From, o.To, q.log.GPUs} }),
	}
}

func (a *Audit) describeOutages(s *sweep) *metrics.RecordedOutages {
	// Short jobs that run in a drain divide it, so outages with less between them are one.
	const apart = 12 * 3600
	described := &metrics.RecordedOutages{}
	var begin, length, longest float64
	outages := s.withDrains(s.outages)
	for i, o := range outages {
		if i == 0 || o.From-outages[i-1].To >= apart {
			described.Count++
			begin, length = o.From, 0
		}
		length += o.To - o.From
		described.Seconds += o.To - o.From
		if length > longest {
			longest, described.LongestDay = length, dayOf(begin-s.first)
			described.LongestDate = a.dateOf(begin)
		}
	}
	return described
}

// withDrains lets each of some outages begin with its drain.
func (s *sweep) withDrains(outages []Outage) []Outage {
	var lastEnd float64
	return lists.Map(outages, func(o Outage) Outage {
		o.From, lastEnd = max(s.drainBefore(o.From), lastEnd), o.To
		return o
	})
}

// drainBefore returns the time from which jobs waited and others ended, but none started until an outage began. Both are in seconds.
func (s *sweep) drainBefore(outage float64) float64 {
	lastStart, waitsFrom := s.first, outage
	for _, j := range s.jobs {
		if j.Start <= outage {
			lastStart = max(lastStart, j.Start)
		} else {
			waitsFrom = min(waitsFrom, j.Submit)
		}
	}

	firstEnd := outage
	for _, j := range s.jobs {
		if j.End > lastStart {
			firstEnd = min(firstEnd, j.End)
		}
	}
	return max(firstEnd, waitsFrom)
}
