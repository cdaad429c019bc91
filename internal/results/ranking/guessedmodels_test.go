package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func logged(name string, delay, work, stalls float64) Candidate {
	c := seeds(name, delays(delay)...)
	r := c.Runs[0]
	r.Metrics = metrics.Values{{Name: submittedWork, Number: work}, {Name: "gpu_hours.stall_locality", Number: stalls}}.With(r.Metrics)
	r.Setup, c.Scenario = &metrics.Setup{LoggedUnder: "gang", GuessedModels: true, Sizes: "same"}, name
	return c
}

func TestAGainByGuessedModelsIsShownAsSuch(t *testing.T) {
	for _, c := range []struct {
		stalls        float64
		guessed, want bool
	}{{50, true, true}, {10.5, true, false}, {50, false, false}} {
		a, b := logged("a", 100, 1000, 10), logged("b", 1000, 1000, c.stalls)
		b.Runs[0].Setup.GuessedModels = c.guessed
		if f := Rank([]Candidate{a, b}); f.notes.Has(notice.GuessedModels) != c.want {
			t.Errorf("%+v: %s", c, f.Sentences[0])
		}
	}
}

func TestTwoCalibrationsAreRankedOnlyIfTheyFindTheSameWork(t *testing.T) {
	for work, want := range map[float64]string{995: "Use a.", 900: "no winner, because the scenarios assume different network stalls"} {
		f := Rank([]Candidate{logged("a", 100, 1000, 0), logged("b", 1000, work, 1000-work)})
		if !strings.Contains(f.Sentences[0], want) {
			t.Errorf("%v GPU-hours: %s", work, f.Sentences[0])
		}
	}
}

func TestTheGainByGuessedModelsIsThatOfTheWinner(t *testing.T) {
	f := Rank([]Candidate{logged("a", 100, 1000, 20), logged("b", 1000, 1000, 10), logged("c", 2000, 1000, 70)})
	if got := f.notes.Only(notice.GuessedModels)[0].Text; !strings.HasPrefix(got, "a spends 50.0 fewer GPU-hours waiting for the network than c") {
		t.Error(got)
	}
}

func TestATallySaysWhereTheGainByGuessedModelsIs(t *testing.T) {
	f := Rank([]Candidate{logged("a", 100, 1000, 20), logged("b", 1000, 1000, 70)})
	notes := TallyNotes([]Case{{Setting: "10 nodes", Finding: f}}, f.all)
	if got := notes.Only(notice.GuessedModels)[0].Short; !strings.HasPrefix(got, "With 10 nodes, a spends 50.0") {
		t.Error(got)
	}
}

func TestARankingOfTwoCalibrationsSaysWhatItLacks(t *testing.T) {
	for work, want := range map[float64]bool{995: true, 1000: false} {
		a, b := logged("a", 100, 1000, 0), logged("b", 1000, work, 5)
		a.Policy, b.Policy = "gang-topology", "gang"
		if f := Rank([]Candidate{a, b}); f.notes.Has(ownRunTimes) != want {
			t.Errorf("%v GPU-hours: %q", work, f.Sentences)
		}
	}
}
