package cli

import (
	"cmp"
	"errors"
	"io"
	"os"

	"github.com/gangplan/gangplan/internal/importer/calibrate"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/spf13/cobra"
)

type calibrateFlags struct {
	profile string
	shape   calibrate.Shape
	nics    uint16
}

func newFabricCalibrate() *cobra.Command {
	var f calibrateFlags
	cmd := &cobra.Command{
		Use:   "calibrate FILE...",
		Short: "Fit a fabric to the output of nccl-tests",
		Long: `Print the fabric of a scenario as YAML, and its error by message size as comments. Give one run
of all_reduce_perf -b 8 -e 8G -f 2 on one node, and one on four or more. - reads standard input.`,
		Example: "  gangplan fabric calibrate one-node.log four-nodes.log",
		RunE:    f.run,
	}
	cmd.Flags().StringVar(&f.profile, "profile", "", "supplies what is not fitted; default by the GPU's name")
	cmd.Flags().IntVar(&f.shape.Nodes, "nodes", 0, "hosts of a run that does not list all its ranks")
	cmd.Flags().IntVar(&f.shape.GPUs, "gpus", 0, "GPUs per host of such a run")
	cmd.Flags().Uint16Var(&f.nics, "nics", 0, "backend NICs per host; default the profile's")
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("profile", complete(fabric.Names())))
	return cmd
}

func (f *calibrateFlags) run(cmd *cobra.Command, names []string) error {
	if len(names) == 0 {
		return errors.New("fabric calibrate: expected files with the output of nccl-tests")
	}
	var runs []calibrate.Run
	for _, name := range names {
		more, err := f.read(name, cmd.InOrStdin())
		if err != nil {
			return err
		}
		runs = append(runs, more...)
	}
	base, ok := fabric.Lookup(cmp.Or(f.profile, training.ProfileFor(runs[0].Device)))
	if !ok {
		return unknownValue("profile", f.profile, fabric.Names())
	}
	base.NICs = cmp.Or(int(f.nics), base.NICs)
	fit, err := calibrate.New(base, runs)
	if err == nil {
		_, err = io.WriteString(cmd.OutOrStdout(), fit.YAML())
	}
	return err
}

func (f *calibrateFlags) read(name string, stdin io.Reader) ([]calibrate.Run, error) {
	if name == "-" {
		return calibrate.Read("standard input", stdin, f.shape)
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return calibrate.Read(name, file, f.shape)
}
