package upgrade

import (
	"cmp"
	"slices"
	"strings"
)

// A result of v1alpha1 has its assumptions and warnings as sentences. The later ones also have findings, with the codes and
// weights of most. This file makes a typed note of each sentence.

// The weights of a note.
const (
	background  = "background"
	mayChange   = "may-change"
	mayReverse  = "may-reverse"
	stopsAnswer = "stops-answer"
)

var lightestFirst = []string{background, mayChange, mayReverse, stopsAnswer}

// stated is the code of a sentence that tells no other.
const stated = "stated"

func newNote(code, weight, text string) *object {
	return objectOf("code", code, "weight", weight, "text", text)
}

func rankOf(note *object) int { return slices.Index(lightestFirst, note.text("weight")) }

// weighAtLeast raises the weight of a note.
func weighAtLeast(note *object, weight string) {
	if rankOf(note) < slices.Index(lightestFirst, weight) {
		note.set("weight", weight)
	}
}

// typeLists replaces the sentences under assumptions and warnings by notes, and completes the findings.
func typeLists(root *object, leastOfWarnings string) {
	completeFindings(root)
	root.set("assumptions", listOf(notesAt(root, "assumptions", background)...))
	root.set("warnings", listOf(notesAt(root, "warnings", leastOfWarnings)...))
}

// completeFindings gives the stored findings the keys that only their sentences had.
func completeFindings(root *object) {
	for _, finding := range root.children("findings") {
		parsed := noteOf(finding.text("text"))
		if finding.text("code") == "uncoded" {
			finding.set("code", parsed.get("code"))
		}
		if strings.HasPrefix(finding.text("text"), "Fair share or a priority seems to be on already") {
			finding.set("code", "has-fair-share")
		}
		if finding.text("kind") == "ignored" {
			finding.fill("settings", parsed.get("settings"))
		}
		finding.fill("fact", parsed.get("fact"))
	}
}

// notesAt returns a note for each sentence under a key. One without a stored finding gets at least some weight.
func notesAt(root *object, key, least string) (notes []*object) {
	for _, sentence := range root.texts(key) {
		note := findingWith(sentence, root.children("findings"))
		if note == nil {
			note = noteOf(sentence)
			weighAtLeast(note, least)
		}
		notes = append(notes, note)
	}
	return notes
}

// joints is the punctuation that may stand before a remedy. A finding did not store it.
var joints = []string{"; ", ": ", ". ", ", so "}

// findingWith returns a copy of the finding whose text and remedy make up a sentence, or nil.
func findingWith(sentence string, findings []*object) *object {
	for _, finding := range findings {
		text, remedy := finding.text("text"), finding.text("remedy")
		if text == sentence {
			return finding.clone()
		}
		for _, joint := range joints {
			if strings.TrimSuffix(text, ".")+joint+remedy == strings.TrimSuffix(sentence, ".") {
				note := finding.clone()
				note.set("joint", joint)
				return note
			}
		}
	}
	return nil
}

// fillFindings gives a result that has none its own notes and those of its lists, the heaviest first.
func fillFindings(root *object, own ...*object) {
	all := slices.Concat(own, root.children("warnings"), root.children("assumptions"))
	slices.SortStableFunc(all, func(a, b *object) int { return cmp.Compare(rankOf(b), rankOf(a)) })
	root.fill("findings", listOf(all...))
}

// noteOf reads what the words of a sentence tell.
func noteOf(sentence string) *object {
	note := newNote(stated, background, sentence)
	for _, known := range heavy {
		if strings.Contains(sentence, known.phrase) {
			note = newNote(known.code, known.weight, sentence)
			break
		}
	}

	for _, kind := range []string{"not modelled", "not imported", "guessed"} {
		if strings.HasPrefix(sentence, kind+": ") {
			note.set("kind", kind)
			weighAtLeast(note, mayChange)
			return note
		}
	}

	label, list, isIgnored := strings.Cut(sentence, " ignores ")
	if isIgnored && !strings.HasPrefix(sentence, "the scenario says: ") {
		note = newNote("policy-ignores", mayChange, sentence)
		note.set("kind", "ignored")
		note.set("policies", listOf(label))
		note.set("settings", listOf(settingsIn(list)...))
		return note
	}

	// A guess has a field, and no note stands for it alone.
	if facts := factsOf(sentence); len(facts) == 1 && facts[0].field == "" {
		note.set("fact", objectOf("code", facts[0].code, "value", facts[0].value))
	}
	return note
}

// heavy has a phrase of each note that could belong in a headline, and that some release stored without a finding.
var heavy = []struct{ code, weight, phrase string }{
	{stated, stopsAnswer, "; the simulated load is therefore wrong"},
	{stated, stopsAnswer, "guessed: there is no output of sacct, so the workload is synthetic"},
	{stated, stopsAnswer, "not modelled: the jobs of other users, which PrivateData=jobs hides"},
	{stated, stopsAnswer, "of the GPU-hours: the jobs are synthetic"},
	{stated, stopsAnswer, "no job has a GPU, since PAI's instance table"},
	{stated, stopsAnswer, "some times look like Unix times and others count from 0"},
	{stated, stopsAnswer, " is in no GPU-hours: to count it"},
	{stated, stopsAnswer, "the cluster is idle for years before the first job"},
	{stated, mayReverse, "; nothing shows how much work is missing"},
	{stated, mayReverse, "the nodes are those of one moment"},
	{"equally-fast", mayReverse, "jobs are assumed to run as fast on "},
	{"quotas-exclude-pool", mayReverse, "so policies that obey them rent little"},
	{"pool-ignores-blocks", mayReverse, "the pool does not see Slurm's blocks"},
	{"pool-ignores-roles", mayReverse, "the pool does not see that a launcher"},
	{"pool-ignores-terms", mayReverse, "the pool does not see these constraints"},
	{"many-guessed-durations", mayReverse, "of the work rests on guessed run times"},
	{"short-warm-start", mayReverse, "the warm start has only the "},
	{"change-in-place", mayReverse, "the queues borrow here"},
	{"change-in-place", mayReverse, "the queues have StrictFIFO here"},
	{"change-in-place", mayReverse, "the scheduler packs pods here"},
	{"change-in-place", mayReverse, "the quotas are the peaks at which jobs waited"},
	{"poor-match", mayReverse, "poor match with the log: "},
	{"late-work", mayReverse, "of the log's work lies after its last submission"},
	{"log-exceeds-cluster", mayReverse, "the log's recorded starts need more than the cluster's"},
}

// settingsIn splits a list at the commas outside parentheses and quotes, where names of queues and explanations stand.
func settingsIn(list string) (settings []*object) {
	const separator = ", "
	add := func(name string) {
		settings = append(settings, objectOf("name", name, "of_site", strings.Contains(name, "Slurm's ")))
	}

	start, depth, isQuoted := 0, 0, false
	for i, c := range list {
		switch {
		case c == '"':
			isQuoted = !isQuoted
		case isQuoted:
		case c == '(':
			depth++
		case c == ')':
			depth--
		case depth == 0 && strings.HasPrefix(list[i:], separator):
			add(list[start:i])
			start = i + len(separator)
		}
	}
	add(list[start:])
	return settings
}
