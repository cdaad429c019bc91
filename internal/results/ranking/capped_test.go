package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheNoteOnCheckpointsSaysThatACapSavesProgress(t *testing.T) {
	for stopped, want := range map[int]bool{0: false, 3: true} {
		capped, uncapped := logged("a", 100, 1000, 0), logged("b", 1000, 1000, 0)
		capped.Runs[0].Capped = &metrics.Capped{Jobs: stopped}
		uncapped.Runs[0].Metrics = uncapped.Runs[0].Metrics.With(metrics.Values{{Name: lostWork, Number: 50}})
		capped.Runs[0].Setup.NoCheckpoints, uncapped.Runs[0].Setup.NoCheckpoints = true, true

		notes := CheckpointNotes([]*Candidate{&capped, &uncapped})
		if len(notes) != 1 || strings.Contains(notes[0].Text, "the cap") != want {
			t.Errorf("%d stopped jobs: notes = %v; names the cap: want %t", stopped, notes, want)
		}
	}
}

func TestAnEffectNamesTheJobsThatOnlyTheWhatIfFinishes(t *testing.T) {
	today, capped := logged("a", 100, 1000, 0), logged("a", 1000, 1000, 0)
	today.Runs[0].Metrics = metrics.Values{{Name: metrics.UndoneJobs, Number: 2}}.With(today.Runs[0].Metrics)

	if figures, _ := NewEffect("a cap", &today, &capped).figures(false); !strings.HasPrefix(figures, "2 more jobs finish") {
		t.Errorf("figures = %q, want the two jobs first", figures)
	}
}
