package plugins

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/devices"
)

// NodeInfo describes a node to a DeviceScorer.
type NodeInfo struct {
	CPU     int64  // free milli-cores
	Model   int32  // of its GPUs, as a bit number
	Classes uint32 // union of PodInfo.Class over its pods
	GPUs    devices.Set
}

// PodInfo describes a pod to a DeviceScorer. Models is a bit set of GPU models; 0 accepts all.
type PodInfo struct {
	CPU    int64
	Ask    devices.Ask
	Models uint64
}

// Class returns the pod's GpuClustering bit: bit 0 for a shared GPU, n for n GPUs, none for none.
func (g *PodInfo) Class() uint32 {
	switch {
	case g.Ask.Count == 0:
		return 0
	case g.Ask.Milli < devices.Whole:
		return 1
	}
	return 1 << g.Ask.Count
}

// Accepts reports whether the pod accepts the node's GPU model.
func (g *PodInfo) Accepts(s *NodeInfo) bool { return g.Models == 0 || g.Models>>s.Model&1 == 1 }

// Fits reports whether the node has enough CPU and GPUs. The caller checks memory and pod slots.
func (g *PodInfo) Fits(s *NodeInfo) bool {
	return g.CPU <= s.CPU && (g.Ask.Count == 0 || g.Accepts(s) && s.GPUs.Fits(g.Ask))
}

// Guest names the PodInfo that Typical embeds.
type Guest = PodInfo

// Typical is a kind of pod and its count in the workload.
type Typical struct {
	Guest
	Spec  string // GPU models as the trace spells them; part of the kind
	Count int64
}

// TypicalOf returns the most frequent kinds that cover 95% of the pods. Their order (descending
// count, CPU, milli-GPU, GPUs, spec) breaks ties and fixes the order of floating-point sums.
func TypicalOf(kinds []Typical) []Typical {
	kinds = slices.Clone(kinds)
	slices.SortStableFunc(kinds, func(a, b Typical) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(b.CPU, a.CPU),
			cmp.Compare(b.Ask.Milli, a.Ask.Milli), cmp.Compare(b.Ask.Count, a.Ask.Count),
			cmp.Compare(b.Spec, a.Spec))
	})
	var total, covered int64
	for i := range kinds {
		total += kinds[i].Count
	}
	for i := range kinds {
		covered += kinds[i].Count
		if 100*covered >= 95*total {
			return kinds[:i+1]
		}
	}
	return kinds
}

// Fragments measures how much of a node's free GPUs a typical pod could not use (Weng et
// al., Beware of Fragmentation, USENIX ATC 2023).
type Fragments struct {
	kinds  []kind
	widths []int32 // distinct milli the kinds ask of a GPU
}

type kind struct {
	PodInfo
	width int32   // index into widths
	share float64 // of the workload's pods
}

// NewFragments returns the measure for a workload, given all of its kinds.
func NewFragments(kinds []Typical) *Fragments {
	typical := TypicalOf(kinds)
	var total, covered int64
	for i := range kinds {
		total += kinds[i].Count
	}
	for i := range typical {
		covered += typical[i].Count
	}
	f := &Fragments{}
	for i := range typical {
		t := &typical[i]
		// A share of all, then of the covered ones: two roundings, as published.
		share := float64(t.Count) / float64(total)
		share /= float64(covered) / float64(total)
		f.kinds = append(f.kinds, kind{t.Guest, f.width(t.Ask.Milli), share})
	}
	return f
}

func (f *Fragments) width(milli int32) int32 {
	at := slices.Index(f.widths, milli)
	if at < 0 {
		at = len(f.widths)
		f.widths = append(f.widths, milli)
	}
	return int32(at)
}

// Fragment classes are summed separately, in the order of kinds, to match the published digits.
const (
	lacksBoth = iota
	lacksGPU  // and the parts of GPUs too small for a pod that fits
	lacksCPU
	noGPUWithCPU
	noGPUWithoutCPU
	noAccess
	fragmentClasses
)

// Amount returns the expected milli-GPU of a node that a typical pod cannot use.
func (f *Fragments) Amount(s *NodeInfo) float64 {
	var avail [64]gpuCapacity
	widths := f.widths
	if len(widths) > len(avail) {
		widths = widths[:len(avail)] // the rest is measured pod by pod
	}
	for i, w := range widths {
		avail[i] = capacityFor(s, w)
	}
	total := s.GPUs.Total()
	var sums [fragmentClasses]float64
	for i := range f.kinds {
		k := &f.kinds[i]
		var r gpuCapacity
		if int(k.width) < len(widths) {
			r = avail[k.width]
		} else {
			r = capacityFor(s, f.widths[k.width])
		}
		class, amount := k.fragment(s, total, r)
		sums[class] += float64(k.share * float64(amount))
	}
	amount := 0.0
	for _, sum := range sums {
		amount += sum
	}
	return amount
}

// gpuCapacity counts the GPUs that fit a request and sums the free milli-GPU of the others.
type gpuCapacity struct {
	enough int32
	less   int64
}

func capacityFor(s *NodeInfo, milli int32) gpuCapacity {
	var r gpuCapacity
	for i := range s.GPUs.Len() {
		if f := s.GPUs.Free(i); f >= int64(milli) {
			r.enough++
		} else {
			r.less += f
		}
	}
	return r
}

// fragment returns the class and amount of free milli-GPU that a kind of pod cannot use.
func (k *kind) fragment(s *NodeInfo, total int64, r gpuCapacity) (class int, amount int64) {
	cpu := s.CPU >= k.CPU
	if k.Ask.Count == 0 {
		if cpu {
			return noGPUWithCPU, total
		}
		return noGPUWithoutCPU, total
	}
	if !k.Accepts(s) {
		return noAccess, total
	}
	gpu := r.enough >= k.Ask.Count
	switch {
	case gpu && cpu:
		return lacksGPU, r.less
	case gpu:
		return lacksCPU, total
	case cpu:
		return lacksGPU, total
	}
	return lacksBoth, total
}
