package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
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
	// Crews is how many domains can be under repair at once; the others wait in the order of their
	// failures. 0 is unlimited. With a limit, a domain's outages depend on the size of the cluster.
	Crews int32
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
	// a random stretch of that length, with their slots rotated at random.
	Block int64
}

// Outage is one row of an OutageLog. Its times are ns from the beginning of the log.
type Outage struct {
	Slot     int32 // the recorded node
	From, To int64
	Drain    bool `json:",omitzero"` // the node is only cordoned, so its pods go on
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
	isDrain     bool // they are only cordoned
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
		list = append(list, f.Rates[i].sources(c, seed)...)
	}
	if f.Log == nil {
		return list
	}
	for number, nodes := range f.Log.Copies {
		hasNode := func(o Outage) bool { return nodes[o.Slot] >= 0 }
		resampled := f.Log.Block > 0 && len(f.Log.Outages) > 0 && slices.Max(nodes) >= 0
		if resampled || slices.ContainsFunc(f.Log.Outages, hasNode) {
			list = append(list, newLogReader(f.Log, seed, number))
		}
	}
	return list
}

// outageFeed is a source with the outage whose start is in the event queue.
type outageFeed struct {
	source outageSource
	due    outage
}

// outageFeeds is the capacitySource of Config.Failures.
type outageFeeds struct{ feeds []outageFeed }

func (f *outageFeeds) start(e *Engine, self uint32) {
	if e.cfg.Failures == nil {
		return
	}
	e.endless.on = true
	for i, source := range e.cfg.Failures.sources(e.cfg.Cluster, e.cfg.Seed) {
		f.feeds = append(f.feeds, outageFeed{source: source})
		f.schedule(e, self, int32(i))
	}
}

func (f *outageFeeds) schedule(e *Engine, self uint32, id int32) {
	feed := &f.feeds[id]
	o, ok := feed.source.next()
	if ok {
		feed.due = o
		e.events.push(max(0, o.from), evOutageStart, id, self)
	}
}

func (*outageFeeds) mayAdd(*Engine) bool { return false }

// apply brings a node back, or takes the nodes of a feed down. Even an outage of no length ends their pods.
func (f *outageFeeds) apply(e *Engine, ev event) {
	switch ev.kind {
	case evOutageEnd:
		e.endOutage(ev.id)
		return
	case evDrainEnd:
		e.countCordon(ev.id, -1)
		return
	}
	o := f.feeds[ev.id].due
	e.noteOutage(o.to)
	for node := o.first; node < o.last; node++ {
		if o.isDrain {
			e.countCordon(node, 1)
			e.events.push(o.to, evDrainEnd, node, ev.gen)
			continue
		}
		if o.from >= 0 {
			e.countFailure(node)
		}
		e.beginOutage(node, DoDown)
		e.events.push(o.to, evOutageEnd, node, ev.gen)
	}
	f.schedule(e, ev.gen, ev.id)
}
