package slurm

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
)

// ExplainJob answers for one job of an imported site, however short its wait. For the id of a whole array or
// heterogeneous job, it takes the first part that is pending.
func (s *Files) ExplainJob(site *scenario.Scenario, id string) (string, error) {
	now := s.presentOf(site)
	found := lists.Filter(now.jobs, func(j *liveJob) bool { return j.hasID(id) })
	if found == nil {
		for _, e := range s.queue { // it may be suspended or completing
			if other := (liveJob{id: get(e, "JOBID")}); other.hasID(id) {
				return text.OneLine("Job " + other.id + " is not pending: its state is " + get(e, "STATE") + "."), nil
			}
		}
		return "", stuck.UnknownJob(id, lists.Map(now.jobs, func(j *liveJob) string { return j.id }))
	}

	j := found[max(0, slices.IndexFunc(found, func(j *liveJob) bool { return j.isPending }))]
	wait, _ := now.waitOf(j)
	switch {
	case !j.isPending:
		return text.OneLine("Job " + j.id + " is running."), nil
	case wait.Since.IsZero() || !j.hasTRES:
		return text.OneLine("Job " + j.id + " is pending, but gangplan cannot read its submission time or its TRES."), nil
	}
	return s.explain(now, j, wait, 0).String(), nil
}

func (j *liveJob) hasID(id string) bool {
	if j.id == id || strings.HasPrefix(j.id, id+"_") || strings.HasPrefix(j.id, id+"+") {
		return true
	}
	array, digits, _ := strings.Cut(id, "_")
	task, err := strconv.Atoi(digits)
	hasTask := func(r taskRange) bool { return r.first <= task && task <= r.last && (task-r.first)%r.step == 0 }
	return err == nil && strings.HasPrefix(j.id, array+"_") && slices.ContainsFunc(j.tasks(), hasTask)
}
