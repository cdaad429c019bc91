package kubescheduler

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// resetSearch prepares the search for a run.
func (k *binder) resetSearch(v sim.View) {
	nodes := v.Cluster().Nodes
	var scorer plugins.DeviceScorer
	if k.DeviceScorer != "" {
		scorer = plugins.LookupDeviceScorer(k.DeviceScorer, largest(nodes), plugins.NewFragments(kindsOfPods(v)))
	}
	preferences := k.resetRequests(v)
	k.images = k.images && k.DeviceScorer == "" && k.Profile.Weights[plugins.ImageLocality] != 0
	k.imageSets = map[int32]imageSet{}
	k.order = nodeOrder(v.Cluster(), hardware.InService(v).HadAtStart)
	k.newFleet = func() *plugins.Fleet {
		f := plugins.NewFleet(v, k.Profile, scorer, preferences)
		f.Promised, f.FreeExtended = k.nominatedUsage, k.freeExtended
		f.SetOrder(k.order)
		return f
	}
	k.fleet = k.newFleet()
	k.nodeIDs = make([]uint64, len(nodes))
	for n := range nodes {
		k.nodeIDs[n] = rng.StableID(nodes[n].Name, 0)
	}
	k.view, k.nominees = v, make([][]nominee, len(nodes))
	k.marks = make([]uint64, (len(nodes)+63)/64)
	k.cells = cells{words: len(k.marks), mask: slices.Clone(k.marks)}
}

// resetRequests computes the request of every pod shape and returns the distinct preferences.
func (k *binder) resetRequests(v sim.View) (preferences []plugins.NodePreferences) {
	k.requests, k.preferencesOf, k.images = make([]plugins.PodRequest, v.Shapes()), nil, false
	byText, bySet := map[string]int32{}, map[*workloads.PodSet]int32{}
	plainOf := slices.Repeat([]int32{-1}, v.Shapes()) // by shape: the preferences of a plain PodSet
	number := func(set int32, ps *workloads.PodSet) int32 {
		v.EachShape(set, func(shape capacity.Shape, filter int32) {
			k.requests[shape] = plugins.PodRequest{Shape: shape, Filter: filter,
				Demand: plugins.NewDemand(*v.PodRequest(set)), Guest: podInfoOf(v, set)}
		})
		if n, ok := bySet[ps]; ok {
			return n
		}
		preference := plugins.NodePreferences{Tolerations: ps.Tolerated(),
			Affinity: topology.NodeAffinity{Preferred: ps.NodeAffinity.Preferred}}
		text := fmt.Sprintf("%+v", preference)
		if _, ok := byText[text]; !ok {
			byText[text], preferences = int32(len(preferences)), append(preferences, preference)
		}
		bySet[ps] = byText[text]
		return byText[text]
	}
	for j := range int32(v.Jobs()) {
		job := v.Template(j)
		k.images = k.images || job.ImageBytes > 0
		first, last := v.SetsOf(j)
		for set := first; set < last; set++ {
			ps := &job.PodSets[set-first]
			n := plainOf[v.Shape(set)]
			if ps.Tolerations != nil || ps.NodeAffinity.Preferred != nil || ps.Extended != nil || v.Flavors() > 0 {
				n = number(set, ps)
			} else if n < 0 {
				n = number(set, ps)
				plainOf[v.Shape(set)] = n
			}
			if n == 0 {
				continue
			}
			if k.preferencesOf == nil {
				k.preferencesOf = make([]int32, v.PodSets())
			}
			k.preferencesOf[set] = n
		}
	}
	return preferences
}

func podInfoOf(v sim.View, set int32) plugins.PodInfo {
	return plugins.PodInfo{CPU: v.PodRequest(set)[topology.CPU], Ask: v.Ask(set), Models: v.Models(set)}
}

func largest(nodes []topology.Node) plugins.Largest {
	l := plugins.Largest{CPU: 1, GPU: 1}
	for i := range nodes {
		l.CPU, l.GPU = max(l.CPU, nodes[i].Allocatable[topology.CPU]), max(l.GPU, nodes[i].Allocatable[topology.GPU])
	}
	return l
}

// kindsOfPods counts the pods of the trace by kind, for the fragmentation measure.
func kindsOfPods(v sim.View) []plugins.Typical {
	type key struct {
		plugins.PodInfo
		spec string
	}
	at := map[key]int{}
	var kinds []plugins.Typical
	for j := range int32(v.Jobs()) {
		first, last := v.SetsOf(j)
		for s := first; s < last; s++ {
			k := key{podInfoOf(v, s), strings.Join(v.Template(j).PodSets[s-first].Models, "|")}
			if _, ok := at[k]; !ok {
				at[k] = len(kinds)
				kinds = append(kinds, plugins.Typical{Guest: k.PodInfo, Spec: k.spec})
			}
			kinds[at[k]].Count += int64(v.Count(s))
		}
	}
	return kinds
}

// nodeOrder returns kube-scheduler's node order: round-robin over the level named zone, if any. A zone
// lists its nodes as they joined, so those that come later do not move the others.
func nodeOrder(c *topology.Cluster, isThereAtStart func(node int32) bool) []int32 {
	order := make([]int32, 0, len(c.Nodes))
	level := c.Level("zone")
	if level < 0 {
		for n := range c.Nodes {
			order = append(order, int32(n))
		}
		return order
	}
	first, last := c.DomainsAt(level)
	zones := make([][]int32, last-first)
	for _, atStart := range [...]bool{true, false} {
		for n := range int32(len(c.Nodes)) {
			if zone := c.DomainOf(n, level) - first; isThereAtStart(n) == atStart {
				zones[zone] = append(zones[zone], n)
			}
		}
	}
	for turn := 0; len(order) < len(c.Nodes); turn++ {
		for _, nodes := range zones {
			if turn < len(nodes) {
				order = append(order, nodes[turn])
			}
		}
	}
	return order
}

// request returns a pod's request. It is valid until the next call.
func (k *binder) request(v sim.View, pod int32) *plugins.PodRequest {
	set := v.SetOf(pod)
	w := &k.requests[v.Shape(set)]
	if k.preferencesOf != nil {
		w.Liking = k.preferencesOf[set]
	}
	return w
}

// pick returns the best node for a pod, or -1.
func (k *binder) pick(v sim.View, pod int32) int32 {
	// While pinned pods fit, the node classes need not follow the cluster.
	if node := v.Pin(pod); node >= 0 && k.DeviceScorer == "" && k.termsOf(v, pod) == nil && v.NominatedNode(pod) < 0 &&
		v.Nominated(node)[topology.Pods] == 0 && k.fleet.Fits(v, k.request(v, pod), node) {
		return node
	}
	a := k.begin(v, pod)
	if node := v.NominatedNode(pod); node >= 0 && k.fits(v, pod, node, a) {
		return node
	}
	if node := v.Pin(pod); node >= 0 {
		if k.fits(v, pod, node, a) {
			return node
		}
		return -1
	}
	enough := len(k.order)
	if inService := hardware.InService(v).Count(); !k.NoSampling && plugins.SampleSize(inService) < inService {
		enough = plugins.SampleSize(inService)
	}
	domain := v.Within(pod)
	if a != nil && k.fleet.First(k.request(v, pod)) < 0 { // the usual case in a backlog
		return -1
	}
	if a != nil && k.indifferent(v.JobOf(pod), a) {
		a = nil
	}
	first, last := k.affineSpan(v, pod, a)
	nodesWithImage := k.nodesWithImage(v, pod)
	roundRobin := domain < 0 && (enough < len(k.order) || k.RandomTies)
	alone := domain < 0 && a == nil && nodesWithImage == nil && k.Score == nil &&
		!k.fleet.Compares(k.request(v, pod)) // no score needs normalising
	switch {
	case roundRobin && alone:
		return k.sampleBest(v, pod, enough)
	case alone:
		return k.fleet.First(k.request(v, pod))
	case k.Score != nil:
		return k.pickCustom(v, pod, a, enough)
	case roundRobin && int(last-first) < enough: // the sample would go around the whole cluster
		k.scan(v, pod, a, first, last)
	case roundRobin:
		k.sample(v, pod, a, enough)
	default:
		k.scanCells(v, pod, a, nodesWithImage)
	}
	k.addImages(v, pod, nodesWithImage)
	return k.best(v, pod, a)
}

// pickCustom scores node by node, because a custom score may differ within a node class.
func (k *binder) pickCustom(v sim.View, pod int32, a *podTerms, enough int) int32 {
	if v.Within(pod) < 0 {
		k.sample(v, pod, a, enough)
	} else {
		k.list = k.list[:0]
		for node, last := span(v, pod); node < last; node++ {
			if k.fits(v, pod, node, a) {
				k.list = append(k.list, plugins.Candidate{Node: node})
			}
		}
	}
	k.scoreCustom(v, pod)
	return k.best(v, pod, a)
}

func (k *binder) scoreCustom(v sim.View, pod int32) {
	for i := range k.list {
		k.log.Enter(extension.Score, v.JobOf(pod))
		k.list[i].Rating = k.Score(v, pod, k.list[i].Node)
		k.log.Leave()
	}
}

// begin prepares the search for a pod and returns its terms.
func (k *binder) begin(v sim.View, pod int32) *podTerms {
	k.fleet.Sync(v)
	k.current = pod
	a := k.termsOf(v, pod)
	if a != nil {
		k.counters.open(v.JobOf(pod)) // a pod in a shared class has no counters of its own yet
	}
	k.preFilter(v, pod, a)
	return a
}

// fits reports whether a node can take a pod.
func (k *binder) fits(v sim.View, pod, node int32, a *podTerms) bool {
	return k.fleet.Score(k.request(v, pod), node) != plugins.NotFeasible && k.allows(v, pod, node, a)
}

// sample filters nodes from where the last search ended until enough are feasible.
func (k *binder) sample(v sim.View, pod int32, a *podTerms, enough int) {
	list, next := k.fleet.SampleAmong(k.request(v, pod), int32(k.start), enough, k.allowedNodes(v, pod, a), k.list)
	k.list, k.start, k.sampled = list, int(next), true
	k.scoreTerms(v, pod, a)
}

// scan lists all feasible nodes in [first, last).
func (k *binder) scan(v sim.View, pod int32, a *podTerms, first, last int32) {
	k.list, k.sampled = k.list[:0], true
	for w, node := k.request(v, pod), first; node < last; node++ {
		if k.fleet.Score(w, node) != plugins.NotFeasible && k.allows(v, pod, node, a) {
			c, _ := k.fleet.Candidate(w, node)
			k.list = append(k.list, c)
		}
	}
	k.scoreTerms(v, pod, a)
}

// sampleBest combines sample and best for scores that need no normalising.
func (k *binder) sampleBest(v sim.View, pod int32, enough int) int32 {
	var tieBreak func(int32) uint64
	if k.RandomTies {
		ties := tiesOf(v, pod)
		tieBreak = func(node int32) uint64 { return ties.Hash(k.nodeIDs[node]) }
	}
	node, next := k.fleet.SampleWith(k.request(v, pod), int32(k.start), enough, tieBreak)
	k.start = int(next)
	return node
}

// span returns the node range of a pod's assigned domain, or all nodes.
func span(v sim.View, pod int32) (first, last int32) {
	if domain := domainOf(v, pod); domain >= 0 {
		d := &v.Cluster().Domains[domain]
		return d.First, d.Last
	}
	return 0, int32(len(v.Cluster().Nodes))
}

// best returns the listed node with the highest score, or -1. Ties go by index or at random.
func (k *binder) best(v sim.View, pod int32, a *podTerms) int32 {
	if len(k.list) == 0 {
		return -1
	}
	if k.DeviceScorer == "" && k.Score == nil && (a != nil || k.fleet.Compares(k.request(v, pod))) {
		k.scratch = k.Profile.Compare(k.list, k.scratch)
	}
	best, tieBreak := &k.list[0], uint64(0)
	var ties rng.Pairs
	if k.RandomTies {
		ties = tiesOf(v, pod)
		tieBreak = ties.Hash(k.nodeIDs[best.Node])
	}
	for i := 1; i < len(k.list); i++ {
		c := &k.list[i]
		if c.Rating < best.Rating {
			continue
		}
		drawn := uint64(0)
		if k.RandomTies {
			drawn = ties.Hash(k.nodeIDs[c.Node])
		}
		if c.Rating > best.Rating || drawn < tieBreak || drawn == tieBreak && c.Node < best.Node {
			best, tieBreak = c, drawn
		}
	}
	return best.Node
}

// tiesOf returns the random numbers of the nodes for this pod and attempt. The smallest wins.
func tiesOf(v sim.View, pod int32) rng.Pairs {
	first, _ := v.PodsOf(v.JobOf(pod))
	id := rng.ID2(v.Stable(v.JobOf(pod)), uint64(pod-first))
	return rng.PairsOf(v.Seed(), rng.Tie, id, uint64(v.Attempt(pod)))
}

// Scores is for the conformance suite. It returns every feasible node of a pod with the total that the Binder chooses by. A
// plugin that normalises its scores is left out where it gives all nodes the same.
func (k *binder) Scores(v sim.View, pod int32) []plugins.Candidate {
	a := k.begin(v, pod)
	k.sample(v, pod, a, len(k.order))
	k.best(v, pod, a)
	return slices.Clone(k.list)
}
