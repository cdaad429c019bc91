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
	topology      = string(metrics.TopologyStep)
)

// changeWords has the noun of each change for a label, and its meaning unless the noun says it.
var changeWords = map[string]struct{ noun, meaning string }{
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

// ChangeDefinitions explains those of some changes whose nouns do not say what they do.
func ChangeDefinitions(changes []string) (legend []answer.Sentence) {
	for _, change := range changes {
		if words := changeWords[change]; words.meaning != "" {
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

	var nouns []string
	for _, change := range changes {
		if change != gangAdmission || !installsKueue(policy, changes) {
			nouns = append(nouns, ChangeNoun(change))
		}
	}
	if installsKueue(policy, changes) {
		return SchedulerOf("gang") + phrase(" with ", text.List(nouns))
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
		for _, change := range slices.Concat(c.StepChanges, c.Changes()) {
			words := changeWords[change]
			if change == gangAdmission && !c.isSetting {
				words.noun, words.meaning = SchedulerOf("gang"), "an add-on to kube-scheduler that admits a job only as a whole"
			}
			if words.meaning != "" {
				legend = lists.AppendNew(legend, answer.Definition("", words.noun, words.meaning))
			}
		}
	}
	return legend
}
