package watch

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Watched is the record of a real cluster.
type Watched struct {
	Record
	Begin  time.Time        // time 0 of the record: the first of the scenario's jobs was created
	Coarse bool             // some job has a time with only one-second precision
	Second map[string]int64 // Workload creation time in Unix seconds, by job
	Others []string         // jobs that the scenario does not have
	Hosts  []string         // sorted node names
	GPUs   int64            // milli-GPU of Hosts
	NoPods bool             // no pod was watched
	Notes  []string         // warnings about the quality of the record
}

// Offset returns the sub-second part of time 0 on the cluster's clock, in nanoseconds.
func (w *Watched) Offset() int64 { return int64(w.Begin.Nanosecond()) }

// maxReceiptDelay bounds how long after an object's timestamp a receipt time is still trusted: 1 s
// for the truncation of the timestamp and 1.5 s for delivery.
const maxReceiptDelay = 2500 * int64(time.Millisecond)

// clock chooses between an event's receipt time and its API timestamp.
type clock struct {
	behind int64 // lower bound on how far the receiver's clock lags the cluster's
	zero   int64
	coarse bool // at has returned a time with one-second precision
}

// newClock estimates the skew: no object can be received before its creation timestamp.
func newClock(objects []*object) *clock {
	c := &clock{}
	for _, t := range objects {
		if t.created.received > 0 {
			c.behind = max(c.behind, t.created.stamp-t.created.received)
		}
	}
	return c
}

// live reports whether the watch was running when the object was created.
func (c *clock) live(t *object) bool {
	return t.created.received > 0 && t.created.received+c.behind-t.created.stamp < maxReceiptDelay
}

// at returns the time of a change in Unix nanoseconds. It prefers the receipt time, which is more
// precise, unless the event is stale.
func (c *clock) at(t *object, m moment) int64 {
	if got := m.received + c.behind; m.received > 0 && (m.stamp == 0 || got-m.stamp < maxReceiptDelay && (!m.first || c.live(t))) {
		return got
	}
	c.coarse = true
	return m.stamp
}

// Record builds the record for a scenario's job ids. Time 0 is the creation of the first of these
// jobs. It fails if no job matches or an id is ambiguous.
func (w *Watch) Record(ids []string) (*Watched, error) {
	groups := w.groups()
	if len(groups) == 0 {
		return nil, w.noJobs()
	}
	named, others, err := match(groups, ids)
	if err != nil {
		return nil, err
	}
	out := &Watched{Second: map[string]int64{}}
	c := newClock(w.order)
	for _, u := range named {
		if at := u.submitted(c); c.zero == 0 || at < c.zero {
			c.zero = at
		}
	}
	var order marks
	for _, id := range ids {
		if u := named[id]; u != nil {
			c.coarse = false
			out.Jobs = append(out.Jobs, u.record(c, id))
			out.Coarse = out.Coarse || c.coarse
			order = append(order, u.decisions(c, id)...)
			out.Second[id] = u.second()
		}
	}
	for _, u := range others {
		out.Others = append(out.Others, u.namespace+"/"+u.name)
	}
	slices.Sort(out.Others)
	out.Decisions, out.Begin = order.inOrder(), time.Unix(0, c.zero).UTC()
	out.End = w.end(c)
	w.nodes(out)
	out.Notes, out.NoPods = w.notes(c, named), !w.has(func(t *object) bool { return t.Pod != nil })
	return out, nil
}

// second returns the Workload's creation second, by which Kueue orders its queue, or -1.
func (u *jobGroup) second() int64 {
	if len(u.workloads) == 0 {
		return -1
	}
	return u.workloads[0].Created.Unix()
}

func (u *jobGroup) decisions(c *clock, id string) (list marks) {
	for _, t := range u.workloads {
		for _, x := range t.changes {
			if x.kind == admitted {
				list = append(list, mark{at: c.at(t, x.moment), order: x.order, what: id})
			}
		}
	}
	return list
}

// end returns the time of the last event.
func (w *Watch) end(c *clock) (end int64) {
	for _, t := range w.order {
		ofChanges := lists.Map(t.changes, func(x change) moment { return x.moment })
		for _, m := range append(ofChanges, t.created, t.gone, moment{received: nanos(t.Received)}) {
			if m != (moment{}) {
				end = max(end, c.at(t, m)-c.zero)
			}
		}
	}
	return end
}

func (w *Watch) nodes(out *Watched) {
	for _, t := range w.order {
		if t.Node != nil {
			out.Hosts = append(out.Hosts, t.Name)
			out.GPUs += t.Node.GPUs()
		}
	}
	slices.Sort(out.Hosts)
}
