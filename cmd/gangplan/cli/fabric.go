package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/spf13/cobra"
)

func newFabric() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "fabric",
		Short: "How fast is a network in gangplan's model?",
	}
	cmd.AddCommand(newFabricProfiles(), newFabricModels(), newFabricCalibrate())
	for i, name := range fabric.Collectives {
		cmd.AddCommand(newCollective(fabric.Collective(i), strings.ReplaceAll(name, "_", "")))
	}
	return cmd
}

type collectiveFlags struct {
	profile, size, algorithm, order, output string

	nodes, gpus int
	nvls, sweep bool
}

func newCollective(op fabric.Collective, name string) *cobra.Command {
	var f collectiveFlags
	cmd := &cobra.Command{
		Use:   name + " --profile NAME --nodes N",
		Short: "How long does one " + fabric.Collectives[op] + " take on idle nodes?",
		Long: `Print the time of one ` + fabric.Collectives[op] + `, its algorithm and bus bandwidth as nccl-tests defines them
(algbw = size / time; busbw = algbw x 2(n-1)/n for an all-reduce, half of that for the others), and
the bottleneck: nvlink, nic, or the uplink of a leaf or pod. Nodes are packed into NVLink domains (18
trays of gb200-nvl72 are one) and under the profile's switches.`,
		Example: `  gangplan fabric ` + name + ` --profile h100-ndr --nodes 4 --size 1GiB
  gangplan fabric ` + name + ` --profile b200-400g --nodes 4 --sweep`,
		Args: noArguments(""),
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(op, cmd.OutOrStdout()) },
	}
	cmd.Flags().StringVar(&f.profile, "profile", "h100-ndr", "one of "+strings.Join(fabric.Names(), ", "))
	cmd.Flags().IntVar(&f.nodes, "nodes", 1, "number of hosts; a gb200-nvl72 host is a tray of four GPUs, 18 per rack")
	cmd.Flags().IntVar(&f.gpus, "gpus", 0, "GPUs per host; default all")
	cmd.Flags().StringVar(&f.order, "order", "", "rank order: topology (the default) or random")
	cmd.Flags().StringVar(&f.size, "size", "1GiB", "bytes per rank, such as 4096, 64MiB or 1.5GB")
	cmd.Flags().StringVar(&f.algorithm, "algorithm", "", "one of "+strings.Join(fabric.Algorithms, ", ")+"; default the profile's")
	cmd.Flags().BoolVar(&f.nvls, "nvls", true, "in-network reduction inside the NVLink domain, if supported; --nvls=false turns it off")
	cmd.Flags().BoolVar(&f.sweep, "sweep", false, "print the table over sizes from 8 B to 16 GiB")
	formatVar(cmd, &f.output, "table", "csv", "json")
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("profile", complete(fabric.Names())))
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("order", complete([]string{"topology", "random"})))
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("algorithm", complete(fabric.Algorithms)))
	return cmd
}

func (c *collectiveFlags) run(op fabric.Collective, w io.Writer) error {
	p, err := c.platform()
	if err != nil {
		return err
	}
	if err := limits.Nodes.Check(int64(c.nodes)); err != nil {
		return fmt.Errorf("--nodes %d: %w", c.nodes, err)
	}
	c.gpus = cmp.Or(c.gpus, p.HostGPUs())
	sizes := fabric.SweepSizes()
	if !c.sweep {
		size, err := parseSize(c.size)
		if err != nil {
			return err
		}
		sizes = []int64{size}
	}
	points, err := fabric.Measure(p, op, c.nodes, c.gpus, sizes)
	if err != nil {
		return err
	}
	switch c.output {
	case "table":
		return c.writeTable(w, &p, op, points)
	case "csv":
		return writeCollectiveCSV(w, points)
	}
	return tableprint.WriteJSON(w, points)
}

// writeTable uses the layout of nccl-tests.
func (c *collectiveFlags) writeTable(w io.Writer, p *fabric.Profile, op fabric.Collective, points []fabric.Point) error {
	out := &tableprint.Printer{W: w}
	out.Printf("# %s: %d ranks on %d nodes of %s, %s between nodes\n", fabric.Collectives[op], c.nodes*c.gpus, c.nodes, p.Name, p.Algorithm)
	out.Printf("# estimates, not measured: %s\n", p.Estimates)
	if c.gpus == 1 && c.nodes > max(1, p.DomainHosts) {
		out.Printf("# with one GPU per host, a measured all-reduce took 1.9 times the model's time\n")
	}
	out.Printf("#%12s %14s %10s %10s  %s\n#%12s %14s %10s %10s\n", "size", "time", "algbw", "busbw", "bottleneck", "(B)", "(us)", "(GB/s)", "(GB/s)")
	for _, at := range points {
		if at.Nanos == 0 { // one rank has nothing to send
			out.Printf(" %12d %14.2f %10s %10s  %s\n", at.Bytes, 0.0, "-", "-", at.Level)
			continue
		}
		out.Printf(" %12d %14.2f %10.2f %10.2f  %s\n", at.Bytes, float64(at.Nanos)/1000, at.AlgBW, at.BusBW, at.Level)
	}
	return out.Err
}

func writeCollectiveCSV(w io.Writer, points []fabric.Point) error {
	out := &tableprint.Printer{W: w}
	out.Printf("size_bytes,time_ns,algbw_GBps,busbw_GBps,bottleneck\n")
	for _, at := range points {
		out.Printf("%d,%d,%v,%v,%s\n", at.Bytes, at.Nanos, at.AlgBW, at.BusBW, at.Level)
	}
	return out.Err
}

func (c *collectiveFlags) platform() (fabric.Profile, error) {
	p, ok := fabric.Lookup(c.profile)
	if !ok {
		return p, unknownValue("profile", c.profile, fabric.Names())
	}
	if !c.nvls {
		p = p.WithoutNVLS()
	}
	switch c.order {
	case "", "topology":
	case "random":
		p.Order = fabric.Random
	default:
		return p, unknownValue("order", c.order, []string{"topology", "random"})
	}
	if c.algorithm != "" {
		i := slices.Index(fabric.Algorithms, c.algorithm)
		if i < 0 {
			return p, unknownValue("algorithm", c.algorithm, fabric.Algorithms)
		}
		p.Algorithm = fabric.Algorithm(i)
	}
	return p, nil
}

// sizeUnits lists longer suffixes first, so that "GiB" does not match "B".
var sizeUnits = []struct {
	suffix string
	bytes  float64
}{
	{"KiB", 1 << 10}, {"MiB", 1 << 20}, {"GiB", 1 << 30}, {"TiB", 1 << 40},
	{"KB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"TB", 1e12},
	{"K", 1 << 10}, {"M", 1 << 20}, {"G", 1 << 30}, {"T", 1 << 40}, {"B", 1},
}

// parseSize reads a number of bytes; K, M and G are binary, as in nccl-tests.
func parseSize(text string) (int64, error) {
	number, unit := text, 1.0
	for _, u := range sizeUnits {
		if rest, ok := strings.CutSuffix(text, u.suffix); ok {
			number, unit = rest, u.bytes
			break
		}
	}
	v, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	if err != nil || !(v*unit >= 1) || v*unit > 1<<50 {
		return 0, fmt.Errorf("size %q: expected a number of bytes from 1 to 1 PiB, such as 4096, 64MiB or 1.5GB", text)
	}
	return int64(v * unit), nil
}
