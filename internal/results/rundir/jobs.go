package rundir

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// jobView joins a job's outcome with its specification.
type jobView struct {
	*sim.JobRow
	position, source  int64
	stable            int64
	id, queue, tenant string
	recordedQueue     string
	local             string
	profile, verdicts string
	priority          int32
	recordedWait      int64 // -1 if there is none
	gpuModels         string
	neededModel       string
	bounds            *sim.Bounds // nil without a fabric
	levels            []string
}

// timed makes an instant null if it was never reached.
func timed(of func(j *jobView) int64) func(j *jobView) (int64, bool) {
	return func(j *jobView) (int64, bool) { return of(j), of(j) >= 0 }
}

// since is the time from eligibility to an instant; null if never reached or the job was carried.
func since(of func(j *jobView) int64) func(j *jobView) (int64, bool) {
	return func(j *jobView) (int64, bool) { return of(j) - j.Eligible(), of(j) >= 0 && !j.Carried }
}

// waited is a wait as the metrics count it; null if it never ends or the job was carried.
func waited(of func(*sim.JobRow) int64) func(j *jobView) (int64, bool) {
	return func(j *jobView) (int64, bool) { return of(j.JobRow), of(j.JobRow) >= 0 && !j.Carried }
}

var stateNames = [...]string{sim.Future: "future", sim.Queued: "queued", sim.Backoff: "backoff", sim.Admitted: "admitted",
	sim.Finished: "finished", sim.Failed: "failed", sim.Deactivated: "deactivated", sim.Cancelled: "cancelled", sim.Held: "held"}

var jobsTable = newTable(jobsFile, "a job of the trace, in the order of submission", "",
	slices.Concat(identityFields, lifecycleFields, disruptionFields(), speedFields, spentFields, stalledFields(), verdictFields, logFields, modelFields),
	func(r *Record) int { return r.Result.NumJobs() }, viewJob)

func viewJob(r *Record, i int) *jobView {
	cfg, row := r.Result.Config, new(r.Result.Row(i))
	spec := cfg.Job(i)
	v := &jobView{JobRow: row, position: int64(i), source: spec.Row, stable: int64(spec.StableID()), id: spec.ID,
		queue: queueName(cfg, row.Queue), tenant: spec.Tenant, priority: spec.Priority, verdicts: r.verdictsOn(i),
		recordedWait: spec.RecordedQueueWait(), recordedQueue: spec.RecordedQueue, neededModel: r.neededModel(i)}
	if bounds, ok := r.Result.BoundsOf(i); ok {
		v.bounds, v.levels = new(bounds), cfg.Cluster.Levels
	}
	if cfg.Stable != nil {
		v.stable = int64(cfg.Stable[i])
	}
	if spec.Queue != v.queue {
		v.local = spec.Queue
	}
	if spec.Model != nil {
		v.profile = spec.Model.Name
	}
	for k := range spec.PodSets {
		if models := spec.PodSets[k].Models; len(models) > 0 {
			v.gpuModels = strings.Join(models, ",")
			break
		}
	}
	return v
}

// neededModel names the group of a job among several GPU models, or is "".
func (r *Record) neededModel(job int) string {
	if r.models == nil {
		r.models = metrics.ModelGroups(r.Result.Config)
	}
	return r.models.NameOf(r.Result.Config.Template(job))
}

// verdictsOn returns the kinds of the verdicts that name a job.
func (r *Record) verdictsOn(job int) string {
	if r.named == nil {
		r.named = map[int32]string{}
		for i := range r.Result.Findings {
			f := &r.Result.Findings[i]
			for _, j := range f.Jobs {
				if kind := f.Kind.String(); r.named[j] == "" {
					r.named[j] = kind
				} else if !slices.Contains(strings.Split(r.named[j], ","), kind) {
					r.named[j] += "," + kind
				}
			}
		}
	}
	return r.named[int32(job)]
}

var identityFields = []field[*jobView]{
	number("job", "index", "position in the sorted trace, from 0", always(func(j *jobView) int64 { return j.position })),
	str("id", "id in the source", false, func(j *jobView) string { return j.id }),
	number("row", "index", "row in the original source", always(func(j *jobView) int64 { return j.source })),
	number("stable_id", "hash", "hash of id and row that keys random draws; unchanged by trace filters", always(func(j *jobView) int64 { return j.stable })),
	str("queue", "ClusterQueue", true, func(j *jobView) string { return j.queue }),
	str("local_queue", "LocalQueue, if the job was sent to one", true, func(j *jobView) string { return j.local }),
	str("tenant", "tenant or user", true, func(j *jobView) string { return j.tenant }),
	number("priority", "level", "larger values have higher priority", always(func(j *jobView) int64 { return int64(j.priority) })),
	str("profile", "model profile; null if the job does not communicate", true, func(j *jobView) string { return j.profile }),
	number("pods", "pods", "gang size", always(func(j *jobView) int64 { return int64(j.Pods) })),
	number("admitted_pods", "pods", "pods in the last admission; null if never admitted", func(j *jobView) (int64, bool) { return int64(j.Admitted), j.FirstAdmit >= 0 }),
	number("gpus_milli", "milli-GPU", "GPUs of all its pods", always(func(j *jobView) int64 { return j.GPUs })),
	str("gpu_models", "accepted GPU models, from the first PodSet that restricts them; null for any", true, func(j *jobView) string { return j.gpuModels }),
	number("work_ns", "ns", "work at ideal speed", always(func(j *jobView) int64 { return j.Work })),
	flag("carried", "carried over from before the trace window; excluded from wait statistics", func(j *jobView) bool { return j.Carried }),
}

var lifecycleFields = []field[*jobView]{
	str("state", "final state: future, queued, backoff, admitted, finished, failed, deactivated, cancelled, held", true, func(j *jobView) string { return stateNames[j.State] }),
	number("submit_ns", "ns", "submit, from the start of the scenario", always(func(j *jobView) int64 { return j.Submit })),
	number("first_admit_ns", "ns", "first admission; null if never reached", timed(func(j *jobView) int64 { return j.FirstAdmit })),
	number("start_ns", "ns", "first time the start barrier was met", timed(func(j *jobView) int64 { return j.FirstStart })),
	number("finish_ns", "ns", "end of a finished job", timed(func(j *jobView) int64 { return j.Finish })),
	number("admission_wait_ns", "ns", "submit to first admission or else cancellation, less held_ns", waited((*sim.JobRow).AdmissionWait)),
	number("wait_ns", "ns", "submit to start or else cancellation, less held_ns", waited((*sim.JobRow).Wait)),
	number("jct_ns", "ns", "job completion time: submit to finish, less held_ns", since(func(j *jobView) int64 { return j.Finish })),
	float("bounded_slowdown", "ratio", "jct_ns over work_ns (at least 10 s), at least 1",
		func(j *jobView) (float64, bool) {
			return metrics.BoundedSlowdown(j.JobRow), j.Finish >= 0 && !j.Carried
		}),
	number("run_ns", "ns", "time the job ran, lost progress included", always(func(j *jobView) int64 { return j.RunNanos })),
	number("requeues", "count", "returns to its queue", always(func(j *jobView) int64 { return int64(j.Requeues) })),
}

func disruptionFields() (fs []field[*jobView]) {
	for c := range sim.NumCauses {
		fs = append(fs, number("evictions_"+c.String(), "count", "evicted or ended "+metrics.CauseDocs[c],
			always(func(j *jobView) int64 { return int64(j.Evictions[c]) })))
	}
	return fs
}

var speedFields = []field[*jobView]{
	ratio("allreduce_slowdown", "all-reduce time over that of the best placement, averaged over its running time", func(j *jobView) float64 { return float64(j.AllReduce) / 1e6 }),
	ratio("locality_slowdown", "all-reduce slowdown from placement alone", func(j *jobView) float64 { return float64(j.Locality) / 1e6 }),
	ratio("contention_slowdown", "allreduce_slowdown over locality_slowdown", func(j *jobView) float64 { return metrics.Contention(j.JobRow) }),
	ratio("step_slowdown", "step time over the ideal one, averaged over its running time", func(j *jobView) float64 { return float64(j.Step) / 1e6 }),
	str("bottleneck", "link that limited its all-reduce longest: nvlink, nic or a level's uplink", true, (*jobView).bottleneck),
}

var spentFields = []field[*jobView]{
	gpuHours("useful_gpu_hours", "the job's part of the account useful", func(j *jobView) ledger.Uint128 { return j.Spent.Useful }),
	gpuHours("stall_locality_gpu_hours", "its part of stall_locality", func(j *jobView) ledger.Uint128 { return j.Spent.StallLocality }),
	gpuHours("stall_contention_gpu_hours", "its part of stall_contention", func(j *jobView) ledger.Uint128 { return j.Spent.StallContention }),
	gpuHours("lost_gpu_hours", "running time whose progress was discarded", func(j *jobView) ledger.Uint128 { return j.Spent.Lost }),
}

var verdictFields = []field[*jobView]{
	str("refusal", "latest blocking reason, as in the blocked_* accounts; null if never blocked", true, func(j *jobView) string { return j.Refusal.String() }),
	str("verdicts", "verdicts that name the job, separated by commas: deadlock, livelock, starvation, never_fits", true, func(j *jobView) string { return j.verdicts }),
	flag("never_fits", "requests more than the empty cluster or the full quota", func(j *jobView) bool { return j.NeverFits }),
	str("message", "the scheduler's message for a job still queued at the end", true, func(j *jobView) string { return j.Message }),
}

var logFields = []field[*jobView]{
	number("recorded_wait_ns", "ns", "wait in the log that the job comes from, less its recorded hold; null if it has none", timed(func(j *jobView) int64 { return j.recordedWait })),
	number("held_ns", "ns", "time after submit in which a dependency, a begin time or its array kept it on hold", always(func(j *jobView) int64 { return j.Held })),
	number("cancel_ns", "ns", "when it was cancelled; null if it was not", func(j *jobView) (int64, bool) { return j.CancelledAt, j.State == sim.Cancelled }),
	str("recorded_queue", "queue in the log, if the scenario pools or routes its jobs", true, func(j *jobView) string { return j.recordedQueue }),
}

var modelFields = []field[*jobView]{
	str("needed_gpu_model", "the only GPU model on which it may run, or several; null without GPUs, or if the cluster has one model", true,
		func(j *jobView) string { return j.neededModel }),
}

// StateNamed returns the state that a value of the column state stands for, or sim.Future for an unknown one.
func StateNamed(name string) sim.JobState {
	return sim.JobState(max(slices.Index(stateNames[:], name), int(sim.Future)))
}

// bottleneck names the link class that limited the job longest; "" if it does not communicate.
func (j *jobView) bottleneck() string {
	if j.bounds == nil {
		return ""
	}
	p, ok := j.bounds.Bottleneck()
	if !ok {
		return ""
	}
	return p.Name(j.levels)
}

func stalledFields() []field[*jobView] {
	var fs []field[*jobView]
	for _, p := range metrics.Bottlenecks() {
		fs = append(fs, float("stalled_"+p.String()+"_gpu_hours", "GPU-hours",
			"stall time with the bottleneck "+metrics.BottleneckDocs[p]+"; null without a fabric",
			func(j *jobView) (float64, bool) {
				if j.bounds == nil {
					return 0, false
				}
				return metrics.Hours(j.bounds.Stalled[p]), true
			}))
	}
	return fs
}
