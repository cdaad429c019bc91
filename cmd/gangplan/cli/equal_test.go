package cli

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// One question has one answer, whatever the command, format or spelling. Each row asks one in several ways.
func TestEqualQuestions(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, question := range []struct {
		name string
		ask  func(*testing.T)
	}{
		{"the headline of the screen, Markdown, the page and the sentences", askForHeadlineInEachFormat},
		{"size and plan", askSizeAndPlan},
		{"racks, nodes and a shape", askForSizeInEachSpelling},
		{"sweep and plan", askSweepAndPlan},
		{"two first guesses", askWithTwoFirstGuesses},
		{"check and run", askCheckAndRun},
		{"PBS and sacct of one history", askPBSAndSacct},
	} {
		t.Run(question.name, question.ask)
	}
}

// A way is one form of a question, with the data of its answer.
type way[T any] struct {
	name   string
	answer T
}

// expectOneAnswer compares the answer of each way with that of the first.
func expectOneAnswer[T any](t *testing.T, ways ...way[T]) {
	t.Helper()
	if len(ways) < 2 {
		t.Fatalf("the question was asked in %d ways, want at least 2", len(ways))
	}

	first := ways[0]
	for _, other := range ways[1:] {
		if diff := cmp.Diff(first.answer, other.answer, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("the answers differ (- %s, + %s):\n%s", first.name, other.name, diff)
		}
	}
}
