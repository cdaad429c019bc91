package sim

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
)

// Failures are outages of nodes that do not depend on what the nodes run, so every policy sees the
// same ones. A node is down while any of its outages lasts.
type Failures struct {
	Rates []FailureRate
	Log   *OutageLog
	Draw  uint64 // selects other outages under the same Config.Seed
}

// FailureRate makes every domain of a level fail independently, with all its nodes.
type FailureRate struct {
	Level          int32 // of the cluster; the host level for single nodes
	Uptime, Repair Distribution
}

// Distribution is that of a random duration.
type Distribution struct {
	Kind  DistributionKind
	Mean  int64   // ns
	Shape float64 // Weibull's k, or the standard deviation of a log-normal's logarithm
}

// DistributionKind is a family of distributions.
type DistributionKind uint8

// The families. Fixed always gives the mean.
const (
	Exponential DistributionKind = iota
	Weibull
	LogNormal
	Fixed
)

// OutageLog holds the recorded outages of a cluster, and says which nodes suffer them.
type OutageLog struct {
	Outages []Outage // sorted by From
	Period  int64    // ns that the log covers; no outage ends later
	// Copies maps each Outage.Slot to a node, or to -1. A cluster that is larger than the recorded one
	// has several copies, and all but the first are rotated in time at random.
	Copies [][]int32

	Begin  int64 // time of the run at which the log begins, ns; may be negative
	Repeat bool  // the log begins again after each Period
	// Block, if it is not 0, replaces the replay: each Block ns of the run get the outages that begin in
	// a random stretch of that length.
	Block int64
}

// Outage is one row of an OutageLog. Its times are ns from the beginning of the log.
type Outage struct {
	Slot     int32 // the recorded node
	From, To int64
}

// IsRandom reports whether the outages depend on the seed. f may be nil.
func (f *Failures) IsRandom() bool {
	if f == nil {
		return false
	}
	return len(f.Rates) > 0 || f.Log != nil && (f.Log.Block > 0 || len(f.Log.Copies) > 1)
}

// outage takes the nodes [first, last) down. from is negative if it began before the run.
type outage struct {
	from, to    int64
	first, last int32
}

// outageSource yields outages in the order of their starts, and none that ends before the run.
type outageSource interface {
	next() (o outage, ok bool)
}

// lastOutage is the time, 146 years, after which sources end, so that no sum of times overflows.
const lastOutage = int64(1) << 62

func (f *Failures) sources(c *topology.Cluster, seed uint64) (list []outageSource) {
	if f.Draw != 0 {
		seed = rng.ID2(seed, f.Draw)
	}
	for i := range f.Rates {
		rate := &f.Rates[i]
		first, _ := c.DomainsAt(rate.Level)
		for k, id := range domainIDs(c, rate.Level) {
			list = append(list, newRenewal(rate, seed, id, &c.Domains[first+int32(k)]))
		}
	}
	if f.Log == nil {
		return list
	}
	for number, nodes := range f.Log.Copies {
		hasNode := func(o Outage) bool { return nodes[o.Slot] >= 0 }
		if slices.ContainsFunc(f.Log.Outages, hasNode) {
			list = append(list, newLogReader(f.Log, seed, number))
		}
	}
	return list
}

// domainIDs returns the stable ids of a level's domains. They ignore the zeros with which generated
// names are padded, so that a node keeps its outages when the cluster grows.
func domainIDs(c *topology.Cluster, level int32) (ids []uint64) {
	seen := map[string]int64{}
	first, last := c.DomainsAt(level)
	for _, d := range c.Domains[first:last] {
		name := d.Name
		if level != c.HostLevel() {
			name = strings.Join(c.Nodes[d.First].Path[:level+1], "/") + "/"
		}
		name = text.Unpadded(name)
		ids = append(ids, rng.StableID(name, seen[name]))
		seen[name]++
	}
	return ids
}

// renewal alternates the uptimes and repairs of one domain. It counts in ms, because its history
// before the run can exceed the range of ns.
type renewal struct {
	rate     *FailureRate
	domain   *topology.Domain
	seed, id uint64
	drawn    uint64
	upSince  int64
}

// historyCycles is how many mean cycles a domain has run before time 0. A cluster therefore starts
// with as many nodes down as it has in the long run.
const historyCycles = 8

func newRenewal(rate *FailureRate, seed, id uint64, d *topology.Domain) *renewal {
	cycle := rate.Uptime.Mean/ms + rate.Repair.Mean/ms
	phase := int64(rng.Below(rng.Hash(seed, rng.NodeFault, id, 0), uint64(cycle)))
	return &renewal{rate: rate, domain: d, seed: seed, id: id, upSince: -historyCycles*cycle - phase}
}

func (r *renewal) next() (outage, bool) {
	const last = lastOutage / ms
	for {
		r.drawn++
		from := r.upSince + max(1, r.rate.Uptime.millis(rng.Hash(r.seed, rng.NodeFault, r.id, r.drawn)))
		to := from + r.rate.Repair.millis(rng.Hash(r.seed, rng.NodeRepair, r.id, r.drawn))
		r.upSince = to
		if from >= last {
			return outage{}, false
		}
		if from >= 0 || to > 0 {
			return outage{max(from, -1) * ms, min(to, last) * ms, r.domain.First, r.domain.Last}, true
		}
	}
}

// millis maps a hash to a duration in ms.
func (d *Distribution) millis(h uint64) int64 {
	factor := 1.0
	switch d.Kind {
	case Exponential:
		factor = rng.Exp(h)
	case Weibull:
		factor = rng.UnitWeibull(h, d.Shape)
	case LogNormal:
		factor = rng.UnitLogNormal(h, d.Shape)
	}
	return rng.QuantiseMillis(float64(factor*float64(d.Mean))/1e9) / ms
}

// logReader plays one copy of a log block by block. In a replay a block is the whole period. The log
// is a circle, so that every outage is equally likely to be drawn.
type logReader struct {
	log    *OutageLog
	seed   uint64
	number int // of the copy

	block  int64 // its number; block 0 starts at OutageLog.Begin
	offset int64 // where in the log the block starts
	first  int   // the first outage at or after offset
	read   int   // outages of the block so far
}

func newLogReader(log *OutageLog, seed uint64, number int) *logReader {
	r := &logReader{log: log, seed: seed, number: number}
	// No outage lasts longer than the period, so earlier blocks cannot reach into the run.
	r.open(-(log.Period+max(0, log.Begin))/r.length() - 1)
	return r
}

func (r *logReader) length() int64 { return cmp.Or(r.log.Block, r.log.Period) }

func (r *logReader) open(block int64) {
	r.block, r.read, r.offset = block, 0, 0
	id := rng.StableID("outage log", int64(r.number))
	switch {
	case r.log.Block > 0:
		r.offset = r.randomOffset(id, uint64(block))
	case r.number > 0:
		r.offset = r.randomOffset(id, 0)
	}
	r.first, _ = slices.BinarySearchFunc(r.log.Outages, r.offset, func(o Outage, t int64) int { return cmp.Compare(o.From, t) })
}

func (r *logReader) randomOffset(id, attempt uint64) int64 {
	return int64(rng.Below(rng.Hash(r.seed, rng.NodeFault, id, attempt), uint64(r.log.Period/ms))) * ms
}

func (r *logReader) next() (outage, bool) {
	log := r.log
	once := log.Block == 0 && !log.Repeat
	earliest := int64(0)
	if once {
		earliest = max(0, log.Begin)
	}
	for {
		start := log.Begin + r.block*r.length()
		if once && r.block > 0 || start >= lastOutage-log.Period {
			return outage{}, false
		}
		row := log.Outages[(r.first+r.read)%len(log.Outages)]
		into := (row.From - r.offset + log.Period) % log.Period
		if r.read == len(log.Outages) || into >= r.length() {
			r.open(r.block + 1)
			continue
		}
		r.read++
		node := log.Copies[r.number][row.Slot]
		o := outage{from: start + into, to: start + into + (row.To - row.From), first: node, last: node + 1}
		if node < 0 || o.from < earliest && o.to <= earliest {
			continue
		}
		if earliest > 0 {
			o.from = max(o.from, earliest)
		}
		return o, true
	}
}

// outageFeed is a source with the outage whose start is in the event queue.
type outageFeed struct {
	source outageSource
	due    outage
}

func (e *Engine) startFailures() {
	if e.cfg.Failures == nil {
		return
	}
	for _, source := range e.cfg.Failures.sources(e.cfg.Cluster, e.cfg.Seed) {
		e.feeds = append(e.feeds, outageFeed{source: source})
		e.scheduleOutage(int32(len(e.feeds) - 1))
	}
}

func (e *Engine) scheduleOutage(id int32) {
	feed := &e.feeds[id]
	o, ok := feed.source.next()
	if ok {
		feed.due = o
		e.events.push(max(0, o.from), evOutageStart, id, 0)
	}
}

// startOutage takes a source's nodes down. Even an outage of no length ends their pods.
func (e *Engine) startOutage(id int32) {
	o := e.feeds[id].due
	e.noteOutage(o.to)
	for node := o.first; node < o.last; node++ {
		if o.from >= 0 {
			e.countFailure(node)
		}
		e.beginOutage(node, DoDown)
		e.events.push(o.to, evOutageEnd, node, 0)
	}
	e.scheduleOutage(id)
}
