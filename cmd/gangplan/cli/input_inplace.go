package cli

import (
	"regexp"
	"slices"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The flags of a log do not say whether its queues borrow, and seldom whether its scheduler packs. The recorded starts can
// show both. An answer that proposes changes then begins with them in place, and says so.

// load is loadAsGiven, with the changes that the log shows to be in place if the command asks for that.
func (f *inputFlags) load(cmd *cobra.Command, o loadOptions) (*loaded, error) {
	in, err := f.loadAsGiven(cmd, o)
	isLeftOpen := o.proposesChanges && !slices.ContainsFunc(f.set, statesSetup.MatchString)
	if err != nil || !isLeftOpen || in.generated == nil || f.checkLasting(cmd) != nil || f.trace == "-" {
		return in, err
	}
	if !record.HasWaits(in.generated.Scenario.Config) {
		return in, nil
	}

	today := &setup{flags: *f, loaded: in}
	today, err = today.withSharedQuotas(cmd, o)
	if err == nil {
		today, err = today.withPacking(cmd, o)
	}
	if err != nil {
		return nil, err
	}
	return today.loaded, nil
}

var statesSetup = regexp.MustCompile(`^(packing|polic|queues|slurm|today)`)

// A setup is one reading of the flags.
type setup struct {
	flags inputFlags
	*loaded
}

// withSharedQuotas drops the quotas if the logged jobs ran above them, and one pool fits their waits better.
func (given *setup) withSharedQuotas(cmd *cobra.Command, o loadOptions) (*setup, error) {
	if given.flags.quotas == "" || given.flags.quotas == "none" {
		return given, nil
	}
	s := given.asLogged(cmd)
	if s == nil || !record.ExceedsQuotas(s) {
		return given, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	if err != nil {
		return nil, err
	}

	flags := given.flags
	flags.quotas = "none"
	pooled, pooledFit, err := flags.tryAssuming(cmd, o, notice.QueuesBorrowText)
	if err != nil || !pooledFit.IsCloserThan(fit) {
		return given, err
	}
	return pooled, nil
}

// withPacking turns packing on if the simulated waits are far too long without it, and match with it.
func (given *setup) withPacking(cmd *cobra.Command, o loadOptions) (*setup, error) {
	if named, _ := namedPolicy(cmd); named == "" || cmd.Flags().Changed("packing") {
		return given, nil
	}
	s := given.asLogged(cmd)
	if s == nil || s.Policies[0].Placement() != "spreads" {
		return given, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	if err != nil || !fit.OverstatesWaits() {
		return given, err
	}

	flags := given.flags
	flags.fairness.packing = true
	packed, packedFit, err := flags.tryAssuming(cmd, o, notice.PacksPodsText)
	if err != nil || !packedFit.Matches() || !packedFit.IsCloserThan(fit) {
		return given, err
	}
	return packed, nil
}

// tryAssuming loads and runs a copy of the flags, whose scenario then states why it differs from the command.
func (f inputFlags) tryAssuming(cmd *cobra.Command, o loadOptions, sentence string) (*setup, record.Fit, error) {
	f.assumed = append(slices.Clone(f.assumed), sentence)
	in, err := f.loadAsGiven(cmd, o)
	if err != nil {
		return nil, record.Fit{}, err
	}

	tried := &setup{flags: f, loaded: in}
	s := tried.asLogged(cmd)
	if s == nil {
		return tried, record.Fit{}, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	return tried, fit, err
}

// asLogged returns today's cluster with its own scheduler alone. It is nil if the command has yet to complete or refuse that.
func (given *setup) asLogged(cmd *cobra.Command) *scenario.Scenario {
	s, _, invalid := record.AsLogged(given.Evaluator)
	named, _ := namedPolicy(cmd)
	if invalid != nil || record.SelectToday(s, named) != nil {
		return nil
	}
	return s
}

// withAssumed returns a file that also states some sentences.
func withAssumed(base *file.File, sentences ...string) (*file.File, error) {
	return record.With(base, "assumed", file.Block(slices.Concat(base.Assumed, sentences)))
}
