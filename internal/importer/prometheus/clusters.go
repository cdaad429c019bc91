package prometheus

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/common/model"
)

// A store for several clusters adds labels that its operator has chosen. Other labels differ between the
// replicas of a Prometheus or the shards of an exporter, whose series belong together.

// clusterKey is the label that withCluster adds. Its value is the matchers that select the cluster.
const clusterKey = "__cluster__"

// usualClusterLabel always names a cluster.
const usualClusterLabel = "cluster"

// ofPodOrTarget matches the labels that describe a pod, or the process that exports or scrapes its series.
var ofPodOrTarget = regexp.MustCompile(`^__|^(exported_)?(uid|phase|job|container|endpoint|service|cluster)$|` +
	`(^|_)(namespace|pod|node|host|hostname|instance|shard|replica|hash|version|chart|ip)($|_)`)

// newClusterLabels returns the further labels that divide the pods of a reply into clusters.
func (h *history) newClusterLabels(reply model.Matrix) (found []model.LabelName) {
	names := map[model.LabelName]bool{}
	for _, series := range reply {
		for name := range series.Metric {
			names[name] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		isNew := !ofPodOrTarget.MatchString(string(name)) && !slices.Contains(h.clusterLabels, name)
		if isNew && h.dividesClusters(reply, name) {
			found = append(found, name)
		}
	}
	return found
}

// dividesClusters reports whether a label has several values in some namespace, unlike that of a team, and
// one value for each pod, unlike that of replicas. Other pods may have the same UID in two clusters, as after
// a restore from a backup, so it is enough if the pods with GPUs differ at one time.
func (h *history) dividesClusters(reply model.Matrix, name model.LabelName) bool {
	ofPod, ofNamespace := map[podKey]model.LabelValue{}, map[objectKey]model.LabelValue{}
	withGPUs := map[model.LabelValue]span{} // the samples of such pods
	splitsPod, splitsNamespace := false, false
	for _, series := range reply {
		value, pod := series.Metric[name], podKeyOf(h.withCluster(series.Metric))
		namespace := objectKey{cluster: pod.cluster, namespace: pod.namespace}
		splitsNamespace = hasAnother(ofNamespace, namespace, value) || splitsNamespace
		isSplit := hasAnother(ofPod, pod, value)
		splitsPod = splitsPod || isSplit
		if h.pods[pod] == nil || len(series.Values) == 0 {
			continue
		}
		if isSplit {
			return false
		}
		from, to := sampledAt(series.Values[0]), sampledAt(series.Values[len(series.Values)-1])
		withGPUs[value] = span{earliest(withGPUs[value].from, from), max(withGPUs[value].to, to)}
	}
	sideBySide := false
	for value, seen := range withGPUs {
		for other, alsoSeen := range withGPUs {
			sideBySide = sideBySide || other != value && seen.within(alsoSeen) > 0
		}
	}
	return splitsNamespace && (!splitsPod || sideBySide)
}

// hasAnother records the value of a key, and reports whether the key had another one.
func hasAnother[K comparable](values map[K]model.LabelValue, key K, value model.LabelValue) bool {
	earlier, seen := values[key]
	values[key] = value
	return seen && earlier != value
}

// clusterOf returns the matchers that select the cluster of a series, or "".
func clusterOf(labels model.Metric, further []model.LabelName) string {
	var matchers []string
	if name := label(labels, usualClusterLabel); name != "" {
		matchers = append(matchers, usualClusterLabel+"="+strconv.Quote(name))
	}
	for _, name := range further {
		matchers = append(matchers, string(name)+"="+strconv.Quote(string(labels[name])))
	}
	return strings.Join(matchers, ",")
}

// withCluster adds clusterKey to the labels of a series.
func (h *history) withCluster(labels model.Metric) model.Metric {
	if cluster := clusterOf(labels, h.clusterLabels); cluster != "" && labels != nil {
		labels[clusterKey] = model.LabelValue(cluster)
	}
	return labels
}
