package cli

import (
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
	"github.com/spf13/cobra"
)

func newFabricProfiles() *cobra.Command {
	return newFabricList("profiles", "Which networks does gangplan know, and from what source?", fabric.Names(), writeProfile)
}

func newFabricModels() *cobra.Command {
	return newFabricList("models", "Which training models does gangplan know?",
		workloads.ModelNames(), writeModel)
}

// newFabricList returns a command that describes each name with write.
func newFabricList(use, short string, names []string, write func(out *tableprint.Printer, name string)) *cobra.Command {
	return &cobra.Command{
		Use:   use,
		Short: short,
		Args:  noArguments(""),
		RunE: func(cmd *cobra.Command, _ []string) error {
			out := &tableprint.Printer{W: cmd.OutOrStdout()}
			for _, name := range names {
				out.Printf("%s\n", name)
				write(out, name)
			}
			return out.Err
		},
	}
}

func writeProfile(out *tableprint.Printer, name string) {
	p, _ := fabric.Lookup(name)
	out.Printf("  NVLink domain of %s on %s, bus bandwidth %v GB/s; %s of %v GB/s a host, of which %v is reached\n",
		text.Count(int(p.DomainGPUs), "GPU"), text.Count(max(1, int(p.DomainHosts)), "host"), p.DomainBusBW, text.Count(int(p.NICs), "NIC"), p.NICGBps, p.NetEfficiency)
	out.Words("  ", p.Source)
	out.Words("  ", "estimates: "+p.Estimates)
}

func writeModel(out *tableprint.Printer, name string) {
	m, _ := workloads.LookupModel(name)
	if m.Parameters > 0 {
		out.Printf("  %.4g billion parameters, tensor x pipeline %dx%d: %.4g GB per rank; overlap %v\n", float64(m.Parameters)/1e9,
			max(1, m.Tensor), max(1, m.Pipeline), float64(m.GradientBytes)/1e9, float64(m.OverlapMilli)/1000)
	}
	if l := m.Layout; l != nil && l.Layers > 0 {
		out.Printf("  layers %d, hidden %d, tokens %d, microBatches %d, interleave %d, context %d, expert %d\n",
			l.Layers, l.Hidden, l.Tokens, max(1, l.MicroBatches), max(1, l.Interleave), max(1, l.Context), max(1, l.Expert))
	}
	out.Printf("  computes %.4g ms on %s", float64(m.Compute)/1e6, m.GPU)
	for _, o := range m.Others {
		out.Printf(", %.4g ms on %s", float64(o.Compute)/1e6, o.GPU)
	}
	out.Printf("\n")
	out.Words("  ", m.Source)
}
