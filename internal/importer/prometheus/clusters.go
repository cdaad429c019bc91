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

// newClusterLabels returns the labels, apart from the known ones, that divide the pods of a reply into
// clusters. Such a label has one value for each pod, unlike that of replicas, and several for some
// namespace, unlike that of a team.
func newClusterLabels(reply model.Matrix, known []model.LabelName) (found []model.LabelName) {
	names := map[model.LabelName]bool{}
	for _, series := range reply {
		for name := range series.Metric {
			names[name] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if ofPodOrTarget.MatchString(string(name)) || slices.Contains(known, name) {
			continue
		}
		ofPod, ofNamespace := map[podKey]model.LabelValue{}, map[objectKey]model.LabelValue{}
		splitsPod, splitsNamespace := false, false
		for _, series := range reply {
			labels := series.Metric
			namespace := objectKey{cluster: clusterOf(labels, known), namespace: label(labels, "namespace")}
			pod := podKeyOf(labels)
			pod.cluster = namespace.cluster
			splitsPod = hasAnother(ofPod, pod, labels[name]) || splitsPod
			splitsNamespace = hasAnother(ofNamespace, namespace, labels[name]) || splitsNamespace
		}
		if splitsNamespace && !splitsPod {
			found = append(found, name)
		}
	}
	return found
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
