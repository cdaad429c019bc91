package cli

import (
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/size"
)

// growthFlags state how demand will grow.
type growthFlags struct{ rates, through string }

func (f *growthFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.rates, "growth", "0%", "monthly growth of demand, as 5% or llm=10%,vision=2%; gives the month in which a target breaks")
	flags.StringVar(&f.through, "through", "", "with --growth, the nodes to buy by each month up to this date or month, such as 2027-06, or for a time such as 180d")
}

func (f *growthFlags) parse() (size.Growth, error) { return size.ParseGrowth(f.rates, f.through) }

// offerOutagePeriod lets the next command answer for the period of an outage, if the headline leads with one. Any folder of the
// present answer stays as it is, and more has the flags for another.
func offerOutagePeriod(cmd *cobra.Command, b *answer.Brief, more ...string) bool {
	period := b.Scope.Period
	takesPeriod := cmd.Flags().Lookup("from") != nil
	if period == nil || period.After == nil || !takesPeriod {
		return false
	}
	days := append([]string{"--from", period.From, "--to", period.To}, more...)
	nextStep{"to see all figures for the days of the outage", againWithout(cmd, "out", days...)}.offerIn(b)
	return true
}

// offerLastWeeks lets the next command answer for the last four weeks, if the headline says that those miss the target. The present
// answer keeps its folder.
func offerLastWeeks(cmd *cobra.Command, a *answer.Answer) {
	for _, test := range a.Holds().InHeadline() {
		if test.From != "" && cmd.Flags().Lookup("from") != nil {
			nextStep{"to answer for the last four weeks alone", againWithout(cmd, "out", "--from", test.From)}.offerIn(a.Brief)
		}
	}
}

// offerWholeLog lets the next command follow a headline that says to leave out --from and --to. The present answer keeps its folder.
func offerWholeLog(cmd *cobra.Command, b *answer.Brief) {
	if !slices.ContainsFunc(b.Sentences, func(s answer.Sentence) bool { return s.Code == notice.LaterJobsMiss }) {
		return
	}
	stays := func(flag string) bool { return !slices.Contains([]string{"from", "to", "out", "output"}, flag) }
	nextStep{"to plan from the later jobs too", withGivenFlags(cmd, commandName(cmd), stays)}.offerIn(b)
}
