package sweep

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAChoiceIsJudgedAtEachSizeDemandAndNetwork(t *testing.T) {
	for _, other := range []Axis{axisOn("nodes", "8", "16"), axisOn("scale.demand", "8", "16"), axisOn("fabric.levels[rack].oversubscription", "8", "16")} {
		for _, c := range []struct {
			name  string
			hours map[string]float64
			want  []string
		}{
			{"a small loss and a large gain", map[string]float64{"first 8": 4, "random 8": 4.2, "first 16": 3, "random 16": 1}, []string{"random"}},
			{"a lead that changes", map[string]float64{"first 8": 4, "random 8": 2, "first 16": 2, "random 16": 4}, nil},
			{"a gain of seconds", map[string]float64{"first 8": 0.01, "first 16": 0.01}, []string{"first", "random"}},
		} {
			s := madeUpSweep([]Axis{axisOn("ties", "first", "random"), other}, func(v map[string]string) float64 { return c.hours[v["ties"]+" "+v[other.Name]] })
			if got := verdictsOf(s)[0].Best; !slices.Equal(got, c.want) {
				t.Errorf("%s over %s: best = %v, want %v", c.name, other.Name, got, c.want)
			}
		}
	}
}

func TestAValueThatLeavesWorkUndoneOnOneSizeCannotWin(t *testing.T) {
	hours := map[string]float64{"first": 1, "random": 9}
	s := madeUpSweep([]Axis{axisOn("ties", "first", "random"), axisOn("nodes", "8", "16")}, func(v map[string]string) float64 { return hours[v["ties"]] })
	s.Today = &Today{At: []int{0, 1}}
	lists.Find(s.Cells[0].Metrics, func(v *metrics.Value) bool { return v.Name == metrics.UndoneJobs }).Number = 1
	if got := verdictsOf(s)[0].Chosen; got != "" {
		t.Errorf("chosen = %q, want none, as the other value is behind today", got)
	}
}

// Queue a has work for three nodes at once, and b for two.
func TestAdviceOnQuotasSaysIfTheyExceedTheCluster(t *testing.T) {
	const site = `queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}],
  workload: {jobs: [{id: j, queue: a, count: 3, gpus: 8, duration: 9h}, {id: k, queue: b, submit: 30h, count: 2, gpus: 8, duration: 9h}]}`
	for axis, wantSentences := range map[string]int{"queues[a].quota.gpu=16,24": 2, "queues[a].quota.gpu=8,16": 0} {
		s := storedSweep(t, fmt.Sprintf(twoRacks, site), axis)
		if got := s.Review(s.AllCells()).onQuotas; len(got) != wantSentences {
			t.Errorf("%s: sentences = %q, want %d", axis, got, wantSentences)
		}
	}
}
