package record

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Audit explains the recorded waits of a scenario's log. It returns nil if no measured job has one.
func Audit(s *scenario.Scenario) *audit.Audit {
	return auditRecord(s).Audit
}

// CanAudit reports whether a scenario's log has enough recorded waits for a plan to rest on their audit.
func CanAudit(s *scenario.Scenario) bool {
	a := Audit(s)
	return a != nil && a.Seconds >= SixDays
}

// jobAudit is an audit with the position in the scenario of each measured job.
type jobAudit struct {
	*audit.Audit
	jobs []int
}

// recordedAudits spares a command from repeating the audit of its log, which many rules ask for on copies of one scenario.
var recordedAudits audit.Cache

func auditRecord(s *scenario.Scenario) jobAudit {
	if !s.Config.HasRecordedWaits() {
		return jobAudit{}
	}
	log, measured := recordedLog(s)
	a := jobAudit{recordedAudits.Of(log), measured}
	if a.Audit != nil && HasRealLimits(s) {
		a.EvidentLimits = slices.DeleteFunc(a.EvidentLimits, func(l audit.Limit) bool { return isStated(s, l) })
	}
	return a
}

func recordedLog(s *scenario.Scenario) (log audit.Log, measured []int) {
	return logOf(s, func(_ int, j *workloads.Job) (jobTimes, bool) { return recordedTimes(s, j) })
}

// auditRun audits a simulation as if it were a log.
func auditRun(s *scenario.Scenario, r *sim.Result) jobAudit {
	log, measured := simulatedLog(s, r)
	return jobAudit{audit.Of(log), measured}
}

// simulatedLog leaves out the carried jobs that the real log lacks too.
func simulatedLog(s *scenario.Scenario, r *sim.Result) (log audit.Log, measured []int) {
	return logOf(s, func(i int, j *workloads.Job) (jobTimes, bool) {
		row, _ := r.Outcome(i)
		_, isLogged := s.EarlierRun(j)
		return jobTimes{row.Wait(), row.FirstStart, row.RunNanos}, row.FirstStart >= 0 && (isLogged || !j.Carried)
	})
}

// logOf returns the jobs that have started, and the positions in the scenario of the measured ones.
func logOf(s *scenario.Scenario, timesOf func(i int, j *workloads.Job) (jobTimes, bool)) (log audit.Log, measured []int) {
	c := s.Config
	seconds := func(ns int64) float64 { return float64(ns) / 1e9 }
	log = audit.Log{GPUs: scenario.InService(c).Total()[topology.GPU], Jobs: make([]audit.Job, 0, c.NumJobs()), Origin: s.Start, LacksEarlierJobs: true}
	log.StatesOrder = notice.ParseInferred(s.Parsed().Assumed).StrictOrder
	if kinds := s.Kinds(); len(kinds) == 1 {
		log.PerNode = int64(kinds[0].GPUs) * topology.Milli
	}
	log.ByModel = map[string]int64{}
	for model, gpus := range scenario.InService(c).GPUs() {
		if gpus > 0 {
			log.ByModel[c.Cluster.Models[model]] = gpus
		}
	}
	queues, names := queuesOf(s)
	hasAccounts := !HasRealLimits(s) && len(accountsOf(s)) >= 2
	fewestGPUs, quotas := FewestGPUs(c), hardQuotas(s)
	for i := range c.NumJobs() {
		j := c.Job(i)
		t, hasStarted := timesOf(i, &j)
		if !hasStarted {
			continue
		}
		log.LacksEarlierJobs = log.LacksEarlierJobs && !j.Carried
		isMeasured := !j.Carried && scenario.IsMeasured(c, j.Submit) && j.TotalGPUs() >= fewestGPUs
		if isMeasured {
			measured = append(measured, i)
		}
		queue := cmp.Or(j.RecordedQueue, j.Queue)
		if names != nil {
			queue = queues.of(&j)
		}
		account := ""
		if hasAccounts && j.Tenant != j.User { // the limit of a personal account is that of its user
			account = j.Tenant
		}
		log.Jobs = append(log.Jobs, audit.Job{
			ID: j.ID, Submit: seconds(t.start - t.wait), Start: seconds(t.start), End: seconds(t.start + t.run),
			Requested: seconds(cmp.Or(j.RequestedTime, j.TimeLimit)), GPUs: j.TotalGPUs(), Pods: j.Pods(), Priority: j.Priority, Model: OnlyModel(&j),
			CPUs: max(float64(j.CPU), requestOf(&j, topology.CPU)), Memory: max(float64(j.Memory), requestOf(&j, topology.Memory)),
			User: workload.UserOf(&j), Queue: queue, QOS: j.QOS, Account: account, Quota: quotas[j.Queue], Unmeasured: !isMeasured})
	}
	log.Outages = audit.OutagesOf(log.Jobs, log.GPUs)
	return log, measured
}

// requestOf sums a resource over the pods of a job.
func requestOf(j *workloads.Job, resource topology.Resource) (amount float64) {
	for i := range j.PodSets {
		amount += float64(float64(j.PodSets[i].Count) * float64(j.PodSets[i].Request[resource]))
	}
	return amount
}

// queuesOf is groupsOf, with the namespaces of a log that has no queues.
func queuesOf(s *scenario.Scenario) (grouping, []string) {
	if g, names := groupsOf(s); names != nil {
		return g, names
	}
	return byNamespace, namespacesOf(s)
}

// hardQuotas returns the milli-GPU of each queue that the site has stated, and that cannot borrow.
func hardQuotas(s *scenario.Scenario) map[string]int64 {
	if !HasRealLimits(s) {
		return nil
	}
	quotas := map[string]int64{}
	for _, q := range s.Config.Queues {
		if q.Cohort == "" {
			quotas[q.Name] = q.Nominal[topology.GPU]
		}
	}
	return quotas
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
	return s.StatesLimits() && !isOnePool(s) && !s.Assumptions.Has(notice.GuessedQuotas)
}

func isOnePool(s *scenario.Scenario) bool {
	f := s.Parsed()
	return len(f.Queues) == 1 && f.Queues[0].Quota == nil && f.Queues[0].ResourceGroups == nil && f.Slurm == nil
}

// HasLoggedNodes reports whether the nodes of a scenario can be those that its log came from, as an audit presumes.
func HasLoggedNodes(s *scenario.Scenario) bool {
	wasResized := s.Record.Match != nil && s.Record.Match.Nodes != s.Nodes()
	return s.Nodes() > 0 && !wasResized && !Doubts(s).Has(notice.LogExceedsCluster)
}

// SmallerCluster returns a doubt if jobs waited as if the cluster were far smaller, and the value of --nodes that
// the log shows. The audit may be nil.
func SmallerCluster(s *scenario.Scenario, a *audit.Audit) (doubt notice.List, nodes string) {
	const startUp = 60 // seconds that jobs can wait on any cluster
	hardlyWaits := a == nil || a.MeanWait() < startUp
	if hardlyWaits || s.Nodes() == 0 || HasRealLimits(s) || !a.SuggestsFewerGPUs() {
		return nil, ""
	}
	all := scenario.InService(s.Config).Total()[topology.GPU] / topology.Milli
	peak, perNode := (a.Peak+topology.Milli-1)/topology.Milli, max(1, all/int64(s.Nodes()))
	nodes = fmt.Sprintf("%dx%d", (peak+perNode-1)/perNode, perNode)
	n := notice.Doubt(notice.DoubtfulLoad, "jobs waited while at most %d of the %d GPUs were in use", peak, all)
	return notice.List{n.WithRemedy(". ", "The log suggests --nodes %s", nodes)}, nodes
}
