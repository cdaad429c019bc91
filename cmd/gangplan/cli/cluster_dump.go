package cli

import (
	"errors"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/spf13/cobra"
)

func newClusterDump() *cobra.Command {
	var out string
	var kubectl kubernetes.Kubectl
	cmd := &cobra.Command{
		Use:   "dump --out DIR",
		Short: "Save what cluster import needs, using your kubectl",
		Long: `Save a cluster's nodes, pods, Jobs, devices and Kueue objects for cluster import. The command
runs only kubectl get, and skips resources that are not installed or that you may not list.
The files have no environment variables, commands, arguments, volumes, status messages or
submitters, and only the annotations of schedulers. Finished jobs expire, so dump regularly
into a new folder each time, and import the folders together.`,
		Example: "  gangplan cluster dump --out dump\n  gangplan cluster import dump --out mine",
		Args:    noArguments("the folder is given as --out"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if out == "" {
				return errors.New("cluster dump: expected --out DIR")
			}
			for _, name := range []string{"kubeconfig", "context"} {
				if f := cmd.Flag(name); f.Changed {
					kubectl.Flags = append(kubectl.Flags, "--"+name+"="+f.Value.String())
				}
			}
			rows, err := kubectl.Dump(cmd.Context(), out)
			if err != nil {
				return err
			}
			grid := tableprint.Grid{Title: "wrote " + out, Words: 1, Header: []string{"resource", "objects"}, Rows: rows}
			return grid.Write(cmd.OutOrStdout(), "table")
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&out, "out", "", "folder for the files")
	flags.StringVar(&kubectl.Program, "kubectl", "kubectl", "the program to run")
	flags.String("kubeconfig", "", "passed to kubectl")
	flags.String("context", "", "passed to kubectl")
	flags.StringVar(&kubectl.KueueNamespace, "kueue-namespace", "kueue-system", "namespace of Kueue's manager and its configuration")
	return cmd
}
