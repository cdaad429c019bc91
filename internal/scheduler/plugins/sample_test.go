package plugins

import (
	"cmp"
	"math/rand"
	"slices"
	"testing"
)

// scan samples node by node. A score of NotFeasible excludes a node.
func scan(scores, order []int32, from int32, enough int) (node, next int32) {
	best, n := int32(NotFeasible), int32(len(scores))
	node, next = -1, from
	for looked, found := int32(0), 0; looked < n && found < enough; looked++ {
		at := order[next]
		next = (next + 1) % n
		if scores[at] == NotFeasible {
			continue
		}
		found++
		if scores[at] > best || scores[at] == best && at < node {
			best, node = scores[at], at
		}
	}
	return node, next
}

// classesOf groups nodes by score, in two classes per score.
func classesOf(s *sampler, scores []int32) (classes []feasibleClass) {
	at := map[[2]int32]int32{}
	for n, score := range scores {
		k := [2]int32{score, int32(n*7) % 3 / 2}
		if score == NotFeasible {
			continue
		}
		if _, ok := at[k]; !ok {
			at[k] = int32(len(classes))
			classes = append(classes, feasibleClass{score: score, class: at[k], first: int32(n)})
		}
		classes[at[k]].size++
		s.groups.File(int32(n), NodeState{kind: at[k]})
		s.toggle(at[k], int32(n))
	}
	return classes
}

func TestSampleAgainstScan(t *testing.T) {
	for _, n := range []int{1, 63, 64, 65, 100, 127, 128, 129, 200, 1000} {
		r := rand.New(rand.NewSource(int64(n)))
		for step := range 500 {
			scores := make([]int32, n)
			full := r.Intn(11) // of ten nodes
			for i := range scores {
				if scores[i] = int32(r.Intn(3)); r.Intn(10) < full {
					scores[i] = NotFeasible
				}
			}
			from, enough := int32(r.Intn(n)), 1+r.Intn(n)
			var order []int32
			for _, node := range r.Perm(n) {
				order = append(order, int32(node))
			}
			if zones := int32(step % 5); zones > 0 { // round-robin
				size := int32(n)/zones + 1
				slices.SortFunc(order, func(a, b int32) int { return int(cmp.Or(a%size-b%size, a-b)) })
			}
			s, ties := newSampler(order, NewGroups[NodeState](n)), []func(int32) uint64{nil, func(n int32) uint64 { return uint64(n) }}
			wantNode, wantNext := scan(scores, order, from, enough)
			node, next := s.sample(classesOf(&s, scores), from, enough, ties[step%2])
			if node != wantNode || next != wantNext {
				t.Fatalf("%d nodes, step %d: %d of them from node %d on: node %d and next %d, want %d and %d", n, step, enough, from, node, next, wantNode, wantNext)
			}
		}
	}
}
