package upgrade

import (
	"regexp"
	"slices"
	"strings"
)

// Sweep upgrades a sweep.json. It needs none of the cells, so a reader may take them one by one through Cell.
func Sweep(data []byte) ([]byte, error) {
	return withHolds(result(data, alpha, func(root *object) {
		figures(root)
		walk(root.get("estimates"), onlyReplay)
		if root.has("targets") {
			walk(root, verdictOfEstimate)
		}
		typeLists(root, mayChange)
		adviceForAssumed(root)
		for _, axis := range root.children("axes") {
			renamePaths(axis)
			warnings := slices.Concat(root.children("warnings"), grownQuota(axis, root), ignoredNone(axis))
			root.set("warnings", listOf(warnings...))
		}
	}))
}

// adviceForAssumed moves the recommendation for an assumed scheduler beside that of the headline, whose key it had.
func adviceForAssumed(root *object) {
	step := root.child("recommended_run").child("setup").child("step")
	own, assumed := step.child("recommendation"), root.child("recommendation")
	if own != nil && assumed != nil && own.text("policy") != assumed.text("policy") {
		step.set("recommendation_for_assumed", assumed)
		root.set("recommendation", own)
	}
}

// Cell upgrades a valid entry in the cells of a sweep.json that lacks the Current apiVersion.
func Cell(data []byte) []byte {
	cell := parse(data)
	walk(cell, idleOfResult)
	return appendValue(nil, cell)
}

func renamePaths(axis *object) {
	paths := axis.texts("paths")
	for i := range paths {
		paths[i] = Path(paths[i])
	}
	axis.set("paths", listOf(paths...))
}

// mislabelled is the code of the note that some cells did not run with what their label says.
const mislabelled = "mislabelled-cells"

var quotaPath = regexp.MustCompile(`^(queues|cohorts)\b.*\.(quota|nominalQuota|borrowingLimit|lendingLimit)\b`)

// grownQuota has a note if an axis sets a quota, which was then scaled with the nodes like all others.
func grownQuota(axis, root *object) []*object {
	saysQuotasGrew := func(note *object) bool { return note.text("code") == "quotas-follow-cluster" }
	if !slices.ContainsFunc(axis.texts("paths"), quotaPath.MatchString) || !slices.ContainsFunc(root.children("assumptions"), saysQuotasGrew) {
		return nil
	}
	return []*object{newNote(mislabelled, mayReverse,
		"the quotas on the axis "+axis.text("name")+" grew with the nodes, so the larger clusters ran with more than their labels say: run the sweep again")}
}

// ignoredNone has a note if an axis turns the timeout off, which left it at its default.
func ignoredNone(axis *object) []*object {
	isNone := func(value string) bool { return strings.EqualFold(value, "none") }
	if !slices.Contains(axis.texts("paths"), "waitForPodsReady.timeout") || !slices.ContainsFunc(axis.texts("values"), isNone) {
		return nil
	}
	return []*object{newNote(mislabelled, mayReverse, "the cells with "+axis.text("name")+"=none ran with Kueue's default timeout")}
}

// verdictOfEstimate folds the flags of an estimate into its verdict.
func verdictOfEstimate(estimate *object) {
	if !estimate.has("mean_times") {
		return
	}
	verdict := "misses"
	switch {
	case estimate.isTrue("meets_target"):
		verdict = "meets"
	case estimate.isTrue("overloaded"):
		verdict = "overloaded"
	case estimate.isTrue("unsupported"):
		verdict = "unsupported"
	case estimate.isTrue("may_meet_target"):
		verdict = "may-meet"
	}
	estimate.set("verdict", verdict)
}
