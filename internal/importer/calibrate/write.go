package calibrate

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology/fabric"
)

func fourDigits(x float64) float64 {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', 4, 64), 64)
	return x
}

func number(x float64) string { return strconv.FormatFloat(fourDigits(x), 'f', -1, 64) }

func latency(l fabric.Latency) string {
	return fmt.Sprintf("{a0: %.1fus, b0: %s, a1: %.1fus}", l.A0, number(l.B0), l.A1)
}

// YAML returns the fabric of a scenario, followed by comments with the error at each size.
func (f *Fit) YAML() string {
	var b strings.Builder
	fmt.Fprintf(&b, "fabric:\n  profile: %s\n  domainBusGBps: %s\n", f.Name, number(f.DomainBusBW))
	if f.within != nil {
		fmt.Fprintf(&b, "  intra: %s\n", latency(f.Intra))
	}
	if f.between != nil {
		fmt.Fprintf(&b, "  nics: %d\n  nicGBps: %s\n  netEfficiency: 1\n  inter: %s\n",
			f.NICs, number(f.NICGBps), latency(f.Inter))
	}
	if f.HopMicros > 0 {
		fmt.Fprintf(&b, "  hop: %.3fus\n", f.HopMicros)
	}
	if f.hostGBps > 0 {
		fmt.Fprintf(&b, "  levels:\n    %s:\n      hostGBps: %s\n", file.Inline(f.level), number(f.hostGBps))
	}

	fmt.Fprintf(&b, "# for hosts of %s\n", text.Count(f.HostGPUs(), "GPU"))
	for _, note := range f.Notes() {
		fmt.Fprintf(&b, "# %s\n", note)
	}

	for _, r := range slices.Concat(f.within, f.between) {
		writeErrors(&b, &r, f.model(&r), "on the points that were fitted")
	}
	for _, c := range f.across {
		writeErrors(&b, &c.Run, f.modelAcross(&c.Run, f.hostGBps), "on a run of --across, whose largest sizes were fitted")
	}
	return b.String()
}

// writeErrors sets a run against the model's ns. basis says which of its points were fitted.
func writeErrors(b *strings.Builder, r *Run, model []float64, basis string) {
	fmt.Fprintf(b, "#\n# %q: %s on %s of %s\n# %14s %14s %14s %8s\n", r.Name, fabric.Collectives[r.Op],
		text.Count(r.Nodes, "node"), text.Count(r.GPUs, "GPU"), "size (B)", "measured (us)", "model (us)", "error")
	for i, t := range model {
		e := 100 * (t/r.Nanos[i] - 1)
		fmt.Fprintf(b, "# %14d %14.1f %14.1f %+7.1f%%\n", r.Sizes[i], r.Nanos[i]/1000, t/1000, e)
	}
	fmt.Fprintf(b, "# mean absolute error %.1f%%, %s\n", 100*meanError(r, model), basis)
}

// meanError returns the share by which the model's ns miss those of a run.
func meanError(r *Run, model []float64) (mean float64) {
	for i, t := range model {
		mean += math.Abs(t/r.Nanos[i]-1) / float64(len(model))
	}
	return mean
}
