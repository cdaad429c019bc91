package waitreason

import (
	"cmp"
	"container/heap"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
)

// Longest is the number of the longest waits whose reasons a Tracker is sure to have.
const Longest = 5

// Asking every waiting job at every instant is quadratic in a backlog. After exactQuestions, a Tracker passes over a job until it has
// waited for a firstShare of the longest waits so far, and then asks it whenever its wait has grown by a nextShare.
const exactQuestions, firstShare, nextShare = 50_000, 8, 16

// A Tracker follows a run, and adds up the reasons for which its jobs wait for their first start.
type Tracker struct {
	config    *sim.Config
	waiting   map[int32]*wait
	due       waitsByDue
	longest   []int64 // the Longest waits that have ended, in ns, the shortest first
	main      map[int32]Reason
	questions int
}

// A wait is that of one job. Its times are in ns.
type wait struct {
	job        int32
	since, due int64
	hasEnded   bool

	parts   []part
	last    int   // the position among the parts of its present reason
	counted int64 // the time up to which the parts cover it
}

// A part is the time that a job has waited for one reason.
type part struct {
	Reason
	nanos int64
}

// NewTracker returns one for a run that has not begun.
func NewTracker(c *sim.Config) *Tracker {
	return &Tracker{config: c, waiting: map[int32]*wait{}, main: map[int32]Reason{}}
}

// Record implements sim.Recorder.
func (t *Tracker) Record(x sim.Transition) {
	switch x.Kind {
	case sim.Submit, sim.Release: // a wait counts from the end of any hold
		if earlier := t.waiting[x.Job]; earlier != nil {
			earlier.hasEnded = true
		} else if x.Kind == sim.Release || t.config.Template(int(x.Job)).Carried {
			return
		}
		w := &wait{job: x.Job, since: x.Time, counted: x.Time, due: x.Time}
		if t.questions >= exactQuestions && len(t.longest) == Longest {
			w.due += t.longest[0] / firstShare
		}
		t.waiting[x.Job] = w
		heap.Push(&t.due, w)
	case sim.Barrier, sim.Cancel, sim.Fail, sim.Finish:
		if w := t.waiting[x.Job]; w != nil {
			t.end(w, x.Time)
		}
	default: // the wait goes on
	}
}

// Update asks the jobs that are due. Call it after each step of the engine.
func (t *Tracker) Update(v sim.View) {
	for now := v.Now(); len(t.due) > 0 && t.due[0].due <= now; {
		w := t.due[0]
		if w.hasEnded || v.State(w.job) == sim.Held { // its release begins another wait
			heap.Pop(&t.due)
			continue
		}

		t.questions++
		reason := Of(v, w.job, v.Status(w.job), now)
		if reason.Name == "quota" {
			_, isCluster := QuotaLimit(v, w.job, reason.OfScheduler)
			reason.LacksGPUs = isCluster && AreGPUsBooked(v, w.job, len(t.config.Queues))
		}
		w.count(now)
		w.last = slices.IndexFunc(w.parts, func(p part) bool { return p.Reason == reason })
		if w.last < 0 {
			w.last, w.parts = len(w.parts), append(w.parts, part{Reason: reason})
		}

		w.due = now + 1
		if t.questions >= exactQuestions {
			w.due += (now - w.since) / nextShare
		}
		heap.Fix(&t.due, 0)
	}
}

// count adds the time up to now to the present reason. The time before the first question goes to the first answer.
func (w *wait) count(now int64) {
	if w.parts != nil {
		w.parts[w.last].nanos += now - w.counted
		w.counted = now
	}
}

func (t *Tracker) end(w *wait, now int64) {
	delete(t.waiting, w.job)
	w.hasEnded = true
	nanos := now - w.since
	if len(t.longest) == Longest && nanos < t.longest[0] {
		return
	}

	at, _ := slices.BinarySearch(t.longest, nanos)
	t.longest = slices.Insert(t.longest, at, nanos)
	t.longest = t.longest[max(0, len(t.longest)-Longest):]
	t.keep(w, now)
}

// keep stores the reason whose name has the most time, in its most common form.
func (t *Tracker) keep(w *wait, now int64) {
	if w.parts == nil {
		return
	}
	w.count(now)
	byNanos := func(a, b part) int { return cmp.Compare(a.nanos, b.nanos) }
	ofNames := lists.Map(lists.GroupBy(w.parts, func(p part) string { return p.Name }), func(same []part) part {
		return part{slices.MaxFunc(same, byNanos).Reason, lists.Sum(lists.Map(same, func(p part) int64 { return p.nanos }))}
	})
	t.main[w.job] = slices.MaxFunc(ofNames, byNanos).Reason
}

// Finish returns the main reasons of the longest waits, and of some others, by the positions of their jobs. end is that of the run, in ns.
func (t *Tracker) Finish(end int64) map[int32]Reason {
	for _, w := range t.waiting {
		t.keep(w, max(end, w.counted))
	}
	return t.main
}

// waitsByDue is a heap of the waits by the time of their next question.
type waitsByDue []*wait

func (h *waitsByDue) Len() int           { return len(*h) }
func (h *waitsByDue) Less(i, j int) bool { return (*h)[i].due < (*h)[j].due }
func (h *waitsByDue) Swap(i, j int)      { (*h)[i], (*h)[j] = (*h)[j], (*h)[i] }
func (h *waitsByDue) Push(w any)         { *h = append(*h, w.(*wait)) }

func (h *waitsByDue) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
