package kubernetes

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// recordBeforeKueue keeps what decides on the files for a first Kueue, unless the cluster has ClusterQueues or a scheduler with queues.
func (im *importer) recordBeforeKueue(demand *kube.Demand) {
	d, found := im.dump, demand.BeforeKueue
	if len(d.Queues) > 0 || hasQueues(demand.Scheduler) {
		return
	}
	if cmp.Or(demand.Scheduler, "default-scheduler") == "default-scheduler" && !demand.Present.LacksPods { // only pods show services and start-ups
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

// recordOwnJobs keeps what the dump's own jobs show about a first Kueue, since a log may take their place. s is the resolved scenario.
func (im *importer) recordOwnJobs(s *scenario.Scenario) error {
	if im.file.Seen.JobKinds == nil {
		return nil
	}
	seen := file.Or(im.file.Seen.BeforeKueue, file.SeenBeforeKueue{})
	if slowest := s.SlowestStartup(); slowest > 15*time.Minute {
		seen.SlowestStartup = file.Duration(slowest)
	}
	if all := s.JobPriorities(); slices.ContainsFunc(all, func(p file.SeenJobPriority) bool { return p.Priority != 0 }) {
		seen.Priorities = all
	}

	// The engine judges whether a job can ever fit when that arrives, so a run of one instant is enough.
	cfg := *s.Config
	cfg.Source, cfg.Jobs, cfg.Stable, cfg.Until, cfg.Window = nil, nil, nil, 1, sim.Window{}
	shapes := map[string]bool{}
	for i := range s.Config.NumJobs() {
		if s.Config.Template(i).Pods() < 2 {
			continue
		}
		j := s.Config.Job(i)
		hasRun, shape := j.Conditions == nil || j.Conditions.StillWaiting == 0, shapeOf(&j)
		if hasRun && !shapes[shape] {
			shapes[shape] = true
			cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: j.ID, Queue: j.Queue, Namespace: j.Namespace, Duration: j.Duration, PodSets: j.PodSets})
			cfg.Stable = append(cfg.Stable, uint64(i))
		}
	}
	if cfg.Jobs != nil {
		policy := s.Policies[0]
		engine, err := sim.New(&cfg, policy.Declaration.New(policy.Params), nil)
		if err != nil {
			return err
		}
		for j, row := range engine.Run().Rows() {
			if row.NeverFits {
				seen.TooLarge = cmp.Or(seen.TooLarge, cfg.Jobs[j].ID)
			}
		}
	}
	if !reflect.ValueOf(seen).IsZero() {
		im.file.Seen.BeforeKueue = &seen
	}
	return nil
}

// shapeOf is equal for two jobs that need the same room.
func shapeOf(j *workloads.Job) string {
	shape := j.Queue
	for _, set := range j.PodSets {
		shape += fmt.Sprint(set.Count, set.Request, set.Extended, set.Models, set.NodeSelector, set.NodeAffinity, set.Tolerations)
	}
	return shape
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
