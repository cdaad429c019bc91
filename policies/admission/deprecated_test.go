//lint:file-ignore SA1019 This file checks that the deprecated names keep working.

package admission

import (
	"testing"

	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/sim/quota"
)

var _ func(Rules, *quota.Tree, []Workload) *Kernel = New

var _ = Kernel{Room: Room(nil), Locals: Locals(nil)}

// The head of a BestEffortFIFO queue that cannot be admitted is set aside until a wake-up;
// that of a StrictFIFO queue stays.
func TestReturn(t *testing.T) {
	for _, s := range []quota.Strategy{quota.BestEffortFIFO, quota.StrictFIFO} {
		k := one(gpus(4), wants(9, 0), wants(1, 0))
		k.Work[1].Rank = 1
		q := NewQueue(order.NewArena(2), s)
		k.Push(&q, 0)
		k.Push(&q, 1)
		k.Return(&q, k.Cycle([]int32{q.Head()})[0])
		if strict := s == quota.StrictFIFO; (q.Head() == 0) != strict || (len(q.Aside()) == 0) != strict {
			t.Errorf("%s: the head is %d, %v inadmissible", s, q.Head(), q.Aside())
		}
		if k.Wake(&q); q.Head() != 0 || len(q.Active()) != 2 {
			t.Errorf("%s: after the wake-up %v", s, q.Active())
		}
	}
}

// A preemptor keeps the head of its queue, also when it was set aside in between.
func TestSticky(t *testing.T) {
	k := one(gpus(4), wants(1, 0), wants(1, 0))
	k.Work[0].Priority, k.Work[1].Rank = 5, 1
	q := NewQueue(order.NewArena(2), quota.BestEffortFIFO)
	k.Push(&q, 0)
	k.Push(&q, 1)
	k.Return(&q, &Entry{Workload: 1, Requeue: PendingPreemption})
	if q.Head() != 1 {
		t.Error("the preemptor lost its turn")
	}
	k.Return(&q, &Entry{Workload: 1})
	if q.Head() != 0 {
		t.Error("a preemptor that is inadmissible is still head")
	}
	if k.Wake(&q); q.Head() != 1 {
		t.Error("the preemptor is forgotten")
	}
	if q.Remove(1); q.Head() != 0 {
		t.Error("an admitted preemptor is still head")
	}
}
