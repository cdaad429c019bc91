package calibrate

import (
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

const (
	// largeMessage is the size in bytes from which a longer time shows a lower bandwidth, and not a longer path.
	largeMessage = 256 << 20
	// tolerance is the ratio of two times up to which one bandwidth describes both: a fit aims at 5 %.
	tolerance = 1.05
)

// crossing is a run over several racks, set against the like runs within one.
type crossing struct {
	Run
	slowdown   float64 // of its largest messages
	hostGBps   float64 // the cap with which the model has that slowdown
	otherHosts bool    // no run within a rack has as many hosts
}

// AddAcross fits hostGBps of a level, such as rack, to runs that cross its domains. It leaves out a run that those
// within a rack cannot be compared with, and fails if that leaves none.
func (f *Fit) AddAcross(level string, runs []Run) error {
	f.level = level

	// 1. Find the slowdown of each run. The NICs and latencies stay those of the runs within a rack.
	for _, r := range runs {
		c, err := f.crossingOf(r)
		if err != nil {
			f.leftOut = append(f.leftOut, fmt.Errorf("%s: %w", r.Name, err))
			continue
		}
		f.across = append(f.across, c)
	}
	if f.across == nil && f.leftOut != nil {
		return f.leftOut[0]
	}

	// 2. Runs that are no slower show only that any cap is above their speed, and so set none.
	if f.across == nil || f.slowdownAcross() <= tolerance {
		return nil
	}

	// 3. Hashed routes differ from run to run, so the cap is that of the mean run, and not of the worst.
	f.hostGBps = fourDigits(geometricMean(lists.Map(f.across, func(c crossing) float64 { return c.hostGBps })))
	return nil
}

func (f *Fit) slowdownAcross() float64 {
	return geometricMean(lists.Map(f.across, func(c crossing) float64 { return c.slowdown }))
}

// crossingOf returns an error with the run to make if r says nothing of the uplinks.
func (f *Fit) crossingOf(r Run) (crossing, error) {
	like := lists.Filter(f.between, func(other Run) bool { return f.areComparable(&r, &other) })
	switch {
	case r.Nodes == 1:
		return crossing{}, fmt.Errorf("a run on one host crosses no %s: give it without --across", f.level)
	case f.between == nil && f.DomainHosts > 1:
		return crossing{}, fmt.Errorf("no run without --across leaves an NVLink domain of %d hosts, so the NICs are unknown: "+
			"give a run on several whole domains without --across", f.DomainHosts)
	case r.GPUs < f.HostGPUs(): // its speed would become the cap of a job with all NICs
		return crossing{}, fmt.Errorf("the run uses %d of a host's %d GPUs, and so perhaps not all NICs: repeat it on all GPUs", r.GPUs, f.HostGPUs())
	case r.largest() < largeMessage:
		return crossing{}, fmt.Errorf("messages below %d MiB do not show the bandwidth: repeat the run with -e 8G", largeMessage>>20)
	case like == nil:
		return crossing{}, fmt.Errorf("no run within one %s can be compared with it: add one of %s_perf -b 8 -e 8G -f 2 on %s of %s, without --across",
			f.level, fabric.Collectives[r.Op], text.Count(r.Nodes, "node"), text.Count(r.GPUs, "GPU"))
	}

	same := lists.Filter(like, func(other Run) bool { return other.Nodes == r.Nodes })
	if same != nil {
		like = same
	}
	c := crossing{Run: r, otherHosts: same == nil}
	c.slowdown = geometricMean(lists.Map(like, func(other Run) float64 { return f.slowdown(&r, &other) }))

	compared := min(r.largest(), slices.Max(lists.Map(like, func(other Run) int64 { return other.largest() })))
	c.hostGBps = f.capFor(r.largestUpTo(compared), c.slowdown)
	return c, nil
}

// areComparable reports whether only the network can explain a difference between two runs. NCCL has other algorithms
// for each collective and for two domains, and a log does not say which it chose.
func (f *Fit) areComparable(a, b *Run) bool {
	leaveDomains := min(a.Nodes, b.Nodes) > max(1, f.DomainHosts)
	haveSameTraffic := a.Op == b.Op && a.GPUs == b.GPUs && f.mayBeTreeOfTwo(*a) == f.mayBeTreeOfTwo(*b)
	return leaveDomains && haveSameTraffic && min(a.largest(), b.largest()) >= largeMessage
}

// slowdown returns how many times longer r takes than other, for the largest messages that both have. The model only
// converts between their sizes and hosts, so its own error does not pass for a loss.
func (f *Fit) slowdown(r, other *Run) float64 {
	size := min(r.largest(), other.largest())
	overModel := func(large *Run) float64 { return geometricMean(large.Nanos) / geometricMean(f.model(large)) }
	return overModel(r.largestUpTo(size)) / overModel(other.largestUpTo(size))
}

// capFor returns the highest cap in GB/s that slows the model of a run by a factor.
func (f *Fit) capFor(r *Run, slowdown float64) float64 {
	if slowdown < 1 { // a faster run offsets a slower one in the mean
		return f.capFor(r, 1) / slowdown
	}

	target := slowdown * geometricMean(f.modelAcross(r, 0))
	low, high := 0.0, float64(f.NICs)*f.NICGBps
	for range 30 {
		middle := (low + high) / 2
		if geometricMean(f.modelAcross(r, middle)) > target {
			low = middle
		} else {
			high = middle
		}
	}
	return high
}

// modelAcross is model for a run over two racks with a cap, which is 0 for none.
func (f *Fit) modelAcross(r *Run, hostGBps float64) []float64 {
	racks, pods, err := f.twoRacks(r.Shape, hostGBps)
	if err != nil {
		return slices.Repeat([]float64{math.Inf(1)}, len(r.Sizes))
	}

	scratch := fabric.NewScratch(racks)
	return lists.Map(r.Sizes, func(size int64) float64 {
		return float64(racks.Collect(scratch, pods, fabric.Traffic{Collective: r.Op, Bytes: size}).Nanos)
	})
}

// twoRacks puts the first NVLink domain of a run into a rack of its own. At 1:1, every other split takes the same time.
func (f *Fit) twoRacks(s Shape, hostGBps float64) (*fabric.Fabric, []fabric.Pod, error) {
	nodes, pods := make([]topology.Node, s.Nodes), make([]fabric.Pod, s.Nodes)
	for i := range nodes {
		domain := i / max(1, f.DomainHosts)
		nodes[i] = topology.Node{
			Name:        fmt.Sprintf("host-%06d", i),
			Path:        []string{fmt.Sprint("rack-", min(domain, 1))},
			Labels:      map[string]string{topology.NVLinkDomainLabel: fmt.Sprint("nvlink-", domain)},
			Allocatable: topology.DefaultAllocatable(int64(s.GPUs)),
		}
		pods[i] = fabric.Pod{Node: int32(i), GPUs: int32(s.GPUs) * topology.Milli}
	}
	cluster, err := topology.Build([]string{"rack", "host"}, nodes)
	if err != nil {
		return nil, nil, err
	}

	uplinks := fabric.Level{Oversubscription: 1, Efficiency: 1, HostGBps: hostGBps}
	racks, err := fabric.New(f.Profile, cluster, map[string]fabric.Level{"rack": uplinks})
	return racks, pods, err
}

func (r *Run) largest() int64 { return slices.Max(r.Sizes) }

// largestUpTo returns the rows from half of a size up to that size. A run that lacks the size takes its next larger one.
func (r *Run) largestUpTo(size int64) *Run {
	top := slices.Min(lists.Filter(r.Sizes, func(s int64) bool { return s >= size }))
	large := &Run{Shape: r.Shape, Op: r.Op}
	for i, s := range r.Sizes {
		if top/2 <= s && s <= top {
			large.Sizes = append(large.Sizes, s)
			large.Nanos = append(large.Nanos, r.Nanos[i])
		}
	}
	return large
}

// repeats reports whether two runs are copies of one measurement.
func (r *Run) repeats(other Run) bool {
	return r.Shape == other.Shape && r.Op == other.Op && slices.Equal(r.Sizes, other.Sizes) && slices.Equal(r.Nanos, other.Nanos)
}

func geometricMean(values []float64) float64 {
	return math.Exp(lists.Sum(lists.Map(values, math.Log)) / float64(len(values)))
}
