package kubernetes

import (
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/moment"
)

// ExplainWaits adds obstacles and a tried remedy to the waits that Present names. It restores the moment of the dump
// under the model of the cluster's scheduler. A wait that the model cannot explain gets the reason instead.
//
// A job that has some of its GPUs gets only a limit. Kueue has admitted such a job whole, so under Kueue it has none.
func (im *Import) ExplainWaits() {
	today := lists.Find(im.Scenario.Policies, func(c *scenario.PolicyChoice) bool { return c.Label == im.Scenario.Today().Policy })
	jobs := im.Present.Jobs
	prioritiesDiffer := slices.ContainsFunc(jobs, func(j *stuck.Job) bool { return !j.IsDaemon && j.Priority != jobs[0].Priority })
	hasQueues := today.Name == "volcano" || today.Name == "yunikorn"

	var asked []*stuck.Gang
	for _, named := range [][]stuck.Gang{im.Present.NamedWaits(), im.Present.Gangs[:min(askedGangs, len(im.Present.Gangs))]} {
		for i, g := range named {
			if g.AwaitsScheduler() && g.Obstacles == nil && (hasQueues || !hasSomeGPUs(&g)) {
				asked = append(asked, &named[i])
			}
		}
	}
	hasRules := today.Name != "per-pod" || prioritiesDiffer
	if asked == nil || !hasRules || im.SchedulerDoubts != nil || im.Present.IsPartial {
		return
	}

	present, err := im.restore(today, asked)
	for _, g := range asked {
		answer, err := present.explain(g, err)
		switch {
		case hasSomeGPUs(g) && (len(answer.Obstacles) == 0 || answer.Obstacles[0].Limit == nil || answer.Obstacles[0].Holder != ""):
		case err != nil:
			g.NoAnswer = err.Error()
		default:
			g.Answer = answer
		}
	}
}

// askedGangs is the number of stuck gangs whose causes a screen shows.
const askedGangs = 2

func hasSomeGPUs(g *stuck.Gang) bool { return g.GPUs > 0 || g.Spare != "" }

// explain takes the error of restore.
func (d *restoredDump) explain(g *stuck.Gang, notRestored error) (answer obstacle.Answer, err error) {
	w, isKnown := d.waiters[g.Name]
	if refusal, isRefusal := errors.AsType[*moment.Refusal](notRestored); isRefusal && isKnown {
		answer.Obstacles = refusal.For(d.moment.Waiting[w.position].Job)
	}
	switch {
	case answer.Obstacles != nil:
		return answer, nil
	case notRestored != nil:
		return answer, notRestored
	case !isKnown:
		return answer, errors.New("gangplan cannot tell which queue has the job")
	}

	answer, err = d.inquiry.Ask(w.position)
	answer.Rename(func(id string) string { return d.names[id] })
	for i, o := range answer.Obstacles {
		if o.Object == obstacle.OwnPriorityClass && w.priorityClass != "" {
			answer.Obstacles[i].Object = "PriorityClass " + w.priorityClass
		}
	}
	return answer, err
}
