package advise

import (
	"context"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/topology"
)

// This file has the change that gives the owned GPUs without a quota to the queues. size.QuotaGapOf says which quotas rise.

// helpfulGap returns the gap of today's quotas, or nil unless closing it shortens the waits without any other change. Together
// with another change, higher quotas can gain by chance, and they give away GPUs that the site may keep for a reason.
func (q *Question) helpfulGap(ctx context.Context, today *setup) (*size.QuotaGap, error) {
	gap := size.QuotaGapOf(today.Scenario)
	if gap == nil || gap.Raises == nil {
		return nil, nil
	}
	if slices.Contains(q.Forbid, metrics.QuotasChange) { // the answer then says that it was ruled out
		return gap, nil
	}

	raised, err := today.with(q.resolve, settingsOf(gap))
	if err != nil {
		return nil, err
	}
	before, err := q.measure(ctx, today.Scenario, 1)
	if err != nil {
		return nil, err
	}
	after, err := q.measure(ctx, raised.Scenario, 1)
	if err != nil || !size.RaiseHelps(before.delays(), after.delays()) {
		return nil, err
	}
	return gap, nil
}

func settingsOf(gap *size.QuotaGap) (sets []setting) {
	for pair := range slices.Chunk(gap.Pairs(), 2) {
		sets = append(sets, setting{pair[0], pair[1]})
	}
	return sets
}

// raiseQuotas returns nil if an earlier change has lifted the limits that it would raise.
func raiseQuotas(s *setup) *edit {
	if s.quotaGap == nil || !s.quotaGap.RemainsIn(s.Scenario) {
		return nil
	}

	e := &edit{action: s.quotaGap.Action(), sets: settingsOf(s.quotaGap)}
	e.text = text.Sentence(e.action)
	e.undoRisks = []string{oversizedJobsRisk}
	switch s.policy().Root() {
	case "gang", "gang-topology":
		e.raiseWithKueue(s)
	case "volcano":
		e.raiseWithVolcano(s)
	case "yunikorn":
		e.raiseWithYuniKorn(s)
	case "backfill", "slurm":
		e.raiseWithSlurm(s)
	default:
		e.raiseResourceQuotas(s)
	}
	return e
}

func quantityOf(gpus float64) string { return strconv.FormatFloat(gpus, 'f', -1, 64) }

func (e *edit) raiseWithKueue(s *setup) {
	raises := s.quotaGap.Raises
	e.riskPreemption(s)
	for _, r := range raises {
		flavor := ""
		if r.Flavor != "" {
			flavor = ", in the flavor " + r.Flavor + ","
		}
		e.say("In the ClusterQueue " + r.Owner + flavor + " set the nominalQuota of " + s.gpuResource() + " to " + quantityOf(r.GPUs) +
			". To undo this, set it to " + quantityOf(r.Today) + " again.")
	}

	// A patch addresses a resource by its position, which an older import has not recorded.
	isUnseen := func(r size.QuotaRaise) bool { return s.nominalQuotaOf(r) == nil }
	if slices.ContainsFunc(raises, isUnseen) {
		if s.seen() != nil {
			e.caveat = "The script does not raise the quotas. Raise them by hand, or import the dump again."
			e.say(e.caveat)
		}
		return
	}

	e.patch = func(p *kueuescript.Plan, seen *file.Seen) {
		for _, r := range raises {
			queue := p.Object(kueuescript.ClusterQueue, seen.KueueAPI, r.Owner)
			queue.Limits = append(queue.Limits, *s.nominalQuotaOf(r))
		}
		if someQueuePreempts(s.file) {
			const risk = "Some queues preempt, so they can evict the jobs that run beyond the lower quotas."
			p.UndoRisks = append(p.UndoRisks, kueuescript.Risk{Option: kueuescript.AllowEvictions, Text: risk})
		}
	}
}

// nominalQuotaOf returns a raise as the change of a ClusterQueue, or nil unless an import has seen the place of that quota.
func (s *setup) nominalQuotaOf(r size.QuotaRaise) *kueuescript.Limit {
	for g, group := range s.seenQueue(r.Owner).ResourceGroups {
		for f, flavor := range group.Flavors {
			if flavor.Name == r.Flavor && flavor.GPUPosition != nil {
				return &kueuescript.Limit{Group: g, Flavor: f, Resource: *flavor.GPUPosition, FlavorName: flavor.Name, ResourceName: s.gpuResource(),
					Key: "nominalQuota", Quantity: quantityOf(r.Today), To: quantityOf(r.GPUs)}
			}
		}
	}
	return nil
}

func (e *edit) raiseWithVolcano(s *setup) {
	do, undo := e.forVolcano()
	gpu := s.gpuResource()
	e.riskVolcanoEvictions(s)
	e.riskHalt(s)

	for i, r := range s.quotaGap.Raises {
		if r.Kind != size.OfEntry || !s.file.Cluster.Imported {
			do.say("In the Queue that %q stands for, set:", r.Owner)
			do.configure("spec: {capability: {%q: %q}}", gpu, quantityOf(r.GPUs))
			undo.say("Set the capability of %q to %s GPUs again.", r.Owner, quantityOf(r.Today))
			continue
		}

		if i == 0 {
			do.say("These commands act on kubectl's current context. Check that it is the cluster of the dump.")
		}
		raised := object{gpu: quantityOf(r.GPUs)}
		patchCapability(do, r.Owner, raised)
		patchCapability(undo, r.Owner, object{gpu: quantityOf(r.Today)})
		queue := kustomize.Target{Group: "scheduling.volcano.sh", Kind: "Queue", Name: r.Owner}
		e.objectPatches = append(e.objectPatches, kustomize.Patch{Target: queue, Body: object{"spec": object{"capability": raised}}.String()})
	}
}

// riskHalt names the risk of a capability that equals the cluster's GPUs, unless a dump shows a release without it.
func (e *edit) riskHalt(s *setup) {
	capacity := s.tiers().plugin("capacity")
	hasHierarchy := capacity != nil && capacity.Text("enableHierarchy") == "true"
	release := file.Or(s.file.Seen, file.Seen{}).VolcanoRelease
	mayHalt := release == "" || volcanohalt.Affects(release)
	takesAllGPUs := func(r size.QuotaRaise) bool { return r.GPUs*topology.Milli >= float64(s.OwnedGPUs()) }
	if hasHierarchy && mayHalt && slices.ContainsFunc(s.quotaGap.Raises, takesAllGPUs) {
		e.risk(Halts, "Volcano "+volcanohalt.First+" to "+volcanohalt.Last+" stops all scheduling once a capability exceeds the nodes' GPUs, "+
			"so one lost GPU is then enough. With such a release, remove the capability instead.")
	}
}

func (e *edit) raiseWithYuniKorn(s *setup) {
	do, undo := e.forYuniKorn()
	gpu := s.gpuResource()
	do.say("%s set these resources of resources.max, and keep all else:", s.inYuniKornConfig())
	undo.say("Set them to their earlier values:")

	for _, r := range s.quotaGap.Raises {
		do.say("  %q: %s", r.Owner, object{gpu: quantityOf(r.GPUs)})
		undo.say("  %q: %s", r.Owner, object{gpu: quantityOf(r.Today)})
		if r.Kind == size.OfEntry && s.file.Cluster.Imported {
			e.rewriteAt(yunikornConfig, yunikornQueue(r.Owner), func(q kustomize.Node) { q.At("resources", "max").Set(gpu, quantityOf(r.GPUs)) })
		}
	}
}

func (e *edit) raiseWithSlurm(s *setup) {
	do, undo := e.instructions(slurmFile, s.site().Seen != nil)
	limitOf := func(gpus float64) string { return "GrpTRES=gres/gpu=" + quantityOf(gpus) }
	e.riskSlurmPreemption(s.file)

	for _, r := range s.quotaGap.Raises {
		if r.Kind == size.OfAccount {
			key := "GrpTRES=gres/gpu"
			if r.Flavor != "" {
				key += ":" + r.Flavor
			}
			s.modifySlurm(do, "account", r.Owner, key+"="+quantityOf(r.GPUs))
			s.modifySlurm(undo, "account", r.Owner, key+"="+quantityOf(r.Today))
			continue
		}
		do.say("With sacctmgr, set %s for the account or QOS that %q stands for. If it stands for a\n"+
			"partition with nodes of its own, add nodes to that in slurm.conf.", limitOf(r.GPUs), r.Owner)
		undo.say("Set %s for %q again, or take those nodes out of the partition.", limitOf(r.Today), r.Owner)
	}
}

func (e *edit) raiseResourceQuotas(s *setup) {
	do, undo := e.instructions(resourceQuotaFile, false)
	key := "requests." + s.gpuResource()
	for _, r := range s.quotaGap.Raises {
		do.say("In the ResourceQuota of the namespace that %q stands for, set:", r.Owner)
		do.configure("spec: {hard: {%q: %q}}", key, quantityOf(r.GPUs))
		undo.say("Set %s of %q to %s again.", key, r.Owner, quantityOf(r.Today))
	}
}
