package record

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Audit explains the recorded waits of a scenario's log. It returns nil if no measured job has one.
func Audit(s *scenario.Scenario) *audit.Audit {
	c := s.Config
	if !HasWaits(c) {
		return nil
	}
	seconds := func(ns int64) float64 { return float64(ns) / 1e9 }
	log := audit.Log{GPUs: scenario.InService(c).Total()[topology.GPU], Jobs: make([]audit.Job, 0, c.NumJobs())}
	log.ByModel = map[string]int64{}
	for model, gpus := range scenario.InService(c).GPUs() {
		if gpus > 0 {
			log.ByModel[c.Cluster.Models[model]] = gpus
		}
	}
	queues, names := groupsOf(s)
	for i := range c.NumJobs() {
		j := c.Job(i)
		start, ok := Start(&j)
		if !ok {
			continue
		}
		queue := cmp.Or(j.RecordedQueue, j.Queue)
		if names != nil {
			queue = queues.of(&j)
		}
		log.Jobs = append(log.Jobs, audit.Job{
			Submit: seconds(start - j.RecordedQueueWait()), Start: seconds(start), End: seconds(start + s.RecordedRun(&j)),
			Requested: seconds(cmp.Or(j.RequestedTime, j.TimeLimit)), GPUs: j.TotalGPUs(), Model: OnlyModel(&j),
			User: workload.UserOf(&j), Queue: queue, Unmeasured: !scenario.IsMeasured(c, j.Submit)})
	}
	for _, o := range UseOf(s).Outages {
		log.Outages = append(log.Outages, audit.Outage(o))
	}
	a := audit.Of(log)
	if a != nil && HasRealLimits(s) {
		a.EvidentLimits = slices.DeleteFunc(a.EvidentLimits, func(l audit.Limit) bool { return isStated(s, l) })
	}
	return a
}

// OnlyModel returns the GPU model to which all of a job's pods with GPUs are bound, or "".
func OnlyModel(j *workloads.Job) (model string) {
	for i := range j.PodSets {
		switch set := &j.PodSets[i]; {
		case set.Request[topology.GPU] == 0:
		case len(set.Models) != 1 || model != "" && model != set.Models[0]:
			return ""
		default:
			model = set.Models[0]
		}
	}
	return model
}

// isStated reports whether a scenario with real limits leaves no question about an evident one. An import has all
// limits of its site, and any other scenario those of its queues.
func isStated(s *scenario.Scenario, l audit.Limit) bool {
	isQuota := func(q quota.Queue) bool {
		return l.GPUs != nil && float64(q.Nominal[topology.GPU]) == *l.GPUs*topology.Milli
	}
	f := s.Parsed()
	return f.Slurm != nil || f.Cluster.Imported || l.Queue != "" || slices.ContainsFunc(s.Config.Queues, isQuota)
}

// HasRealLimits reports whether a scenario has limits that the site has stated. Guessed quotas are none, nor is
// one queue with the whole cluster.
func HasRealLimits(s *scenario.Scenario) bool {
	f := s.Parsed()
	isOnePool := len(f.Queues) == 1 && f.Queues[0].Quota == nil && f.Queues[0].ResourceGroups == nil && f.Slurm == nil
	return s.StatesLimits() && !isOnePool && !s.Assumptions.Has(notice.GuessedQuotas)
}

// SmallerCluster returns a doubt if jobs waited as if the cluster were far smaller, and the value of --nodes that
// the log shows. The audit may be nil.
func SmallerCluster(s *scenario.Scenario, a *audit.Audit) (doubt notice.List, nodes string) {
	const startUp = 60 // seconds that jobs can wait on any cluster
	hardlyWaits := a == nil || a.Scaled(1, stats.Mean).Expected < startUp
	if hardlyWaits || s.Nodes() == 0 || HasRealLimits(s) || !a.SuggestsFewerGPUs() {
		return nil, ""
	}
	all := scenario.InService(s.Config).Total()[topology.GPU] / topology.Milli
	peak, perNode := (a.Peak+topology.Milli-1)/topology.Milli, max(1, all/int64(s.Nodes()))
	nodes = fmt.Sprintf("%dx%d", (peak+perNode-1)/perNode, perNode)
	n := notice.Doubt(notice.DoubtfulLoad, "jobs waited while at most %d of the %d GPUs were in use", peak, all)
	return notice.List{n.WithRemedy(". ", "The log suggests --nodes %s", nodes)}, nodes
}
