package kubernetes

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// recordBeforeKueue keeps what decides on the files for a first Kueue, unless the cluster has ClusterQueues or a scheduler with queues.
func (im *importer) recordBeforeKueue(demand *kube.Demand) {
	d, found := im.dump, demand.BeforeKueue
	if len(d.Queues) > 0 || hasQueues(demand.Scheduler) {
		return
	}
	if demand.Scheduler == "default-scheduler" {
		for _, kind := range demand.Kinds {
			im.file.Seen.JobKinds = append(im.file.Seen.JobKinds, file.SeenJobKind(kind))
		}
	}

	seen := file.SeenBeforeKueue{
		HasKueue:           d.Configuration != nil || d.KueueVersion != "" || len(d.Flavors)+len(d.LocalQueues)+len(d.Topologies)+len(d.Cohorts)+len(d.Workloads) > 0,
		OtherScheduler:     found.OtherScheduler,
		Autoscaler:         autoscalerIn(d.Nodes, demand.Foreign),
		WithClaims:         found.WithClaims,
		LabelledUnfinished: found.LabelledUnfinished,
		LabelledFinished:   found.LabelledFinished,
		LowestOutside:      (*file.SeenPriority)(found.LowestOutside),
	}
	if release := minorOf(im.releases().Kubernetes); release != "" && upstream.IsNewer(kueueversion.OldestTestedKubernetes, release) {
		seen.OldKubernetes = release
	}
	for _, limit := range found.Limits {
		seen.Limits = append(seen.Limits, seenLimit(limit))
	}
	if !reflect.ValueOf(seen).IsZero() {
		im.file.Seen.BeforeKueue = &seen
	}
}

// autoscalerIn returns the autoscaler that has marked some node or runs in some pod, or "". A pool without GPUs counts too, since
// Kueue would also keep the Jobs without GPUs from making it grow.
func autoscalerIn(nodes []kube.Item[kube.Node], pods []workloads.PodSet) string {
	for _, m := range nodeManagers {
		isMarked := func(n kube.Item[kube.Node]) bool { return m.hasMarked(&n.T) }
		isOwnPod := func(p workloads.PodSet) bool {
			return strings.Contains(p.Name, strings.ReplaceAll(strings.ToLower(m.name), " ", "-"))
		}
		if m.scales && (slices.ContainsFunc(nodes, isMarked) || slices.ContainsFunc(pods, isOwnPod)) {
			return m.name
		}
	}
	return ""
}

func seenLimit(l stuck.QuotaLimit) file.SeenNamespaceLimit {
	quantity := func(n int64) string {
		if l.Resource == "cpu" || labels.IsAccelerator(l.Resource) {
			return strconv.FormatFloat(float64(n)/topology.Milli, 'f', -1, 64)
		}
		return strconv.FormatInt(n, 10)
	}
	seen := file.SeenNamespaceLimit{Namespace: decode.Printable(l.Namespace), Name: decode.Printable(l.Name), Key: decode.Printable(l.Key),
		Hard: quantity(l.Hard), Left: quantity(max(0, l.Hard-*l.Used))}
	if !l.IsOnLimits && l.PriorityClasses == nil {
		seen.Resource = decode.Printable(l.Resource)
	}
	return seen
}
