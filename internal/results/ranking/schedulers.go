package ranking

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A policy has a label, which flags, folders, JSON and CSV use, and one name in all sentences and tables. A comparison uses the
// label as that name if the user has typed it.

// SchedulerOf returns the name by which an operator knows the policy with a label, or else the label.
func SchedulerOf(label string) string { return metrics.PolicyTitle(label) }

// HasOtherName reports whether a reader could not tell a label from the name of its scheduler, as gang from Kueue.
func HasOtherName(label string) bool { return !strings.EqualFold(SchedulerOf(label), label) }

// Scheduler returns the name by which the user knows the candidate's policy.
func (c *Candidate) Scheduler() string {
	if c.isNamedByLabel() {
		return c.Label()
	}
	return SchedulerOf(c.Label())
}

func (c *Candidate) isNamedByLabel() bool {
	return len(c.Runs) > 0 && (c.NamedByLabel || c.setup().NamedByLabel) && HasOtherName(c.Label())
}

// CheckAmong returns a check that calls its scheduler as some rows do. It accepts nil.
func CheckAmong(check *metrics.LogCheck, rows []*Candidate) *metrics.LogCheck {
	for _, c := range rows {
		if check != nil && c.isNamedByLabel() && check.Scheduler == SchedulerOf(c.Label()) {
			own := *check
			own.Scheduler = c.Label()
			return &own
		}
	}
	return check
}

// WithPacking names a scheduler that is set to pack pods.
func WithPacking(scheduler string) string { return scheduler + PackingMark }

// WithSettings adds to the name of a candidate's scheduler what a new cluster has to set beyond its defaults.
func (c *Candidate) WithSettings(scheduler string) string {
	if c.needsPacking() {
		return WithPacking(scheduler)
	}
	return scheduler
}

func (c *Candidate) needsPacking() bool {
	return len(c.Runs) > 0 && c.setup().NeedsPacking && c.placementMatters()
}

// Changes returns the settings that the candidate has beyond those of the site, or beyond the defaults of a new cluster's scheduler.
func (c *Candidate) Changes() []string {
	if c.plain != nil || c.needsPacking() {
		return []string{string(metrics.PackingStep)}
	}
	return nil
}

// AsSchedulers gives their names to candidates that are called by the labels of their policies. A policy keeps its label if
// the user has given its name to another.
func AsSchedulers(policies []Candidate) []Candidate {
	return lists.Map(policies, func(c Candidate) Candidate {
		name := c.WithSettings(SchedulerOf(c.Name))
		if c.isNamedByLabel() {
			name = c.WithSettings(c.Name)
		}
		c.isQuoted = isOwnWord(c.Name)
		isTaken := slices.ContainsFunc(policies, func(other Candidate) bool { return other.Name == name })
		if !isTaken {
			c.givenName, c.Name = c.Name, name
		}
		return c
	})
}

// Renamed returns the candidate with a name for sentences, and a key for JSON.
func (c *Candidate) Renamed(name, key string) *Candidate {
	renamed := *c
	renamed.Name = name
	renamed.givenName = key
	renamed.isQuoted = false
	return &renamed
}

// AsSetting returns a candidate whose name is that of some settings, such as "no packing".
func (c *Candidate) AsSetting() *Candidate {
	setting := *c
	setting.isSetting = true
	return &setting
}

// preposition goes before the name: jobs run under a scheduler, but with a setting.
func (c *Candidate) preposition() string {
	if c.isSetting || c.Name == c.Setting {
		return "with"
	}
	return "under"
}

// under names the candidate after one of its figures, as "under Kueue" or "with no packing".
func (c *Candidate) under() string { return c.preposition() + " " + c.inSentence() }

// Under is the phrase that names the candidate after one of its figures.
func (c *Candidate) Under() string { return c.under() }

// inSentence is the Name, in quotes if a reader could take it for a word of the sentence.
func (c *Candidate) inSentence() string {
	if c.isQuoted {
		return `"` + c.Name + `"`
	}
	return c.Name
}

// isOwnWord reports whether a label is a plain word that names no built-in policy, such as "apart".
func isOwnWord(label string) bool {
	_, isBuiltIn := builtInPolicies[label]
	isWord := !strings.ContainsFunc(label, func(r rune) bool { return !unicode.IsLower(r) })
	return !isBuiltIn && isWord && len(label) > 1
}

// opening is under, for the beginning of a sentence.
func (c *Candidate) opening() string { return capitalised(c.under()) }

// capitalised takes a phrase that begins with a preposition.
func capitalised(words string) string { return strings.ToUpper(words[:1]) + words[1:] }

// key is what JSON calls the candidate.
func (c *Candidate) key() string { return cmp.Or(c.givenName, c.Name) }

func keys(candidates []*Candidate) []string { return lists.Map(candidates, (*Candidate).key) }

// NamesLegend tells a user who has typed some labels which row is which. It is nil if the names show that.
func NamesLegend(labels []string) []answer.Sentence {
	var clauses []string
	for _, label := range lists.Distinct(labels) {
		if name := SchedulerOf(label); !strings.EqualFold(name, label) && !slices.Contains(labels, name) {
			clauses = append(clauses, label+" is "+name)
		}
	}
	if clauses == nil {
		return nil
	}
	return []answer.Sentence{{Text: strings.Join(clauses, ", ") + ".", Code: answer.TypedNames, IsDetail: true}}
}

// NamesLegendOf is NamesLegend for the candidates that AsSchedulers has renamed.
func NamesLegendOf(all []*Candidate) []answer.Sentence {
	return NamesLegend(keys(lists.Filter(all, func(c *Candidate) bool { return c.givenName != "" && !c.isNamedByLabel() })))
}

// builtInPolicies says, by label, which scheduler each policy is, and what sets it apart. is is "" if the name says it.
var builtInPolicies = map[string]struct{ is, does string }{
	"per-pod":       {"kube-scheduler alone", "starts each pod on its own"},
	"gang":          {"Kueue", "admits a job only as a whole"},
	"gang-topology": {"Kueue with topology-aware placement", "keeps the pods of a job close together"},
	"native-gang":   {"Kubernetes' own gang scheduling", "starts all pods of a job together"},
	"coscheduling":  {"a plugin of kube-scheduler", "holds the pods of a job until all have nodes"},
	"backfill":      {"a batch scheduler like Slurm", "lets short jobs fill gaps"},
	"slurm":         {"", "starts whole jobs by priority, and lets short jobs fill gaps"},
	"volcano":       {"", "starts all pods of a job together"},
	"yunikorn":      {"", "holds room for a job with placeholder pods"},
}

// Introductions returns a sentence on what each built-in policy among some rows is. It is nil unless they have several policies.
func Introductions(rows []*Candidate) (legend []answer.Sentence) {
	policies := lists.GroupBy(rows, (*Candidate).Label)
	if len(policies) < 2 {
		return nil
	}
	for _, same := range policies {
		c := same[0]
		policy, isBuiltIn := builtInPolicies[c.Label()]
		if !isBuiltIn {
			continue
		}
		sentence := fmt.Sprintf("%s %s.", c.Scheduler(), policy.does)
		if policy.is != "" && c.Scheduler() == c.Label() {
			sentence = fmt.Sprintf("%s is %s, which %s.", c.Label(), policy.is, policy.does)
		}
		legend = append(legend, answer.Sentence{Text: sentence, Code: answer.TypedNames, Opens: true})
	}
	return legend
}
