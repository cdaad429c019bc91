package scenario

import (
	"fmt"
	"iter"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// listedJobs expands workload.jobs. Rows are numbered from 1.
func (r *resolver) listedJobs(entries []file.Job) jobList {
	p := decode.At("workload", "jobs")
	if len(entries) == 0 {
		r.fail(p, "the list is empty: expected at least one job")
	}
	var list jobList
	if !r.limitListed(p, entries) {
		return list
	}
	total := 0
	for i := range entries {
		total += max(1, entries[i].Count)
	}
	list.jobs = &joblist.List{}
	entryOf := make([]int, 0, total)
	list.report = func(job int, field, msg string) {
		i := entryOf[job]
		r.fail(p.To(i).To(fieldPath(&entries[i], field, msg)...), "%s", msg)
	}
	ids := make(map[string]bool, total)
	conditions := r.listedConditions(p, entries)
	for i := range entries {
		if r.errs.Full() || !r.checkCount(p.To(i), &entries[i]) {
			break
		}
		for job := range r.jobsOf(p.To(i), &entries[i], list.jobs.Len()) {
			if ids[job.ID] {
				r.fail(p.To(i, "id"), "%s is the id of another job too", decode.Quote(job.ID))
				break
			}
			ids[job.ID] = true
			job.Conditions = conditions[i]
			list.jobs.Append(job)
			entryOf = append(entryOf, i)
		}
	}
	return list
}

// jobsOf expands one entry. Its rows continue after those of earlier entries.
func (r *resolver) jobsOf(p decode.Path, entry *file.Job, before int) iter.Seq[*workloads.Job] {
	return func(yield func(*workloads.Job) bool) {
		job, more := r.listedJob(p, entry)
		for k := 0; more && k < max(1, entry.Count); k++ {
			job.ID, job.Row = numbered(entry.ID, k, entry.Count), int64(before+k)+1
			job.Submit = int64(entry.Submit) + int64(k)*int64(entry.SubmitEvery)
			more = yield(&job)
		}
	}
}

// checkCount checks that the submission times of an entry do not overflow.
func (r *resolver) checkCount(p decode.Path, j *file.Job) bool {
	count := int64(max(1, j.Count))
	switch {
	case j.SubmitEvery != 0 && j.Count == 0:
		r.fail(p.To("submitEvery"), "expected count beside it")
	case int64(j.SubmitEvery) > workloads.MaxTime/count:
		r.fail(p.To("submitEvery"), "%s: the last of %d jobs would be submitted after more than 100 years", j.SubmitEvery, count)
		return false
	}
	return true
}

// fieldPath maps the field of a workloads.FieldError to its path within the entry.
func fieldPath(j *file.Job, field, msg string) decode.Path {
	var k int
	if _, err := fmt.Sscanf(field, "podsets[%d]", &k); err == nil && j.PodSets != nil {
		return decode.At("podSets", k, podField(field, msg))
	}
	if field == "podsets" && j.PodSets != nil {
		return decode.At("podSets")
	}
	return decode.At(podField(field, msg))
}

// podField maps the field of a workloads.FieldError to its scenario name, without the PodSet.
func podField(field, msg string) string {
	if strings.Contains(field, ".topology") {
		return "topology"
	}
	if strings.HasPrefix(field, "restarts") {
		return "restarts"
	}
	field = field[strings.LastIndexByte(field, '.')+1:]
	if field == "request" {
		field, _, _ = strings.Cut(msg, ":")
	}
	ours, ok := map[string]string{
		"count": "pods", "podsets": "pods", "min_count": "minPods", "never_ready": "neverReady",
		"requested_time": "requestedTime", "min_ready": "minReady", "min_member": "minMember",
		"time_limit": "timeLimit", "admitted_limit": "maximumExecutionTime", "image_bytes": "imageSize", "interval": "checkpoint", "cost": "checkpoint",
		topology.GPU.String(): "gpusPerPod", topology.CPU.String(): "cpuPerPod", topology.Memory.String(): "memoryPerPod",
	}[field]
	if ok {
		return ours
	}
	return field
}

// listedJob makes the job of an entry, without its id, row and submission.
func (r *resolver) listedJob(p decode.Path, j *file.Job) (workloads.Job, bool) {
	before := r.errs.Len()
	job := workloads.Job{
		Duration: int64(j.Duration), Queue: j.Queue, Tenant: j.Tenant, Priority: j.Priority, PodPriority: j.PodPriority,
		RequestedTime: int64(j.RequestedTime),
		TimeLimit:     int64(j.TimeLimit), AdmittedLimit: int64(j.AdmittedLimit), Image: j.Image, ImageBytes: int64(j.ImageSize),
		Startup: int64(file.Or(j.Startup, workloads.StartupFromTiming)),
		PodSets: r.withLeader(p, j, r.podSets(p, j)), MinMember: j.MinMember,
	}
	if j.Termination != nil {
		job.Termination = workloads.DelayOf(int64(*j.Termination))
	}
	job.Tolerate = unreachableToleration(j)
	r.terms(p, j, &job)
	if r.checkCheckpoint(p.To("checkpoint"), j.Checkpoint) {
		r.setCheckpoint(&job, j.Checkpoint)
	}
	job.BackoffLimit = j.BackoffLimit
	job.Restarts, job.Completions, job.PlainPods = restarts(j.Restarts), j.Completions, j.PlainPods
	job.PodsAtOnce, job.NoMinResources = j.PodsAtOnce, j.NoMinResources
	job.Policies, job.MaxRetry = jobPolicies(j.Policies), j.MaxRetry
	job.User, job.Account, job.Partition, job.QOS = j.User, j.Account, j.Partition, j.QOS
	job.Slurm, job.OnePodPerNode = slurmOptions(j.Slurm), j.OnePodPerNode
	job.Model = r.model(p.To("model"), j.Model)
	r.onGPU(&job)
	r.setWork(p, j, &job)
	return job, r.errs.Len() == before
}

func jobPolicies(given []file.JobPolicy) (out []workloads.LifecyclePolicy) {
	for _, p := range given {
		out = append(out, workloads.LifecyclePolicy{Event: workloads.LifecycleEvent(p.Event),
			Action: workloads.LifecycleAction(p.Action), Timeout: int64(p.Timeout), PodSet: p.PodSet})
	}
	return out
}

func restarts(given []file.Restart) []workloads.Restart {
	var out []workloads.Restart
	for _, r := range given {
		out = append(out, workloads.Restart{Time: int64(r.At), Rank: file.Or(r.Pod, workloads.AllPods), Ready: int64(r.ReadyAfter)})
	}
	return out
}

// podSets builds a job's PodSets from gpus, pods or podSets.
func (r *resolver) podSets(p decode.Path, j *file.Job) []workloads.PodSet {
	pods := j.Pods.Pods != 0 || j.Pods.GPUsPerPod != nil
	kind, ok := r.oneOf(p, []string{"gpus", "pods", "podSets"}, j.GPUs != nil, pods, j.PodSets != nil)
	if !ok {
		return nil
	}
	if kind == "pods" {
		return []workloads.PodSet{r.podSet(p, workloads.WorkersPodSet, &j.Pods)}
	}
	if kind == "gpus" {
		return r.shapedSets(p, j)
	}
	if field := setField(&j.Pods, true); field != "" {
		r.fail(p.To(field), "set this field in each entry of podSets")
	}
	var sets []workloads.PodSet
	for i := range j.PodSets {
		sets = append(sets, r.namedSet(p.To("podSets", i), &j.PodSets[i]))
	}
	if len(sets) == 0 {
		r.fail(p.To("podSets"), "the list is empty: expected at least one")
	}
	return sets
}

// shapedSets divides a total of GPUs into pods.
func (r *resolver) shapedSets(p decode.Path, j *file.Job) []workloads.PodSet {
	if field := setField(&j.Pods, false); field != "" {
		r.fail(p.To(field), "expected pods and gpusPerPod beside it, in place of gpus")
	}
	r.assume("shapes-from-totals", "job shapes from GPU totals: pods of %d", r.nodeGPUs())
	r.shapedPodGPUs = r.nodeGPUs()
	r.assumePods()
	sets := workloads.Shape(*j.GPUs, r.nodeGPUs(), workloads.PerGPU())
	request, tolerations := r.topology(p.To("topology"), j.Pods.Topology), r.tolerations(p.To("tolerations"), j.Pods.Tolerations)
	affinity := r.nodeAffinity(p.To("nodeAffinity"), j.Pods.NodeAffinity)
	for i := range sets {
		sets[i].Node, sets[i].Models, sets[i].Topology = j.Pods.Node, j.Pods.GPUModels, request
		sets[i].NodeSelector, sets[i].NodeAffinity, sets[i].Tolerations = selector(j.Pods.NodeSelector), affinity, tolerations
		sets[i].Extended = amountsOf(j.Pods.Resources)
		sets[i].NotPreemptable = !file.Or(j.Pods.Preemptable, true)
	}
	return sets
}

// setField returns the first set field that requires a pod count, or "". With all it also considers
// the placement fields.
func setField(s *file.Pods, all bool) string {
	for _, f := range []struct {
		name string
		set  bool
	}{
		{"cpuPerPod", s.CPUPerPod != nil}, {"memoryPerPod", s.MemoryPerPod != nil},
		{"minPods", s.MinPods != 0}, {"neverReady", s.NeverReady != 0},
		{"node", all && s.Node != ""}, {"gpuModels", all && s.GPUModels != nil}, {"topology", all && s.Topology != nil},
		{"nodeSelector", all && s.NodeSelector != nil}, {"nodeAffinity", all && s.NodeAffinity != nil}, {"tolerations", all && s.Tolerations != nil},
		{"resources", all && s.Resources != nil}, {"preemptable", all && s.Preemptable != nil},
	} {
		if f.set {
			return f.name
		}
	}
	return ""
}

func (r *resolver) podSet(p decode.Path, name string, s *file.Pods) workloads.PodSet {
	if s.GPUsPerPod == nil {
		r.fail(p.To("gpusPerPod"), "missing: expected the GPUs of each pod, or 0")
		return workloads.PodSet{}
	}
	out := workloads.PodSet{Name: name, Count: max(1, s.Pods), MinCount: s.MinPods, Models: s.GPUModels, Node: s.Node,
		NeverReady: int32(s.NeverReady), Topology: r.topology(p.To("topology"), s.Topology),
		NodeSelector: selector(s.NodeSelector), NodeAffinity: r.nodeAffinity(p.To("nodeAffinity"), s.NodeAffinity),
		Tolerations: r.tolerations(p.To("tolerations"), s.Tolerations), Extended: amountsOf(s.Resources),
		NotPreemptable: !file.Or(s.Preemptable, true)}
	if s.NeverReady == file.AllPods {
		out.NeverReady = out.Count
	}
	out.Request = defaultRequests(int64(*s.GPUsPerPod))
	out.Request[topology.GPU], out.Request[topology.Pods] = int64(*s.GPUsPerPod), 1
	if s.CPUPerPod == nil || s.MemoryPerPod == nil {
		r.assumePods()
	}
	if s.CPUPerPod != nil {
		out.Request[topology.CPU] = int64(*s.CPUPerPod)
	}
	if s.MemoryPerPod != nil {
		out.Request[topology.Memory] = int64(*s.MemoryPerPod)
	}
	return out
}
