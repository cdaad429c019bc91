package upgrade

import (
	"bytes"
	"slices"
	"strings"
)

// withHolds turns the tests that a run or a plan has stored under keys of their own into the key holds.
func withHolds(data []byte, err error) ([]byte, error) {
	hasKey := func(key string) bool { return bytes.Contains(data, []byte(`"`+key+`"`)) }
	if err != nil || !slices.ContainsFunc([]string{"other_start", "with_exact_limits", "other_assumptions"}, hasKey) {
		return data, err
	}
	return result(data, Current, func(root *object) {
		walk(root, holdsOfStep)
		holdsOfPlan(root)
	})
}

const workDelay = "delay.work_seconds"

// holdsOfStep serves the first step of a comparison, which stored only the tests that changed its answer.
func holdsOfStep(setup *object) {
	step := setup.child("step")
	advice, start, instead := step.child("recommendation"), step.child("other_start"), step.text("with_exact_limits")
	if start == nil && instead == "" {
		return
	}

	holds := objectOf("decision", "no-change", "metric", workDelay, "seconds", advice.child("before").get("work_delay_seconds"))
	hasChanges := len(advice.texts("changes")) > 0
	if hasChanges {
		holds.set("decision", "change")
		holds.set("other_side_seconds", holds.get("seconds"))
		holds.set("seconds", advice.child("after").get("work_delay_seconds"))
	}

	var tests []*object
	if start != nil {
		test := objectOf("code", "other-start", "clause", "if the cluster started empty", "outcome", "shifts", "metric", workDelay,
			"seconds", start.get("work_delay_seconds"), "overloaded", start.isTrue("overloaded"))
		test.fill("job_delay_seconds", start.get("job_delay_seconds"))
		if start.isTrue("warm") {
			test.set("clause", "if the cluster was busy when the log began")
		}
		if changed := start.child("changed"); changed != nil && hasChanges {
			test.set("other_side_seconds", test.get("seconds"))
			test.set("seconds", changed.get("work_delay_seconds"))
			test.set("other_side_job_delay_seconds", start.get("job_delay_seconds"))
			test.set("job_delay_seconds", changed.get("job_delay_seconds"))
		} else if hasChanges { // the changes have not run with that start
			holds = objectOf("decision", "no-change", "metric", workDelay, "seconds", holds.get("other_side_seconds"))
			hasChanges = false
		}
		switch {
		case start.isTrue("harmed"), start.isTrue("advises_otherwise") && !hasChanges:
			test.set("outcome", "fails")
		case start.isTrue("advises_otherwise"):
			test.set("outcome", "needless")
		}
		tests = append(tests, test)
	}
	if instead != "" {
		tests = append(tests, objectOf("code", "no-time-limits", "clause", "with exact time limits", "outcome", "fails", "metric", workDelay, "instead", instead))
	}
	holds.set("tests", listOf(tests...))
	setup.fill("holds", holds)
}

// holdsOfPlan takes the place of the finding overturned too, which worded the same checks.
func holdsOfPlan(plan *object) {
	checks, opening := plan.children("other_assumptions"), plan.child("opening")
	if checks == nil || opening == nil {
		return
	}

	var tests []*object
	for _, check := range checks {
		test := objectOf("code", codeOfCheck(check.text("assumption")), "clause", "with "+check.text("assumption"), "outcome", "holds",
			"metric", plan.get("metric"), "seconds", check.get("mean_seconds"), "replays", check.get("replays"))
		test.fill("cost_of_30_days", check.child("cost").get("of_30_days"))
		if !check.isTrue("met") {
			test.set("outcome", "fails")
		} else if check.text("cheaper") != "" {
			test.set("outcome", "needless")
			test.set("instead", check.get("cheaper"))
		}
		tests = append(tests, test)
	}

	decision := "keep"
	if plan.child("nodes").number("to_buy") > 0 || plan.has("own_or_rent") {
		decision = "buy"
	}
	opening.fill("holds", objectOf("decision", decision, "metric", plan.get("metric"), "seconds", plan.child("after").get("mean_seconds"),
		"target", boundOf(plan.texts("targets")), "bound_seconds", plan.get("bound_seconds"), "nodes", plan.child("after").get("nodes"),
		"todays_nodes", plan.child("nodes").get("today"), "currency", plan.get("currency"), "tests", listOf(tests...)))
	plan.set("findings", listOf(slices.DeleteFunc(plan.children("findings"), func(n *object) bool { return n.text("code") == "overturned" })...))
}

func codeOfCheck(assumption string) string {
	switch assumption {
	case "5% more demand":
		return "more-demand"
	case "the start-up times of Kubernetes":
		return "start-up-times"
	case "rented nodes that boot in 15m":
		return "slow-boots"
	}
	return "slower-models"
}

// boundOf returns the last word of the first of some targets, such as "wait.p95_seconds <= 1h".
func boundOf(targets []string) string {
	if len(targets) == 0 {
		return ""
	}
	return targets[0][strings.LastIndexAny(targets[0], " <=")+1:]
}
