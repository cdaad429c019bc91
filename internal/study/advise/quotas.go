package advise

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// This file has the change that gives the owned GPUs without a quota to the queues. quotagap.Of says which quotas rise.

// helpfulGap returns the gap of today's quotas, or nil unless closing it shortens the waits without any other change. Together
// with another change, higher quotas can gain by chance, and they give away GPUs that the site may keep for a reason.
func (q *Question) helpfulGap(ctx context.Context, today *setup) (*quotagap.Gap, error) {
	gap := quotagap.Of(today.Scenario)
	if gap == nil || gap.Raises == nil {
		return nil, nil
	}
	if slices.Contains(q.Forbid, metrics.QuotasChange) { // the answer then says that it was ruled out
		return gap, nil
	}

	raised, err := today.with(q.resolve, settingsOf(gap.Pairs()))
	if err != nil {
		return nil, err
	}
	before, err := q.measure(ctx, today.Scenario, 1)
	if err != nil {
		return nil, err
	}
	after, err := q.measure(ctx, raised.Scenario, 1)
	if err != nil || !quotagap.RaiseHelps(before.delays(), after.delays()) {
		return nil, err
	}
	return gap, nil
}

// settingsOf takes pairs of a path and a value.
func settingsOf(pairs []string) (sets []setting) {
	for pair := range slices.Chunk(pairs, 2) {
		sets = append(sets, setting{pair[0], pair[1]})
	}
	return sets
}

// raiseQuotas returns nil if an earlier change has lifted the limits that it would raise.
func raiseQuotas(s *setup) *edit {
	if s.quotaGap == nil || s.quotaGap.Raises == nil || !s.quotaGap.RemainsIn(s.Scenario) {
		return nil
	}

	e := &edit{action: quotagap.RaiseAction(s.quotaGap), sets: settingsOf(s.quotaGap.Pairs())}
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

// resourceName is that of Kubernetes.
func (s *setup) resourceName(a quotagap.Raised) string {
	if a.Resource == quotagap.GPU {
		return s.gpuResource()
	}
	return a.Resource
}

// resourcesOf returns the quantities of a raise by their names in Kubernetes, before and after it.
func (s *setup) resourcesOf(r quotagap.Raise) (today, raised object) {
	today, raised = object{}, object{}
	for _, a := range r.Amounts {
		today[s.resourceName(a)], raised[s.resourceName(a)] = a.Quantity(a.Today), a.Quantity(a.To)
	}
	return today, raised
}

func (e *edit) raiseWithKueue(s *setup) {
	amounts := s.quotaGap.Amounts()
	e.riskPreemption(s)
	for _, a := range amounts {
		owner, key := "ClusterQueue "+a.Owner, "nominalQuota"
		if a.Kind == quotagap.OfCohort {
			owner = "Cohort " + a.Owner
		}
		if a.Flavor != "" {
			owner += ", in the flavor " + a.Flavor + ","
		}
		if a.Borrows {
			key = "borrowingLimit"
		}
		e.say(fmt.Sprintf("In the %s set the %s of %s to %s. To undo this, set it to %s again.", owner, key, s.resourceName(a), a.Quantity(a.To), a.Quantity(a.Today)))
	}

	// A patch addresses a resource by its position, which an import records only for the nominal quotas of ClusterQueues.
	if slices.ContainsFunc(amounts, func(a quotagap.Raised) bool { return s.nominalQuotaOf(a) == nil }) {
		if s.seen() != nil {
			e.caveat = "The script does not raise the quotas. Raise them by hand."
			e.say(e.caveat)
		}
		return
	}
	e.patch = func(p *kueuescript.Plan, seen *file.Seen) {
		for _, a := range amounts {
			queue := p.Object(kueuescript.ClusterQueue, seen.KueueAPI, a.Owner)
			queue.Limits = append(queue.Limits, *s.nominalQuotaOf(a))
		}
		if someQueuePreempts(s.file) {
			const risk = "Some queues preempt, so they can evict the jobs that run beyond the lower quotas."
			p.UndoRisks = append(p.UndoRisks, kueuescript.Risk{Option: kueuescript.AllowEvictions, Text: risk})
		}
	}
}

// isBeyondScript reports whether an amount is not the nominalQuota of a ClusterQueue.
func isBeyondScript(a quotagap.Raised) bool { return a.Kind != quotagap.OfQueue || a.Borrows }

// nominalQuotaOf returns a raised amount as the change of a ClusterQueue, or nil unless an import has seen its place.
func (s *setup) nominalQuotaOf(a quotagap.Raised) *kueuescript.Limit {
	if isBeyondScript(a) {
		return nil
	}
	for g, group := range s.seenQueue(a.Owner).ResourceGroups {
		for f, flavor := range group.Flavors {
			seen := lists.Find(flavor.OtherQuotas, func(q *file.SeenQuota) bool { return q.Resource == a.Resource })
			if a.Resource == quotagap.GPU && flavor.GPUPosition != nil {
				seen = &file.SeenQuota{Position: *flavor.GPUPosition, NominalQuota: a.Quantity(a.Today)}
			}
			if flavor.Name == a.Flavor && seen != nil {
				return &kueuescript.Limit{Group: g, Flavor: f, Resource: seen.Position, FlavorName: flavor.Name, ResourceName: s.resourceName(a),
					Key: "nominalQuota", Quantity: seen.NominalQuota, To: kueuescript.Canonical(a.Quantity(a.To))}
			}
		}
	}
	return nil
}

// raiseWithVolcano raises a parent before its children and lowers it after them, since Volcano refuses a child above its parent.
func (e *edit) raiseWithVolcano(s *setup) {
	do, undo := e.forVolcano()
	e.riskVolcanoEvictions(s)
	e.riskHalt(s)

	raises := s.quotaGap.Raises
	isSeen := raises[0].Amounts[0].Kind == quotagap.OfEntry && s.file.Cluster.Imported
	if isSeen {
		do.say("These commands act on kubectl's current context. Check that it is the cluster of the dump.")
	}
	set := func(in instructions, queue string, capability object) {
		if isSeen {
			patchCapability(in, queue, capability)
			return
		}
		in.say("In the Queue that %q stands for, set these resources, and keep all others:", queue)
		in.configure("spec: {capability: %s}", capability)
	}

	for _, r := range raises {
		_, raised := s.resourcesOf(r)
		set(do, r.Amounts[0].Owner, raised)
		if isSeen {
			queue := kustomize.Target{Group: "scheduling.volcano.sh", Kind: "Queue", Name: r.Amounts[0].Owner}
			e.objectPatches = append(e.objectPatches, kustomize.Patch{Target: queue, Body: object{"spec": object{"capability": raised}}.String()})
		}
	}
	for _, r := range slices.Backward(raises) {
		today, _ := s.resourcesOf(r)
		set(undo, r.Amounts[0].Owner, today)
	}
}

// riskHalt names the risk of a capability near the cluster's GPUs, unless a dump shows a release without it.
func (e *edit) riskHalt(s *setup) {
	if gpus, isNear := s.quotaGap.GPUsBeforeHalt(s.Scenario); isNear {
		e.risk(Halts, fmt.Sprintf("%s stops all scheduling once a capability exceeds the nodes' GPUs, so lower it before they lose more than %s.",
			volcanohalt.Releases, text.Count(int(gpus), "GPU")))
	}
}

// refuseHalt returns the refusal of a change after which Volcano may start no job, and otherwise nil.
func refuseHalt(before, after *setup) error {
	halt := quotagap.AddedHalt(before.Scenario, after.Scenario)
	if halt == nil {
		return nil
	}
	return refusal(fmt.Sprintf("%s would stop all scheduling, as the %s of the queue %q would exceed that of %q",
		volcanohalt.Releases, halt.Field, halt.Queue, halt.Parent))
}

func (e *edit) raiseWithYuniKorn(s *setup) {
	do, undo := e.forYuniKorn()
	var annotated []quotagap.Raise
	for _, r := range s.quotaGap.Raises {
		if s.isAnnotated(r.Amounts[0].Owner) {
			annotated = append(annotated, r)
			continue
		}
		if len(e.lines) == 0 {
			do.say("%s set these resources of resources.max, and keep all else:", s.inYuniKornConfig())
			undo.say("Set them to their earlier values:")
		}

		today, raised := object{}, object{}
		for _, a := range r.Amounts {
			name := s.resourceName(a)
			if a.Resource == quotagap.CPU {
				name = "vcore"
			}
			today[name], raised[name] = a.Quantity(a.Today), a.Quantity(a.To)
			if a.Kind == quotagap.OfEntry && s.file.Cluster.Imported {
				e.rewriteAt(yunikornConfig, yunikornQueue(a.Owner), func(q kustomize.Node) { q.At("resources", "max").Set(name, a.Quantity(a.To)) })
			}
		}
		do.say("  %q: %s", r.Amounts[0].Owner, raised)
		undo.say("  %q: %s", r.Amounts[0].Owner, today)
	}

	for _, r := range annotated {
		today, raised := object{}, object{}
		for _, a := range r.Amounts {
			today[s.resourceName(a)], raised[s.resourceName(a)] = a.Quantity(a.Today), a.Quantity(a.To)
		}
		do.say("%s set %s, and keep all else.", inAnnotationOf(r.Amounts[0].Owner), raised)
		undo.say("%s set %s again.", inAnnotationOf(r.Amounts[0].Owner), today)
	}
}

func (e *edit) raiseWithSlurm(s *setup) {
	do, undo := e.instructions(slurmFile, s.site().Seen != nil)
	e.riskSlurmPreemption(s.file)

	entities := map[quotagap.Kind]string{quotagap.OfAccount: "account", quotagap.OfQOS: "qos"}
	for _, r := range s.quotaGap.Raises {
		place, limit := r.Amounts[0].Place, grpTRES(r, func(a quotagap.Raised) int64 { return a.To })
		if place.Kind == quotagap.OfQOS {
			e.caveat = qosIsShared
		}
		if entity, isOfSlurm := entities[place.Kind]; isOfSlurm {
			s.modifySlurm(do, entity, place.Owner, limit)
			continue
		}
		do.say("With sacctmgr, set %s for the account or QOS that %q stands for. If it stands for a\n"+
			"partition with nodes of its own, add nodes to that in slurm.conf.", limit, place.Owner)
	}
	for _, r := range slices.Backward(s.quotaGap.Raises) {
		place, limit := r.Amounts[0].Place, grpTRES(r, func(a quotagap.Raised) int64 { return a.Today })
		if entity, isOfSlurm := entities[place.Kind]; isOfSlurm {
			s.modifySlurm(undo, entity, place.Owner, limit)
			continue
		}
		undo.say("Set %s for %q again, or take those nodes out of the partition.", limit, place.Owner)
	}
}

// grpTRES writes one side of a raise for sacctmgr, which keeps the resources that it does not name.
func grpTRES(r quotagap.Raise, side func(quotagap.Raised) int64) string {
	const mebibyte = 1 << 20
	var tres []string
	for _, a := range r.Amounts {
		switch {
		case a.Resource == quotagap.GPU && a.Kind != quotagap.OfQueue && a.Flavor != "":
			tres = append(tres, "gres/gpu:"+a.Flavor+"="+a.Quantity(side(a)))
		case a.Resource == quotagap.GPU:
			tres = append(tres, "gres/gpu="+a.Quantity(side(a)))
		case a.Resource == quotagap.Memory:
			tres = append(tres, fmt.Sprintf("mem=%dM", side(a)/mebibyte))
		case a.Resource == quotagap.CPU, a.Resource == quotagap.Nodes:
			tres = append(tres, a.Resource+"="+a.Quantity(side(a)))
		}
	}
	return "GrpTRES=" + strings.Join(tres, ",")
}

func (e *edit) raiseResourceQuotas(s *setup) {
	do, undo := e.instructions(resourceQuotaFile, false)
	for _, r := range s.quotaGap.Raises {
		today, raised := object{}, object{}
		for _, a := range r.Amounts {
			key := "requests." + s.resourceName(a)
			if a.Resource == quotagap.Pods {
				key = a.Resource
			}
			today[key], raised[key] = a.Quantity(a.Today), a.Quantity(a.To)
		}
		do.say("In the ResourceQuota of the namespace that %q stands for, set this, and raise its other resources in proportion:", r.Amounts[0].Owner)
		do.configure("spec: {hard: %s}", raised)
		undo.say("Set %s for %q again, and its other resources as they were.", today, r.Amounts[0].Owner)
	}
}
