package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/testdata"
	"github.com/spf13/cobra"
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
					return fmt.Errorf("demo: unexpected argument %q: expected none, or one of %s%s", name,
						strings.Join(cmd.ValidArgs, ", "), text.Hint(name, cmd.ValidArgs))
				}
			}
			if show {
				_, err := cmd.OutOrStdout().Write(source)
				return err
			}
			s, err := parse("demo.yaml", source)
			if err != nil {
				return err
			}
			if s.Name == failuresDemo && cmd.Flags().NFlag() == 0 {
				return runFailuresDemo(cmd, source)
			}
			if s.Name == cloudDemo && cmd.Flags().NFlag() == 0 {
				return runCloudDemo(cmd, source)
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
