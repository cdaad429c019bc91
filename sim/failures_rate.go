package sim

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
)

func (rate *FailureRate) sources(c *topology.Cluster, seed uint64) (list []outageSource) {
	var domains []*renewal
	first, _ := c.DomainsAt(rate.Level)
	for k, id := range domainIDs(c, rate.Level) {
		r := newRenewal(rate, seed, id, &c.Domains[first+int32(k)])
		domains, list = append(domains, r), append(list, r)
	}
	if rate.Crews > 0 && int(rate.Crews) < len(domains) {
		return []outageSource{newWorkshop(domains, rate.Crews)}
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
	failsAt  int64
}

// historyCycles is how many mean cycles a domain has run before time 0. A cluster therefore starts
// with as many nodes down as it has in the long run.
const historyCycles = 8

func newRenewal(rate *FailureRate, seed, id uint64, d *topology.Domain) *renewal {
	cycle := rate.Uptime.Mean/ms + rate.Repair.Mean/ms
	phase := int64(rng.Below(rng.Hash(seed, rng.NodeFault, id, 0), uint64(cycle)))
	r := &renewal{rate: rate, domain: d, seed: seed, id: id}
	r.drawFailure(-historyCycles*cycle - phase)
	return r
}

func (r *renewal) drawFailure(upSince int64) {
	r.drawn++
	r.failsAt = upSince + max(1, r.rate.Uptime.millis(rng.Hash(r.seed, rng.NodeFault, r.id, r.drawn)))
}

// lastMillis is lastOutage in the unit of a renewal.
const lastMillis = lastOutage / ms

// repair ends the outage that is due by a repair from a time on, and draws the next failure. It
// returns the end in ms, and the outage unless that is over before the run.
func (r *renewal) repair(start int64) (end int64, o outage, inRun bool) {
	from := r.failsAt
	end = min(lastMillis, start+r.rate.Repair.millis(rng.Hash(r.seed, rng.NodeRepair, r.id, r.drawn)))
	r.drawFailure(end)
	return end, outage{from: max(from, -1) * ms, to: max(end, 0) * ms, first: r.domain.First, last: r.domain.Last}, from >= 0 || end > 0
}

func (r *renewal) next() (outage, bool) {
	for r.failsAt < lastMillis {
		if _, o, inRun := r.repair(r.failsAt); inRun {
			return o, true
		}
	}
	return outage{}, false
}

// workshop is the source of all domains of a level whose repairs share some crews.
type workshop struct {
	domains  []*renewal
	failures eventHeap // the next of each domain, by its position
	crews    eventHeap // when each is free
}

func newWorkshop(domains []*renewal, crews int32) *workshop {
	w := &workshop{domains: domains}
	for i, r := range domains {
		w.failures.open(r.failsAt, uint64(i)).set(r.failsAt, uint64(i))
	}
	for range crews {
		w.crews = append(w.crews, event{time: -Never})
	}
	return w
}

func (w *workshop) next() (outage, bool) {
	for w.failures[0].time < lastMillis {
		i := w.failures[0].seq
		r := w.domains[i]
		end, o, inRun := r.repair(max(r.failsAt, w.crews[0].time))
		w.failures.replaceFirst(r.failsAt, i)
		w.crews.replaceFirst(end, 0)
		if inRun {
			return o, true
		}
	}
	return outage{}, false
}

func (e *event) set(time int64, seq uint64) { e.time, e.seq = time, seq }

func (h *eventHeap) replaceFirst(time int64, seq uint64) {
	h.pop()
	h.open(time, seq).set(time, seq)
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
