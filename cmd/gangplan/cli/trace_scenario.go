package cli

import (
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/traces"
)

// This file lets trace convert export the jobs of a scenario.

// scenarioAmong returns the file of the scenario among the arguments, or "" if they are logs.
func scenarioAmong(args []string) (string, error) {
	for _, given := range args {
		kind, path := input.KindOf(given)
		switch {
		case kind != input.Scenario:
		case len(args) > 1:
			return "", fmt.Errorf("trace convert: %s is a scenario: expected no other file beside it", given)
		default:
			return path, nil
		}
	}
	return "", nil
}

// jobsOfScenario returns the jobs that a run of a scenario gets, after its rules and its scale.
func (f *convertFlags) jobsOfScenario(cmd *cobra.Command, name string, jobs *joblist.List) (*traces.Trace, error) {
	if flag := givenFlag(cmd, addedBy(new(readFlags).add)); flag != "" {
		return nil, fmt.Errorf("trace convert: --%s applies to a log: set it under workload.trace in %s", flag, name)
	}

	given, err := readScenario(cmd, name)
	if err != nil {
		return nil, err
	}
	var c quickstart.Changes
	if cmd.Flags().Changed("seed") {
		c.Set("--seed", "seed", strconv.FormatUint(f.filter.Seed, 10))
	}
	if given, err = c.Apply(given); err != nil {
		return nil, err
	}
	s, err := scenario.Resolve(given, filepath.Dir(name))
	if err != nil {
		return nil, err
	}

	for i := range s.Config.NumJobs() {
		jobs.Append(new(s.Config.Job(i)))
	}
	t := &traces.Trace{}
	f.holes = s.LogCovers().Holes
	if s.Config.Warm {
		t.Warnings = []string{"the scenario starts warm: to get its results, replay the file with --set workload.start=warm"}
	}
	if statesValuesOfModels(&given.Workload) {
		t.Warnings = append(t.Warnings, "the file has only the names of models, and not the values that the scenario gives them, so a replay can differ")
	}
	if slices.ContainsFunc(given.Workload.Rules, setsSpeeds) {
		t.Warnings = append(t.Warnings, "the file lacks the speeds that workload.rules gives some jobs: keep those rules when you replay it")
	}
	return t, nil
}

// statesValuesOfModels reports whether a workload has a model that is more than the name of a built-in one.
func statesValuesOfModels(w *file.Workload) bool {
	var models []*file.Model
	for i := range w.Jobs {
		models = append(models, w.Jobs[i].Model)
	}
	for i := range w.Rules {
		models = append(models, w.Rules[i].Set.Model)
	}
	for _, choice := range file.Or(w.Models, file.Models{}).ByGPUs {
		for i := range choice.Of {
			models = append(models, &choice.Of[i])
		}
	}

	hasValues := func(m *file.Model) bool { return m != nil && !reflect.DeepEqual(*m, file.Model{Name: m.Name}) }
	return slices.ContainsFunc(models, hasValues)
}

func setsSpeeds(rule file.Rule) bool { return len(rule.Set.Speeds) > 0 }
