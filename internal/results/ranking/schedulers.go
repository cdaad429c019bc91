package ranking

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A policy has a label, which flags, folders, JSON and CSV use, and one name in all sentences and tables.

// SchedulerOf returns the name by which an operator knows the policy with a label, or else the label.
func SchedulerOf(label string) string { return metrics.PolicyTitle(label) }

// WithPacking names a scheduler that is set to pack pods.
func WithPacking(scheduler string) string { return scheduler + " with packing" }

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
func (c *Candidate) under() string { return c.preposition() + " " + c.Name }

// opening is under, for the beginning of a sentence.
func (c *Candidate) opening() string {
	words := c.under()
	return strings.ToUpper(words[:1]) + words[1:]
}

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
	return NamesLegend(keys(lists.Filter(all, func(c *Candidate) bool { return c.givenName != "" })))
}
