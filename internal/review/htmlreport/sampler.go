package htmlreport

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// stateOf gives an account its position among the states of timeline.js. Running is 0.
var stateOf = [ledger.Slots]int32{
	ledger.Held: 1, ledger.Starting: 2, ledger.Terminating: 3, ledger.BlockedReserved: 4, ledger.Down: 5,
	ledger.Reserved: 4, ledger.Cordoned: 6, ledger.Spare: 6, ledger.Absent: 6,
}

// use is what a job has of a row in one state. The job is -1 for none or several.
type use struct{ state, job, milli int32 }

// segment is a use during the ticks [from, to).
type segment struct {
	use
	from, to int64
}

// sampler records the allocations at every multiple of a tick.
type sampler struct {
	rowOf      []int32 // by node; -1 without GPUs
	tick       int64   // ns
	aggregated bool    // rows are groups of hosts, and jobs are not told apart
	rows       [][]segment
	count      int

	open    [][]int // by row: the segments of the last sample
	present [][]use
	spare   []int
}

func newSampler(l *layout, tick int64, aggregated bool) *sampler {
	n := len(l.rows)
	return &sampler{rowOf: l.rowOf, tick: tick, aggregated: aggregated,
		rows: make([][]segment, n), open: make([][]int, n), present: make([][]use, n)}
}

func ceilDiv(a, b int64) int64 { return a/b + min(1, a%b) }

// add records a state that holds for the ticks [from, to).
func (s *sampler) add(list []sim.Allocation, from, to int64) {
	for _, a := range list {
		row, u := s.rowOf[a.Node], use{stateOf[a.Account], a.Job, int32(a.GPUs)}
		if row < 0 || u.milli == 0 {
			continue
		}
		if s.aggregated {
			u.job = -1
		}
		if i := slices.IndexFunc(s.present[row], func(o use) bool { return o.job == u.job && o.state == u.state }); i >= 0 {
			s.present[row][i].milli += u.milli
		} else {
			s.present[row] = append(s.present[row], u)
		}
	}
	for row, uses := range s.present {
		segments, open, next := s.rows[row], s.open[row], s.spare[:0]
		if s.aggregated { // a row's states change together, so that they are stacked in one order
			slices.SortFunc(uses, func(a, b use) int { return cmp.Compare(a.state, b.state) })
			if !slices.EqualFunc(open, uses, func(i int, u use) bool { return segments[i].use == u }) {
				open = open[:0]
			}
		}
		for _, u := range uses {
			if k := slices.IndexFunc(open, func(i int) bool { return segments[i].use == u }); k >= 0 {
				segments[open[k]].to, next = to, append(next, open[k])
			} else {
				next, segments = append(next, len(segments)), append(segments, segment{u, from, to})
				s.count++
			}
		}
		s.rows[row], s.open[row], s.present[row], s.spare = segments, next, uses[:0], open
	}
}

// coarsen keeps every n-th sample.
func (s *sampler) coarsen(n int64) {
	s.tick, s.count = s.tick*n, 0
	for row, segments := range s.rows {
		kept := segments[:0]
		for _, g := range segments {
			if g.from, g.to = ceilDiv(g.from, n), ceilDiv(g.to, n); g.from < g.to {
				kept = append(kept, g)
			}
		}
		s.rows[row], s.count = kept, s.count+len(kept)
	}
}

// panel watches the replay of one policy.
type panel struct {
	name, detail   string // of its heading
	run            *metrics.Run
	result         *sim.Result // nil until the replay has ended
	from, to, end  int64       // of the timeline, and the run's own end
	byHost, byRack *sampler    // byHost is nil if the run is too large for it
	list           []sim.Allocation

	reasons   map[int32]waitreason.Reason // see Waited
	longWaits []longWait
}

// mostSegments bounds the memory of a panel. A page could not hold more.
const mostSegments = 1 << 20

// Record ignores transitions: placeholders, holds and terminations have none.
func (p *panel) Record(sim.Transition) {}

// Between implements study.Watcher.
func (p *panel) Between(v sim.View, from, to int64) {
	p.sample(from, to, func(list []sim.Allocation) []sim.Allocation { return v.AppendWithheld(v.AppendAllocations(list)) })
}

// During implements study.AllocationWatcher. A log has no period that begins with the run's end unless that changes something.
func (p *panel) During(from, to int64, appendAll func([]sim.Allocation) []sim.Allocation) {
	if from < p.end && p.end < to {
		p.sample(from, p.end, appendAll)
		from = p.end
	}
	p.sample(from, to, appendAll)
}

// sample takes the samples that fall into a period.
func (p *panel) sample(from, to int64, appendAll func([]sim.Allocation) []sim.Allocation) {
	listed := false
	for _, s := range []*sampler{p.byHost, p.byRack} {
		if s == nil {
			continue
		}
		first, last := ceilDiv(max(from, p.from)-p.from, s.tick), ceilDiv(max(p.from, min(to, p.to))-p.from, s.tick)
		if first >= last {
			continue
		}
		if !listed {
			p.list, listed = appendAll(p.list[:0]), true
		}
		if from >= p.end { // as in the ledger of an extended run
			p.list = slices.DeleteFunc(p.list, func(a sim.Allocation) bool { return a.Account == ledger.Terminating })
		}
		s.add(p.list, first, last)
	}
	if p.byHost != nil && p.byHost.count > mostSegments {
		p.byHost = nil
	}
}
