package prometheus

import (
	"cmp"
	"slices"
	"strings"

	"github.com/prometheus/common/model"
)

// instant is a Unix time in seconds, or 0 if it is unknown.
type instant = float64

func sampledAt(s model.SamplePair) instant { return float64(s.Timestamp) / 1000 }

// earliest returns the earlier of two instants that may be unknown.
func earliest(a, b instant) instant {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// objectKey names an object. The cluster is that of clusterOf.
type objectKey struct{ cluster, namespace, name string }

// label prefers the exporter's own value, which Prometheus renames unless honorLabels is set.
func label(labels model.Metric, name model.LabelName) string {
	return string(cmp.Or(labels["exported_"+name], labels[name]))
}

func keyOf(labels model.Metric, name model.LabelName) objectKey {
	return objectKey{string(labels[clusterKey]), label(labels, "namespace"), label(labels, name)}
}

type podKey struct {
	objectKey
	uid string // Volcano's restarted pods reuse their names
}

// history is all that is kept of the samples.
type history struct {
	gpus          gpuResources
	clusterLabels []model.LabelName // beside the usual one

	pods         map[podKey]*pod // only those with accelerators
	jobs         map[objectKey]*jobName
	hasJobOwners bool // the server keeps kube_job_owner
	nodes        map[objectKey]gpuNode
	sampling     sampling
	partial      []span // the pieces with a partial reply, joined
}

func newHistory(gpus gpuResources, clusterLabels []model.LabelName) *history {
	return &history{
		gpus:          gpus,
		clusterLabels: clusterLabels,
		pods:          map[podKey]*pod{},
		jobs:          map[objectKey]*jobName{},
		nodes:         map[objectKey]gpuNode{},
	}
}

func (h *history) addPartial(piece span) {
	if last := len(h.partial) - 1; last >= 0 && piece.from <= h.partial[last].to {
		h.partial[last].to = max(h.partial[last].to, piece.to)
		return
	}
	h.partial = append(h.partial, piece)
}

// pod is what the series say of one pod.
type pod struct {
	podKey
	requests             []request
	ownerKind, ownerName string
	notControlled        bool // its owner is not its controller
	jobSet               string
	group                string // the name of its pod group
	queue, priorityClass string

	created, bound, started, completed instant // exact, from the API objects
	firstSeen, lastSeen                instant // samples in any phase
	firstRunning, lastRunning          instant // samples in the phase Running
	firstDeleting                      instant // sample with a deletion timestamp
	deadline                           instant // the end of its grace period
	final, succeeded                   bool
}

// request is one container's request of one resource.
type request struct {
	container, resource string
	amount              float64
}

func podKeyOf(labels model.Metric) podKey { return podKey{keyOf(labels, "pod"), label(labels, "uid")} }

// ofPod makes a fold that skips the pods without GPUs.
func ofPod(add func(*pod, model.Metric, []model.SamplePair)) func(*history, model.Metric, []model.SamplePair) {
	return func(h *history, labels model.Metric, samples []model.SamplePair) {
		if p := h.pods[podKeyOf(labels)]; p != nil {
			add(p, labels, samples)
		}
	}
}

// earliestOf makes a fold for a series whose value is a time.
func earliestOf(field func(*pod) *instant) func(*history, model.Metric, []model.SamplePair) {
	return ofPod(func(p *pod, _ model.Metric, samples []model.SamplePair) {
		if value := float64(samples[0].Value); value > 0 {
			*field(p) = earliest(*field(p), value)
		}
	})
}

func (h *history) addGPURequest(labels model.Metric, samples []model.SamplePair) {
	if !(samples[0].Value > 0) {
		return
	}
	key := podKeyOf(labels)
	if h.pods[key] == nil {
		h.pods[key] = &pod{podKey: key}
	}
	h.pods[key].addRequest(labels, samples)
}

// addRequest keeps the maximum per container, since a changed label starts a second series.
func (p *pod) addRequest(labels model.Metric, samples []model.SamplePair) {
	seen := request{label(labels, "container"), label(labels, "resource"), float64(samples[0].Value)}
	at := slices.IndexFunc(p.requests, func(r request) bool { return r.container == seen.container && r.resource == seen.resource })
	switch {
	case !(seen.amount > 0):
	case at < 0:
		p.requests = append(p.requests, seen)
	default:
		p.requests[at].amount = max(p.requests[at].amount, seen.amount)
	}
}

func (h *history) addRunning(labels model.Metric, samples []model.SamplePair) {
	h.sampling.add(samples)
	p := h.pods[podKeyOf(labels)]
	if p == nil {
		return
	}
	for _, s := range samples {
		at := sampledAt(s)
		p.firstSeen, p.lastSeen = earliest(p.firstSeen, at), max(p.lastSeen, at)
		if s.Value == 1 {
			p.firstRunning, p.lastRunning = earliest(p.firstRunning, at), max(p.lastRunning, at)
		}
	}
}

func (p *pod) addFinalPhase(labels model.Metric, samples []model.SamplePair) {
	if samples[0].Value == 1 {
		p.final = true
		p.succeeded = p.succeeded || label(labels, "phase") == "Succeeded"
	}
}

// none is how older exporters spell an absent owner.
const none = "<none>"

func (p *pod) addOwner(labels model.Metric, _ []model.SamplePair) {
	kind := label(labels, "owner_kind")
	if kind != "" && kind != none && (p.ownerKind == "" || label(labels, "owner_is_controller") == "true") {
		p.ownerKind, p.ownerName = kind, label(labels, "owner_name")
		p.notControlled = label(labels, "owner_is_controller") == "false"
	}
}

// isPlaceholder reports whether YuniKorn made the pod to hold a place for one of a gang.
func (p *pod) isPlaceholder() bool {
	return strings.HasPrefix(p.name, "tg-") && (p.notControlled || p.ownerKind == "Pod")
}

func (p *pod) addInfo(labels model.Metric, _ []model.SamplePair) {
	p.priorityClass = label(labels, "priority_class")
	if kind := label(labels, "created_by_kind"); p.ownerKind == "" && kind != none {
		p.ownerKind, p.ownerName = kind, label(labels, "created_by_name")
	}
}

const kueueQueueLabel = "label_kueue_x_k8s_io_queue_name"

var (
	queueLabels = []model.LabelName{
		"label_kueue_x_k8s_io_local_queue_name", kueueQueueLabel,
		"label_volcano_sh_queue_name", "label_yunikorn_apache_org_queue",
	}
	groupLabels = []model.LabelName{"label_kueue_x_k8s_io_pod_group_name", "label_scheduling_x_k8s_io_pod_group"}
)

func (p *pod) addLabels(labels model.Metric, _ []model.SamplePair) {
	for _, name := range queueLabels {
		p.queue = cmp.Or(p.queue, label(labels, name))
	}
	p.jobSet = cmp.Or(p.jobSet, label(labels, "label_jobset_sigs_k8s_io_jobset_name"))
	for _, name := range groupLabels {
		p.group = cmp.Or(p.group, label(labels, name))
	}
}

func (p *pod) addCompletion(_ model.Metric, samples []model.SamplePair) {
	if value := float64(samples[0].Value); value > p.completed {
		p.completed = value
	}
}

func (p *pod) addDeletion(_ model.Metric, samples []model.SamplePair) {
	p.firstDeleting = earliest(p.firstDeleting, sampledAt(samples[0]))
	if value := float64(samples[0].Value); value > 0 {
		p.deadline = earliest(p.deadline, value)
	}
}

// jobName holds the batch Jobs that have had one name. Their series have no uid.
type jobName struct {
	jobs                 []*batchJob // by creation
	ownerKind, ownerName string
}

type batchJob struct {
	created             instant
	exact               bool // otherwise created is its first sample
	firstSeen, lastSeen instant
	queue               string
	suspended           bool // throughout the last piece in which it was seen
}

func (h *history) jobNameOf(labels model.Metric) *jobName {
	key := keyOf(labels, "job_name")
	if h.jobs[key] == nil {
		h.jobs[key] = &jobName{}
	}
	return h.jobs[key]
}

func (n *jobName) add(job *batchJob) *batchJob {
	n.jobs = append(n.jobs, job)
	slices.SortStableFunc(n.jobs, func(a, b *batchJob) int { return cmp.Compare(a.created, b.created) })
	return job
}

func (j *batchJob) see(at instant) {
	j.firstSeen, j.lastSeen = earliest(j.firstSeen, at), max(j.lastSeen, at)
}

func (h *history) addJobCreated(labels model.Metric, samples []model.SamplePair) {
	name := h.jobNameOf(labels)
	var job *batchJob
	for _, s := range samples {
		created := float64(s.Value)
		if !(created > 0) {
			continue
		}
		if job == nil || job.created != created {
			if at := slices.IndexFunc(name.jobs, func(j *batchJob) bool { return j.created == created }); at >= 0 {
				job = name.jobs[at]
			} else {
				job = name.add(&batchJob{created: created, exact: true})
			}
		}
		job.see(sampledAt(s))
	}
}

// addJobSeen stands in for kube_job_created. A name that reappears after a pause is another Job.
func (h *history) addJobSeen(labels model.Metric, samples []model.SamplePair) {
	name, pause := h.jobNameOf(labels), h.sampling.tolerance()
	for _, s := range samples {
		now := sampledAt(s)
		at := slices.IndexFunc(name.jobs, func(j *batchJob) bool { return j.firstSeen-pause <= now && now <= j.lastSeen+pause })
		if at >= 0 {
			name.jobs[at].see(now)
		} else {
			name.add(&batchJob{created: now}).see(now)
		}
	}
}

func (h *history) addJobQueue(labels model.Metric, samples []model.SamplePair) {
	for _, job := range h.jobNameOf(labels).jobs {
		whileSeen := func(s model.SamplePair) bool { return job.firstSeen <= sampledAt(s) && sampledAt(s) <= job.lastSeen }
		if slices.ContainsFunc(samples, whileSeen) {
			job.queue = label(labels, kueueQueueLabel)
		}
	}
}

func (h *history) addJobOwner(labels model.Metric, _ []model.SamplePair) {
	h.hasJobOwners = true
	if kind := label(labels, "owner_kind"); kind != none && kind != "" {
		name := h.jobNameOf(labels)
		name.ownerKind, name.ownerName = kind, label(labels, "owner_name")
	}
}

func (h *history) addJobSuspended(labels model.Metric, samples []model.SamplePair) {
	if jobs := h.jobNameOf(labels).jobs; len(jobs) > 0 {
		jobs[len(jobs)-1].suspended = samples[0].Value == 1
	}
}

type gpuNode struct {
	gpus   float64
	seenAt instant // the end of the last piece that has it
}

func (h *history) addNode(labels model.Metric, samples []model.SamplePair) {
	gpus := float64(samples[0].Value) * h.gpus.gpusPerUnit(label(labels, "resource"))
	if gpus > 0 {
		h.nodes[keyOf(labels, "node")] = gpuNode{gpus, sampledAt(samples[0])}
	}
}
