package kueue

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/engine/order"
)

// Each new job falls just before the youngest, which halves the same gap again and again.
func TestLabelsKeepTheOrderOfAgeWhenAGapRunsOut(t *testing.T) {
	const jobs = 100
	k := &admitter{liveJobs: liveJobs{work: make([]workload, jobs), pending: order.NewArena(jobs)}}
	k.queues = []clusterQueue{{waiting: waitingList{arena: k.pending, round: 1}}}
	list := &k.queues[0].waiting
	list.grow(1)

	var want []int32
	for w := range int32(jobs) {
		own := age{time: int64(w), w: w}
		if w == 0 {
			own.time = jobs
		}
		list.push(w, 0, order.Key{Seq: k.labelOf(own)})
		want = append(want, (w+1)%jobs)
	}

	var got []int32
	for w := list.classes[0].First(); w != order.None; w = list.classes[0].Next(w) {
		got = append(got, w)
	}
	if !slices.Equal(got, want) {
		t.Errorf("order %v", got)
	}
}
