package upgrade

import (
	"cmp"
	"slices"
	"strings"
)

// This file upgrades what plan, size, advise and backtest have stored or printed.

// Answer upgrades any of the four, which it knows by their keys.
func Answer(data []byte) ([]byte, error) {
	data, err := result(data, unversioned, func(root *object) {
		figures(root)
		walk(root, correctedOfMeans)
		typeLists(root, background)
		switch {
		case root.has("decision"):
			plan(root)
		case root.has("scored_jobs"):
			backtest(root)
		case root.has("verdict"):
			fillFindingsBesideSentences(root, root)
		case root.has("policies"):
			size(root)
		}
	})
	if err != nil {
		return data, err
	}
	return withHolds(result(data, Current, typeOpening))
}

func plan(root *object) {
	walk(root, onlyReplay)
	sizesOfOptions(root)
	fillFindings(root, append(ownNotes(root, "hazards", "hazard", mayReverse), ownNotes(root, "caveats", "caveat", mayChange)...)...)
	root.fill("opening", openingOfPlan(root))
	fillRoles(root.child("opening"))
}

func ownNotes(root *object, key, code, weight string) (notes []*object) {
	for _, sentence := range root.texts(key) {
		notes = append(notes, newNote(code, weight, sentence))
	}
	return notes
}

// meansOfWaits has the keys of the first replay's waits, each with that of the mean over all replays.
var meansOfWaits = [][2]string{
	{"seconds", "mean_seconds"}, {"simulated_seconds", "mean_simulated_seconds"}, {"range", "range_of_mean"},
	{"target_wait", "mean_target_wait"}, {"times", "mean_times"},
}

// onlyReplay takes the only replay of a size, an option, a check or an estimate as the mean.
func onlyReplay(o *object) {
	hasWaits := o.has("share_of_capacity") || o.has("target_wait") || o.has("assumption") || o.has("times")
	if !hasWaits || o.has("replays") {
		return
	}
	o.set("replays", 1)
	for _, keys := range meansOfWaits {
		o.fill(keys[1], o.get(keys[0]))
	}
}

// sizesOfOptions lists today's nodes, the options and the purchase of a plan that has decided among them.
func sizesOfOptions(plan *object) {
	recorded := plan.child("today").get("recorded_seconds")
	if !plan.isTrue("decided_by_options") || recorded == nil {
		return
	}
	wait := objectOf("low", recorded, "expected", recorded, "high", recorded)
	sizes := append(plan.children("options"), objectOf("nodes", plan.child("nodes").get("today"), "mean_target_wait", wait))
	if purchase := plan.child("purchase"); purchase != nil {
		sizes = slices.Insert(sizes, 0, purchase) // it replaces an option of its size
	}
	byNodes := func(a, b *object) int { return cmp.Compare(a.number("nodes"), b.number("nodes")) }
	slices.SortStableFunc(sizes, byNodes)
	sizes = slices.CompactFunc(sizes, func(a, b *object) bool { return byNodes(a, b) == 0 })
	plan.fill("sizes", listOf(sizes...))
}

// openingOfPlan makes one of the sentences that a plan had in its place.
func openingOfPlan(plan *object) *object {
	headline, also := []string{plan.text("decision")}, plan.texts("reasons")
	if first := plan.text("before_buying"); first != "" {
		headline = []string{first, plan.child("after_remedy").text("sentence")}
		also = slices.Insert(also, 0, "Otherwise: "+plan.text("decision"))
	}
	return objectOf("headline", listOf(headline...), "also", listOf(also...),
		"refusal", plan.text("kind") == "cannot-tell", "stated_findings", listOf(plan.text("cannot_tell_because")))
}

func size(root *object) {
	policies := root.children("policies")
	fillFindingsBesideSentences(root, policies...)
	for _, policy := range policies {
		policy.fill("headline_sentences", 1)
		for _, point := range policy.children("curve") {
			rejectedPoint(point)
			point.fill("window_share_of_capacity", point.get("share_of_capacity"))
		}
		answerOfHeadline(policy)
		if purchase := policy.child("purchase"); purchase != nil {
			purchase.rename("difference", "difference_with_headroom")
		}
	}

	if !root.has("opening") && policies != nil {
		root.set("opening", openingOfSize(root, policies))
	}
	if opening := root.child("opening"); opening != nil && !opening.has("roles") {
		opening.set("headline", listOf(withoutRemedies(opening.texts("headline"), root)...))
		fillRoles(opening)
	}
}

// answerOfHeadline replaces the size at which the uncorrected waits met the targets.
func answerOfHeadline(policy *object) {
	if corrected := policy.child("corrected"); corrected != nil && !policy.has("own_or_rent") {
		policy.set("answer", corrected.get("answer"))
	}
	if policy.has("cannot_tell_because") {
		policy.set("answer", nil)
	}
	policy.set("met", policy.has("answer"))
}

// rejectedPoint gives a verdict to a point that did not count. Any other was judged by its uncorrected waits, and keeps only those.
func rejectedPoint(point *object) {
	switch {
	case point.isTrue("excluded"):
		point.set("verdict", "leaves-jobs-out")
	case point.isTrue("overloaded"):
		point.set("verdict", "overloaded")
	}
}

// correctedOfMeans gives a point the corrected waits of all its replays, in place of those of the first.
func correctedOfMeans(point *object) {
	for _, key := range []string{"corrected", "corrected_low", "corrected_high"} {
		if means := point.child("means"); means.has(key) {
			point.set(key, means.get(key))
		}
	}
}

// openingOfSize makes one of the first sentences of the policies.
func openingOfSize(root *object, policies []*object) *object {
	sentences := headlineOf(policies[0])
	if len(policies) > 1 {
		sentences = nil
		for _, policy := range policies {
			if own := headlineOf(policy); len(own) > 0 {
				sentences = append(sentences, policy.text("policy")+": "+own[0])
			}
		}
	}

	// They end with the heavy findings, which a page has as caveats.
	var kept []string
	for _, sentence := range withoutRemedies(sentences, root) {
		if kept == nil || !statesCaveat(sentence, root) {
			kept = append(kept, sentence)
		}
	}
	leading := min(2, len(kept))
	return objectOf("headline", listOf(kept[:leading]...), "also", listOf(kept[leading:]...), "refusal", root.has("doubts"))
}

func statesCaveat(sentence string, root *object) bool {
	for _, finding := range root.children("findings") {
		isHeavy := finding.text("weight") == mayReverse || finding.text("weight") == stopsAnswer
		if isHeavy && strings.EqualFold(strings.TrimSuffix(finding.text("text"), "."), strings.TrimSuffix(sentence, ".")) {
			return true
		}
	}
	return false
}

// headlineOf returns the first sentences, which state the answer. The first releases did not count them.
func headlineOf(o *object) []string {
	sentences := o.texts("sentences")
	count := max(1, int(o.number("headline_sentences")))
	return sentences[:min(count, len(sentences))]
}

// backtest also gives the match a finding, for which the first sentence stood.
func backtest(root *object) {
	root.fill("headline_sentences", 1)
	fillFindingsBesideSentences(root, root)

	code := root.text("match") + "-match"
	findings, headline := root.children("findings"), headlineOf(root)
	hasMatch := slices.ContainsFunc(findings, func(finding *object) bool { return finding.text("code") == code })
	if !hasMatch && len(headline) > 0 {
		root.set("findings", listOf(append(findings, newNote(code, background, headline[0]))...))
	}
}

// fillFindingsBesideSentences also cuts the flags from the sentences of a result without findings. A page names no flags, and
// knows them only as the remedies of findings.
func fillFindingsBesideSentences(root *object, owners ...*object) {
	if root.has("findings") {
		return
	}
	fillFindings(root)
	for _, owner := range owners {
		owner.set("sentences", listOf(withoutFlags(owner.texts("sentences"))...))
	}
}
