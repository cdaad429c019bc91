package tas

import (
	"errors"
	"fmt"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Algorithm is the order in which the topology search takes domains.
type Algorithm uint8

// BestFit takes the largest domains first and ends with the smallest that holds the rest.
// LeastFreeCapacity takes the smallest first, which preserves large free domains.
const (
	BestFit Algorithm = iota
	LeastFreeCapacity
)

// Preset holds the placement behaviour of a Kueue version.
type Preset struct {
	Name       string
	Mixed      bool // unconstrained requests use LeastFreeCapacity (gate TASProfileMixed)
	MultiLayer bool // more than one layer of slices (gate TASMultiLayerTopology)
	Balanced   bool // preferred requests are spread evenly (gate TASBalancedPlacement)
	// LeaderHosts computes a leader's cost over the children that can host it. Older versions use
	// all children, so a child that cannot host the leader makes the cost appear to be zero.
	LeaderHosts bool
	// SetsTakePods counts a PodSet's pod slots against the later PodSets of its Workload.
	SetsTakePods bool
	// TakesPerResource reserves an entry's domains once per covered resource, within a cycle.
	TakesPerResource bool
	// Affinity honours required node affinity, in addition to selectors and taints.
	Affinity bool
	// StopsAtFull makes LeastFreeCapacity over several domains fail while any domain is full.
	StopsAtFull bool
	// PartialSlices allows a shorter last slice in a request with one layer (gate TASPartialSlices).
	PartialSlices bool
	// AncestorTie prefers, among domains with equal room, the one whose ancestors have less room (gate TASAncestorCapacityTieBreak).
	AncestorTie bool
	// RecheckCountsAll counts pod slots and earlier PodSets when a cycle checks that an assignment still fits.
	RecheckCountsAll bool
}

// Version returns the default preset of a Kueue version, such as 0.19, and whether it is known.
func Version(name string) (Preset, bool) {
	v, ok := kueueversion.Lookup(name)
	return Preset{
		Name:             v.Name,
		Mixed:            v.Has(kueueversion.ProfileMixed),
		MultiLayer:       v.Has(kueueversion.MultiLayer),
		LeaderHosts:      v.Has(kueueversion.LeaderHosts),
		SetsTakePods:     v.Has(kueueversion.SetsTakePods),
		TakesPerResource: v.Has(kueueversion.UsagePerResource),
		Affinity:         v.Has(kueueversion.NodeAffinity),
		StopsAtFull:      v.Has(kueueversion.StopsAtFull),
		PartialSlices:    v.Has(kueueversion.PartialSlices),
		AncestorTie:      v.Has(kueueversion.AncestorTie),
		RecheckCountsAll: v.Has(kueueversion.RecheckCountsAll),
	}, ok
}

// Algorithm returns the algorithm for a request mode.
func (p *Preset) Algorithm(m workloads.TopologyMode) Algorithm {
	if p.Mixed && (m == workloads.TopologyUnconstrained || m == workloads.TopologySliceOnly) {
		return LeastFreeCapacity
	}
	return BestFit
}

// MaxLayers is how many layers of slices a request may have.
const MaxLayers = workloads.MaxSliceLayers

// Layer says that Size consecutive pods must be in one domain of a level.
type Layer struct{ Level, Size int32 }

// Request is a PodSet's resolved topology request. Without layers, each pod is a slice.
type Request struct {
	Count    int32 // pods to place, without the leader
	Leader   bool  // a leader pod goes to one of the pods' domains
	Mode     workloads.TopologyMode
	Level    int32 // level the pods are to share
	Layers   [MaxLayers]Layer
	NLayers  int32
	Algo     Algorithm
	Balanced bool
	Hosts    bool  // Preset.LeaderHosts
	Stops    bool  // Preset.StopsAtFull
	Partial  bool  // Preset.PartialSlices
	Packs    bool  // Preset.AncestorTie
	Within   int32 // 1 + the only domain whose leaves may be used; 0 means all
}

// sliceSize returns the size of the outermost slices.
func (r *Request) sliceSize() int32 {
	if r.NLayers == 0 {
		return 1
	}
	return r.Layers[0].Size
}

// tail returns the pods of a partial slice, or 0.
func (r *Request) tail() int32 {
	if !r.Partial || r.NLayers != 1 {
		return 0
	}
	return r.Count % r.sliceSize()
}

// FillsSlices reports whether each pod belongs to a slice. Otherwise the request cannot be placed.
func (r *Request) FillsSlices() bool { return r.Count%r.sliceSize() == r.tail() }

// sliceLevel returns the level of the outermost slices.
func (r *Request) sliceLevel(leaf int32) int32 {
	if r.NLayers == 0 {
		return leaf
	}
	return r.Layers[0].Level
}

// plain reports whether the capacity index alone can answer the request.
func (r *Request) plain(leaf int32) bool {
	return !r.Leader && r.Within == 0 && r.NLayers == 0 && (!r.Balanced || r.Mode != workloads.TopologyPreferred) && leaf >= r.Level &&
		(!r.Stops || r.Algo == BestFit)
}

// Resolve turns level names into indexes; leaf is the lowest level. A request without a mode is
// unconstrained, as in a queue with only TAS flavors. Errors use Kueue's messages.
func Resolve(t *workloads.TopologyRequest, count int32, c *topology.Cluster, leaf int32, p *Preset) (Request, error) {
	r := Request{Count: count, Mode: t.Mode, Level: leaf, Algo: p.Algorithm(t.Mode), Balanced: p.Balanced, Hosts: p.LeaderHosts, Stops: p.StopsAtFull}
	r.Partial, r.Packs = p.PartialSlices, p.AncestorTie
	switch t.Mode {
	case workloads.TopologyNone:
		r.Mode = workloads.TopologyUnconstrained
		r.Algo = p.Algorithm(r.Mode)
	case workloads.TopologySliceOnly:
		r.Level = 0
	case workloads.TopologyUnconstrained:
		if t.Slices[0].Size > 0 {
			r.Level = 0 // only slices are requested
		}
	case workloads.TopologyPreferred, workloads.TopologyRequired:
		if r.Level = levelOf(c, leaf, t.Level); r.Level < 0 {
			return r, fmt.Errorf("no requested topology level: %s", t.Level)
		}
	}
	if err := r.resolveLayers(t, c, leaf, p); err != nil {
		return r, err
	}
	if s := r.sliceLevel(leaf); r.Level > s {
		return r, fmt.Errorf("podset slice topology %s is above the podset topology %s", c.Levels[s], c.Levels[r.Level])
	}
	return r, nil
}

// levelOf returns the index of a named level of the topology, or -1.
func levelOf(c *topology.Cluster, leaf int32, name string) int32 {
	if l := c.Level(name); l <= leaf {
		return l
	}
	return -1
}

// resolveLayers reads the slice layers. Each must be below the previous one and divide its size.
func (r *Request) resolveLayers(t *workloads.TopologyRequest, c *topology.Cluster, leaf int32, p *Preset) error {
	for i := range t.Slices {
		s := &t.Slices[i]
		if s.Size == 0 {
			break
		}
		if i > 0 && !p.MultiLayer {
			break
		}
		level := levelOf(c, leaf, s.Level)
		if err := r.checkLayer(s, level, i, c); err != nil {
			return err
		}
		r.Layers[i] = Layer{level, s.Size}
		r.NLayers++
	}
	if t.Mode == workloads.TopologySliceOnly && r.NLayers == 0 {
		return errors.New("slice topology requested, but slice size not provided")
	}
	return nil
}

func (r *Request) checkLayer(s *workloads.Slice, level int32, i int, c *topology.Cluster) error {
	switch {
	case level < 0 && i == 0:
		return fmt.Errorf("no requested topology level for slices: %s", s.Level)
	case level < 0:
		return fmt.Errorf("no requested topology level for additional slice layer: %s", s.Level)
	case i > 0 && level <= r.Layers[i-1].Level:
		return fmt.Errorf("additional slice layer topology %s must be at a lower level than %s", s.Level, c.Levels[r.Layers[i-1].Level])
	case i > 0 && r.Layers[i-1].Size%s.Size != 0:
		return fmt.Errorf("additional slice layer size %d must evenly divide parent layer size %d", s.Size, r.Layers[i-1].Size)
	}
	return nil
}
