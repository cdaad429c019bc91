package input

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// The rules that come with a log describe its jobs. This file finds the exceptions: a rule that changes run times, or moves jobs to
// another GPU model, contradicts the log, and so asks a what-if.

const rulesField = "workload.rules"

// separateRules takes such rules out of the changes, and returns them.
func (r *Request) separateRules() (whatIfs []file.Rule, err error) {
	fields := []string{"durationFactor", "maxDuration"}
	findsMoves := r.Scenario == nil && !r.NoWhatIfs // any change of a scenario's models is a what-if already
	if findsMoves {
		fields = append(fields, "gpuModels")
	}
	mayAsk := false
	ofRules, others := r.Changes.Split(func(o file.Override) bool {
		isSet := func(field string) bool { return strings.Contains(o.Path.String()+o.Value.String(), field) }
		isOfRules := o.Field() == rulesField
		mayAsk = mayAsk || isOfRules && slices.ContainsFunc(fields, isSet)
		return isOfRules
	})
	if !mayAsk {
		return nil, nil
	}

	// Only the jobs without the rules show which models the log names.
	bare := *r
	bare.Changes = others
	logged, err := bare.split()
	if err != nil {
		return nil, err
	}
	withRules, err := ofRules.Apply(logged.Site)
	if err != nil {
		return nil, err
	}

	var kept []file.Rule
	for _, rule := range withRules.Workload.Rules {
		if rule.ChangesRunTimes() || findsMoves && workload.MovesJobs(&rule, logged.Generated.Config) {
			whatIfs = append(whatIfs, rule)
		} else {
			kept = append(kept, rule)
		}
	}
	changesOthers := kept != nil && !reflect.DeepEqual(kept, logged.Site.Workload.Rules)
	if whatIfs == nil || changesOthers && r.Scenario != nil { // the whole new list is then the what-if of the scenario
		return nil, nil
	}

	r.Changes = others
	if changesOthers {
		r.Changes.Set("--set", rulesField, file.Block(kept))
	}
	return whatIfs, nil
}

// withRules returns the what-ifs with their rules. The rules of the site route its jobs to their quotas. Those on run times precede
// them, and so select jobs as the log names them. The moves follow them.
func (in *Input) withRules(site *file.File) (*quickstart.Changes, error) {
	if in.whatIfRules == nil {
		return in.whatIfs, nil
	}
	ofRunTimes := lists.Filter(in.whatIfRules, file.Rule.ChangesRunTimes)
	others := slices.DeleteFunc(slices.Concat(site.Workload.Rules, in.whatIfRules), file.Rule.ChangesRunTimes)
	rules, err := file.Set("--set", rulesField, file.Block(slices.Concat(ofRunTimes, others)))
	return in.whatIfs.After([]file.Override{rules}), err
}

// ruleWords names the what-if of a rule, as "the a100 jobs moved to h100". It leaves out a value that an axis replaces.
func (in *Input) ruleWords(at int) string {
	rule := in.whatIfRules[at]
	position := len(lists.Filter(in.whatIfRules[:at], file.Rule.ChangesRunTimes)) // see withRules
	isVaried := func(field string) bool {
		return slices.Contains(in.varied, fmt.Sprintf("%s[%d].set.%s", rulesField, position, field))
	}

	var changes []string
	switch factor := rule.Set.DurationFactor; {
	case factor == 0:
	case isVaried("durationFactor"):
		changes = append(changes, "at other run times")
	default:
		changes = append(changes, fmt.Sprintf("at %g times their run time", factor))
	}
	switch limit := rule.Set.MaxDuration; {
	case limit == 0:
	case isVaried("maxDuration"):
		changes = append(changes, "ended at a limit")
	default:
		changes = append(changes, "ended after "+limit.String())
	}
	if changes == nil {
		changes = append(changes, "moved to "+text.Alternatives(rule.Set.GPUModels))
	}
	return text.OneLine(jobWords(rule.When) + " " + text.List(changes))
}

func jobWords(when file.JobSelector) string {
	model := cmp.Or(when.GPUModel, file.Or(when.Class, file.JobClass{}).GPUType)
	owner := cmp.Or(when.Tenant, when.Queue, when.User, when.Account, when.Namespace, when.Partition)
	switch when {
	case file.JobSelector{}:
		return "all jobs"
	case file.JobSelector{GPUModel: model}:
		return "the " + model + " jobs"
	case file.JobSelector{Tenant: owner}, file.JobSelector{Queue: owner}, file.JobSelector{User: owner},
		file.JobSelector{Account: owner}, file.JobSelector{Namespace: owner}, file.JobSelector{Partition: owner}:
		return "the jobs of " + owner
	}
	if model != "" {
		return "some " + model + " jobs"
	}
	return "some jobs"
}
