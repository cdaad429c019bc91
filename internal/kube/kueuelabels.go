package kube

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/workloads"
)

const (
	maxExecLabel = "kueue.x-k8s.io/max-exec-time-seconds"
	sliceLayers  = "kueue.x-k8s.io/podset-slice-required-topology-constraints"
	groupTotal   = "kueue.x-k8s.io/pod-group-total-count"
)

// Kueue's labels and annotations that are read, and those that are only its bookkeeping.
var (
	readKeys = []string{queueLabel, classLabel, minimum, required, preferred, unconstrained, sliceLevel,
		sliceSize, sliceLayers, maxExecLabel, groupLabel, groupTotal, podSetGroup}
	bookkeepingKeys = strings.Fields(`cluster-queue-name local-queue-name component-workload-index is-group-workload
		job-completions-equal-parallelism job-owner-gvk job-owner-name job-uid managed multikueue-origin
		multikueue-origin-uid pod-group-fast-admission pod-group-pod-index pod-group-pod-index-label
		pod-group-serving pod-index-offset pod-suspending-parent podset prebuilt-workload-name
		retriable-in-group role-hash safe-to-forcefully-delete stopping tas workload`)
)

// placementKey matches the annotations with which other controllers constrain placement, set a
// gang's minimum or share a GPU.
var placementKey = regexp.MustCompile(`exclusive-topology$|^gpu-(fraction|memory)$`)

// pluginKey matches the keys of the scheduler plugins, of Kubernetes' own groups and of Kueue's
// admission checks. Of these, only groupKeys are read.
var (
	pluginKey = regexp.MustCompile(`^([a-z-]+\.)?scheduling\.(x-k8s|sigs\.k8s|k8s)\.io/|\.kueue\.x-k8s\.io/`)
	groupKeys = []string{"scheduling.x-k8s.io/pod-group", "scheduling.k8s.io/group-name"}
)

const retriableInGroup = kueueGroup + "/retriable-in-group"

// generatedLabel matches the keys of labels that controllers add to pods.
var generatedLabel = regexp.MustCompile(`^(job-name|controller-uid|spark-role|spark-app-selector)$|` +
	`^((batch|apps|statefulset)\.kubernetes\.io|(jobset|leaderworkerset)\.sigs\.k8s\.io|training\.kubeflow\.org|ray\.io|volcano\.sh)/`)

// noteGeneratedLabels reports terms that select by a controller's label which the job lacks here.
func (d *Dump) noteGeneratedLabels(j *workloads.Job) {
	note := func(of *workloads.PodSelector) {
		for i := 0; of != nil && i < len(of.Match); i++ {
			key := of.Match[i].Key
			has := func(s workloads.PodSet) bool { return s.Terms.Labels[key] != "" }
			if generatedLabel.MatchString(key) && !slices.ContainsFunc(j.PodSets, has) {
				d.unknown.add("pod affinity or spreading that selects by " + key + ": the simulated pods lack that label")
			}
		}
	}
	for i := range j.PodSets {
		t := j.PodSets[i].Terms
		for _, term := range slices.Concat(t.Affinity, t.AntiAffinity) {
			note(term.Of)
		}
		for _, c := range t.Spread {
			note(c.Of)
		}
	}
}

// noteKueueKeys reports every other label or annotation of Kueue, Volcano, YuniKorn or gangplan, and
// those of placementKey and pluginKey.
func (d *Dump) noteKueueKeys(meta *Metadata) {
	if meta.Annotations[retriableInGroup] == "false" {
		d.unknown.add("the label or annotation " + retriableInGroup + ": a pod that fails is replaced")
	}
	for _, key := range slices.Concat(sortedKeys(meta.Labels), sortedKeys(meta.Annotations)) {
		name, ours := strings.CutPrefix(key, kueueGroup+"/")
		unread := ours && !slices.Contains(readKeys, key) && !slices.Contains(bookkeepingKeys, name)
		unread = unread || pluginKey.MatchString(key) && !slices.Contains(groupKeys, key)
		if unread || isUnreadVolcanoKey(key) || isUnreadYuniKornKey(key) || placementKey.MatchString(key) {
			d.unknown.add("the label or annotation " + key)
		}
		known := key == DurationAnnotation || key == SubmitAnnotation || key == StartupAnnotation
		if strings.HasPrefix(key, "gangplan.io/") && (!known || meta.Annotations[key] == "") {
			d.unknown.add("the label or annotation " + key + ": only the annotations duration, submit and startup are read")
		}
	}
}

func setAdmittedLimit(o *Object, meta *Metadata, j *workloads.Job) error {
	text, ok := meta.Labels[maxExecLabel]
	n, err := strconv.ParseInt(text, 10, 32)
	if ok && (err != nil || n < 1) {
		return o.Fail(At("metadata", "labels", maxExecLabel), "%q: expected a number of seconds above 0", text)
	}
	j.AdmittedLimit = n * int64(time.Second)
	return nil
}

// setSliceLayers reads the annotation that lists several layers of slices.
func setSliceLayers(o *Object, p Path, text string, t *workloads.TopologyRequest) error {
	var layers []struct {
		Topology string
		Size     int32
	}
	if text != "" && (json.Unmarshal([]byte(text), &layers) != nil || len(layers) > len(t.Slices)) {
		return o.Fail(p.To(sliceLayers), "expected a JSON list of up to %d objects with topology and size", len(t.Slices))
	}
	for i, l := range layers {
		t.Slices[i] = workloads.Slice{Level: l.Topology, Size: l.Size}
	}
	return nil
}
