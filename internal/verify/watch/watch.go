package watch

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/kube"
)

// Watch accumulates kubectl watch events. Streams of different kinds may be concatenated, because
// only the order of one object's events matters.
type Watch struct {
	Namespace string             // empty selects all namespaces
	Ignored   []kube.Kind        // counts of irrelevant kinds
	objects   map[string]*object // by UID
	named     map[string]*object // by kubectl name; the latest wins
	order     []*object          // in order of first appearance
	seen      int                // number of events read
}

// moment holds a change's receipt time and API timestamp, in Unix nanoseconds. 0 is unknown.
type moment struct {
	received, stamp int64
	first           bool // from the object's first event, so the change may be much older
	guessed         bool // stamp is the object's latest timestamp, not this change's
}

// object is the history of one API object.
type object struct {
	kube.WatchEvent        // latest event
	created         moment // with the receipt time of the first event
	gone            moment // zero until deleted
	changes         []change
	last            int // sequence number of the latest event
}

type change struct {
	moment
	kind        changeKind
	reason      string                       // of an eviction
	node        string                       // of a binding
	assignments []kube.Assignment            // of an admission
	queue       struct{ until, count int64 } // of a requeue
	order       int                          // event sequence number
}

type changeKind uint8

const (
	bound changeKind = iota
	ready
	unready
	succeeded
	failed
	admitted
	moved // reassigned to other nodes while admitted
	cleared
	evicted
	requeued
	deactivated
	activated
	suspended
	unsuspended
	complete
	criteriaMet
	finished
)

// Read reads a file that kubectl printed. The error is a *kube.Error.
func (w *Watch) Read(name string, r io.Reader) error {
	ignored, err := kube.ReadWatch(name, r, w.add)
	w.addIgnored(ignored)
	return err
}

// add applies an event. Stale resource versions, which overlapping watches produce, are skipped.
func (w *Watch) add(s *kube.WatchEvent) error {
	if w.seen++; w.Namespace != "" && s.Namespace != w.Namespace && s.Kind != "Node" {
		return nil
	}
	key := cmp.Or(s.UID, s.String())
	t, known := w.objects[key]
	if !known {
		t = &object{created: moment{received: nanos(s.Received), stamp: nanos(s.Created), first: true}}
		if w.objects == nil {
			w.objects, w.named = map[string]*object{}, map[string]*object{}
		}
		w.objects[key], w.named[s.String()], w.order = t, t, append(w.order, t)
	} else if s.Version > 0 && (s.Version < t.Version || s.Version == t.Version && !s.Gone) {
		return nil
	}
	t.update(s, !known, w.seen)
	t.WatchEvent, t.last = *s, w.seen
	t.Labels, t.Annotations = nil, nil // they can be most of an object, and nothing reads them
	return nil
}

// nanos returns a time as nanoseconds since 1970, 0 for the zero time.
func nanos(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixNano()
}

// update records the changes since the object's previous event.
func (t *object) update(s *kube.WatchEvent, first bool, order int) {
	l := diff{object: t, now: s, first: first, order: order}
	switch {
	case s.Pod != nil:
		l.pod()
	case s.Job != nil:
		l.job()
	case s.Workload != nil:
		l.workload()
	}
	if s.Gone {
		t.gone = l.when(0)
	}
}

// diff pairs an object's previous state with a new event.
type diff struct {
	*object
	now   *kube.WatchEvent
	first bool
	order int
}

// when returns the moment of a change. Without a timestamp or a usable receipt time, it falls back
// to the object's latest timestamp.
func (l *diff) when(stamp int64) moment {
	m := moment{received: nanos(l.now.Received), stamp: stamp, first: l.first}
	if stamp == 0 && (m.received == 0 || l.first) {
		m.guessed, m.stamp = true, max(nanos(l.now.Created), nanos(l.now.Terminated))
		for i := range l.now.Conditions {
			m.stamp = max(m.stamp, nanos(l.now.Conditions[i].Since))
		}
		if l.now.Pod != nil {
			m.stamp = max(m.stamp, nanos(l.now.Pod.Ended))
		}
	}
	return m
}

// note appends a change. Its timestamp replaces the guessed ones directly before it, because
// changes arrive in order.
func (l *diff) note(kind changeKind, stamp int64) *change {
	m := l.when(stamp)
	for i := len(l.changes) - 1; i >= 0 && l.changes[i].guessed && !m.guessed; i-- {
		l.changes[i].stamp, l.changes[i].guessed = m.stamp, false
	}
	l.changes = append(l.changes, change{moment: m, kind: kind, order: l.order})
	return &l.changes[len(l.changes)-1]
}

// since returns a condition's lastTransitionTime, or 0.
func (l *diff) since(name string) int64 {
	if c := l.now.Condition(name); c != nil {
		return nanos(c.Since)
	}
	return 0
}

// becameTrue reports whether a condition turned true, possibly again, since the previous event.
func (l *diff) becameTrue(name string) bool {
	now, was := l.now.Condition(name), l.Condition(name)
	return now != nil && now.True && (was == nil || !was.True || !was.Since.Equal(now.Since))
}

func (l *diff) pod() {
	now, was := l.now.Pod, &kube.PodState{}
	if l.Pod != nil {
		was = l.Pod
	}
	if now.Node != "" && was.Node == "" {
		l.note(bound, l.since("PodScheduled")).node = now.Node
	}
	is, held := isReady(l.now), isReady(&l.WatchEvent)
	switch {
	case now.Phase == "Succeeded" && was.Phase != "Succeeded":
		l.note(succeeded, nanos(now.Ended))
	case now.Phase == "Failed" && was.Phase != "Failed":
		l.note(failed, nanos(now.Ended))
	case is && (!held || l.becameTrue("Ready")):
		l.note(ready, l.since("Ready"))
	case held && !is:
		l.note(unready, cmp.Or(nanos(l.now.Terminated), l.since("Ready")))
	}
}

// isReady reports whether a pod is ready and not terminating.
func isReady(s *kube.WatchEvent) bool {
	return s.Pod != nil && s.Is("Ready") && s.Terminated.IsZero() && !s.Gone && s.Pod.Phase != "Succeeded" && s.Pod.Phase != "Failed"
}

func (l *diff) job() {
	now := l.now.Job
	switch {
	case now.Suspended && l.Job != nil && !l.Job.Suspended:
		l.note(suspended, l.since("Suspended"))
	case !now.Suspended && l.Job != nil && l.Job.Suspended, !now.Suspended && l.Job == nil && !now.Started.IsZero():
		l.note(unsuspended, nanos(now.Started))
	}
	for _, c := range []struct {
		name string
		kind changeKind
	}{{"SuccessCriteriaMet", criteriaMet}, {"Complete", complete}, {"Failed", failed}} {
		if l.becameTrue(c.name) {
			l.note(c.kind, l.since(c.name))
		}
	}
}

func (l *diff) workload() {
	now, was := l.now.Workload, &kube.WorkloadState{Active: true}
	if l.Workload != nil {
		was = l.Workload
	}
	if l.becameTrue("Evicted") || l.now.Is("Evicted") && l.now.Condition("Evicted").Reason != l.Condition("Evicted").Reason {
		l.note(evicted, l.since("Evicted")).reason = l.now.Condition("Evicted").Reason
	}
	if now.Requeues != was.Requeues || !now.RequeueAt.Equal(was.RequeueAt) {
		since := l.since("Evicted")
		if now.RequeueAt.IsZero() && now.Requeues > 0 { // the backoff has ended
			since = l.since("Requeued")
		} else if now.RequeueAt.IsZero() {
			since = l.deactivatedAt()
		}
		c := l.note(requeued, since)
		c.queue.count, c.queue.until = int64(now.Requeues), nanos(now.RequeueAt)
	}
	if now.Active != was.Active {
		kind := deactivated
		if now.Active {
			kind = activated
		}
		l.note(kind, l.deactivatedAt())
	}
	if was.Assignments != nil && now.Assignments == nil {
		l.note(cleared, l.since("QuotaReserved"))
	}
	if l.becameTrue("Admitted") {
		l.note(admitted, l.since("Admitted")).assignments = now.Assignments
	} else if l.now.Is("Admitted") && was.Assignments != nil && !slices.EqualFunc(now.Assignments, was.Assignments, sameHosts) {
		l.note(moved, 0).assignments = now.Assignments
	}
	if l.becameTrue("Finished") {
		l.note(finished, l.since("Finished"))
	}
}

// deactivatedAt returns when the Workload was deactivated, or 0 if unknown.
func (l *diff) deactivatedAt() int64 {
	if c := l.now.Condition("Evicted"); c != nil && c.True && strings.HasPrefix(c.Reason, "Deactivated") {
		return nanos(c.Since)
	}
	if l.now.Is("DeactivationTarget") {
		return l.since("DeactivationTarget")
	}
	return 0
}

func sameHosts(a, b kube.Assignment) bool { return slices.Equal(a.Hosts, b.Hosts) }
