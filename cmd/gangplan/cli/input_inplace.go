package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The flags of a log do not say whether its queues borrow or have their own nodes, and seldom whether they have quotas or its scheduler packs. The recorded starts can
// show all that. An answer that proposes changes then begins with them in place, and says so.

// load is loadAsGiven, with the changes that the log shows to be in place if the command asks for that.
func (f *inputFlags) load(cmd *cobra.Command, o loadOptions) (*loaded, error) {
	if o.kept != nil && f.isLogAlone() { // all runs of a folder must have one cluster
		flags := *f
		flags.inPlace = lists.Filter(o.kept.Assumed, func(sentence string) bool {
			isOnPacking := sentence == notice.PacksPodsText || sentence == notice.MayPackText
			isOverruled := isOnPacking && cmd.Flags().Changed("packing") ||
				strings.HasPrefix(sentence, notice.EvidentQuotasText) && f.quotas != ""
			return (isOnPacking || notice.ParseStated(sentence).Code == notice.ChangeInPlace) && !isOverruled
		})
		return flags.loadAsGiven(cmd, o)
	}

	in, err := f.loadAsGiven(cmd, o)
	if err != nil || !f.mayLackChanges(cmd, in) || o.proposesChanges == nil || !o.proposesChanges(in) {
		return in, err
	}

	today := &setup{flags: *f, loaded: in}
	for _, with := range []func(*setup, *cobra.Command, loadOptions) (*setup, error){(*setup).withOwnNodes, (*setup).withQuotas, (*setup).withStrictOrder, (*setup).withBorrowing, (*setup).withPacking} {
		today, err = with(today, cmd, o)
		if err != nil {
			return nil, err
		}
	}
	return today.loaded, nil
}

// mayLackChanges reports whether the input is a log with start times that can be read again, and no --set describes its scheduler.
func (f *inputFlags) mayLackChanges(cmd *cobra.Command, in *loaded) bool {
	canReadAgain := f.trace != "-" && f.checkLasting(cmd) == nil
	hasStarts := in.generated != nil && record.HasWaits(in.generated.Scenario.Config)
	return canReadAgain && hasStarts && !slices.ContainsFunc(f.set, statesSetup.MatchString)
}

var statesSetup = regexp.MustCompile(`^(packing|polic|queues|cohorts|flavors|localQueues|scale\.quota|slurm|today)`)

// always is the loadOptions.proposesChanges of a command whose flags decide that.
func always(proposes bool) func(*loaded) bool { return func(*loaded) bool { return proposes } }

// A setup is one reading of the flags.
type setup struct {
	flags inputFlags
	*loaded
}

// withOwnNodes divides the nodes among the GPU models for which the queues are named, unless a flag changes the cluster as it is given.
func (given *setup) withOwnNodes(cmd *cobra.Command, o loadOptions) (*setup, error) {
	changes := given.flags.set
	if vary, err := cmd.Flags().GetStringArray("vary"); err == nil {
		changes = slices.Concat(changes, vary)
	}
	changesCluster := slices.ContainsFunc(changes, func(change string) bool { return strings.HasPrefix(change, "cluster") })
	nodes := record.OwnNodesOf(given.generated.Scenario)
	if changesCluster || nodes == "" {
		return given, nil
	}
	return given.with(cmd, o, notice.OwnNodesText+nodes)
}

// withQuotas gives the queues the peaks at which their jobs waited, if the replay lacks that waiting and has it with them. A command
// that decides on changes or purchases only names those peaks.
func (given *setup) withQuotas(cmd *cobra.Command, o loadOptions) (*setup, error) {
	if given.flags.quotas != "" || o.decides {
		return given, nil
	}
	s := given.asLogged(cmd)
	if named, _ := namedPolicy(cmd); s == nil || named == "" && !s.Today().IsKnown() { // the fit of a guessed scheduler shows little
		return given, nil
	}
	peaks := record.PeaksOf(s)
	if peaks == nil || record.StateQuotas(given.On(given.Base), peaks.Flag()) != nil {
		return given, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	if err != nil || !fit.LacksWaiting() {
		return given, err
	}

	return given.try(cmd, o, notice.EvidentQuotasText+peaks.Flag(), func(limited record.Fit) bool {
		return limited.IsCloserThan(fit) && !limited.UnderstatesWaits()
	})
}

// valueAfter returns what follows a text, such as notice.EvidentQuotasText, in one of some sentences, or "".
func valueAfter(text string, sentences []string) string {
	for _, sentence := range sentences {
		if _, value, isFound := strings.Cut(sentence, text); isFound {
			return value
		}
	}
	return ""
}

// evidentQuotaFlags lets the next command begin with the quotas of withQuotas, and the user correct them there.
func evidentQuotaFlags(assumptions notice.List) []string {
	if quotas := valueAfter(notice.EvidentQuotasText, assumptions.Strings()); quotas != "" {
		return []string{"--quotas", quotas}
	}
	return nil
}

// withBorrowing lets the queues borrow if the logged jobs ran above their quotas, and that fits their waits better. If it leaves
// out much of the real waiting, some quota is more likely to be wrong.
func (given *setup) withBorrowing(cmd *cobra.Command, o loadOptions) (*setup, error) {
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

	return given.try(cmd, o, notice.QueuesBorrowText, func(borrowing record.Fit) bool {
		return borrowing.IsCloserThan(fit) && !borrowing.UnderstatesWaits() || record.HasLiftedQuota(s)
	})
}

// withStrictOrder gives Kueue's queues StrictFIFO if their jobs started in order, and that has their waits.
func (given *setup) withStrictOrder(cmd *cobra.Command, o loadOptions) (*setup, error) {
	if named, _ := namedPolicy(cmd); !slices.Contains([]string{"gang", "gang-topology"}, file.PolicyName(named)) {
		return given, nil
	}
	s := given.asLogged(cmd)
	if s == nil {
		return given, nil
	}
	if audit := record.Audit(s); audit == nil || !audit.InOrder {
		return given, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	if err != nil {
		return nil, err
	}

	return given.try(cmd, o, notice.StrictOrderText, func(strict record.Fit) bool {
		return !strict.UnderstatesWaits() || strict.IsNear() && strict.IsCloserThan(fit)
	})
}

// withPacking turns packing on if the recorded waits show it, and says so if they show neither placement.
func (given *setup) withPacking(cmd *cobra.Command, o loadOptions) (*setup, error) {
	if named, _ := namedPolicy(cmd); named == "" || cmd.Flags().Changed("packing") {
		return given, nil
	}
	s := given.asLogged(cmd)
	if s == nil || s.Policies[0].Placement() != "spreads" {
		return given, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	if err != nil || !fit.DelaysWork() {
		return given, err
	}
	if record.LacksMainCause(s) && record.Audit(s).RefutesSpreading() { // no run can show the placement then
		return given.with(cmd, o, notice.PacksPodsText)
	}

	var isInDoubt bool
	found, err := given.try(cmd, o, notice.PacksPodsText, func(packed record.Fit) bool {
		isInDoubt = packed.LeavesChangeInDoubt(fit)
		return packed.ShowsChangeInPlace(fit)
	})
	if err == nil && found == given && isInDoubt {
		return given.with(cmd, o, notice.MayPackText)
	}
	return found, err
}

// with returns the setup with the change of a sentence.
func (given *setup) with(cmd *cobra.Command, o loadOptions, change string) (changed *setup, err error) {
	changed = &setup{flags: given.flags}
	changed.flags.inPlace = append(slices.Clone(given.flags.inPlace), change)
	changed.loaded, err = changed.flags.loadAsGiven(cmd, o)
	return changed, err
}

// try returns the setup with the change of a sentence if its run is accepted, and otherwise the given one.
func (given *setup) try(cmd *cobra.Command, o loadOptions, change string, accepts func(record.Fit) bool) (*setup, error) {
	changed, err := given.with(cmd, o, change)
	if err != nil {
		return nil, err
	}

	s := changed.asLogged(cmd)
	if s == nil {
		return given, nil
	}
	fit, err := record.FitOf(cmd.Context(), s)
	if err != nil || !accepts(fit) {
		return given, err
	}
	return changed, nil
}

// withChangesInPlace makes those of some sentences in a file that has its queues, and states the sentences there.
func withChangesInPlace(base *file.File, sentences []string) (*file.File, error) {
	pairs := []string{"assumed", file.Block(slices.Concat(base.Assumed, sentences))}
	if base.Queues == nil && slices.Contains(sentences, notice.StrictOrderText) {
		pairs = append(pairs, "queues", "[{name: default, strategy: StrictFIFO}]")
	}
	for i := range base.Queues {
		if slices.Contains(sentences, notice.StrictOrderText) {
			pairs = append(pairs, fmt.Sprintf("queues[%d].strategy", i), "StrictFIFO")
		}
		if slices.Contains(sentences, notice.QueuesBorrowText) {
			pairs = append(pairs, fmt.Sprintf("queues[%d].cohort", i), "shared")
		}
	}
	return record.With(base, pairs...)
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
