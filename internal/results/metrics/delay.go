package metrics

import (
	"math"
	"math/big"
	"slices"

	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The metrics that the ranking of runs rests on.
const (
	JobDelay     = "delay.job_seconds"
	WorkDelay    = "delay.work_seconds"
	LongestDelay = "delay.max_seconds"
	UndoneWork   = "work.undone_gpu_hours"
	UndoneJobs   = "work.undone_jobs"
)

// workPrefix begins the names of the metrics that describe the jobs submitted in the window.
const workPrefix = "work."

// delays sums the outcomes of some jobs that were submitted in the measurement window.
type delays struct {
	jobs     int
	finished int // or cancelled
	undone   int // can never finish
	endless  int // never end by design, such as services
	unknown  int // were cut off by until, and could not be followed to their end

	// The sums are exact integers, so that the order of the jobs changes no digit of a metric.
	submittedWork, finishedWork, undoneWork uint128.Uint128 // ideal milli-GPU-ns; endless jobs have none

	sum      exactSum // of the finished jobs' delays, ns
	weighted exactSum // of the same delays, each times the job's ideal milli-GPU-ns
	longest  int64    // ns

	squares uint128.Uint128 // of the same delays, in whole seconds
}

// exactSum is a sum of up to 2^32 products of a 128-bit weight and an int64. It has a signed sum for
// each 32 bits of the weights, lowest first, which is several times faster than a big.Int.
type exactSum [4]uint128.Uint128

func (s *exactSum) add(weight uint128.Uint128, value int64) {
	s[0].AddSigned(weight.Lo&math.MaxUint32, value)
	s[1].AddSigned(weight.Lo>>32, value)
	s[2].AddSigned(weight.Hi&math.MaxUint32, value)
	s[3].AddSigned(weight.Hi>>32, value)
}

func (s *exactSum) value() *big.Int {
	sum := new(big.Int)
	for _, part := range slices.Backward(s[:]) {
		signed := big.NewInt(int64(part.Hi))
		signed.Lsh(signed, 64).Add(signed, new(big.Int).SetUint64(part.Lo))
		sum.Lsh(sum, 32).Add(sum, signed)
	}
	return sum
}

// inWindow reports whether the ranking covers a job.
func inWindow(row *sim.JobRow, w sim.Window) bool {
	return row.State != sim.Future && !row.Carried && w.From <= row.Submit && row.Submit <= w.To
}

// idealGPUHours is the work of a job at ideal speed.
func idealGPUHours(row *sim.JobRow) float64 {
	return float64(row.GPUs) / topology.Milli * float64(row.Work) / 3600e9
}

func isEndless(row *sim.JobRow) bool { return row.Work >= workloads.MaxTime }

// add takes the results of sim.Result.Outcome.
func (d *delays) add(row *sim.JobRow, final bool) {
	d.jobs++
	if isEndless(row) {
		d.endless++
		return
	}
	work := uint128.Product(uint64(row.GPUs), uint64(row.Work))
	if !row.Abandoned {
		d.submittedWork.Add(work)
	}
	switch {
	case row.State == sim.Cancelled:
		// Its work is not wanted any more, but its wait counts, so that every policy is judged by the same jobs.
		d.addDelay(work, row.CancelledAt-row.Eligible()-row.RunNanos)
	case !final:
		d.unknown++
	case row.Finish < 0:
		d.undone++
		d.undoneWork.Add(work)
	default:
		d.addDelay(work, row.Finish-row.Eligible()-row.Work)
	}
}

func (d *delays) addDelay(work uint128.Uint128, delay int64) {
	d.finished++
	d.finishedWork.Add(work)
	if delay == 0 {
		return
	}
	d.longest = max(d.longest, delay)
	seconds := uint64(max(delay, -delay) / 1e9)
	d.squares.AddProduct(seconds, seconds)
	d.sum.add(uint128.Uint128{Lo: 1}, delay)
	d.weighted.add(work, delay)
}

// meanSeconds divides a sum of ns by its total weight, which must not be 0.
func meanSeconds(sum, weight *big.Int) float64 {
	divisor := new(big.Int).Mul(weight, big.NewInt(1e9))
	mean, _ := new(big.Rat).SetFrac(sum, divisor).Float64()
	return mean
}

// The jobs of unknown outcome are those that take longest, so a mean without them would flatter.

func (d *delays) jobDelay() (float64, bool) {
	if d.unknown > 0 || d.finished == 0 {
		return 0, false
	}
	return meanSeconds(d.sum.value(), big.NewInt(int64(d.finished))), true
}

func (d *delays) workDelay() (float64, bool) {
	if d.unknown > 0 || d.finishedWork.IsZero() {
		return 0, false
	}
	return meanSeconds(d.weighted.value(), bigInt(d.finishedWork)), true
}

func (d *delays) undoneHours() (float64, bool) { return Hours(d.undoneWork), d.unknown == 0 }

func delayMetrics() []Metric {
	const of = " submitted in the window"
	return []Metric{
		{JobDelay, "s", Lower, false, "finish less submission less ideal duration; mean over the finished jobs" + of + ", followed past until",
			func(f *aggregates) (float64, bool) { return f.delays.jobDelay() }},
		{WorkDelay, "s", Lower, false, "mean delay of the jobs, weighted by their ideal GPU-hours",
			func(f *aggregates) (float64, bool) { return f.delays.workDelay() }},
		{LongestDelay, "s", Lower, false, "the longest delay of those jobs",
			func(f *aggregates) (float64, bool) {
				return float64(f.delays.longest) / 1e9, f.delays.unknown == 0 && f.delays.finished > 0
			}},
		{UndoneWork, "GPU-hours", Lower, true, "ideal GPU-hours of the jobs" + of + " that can never finish",
			func(f *aggregates) (float64, bool) { return f.delays.undoneHours() }},
		count(UndoneJobs, "jobs", Lower, "the number of those jobs", func(f *aggregates) int { return f.delays.undone }),
		{"work.submitted_gpu_hours", "GPU-hours", Neutral, true, "ideal GPU-hours of the jobs" + of + ", except endless ones",
			func(f *aggregates) (float64, bool) { return Hours(f.delays.submittedWork), true }},
		count("work.jobs", "jobs", Neutral, "jobs"+of, func(f *aggregates) int { return f.delays.jobs }),
		count("work.endless_jobs", "jobs", Neutral, "jobs"+of+" that never end, such as services; they prevent a ranking",
			func(f *aggregates) int { return f.delays.endless }),
		count("work.unknown_jobs", "jobs", Neutral, "jobs"+of+" that could not be followed to their end; they make the delays null",
			func(f *aggregates) int { return f.delays.unknown }),
		{"window.offered_load", "ratio", Neutral, true, "work.submitted_gpu_hours over the capacity in the window, with rented pools at their largest",
			func(f *aggregates) (float64, bool) {
				capacity := Hours(f.window.capacity()) + f.unrentedHours()
				return Hours(f.delays.submittedWork) / capacity, capacity > 0
			}},
		hoursMetric("window.badput_gpu_hours", Lower, "GPU-hours in the window that were neither useful, without demand, down, cordoned nor spare; they explain losses and never rank",
			func(f *aggregates) ledger.Uint128 { return f.window.sum(IsBadput) }),
		pricedMetric("cost.badput", "window.badput_gpu_hours", Lower, func(c *Cost) float64 { return c.Badput }),
		{"gpus.capacity", "GPUs", Neutral, true, "owned GPUs of the cluster; their mean in the window if nodes are delivered or retired", (*aggregates).clusterGPUs},
	}
}

// IsBadput reports whether the time in an account is lost to the jobs.
func IsBadput(a ledger.Account) bool {
	return a != ledger.Useful && a != ledger.NoDemand && a != ledger.Down && a != ledger.Cordoned && a != ledger.Spare
}

func (f *aggregates) clusterGPUs() (float64, bool) {
	if f.run.Config == nil || f.run.Config.Cluster == nil {
		return 0, false
	}
	milli := float64(f.run.Config.Cluster.Capacity()[topology.GPU] - rentedGPUs(f.run))
	absent := f.window.accounts[ledger.Absent]
	absent.Sub(unrentedTime(f.run))
	if !absent.IsZero() {
		milli -= absent.Float64() / float64(f.span.To-f.span.From)
	}
	return milli / topology.Milli, true
}

// hasJobs reports whether a result has the job of each row. One that a program built may not.
func hasJobs(r *sim.Result) bool { return r.Config != nil && r.Config.NumJobs() == r.NumJobs() }
