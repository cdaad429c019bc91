package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file names a row by the changes in which it differs from today, and explains those changes.

// The changes that a label treats specially.
const (
	gangAdmission = "gang-admission"
	borrowing     = "borrowing"
	locality      = "locality"
	topology      = string(metrics.TopologyStep)
)

type changeWord struct{ noun, meaning string }

// changeWords has the noun of each change for a label, and its meaning unless the noun says it.
var changeWords = map[string]changeWord{
	"packing":                 {"packing", "pods go to the fullest nodes, so that whole nodes stay free"},
	gangAdmission:             {"gang admission", "the scheduler admits a job only as a whole"},
	metrics.NativeGangsChange: {"native gangs", "Kubernetes itself starts all pods of a job together (off by default)"},
	topology:                  {"topology", "the pods of a job are placed close together in the network"},
	"locality":                {"locality", "each job asks to have its pods close together"},
	borrowing:                 {"borrowing", "a queue may use the quota that other queues leave idle"},
	"reclaim":                 {"reclaim", "a queue evicts jobs to get back the quota that it has lent"},
	"strategy":                {"other queue order", ""},
	"backfill-window":         {"wider backfill", ""},
	"fair-share":              {"fair share switched", ""},
	metrics.QuotasChange:      {"higher quotas", ""},
	"user-limits":             {"higher user limits", ""},
	"timeout":                 {"shorter timeout", ""},
	"longer-timeout":          {"longer timeout", ""},
}

// ChangeNoun is what the label of a row calls a change.
func ChangeNoun(change string) string { return cmp.Or(changeWords[change].noun, change) }

// wordsOf returns the noun and the meaning of one of some changes to the policy with a label.
func wordsOf(change, policy string, changes []string) changeWord {
	switch installs := installsKueue(policy, changes); {
	case installs && change == gangAdmission:
		return changeWord{SchedulerOf("gang"), "an add-on to kube-scheduler that admits a job only as a whole"}
	case installs && change == locality && !slices.Contains(changes, topology): // it gives the Topology of hosts its further levels
		return changeWords[topology]
	}
	return changeWord{ChangeNoun(change), changeWords[change].meaning}
}

// ChangeNouns returns what the label of a row calls some changes to the policy with a label.
func ChangeNouns(policy string, changes []string) []string {
	return lists.Map(changes, func(change string) string { return wordsOf(change, policy, changes).noun })
}

// ChangeDefinitions explains those of some changes to a policy whose nouns do not say what they do.
func ChangeDefinitions(policy string, changes []string) (legend []answer.Sentence) {
	for _, change := range changes {
		if words := wordsOf(change, policy, changes); words.meaning != "" {
			legend = lists.AppendNew(legend, answer.Definition("", words.noun, words.meaning))
		}
	}
	return legend
}

// installsKueue reports whether some changes to the policy with a label take another scheduler.
func installsKueue(policy string, changes []string) bool {
	return policy == "per-pod" && slices.Contains(changes, gangAdmission)
}

// SetupName is the label of the row that makes some changes to the policy with a label, as "packing and borrowing". Without
// changes, it is the name of the scheduler.
func SetupName(policy string, changes []string) string {
	if len(changes) == 0 {
		return SchedulerOf(policy)
	}

	nouns := ChangeNouns(policy, changes)
	if kueue := SchedulerOf("gang"); installsKueue(policy, changes) {
		return kueue + phrase(" with ", text.List(lists.Filter(nouns, func(noun string) bool { return noun != kueue })))
	}
	return text.List(nouns)
}

// NameByChanges gives the candidate its SetupName.
func (c *Candidate) NameByChanges(policy string, changes []string) {
	c.Name = SetupName(policy, changes)
	c.isSetting, c.isQuoted = !installsKueue(policy, changes), false
	c.StepChanges = changes
}

// changesLegend explains the changes that the labels of some rows name.
func changesLegend(rows []*Candidate) (legend []answer.Sentence) {
	for _, c := range rows {
		policy := ""
		if !c.isSetting {
			policy = "per-pod"
		}
		for _, definition := range ChangeDefinitions(policy, slices.Concat(c.StepChanges, c.Changes())) {
			legend = lists.AppendNew(legend, definition)
		}
	}
	return legend
}
