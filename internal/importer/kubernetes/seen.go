package kubernetes

import (
	"cmp"
	"encoding/json"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// recordSeen keeps in the scenario what a script must know of the objects. s is the resolved scenario.
func (im *importer) recordSeen(s *scenario.Scenario) error {
	d, seen := im.dump, im.file.Seen
	seen.ClusterUID = d.Installation().ClusterUID
	if im.jobsUse(s.Today().Policy) {
		seen.Policy = s.Today().Policy
	}
	for _, rule := range d.PodRules() {
		seen.PodRules = append(seen.PodRules, file.SeenPodRule(rule))
	}
	for _, m := range d.Sources().Managed {
		seen.Managed = append(seen.Managed, file.SeenManaged(m))
	}
	for _, c := range d.Sources().ConfigMaps {
		c.Text = strconv.Quote(c.Text) // no text of a scenario has control characters
		seen.ConfigMaps = append(seen.ConfigMaps, file.SeenConfigMap(c))
	}
	if len(d.Queues) == 0 {
		if err := im.recordOwnJobs(s); err != nil {
			return err
		}
		if reflect.ValueOf(*seen).IsZero() {
			im.file.Seen = nil
		}
		return nil
	}
	neverFit, err := im.neverFit(s)
	if err != nil {
		return err
	}
	withoutRequests := jobsWithoutRequests(s.Config)
	seen.KueueAPI = path.Base(d.Queues[0].APIVersion)
	for i := range d.Queues {
		q := seenQueue(&d.Queues[i])
		if quotasMayRise(s) {
			placeQuotas(&q, &d.Queues[i], s.GPUResource)
		}
		q.NeverFit = neverFit[q.Name]
		q.WithoutRequests = withoutRequests[q.Name]
		seen.ClusterQueues = append(seen.ClusterQueues, q)
		if holds(d.Queues[i].T.Spec.StopPolicy) {
			seen.Stopped = append(seen.Stopped, q.Name)
		}
	}
	for i := range d.LocalQueues {
		if l := &d.LocalQueues[i]; holds(l.T.Spec.StopPolicy) {
			seen.Stopped = append(seen.Stopped, l.Namespace+"/"+l.Name)
		}
	}
	for i := range d.Topologies {
		t := file.SeenTopology{Name: d.Topologies[i].Name}
		for _, level := range d.Topologies[i].T.Spec.Levels {
			t.Levels = append(t.Levels, level.NodeLabel)
		}
		seen.Topologies = append(seen.Topologies, t)
	}
	onByDefault := im.version.Minor != "0.13"
	seen.WithoutTopology = !im.enabled(topologyGate, onByDefault)
	if d.Configuration != nil {
		seen.Configuration = im.seenConfiguration(d.Configuration)
	}
	return nil
}

// jobsUse reports whether the pods and Workloads of the dump show that a policy schedules them.
func (im *importer) jobsUse(policy string) bool {
	hasWorkloads := len(im.dump.Workloads) > 0
	switch policy {
	case "gang", "gang-topology":
		return hasWorkloads && cmp.Or(im.scheduler, "default-scheduler") == "default-scheduler"
	case "per-pod", "native-gang":
		return !hasWorkloads && im.scheduler == "default-scheduler"
	}
	return !hasWorkloads && im.scheduler == policy
}

func seenQueue(c *kube.Item[kube.ClusterQueue]) file.SeenQueue {
	spec := &c.T.Spec
	hasStrategy := spec.ChecksStrategy != nil && len(spec.ChecksStrategy.Checks) > 0
	q := file.SeenQueue{Name: c.Name, AdmissionChecks: hasStrategy || len(spec.AdmissionChecks) > 0}
	for _, g := range spec.ResourceGroups {
		var group file.SeenGroup
		for _, f := range g.Flavors {
			flavor := file.SeenFlavor{Name: f.Name}
			for at, r := range f.Resources {
				if r.BorrowingLimit != "" || r.LendingLimit != "" {
					limit := file.SeenLimit{Resource: r.Name, Position: at, BorrowingLimit: r.BorrowingLimit, LendingLimit: r.LendingLimit}
					flavor.Limits = append(flavor.Limits, limit)
				}
			}
			group.Flavors = append(group.Flavors, flavor)
		}
		q.ResourceGroups = append(q.ResourceGroups, group)
	}
	return q
}

// quotasMayRise reports whether some GPUs have no quota, so that advice may raise the quotas.
func quotasMayRise(s *scenario.Scenario) bool {
	total, _ := scenario.TotalGPUQuota(s.Config)
	return total < s.OwnedGPUs()
}

// placeQuotas records where each flavor of a ClusterQueue lists its resources, since a patch addresses a resource by its position.
func placeQuotas(seen *file.SeenQueue, c *kube.Item[kube.ClusterQueue], gpuResource string) {
	for g, group := range c.T.Spec.ResourceGroups {
		for f, flavor := range group.Flavors {
			for position, resource := range flavor.Resources {
				if resource.Name == cmp.Or(gpuResource, topology.GPU.String()) {
					seen.ResourceGroups[g].Flavors[f].GPUPosition = &position
				} else {
					other := file.SeenQuota{Resource: resource.Name, Position: position, NominalQuota: resource.NominalQuota}
					seen.ResourceGroups[g].Flavors[f].OtherQuotas = append(seen.ResourceGroups[g].Flavors[f].OtherQuotas, other)
				}
			}
		}
	}
}

func (im *importer) seenConfiguration(c *kube.Item[kube.Configuration]) *file.SeenConfiguration {
	at := im.dump.Installation()
	seen := &file.SeenConfiguration{Version: path.Base(c.APIVersion), Namespace: at.Namespace, ConfigMap: at.ConfigMap, Deployment: at.Deployment}
	if w := c.T.WaitForPodsReady; w != nil {
		seen.WaitForPodsReady = &file.SeenPodsReady{Enable: w.Enable, Timeout: w.Timeout, BlockAdmission: w.BlockAdmission}
		if im.file.WaitForPodsReady == nil {
			seen.WaitForPodsReady.IfEnabled = podsReadyOf(c)
		}
	}
	switch {
	case !im.enabled(noPodsReadyGate, false):
	case strings.Contains(im.dump.KueueGates, noPodsReadyGate):
		seen.DisabledIn = file.DisabledInFlag
	default:
		seen.DisabledIn = file.DisabledInConfiguration
	}
	return seen
}

// neverFit returns the names of the pending Workloads that can never run, by ClusterQueue. The engine
// judges that when a job arrives, so a run of one instant, in which they all arrive, is enough.
func (im *importer) neverFit(s *scenario.Scenario) (map[string][]string, error) {
	pending := map[string]bool{}
	for i := range im.dump.Workloads {
		w := &im.dump.Workloads[i]
		pending[w.Namespace+"/"+w.Name] = isPending(&w.T)
	}
	clusterQueue := map[string]string{} // of each LocalQueue whose Workloads Kueue considers
	for _, l := range im.file.LocalQueues {
		at := slices.IndexFunc(im.file.Queues, func(q file.Queue) bool { return q.Name == l.ClusterQueue })
		if l.StopPolicy == "" && im.file.Queues[at].StopPolicy == "" {
			clusterQueue[l.Name] = l.ClusterQueue
		}
	}

	cfg := *s.Config
	cfg.Source, cfg.Jobs, cfg.Stable, cfg.Until, cfg.Window = nil, nil, nil, 1, sim.Window{}
	for i := range s.Config.NumJobs() {
		if j := s.Config.Job(i); pending[j.ID] && clusterQueue[j.Queue] != "" {
			cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: j.ID, Queue: j.Queue, Namespace: j.Namespace, Duration: j.Duration, PodSets: j.PodSets})
			cfg.Stable = append(cfg.Stable, uint64(i))
		}
	}
	if len(cfg.Jobs) == 0 {
		return nil, nil
	}
	usual := s.Today().Policy
	policy := s.Policies[slices.IndexFunc(s.Policies, func(c scenario.PolicyChoice) bool { return c.Label == usual })]
	engine, err := sim.New(&cfg, policy.Declaration.New(policy.Params), nil)
	if err != nil {
		return nil, err
	}
	names := map[string][]string{}
	for j, row := range engine.Run().Rows() {
		if row.NeverFits {
			queue := clusterQueue[cfg.Jobs[j].Queue]
			names[queue] = append(names[queue], cfg.Jobs[j].ID)
		}
	}
	return names, nil
}

// jobsWithoutRequests returns, for each ClusterQueue that has one, a job with a PodSet for which Kueue
// chooses no flavor, such as a launcher.
func jobsWithoutRequests(cfg *sim.Config) map[string]string {
	clusterQueue := map[string]string{}
	for _, l := range cfg.Locals {
		clusterQueue[l.Name] = l.ClusterQueue
	}
	getsNoFlavor := func(ps workloads.PodSet) bool {
		charge := ps.Charged()
		asks := charge.Request[topology.GPU] > 0 || charge.Request[topology.CPU] > 0 || charge.Request[topology.Memory] > 0
		return !asks && len(charge.Extended) == 0 && ps.Topology.Group == ""
	}
	jobs := map[string]string{}
	for i := range cfg.NumJobs() {
		if j := cfg.Template(i); slices.ContainsFunc(j.PodSets, getsNoFlavor) {
			jobs[clusterQueue[j.Queue]] = cfg.Job(i).ID
		}
	}
	return jobs
}

func isPending(w *kube.Workload) bool {
	finished := slices.ContainsFunc(w.Status.Conditions, func(c kube.Condition) bool { return c.Type == "Finished" && c.Status == "True" })
	deactivated := w.Spec.Active != nil && !*w.Spec.Active
	return w.Status.Admission == nil && !finished && !deactivated
}

// recordProfile keeps the name and the strategy of a profile of kube-scheduler, for the undo of a change.
func (im *importer) recordProfile(p *schedulerProfile) {
	if im.dump.Scheduler == nil {
		return
	}
	im.file.Seen.SchedulerName = cmp.Or(p.Name, "default-scheduler")
	for _, config := range p.PluginConfig {
		if s := config.Args.Strategy; s != nil && config.Name == "NodeResourcesFit" {
			text, _ := json.Marshal(s) // it has only strings and numbers
			im.file.Seen.ScoringStrategy = string(text)
		}
	}
}
