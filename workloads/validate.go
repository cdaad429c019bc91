package workloads

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// Unlimited is the RequestedTime of a job that has no time limit, unlike one whose limit is not known. Slurm plans such a job with
// the MaxTime of its partition, or else with a year. Its limits are whole minutes, so the extra second keeps this apart from 365 days.
const Unlimited = (365*24*3600 + 1) * int64(1e9)

// Bounds on a job's values. They keep the sum of two times below 2^63 and a job's work (milli-GPU x
// ns) below 2^92, so that a 128-bit ledger of 2^35 jobs cannot overflow.
const (
	MaxTime     = 100 * 365 * 24 * 3600 * int64(1e9) // ns, of any one time: 100 years
	MaxGPUs     = 1_000_000                          // whole GPUs of one job
	MaxPods     = 1_000_000                          // pods of one job
	MaxQuantity = 1 << 60                            // milli-cores or bytes of one job
	MaxStep     = 24 * 3600 * int64(1e9)             // ns of computation of one training step
	MaxGradient = 1 << 50                            // bytes all-reduced in one step
)

// FieldError reports an invalid job field. The caller adds the job's position.
type FieldError struct {
	Field   string
	Problem string
}

// Error returns "field: problem".
func (e *FieldError) Error() string { return e.Field + ": " + e.Problem }

func fieldError(field, format string, args ...any) error {
	return &FieldError{field, fmt.Sprintf(format, args...)}
}

// Validate returns a *FieldError if a value is out of range, the job has no pods, or its fields
// contradict each other. A job without PodSets is checked by its GPUs, before Shape.
func Validate(j *Job) error {
	if err := validateNumbers(j); err != nil {
		return err
	}
	if j.CheckpointInterval > 0 && j.Duration/j.CheckpointInterval > maxCheckpoints {
		return fieldError("checkpoint.interval", "%d ns means more than a million checkpoints", j.CheckpointInterval)
	}
	if err := validatePodSets(j.PodSets); err != nil {
		return err
	}
	if n := j.Pods(); j.Completions != 0 && (len(j.PodSets) != 1 || j.Completions < n || int64(j.Completions)/int64(max(n, 1)) > maxCheckpoints) {
		return fieldError("completions", "%d: expected one PodSet, and 1 to 1,000,000 times its %d pods", j.Completions, n)
	}
	if err := cmp.Or(validateRestarts(j), validateRoles(j), validateLifecycle(j)); err != nil {
		return err
	}
	if err := cmp.Or(validateSlurm(&j.Slurm), validateConditions(j.Conditions)); err != nil {
		return err
	}
	return validateModel(j.Model)
}

func validateRestarts(j *Job) error {
	for i, r := range j.Restarts {
		field := fmt.Sprintf("restarts[%d]", i)
		err := checkRanges(
			limit{field + ".time", r.Time, 0, MaxTime, "ns"},
			limit{field + ".ready", r.Ready, 0, MaxTime, "ns"},
			limit{field + ".rank", int64(r.Rank), AllPods, int64(j.Pods()) - 1, "of a pod"},
		)
		if err != nil {
			return err
		}
	}
	return nil
}

// maxCheckpoints bounds the checkpoints of a job, since each is an event.
const maxCheckpoints = 1_000_000

func validateNumbers(j *Job) error {
	return checkRanges(
		limit{"submit", j.Submit, 0, MaxTime, "ns"},
		limit{"duration", j.Duration, 0, MaxTime, "ns"},
		limit{"gpus", int64(j.GPUs), 0, MaxGPUs, "GPUs"},
		limit{"time_limit", j.TimeLimit, 0, MaxTime, "ns"},
		limit{"requested_time", j.RequestedTime, 0, MaxTime, "ns"},
		limit{"admitted_limit", j.AdmittedLimit, 0, MaxTime, "ns"},
		limit{"checkpoint.interval", j.CheckpointInterval, 0, MaxTime, "ns"},
		limit{"checkpoint.cost", j.CheckpointCost, 0, MaxTime, "ns"},
		limit{"startup", j.Startup, math.MinInt64, MaxTime, "ns"},
		limit{"cpu", j.CPU, 0, MaxQuantity, "milli-cores"},
		limit{"memory", j.Memory, 0, MaxQuantity, "bytes"},
		limit{"image_bytes", j.ImageBytes, 0, MaxQuantity, "bytes"},
	)
}

// limit is a field's value with its valid range.
type limit struct {
	field          string
	value, low, up int64
	unit           string
}

func checkRanges(limits ...limit) error {
	for i := range limits {
		l := &limits[i]
		if l.value < l.low || l.value > l.up {
			return fieldError(l.field, "%d %s: expected %d to %d", l.value, l.unit, l.low, l.up)
		}
	}
	return nil
}

func validatePodSets(sets []PodSet) error {
	if sets == nil {
		return nil
	}
	var total topology.Resources
	var pods int64
	for i := range sets {
		field := "podsets[0]" // spares most jobs the formatting
		if i > 0 {
			field = fmt.Sprintf("podsets[%d]", i)
		}
		if validatePodSet("", &sets[i]) != nil { // joining the names of fields is the larger cost
			return validatePodSet(field, &sets[i])
		}
		if k := slices.IndexFunc(sets[:i], func(s PodSet) bool { return s.Name == sets[i].Name }); k >= 0 {
			return fieldError(field+".name", "%q is the name of podsets[%d] too", sets[i].Name, k)
		}
		if err := addRequests(field, &total, &sets[i]); err != nil {
			return err
		}
		pods += int64(sets[i].Count)
	}
	if err := checkRanges(limit{"podsets", pods, 1, MaxPods, "pods"}); err != nil {
		return err
	}
	return validateGroups(sets)
}

func validatePodSet(field string, p *PodSet) error {
	err := checkRanges(
		limit{field + ".count", int64(p.Count), 0, MaxPods, "pods"},
		limit{field + ".min_count", int64(p.MinCount), 0, int64(p.Count), "pods"},
		limit{field + ".never_ready", int64(p.NeverReady), 0, int64(p.Count), "pods"},
	)
	if err != nil {
		return err
	}
	return cmp.Or(validateExtended(field, p), validateTopology(field, p),
		validateBooked(field, ".quota_cpu", p.QuotaCPU, p.Count), validateBooked(field, ".quota_memory", p.QuotaMemory, p.Count))
}

func validateBooked(field, name string, amount *int64, pods int32) error {
	if amount == nil {
		return nil
	}
	return checkRanges(limit{field + name, *amount, 0, MaxQuantity / int64(max(1, pods)), "per pod"})
}

// requestLimits bounds the sum of each resource over a job's pods.
var requestLimits = topology.Resources{
	topology.GPU:    MaxGPUs * topology.Milli,
	topology.CPU:    MaxQuantity,
	topology.Memory: MaxQuantity,
	topology.Pods:   MaxQuantity,
}

// addRequests adds a PodSet's requests to total. It fails if one is negative or exceeds a limit.
func addRequests(field string, total *topology.Resources, p *PodSet) error {
	for r := range topology.NumResources {
		request, left := p.Request[r], requestLimits[r]-total[r]
		if request < 0 {
			return fieldError(field+".request", "%s: %d: expected 0 or more", r, request)
		}
		if p.Count > 0 && request > left/int64(p.Count) {
			return fieldError(field+".request", "%s: %d for each of %d pods: expected at most %d for all pods of a job",
				r, request, p.Count, requestLimits[r])
		}
		total[r] += request * int64(p.Count)
	}
	return nil
}

func validateModel(m *ModelProfile) error {
	if m == nil {
		return nil
	}
	if err := m.Layout.validate(); err != nil {
		return err
	}
	return checkRanges(
		limit{"model.gradient_bytes", m.GradientBytes, 0, MaxGradient, "bytes"},
		limit{"model.compute", m.Compute, 1, MaxStep, "ns"},
		limit{"model.overlap", m.OverlapMilli, 0, 1000, "thousandths"},
		limit{"model.tensor", int64(m.Tensor), 0, MaxGPUs, "GPUs"},
		limit{"model.pipeline", int64(m.Pipeline), 0, MaxGPUs, "stages"},
	)
}
