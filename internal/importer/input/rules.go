package input

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// The rules that come with a log describe its jobs. This file finds the exceptions: a rule that changes run times, or moves jobs to
// another GPU model, contradicts the log, and so asks a what-if.

// separateRules takes such rules out of the changes, and keeps them as whatIfRules. It also keeps the list that the what-if has.
func (r *Request) separateRules() error {
	fields := []string{"durationFactor", "maxDuration"}
	findsMoves := r.Scenario == nil && !r.NoWhatIfs // any change of a scenario's models is a what-if already
	if findsMoves {
		fields = append(fields, "gpuModels")
	}
	mayAsk := false
	ofRules, others := r.Changes.Split(func(o file.Override) bool {
		isSet := func(field string) bool { return strings.Contains(o.Path.String()+o.Value.String(), field) }
		isOfRules := o.Field() == file.RulesPath
		mayAsk = mayAsk || isOfRules && slices.ContainsFunc(fields, isSet)
		return isOfRules
	})
	if !mayAsk {
		return nil
	}

	// Only the jobs without the rules show which models the log names.
	bare := *r
	bare.Changes = others
	logged, err := bare.split()
	if err != nil {
		return err
	}
	withRules, err := ofRules.Apply(logged.Site)
	if err != nil {
		return err
	}

	var whatIfs, kept []file.Rule
	for _, rule := range file.OwnRules(withRules.Workload.Rules) {
		if rule.ChangesRunTimes() || findsMoves && workload.MovesJobs(&rule, logged.Generated.Config) {
			whatIfs = append(whatIfs, rule)
		} else {
			kept = append(kept, rule)
		}
	}
	todays := file.OwnRules(logged.Site.Workload.Rules)
	changesOthers := kept != nil && !reflect.DeepEqual(kept, todays)
	if whatIfs == nil || changesOthers && r.Scenario != nil { // the whole new list is then the what-if of the scenario
		return nil
	}

	r.Changes = others
	if changesOthers {
		r.Changes.Set("--set", file.RulesPath, file.Block(kept))
		todays = kept
	}

	// The rules on run times come first, and so select jobs as the log names them.
	unchanged := slices.DeleteFunc(slices.Concat(todays, whatIfs), file.Rule.ChangesRunTimes)
	all, err := file.Set("--set", file.RulesPath, file.Block(slices.Concat(lists.Filter(whatIfs, file.Rule.ChangesRunTimes), unchanged)))
	r.whatIfRules, r.ofRules = whatIfs, []file.Override{all}
	return err
}

// ruleWords names the what-if of a rule, as "the a100 jobs moved to h100". It leaves out a value that an axis replaces.
func (in *Input) ruleWords(at int) string {
	position := len(lists.Filter(in.whatIfRules[:at], file.Rule.ChangesRunTimes)) // see separateRules
	return in.whatIfRules[at].InWords(func(field string) bool {
		return slices.Contains(in.varied, fmt.Sprintf("%s[%d].set.%s", file.RulesPath, position, field))
	})
}
