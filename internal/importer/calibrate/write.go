package calibrate

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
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
	fmt.Fprintf(&b, "# for hosts of %s\n", text.Count(f.HostGPUs(), "GPU"))
	if f.onlyTwoDomains() {
		b.WriteString("# warning: two hosts leave nicGBps undetermined. It is fitted for a tree, and is nearly twice\n" +
			"# as high if NCCL used a ring. Add a run on four hosts or more.\n")
	}
	if f.mixed != "" {
		fmt.Fprintf(&b, "# warning: the runs mix %s; calibrate each system apart\n", f.mixed)
	}
	for _, gap := range f.gaps() {
		fmt.Fprintf(&b, "# not fitted: %s\n", gap)
	}
	for _, r := range slices.Concat(f.within, f.between) {
		fmt.Fprintf(&b, "#\n# %q: %s on %s of %s\n# %14s %14s %14s %8s\n", r.Name, fabric.Collectives[r.Op],
			text.Count(r.Nodes, "node"), text.Count(r.GPUs, "GPU"), "size (B)", "measured (us)", "model (us)", "error")
		mean := 0.0
		for i, t := range f.model(&r) {
			e := 100 * (t/r.Nanos[i] - 1)
			mean += math.Abs(e) / float64(len(r.Sizes))
			fmt.Fprintf(&b, "# %14d %14.1f %14.1f %+7.1f%%\n", r.Sizes[i], r.Nanos[i]/1000, t/1000, e)
		}
		fmt.Fprintf(&b, "# mean absolute error %.1f%%, on the points that were fitted\n", mean)
	}
	return b.String()
}

// gaps lists what the runs do not determine, each with its remedy.
func (f *Fit) gaps() (list []string) {
	const largeMessage = 256 << 20
	for i, runs := range [][]Run{f.within, f.between} {
		where := []string{"within an NVLink domain", "between NVLink domains"}[i]
		var sizes []int64
		for _, r := range runs {
			sizes = append(sizes, r.Sizes...)
		}
		switch {
		case sizes == nil:
			list = append(list, "the links "+where+"; add such a run")
		case slices.Max(sizes) < largeMessage:
			list = append(list, "large messages "+where+"; run with -e 8G")
		case slices.Min(sizes) > smallMessage:
			list = append(list, "small messages "+where+"; run with -b 8")
		}
	}
	if f.between != nil && !f.limitedByNetwork() {
		list = append(list, "nicGBps, because the NICs limit none of these runs")
	}
	return append(list, "oversubscription; set it under levels")
}

// onlyTwoDomains reports whether no run spans more than two NVLink domains. Between two, a tree sends
// half as much over the network as a ring does, and a log does not say which NCCL chose.
func (f *Fit) onlyTwoDomains() bool {
	determines := func(r Run) bool { return r.Nodes > 2*max(1, f.DomainHosts) || r.Op != fabric.AllReduce }
	return f.between != nil && !slices.ContainsFunc(f.between, determines)
}
