package fabric

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// Scratch is the working memory of one goroutine for one fabric.
type Scratch struct {
	groups  []rankGroup // the NVLink domains of the gang, in rank order
	hosts   []int32     // its hosts
	ring    []segment   // the ring that is being walked
	used    []int64     // milli-GPU of the gang by node; zero between calls
	groupOf []int32     // 1 + the index in groups, by NVLink domain; zero between calls
	kappa   []int32     // bundles that leave, by domain above the host; zero between calls
	count   []int32     // domains of a ring inside, likewise
	ranks   []int32     // index in groups by rank, for walkGroups

	sizes      []int64 // of Best
	capacities []podCapacity

	keepUses  bool // for Load
	uses      []use
	keepEdges bool // for Edges
	edges     []hop
}

// hop leads from a node to the next of a ring, or to a peer, and carries share x terms.sent.
type hop struct {
	from, to int32
	share    float64
}

// rankGroup is a gang's ranks in one NVLink domain. Collective libraries keep them adjacent, so a
// ring visits the domain once, at the position of its first rank.
type rankGroup struct {
	node, domain int32 // of its first rank
	ranks, hosts int64
	nics         float64 // GB/s of the NICs next to its ranks
	rings        float64 // rings that leave it, or as many times terms.sent
	senders      int64   // ranks of the groups that leave it, for walkGroups
	segment      int32   // 1 + its index in Scratch.ring, during ringOf
}

// segment is the part of a ring within one rankGroup.
type segment struct {
	group int32
	ranks int64
}

// NewScratch makes working memory for calls to f.
func NewScratch(f *Fabric) *Scratch {
	return &Scratch{
		used:    make([]int64, len(f.cluster.Nodes)),
		groupOf: make([]int32, f.domains),
		kappa:   make([]int32, len(f.uplink)),
		count:   make([]int32, len(f.uplink)),
	}
}

// shape is all that the cost of a collective depends on, besides its size.
type shape struct {
	ranks   int64   // n: ranks per ring, which hold the same shard
	domains int64   // m: NVLink domains of the longest ring
	inside  int64   // fewest ranks in any domain with more than one
	nics    float64 // B_dom of a bundle, GB/s; undefined for m = 1
	flows   int64   // hashed flows of one crossing; 0 if the traffic spreads evenly
	uplink  float64 // largest kappa_X / C_X above the host, ns per byte; 0 when nothing is crossed
	level   int8    // level of uplink
	cap     float64 // GB/s of a bundle under the tightest per-host cap; 0 is none
	capAt   int8    // level of cap
	delay   float64 // ns added to a step by the slowest level that is crossed
}

func (f *Fabric) shapeOf(s *Scratch, pods []Pod, t *Traffic) shape {
	f.occupy(s, pods)
	var sh shape
	for i := range s.groups {
		sh.ranks += s.groups[i].ranks
	}
	tensor, stages, copies := t.parallelism(sh.ranks)
	if copies > 1 && len(s.groups) > 1 {
		f.attachNICs(s)
		if t.Group > 0 {
			f.walkGroups(s, &sh, pods, t)
		} else {
			f.walkStages(s, &sh, tensor, stages, copies)
		}
		hosts := sh.fewestNICs(s.groups, float64(tensor))
		sh.flows = f.flowsOf(t, &sh)
		f.worstUplink(s, &sh)
		if sh.cap > 0 {
			sh.cap *= hosts
		}
	}
	sh.ranks, sh.domains = copies, max(1, sh.domains)
	sh.inside = fewestTogether(s.groups)
	for _, node := range s.hosts {
		s.used[node] = 0
	}
	for i := range s.groups {
		s.groupOf[s.groups[i].domain] = 0
	}
	return sh
}

// occupy records the gang's domains in the order of its ranks, and its GPUs by host.
func (f *Fabric) occupy(s *Scratch, pods []Pod) {
	s.groups, s.hosts = s.groups[:0], s.hosts[:0]
	for _, p := range pods {
		if p.GPUs <= 0 {
			continue
		}
		d := f.nvlink[p.Node]
		if s.groupOf[d] == 0 {
			s.groups = append(s.groups, rankGroup{node: p.Node, domain: d})
			s.groupOf[d] = int32(len(s.groups))
		}
		at := &s.groups[s.groupOf[d]-1]
		at.ranks += ranksOf(int64(p.GPUs))
		if s.used[p.Node] == 0 {
			s.hosts = append(s.hosts, p.Node)
			at.hosts++
		}
		s.used[p.Node] += int64(p.GPUs)
	}
	if f.profile.Order == ByTopology {
		slices.SortStableFunc(s.groups, func(a, b rankGroup) int { return int(a.node - b.node) })
		for i := range s.groups {
			s.groupOf[s.groups[i].domain] = int32(i + 1)
		}
	}
}

// ranksOf returns the ranks of a pod: one for each GPU, and one for a part of one.
func ranksOf(gpus int64) int64 { return (gpus + topology.Milli - 1) / topology.Milli }

// attachNICs adds up the NICs next to the gang's GPUs, by domain.
func (f *Fabric) attachNICs(s *Scratch) {
	for _, node := range s.hosts {
		total := f.cluster.Nodes[node].Allocatable[topology.GPU]
		s.groups[s.groupOf[f.nvlink[node]]-1].nics += f.attached(min(s.used[node], total), total)
	}
}

// attached returns the NIC bandwidth for used milli-GPU on hosts of size full: at least one NIC's.
func (f *Fabric) attached(used, full int64) float64 {
	nics := 1.0
	if full > 0 {
		nics = max(nics, float64(f.profile.NICs)*float64(used)/float64(full))
	}
	return float64(nics * f.nic) // the conversion prevents a fused multiply-add
}

// walkStages walks each pipeline stage, a run of tensor x copies ranks. A stage has one ring per
// tensor shard. These run in parallel on separate NICs and form one bundle.
func (f *Fabric) walkStages(s *Scratch, sh *shape, tensor, stages, copies int64) {
	total, stage := sh.ranks, (sh.ranks+stages-1)/stages
	next, rest := int32(0), s.groups[0].ranks
	for done := int64(0); done < total; {
		s.ring = s.ring[:0]
		for want := min(stage, total-done); want > 0; {
			n := min(want, rest)
			s.ring = append(s.ring, segment{next, n})
			want, rest, done = want-n, rest-n, done+n
			if rest == 0 && done < total {
				next++
				rest = s.groups[next].ranks
			}
		}
		f.walkRing(s, sh, tensor, copies)
	}
}

// walkRing counts the rings that leave each domain and the uplink crossings of one stage. A ring
// enters a domain as often as it leaves, so one direction suffices.
func (f *Fabric) walkRing(s *Scratch, sh *shape, tensor, copies int64) {
	m := int64(len(s.ring))
	if m == 1 {
		return
	}
	sh.domains = max(sh.domains, min(m, copies))
	for _, part := range s.ring {
		s.groups[part.group].rings += float64(min(part.ranks, tensor))
	}
	if f.profile.Order == Random {
		// Of m domains on a ring, p of them in X, it leaves X p(m-p)/(m-1) times on average.
		f.crossPairs(s, m, m-1, func(segment) int64 { return 1 })
		return
	}
	prev := s.groups[s.ring[m-1].group].node
	for _, part := range s.ring {
		node := s.groups[part.group].node
		f.send(s, prev, node)
		prev = node
	}
}

// send counts one crossing of each uplink on the way from a node to another.
func (f *Fabric) send(s *Scratch, from, to int32) {
	if s.keepEdges {
		s.edges = append(s.edges, hop{from, to, 1})
	}
	for l := f.cluster.HostLevel() - 1; l >= 0; l-- {
		d := f.cluster.DomainOf(from, l)
		if d == f.cluster.DomainOf(to, l) {
			break // and so are all levels above
		}
		s.cross(d, kappaOne)
	}
}

// cross adds crossings of an uplink, saturating at about eight million.
func (s *Scratch) cross(domain int32, kappa int64) {
	s.kappa[domain] = int32(min(math.MaxInt32, int64(s.kappa[domain])+kappa))
}

// crossPairs adds p(total-p)/divisor crossings, rounded up, to each uplink that has the weight p of
// s.ring below it.
func (f *Fabric) crossPairs(s *Scratch, total, divisor int64, weight func(segment) int64) {
	for l := f.cluster.HostLevel() - 1; l >= 0; l-- {
		for _, part := range s.ring {
			s.count[f.cluster.DomainOf(s.groups[part.group].node, l)] += int32(weight(part))
		}
		for _, part := range s.ring {
			d := f.cluster.DomainOf(s.groups[part.group].node, l)
			p := int64(s.count[d])
			s.count[d] = 0
			s.cross(d, (p*(total-p)*kappaOne+divisor-1)/divisor)
		}
	}
}

// fewestNICs sets B_dom, the minimum over domains of NIC bandwidth per bundle carried. It returns the fewest hosts per bundle.
func (sh *shape) fewestNICs(groups []rankGroup, tensor float64) (hosts float64) {
	hosts = math.Inf(1)
	sh.nics = hosts
	for i := range groups {
		if at := &groups[i]; at.rings > 0 {
			share := at.rings / tensor
			sh.nics = min(sh.nics, at.nics/share)
			hosts = min(hosts, float64(at.hosts)/share)
		}
	}
	return hosts
}

// fewestTogether returns the fewest ranks of a domain that has several; 0 if none has.
func fewestTogether(groups []rankGroup) int64 {
	least := int64(0)
	for i := range groups {
		if r := groups[i].ranks; r > 1 && (least == 0 || r < least) {
			least = r
		}
	}
	return least
}

// worstUplink finds the uplink with most crossings for its bandwidth and clears kappa.
func (f *Fabric) worstUplink(s *Scratch, sh *shape) {
	for l := f.cluster.HostLevel() - 1; l >= 0; l-- {
		for i := range s.groups {
			d := f.cluster.DomainOf(s.groups[i].node, l)
			if s.kappa[d] == 0 {
				continue
			}
			g := grainOf(sh.flows, f.links[d])
			sh.load(g.nsPerByte(s.kappa[d], f.uplink[d]), l)
			sh.pass(f, l)
			if s.keepUses {
				s.uses = append(s.uses, use{pool: d, kappa: s.kappa[d], grain: g})
			}
			s.kappa[d] = 0
		}
	}
}

// pass applies the latency and per-host cap of a crossed level.
func (sh *shape) pass(f *Fabric, level int32) {
	sh.delay = max(sh.delay, f.levels[level].LatencyMicros*1000)
	if c := f.levels[level].HostGBps; c > 0 && (sh.cap == 0 || c < sh.cap) {
		sh.cap, sh.capAt = c, int8(level)
	}
}

// load keeps the slowest uplink. Callers go up from the host, so the lowest level wins a tie.
func (sh *shape) load(nsPerByte float64, level int32) {
	if nsPerByte > sh.uplink {
		sh.uplink, sh.level = nsPerByte, int8(level)
	}
}
