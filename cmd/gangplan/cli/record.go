package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/policies"
)

// siteFlags are startFlags, and what a site knows beside its log. backtest, advise and size share them.
type siteFlags struct {
	startFlags
	recorded   []string
	acceptLoad bool

	asksAboutNetwork bool // the question has no answer without training models
}

func (f *siteFlags) add(flags *pflag.FlagSet) {
	f.startFlags.add(flags)
	flags.StringVar(&f.quotas, "quotas", "", "GPUs of the log's queues, as vision=24,speech=16; or a table with the columns queue and gpus; or none")
	flags.StringSliceVar(&f.recorded, "recorded", nil, "real waits for a log without any, as mean=31m or wait.p95_seconds=4h")
}

func (f *siteFlags) addAcceptLoad(flags *pflag.FlagSet) {
	flags.BoolVar(&f.acceptLoad, "accept-load", false, "answer also for a log without GPUs, with a tiny load, of one user, or of a larger cluster")
}

func (f *siteFlags) evaluator(cmd *cobra.Command, name string) (*study.Evaluator, error) {
	f.isToday = name == ""
	e, err := f.startFlags.evaluator(cmd, name)
	if err == nil {
		e.Base, err = f.forDecisions(cmd, e.Base)
	}
	if err == nil && f.quotas != "" {
		err = record.StateQuotas(e, f.quotas)
	}
	if err == nil && f.recorded != nil {
		err = record.StateWaits(e, f.recorded)
	}
	return e, err
}

// forDecisions keeps guessed training models from deciding a purchase or a change, unless the question is about
// them. The run times of jobs with stated models are those under the policy that the user has named as today's.
func (f *siteFlags) forDecisions(cmd *cobra.Command, base *file.File) (_ *file.File, err error) {
	logged, policy := base.Workload.Logged, cmd.Flag("policy")
	if logged != nil && logged.Policy == nil && policy != nil {
		name := file.PolicyName(strings.Trim(policy.Value.String(), "[]")) // size takes a list
		if _, isOnePolicy := policies.Lookup(name); isOnePolicy {
			base, err = record.With(base, "workload.logged.policy", name)
		}
	}
	switch {
	case err != nil:
		return nil, err
	case f.asksAboutNetwork && base.Workload.GuessesModels():
		return record.With(base, "assumed", file.Block(append(slices.Clone(base.Assumed), notice.GuessedModelsText)))
	}
	return quickstart.WithoutGuessedModels(base)
}

// changesSite reports whether the flags may change the cluster or its rules. The jobs are left out, because a
// changed demand is known to be a what-if.
func (f *siteFlags) changesSite() bool {
	harmless := []string{"workload.", "scale.demand", "scale.tenantDemand", "scale.load", "scale.quotas", "seed", "replays",
		"prices", "offers", "speeds", "reference", "rented"}
	isOfSite := func(set string) bool {
		return !slices.ContainsFunc(harmless, func(prefix string) bool { return strings.HasPrefix(set, prefix) })
	}
	return f.nodes != "" || slices.ContainsFunc(f.set, isOfSite)
}

// planningEvaluator is evaluator for the commands that plan ahead. They give a log alone the start that fits its
// record under the policy that selectPolicy leaves first, and without a record a warm one.
func (f *siteFlags) planningEvaluator(cmd *cobra.Command, name string, selectPolicy func(*scenario.Scenario) error) (*study.Evaluator, error) {
	startIsOpen := name == "" && !slices.ContainsFunc(f.set, func(s string) bool { return strings.HasPrefix(s, "workload.start=") })
	if name == "" {
		f.warm = true
	}
	e, err := f.evaluator(cmd, name)
	if err != nil || !startIsOpen {
		return e, err
	}
	return e, record.FitStart(cmd.Context(), e, selectPolicy)
}
