package input

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// The rules that come with a log describe its jobs. This file finds the exception: a rule that moves jobs to another GPU model
// contradicts the log, and so asks a what-if.

const rulesField = "workload.rules"

// separateMoves takes such rules out of the changes of a log, and returns them.
func (r *Request) separateMoves() (moves []file.Rule, err error) {
	setsModels := false
	ofRules, others := r.Changes.Split(func(o file.Override) bool {
		isOfRules := o.Field() == rulesField
		setsModels = setsModels || isOfRules && strings.Contains(o.Path.String()+o.Value.String(), "gpuModels")
		return isOfRules
	})
	if !setsModels {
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
		if workload.MovesJobs(&rule, logged.Generated.Config) {
			moves = append(moves, rule)
		} else {
			kept = append(kept, rule)
		}
	}
	if moves == nil {
		return nil, nil
	}

	r.Changes = others
	if kept != nil {
		r.Changes.Set("--set", rulesField, file.Block(kept))
	}
	return moves, nil
}

// withMoves returns the what-ifs with the moves. Those follow the rules of the site, which route its jobs to their quotas.
func (in *Input) withMoves(site *file.File) (*quickstart.Changes, error) {
	if in.moves == nil {
		return in.whatIfs, nil
	}
	rules, err := file.Set("--set", rulesField, file.Block(slices.Concat(site.Workload.Rules, in.moves)))
	return in.whatIfs.After([]file.Override{rules}), err
}

// moveWords names the moves, as "the a100 jobs moved to h100".
func (in *Input) moveWords() []string {
	return lists.Map(in.moves, func(rule file.Rule) string {
		jobs := "some jobs"
		from := cmp.Or(rule.When.GPUModel, file.Or(rule.When.Class, file.JobClass{}).GPUType)
		switch {
		case rule.When == file.JobSelector{}:
			jobs = "all jobs"
		case rule.When == file.JobSelector{GPUModel: from}:
			jobs = "the " + from + " jobs"
		case from != "":
			jobs = "some " + from + " jobs"
		}
		return text.OneLine(jobs + " moved to " + text.Alternatives(rule.Set.GPUModels))
	})
}
