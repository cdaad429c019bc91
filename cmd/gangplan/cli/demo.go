package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/testdata"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

func newDemo() *cobra.Command {
	var f runFlags
	var start inputFlags
	var show bool
	cmd := &cobra.Command{
		Use:   "demo [flags] [seven-of-eight|mpi|spark|failures|cloud]",
		Short: "How do three schedulers compare on a sample day?",
		Long: `Run the embedded scenario, one of three small ones about partial gangs, one about failures,
spares and checkpoints, or one about rented nodes. A named demo prints a short table; -o table adds
the full result, and --report and --out their files. With any other flag, such as --set, it runs
the one scenario as gangplan run does.`,
		ValidArgs: append([]string{cloudDemo, failuresDemo, sevenOfEight}, slices.Sorted(maps.Keys(smallDemos))...),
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
			s, err := demoWithFlags(source, &start)
			if err != nil {
				return err
			}
			if len(args) > 0 && f.keepsStory(cmd) {
				demo := namedDemo{source: source, scenario: s}
				return demo.run(cmd, &f)
			}
			return f.run(cmd, s)
		},
	}
	cmd.Flags().BoolVar(&show, "show", false, "print the scenario instead of running it")
	fieldsVar(cmd.Flags(), &start.set, "set", setUsage)
	cmd.MarkFlagsMutuallyExclusive("show", "set")
	f.add(cmd)
	cmd.AddCommand(newDemoPlan())
	return cmd
}

// keepsStory reports whether the flags of a named demo only choose a format or add files. Data has the runs of a demo's variants,
// which no file stores.
func (f *runFlags) keepsStory(cmd *cobra.Command) bool {
	addsFile := func(flag string) bool { return (flag == "report" || flag == "out") && answer.Writes(f.format) }
	return givenFlag(cmd, func(flag string) bool { return flag != "output" && !addsFile(flag) }) == ""
}

// demoTitle returns the first line of a demo's comment.
func demoTitle(source []byte) string {
	title, _, _ := strings.Cut(strings.TrimPrefix(string(source), "# "), "\n")
	return title
}

// varyDemo resolves a demo with changed fields, which are pairs of a path and a value.
func varyDemo(source []byte, pairs ...string) (*scenario.Scenario, error) {
	f, err := file.Parse("demo.yaml", source)
	if err == nil {
		f, err = record.With(f, pairs...)
	}
	if err != nil {
		return nil, err
	}
	return scenario.Resolve(f, "")
}

// demoWithFlags resolves a demo with the changes of --set.
func demoWithFlags(source []byte, start *inputFlags) (*scenario.Scenario, error) {
	changes, err := start.changes(nil, nil, ".") // only --nodes, which a demo lacks, needs those two
	if err != nil {
		return nil, err
	}
	f, err := file.Parse("demo.yaml", source)
	if err == nil {
		f, err = changes.SpellOutUplinks(f, "")
	}
	if err == nil {
		f, err = changes.Apply(f)
	}
	if err != nil {
		return nil, err
	}
	return scenario.Resolve(f, "")
}
