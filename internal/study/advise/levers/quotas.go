package levers

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// raiseQuotas gives the queues the GPUs that no quota covers. It returns nil if an earlier change has lifted the limits that
// it would raise.
func raiseQuotas(s *Setup) *Edit {
	switch {
	case s.QuotaGap == nil || s.QuotaGap.Raises == nil:
		return nil
	case s.FirstKueue.HasFiles():
		return raiseInFirstKueue(s)
	case !s.QuotaGap.RemainsIn(s.Scenario):
		return nil
	}

	e := &Edit{Action: quotagap.RaiseAction(s.QuotaGap), Sets: SettingsOf(s.QuotaGap.Pairs())}
	e.Text = text.Sentence(e.Action)
	e.UndoRisks = []string{oversizedJobsRisk}
	switch s.Policy().Root() {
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
func (s *Setup) resourceName(a quotagap.Raised) string {
	if a.Resource == quotagap.GPU {
		return s.gpuResource()
	}
	return a.Resource
}

// resourcesOf returns the quantities of a raise by their names in Kubernetes, before and after it.
func (s *Setup) resourcesOf(r quotagap.Raise) (today, raised object) {
	today, raised = object{}, object{}
	for _, a := range r.Amounts {
		today[s.resourceName(a)], raised[s.resourceName(a)] = a.Quantity(a.Today), a.Quantity(a.To)
	}
	return today, raised
}

func (e *Edit) raiseWithKueue(s *Setup) {
	amounts := s.QuotaGap.Amounts()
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
		if s.Seen() != nil {
			e.Caveat = "The script does not raise the quotas. Raise them by hand."
			e.say(e.Caveat)
		}
		return
	}
	e.Patch = func(p *kueuescript.Plan, seen *file.Seen) {
		for _, a := range amounts {
			queue := p.Object(kueuescript.ClusterQueue, seen.KueueAPI, a.Owner)
			queue.Limits = append(queue.Limits, *s.nominalQuotaOf(a))
		}
		if someQueuePreempts(s.File) {
			const risk = "Some queues preempt, so they can evict the jobs that run beyond the lower quotas."
			p.UndoRisks = append(p.UndoRisks, kueuescript.Risk{Option: kueuescript.AllowEvictions, Text: risk})
		}
	}
}

// IsBeyondKueueScript reports whether Kueue's script cannot raise an amount. The script changes only the nominalQuota of a
// ClusterQueue.
func IsBeyondKueueScript(a quotagap.Raised) bool { return a.Kind != quotagap.OfQueue || a.Borrows }

// nominalQuotaOf returns a raised amount as the change of a ClusterQueue, or nil unless an import has seen its place.
func (s *Setup) nominalQuotaOf(a quotagap.Raised) *kueuescript.Limit {
	if IsBeyondKueueScript(a) {
		return nil
	}
	for g, group := range s.SeenQueue(a.Owner).ResourceGroups {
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
func (e *Edit) raiseWithVolcano(s *Setup) {
	do, undo := e.forVolcano()
	e.riskVolcanoEvictions(s)
	e.riskHalt(s)

	raises := s.QuotaGap.Raises
	isSeen := raises[0].Amounts[0].Kind == quotagap.OfEntry && s.File.Cluster.Imported
	if isSeen {
		do.Say("These commands act on kubectl's current context. Check that it is the cluster of the dump.")
	}
	set := func(in Instructions, queue string, capability object) {
		if isSeen {
			patchCapability(in, queue, capability)
			return
		}
		in.Say("In the Queue that %q stands for, set these resources, and keep all others:", queue)
		in.configure("spec: {capability: %s}", capability)
	}

	for _, r := range raises {
		_, raised := s.resourcesOf(r)
		set(do, r.Amounts[0].Owner, raised)
		if isSeen {
			queue := kustomize.Target{Group: "scheduling.volcano.sh", Kind: "Queue", Name: r.Amounts[0].Owner}
			e.ObjectPatches = append(e.ObjectPatches, kustomize.Patch{Target: queue, Body: object{"spec": object{"capability": raised}}.String()})
		}
	}
	for _, r := range slices.Backward(raises) {
		today, _ := s.resourcesOf(r)
		set(undo, r.Amounts[0].Owner, today)
	}
}

// riskHalt names the risk of a capability near the cluster's GPUs, unless a dump shows a release without it.
func (e *Edit) riskHalt(s *Setup) {
	if gpus, isNear := s.QuotaGap.GPUsBeforeHalt(s.Scenario); isNear {
		e.risk(Halts, fmt.Sprintf("%s stops all scheduling once a capability exceeds the nodes' GPUs, so lower it before they lose more than %s.",
			volcanohalt.Releases, text.Count(int(gpus), "GPU")))
	}
}

func (e *Edit) raiseWithYuniKorn(s *Setup) {
	do, undo := e.forYuniKorn()
	e.riskYuniKornEvictions(s)
	var annotated []quotagap.Raise
	for _, r := range s.QuotaGap.Raises {
		if s.isAnnotated(r.Amounts[0].Owner) {
			annotated = append(annotated, r)
			continue
		}
		if len(e.Lines) == 0 {
			do.Say("%s set these resources of resources.max, and keep all else:", s.inYuniKornConfig())
			undo.Say("Set them to their earlier values:")
		}

		today, raised := object{}, object{}
		for _, a := range r.Amounts {
			name := s.resourceName(a)
			if a.Resource == quotagap.CPU {
				name = "vcore"
			}
			today[name], raised[name] = a.Quantity(a.Today), a.Quantity(a.To)
			if a.Kind == quotagap.OfEntry && s.File.Cluster.Imported {
				e.rewriteAt(YuniKornConfig, yunikornQueue(a.Owner), func(q kustomize.Node) { q.At("resources", "max").Set(name, a.Quantity(a.To)) })
			}
		}
		do.Say("  %q: %s", r.Amounts[0].Owner, raised)
		undo.Say("  %q: %s", r.Amounts[0].Owner, today)
	}

	for _, r := range annotated {
		today, raised := object{}, object{}
		for _, a := range r.Amounts {
			today[s.resourceName(a)], raised[s.resourceName(a)] = a.Quantity(a.Today), a.Quantity(a.To)
		}
		do.Say("%s set %s, and keep all else.", inAnnotationOf(r.Amounts[0].Owner), raised)
		undo.Say("%s set %s again.", inAnnotationOf(r.Amounts[0].Owner), today)
	}
}

func (e *Edit) raiseWithSlurm(s *Setup) {
	do, undo := e.Instructions(SlurmFile, s.site().Seen != nil)
	e.riskSlurmPreemption(s.File)

	entities := map[quotagap.Kind]string{quotagap.OfAccount: "account", quotagap.OfQOS: "qos"}
	for _, r := range s.QuotaGap.Raises {
		place, limit := r.Amounts[0].Place, grpTRES(r, func(a quotagap.Raised) int64 { return a.To })
		if place.Kind == quotagap.OfQOS {
			e.Caveat = qosIsShared
		}
		if entity, isOfSlurm := entities[place.Kind]; isOfSlurm {
			s.modifySlurm(do, entity, place.Owner, limit)
			continue
		}
		do.Say("With sacctmgr, set %s for the account or QOS that %q stands for. If it stands for a\n"+
			"partition with nodes of its own, add nodes to that in slurm.conf.", limit, place.Owner)
	}
	for _, r := range slices.Backward(s.QuotaGap.Raises) {
		place, limit := r.Amounts[0].Place, grpTRES(r, func(a quotagap.Raised) int64 { return a.Today })
		if entity, isOfSlurm := entities[place.Kind]; isOfSlurm {
			s.modifySlurm(undo, entity, place.Owner, limit)
			continue
		}
		undo.Say("Set %s for %q again, or take those nodes out of the partition.", limit, place.Owner)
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

func (e *Edit) raiseResourceQuotas(s *Setup) {
	do, undo := e.Instructions(ResourceQuotaFile, false)
	for _, r := range s.QuotaGap.Raises {
		today, raised := object{}, object{}
		for _, a := range r.Amounts {
			key := "requests." + s.resourceName(a)
			if a.Resource == quotagap.Pods {
				key = a.Resource
			}
			today[key], raised[key] = a.Quantity(a.Today), a.Quantity(a.To)
		}
		do.Say("In the ResourceQuota of the namespace that %q stands for, set this, and raise its other resources in proportion:", r.Amounts[0].Owner)
		do.configure("spec: {hard: %s}", raised)
		undo.Say("Set %s for %q again, and its other resources as they were.", today, r.Amounts[0].Owner)
	}
}
