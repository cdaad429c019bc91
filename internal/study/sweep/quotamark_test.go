package sweep

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestTheLegendExplainsTheMarkOfIgnoredQuotas(t *testing.T) {
	const fields = "queues: [{name: q, quota: {gpu: 8}}], workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 9h}]}"
	s := storedSweep(t, fmt.Sprintf(twoRacks, fields), "policy=per-pod,gang", "nodes=4,6")
	r := s.Review(s.AllCells())

	want := ranking.QuotaLegend(r.Candidates())
	if got := answer.Texts(briefing{r}.brief().Legend); len(want) != 1 || !slices.Contains(got, want[0]) {
		t.Errorf("legend = %q, want one with %q", got, want)
	}
}
