package ranking

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file words the effects that are not about all jobs: those of an outage, and of added jobs.

// ScopeOf says which jobs the figures of a candidate are about.
func ScopeOf(c *Candidate) answer.Scope {
	return answer.Scope{Period: c.Runs[0].Log.PeriodOrNil(), AddedJobs: c.addedJobs(), AddedJob: c.jobStart()}
}

// scope is that of the side after the change, with the period of its outage.
func (e *Effect) scope() answer.Scope {
	scope := ScopeOf(e.After.Setup)
	if e.leadsWithOutage() {
		period, before, after := *e.Outage, *e.Outage.Before, *e.Outage.After
		before.Name, after.Name = e.Before.Name, e.After.Name
		period.Before, period.After = &before, &after
		scope.Period = &period
	}
	return scope
}

// leadsWithOutage is false for a stored period that lacks a side.
func (e *Effect) leadsWithOutage() bool {
	return e.Outage != nil && e.Outage.Before != nil && e.Outage.After != nil
}

// figuresOfOutage takes the clauses on the wait and the delay of the whole log, and returns what figures does.
func (e *Effect) figuresOfOutage(wait, delay string) (main string, second []answer.Sentence) {
	change := answer.Change{Before: answer.Wait(e.Outage.Before.P95WaitSeconds), After: answer.Wait(e.Outage.After.P95WaitSeconds)}
	main = fmt.Sprintf("the p95 wait of %s %s", e.Outage.JobsInWords(), change)
	return main, answer.Figures.Of(text.Sentence("in the whole log, " + wait + ", and " + delay))
}

// subjects name the two figures. Beside added jobs, they are those of the log's own.
func (e *Effect) subjects(saysSimulated bool) (wait, delay string) {
	wait = "the p95 wait"
	if saysSimulated {
		wait = "the simulated p95 wait"
	}
	if e.After.Setup.Runs[0].Added != nil && !e.leadsWithOutage() {
		return wait + " of the log's jobs", "their work delay"
	}
	return wait, "the work delay"
}
