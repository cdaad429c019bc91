package upgrade

import (
	"cmp"
	"slices"
)

// figures rewrites the values that had another key or shape. Runs and audits lie at many depths of every kind of result, so each
// step knows its object by its keys.
func figures(root *object) {
	walk(root, teamDelays, recoveredEvictions, guessedJobs, growingQuotas, probes, stepOfWhatIf, causeOfWaiting, causeOfAudit, idleOfResult)
}

// stepOfWhatIf takes the name from the step of a scheduler that the site does not run, since that has no place in the comparison.
func stepOfWhatIf(setup *object) {
	if step := setup.child("step"); step.text("start") == "what-if" {
		step.set("name", "")
	}
}

// teamDelays gives the teams of a run the job delays that only its tenants or queues had.
func teamDelays(run *object) {
	const key = "job_delay_seconds"
	teams := run.children("teams")
	if slices.ContainsFunc(teams, func(team *object) bool { return team.has(key) }) {
		return
	}
	for _, team := range teams {
		group := cmp.Or(groupOf(run, "tenant", team.text("name")), groupOf(run, "queue", team.text("name")))
		if !team.has("summed_teams") {
			team.fill(key, group.child("metrics").get("delay.job_seconds"))
		}
	}
}

func groupOf(run *object, kind, name string) *object {
	for _, group := range run.children("groups") {
		if group.text("kind") == kind && group.text("name") == name {
			return group
		}
	}
	return nil
}

// recoveredEvictions marks the livelocks of a run in which every job has ended. Only its counts of jobs showed that.
func recoveredEvictions(run *object) {
	metrics := run.child("metrics")
	ended := metrics.number("jobs.finished") + metrics.number("jobs.cancelled")
	if !metrics.has("jobs.submitted") || ended < metrics.number("jobs.submitted") {
		return
	}
	for _, verdict := range run.children("verdicts") {
		if verdict.text("kind") == "livelock" {
			verdict.set("recovered", true)
		}
	}
}

// guessedJobs gives the setup of a step its guesses. It said only that models were drawn, and there was one mix of those.
func guessedJobs(setup *object) {
	if setup.has("step") && setup.isTrue("guessed_models") {
		setup.fill("guesses", objectOf("language_models", true))
	}
}

// probes tells each probe of a step whether topology pays. It named the first step that sufficed.
func probes(step *object) {
	for _, probe := range step.children("probes") {
		probe.fill("pays", probe.text("enough") == "topology")
	}
}

// growingQuotas tells the further nodes of a step that the quotas grow with them. Only the step said that it has quotas.
func growingQuotas(step *object) {
	if more := step.child("more_nodes"); more != nil && step.isTrue("has_quotas") {
		more.set("quotas_grow", true)
	}
}

// causeOfWaiting lists the one cause that the recorded waiting of a run had.
func causeOfWaiting(waiting *object) {
	if waiting.has("nodes_share") && !waiting.has("causes") {
		listCause(waiting, waiting.child("detail"), waiting.number("cause_share"))
	}
}

// causeOfAudit does the same for the audit of a plan or a backtest. The backlog after outages counts with them.
func causeOfAudit(audit *object) {
	shares, detail := audit.child("waiting"), audit.child("other_cause")
	if shares == nil || detail == nil || audit.has("causes") {
		return
	}
	limits := shares.number("limits") - audit.number("quota_share")
	outages := shares.number("outages") + audit.number("backlog_share")
	listCause(audit, detail, max(limits, outages, shares.number("held")))
}

func listCause(owner, evidence *object, share float64) {
	cause := objectOf("kind", kindOfCause(evidence), "share", share, "evidence", cmp.Or(evidence, objectOf()))
	if cause.text("kind") == "unexplained" {
		owner.set("causes", listOf[*object]())
		owner.set("unexplained", cause)
		return
	}
	owner.set("causes", listOf(cause))
}

func kindOfCause(evidence *object) string {
	held := evidence.child("held")
	switch {
	case evidence.has("limit"):
		return "limit"
	case evidence.has("outages"):
		return "outage"
	case held.has("ceiling"):
		return "fewer-nodes"
	case held.has("daily_start"):
		return "daily-rule"
	case held.has("slow_start"):
		return "slow-start"
	case held.has("lifted_limit"):
		return "lifted-limit"
	case held.has("reserved"):
		return "reservation"
	case held.isTrue("fragmented") && held.text("lacked") != "unknown":
		return "part-of-node"
	case held.isTrue("in_chains"):
		return "in-turn"
	}
	return "unexplained"
}
