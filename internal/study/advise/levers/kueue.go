package levers

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/sim/quota"
)

// Each change of Kueue is said in words, with say, and as patches, with the edit's function patch. The
// script has the patches only if an import has seen the cluster; see kueue_script.go.

// say adds a sentence to the comments of the script.
func (e *Edit) say(sentence string) {
	e.Lines = append(e.Lines, Passage{KueueFile, kueuescript.Comment(sentence)})
}

// MostNamesListed is how many names a sentence lists before it counts the rest.
const MostNamesListed = 3

// Seen returns what an import saw of a Kubernetes cluster, or nil.
func (s *Setup) Seen() *file.Seen {
	if !s.File.Cluster.Imported {
		return nil
	}
	return s.File.Seen
}

// SeenQueue returns what the import saw of a ClusterQueue, which is nothing without an import.
func (s *Setup) SeenQueue(name string) file.SeenQueue {
	if seen := s.Seen(); seen != nil {
		if at := slices.IndexFunc(seen.ClusterQueues, func(q file.SeenQueue) bool { return q.Name == name }); at >= 0 {
			return seen.ClusterQueues[at]
		}
	}
	return file.SeenQueue{}
}

const (
	strictFIFO     = "StrictFIFO"
	bestEffortFIFO = "BestEffortFIFO"
)

func (s *Setup) isStrict(q quota.Queue) bool {
	forAll := s.param("strategy")
	return forAll == strictFIFO || forAll == "queue" && q.Strategy == quota.StrictFIFO
}

func switchQueueingStrategy(s *Setup) *Edit {
	from, to := bestEffortFIFO, strictFIFO
	e := &Edit{Text: "Admit jobs strictly in order (StrictFIFO), so that small ones do not pass large ones.",
		Action: "admit jobs strictly in order",
		Caveat: "In strict order, one job that can never be admitted, such as one above the quota, stops its whole queue until someone removes it."}
	if slices.ContainsFunc(s.Config.Queues, s.isStrict) {
		from, to = to, from
		e = &Edit{Text: "Let jobs pass an older one that cannot be admitted (BestEffortFIFO).", Action: "let jobs pass one that cannot start"}
	}

	byParameter := s.param("strategy") != "queue" || s.File.Queues == nil
	if byParameter {
		e.setParam("strategy", to)
	}
	var switched, neverFit []string
	for i, q := range s.File.Queues {
		if s.isStrict(s.Config.Queues[i]) == (to == strictFIFO) {
			continue
		}
		if !byParameter {
			e.set(to, "queues[%d].strategy", i)
		}
		switched = append(switched, q.Name)
		neverFit = append(neverFit, s.SeenQueue(q.Name).NeverFit...)
	}
	if to == strictFIFO && len(neverFit) > 0 {
		return refuse("under StrictFIFO one job that can never be admitted stops its whole queue, and the import saw %s: %s",
			text.Count(len(neverFit), "such Workload"), text.Few(neverFit, MostNamesListed))
	}
	if to == bestEffortFIFO {
		e.riskPreemption(s)
	}

	e.say("Set spec.queueingStrategy of each ClusterQueue to " + to + ". To undo this, set it to " + from + " again.")
	e.Patch = func(p *kueuescript.Plan, seen *file.Seen) {
		strategy := kueuescript.Field{Path: []string{"spec", "queueingStrategy"},
			From: kueuescript.Text(from), To: kueuescript.Text(to), Default: kueuescript.Text(bestEffortFIFO)}
		for _, name := range switched {
			queue := p.Object(kueuescript.ClusterQueue, seen.KueueAPI, name)
			queue.Fields = append(queue.Fields, strategy)
		}
		if to == bestEffortFIFO {
			p.ExpectAdmissibleOnUndo(switched)
			return
		}
		p.ExpectAdmissible(switched)
		if someQueuePreempts(s.File) { // the undo lets the jobs behind the first one preempt
			p.UndoRisks = append(p.UndoRisks, kueuescript.Risk{Option: kueuescript.AllowEvictions, Text: preemptionRisk})
		}
	}
	return e
}

// preemptionRisk is that of a change after which Kueue considers jobs that it passed over before.
const preemptionRisk = "Some queues preempt, so jobs that wait now can evict running ones as soon as this is changed."

// riskPreemption names that risk if some queue preempts. Otherwise the script checks that still none does.
func (e *Edit) riskPreemption(s *Setup) {
	if someQueuePreempts(s.File) {
		e.risk(Evicts, preemptionRisk)
	} else {
		e.ExpectsNoPreemption = true
	}
}

func reclaims(q file.Queue) bool {
	return q.Preemption != nil && q.Preemption.ReclaimWithinCohort != "" && q.Preemption.ReclaimWithinCohort != "Never"
}

func someQueuePreempts(f *file.File) bool {
	return f.HasTiers() || f.Preempts() || slices.ContainsFunc(f.Queues, preempts)
}

func preempts(q file.Queue) bool {
	withinQueue := q.Preemption != nil && q.Preemption.WithinClusterQueue != "" && q.Preemption.WithinClusterQueue != "Never"
	return withinQueue || reclaims(q)
}

// hasOnlyUnlimitedJobs reports whether all jobs are in the queue of the namespaces without a ResourceQuota.
func hasOnlyUnlimitedJobs(s *Setup) bool {
	unlimited := lists.Find(s.File.Queues, func(q *file.Queue) bool { return q.Unlimited })
	if unlimited == nil || s.File.ResourceQuotas == nil {
		return false
	}
	for j := range s.Config.NumJobs() {
		if s.Config.Template(j).Queue != unlimited.Name {
			return false
		}
	}
	return true
}

func borrowWithKueue(s *Setup) *Edit {
	if hasOnlyUnlimitedJobs(s) {
		return nil
	}

	if s.FirstKueue.HasFiles() {
		return liftResourceQuotas(s)
	}

	e := &Edit{Text: borrowingText}
	shared := e.shareQuota(s.File)
	e.riskPreemption(s)
	caveats := e.limitUnlimitedQueues(s)
	caveats = append(caveats, banSentences(s.File)...)
	if limited := limitedCohorts(s.File); len(limited) > 0 {
		caveats = append(caveats, "The borrowing and lending limits of Cohorts stay ("+text.Few(limited, MostNamesListed)+"), and still bind the queues below them.")
	}
	if s.hadResourceQuotas {
		e.Action = "replace the ResourceQuotas with Kueue's borrowing"
		caveats = append(caveats, "The ResourceQuotas still refuse the pods that would borrow. Lift their GPU limits yourself, "+
			"once Kueue admits all jobs of their namespaces.")
	}
	e.Caveat = strings.Join(caveats, " ")
	e.say("Put all ClusterQueues into one cohort, and remove their borrowingLimit and lendingLimit. " +
		"Jobs that have borrowed keep running after an undo. " + e.Caveat)
	e.Patch = func(p *kueuescript.Plan, seen *file.Seen) {
		root := kueuescript.Text(shared.root)
		if !slices.Contains(rootCohorts(s.File), shared.root) {
			p.ExpectAbsent(kueuescript.Cohort, seen.KueueAPI, shared.root)
		}
		for _, name := range shared.cohorts {
			cohort := p.Object(kueuescript.Cohort, seen.KueueAPI, name)
			cohort.Set(kueuescript.Absent, root, "parentName")
			cohort.New = !slices.ContainsFunc(s.File.Cohorts, func(c file.Cohort) bool { return c.Name == name })
			if cohort.New { // the undo must not delete quota that someone has given it meanwhile
				cohort.Set(kueuescript.Absent, kueuescript.Absent, "resourceGroups")
			}
		}
		cohortKey := "cohortName"
		if seen.KueueAPI == "v1beta1" {
			cohortKey = "cohort"
		}
		for _, name := range shared.queues {
			p.Object(kueuescript.ClusterQueue, seen.KueueAPI, name).Set(kueuescript.Absent, root, cohortKey)
		}
		for _, q := range seen.ClusterQueues {
			if limits := s.limitsToLift(q); len(limits) > 0 {
				queue := p.Object(kueuescript.ClusterQueue, seen.KueueAPI, q.Name)
				queue.Limits = append(queue.Limits, limits...)
			}
		}
	}
	return e.orNil()
}

// limitedCohorts returns the Cohorts that have a borrowing or lending limit of their own.
func limitedCohorts(f *file.File) (names []string) {
	isLimited := func(q file.FlavorQuota) bool { return q.BorrowingLimit != nil || q.LendingLimit != nil }
	hasLimit := func(g file.ResourceGroup) bool { return slices.ContainsFunc(g.Flavors, isLimited) }
	for _, c := range f.Cohorts {
		if slices.ContainsFunc(c.ResourceGroups, hasLimit) {
			names = append(names, c.Name)
		}
	}
	return names
}

func (s *Setup) limitsToLift(q file.SeenQueue) (limits []kueuescript.Limit) {
	for g, group := range q.ResourceGroups {
		for f, flavor := range group.Flavors {
			for _, l := range flavor.Limits {
				add := func(key, quantity string) {
					if quantity != "" {
						limits = append(limits, kueuescript.Limit{Group: g, Flavor: f, Resource: l.Position,
							FlavorName: flavor.Name, ResourceName: l.Resource, Key: key, Quantity: quantity})
					}
				}
				if !s.isBanned(q.Name, flavor.Name, l.Resource) {
					add("borrowingLimit", l.BorrowingLimit)
				}
				add("lendingLimit", l.LendingLimit)
			}
		}
	}
	return limits
}

func reclaimWithKueue(s *Setup) *Edit {
	e := &Edit{Text: reclaimText, Caveat: reclaimCaveat}
	changed := e.reclaimQuota(s.File)
	e.risk(Evicts, "Reclaim can evict the jobs that borrow as soon as it is turned on.")
	e.say("Set spec.preemption.reclaimWithinCohort of each ClusterQueue to Any.")
	e.Patch = func(p *kueuescript.Plan, seen *file.Seen) {
		never := kueuescript.Text("Never")
		for _, q := range s.File.Queues {
			if !slices.Contains(changed, q.Name) {
				continue
			}
			reclaim := kueuescript.Field{Path: []string{"spec", "preemption", "reclaimWithinCohort"},
				From: never, To: kueuescript.Text("Any"), Default: never}
			if reclaims(q) {
				reclaim.From = kueuescript.Text(q.Preemption.ReclaimWithinCohort)
			}
			queue := p.Object(kueuescript.ClusterQueue, seen.KueueAPI, q.Name)
			queue.Fields = append(queue.Fields, reclaim)
		}
	}
	return e.orNil()
}
