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
		Short: "List the scheduling policies, or the parameters of one",
		Args:  cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			out := cmd.OutOrStdout()
			switch {
			case len(args) == 1:
				return writePolicy(out, args[0])
			case tableprint.IsTerminal(out):
				return listPolicies(out)
			}
			return writeParameters(out, policies.All())
		},
	}
}

// policySummaries fit one line of a terminal beside the name. A policy without one shows its whole description.
var policySummaries = map[string]string{
	"per-pod":       "kube-scheduler, which places each pod by itself",
	"gang":          "Kueue, which admits a whole job if its queue has the quota",
	"gang-topology": "Kueue with topology, which first finds a node for every pod",
	"volcano":       "Volcano, which binds a gang only if all of it fits",
	"yunikorn":      "YuniKorn, whose placeholders collect the nodes of a gang",
	"backfill":      "a batch scheduler, whose waiting jobs reserve nodes",
	"coscheduling":  "the Coscheduling plugin, whose pods wait for their group",
	"native-gang":   "kube-scheduler with its own gang scheduling",
	"slurm":         "Slurm, with the partitions, limits and priorities of a site",
}

func listPolicies(w io.Writer) error {
	out := &tableprint.Printer{W: w}
	for _, d := range policies.All() {
		out.Words(fmt.Sprintf("%-14s ", d.Name), cmp.Or(policySummaries[d.Name], d.Doc))
	}
	out.Printf("\nMore:  gangplan policies NAME (its parameters)\n")
	return out.Err
}

func writePolicy(w io.Writer, name string) error {
	named := lists.Filter(policies.All(), func(d *policies.Declaration) bool { return d.Name == file.PolicyName(name) })
	if len(named) == 0 {
		return unknownValue("policy", name, policies.Names())
	}
	return writeParameters(w, named)
}

func writeParameters(w io.Writer, listed []*policies.Declaration) error {
	out := &tableprint.Printer{W: w}
	for i, d := range listed {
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
