package plugins

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/devices"
)

// DeviceScorer scores feasible nodes with shared GPUs from 0 to 100. Scores round down, so ties are
// common. Pick chooses the pod's GPUs on the selected node.
type DeviceScorer interface {
	Score(g *PodInfo, s *NodeInfo) int64
	Pick(g *PodInfo, s *NodeInfo) devices.Mask
}

// Largest holds the highest milli-CPU and milli-GPU of any node. Scorers normalise by it.
type Largest struct{ CPU, GPU int64 }

// LookupDeviceScorer returns the named scorer, or nil if there is none.
func LookupDeviceScorer(name string, most Largest, f *Fragments) DeviceScorer {
	switch name {
	case "dot-product":
		return DotProduct{most: most}
	case "gpu-clustering":
		return Clustering{most: most}
	case "gpu-packing":
		return Packing{}
	case "best-fit":
		return TightFit{most: most}
	case "fgd":
		return FGD{f}
	}
	return nil
}

// bestDevice picks the GPU with the least sufficient free capacity.
type bestDevice struct{}

func (bestDevice) Pick(g *PodInfo, s *NodeInfo) devices.Mask { return s.GPUs.Best(g.Ask) }

// TightFit, known as best fit, prefers the node with the least left of CPU and GPUs together.
type TightFit struct {
	bestDevice
	most Largest
}

// Score implements DeviceScorer.
func (t TightFit) Score(g *PodInfo, s *NodeInfo) int64 {
	cpu := float64(0.5*float64(s.CPU-g.CPU)) / float64(t.most.CPU)
	gpu := float64(0.5*float64(s.GPUs.Total()-g.Ask.Total())) / float64(t.most.GPU)
	return int64(100 * (1 - (cpu + gpu)))
}

// DotProduct prefers the smallest dot product of free resources and request.
type DotProduct struct {
	bestDevice
	most Largest
}

// Score implements DeviceScorer.
func (d DotProduct) Score(g *PodInfo, s *NodeInfo) int64 {
	mostCPU, mostGPU := float64(d.most.CPU), float64(d.most.GPU)
	cpu := float64(float64(s.CPU) / mostCPU * float64(g.CPU) / mostCPU)
	gpu := float64(float64(s.GPUs.Total()) / mostGPU * float64(g.Ask.Total()) / mostGPU)
	return int64(100 * (1 - (cpu+gpu)/2))
}

// Clustering keeps pods that ask for the same number of GPUs together.
type Clustering struct {
	bestDevice
	most Largest
}

// Score implements DeviceScorer.
func (c Clustering) Score(g *PodInfo, s *NodeInfo) int64 {
	if g.Ask.Count == 0 {
		return 0
	}
	base := 25 * (c.most.GPU - s.GPUs.Total()) / c.most.GPU
	mine := g.Class()
	switch {
	case s.Classes == mine:
		return base + 75
	case s.Classes&mine != 0:
		return base + 50
	case s.Classes == 0:
		return base + 25
	}
	return base
}

// Packing fills used GPUs before free ones, and used nodes before free ones.
type Packing struct{ bestDevice }

// Score implements DeviceScorer.
func (Packing) Score(g *PodInfo, s *NodeInfo) int64 {
	if g.Ask.Count == 0 {
		return 0
	}
	free := int64(s.GPUs.FullyFree())
	if free == int64(s.GPUs.Len()) {
		return max(33-free, free)
	}
	// A pod gets either unused GPUs, or a part of one that is in use.
	left := s.GPUs.Free(s.GPUs.Best(g.Ask).Lowest())
	if left == devices.Whole {
		return max(50-int64(g.Ask.Count), 33)
	}
	percentLeft := left * 100 / devices.Whole
	return max(100-percentLeft/10, 50)
}

// FGD (fragmentation gradient descent) prefers the node and GPU where Fragments grows least.
type FGD struct{ Fragments *Fragments }

// Score implements DeviceScorer.
func (f FGD) Score(g *PodInfo, s *NodeInfo) int64 {
	score, _ := f.best(g, s)
	return score
}

// Pick implements DeviceScorer.
func (f FGD) Pick(g *PodInfo, s *NodeInfo) devices.Mask {
	_, mask := f.best(g, s)
	return mask
}

// best returns the first best GPU for a shared request, or the first free GPUs for a whole one.
func (f FGD) best(g *PodInfo, s *NodeInfo) (score int64, mask devices.Mask) {
	before := f.Fragments.Amount(s)
	if g.Ask.Count == 0 || g.Ask.Milli == devices.Whole {
		mask = s.GPUs.Best(g.Ask)
		return f.after(g, s, mask, before), mask
	}
	score = -1
	var tried [devices.Max]int64 // free milli of the GPUs tried: equal ones score alike
	n := 0
	for left := s.GPUs.With(g.Ask.Milli); left != 0; left &= left - 1 {
		gpu := left & -left
		free := s.GPUs.Free(gpu.Lowest())
		if slices.Contains(tried[:n], free) {
			continue
		}
		tried[n] = free
		n++
		if sc := f.after(g, s, gpu, before); sc > score {
			score, mask = sc, gpu
		}
	}
	return score, mask
}

// after scores the change in fragmentation if the pod gets the given GPUs.
func (f FGD) after(g *PodInfo, s *NodeInfo, gpus devices.Mask, before float64) int64 {
	then := *s
	then.CPU -= g.CPU
	then.GPUs.Take(gpus, g.Ask.Milli)
	return sigmoid100((before - f.Fragments.Amount(&then)) / 1000)
}
