package plan

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/size"
)

const expectedWork = `cluster: {synthetic: {hosts: 30, gpus: 8}}
workload: {jobs: [{id: a, gpus: 8, duration: 6h, count: 60, submitEvery: 2h, arrivals: random}]}
`

func TestThePlanOfANewClusterBuysAllItsNodes(t *testing.T) {
	p := planOf(t, expectedWork)
	if n := p.Nodes; p.Kind != answer.Buy || !p.IsWhole || n.Today != 0 || *n.ToBuy != *n.AsIs || *n.AsIs >= 30 {
		t.Errorf("kind = %s, nodes = %+v, want a purchase of all nodes, and fewer than the guess", p.Kind, n)
	}
	if want := []string{"delay.work_seconds <= 1h"}; !slices.Equal(p.Targets, want) {
		t.Errorf("targets = %v, want %v", p.Targets, want)
	}
	if found := p.steps.asIs.answer; found.Needed != 9 || len(found.Seeds) != 10 {
		t.Errorf("a size needs %d of the seeds %v, want nine of ten", found.Needed, found.Seeds)
	}
}

func TestANewClusterWithoutASize(t *testing.T) {
	for want, text := range map[size.Obstacle]string{
		NoSize:            expectedWork + "timing: {bind: 2h}",
		size.DoubtfulLoad: strings.Replace(expectedWork, "{jobs:", "{holes: [{lacks: other-users, detail: one team}], jobs:", 1),
	} {
		if p := planOf(t, text); p.Kind != answer.CannotTell || p.Obstacle != want || p.Nodes.ToBuy != nil {
			t.Errorf("kind = %s, obstacle = %q, nodes = %+v, want no size because of %q", p.Kind, p.Obstacle, p.Nodes, want)
		}
	}
}
