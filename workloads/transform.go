package workloads

import (
	"cmp"
	"fmt"
	"math"
	"math/bits"
	"slices"
)

// Sort stably orders jobs by (submit, row), with carried jobs first within an instant. Sorted input
// costs one pass; other input needs a temporary copy.
func Sort(jobs []Job) {
	order := make([]sortKey, len(jobs))
	for i := range jobs {
		order[i] = sortKey{jobs[i].Submit, !jobs[i].Carried, jobs[i].Row, i}
	}
	if slices.IsSortedFunc(order, sortKey.compare) {
		return
	}
	slices.SortStableFunc(order, sortKey.compare)
	for start := range order { // cycle by cycle, because a copy of all jobs would double the memory
		if order[start].index == start {
			continue
		}
		first, i := jobs[start], start
		for from := order[i].index; from != start; from = order[i].index {
			jobs[i], order[i].index, i = jobs[from], i, from
		}
		jobs[i], order[i].index = first, i
	}
}

// sortKey holds a job's sort fields and original index. It is cheaper to move than a Job.
type sortKey struct {
	submit int64
	fresh  bool // not carried
	row    int64
	index  int
}

func (a sortKey) compare(b sortKey) int {
	if a.submit == b.submit && a.fresh != b.fresh {
		if a.fresh {
			return 1
		}
		return -1
	}
	return cmp.Or(cmp.Compare(a.submit, b.submit), cmp.Compare(a.row, b.row), cmp.Compare(a.index, b.index))
}

// Carry selects how Window treats jobs that are running when the window begins.
type Carry uint8

// CarryNone drops running jobs, so the cluster starts empty; CarryRunning keeps their remainder.
const (
	CarryNone Carry = iota
	CarryRunning
)

// Window returns the jobs submitted in [from, to), with from as the new time zero, in the
// order of Sort. The jobs given are left alone; those returned share their PodSets.
//
// CarryRunning adds the jobs that run at from under the assumption that they started
// when they were submitted. They are submitted at zero with what is left of their
// duration and time limit, before all others, and flagged Carried.
func Window(jobs []Job, from, to int64, carry Carry) []Job {
	var kept []Job
	for _, j := range jobs {
		switch {
		case j.Submit >= from && j.Submit < to:
			j.Submit -= from
			kept = append(kept, j)
		case carry == CarryRunning && j.Submit < from && j.runsAt(from):
			kept = append(kept, j.remainder(from))
		}
	}
	Sort(kept)
	return kept
}

// runsAt reports whether a job that started at its submission still runs at t, having
// neither finished nor met its time limit.
func (j *Job) runsAt(t int64) bool {
	ran := t - j.Submit
	if j.Cancels() && ran >= j.Conditions.CancelAfter {
		return false
	}
	return ran < j.Work() && (j.TimeLimit == 0 || ran < j.TimeLimit)
}

// remainder returns the unfinished part of a job that is running at t.
func (j Job) remainder(t int64) Job {
	ran := t - j.Submit
	j.Submit, j.Carried = 0, true
	j.Conditions = j.Conditions.running(ran)
	j.Duration, j.Completions = j.Work()-ran, min(j.Completions, j.Pods())
	if j.TimeLimit > 0 {
		j.TimeLimit -= ran
	}
	if j.RequestedTime > 0 && j.RequestedTime != Unlimited {
		j.RequestedTime = max(1, j.RequestedTime-ran)
	}
	return j
}

// loadScale is the resolution of ScaleLoad: factors count in parts of 1e-9, so that a
// factor written in decimals means exactly that.
const loadScale = 1e9

// ScaleLoad divides submission times by x and keeps durations. It uses integers, with x to nine
// decimals, and rounds half up to the ns. Rounding can create ties: call Sort afterwards.
//
// It fails without changes unless x is in [1e-9, 1e9] and every submission is in [0, MaxTime]
// before and after.
func ScaleLoad(jobs []Job, x float64) error {
	if !(x >= 1/loadScale && x <= loadScale) {
		return fmt.Errorf("load scale is %v: expected a number from 1e-9 to 1e9", x)
	}
	divisor := uint64(math.Round(x * loadScale))
	submits := make([]int64, len(jobs))
	for i := range jobs {
		t, ok := divide(jobs[i].Submit, divisor)
		if !ok {
			return fmt.Errorf("load scale is %v: job %q, submitted at %d ns, would leave the range from 0 to 100 years",
				x, jobs[i].ID, jobs[i].Submit)
		}
		submits[i] = t
	}
	for i := range jobs {
		jobs[i].Submit = submits[i]
	}
	return nil
}

// divide returns round(t x 1e9 / divisor), and false if t or the result is outside [0, MaxTime].
func divide(t int64, divisor uint64) (int64, bool) {
	if t < 0 || t > MaxTime {
		return 0, false
	}
	hi, lo := bits.Mul64(uint64(t), loadScale)
	lo, carry := bits.Add64(lo, divisor/2, 0)
	hi += carry
	if hi >= divisor {
		return 0, false
	}
	quotient, _ := bits.Div64(hi, lo, divisor)
	return int64(quotient), quotient <= uint64(MaxTime)
}
