package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/importer/calibrate"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/spf13/cobra"
)

type calibrateFlags struct {
	profile string
	shape   calibrate.Shape
	nics    uint16
	across  []string
	level   string
}

func newFabricCalibrate() *cobra.Command {
	var f calibrateFlags
	cmd := &cobra.Command{
		Use:   "calibrate FILE...",
		Short: "Which network fits my measurements with nccl-tests?",
		Long: `Print the fabric of a scenario as YAML, and its error by message size as comments. Give one run
of all_reduce_perf -b 8 -e 8G -f 2 on one node, and one on four or more in one rack. Repeat the
latter over two racks, and give it as --across. - reads standard input.`,
		Example: `  gangplan fabric calibrate one-node.log one-rack.log --across two-racks.log > fabric.yaml
  gangplan run jobs.csv --nodes 4x8x8 --set fabric=fabric.yaml`,
		RunE: f.run,
	}
	cmd.Flags().StringArrayVar(&f.across, "across", nil, "a `FILE` whose runs cross racks; may be repeated")
	cmd.Flags().StringVar(&f.level, "level", "rack", "your cluster's name for the level that those runs cross")
	cmd.Flags().StringVar(&f.profile, "profile", "", "supplies what is not fitted; default by the GPU's name")
	cmd.Flags().IntVar(&f.shape.Nodes, "nodes", 0, "hosts of a run that does not list all its ranks")
	cmd.Flags().IntVar(&f.shape.GPUs, "gpus", 0, "GPUs per host of such a run")
	cmd.Flags().Uint16Var(&f.nics, "nics", 0, "backend NICs per host; default the profile's")
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("profile", complete(fabric.Names())))
	return cmd
}

func (f *calibrateFlags) run(cmd *cobra.Command, names []string) error {
	switch {
	case len(names) == 0 && f.across != nil:
		return errors.New("fabric calibrate: --across needs a run on several hosts within one rack to compare with: give its file without a flag")
	case len(names) == 0:
		return errors.New("fabric calibrate: expected files with the output of nccl-tests")
	case cmd.Flags().Changed("level") && f.across == nil:
		return errors.New("fabric calibrate: --level describes the runs of --across: give such a run, or leave the flag out")
	case slices.Contains([]string{"", "host", "kubernetes.io/hostname"}, f.level):
		return fmt.Errorf("fabric calibrate: --level %q: expected a level above the host, such as rack", f.level)
	}

	runs, err := f.readAll(cmd, names)
	if err != nil {
		return err
	}
	across, err := f.readAll(cmd, f.across)
	if err != nil {
		return err
	}

	usual, isOwn := training.ProfileFor(runs[0].Device)
	base, ok := fabric.Lookup(cmp.Or(f.profile, usual))
	if !ok {
		return unknownValue("profile", f.profile, fabric.Names())
	}
	base.NICs = cmp.Or(int(f.nics), base.NICs)
	fit, err := calibrate.New(base, runs)
	if err != nil {
		return err
	}
	if f.profile == "" && !isOwn {
		fit.UnknownDevice = runs[0].Device
	}
	if err := fit.AddAcross(f.level, across); err != nil {
		return err
	}

	if isRegularFile(cmd.OutOrStdout()) { // its comments would go unread
		fmt.Fprintln(cmd.ErrOrStderr(), strings.Join(fit.Notes(), "\n"))
	}
	_, err = io.WriteString(cmd.OutOrStdout(), fit.YAML())
	return err
}

func isRegularFile(w io.Writer) bool {
	file, isFile := w.(*os.File)
	if !isFile {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode().IsRegular()
}

func (f *calibrateFlags) readAll(cmd *cobra.Command, names []string) (runs []calibrate.Run, err error) {
	for _, name := range names {
		in, err := openInput(cmd, name)
		if err != nil {
			return nil, err
		}
		defer in.Close()
		if name == "-" {
			name = "standard input"
		}
		more, err := calibrate.Read(name, in, f.shape)
		if err != nil {
			return nil, err
		}
		runs = append(runs, more...)
	}
	return runs, nil
}
