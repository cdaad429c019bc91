package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestReplaysDoNotConfirmOneDrawOfMadeUpJobs(t *testing.T) {
	for name, c := range map[string]struct {
		row           func(string, ...measures) Candidate
		isDrawn, want bool
	}{
		"replays of made-up jobs": {replays, true, true},
		"seeds of made-up jobs":   {seeds, true, false},
		"replays of a log":        {replays, false, false},
	} {
		rows := []Candidate{c.row("a", delays(100, 200, 300)...), c.row("b", delays(4000, 5000, 6000)...)}
		for _, row := range rows {
			if c.isDrawn {
				row.Runs[0].Setup = &metrics.Setup{Drawn: &demand.Expected{Mix: "llm"}}
			}
		}
		if notes := Notes(Rank(rows)); notes.Has(notice.Chance) != c.want {
			t.Errorf("%s: notes = %v, has a caveat on chance: want %t", name, notes, c.want)
		}
	}
}
