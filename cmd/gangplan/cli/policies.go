package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/policies"
	"github.com/spf13/cobra"
)

func newPolicies() *cobra.Command {
	return &cobra.Command{
		Use:   "policies",
		Short: "List the scheduling policies and their parameters",
		Args:  noArguments(""),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return writePolicies(cmd.OutOrStdout())
		},
	}
}

func writePolicies(w io.Writer) error {
	out := &tableprint.Printer{W: w}
	for i, d := range policies.All() {
		if i > 0 {
			out.Printf("\n")
		}
		out.Printf("%s\n", d.Name)
		out.Words("  ", d.Doc)
		for _, p := range d.Params {
			out.Words(fmt.Sprintf("    %-13s ", p.Name), p.Doc)
			out.Words(strings.Repeat(" ", 18), "("+choices(&p)+")")
		}
	}
	return out.Err
}

// choices describes a parameter's values and default.
func choices(p *policies.Param) string {
	values := strings.Join(p.Values, " | ")
	switch {
	case values == "" && p.Syntax != "":
		values = p.Syntax
	case values == "":
		values = "a level"
	}
	if p.Default != "" {
		values += "; default " + p.Default
	}
	return values
}
