package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/verify"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func newVerify() *cobra.Command {
	var suite, format, scenarios string
	var options verify.Options
	cmd := &cobra.Command{
		Use:   "verify --suite NAME",
		Short: "Does gangplan agree with recordings of real schedulers?",
		Long: `Compare the simulator with recorded answers of real schedulers, of independent tools and
of model-derived scenarios. Exits with 1 if any case is outside its tolerance or unreadable,
and with 2 if no case can be read. A case is marked fitted if a constant or rule of the model
was chosen from its answer, and independent otherwise.

Suites:
` + listSuites(),
		Example: `  gangplan verify --suite scenarios
  gangplan verify --suite scenarios --cases more.yaml -o json`,
		Args: noArguments(""),
		RunE: func(cmd *cobra.Command, _ []string) error {
			s, ok := verify.Lookup(suite)
			if !ok {
				return unknownValue("suite", suite, suiteNames())
			}
			if scenarios != "" && s.Write == nil {
				return fmt.Errorf("--write-scenarios: the cases of suite %s are not standalone scenarios; those of %s are", suite, strings.Join(writableSuites(), ", "))
			}
			if scenarios != "" {
				return s.Write(options, scenarios)
			}
			r, err := s.Check(options)
			if err != nil {
				return err
			}
			if err := writeVerification(cmd.OutOrStdout(), format, r); err != nil {
				return err
			}
			return failedIf(r.Outside > 0)
		},
	}
	cmd.Flags().StringVar(&suite, "suite", "scenarios", "one of "+strings.Join(suiteNames(), ", "))
	cmd.Flags().StringVar(&options.Cases, "cases", "", "file that replaces the built-in cases: YAML for the suite scenarios, else JSON Lines")
	cmd.Flags().StringVar(&options.Data, "data", "", "folder of data that a suite needs and gangplan does not ship")
	cmd.Flags().StringVar(&scenarios, "write-scenarios", "", "write each case as a scenario into this folder, and compare nothing")
	formatVar(cmd, &format, "table", "json")
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("suite", complete(suiteNames())))
	return cmd
}

// writableSuites lists the suites that support --write-scenarios.
func writableSuites() (names []string) {
	for _, s := range verify.Suites() {
		if s.Write != nil {
			names = append(names, s.Name)
		}
	}
	return names
}

func suiteNames() []string {
	return lists.Map(verify.Suites(), func(s verify.Suite) string { return s.Name })
}

func listSuites() string {
	var b strings.Builder
	for _, s := range verify.Suites() {
		fmt.Fprintf(&b, "  %-20s %s\n", s.Name, s.Doc)
	}
	return b.String()
}

func writeVerification(w io.Writer, format string, r *verify.Report) error {
	if format == "json" {
		return tableprint.WriteJSON(w, r)
	}
	out := &tableprint.Printer{W: w}
	for _, c := range r.Results {
		line := fmt.Sprintf("%-8s %s", c.Verdict, c.ID)
		if c.Reason != "" {
			line += ": " + c.Reason
		}
		out.Printf("%s [%s]\n", line, c.Basis)
	}
	for _, m := range r.Mismatches {
		if m.Want == nil && m.Got == nil {
			continue // the case did not run; its reason is printed above
		}
		out.Printf("\n%s\n  want %v\n  got  %v\n", m.ID, m.Want, m.Got)
	}
	out.Printf("\ncompared: %d independent, %d fitted\n", r.Independent, r.Fitted)
	out.Printf("%s: %d cases, %d exact, %d within, %d outside, %d skipped\n", r.Suite, r.Cases, r.Exact, r.Within, r.Outside, r.Skipped)
	return out.Err
}
