package fabric

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// bounds holds the cluster's capacity limits, which are independent of the gang.
type bounds struct {
	kinds  []domainKind
	plain  bool          // every domain is one host, so kinds are also sorted by pod capacity
	levels []levelBounds // by topology level, above the host only
}

// domainKind counts identical NVLink domains. Kinds are sorted by descending GPUs.
type domainKind struct {
	gpus  int64       // milli-GPU of a domain
	hosts []hostGroup // descending
	count int64
}

// hostGroup counts hosts with equal milli-GPU.
type hostGroup struct{ gpus, hosts int64 }

// podCapacity is the number of pods that fit in each domain of a kind.
type podCapacity struct{ pods, domains int64 }

// levelBounds bounds any k domains of a level: nvlink[k-1] NVLink domains with GPUs and gpus[k-1]
// milli-GPU. uplinks begins with the fastest. Each is sorted separately to remain a bound on mixed clusters.
type levelBounds struct {
	nvlink, gpus []int64
	uplinks      []uplinkSize
}

// uplinkSize is the bandwidth of an uplink in GB/s, and the number of its parallel links.
type uplinkSize struct {
	gbps  float64
	links uint32
}

// nsPerByte returns the time of a single crossing with some hashed flows, which may be 0.
func (u uplinkSize) nsPerByte(flows int64) float64 {
	return grainOf(flows, u.links).nsPerByte(kappaOne, u.gbps)
}

func newBounds(f *Fabric) bounds {
	c := f.cluster
	b := bounds{kinds: kindsOf(f)}
	b.plain = !slices.ContainsFunc(b.kinds, func(k domainKind) bool { return len(k.hosts) > 1 || k.hosts[0].hosts > 1 })
	domains, gpus := make([]int64, len(c.Domains)), make([]int64, len(c.Domains))
	seen := make([]bool, f.domains)
	for i := range c.Nodes {
		g := f.idealGPUs(&c.Nodes[i])
		for l := range c.Levels {
			d := c.DomainOf(int32(i), int32(l))
			gpus[d] += g
			if g > 0 && !seen[f.nvlink[i]] {
				domains[d]++
			}
		}
		seen[f.nvlink[i]] = seen[f.nvlink[i]] || g > 0
	}
	for l := range c.Levels[:len(c.Levels)-1] {
		first, last := c.DomainsAt(int32(l))
		uplinks := make([]uplinkSize, last-first)
		for d := first; d < last; d++ {
			if gpus[d] > 0 {
				uplinks[d-first] = uplinkSize{f.uplink[d], f.links[d]}
			}
		}
		// With hashed routes, an uplink of a few more links can be the slower one.
		flows := int64(f.profile.Flows)
		slices.SortStableFunc(uplinks, func(a, b uplinkSize) int { return cmp.Compare(a.nsPerByte(flows), b.nsPerByte(flows)) })
		b.levels = append(b.levels, levelBounds{
			nvlink:  runningSum(descending(domains[first:last])),
			gpus:    runningSum(descending(gpus[first:last])),
			uplinks: uplinks,
		})
	}
	return b
}

// kindsOf groups the NVLink domains by the sizes of their hosts.
func kindsOf(f *Fabric) []domainKind {
	hosts := make([][]int64, f.domains)
	for i := range f.cluster.Nodes {
		if g := f.idealGPUs(&f.cluster.Nodes[i]); g > 0 {
			d := f.nvlink[i]
			hosts[d] = append(hosts[d], g)
		}
	}
	for d := range hosts {
		hosts[d] = descending(hosts[d])
	}
	slices.SortStableFunc(hosts, func(a, b []int64) int {
		return cmp.Or(cmp.Compare(lists.Sum(b), lists.Sum(a)), slices.Compare(b, a))
	})
	var kinds []domainKind
	for d := range hosts {
		if len(hosts[d]) == 0 {
			continue
		}
		if d == 0 || !slices.Equal(hosts[d], hosts[d-1]) {
			kinds = append(kinds, domainKind{gpus: lists.Sum(hosts[d]), hosts: equalHosts(hosts[d])})
		}
		kinds[len(kinds)-1].count++
	}
	return kinds
}

// equalHosts counts equal hosts of a descending list.
func equalHosts(hosts []int64) []hostGroup {
	var sizes []hostGroup
	for _, g := range hosts {
		if n := len(sizes); n == 0 || sizes[n-1].gpus != g {
			sizes = append(sizes, hostGroup{gpus: g})
		}
		sizes[len(sizes)-1].hosts++
	}
	return sizes
}

// largest is the milli-GPU of the largest domain.
func (b *bounds) largest() int64 {
	if len(b.kinds) == 0 {
		return 0
	}
	return b.kinds[0].gpus
}

// descending returns a sorted copy.
func descending[T cmp.Ordered](v []T) []T {
	v = slices.Clone(v)
	slices.Sort(v)
	slices.Reverse(v)
	return v
}

// runningSum replaces each element by the sum up to it.
func runningSum(v []int64) []int64 {
	for i := 1; i < len(v); i++ {
		v[i] += v[i-1]
	}
	return v
}

// Best returns the cost for pods of the given milli-GPU at their ideal placement on the empty
// cluster: spread evenly over the fewest NVLink domains, in the fewest domains of each level, with
// ranks in topology order and pipeline stages placed separately.
//
// It is a counting bound, not a search. Some placement attains it for equal pods, and for pods that
// fill domains plus a remainder. If all NVLink domains are identical, no placement costs less.
// Otherwise it uses the largest, and smaller domains may cost less because fewer GPUs share their
// NICs, so callers clamp the slowdown at 1. An oversized gang is costed on the whole cluster.
//
// Traffic with a Group has no such bound: cost its [Fabric.Packings].
//
// It takes O(pods log pods) and allocates only to grow the scratch.
func (f *Fabric) Best(s *Scratch, podGPUs []int32, t Traffic) Cost {
	sh := f.fitting(podGPUs).bestShape(s, podGPUs, &t)
	return f.cost(&t, &sh)
}

// BestAllReduce is Best for an all-reduce among all ranks.
func (f *Fabric) BestAllReduce(s *Scratch, podGPUs []int32, bytes int64) Cost {
	return f.Best(s, podGPUs, Traffic{Bytes: bytes})
}

// BestTime returns the nanoseconds of Best, using a temporary scratch.
func (f *Fabric) BestTime(podGPUs []int32, t Traffic) int64 {
	return f.Best(&Scratch{}, podGPUs, t).Nanos
}

func (f *Fabric) bestShape(s *Scratch, podGPUs []int32, t *Traffic) shape {
	var sh shape
	var total int64
	s.sizes = s.sizes[:0]
	for _, g := range podGPUs {
		if g > 0 {
			s.sizes = append(s.sizes, int64(g))
			sh.ranks += ranksOf(int64(g))
			total += int64(g)
		}
	}
	slices.Sort(s.sizes)
	slices.Reverse(s.sizes)
	tensor, stages, copies := t.parallelism(sh.ranks)
	if total == 0 {
		return sh
	}
	m := f.best.fewestDomains(s, total)
	even := evenest(s.sizes, total, m)
	sh.domains = min(f.longestStage(m, sh.ranks, stages), copies)
	if copies > 1 && sh.domains > 1 {
		share := float64(min(tensor, max(1, even/topology.Milli))) / float64(tensor)
		hosts := f.nicsAtBest(&sh, even, m, share)
		sh.flows = f.flowsOf(t, &sh)
		f.fewestCrossings(&sh, total/stages)
		sh.cap *= hosts
	}
	sh.ranks, sh.inside = copies, max(1, even/topology.Milli)
	return sh
}

// longestStage returns a lower bound on the domains, out of m, of the longest pipeline stage.
func (f *Fabric) longestStage(m, ranks, stages int64) int64 {
	if stages == 1 {
		return m
	}
	stage, most := (ranks+stages-1)/stages, max(1, f.best.largest()/topology.Milli)
	return min(m, max((m+stages-1)/stages, (stage+most-1)/most))
}

// nicsAtBest sets B_dom for m domains that each hold even milli-GPU and send a share of the bundle.
// It returns the hosts per bundle.
func (f *Fabric) nicsAtBest(sh *shape, even, m int64, share float64) float64 {
	k := f.best.kindOf(m)
	even, full := min(even, k.gpus), k.hosts[0].gpus
	sh.nics = f.attached(even, full) / share
	return float64((even+full-1)/full) / share
}

// fewestDomains returns a lower bound on the NVLink domains needed for s.sizes, which is
// descending. The total must fit, and so must j copies of the j-th largest pod.
func (b *bounds) fewestDomains(s *Scratch, total int64) int64 {
	m := b.domainsFor(s, total, 1)
	for i, size := range s.sizes {
		if i+1 == len(s.sizes) || s.sizes[i+1] != size {
			m = max(m, b.domainsFor(s, int64(i+1), size))
		}
	}
	return min(m, int64(len(s.sizes))) // an oversized pod still needs only one
}

// domainsFor returns how many domains count pods of a size need, largest capacity first.
func (b *bounds) domainsFor(s *Scratch, count, size int64) int64 {
	s.capacities = s.capacities[:0]
	for i := range b.kinds {
		s.capacities = append(s.capacities, podCapacity{b.kinds[i].capacity(size), b.kinds[i].count})
	}
	if !b.plain {
		slices.SortStableFunc(s.capacities, func(a, b podCapacity) int { return cmp.Compare(b.pods, a.pods) })
	}
	var domains int64
	for _, r := range s.capacities {
		if r.pods*r.domains >= count {
			return domains + (count+r.pods-1)/r.pods
		}
		count -= r.pods * r.domains
		domains += r.domains
	}
	return domains
}

func (k *domainKind) capacity(size int64) int64 {
	var pods int64
	for _, h := range k.hosts {
		pods += h.hosts * podsPerHost(h.gpus, size)
	}
	return pods
}

// podsPerHost returns how many pods of a size a host takes. A pod of less than one GPU is on
// one device.
func podsPerHost(gpus, size int64) int64 {
	if size >= topology.Milli {
		return gpus / size
	}
	devices, rest := gpus/topology.Milli, gpus%topology.Milli
	return devices*(topology.Milli/size) + rest/size
}

// kindOf returns the kind of the m-th largest domain.
func (b *bounds) kindOf(m int64) *domainKind {
	i := 0
	for ; i+1 < len(b.kinds) && m > b.kinds[i].count; i++ {
		m -= b.kinds[i].count
	}
	return &b.kinds[i]
}

// evenest bounds the gang's milli-GPU in the emptiest of m domains. The largest j pods occupy at
// most j domains, so the other m-j share the rest, in multiples of the pod sizes' GCD.
func evenest(sizes []int64, total, m int64) int64 {
	var unit int64
	for _, size := range sizes {
		unit = gcd(size, unit)
	}
	rest, least := total, total
	for j := int64(0); j < m; j++ {
		least = min(least, rest/(m-j))
		rest -= sizes[j]
	}
	return least / unit * unit
}

func gcd(a, b int64) int64 {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// fewestCrossings adds the uplinks that a stage of total milli-GPU must cross. A stage that spans k
// > 1 domains leaves each once, so it is no faster than the k-th best uplink.
func (f *Fabric) fewestCrossings(sh *shape, total int64) {
	for l := f.cluster.HostLevel() - 1; l >= 0; l-- {
		b := &f.best.levels[l]
		k := max(firstAtLeast(b.nvlink, sh.domains), firstAtLeast(b.gpus, total))
		if k == 0 {
			return // one domain holds it, and so does one of each level above
		}
		sh.load(b.uplinks[k].nsPerByte(sh.flows), l)
		sh.pass(f, l)
	}
}

// firstAtLeast returns the index of the first running sum that reaches min(want, total).
func firstAtLeast(sums []int64, want int64) int {
	i, _ := slices.BinarySearch(sums, min(want, sums[len(sums)-1]))
	return i
}
