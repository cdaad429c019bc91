package volcano

import (
	"cmp"
	"container/heap"

	"github.com/gangplan/gangplan/policies/internal/batch"
)

// priorityQueue is a binary heap. As in Volcano, it is not repaired when a share changes, which
// decides the order of preemptors and victims.
type priorityQueue[T any] struct {
	items   []T
	compare func(a, b T) int
}

func (q *priorityQueue[T]) Len() int           { return len(q.items) }
func (q *priorityQueue[T]) Less(i, j int) bool { return q.compare(q.items[i], q.items[j]) < 0 }
func (q *priorityQueue[T]) Swap(i, j int)      { q.items[i], q.items[j] = q.items[j], q.items[i] }

// Push and Pop pass no values, which would be allocated. Use push and pop.
func (q *priorityQueue[T]) Push(any) {}
func (q *priorityQueue[T]) Pop() any { q.items = q.items[:len(q.items)-1]; return nil }

func (q *priorityQueue[T]) push(x T) {
	q.items = append(q.items, x)
	heap.Push(q, nil)
}

func (q *priorityQueue[T]) pop() T {
	x := q.items[0]
	heap.Pop(q)
	return x
}

func (q *priorityQueue[T]) reset(items []T) {
	q.items = q.items[:0]
	for _, x := range items {
		q.push(x)
	}
}

// adopt orders a slice in place. Its layout differs from that of reset, so the order must be total.
func (q *priorityQueue[T]) adopt(items []T) {
	q.items = items
	heap.Init(q)
}

// fillHeaps orders the valid jobs that keep accepts, and the queues that have any.
func (s *scheduler) fillHeaps(jobs []*job, keep func(*job) bool) {
	for _, j := range jobs {
		if s.isValid(j) && keep(j) {
			s.pushJob(j)
		}
	}
}

func (s *scheduler) pushJob(j *job) {
	if j.queue.jobHeap.push(j); j.queue.jobHeap.Len() == 1 {
		s.queueHeap.push(j.queue)
	}
}

func (s *scheduler) compareQueues(a, b *queue) int {
	if !s.ordersQueues {
		return cmp.Compare(a.index, b.index)
	}
	x, y := branches(a, b)
	return cmp.Or(cmp.Compare(b.spec.priority, a.spec.priority), cmp.Compare(x.share(), y.share()),
		batch.TrueFirst(!x.bestEffort, !y.bestEffort), cmp.Compare(a.index, b.index))
}

func (s *scheduler) compareJobs(a, b *job) int {
	if c := s.compareByPlugins(a, b); c != 0 {
		return c
	}
	return compareAge(a, b)
}

func compareAge(a, b *job) int {
	if a.created != b.created {
		return cmp.Compare(a.created, b.created)
	}
	return cmp.Or(cmp.Compare(a.serial, b.serial), cmp.Compare(a.id, b.id))
}

func (s *scheduler) compareByPlugins(a, b *job) (c int) {
	for i := 0; i < len(s.jobOrder) && c == 0; i++ {
		switch plugin := s.jobOrder[i]; {
		case plugin == "priority":
			c = cmp.Compare(b.priority, a.priority)
		case plugin == "gang":
			c = batch.TrueFirst(!a.reaches((*role).ready, false), !b.reaches((*role).ready, false))
		default:
			c = cmp.Compare(s.shareOf(a), s.shareOf(b))
		}
	}
	return c
}

// index returns a pod's index within its role.
func (s *scheduler) index(pod int32) int32 { return pod - s.v.FirstPod(s.v.SetOf(pod)) }

// comparePods orders by index before name, so that roles interleave.
func (s *scheduler) comparePods(a, b int32) int {
	name := func(pod int32) string {
		j := s.jobOf(pod)
		return s.v.Template(j.id).PodSets[s.v.SetOf(pod)-j.firstSet].Name
	}
	return cmp.Or(cmp.Compare(s.index(a), s.index(b)), compareAge(s.jobOf(a), s.jobOf(b)),
		cmp.Compare(name(a), name(b)), cmp.Compare(a, b))
}

// orderVictims fills victimHeap with the victims for a pod.
func (s *scheduler) orderVictims(victims []int32, preemptor int32) {
	s.preemptorQueue = s.jobOf(preemptor).queue
	s.victimHeap.reset(victims)
}

// compareVictims reverses the orders of queues, of jobs without their age, and of pods.
func (s *scheduler) compareVictims(a, b int32) int {
	x, y := s.jobOf(a), s.jobOf(b)
	if x.queue != y.queue {
		return cmp.Or(compareKinship(x.queue, y.queue, s.preemptorQueue), s.compareQueues(y.queue, x.queue))
	}
	return cmp.Or(s.compareByPlugins(y, x), s.comparePods(b, a))
}
