package cli

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

func newPolicies() *cobra.Command {
	return &cobra.Command{
		Use:   "policies [NAME]",
		Short: "Which schedulers can gangplan simulate?",
		Args:  cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				return writePolicy(cmd.OutOrStdout(), args[0])
			}
			return listPolicies(cmd.OutOrStdout())
		},
	}
}

// policySummaries fit one line of a terminal beside the name. A policy without one shows its whole description.
var policySummaries = map[string]string{
	"per-pod":       "places each pod by itself",
	"gang":          "admits a whole job if its queue has the quota",
	"gang-topology": "lets Kueue find a node for every pod first",
	"volcano":       "binds a gang only if all of it fits",
	"yunikorn":      "collects the nodes of a gang with placeholders",
	"backfill":      "reserves nodes for waiting jobs, as batch systems do",
	"coscheduling":  "lets each pod wait for the rest of its group",
	"native-gang":   "uses kube-scheduler's own gang scheduling",
	"slurm":         "obeys the partitions, limits and priorities of a site",
}

func listPolicies(w io.Writer) error {
	out := &tableprint.Printer{W: w}
	for _, d := range policies.All() {
		names := lists.Filter(file.PolicyWords(), func(word string) bool { return file.PolicyName(word) == d.Name })
		out.Words(fmt.Sprintf("%-25s ", strings.Join(names, " or ")), cmp.Or(policySummaries[d.Name], d.Doc))
	}
	out.Printf("\nMore:  gangplan policies NAME shows the parameters of one policy.\n")
	return out.Err
}

func writePolicy(w io.Writer, name string) error {
	d, isKnown := policies.Lookup(file.PolicyName(name))
	if !isKnown {
		return unknownValue("policy", name, policies.Names())
	}

	out := &tableprint.Printer{W: w}
	out.Printf("%s\n", d.Name)
	out.Words("  ", d.Doc)
	for _, p := range d.Params {
		out.Words(fmt.Sprintf("    %-13s ", p.Name), p.Doc)
		out.Words(strings.Repeat(" ", 18), "("+choices(&p)+")")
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
