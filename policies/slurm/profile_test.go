package slurm

import (
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/sim"
)

func TestNextReleaseIsTheFirstTimeThatANodeBecomesUnreserved(t *testing.T) {
	const nodes, times = 70, 30
	r := rand.New(rand.NewPCG(1, 1))
	p := profile{nodes: nodes, answer: newNodeSet(nodes)}
	for cycle := range 50 {
		p.reset()
		var reserved [nodes][times + 1]bool
		for range 200 {
			parts := []part{{node: r.Int32N(nodes)}, {node: r.Int32N(nodes)}}
			from := r.Int64N(times)
			to := min(from+1+r.Int64N(8), times)
			if !p.reserve(sparseSet{}.appendNodes(parts), from, to) {
				continue
			}
			for time := from; time < to; time++ {
				reserved[parts[0].node][time], reserved[parts[1].node][time] = true, true
			}
		}
		for after := range int64(times) {
			asked, want := []int32{r.Int32N(nodes), r.Int32N(nodes)}, int64(sim.Never)
			for _, node := range asked {
				for time := after + 1; time <= times; time++ {
					if reserved[node][time-1] && !reserved[node][time] {
						want = min(want, time)
					}
				}
			}
			if got := p.nextRelease(nodeSetOf(nodes, asked), after); got != want {
				t.Fatalf("cycle %d, nodes %v after %d: %d, want %d", cycle, asked, after, got, want)
			}
		}
	}
}
