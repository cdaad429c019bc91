package plugins

import (
	"encoding/binary"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Fleet filters and scores a cluster's nodes by equivalence class, and caches the scores per pod
// shape. A decision costs one step per feasible class and allocates nothing. Nominated nodes are scored
// individually, because their free capacity depends on the pod's priority.
type Fleet struct {
	profile *Profile
	devices DeviceScorer // instead of the profile, if not nil

	// Promised sums the nominations that count against the current pod. Preemption needs it.
	Promised func(node int32) topology.Resources
	// FreeExtended, if set, returns a node's free extended resources less those nominations.
	FreeExtended func(node int32) topology.Vector

	extended *extendedFilter

	groups      *Groups[NodeState]
	kinds       []nodeKind
	kindOf      []int32
	versions    []uint32 // by node: the View.FilterVersion of its kind
	preferences []NodePreferences
	view        sim.View
	rawScores   [][]preferenceScore // per kind and NodePreferences
	plain       []bool              // per NodePreferences: all nodes score the same
	nominated   []int32
	states      []NodeState // parallel to nominated
	nominatedAt []int32     // node -> index in nominated or -1
	seen        int         // position in the plane's change log

	rows  []shapeRow
	rowOf []int32 // shape -> row or -1
	owner []int32 // row -> shape
	next  int     // next row to evict

	sampler      sampler
	feasible     []feasibleClass
	log          liveLog
	nominatedLog liveLog // a nominated node is a class of its own until it changes
	filtered     int     // classes and sampled nodes that were filtered, for tests of growth
}

// NodeState is the key of a node's equivalence class.
type NodeState struct {
	kind            int32
	extended        int32 // number of its free extended resources
	real            topology.Resources
	noCPU, noMemory int32 // pods without that request
	gpuPods         uint32
	gpus            devices.Set
}

// nodeKind holds the properties of a node that its pods do not change.
type nodeKind struct {
	offers    topology.Resources
	model     int32
	excluded  string // bit set of the filters that exclude the node
	rawScores string // raw preference scores, encoded
}

// NodePreferences holds a pod's tolerations of PreferNoSchedule and its preferred node affinity.
type NodePreferences struct {
	Tolerations []topology.Toleration
	Affinity    topology.NodeAffinity
}

// preferenceScore holds a node's raw TaintToleration and NodeAffinity scores.
type preferenceScore struct{ taints, preference int64 }

func (l *NodePreferences) of(n *topology.Node) preferenceScore {
	return preferenceScore{SoftTaints(n.Taints, l.Tolerations), l.Affinity.Score(n.Labels)}
}

// cachedScore is valid while age equals the age of its class.
type cachedScore struct {
	age   uint32
	value int32 // NotFeasible, or the part of the score that no other node influences
}

// NotFeasible is the score of a node that fails the filters.
const NotFeasible = -1

// PodRequest describes the pod to schedule. Liking indexes the preferences given to NewFleet.
type PodRequest struct {
	Shape  capacity.Shape
	Filter int32 // index of the shape's label and taint filter
	Liking int32
	Demand Demand
	Guest  PodInfo // for device scorers
}

// NewFleet returns a Fleet that scores with d, or with p if d is nil.
func NewFleet(v sim.View, p *Profile, d DeviceScorer, preferences []NodePreferences) *Fleet {
	n := len(v.Cluster().Nodes)
	f := &Fleet{profile: p, devices: d, groups: NewGroups[NodeState](n), kindOf: make([]int32, n), seen: -1,
		rowOf: slices.Repeat([]int32{-1}, int(v.Shapes())), plain: make([]bool, len(preferences)), extended: newExtendedFilter(v)}
	f.versions, f.preferences, f.view = make([]uint32, n), preferences, v
	order := make([]int32, n)
	for i := range n {
		order[i], f.kindOf[i] = int32(i), f.addKind(v, int32(i), preferences)
	}
	f.SetOrder(order)
	f.nominatedAt, f.nominatedLog.serialOf = slices.Repeat([]int32{-1}, n), make([]int64, n)
	f.log.serialOf = make([]int64, f.groups.Most())
	for l := range preferences {
		f.plain[l] = !slices.ContainsFunc(f.rawScores, func(k []preferenceScore) bool { return k[l] != f.rawScores[0][l] })
	}
	return f
}

func (f *Fleet) addKind(v sim.View, node int32, preferences []NodePreferences) int32 {
	n := &v.Cluster().Nodes[node]
	excluded := make([]byte, (v.Filters()+7)/8)
	for filter := range v.Filters() {
		if v.Excludes(filter, node) {
			excluded[filter/8] |= 1 << (filter % 8)
		}
	}
	rawScores := make([]preferenceScore, len(preferences))
	var encoded []byte
	for l := range preferences {
		rawScores[l] = preferences[l].of(n)
		encoded = binary.AppendVarint(binary.AppendVarint(encoded, rawScores[l].taints), rawScores[l].preference)
	}
	k := nodeKind{offers: n.Allocatable, model: n.Model, excluded: string(excluded), rawScores: string(encoded)}
	if i := slices.Index(f.kinds, k); i >= 0 {
		return int32(i)
	}
	f.kinds, f.rawScores = append(f.kinds, k), append(f.rawScores, rawScores)
	return int32(len(f.kinds) - 1)
}

// kind returns the kind of a node, which changes with its reservations.
func (f *Fleet) kind(node int32) int32 {
	if version := f.view.FilterVersion(node); version != 0 && version != f.versions[node] {
		f.versions[node], f.kindOf[node] = version, f.addKind(f.view, node, f.preferences)
	}
	return f.kindOf[node]
}

func (f *Fleet) kindAt(node int32) *nodeKind {
	kind := f.kind(node) // it may append to f.kinds
	return &f.kinds[kind]
}

// Sync applies the node changes since the last call.
func (f *Fleet) Sync(v sim.View) {
	nodes, now, ok := v.Changes(sim.Physical, f.seen)
	if !ok {
		for n := range f.kindOf {
			f.classify(v, int32(n))
		}
	}
	for i, n := range nodes {
		if i == 0 || n != nodes[i-1] {
			f.classify(v, n)
		}
	}
	f.seen = now
}

// file moves a node to the class of a state, or to none if s is nil.
func (f *Fleet) file(n int32, s *NodeState) {
	before := f.groups.Of(n)
	age := f.groups.Age(max(0, before)) // its number may go to the node's next class
	if s == nil {
		f.groups.Drop(n)
	} else {
		f.groups.File(n, *s)
	}
	class := f.groups.Of(n)
	if class == before && f.groups.Age(max(0, class)) == age {
		return
	}
	f.sampler.toggle(before, n)
	f.sampler.toggle(class, n)
	if before >= 0 && f.groups.Size(before) == 0 {
		f.log.serialOf[before] = 0
	}
	if class >= 0 && f.groups.Size(class) == 1 {
		f.log.add(class, len(f.groups.Live()))
	}
}

// classify updates a node's class. Unschedulable and nominated nodes have none.
func (f *Fleet) classify(v sim.View, n int32) {
	if i := f.nominatedAt[n]; i >= 0 {
		last := len(f.nominated) - 1
		f.nominated[i], f.states[i], f.nominatedAt[f.nominated[last]] = f.nominated[last], f.states[last], i
		f.nominated, f.states, f.nominatedAt[n] = f.nominated[:last], f.states[:last], -1
		f.nominatedLog.serialOf[n] = 0
	}
	if v.Unschedulable(n) {
		f.file(n, nil)
		return
	}
	var s NodeState
	f.readFiltered(v, n, &s)
	noCPU, noMemory := v.PodsWithoutRequests(n)
	s.noCPU, s.noMemory = int32(noCPU), int32(noMemory)
	if v.Nominated(n) != (topology.Resources{}) {
		f.file(n, nil)
		f.nominatedAt[n] = int32(len(f.nominated))
		f.nominated, f.states = append(f.nominated, n), append(f.states, s)
		f.nominatedLog.add(n, len(f.nominated))
		return
	}
	f.file(n, &s)
}

// readFiltered sets the part of a node's state that the filters read.
func (f *Fleet) readFiltered(v sim.View, n int32, s *NodeState) {
	s.kind, s.real = f.kind(n), v.Used(sim.Physical)[n]
	if gpus := v.GPUs(); gpus != nil {
		s.gpus, s.gpuPods = gpus[n], v.GPUPods(n)
	}
	if f.extended != nil {
		s.extended = f.extended.number(v.FreeExtended(sim.Physical, v.Cluster().HostDomain(n)))
	}
}

// Fits reports whether a node passes the filters, nominations aside. It needs no Sync.
func (f *Fleet) Fits(v sim.View, w *PodRequest, node int32) bool {
	var s NodeState
	f.readFiltered(v, node, &s)
	return !v.Unschedulable(node) && f.passes(w, &s)
}

func (f *Fleet) passes(w *PodRequest, s *NodeState) bool {
	k := &f.kinds[s.kind]
	return !k.refuses(w) && filterResources(&w.Demand.Real, &k.offers, &s.real) == 0 &&
		(s.gpus.Len() == 0 || s.gpus.Fits(w.Guest.Ask)) && f.extended.fits(w, s.extended)
}

// Resolvable reports whether a pod would fit on a node if the node were empty.
func (f *Fleet) Resolvable(w *PodRequest, node int32) bool {
	k := f.kindAt(node)
	return !k.refuses(w) && w.Demand.Real.FitsIn(&k.offers) && f.extended.fitsEmpty(w, node)
}

// Refuses reports whether a node's labels, taints or model keep a pod off.
func (f *Fleet) Refuses(w *PodRequest, node int32) bool { return f.kindAt(node).refuses(w) }

// Score returns NotFeasible, or the part of a node's score that needs no normalising.
func (f *Fleet) Score(w *PodRequest, node int32) int32 {
	if class := f.groups.Of(node); class >= 0 {
		return f.scoreClass(f.row(w.Shape), w, class)
	}
	if i := int(f.nominatedAt[node]); i >= 0 {
		return f.scoreNominated(w, i)
	}
	return NotFeasible
}

// scoreNominated scores the i-th nominated node.
func (f *Fleet) scoreNominated(w *PodRequest, i int) int32 {
	s := f.states[i]
	s.real = s.real.Plus(f.Promised(f.nominated[i]))
	if f.extended != nil && f.FreeExtended != nil {
		s.extended = f.extended.number(f.FreeExtended(f.nominated[i]))
	}
	return f.compute(w, &s)
}

// scoreClass returns a class's score, from the cache if possible.
func (f *Fleet) scoreClass(row *shapeRow, w *PodRequest, class int32) int32 {
	if known := row.scores[class]; known.age == f.groups.Age(class) {
		return known.value
	}
	value := f.compute(w, f.groups.Key(class))
	row.scores[class] = cachedScore{f.groups.Age(class), value}
	return value
}

func (f *Fleet) compute(w *PodRequest, s *NodeState) int32 {
	if !f.passes(w, s) {
		return NotFeasible
	}
	k := &f.kinds[s.kind]
	load := Load{Offers: k.offers, Real: s.real, NonZero: s.real}
	load.NonZero[topology.CPU] += int64(s.noCPU) * nonZeroCPU
	load.NonZero[topology.Memory] += int64(s.noMemory) * nonZeroMemory
	if f.devices == nil {
		return int32(f.profile.Resources(&w.Demand, &load))
	}
	nodeInfo := s.nodeInfo(k)
	return int32(f.devices.Score(&w.Guest, &nodeInfo))
}

func (s *NodeState) nodeInfo(k *nodeKind) NodeInfo {
	return NodeInfo{CPU: k.offers[topology.CPU] - s.real[topology.CPU], Model: max(0, k.model), Classes: s.gpuPods, GPUs: s.gpus}
}

// refuses checks labels, taints and the GPU model.
func (k *nodeKind) refuses(w *PodRequest) bool {
	if w.Filter != 0 && k.excluded[w.Filter/8]>>(w.Filter%8)&1 == 1 {
		return true
	}
	return w.Guest.Models != 0 && (k.model < 0 || w.Guest.Models>>k.model&1 == 0)
}

// maxRows limits the score cache to about 64 MiB.
func (f *Fleet) maxRows() int { return max(16, 64<<20/(8*f.groups.Most())) }

// row returns the cached scores of a shape. It evicts another row if the cache is full.
func (f *Fleet) row(s capacity.Shape) *shapeRow {
	if at := f.rowOf[s]; at >= 0 {
		return &f.rows[at]
	}
	if len(f.rows) < f.maxRows() {
		f.rows = append(f.rows, shapeRow{scores: make([]cachedScore, f.groups.Most())})
		f.owner = append(f.owner, int32(s))
		f.rowOf[s] = int32(len(f.rows) - 1)
		return &f.rows[len(f.rows)-1]
	}
	at := f.next
	f.next = (f.next + 1) % len(f.rows)
	f.rowOf[f.owner[at]] = -1
	f.owner[at], f.rowOf[s] = int32(s), int32(at)
	clear(f.rows[at].scores)
	f.rows[at] = shapeRow{scores: f.rows[at].scores, feasible: f.rows[at].feasible[:0]}
	return &f.rows[at]
}

// First returns the first node with the highest Score, or -1 if none is feasible.
func (f *Fleet) First(w *PodRequest) int32 {
	node, _ := bestOf(f.listFeasible(w))
	return node
}

// GPUsFor returns the GPUs of a node that a pod gets; 0 leaves the choice to the engine.
func (f *Fleet) GPUsFor(w *PodRequest, node int32) devices.Mask {
	class := f.groups.Of(node)
	if f.devices == nil || class < 0 {
		return 0
	}
	s := f.groups.Key(class)
	nodeInfo := s.nodeInfo(&f.kinds[s.kind])
	return f.devices.Pick(&w.Guest, &nodeInfo)
}
