package kubernetes

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
)

// ExplainWaits adds obstacles and a tried remedy to the waits that Present names. It restores the moment of the dump
// under the model of the cluster's scheduler. A wait that the model cannot explain gets the reason instead.
//
// A job that has some of its GPUs gets only a limit. Kueue has admitted such a job whole, so under Kueue it has none.
func (im *Import) ExplainWaits() {
	for _, policy := range im.decidingPolicies() {
		im.explainUnder(policy)
	}
}

func (im *Import) explainUnder(policy *scenario.PolicyChoice) {
	jobs := im.Present.Jobs
	prioritiesDiffer := slices.ContainsFunc(jobs, func(j *stuck.Job) bool { return !j.IsDaemon && j.Priority != jobs[0].Priority })
	hasRules := policy.Name != "per-pod" || prioritiesDiffer
	isModelled := im.SchedulerDoubts == nil || im.lackedConfigMaps != ""
	asked := im.askedWaits(policy.Name)
	if asked == nil || !hasRules || !isModelled {
		return
	}

	var present *restoredDump
	notRestored := errors.New(im.gap(policy))
	if im.showsUsage(policy.Name) {
		present, notRestored = im.restore(policy, asked)
	}
	for _, g := range asked {
		answer, err := obstacle.Answer{}, notRestored
		if err == nil {
			answer, err = present.explain(g, policy.Name)
			answer, err = withUnmodelled(im.unmodelledLimit(present, g), g, answer, err)
		}
		switch {
		case len(answer.Obstacles) > 0 && answer.Obstacles[0].Rule == obstacle.UnmodelledLimit:
			g.Answer = answer
		case hasSomeGPUs(g) && (len(answer.Obstacles) == 0 || answer.Obstacles[0].Limit == nil || answer.Obstacles[0].Holder != ""):
		case err != nil:
			g.NoAnswer = err.Error()
		default:
			g.Answer = answer
		}
	}
}

// decidingPolicies returns today's policy, after Kueue's if that admits the jobs before Volcano or YuniKorn sees them.
func (im *Import) decidingPolicies() []*scenario.PolicyChoice {
	labelled := func(label string) *scenario.PolicyChoice {
		return lists.Find(im.Scenario.Policies, func(c *scenario.PolicyChoice) bool { return c.Label == label })
	}
	today, kueue := labelled(im.Scenario.Today().Policy), labelled("gang")
	if !im.isBehindKueue(today.Name) {
		return []*scenario.PolicyChoice{today}
	}

	if slices.ContainsFunc(im.File.Flavors, func(f file.Flavor) bool { return f.TopologyName != "" }) {
		kueue = cmp.Or(labelled("gang-topology"), kueue)
	}
	return []*scenario.PolicyChoice{kueue, today}
}

// askedWaits returns the named waits and gangs that a rule of a policy may hold.
func (im *Import) askedWaits(policy string) (asked []*stuck.Gang) {
	const askedGangs = 2 // whose causes a screen shows
	for _, named := range [][]stuck.Gang{im.Present.NamedWaits(), im.Present.Gangs[:min(askedGangs, len(im.Present.Gangs))]} {
		for i, g := range named {
			j := *lists.Find(im.Present.Jobs, func(j **stuck.Job) bool { return (*j).Name == g.Name })
			awaitsPolicy := g.AwaitsScheduler() && isUnder(policy, j) && !holdsQuotaUnder(policy, j) && !isRefusedBeforeQuota(j)
			if awaitsPolicy && g.Obstacles == nil && (hasQueues(policy) || !hasSomeGPUs(&g)) {
				asked = append(asked, &named[i])
			}
		}
	}
	return asked
}

func hasSomeGPUs(g *stuck.Gang) bool { return g.GPUs > 0 || g.Spare != "" }

// hasQueues reports whether a policy applies the limits of its queues to single pods.
func hasQueues(policy string) bool { return policy == "volcano" || policy == "yunikorn" }

// isUnder reports whether a policy decides on a job next, as far as the dump shows.
func isUnder(policy string, j *stuck.Job) bool {
	switch {
	case j.AwaitsKueue():
		return !hasQueues(policy)
	case hasQueues(policy):
		return j.Scheduler == policy || !slices.Contains(modelledSchedulers, j.Scheduler)
	}
	return j.Queued.IsZero() && !hasQueues(j.Scheduler)
}

// holdsQuotaUnder reports whether a job counts in Kueue's quota even without a node, since its pods are yet to come or
// wait for another scheduler.
func holdsQuotaUnder(policy string, j *stuck.Job) bool {
	return !hasQueues(policy) && (j.BooksQuota || j.IsAdmitted && hasQueues(j.Scheduler))
}

// isRefusedBeforeQuota reports whether Kueue's own message names a cause that no quota would remove: the namespaceSelector,
// invalid resources, a LimitRange, blockAdmission, or a missing queue.
func isRefusedBeforeQuota(j *stuck.Job) bool {
	causes := []string{"namespace doesn't match", "validation failed", "satisfy LimitRange", "be in PodsReady", "doesn't exist"}
	return j.AwaitsKueue() && slices.ContainsFunc(causes, func(cause string) bool { return strings.Contains(j.Reason, cause) })
}

// gap says why the model cannot show the room on the nodes or the effect of a change, and what to add to the dump.
// It returns "" if it can.
func (im *Import) gap(policy *scenario.PolicyChoice) string {
	actions := strings.Fields(strings.ReplaceAll(file.Or(im.File.Seen, file.Seen{}).VolcanoActions, ",", " "))
	modelled := strings.Split(policy.Params["actions"], ", ")
	unmodelled := lists.Filter(actions, func(action string) bool { return policy.Name == "volcano" && !slices.Contains(modelled, action) })

	switch {
	case im.Present.LacksPods:
		return "the dump has no pods: add those of all namespaces"
	case im.hasTwoQueueSets && !hasQueues(policy.Name):
		return "gangplan does not model Kueue and a second scheduler together"
	case im.lackedConfigMaps != "":
		return "the dump lacks the scheduler's ConfigMap: add " + im.lackedConfigMaps
	case im.isBehindKueue(policy.Name) && im.queuesBehindKueue == nil:
		return "the dump lacks the scheduler's queues"
	case im.Present.IsPartial:
		return "gangplan cannot read some objects of the dump"
	case len(unmodelled) > 0:
		return "gangplan does not model Volcano's action " + unmodelled[0]
	}
	return ""
}

// showsUsage reports whether the dump has the queues of a policy, and what they use. Without pods, Kueue's Workloads
// show that, but the model books them on the right flavor only if there is no choice.
func (im *Import) showsUsage(policy string) bool {
	if im.isBehindKueue(policy) && im.queuesBehindKueue == nil {
		return false
	}
	if !im.Present.LacksPods {
		return policy != "yunikorn" || im.lackedConfigMaps == ""
	}
	hasChoice := func(q quota.Queue) bool {
		return slices.ContainsFunc(q.Groups, func(g quota.Group) bool { return len(g.Flavors) > 1 })
	}
	isIdle := !slices.ContainsFunc(im.Present.Jobs, func(j *stuck.Job) bool { return j.BooksQuota })
	hasNoChoice := policy == "gang" && !slices.ContainsFunc(im.Scenario.Config.Queues, hasChoice)
	return strings.HasPrefix(policy, "gang") && (isIdle || hasNoChoice)
}

func (d *restoredDump) explain(g *stuck.Gang, policy string) (answer obstacle.Answer, err error) {
	w, isKnown := d.waiters[g.Name]
	switch {
	case !isKnown && d.unknownQueues[g.Name] != "":
		return answer, errors.New("it names the queue " + d.unknownQueues[g.Name] + ", which is no leaf queue in the dump")
	case !isKnown:
		return answer, errors.New("gangplan cannot tell which queue has the job")
	case d.gap != "":
		answer, err = d.certainPart(w, policy)
	default:
		answer, err = d.inquiry.Ask(w.position)
	}
	if err != nil {
		return answer, err
	}
	if lack := d.inquiry.LackOfNodes(w.position); answer.Obstacles == nil && g.AwaitsAdmission() && lack != "" {
		return answer, errors.New(lack)
	}

	answer.IsOfOnePod = g.Spare != ""
	answer.Rename(func(id string) string { return d.names[id] })
	for i, o := range answer.Obstacles {
		if o.Object == obstacle.OwnPriorityClass && w.priorityClass != "" {
			answer.Obstacles[i].Object = "PriorityClass " + w.priorityClass
		}
	}
	return answer, nil
}

// certainPart returns the obstacles that hold whatever the moment lacks: those of Kueue's admission, which depend on its
// Workloads alone, and otherwise a limit that a queue states itself.
func (d *restoredDump) certainPart(w waiter, policy string) (obstacle.Answer, error) {
	found, _ := d.inquiry.Obstacles(w.position) // that the model would start the job shows nothing
	isOfKueue := !hasQueues(policy) && !d.moment.Waiting[w.position].IsAdmitted
	found = lists.Filter(found, func(o obstacle.Obstacle) bool {
		return isOfKueue || o.Rule == obstacle.Closed || o.Rule == obstacle.AtLimit && (o.Field == "capability" || o.Field == "resources.max")
	})
	if len(found) == 0 {
		return obstacle.Answer{}, errors.New(d.gap)
	}
	for i := range found {
		found[i].NodesHaveRoom = false
	}
	return obstacle.Answer{Obstacles: found, Untried: d.gap}, nil
}
