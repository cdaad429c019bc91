package rundir

import (
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// bucket is one interval of the run's timeline.
type bucket struct {
	run      *sim.Result
	at       int
	from, to int64
}

func bucketOf(r *Record, at int) bucket {
	b := bucket{run: r.Result, at: at}
	b.from, b.to = r.Result.Timeline.Span(at)
	return b
}

// buckets returns 0 for a result that was built without the engine.
func buckets(r *Record) int {
	if r.Result.Timeline == nil {
		return 0
	}
	return r.Result.Timeline.Buckets()
}

// ledgerRow is an account of a GPU model within a bucket.
type ledgerRow struct {
	bucket
	model   int
	account ledger.Account
}

func (b *ledgerRow) sum() ledger.Uint128 { return b.run.Account(b.at, b.model, b.account) }

var ledgerTable = newTable(ledgerFile, "one account of a GPU model in a time bucket, in time order", "",
	[]field[*ledgerRow]{
		number("time_ns", "ns", "start of the bucket, from the start of the scenario", always(func(b *ledgerRow) int64 { return b.from })),
		number("end_ns", "ns", "end of the bucket; buckets are equally wide, except that the last ends with the run", always(func(b *ledgerRow) int64 { return b.to })),
		str("model", "GPU model", true, func(b *ledgerRow) string { return b.run.Config.Cluster.Models[b.model] }),
		str("account", "ledger account", true, func(b *ledgerRow) string { return b.account.String() }),
		exact("milli_gpu_ns", "exact GPU-time: accounts sum to capacity x time, buckets to summary.json", (*ledgerRow).sum),
		gpuHours("gpu_hours", "milli_gpu_ns / 3.6e15", (*ledgerRow).sum),
	},
	func(r *Record) int { return buckets(r) * r.Result.Books.Models() * len(ledger.Accounts()) },
	func(r *Record, i int) *ledgerRow {
		accounts, models := len(ledger.Accounts()), r.Result.Books.Models()
		return &ledgerRow{bucketOf(r, i/accounts/models), i / accounts % models, ledger.Accounts()[i%accounts]}
	})

// queueRow is a queue within a bucket.
type queueRow struct {
	bucket
	queue int
}

func (q *queueRow) spec() *quota.Queue { return &q.run.Config.Queues[q.queue] }

func meanJobs(lane sim.QueueLane) func(q *queueRow) (float64, bool) {
	return func(q *queueRow) (float64, bool) { return q.mean(lane, 1) }
}

func meanGPUs(lane sim.QueueLane) func(q *queueRow) (float64, bool) {
	return func(q *queueRow) (float64, bool) { return q.mean(lane, 1000) }
}

// mean averages a lane over the bucket. It is null for an empty bucket.
func (q *queueRow) mean(lane sim.QueueLane, unit float64) (float64, bool) {
	if q.from == q.to {
		return 0, false
	}
	return q.run.Queue(q.at, q.queue, lane).Float64() / float64(q.to-q.from) / unit, true
}

// nominal returns the queue's nominal GPU quota over all flavors, and false if it has none.
func (q *queueRow) nominal() (gpus float64, ok bool) {
	if milli, changes := q.run.MeanQuota(q.queue, q.from, q.to); changes {
		return milli / 1000, true
	}
	for _, g := range q.spec().Resolved() {
		if !g.Covers[topology.GPU] {
			continue
		}
		ok = true
		for _, f := range g.Flavors {
			gpus += float64(f.Quota[topology.GPU].Nominal) / 1000
		}
	}
	return gpus, ok
}

// ofQuota makes a value null for queues without GPU quota.
func ofQuota(of func(q *queueRow) (float64, bool)) func(q *queueRow) (float64, bool) {
	return func(q *queueRow) (float64, bool) {
		if _, ok := q.nominal(); !ok {
			return 0, false
		}
		return of(q)
	}
}

func (q *queueRow) utilisation() (float64, bool) {
	nominal, _ := q.nominal()
	bound, ok := q.mean(sim.BoundGPUs, 1000)
	if nominal == 0 || !ok {
		return 0, false
	}
	return bound / nominal, true
}

var queuesTable = newTable(queuesFile, "one queue averaged over a time bucket, in time order", "",
	[]field[*queueRow]{
		number("time_ns", "ns", "start of the bucket, from the start of the scenario: the buckets of "+ledgerFile, always(func(q *queueRow) int64 { return q.from })),
		number("end_ns", "ns", "end of the bucket", always(func(q *queueRow) int64 { return q.to })),
		str("queue", "ClusterQueue", true, func(q *queueRow) string { return q.spec().Name }),
		str("cohort", "cohort of the queue; null if it has none", true, func(q *queueRow) string { return q.spec().Cohort }),
		float("pending_jobs", "jobs", "awaiting admission or readmission", meanJobs(sim.PendingJobs)),
		float("admitted_jobs", "jobs", "admitted, including running", meanJobs(sim.AdmittedJobs)),
		float("running_jobs", "jobs", "past their start barrier", meanJobs(sim.RunningJobs)),
		float("wanted_gpus", "GPUs", "requested by unbound pods of pending or admitted jobs, including jobs that never fit", meanGPUs(sim.WantedGPUs)),
		float("bound_gpus", "GPUs", "allocated to pods that are starting, held, running or checkpointing", meanGPUs(sim.BoundGPUs)),
		float("nominal_gpus", "GPUs", "nominal quota over all flavors; this and later columns are null without GPU quota", (*queueRow).nominal),
		float("charged_gpus", "GPUs", "quota reserved by admitted jobs", ofQuota(meanGPUs(sim.ChargedGPUs))),
		float("borrowed_gpus", "GPUs", "quota reserved above the nominal quota", ofQuota(meanGPUs(sim.BorrowedGPUs))),
		float("utilisation", "ratio", "bound_gpus over nominal_gpus; null if that is 0", (*queueRow).utilisation),
	},
	func(r *Record) int { return buckets(r) * len(r.Result.Config.Queues) },
	func(r *Record, i int) *queueRow {
		queues := len(r.Result.Config.Queues)
		return &queueRow{bucketOf(r, i/queues), i % queues}
	})

type point struct {
	time          int64
	metric, level string
	value         int64
}

var seriesFields = []field[point]{
	number("time_ns", "ns", "sample time, after the last cycle of that instant", always(func(p point) int64 { return p.time })),
	str("metric", "free; fgd (free but unusable by a typical pod); largest_gang (that fits one domain); unusable (free in domains that fit no waiting gang, or hosts that fit no pod)",
		true, func(p point) string { return p.metric }),
	str("level", "topology level; null for the whole cluster", true, func(p point) string { return p.level }),
	number("value", "milli-GPU", "sampled amount", always(func(p point) int64 { return p.value })),
}

var seriesTable = newTable(seriesFile, "one value of a fragmentation sample, in time order", "the scenario asks for samples (`sample: 10m`)", seriesFields,
	func(r *Record) int {
		if len(r.Result.Samples) == 0 {
			return -1
		}
		return len(r.Result.Samples) * pointsOf(r.Result)
	},
	func(r *Record, i int) point {
		points := pointsOf(r.Result)
		s, k := &r.Result.Samples[i/points], i%points
		levels := r.Result.Config.Cluster.Levels
		switch {
		case k == 0:
			return point{s.Time, "free", "", s.Free}
		case k == 1:
			return point{s.Time, "fgd", "", s.Fragment}
		case k == 2:
			return point{s.Time, "largest_gang", "", s.Largest[len(levels)]}
		case k%2 == 1:
			return point{s.Time, "largest_gang", levels[k/2-1], s.Largest[k/2-1]}
		}
		return point{s.Time, "unusable", levels[k/2-2], s.Unusable[k/2-2]}
	})

// pointsOf is how many values a sample has: three of the cluster and two of each level.
func pointsOf(r *sim.Result) int { return 3 + 2*len(r.Config.Cluster.Levels) }
