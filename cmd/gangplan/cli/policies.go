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
		wrap(out, "  ", d.Doc)
		for _, p := range d.Params {
			wrap(out, fmt.Sprintf("    %-13s ", p.Name), p.Doc)
			wrap(out, strings.Repeat(" ", 18), "("+choices(&p)+")")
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

// wrap writes text after head with a hanging indent.
func wrap(out *tableprint.Printer, head, text string) {
	line := head
	for _, word := range strings.Fields(text) {
		if len(line)+len(word) > tableprint.TerminalWidth && strings.TrimSpace(line) != "" {
			out.Printf("%s\n", strings.TrimRight(line, " "))
			line = strings.Repeat(" ", len(head))
		}
		line += word + " "
	}
	out.Printf("%s\n", strings.TrimRight(line, " "))
}
