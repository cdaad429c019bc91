package kubernetes

import (
	"slices"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func (im *importer) resources() *file.Resources {
	if im.file.Resources == nil {
		im.file.Resources = &file.Resources{}
	}
	return im.file.Resources
}

// readResources reads which requests need quota. Kueue blocks undeclared resources by default.
func (im *importer) readResources() {
	if im.gpu != nvidiaGPU {
		im.resources().GPU = im.gpu
	}
	if len(im.dump.Queues) == 0 {
		return
	}
	out := im.resources()
	out.QuotaCheckStrategy = file.BlockUndeclared
	if im.dump.Configuration == nil || im.dump.Configuration.T.Resources == nil {
		return
	}
	given := im.dump.Configuration.T.Resources
	if given.QuotaCheckStrategy == file.IgnoreUndeclared && im.enabled(quotaCheckGate, true) {
		out.QuotaCheckStrategy = file.IgnoreUndeclared
	}
	out.ExcludeResourcePrefixes = append(out.ExcludeResourcePrefixes, given.ExcludeResourcePrefixes...)
	for _, t := range given.Transformations {
		converted := file.Transformation{Input: t.Input, Strategy: t.Strategy, MultiplyBy: t.MultiplyBy}
		for name, text := range t.Outputs {
			milli, _ := kube.Quantity(topology.CPU, text)
			put(&converted.Outputs, name, file.Milli(milli))
		}
		out.Transformations = append(out.Transformations, converted)
		if t.MultiplyBy != "" && isNamed(t.Input) && !im.offered(t.Input) { // a property of a device
			out.QuotaOnly = append(out.QuotaOnly, t.Input)
			im.notModelled("the supply of %s: no node lists it, so only quota limits it", t.Input)
		}
	}
}

// checkUndeclared notes the jobs that need a resource that their ClusterQueue does not cover. An
// admitted one shows that this cluster does not count the resource: the file then changes.
func (im *importer) checkUndeclared(s *scenario.Scenario) (changed bool) {
	if !s.Config.Check.BlockUndeclared || len(im.Jobs) == 0 {
		return false
	}
	groups, admitted := map[string][]quota.Group{}, map[string]bool{}
	for i := range s.Config.Queues {
		groups[s.Config.Queues[i].Name] = s.Config.Queues[i].Resolved()
	}
	for _, l := range s.Config.Locals {
		groups[l.Name] = groups[l.ClusterQueue]
	}
	for i := range im.dump.Workloads {
		w := &im.dump.Workloads[i]
		admitted[w.Namespace+"/"+w.Name] = w.T.Status.Admission != nil
	}
	blocked := map[string][]string{}
	for i := range s.Config.NumJobs() {
		j := new(s.Config.Job(i))
		for _, name := range im.undeclared(j, groups[j.Queue], s.Config.Check.Excluded) {
			if blocked[name] = append(blocked[name], j.ID); admitted[j.ID] {
				im.assume("%s needs no quota where a ClusterQueue has none: admitted Workloads request it there", name)
				changed = true
			}
		}
	}
	if changed {
		im.file.Resources.QuotaCheckStrategy = "" // IgnoreUndeclared, which may not be named beside prefixes
		if len(im.file.Resources.ExcludeResourcePrefixes) == 0 {
			im.file.Resources.QuotaCheckStrategy = file.IgnoreUndeclared
		}
		return true
	}
	for _, name := range sorted(blocked) {
		for _, id := range blocked[name] {
			im.noteName("Workload requests "+name+", for which its ClusterQueue has no quota (%s): it is not admitted",
				"Workloads request "+name+", for which their ClusterQueues have no quota (%s): they are not admitted", id)
		}
	}
	return false
}

func (im *importer) undeclared(j *workloads.Job, groups []quota.Group, excluded [quota.Resources]bool) []string {
	var names map[string]bool
	for i := range j.PodSets {
		charge := j.PodSets[i].Charged()
		for r, name := range []string{im.gpu, "cpu", "memory"} {
			if charge.Request[r] > 0 && !excluded[r] && !slices.ContainsFunc(groups, func(g quota.Group) bool { return g.Covers[r] }) {
				put(&names, name, true)
			}
		}
		for name := range charge.Extended {
			if !slices.ContainsFunc(groups, func(g quota.Group) bool { return g.CoversExtended(name) }) {
				put(&names, name, true)
			}
		}
	}
	return sorted(names)
}
