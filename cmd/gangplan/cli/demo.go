package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/testdata"
	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

func newDemo() *cobra.Command {
	var f runFlags
	var show bool
	cmd := &cobra.Command{
		Use:   "demo [flags] [seven-of-eight|mpi|spark|failures|cloud]",
		Short: "Run the embedded scenario: the same day under three schedulers",
		Long: `Run the embedded scenario, one of three small ones about partial gangs, one about failures,
spares and checkpoints, or one about rented nodes. A named demo prints a short table; with any flag,
such as -o table, it gives the full result.`,
		ValidArgs: append([]string{cloudDemo, failuresDemo}, slices.Sorted(maps.Keys(smallDemos))...),
		Args:      cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			source := testdata.Demo
			if name := strings.Join(args, " "); len(args) > 0 {
				if source, err = testdata.Demos.ReadFile("demos/" + name + ".yaml"); err != nil {
					return fmt.Errorf("demo: unexpected argument %q: expected none, or one of %s", name,
						text.ListAndHint(name, cmd.ValidArgs))
				}
			}
			if show {
				_, err := cmd.OutOrStdout().Write(source)
				return err
			}
			s, err := varyDemo(source)
			if err != nil {
				return err
			}
			if s.Name == failuresDemo && cmd.Flags().NFlag() == 0 {
				return runFailuresDemo(cmd, source)
			}
			if s.Name == cloudDemo && cmd.Flags().NFlag() == 0 {
				return runCloudDemo(cmd, source, s.Config.Prices.Currency)
			}
			if len(args) > 0 && cmd.Flags().NFlag() == 0 {
				return runSmallDemo(cmd, s, source)
			}
			return f.run(cmd, s)
		},
	}
	cmd.Flags().BoolVar(&show, "show", false, "print the scenario instead of running it")
	f.add(cmd)
	cmd.AddCommand(newDemoPlan())
	return cmd
}

// demoTitle returns the first line of a demo's comment.
func demoTitle(source []byte) string {
	title, _, _ := strings.Cut(strings.TrimPrefix(string(source), "# "), "\n")
	return title
}

// varyDemo resolves a demo with changed fields, which are pairs of a path and a value.
func varyDemo(source []byte, pairs ...string) (*scenario.Scenario, error) {
	f, err := file.Parse("demo.yaml", source)
	if err == nil && pairs != nil {
		f, err = record.With(f, pairs...)
	}
	if err != nil {
		return nil, err
	}
	return scenario.Resolve(f, "")
}

// measureDemo runs the first policy of a demo.
func measureDemo(cmd *cobra.Command, s *scenario.Scenario) (metrics.Values, error) {
	outcomes, err := study.Run(cmd.Context(), s.Config, study.Choices(s)[:1], study.Options{})
	if err != nil {
		return nil, err
	}
	return metrics.Measure(outcomes[0].Result, nil), nil
}
