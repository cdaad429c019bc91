package file

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// RulesPath is that of Workload.Rules.
const RulesPath = "workload.rules"

var rulesField = decode.At("workload", "rules")

func (r Rule) isGenerated() bool { return r.Generated }

// OwnRules returns those of some rules that the user wrote.
func OwnRules(rules []Rule) []Rule {
	return lists.Filter(rules, func(r Rule) bool { return !r.Generated })
}

// Unmarked returns the rules as if the user had written all of them. The mark changes no run, so it must change no hash.
func Unmarked(rules []Rule) []Rule {
	if !slices.ContainsFunc(rules, Rule.isGenerated) {
		return rules
	}
	return lists.Map(rules, func(r Rule) Rule { return Rule{When: r.When, Set: r.Set} })
}

// withGeneratedRulesOf takes f to be today's scenario with some overrides. If those have replaced the list of rules, it puts the
// generated rules back. A generated rule stays out if the overrides have also replaced the queues or the nodes that it leads to.
//
// The user's rules precede the generated ones, and so select the jobs as the log names them. But a new rule that moves jobs to
// another queue or GPU model follows them, or they would move those jobs back.
func (f *File) withGeneratedRulesOf(today *File, overrides []Override) (*File, error) {
	replaces := func(path string) bool {
		return slices.ContainsFunc(overrides, func(o Override) bool { return o.Path.String() == path })
	}
	if !replaces(RulesPath) || slices.ContainsFunc(f.Workload.Rules, Rule.isGenerated) {
		return f, nil
	}
	generated := lists.Filter(today.Workload.Rules, func(r Rule) bool {
		leadsNowhere := r.Set.Queue != "" && replaces("queues") || r.Set.GPUModels != nil && replaces("cluster")
		return r.Generated && !leadsNowhere
	})
	if generated == nil {
		return f, nil
	}

	todays := lists.Map(Unmarked(today.Workload.Rules), func(r Rule) string { return Block(r) })
	var before, after []Rule
	for _, rule := range f.Workload.Rules {
		movesJobs := (rule.Set.Queue != "" || rule.Set.GPUModels != nil) && !rule.ChangesRunTimes()
		if movesJobs && !slices.Contains(todays, Block(rule)) {
			after = append(after, rule)
		} else {
			before = append(before, rule)
		}
	}
	joined, err := Set(f.nameOf(f.Node(rulesField)), RulesPath, Block(slices.Concat(before, generated, after)))
	if err != nil {
		return nil, err
	}
	return f.With(joined)
}
