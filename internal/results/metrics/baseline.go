package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// A Baseline is today's cluster beside results that lack it, with the same policy, seeds and replays.
type Baseline struct {
	// Changes name what those results have and today's cluster lacks, apart from the axes that a sweep varies.
	Changes []string `json:"changes,omitempty"`
	// FollowsChoice says that the user of run has also asked for a comparison or the steps.
	FollowsChoice bool   `json:"follows_choice,omitempty"`
	Runs          []*Run `json:"runs"`             // one for each seed
	Demand        Demand `json:"demand,omitempty"` // of the first, which has no tables

	// IsOfStoredRun says that the Runs repeat a stored run, which need not be today's cluster.
	IsOfStoredRun bool `json:"of_stored_run,omitempty"`

	DemandByModel []ModelDemand `json:"demand_by_gpu_model,omitempty"`

	// Outage has both sides in the period of the what-if's outage. It is nil without one, and in a sweep.
	Outage *LogPeriod `json:"outage_period,omitempty"`
}

// IsWhole is false for nil, and for a stored baseline that lacks a run.
func (b *Baseline) IsWhole() bool {
	return b != nil && len(b.Runs) > 0 && !slices.Contains(b.Runs, nil)
}

// Demand has consecutive intervals from time 0.
type Demand []DemandInterval

// A DemandInterval has the mean numbers of GPUs since the end of the one before.
type DemandInterval struct {
	EndSeconds float64 `json:"end_seconds"`
	Capacity   float64 `json:"capacity_gpus"` // without the nodes that are out of service
	Running    float64 `json:"running_gpus"`
	Allocated  float64 `json:"allocated_gpus"` // to jobs that do not run
	Wanted     float64 `json:"wanted_gpus"`    // by waiting jobs
}

// MostIntervals is the number of intervals that remain legible in print.
const MostIntervals = 240

// RunningAccounts are those of the GPUs of running jobs.
var RunningAccounts = []ledger.Account{ledger.Useful, ledger.StallLocality, ledger.StallContention, ledger.Checkpoint, ledger.Lost}

// DemandOf merges the buckets of a run's timeline into at most MostIntervals.
func DemandOf(r *sim.Result) Demand {
	return intervalsOf(r, func(d *DemandInterval, bucket int, length int64) {
		d.addNodes(r, bucket, length, 0, r.Books.Models())
		for queue := range r.Config.Queues {
			d.Wanted += meanGPUs(r.Queue(bucket, queue, sim.WantedGPUs), length)
		}
	})
}

// intervalsOf calls add for each bucket, with the interval that has it and that interval's length in ns.
func intervalsOf(r *sim.Result, add func(d *DemandInterval, bucket int, length int64)) (d Demand) {
	buckets := r.Timeline.Buckets()
	each := (buckets + MostIntervals - 1) / MostIntervals

	for first := 0; first < buckets; first += each {
		last := min(first+each, buckets) - 1
		from, _ := r.Timeline.Span(first)
		_, to := r.Timeline.Span(last)
		if to == from {
			continue
		}

		interval := DemandInterval{EndSeconds: float64(to) / 1e9}
		for bucket := first; bucket <= last; bucket++ {
			add(&interval, bucket, to-from)
		}
		d = append(d, interval)
	}
	return d
}

// addNodes takes the GPU models [first, last) in a bucket of an interval that lasts some ns.
func (d *DemandInterval) addNodes(r *sim.Result, bucket int, length int64, first, last int) {
	sum := func(accounts ...ledger.Account) (total float64) {
		for model := first; model < last; model++ {
			for _, a := range accounts {
				total += meanGPUs(r.Account(bucket, model, a), length)
			}
		}
		return total
	}

	d.Capacity += sum(ledger.Accounts()...) - sum(ledger.Down, ledger.Cordoned, ledger.Spare)
	d.Running += sum(RunningAccounts...)
	d.Allocated += sum(AllocatedAccounts...)
}

// meanGPUs divides milli-GPU x ns by a length in ns.
func meanGPUs(time ledger.Uint128, length int64) float64 {
	return time.Float64() / float64(length) / topology.Milli
}
