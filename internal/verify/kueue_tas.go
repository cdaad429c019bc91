package verify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var kueueTAS = Suite{
	Name: "kueue-tas",
	Doc:  "topology assignments of Kueue 0.17.0 and 0.21.2: fit or not, the failing PodSet, pods per leaf",
	Run:  recordedSuite(testdata.KueueTAS, (*tasCase).check, testdata.Kueue021TAS),
}

// tasCase is a cluster and one workload. With Assigned, the case replaces the first node of Down.
type tasCase struct {
	tasCluster
	Requests []tasRequest `json:"requests"`
	Assigned []tasDomain  `json:"assigned"`
	Expected tasAnswer    `json:"expected"`
}

// tasCluster is the part of a case that describes the cluster.
type tasCluster struct {
	ID      string    `json:"id"`
	Kueue   string    `json:"kueue"` // the recorded version
	Gates   string    `json:"gates"`
	Levels  []string  `json:"levels"`
	PodsCap int64     `json:"pods_cap"`
	Nodes   []tasNode `json:"nodes"`
	Down    []string  `json:"down"`
}

type tasNode struct {
	Name          string   `json:"name"`
	Path          []string `json:"path"`
	GPU           int64    `json:"gpu"`
	CPU           int64    `json:"cpu"`
	Used          int64    `json:"used"`
	UsedPods      int64    `json:"used_pods"`
	Unschedulable bool     `json:"unschedulable"`

	Labels map[string]string `json:"labels"`
	Taints []topology.Taint  `json:"taints"`
}

// tasRequest is a PodSet. Layers is for tables that have more than one.
type tasRequest struct {
	Name       string     `json:"name"`
	Count      int32      `json:"count"`
	GPU        int64      `json:"gpu"`
	CPU        int64      `json:"cpu"`
	Mode       string     `json:"mode"`
	Level      string     `json:"level"`
	SliceLevel string     `json:"slice_level"`
	SliceSize  int32      `json:"slice_size"`
	Layers     []tasLayer `json:"layers"`
	Group      string     `json:"group"`

	Selector    map[string]string     `json:"selector"`
	Affinity    [][]tasExpression     `json:"affinity"`
	Tolerations []topology.Toleration `json:"tolerations"`
}

type tasExpression struct {
	Key      string   `json:"key"`
	Operator string   `json:"operator"`
	Values   []string `json:"values"`
}

type tasLayer struct {
	Level string `json:"level"`
	Size  int32  `json:"size"`
}

// tasAnswer is a topology assignment or a failure.
type tasAnswer struct {
	Fits    bool        `json:"fits"`
	PodSets []tasPodSet `json:"podsets,omitempty"`
	Fail    string      `json:"fail_podset,omitempty"`
	Reason  string      `json:"reason,omitempty"`
}

type tasPodSet struct {
	Name    string      `json:"name"`
	Levels  []string    `json:"levels"`
	Domains []tasDomain `json:"domains"`
}

type tasDomain struct {
	Values []string `json:"values"`
	Count  int32    `json:"count"`
}

func (c *tasCase) check() (Outcome, error) {
	w, err := newTASWorld(&c.tasCluster)
	if err != nil {
		return Outcome{}, err
	}
	if c.Assigned == nil {
		_, outcome, err := w.checkPlacement(&c.tasCluster, c.Requests, &c.Expected)
		return outcome, err
	}
	got, err := w.replaceNode(c.Requests, c.Assigned, c.Down[0])
	return compareAnswers(c.ID, &c.Expected, got), err
}

// compareAnswers leaves out the message of a failure, since Kueue's wording is no decision.
func compareAnswers(id string, want, got *tasAnswer) Outcome {
	recorded, ours := fieldsOf(want), fieldsOf(got)
	delete(recorded, "reason")
	delete(ours, "reason")
	return compareFields(id, recorded, ours)
}

// checkPlacement compares the search with a recorded answer and, if they agree, the Admitter too.
func (w *tasWorld) checkPlacement(c *tasCluster, requests []tasRequest, want *tasAnswer) (*tasAnswer, Outcome, error) {
	got, err := w.place(requests)
	outcome := compareAnswers(c.ID, want, got)
	if err == nil && outcome.Verdict == Equal {
		outcome, err = w.checkAdmitter(c, requests, want)
	}
	return got, outcome, err
}

// release returns the name of the case's release. The first recordings name none.
func (c *tasCluster) release() string { return cmp.Or(c.Kueue, "v0.17.0") }

// preset returns the preset of a case's release, with the case's gates.
func (c *tasCluster) preset() tas.Preset {
	p, _ := tas.Version(c.release())
	p.MultiLayer = p.MultiLayer || strings.Contains(c.Gates, "TASMultiLayerTopology=true")
	p.Balanced = strings.Contains(c.Gates, "TASBalancedPlacement=true")
	p.Mixed = !strings.Contains(c.Gates, "TASProfileMixed=false")
	return p
}

// hostLabel is the lowest level of topologies that go down to the node.
const hostLabel = "kubernetes.io/hostname"

// tasWorld is the cluster of a case and its free capacity.
type tasWorld struct {
	cluster *topology.Cluster
	leaf    int32
	free    []topology.Resources
	down    []bool
	search  *tas.Search
	preset  tas.Preset
	leaves  tas.Leaves

	checksNodes bool          // a leaf above the host takes only the pods that fit on its single nodes
	onNodes     tas.NodeUsage // of the earlier PodSets
}

func newTASWorld(c *tasCluster) (*tasWorld, error) {
	release, err := recordedRelease(c.release())
	if err != nil {
		return nil, err
	}
	if len(c.Levels) == 0 {
		return nil, fmt.Errorf("expected at least one level")
	}
	levels, hosts := c.Levels, c.Levels[len(c.Levels)-1] == hostLabel
	if !hosts {
		levels = append(slices.Clone(levels), hostLabel)
	}
	var nodes []topology.Node
	for _, n := range c.Nodes {
		if n.Unschedulable {
			continue
		}
		path := n.Path
		if hosts {
			path = path[:len(path)-1]
		}
		nodes = append(nodes, topology.Node{Name: n.Name, Path: path, Labels: n.Labels, Taints: n.Taints,
			Allocatable: topology.Resources{topology.GPU: n.GPU * topology.Milli, topology.CPU: n.CPU * topology.Milli, topology.Pods: c.PodsCap}})
	}
	cluster, err := topology.Build(levels, nodes)
	if err != nil {
		return nil, err
	}
	w := &tasWorld{cluster: cluster, leaf: int32(len(c.Levels) - 1), free: make([]topology.Resources, len(nodes)), down: make([]bool, len(nodes))}
	for i := range cluster.Nodes {
		if w.down[i] = slices.Contains(c.Down, cluster.Nodes[i].Name); !w.down[i] {
			w.free[i] = cluster.Nodes[i].Allocatable
		}
	}
	w.search, w.preset = tas.NewSearch(cluster, w.leaf), c.preset()
	w.checksNodes = !hosts && release.Has(kueueversion.NodeFeasibility)
	w.takeUsed(c.Nodes)
	return w, nil
}

// takeUsed charges admitted usage to leaves, so a removed node's usage still counts above the host.
func (w *tasWorld) takeUsed(nodes []tasNode) {
	for _, n := range nodes {
		if leaf := w.leafOf(n.Path); leaf >= 0 {
			w.take(leaf, topology.Resources{topology.GPU: n.Used * topology.Milli, topology.Pods: n.UsedPods})
		}
	}
}

// take charges a leaf's first node, as only the sum over the leaf matters.
func (w *tasWorld) take(leaf int32, r topology.Resources) {
	node := w.cluster.Domains[w.cluster.LevelStart[w.leaf]+leaf].First
	w.free[node] = w.free[node].Minus(r)
}

// place assigns a workload's PodSet groups in order, and then restores the free capacity.
func (w *tasWorld) place(requests []tasRequest) (*tasAnswer, error) {
	before := slices.Clone(w.free)
	defer func() { w.free = before }()
	defer w.onNodes.Clear()
	answer := &tasAnswer{Fits: true}
	placed := map[string]tasPodSet{}
	groupOf := func(r tasRequest) string { return cmp.Or(r.Group, r.Name+" alone") }
	for _, g := range lists.GroupBy(requests, groupOf) {
		reason, err := w.placeGroup(g, placed)
		if err != nil {
			return nil, err
		}
		if reason != "" {
			return &tasAnswer{Fail: g[0].Name, Reason: reason}, nil
		}
	}
	for _, r := range requests {
		answer.PodSets = append(answer.PodSets, placed[r.Name])
	}
	return answer, nil
}

// placeGroup places one PodSet, or a leader and its workers, and returns why not.
func (w *tasWorld) placeGroup(g []tasRequest, placed map[string]tasPodSet) (reason string, err error) {
	workers, leader := &g[0], (*tasRequest)(nil)
	if len(g) > 1 {
		leader = &g[1]
		if leader.Count > workers.Count {
			workers, leader = leader, workers
		}
	}
	spec, err := workers.topology()
	if err != nil {
		return "", err
	}
	r, bad := tas.Resolve(&spec, workers.Count, w.cluster, w.leaf, &w.preset)
	if bad != nil {
		return bad.Error(), nil
	}
	pod := podOf(workers)
	var lead *topology.Resources
	if leader != nil {
		p := podOf(leader)
		r.Leader, lead = true, &p
	}
	filter, err := workers.filter()
	if err != nil {
		return "", err
	}
	if reason := w.searchOnce(&r, &pod, lead, filter); reason != "" {
		return reason, nil
	}
	w.answer(placed, workers, leader)
	return "", nil
}

// searchOnce returns the failure message of one search, or "".
func (w *tasWorld) searchOnce(r *tas.Request, pod, lead *topology.Resources, nodes *tas.Filter) string {
	filter := nodes.Apply(w.cluster)
	skip := filter.Skip
	if w.leaf < w.cluster.HostLevel() {
		skip = nil
	}
	w.leaves.Fill(w.cluster, w.leaf, w.free, pod, lead, skip)
	if w.checksNodes {
		w.boundByNodes(pod, lead, filter.Skip)
	}
	if !w.search.Place(r, &w.leaves) && !w.search.Failure.Contradiction {
		return w.search.Message(&tas.FailureContext{Topology: "default", Free: w.free, Pod: pod, Filter: filter, Down: func(n int32) bool { return w.down[n] }})
	}
	return ""
}

// boundByNodes lowers the count of each leaf to what its nodes hold. Admitted usage has no node, and does not count here.
func (w *tasWorld) boundByNodes(pod, lead *topology.Resources, skip []bool) {
	free := make([]topology.Resources, len(w.free))
	for n := range free {
		free[n] = w.freeOn(int32(n))
	}
	var hosts tas.Leaves
	hosts.Fill(w.cluster, w.cluster.HostLevel(), free, pod, lead, skip)
	for leaf := range w.leaves.Pods {
		d := &w.cluster.Domains[w.cluster.LevelStart[w.leaf]+int32(leaf)]
		pods, beside := int32(0), int32(-1)
		for _, n := range hosts.Pods[d.First:d.Last] {
			pods += n
		}
		for n := d.First; n < d.Last; n++ {
			if hosts.Beside[n] >= 0 {
				beside = max(beside, pods-hosts.Pods[n]+hosts.Beside[n])
			}
		}
		w.leaves.Pods[leaf], w.leaves.Beside[leaf] = min(w.leaves.Pods[leaf], pods), min(w.leaves.Beside[leaf], beside)
	}
}

// freeOn returns what the earlier PodSets leave of a node.
func (w *tasWorld) freeOn(node int32) topology.Resources {
	if w.down[node] {
		return topology.Resources{}
	}
	return w.cluster.Nodes[node].Allocatable.Minus(w.onNodes.On(node))
}

// assume reserves pods on a leaf against the later PodSets.
func (w *tasWorld) assume(leaf int32, r *tasRequest, count int32) {
	pod := podOf(r)
	if w.checksNodes {
		fitting := func(node int32) int32 { return int32(pod.CountIn(new(w.freeOn(node)))) }
		w.onNodes.Take(w.cluster, w.cluster.LevelStart[w.leaf]+leaf, &pod, count, fitting)
	}
	if !w.preset.SetsTakePods {
		pod[topology.Pods] = 0
	}
	w.take(leaf, pod.Times(int64(count)))
}

// answer records the search result and reserves its leaves.
func (w *tasWorld) answer(placed map[string]tasPodSet, workers, leader *tasRequest) {
	if leader != nil {
		lead := tasPodSet{Name: leader.Name, Levels: w.shownLevels(), Domains: []tasDomain{}}
		if l := w.search.Leader; l >= 0 {
			lead.Domains = append(lead.Domains, tasDomain{w.values(l), 1})
			w.assume(l, leader, 1)
		}
		placed[leader.Name] = lead
	}
	pods := tasPodSet{Name: workers.Name, Levels: w.shownLevels(), Domains: []tasDomain{}}
	for _, s := range w.search.Slots {
		pods.Domains = append(pods.Domains, tasDomain{w.values(s.Leaf), s.Count})
		w.assume(s.Leaf, workers, s.Count)
	}
	placed[workers.Name] = pods
}

// shownLevels are the levels an assignment names: the host alone where leaves are hosts.
func (w *tasWorld) shownLevels() []string {
	if w.leaf == w.cluster.HostLevel() {
		return w.cluster.Levels[w.leaf:]
	}
	return w.cluster.Levels[:w.leaf+1]
}

func (w *tasWorld) values(leaf int32) []string {
	d := w.cluster.LevelStart[w.leaf] + leaf
	var values []string
	for ; d >= 0; d = w.cluster.Domains[d].Parent {
		values = append(values, w.cluster.Domains[d].Name)
		if w.leaf == w.cluster.HostLevel() {
			break
		}
	}
	slices.Reverse(values)
	return values
}

// leafOf finds a leaf by its path, or by the host's name alone; -1 if it is not there.
func (w *tasWorld) leafOf(values []string) int32 {
	base := w.cluster.LevelStart[w.leaf]
	if w.leaf == w.cluster.HostLevel() {
		values = values[len(values)-1:]
	}
	for d := base; d < w.cluster.LevelStart[w.leaf+1]; d++ {
		if slices.Equal(w.values(d-base), values) {
			return d - base
		}
	}
	return -1
}

func podOf(r *tasRequest) topology.Resources {
	return topology.Resources{topology.GPU: r.GPU * topology.Milli, topology.CPU: r.CPU * topology.Milli, topology.Pods: 1}
}

var tasModes = map[string]workloads.TopologyMode{
	"required":      workloads.TopologyRequired,
	"preferred":     workloads.TopologyPreferred,
	"unconstrained": workloads.TopologyUnconstrained,
	"implied":       workloads.TopologyUnconstrained,
	"slice-only":    workloads.TopologySliceOnly,
}

func (r *tasRequest) topology() (workloads.TopologyRequest, error) {
	mode, ok := tasModes[r.Mode]
	if !ok {
		return workloads.TopologyRequest{}, fmt.Errorf("podset %s: mode %q is not known", r.Name, r.Mode)
	}
	t := workloads.TopologyRequest{Mode: mode, Level: r.Level}
	if r.SliceLevel != "" {
		t.Slices[0] = workloads.Slice{Level: r.SliceLevel, Size: r.SliceSize}
	}
	if len(r.Layers) > workloads.MaxSliceLayers {
		return t, fmt.Errorf("podset %s: %d layers of slices, expected at most %d", r.Name, len(r.Layers), workloads.MaxSliceLayers)
	}
	for i, l := range r.Layers {
		t.Slices[i] = workloads.Slice{Level: l.Level, Size: l.Size}
	}
	return t, nil
}
