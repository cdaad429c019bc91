package cli

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
)

// chartsOfDeck returns the content of each picture to which a deck links.
func chartsOfDeck(t *testing.T, name string) map[string]string {
	t.Helper()
	charts := map[string]string{}
	for _, link := range regexp.MustCompile(`!\[\]\((\S+)`).FindAllStringSubmatch(textOf(t, name), -1) {
		charts[link[1]] = contentOf(t, link[1])
	}
	return charts
}

func TestAnEditedDeckKeepsItsCharts(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	const site, plot = "run log.csv --nodes 2x8 --policy kueue --replays 1 ", "plot --kind review -o review.md "
	gangplan(t, exitOK, words(site+"--set demand=1.5 --out more")...)
	gangplan(t, exitOK, words(site+"--set demand=2 --out twice")...)

	gangplan(t, exitOK, words(plot+"more")...)
	write(t, "edited.md", textOf(t, "review.md")+"My remarks.\n")
	want := chartsOfDeck(t, "edited.md")
	gangplan(t, exitOK, words(plot+"twice")...)
	next := chartsOfDeck(t, "review.md")
	if got := chartsOfDeck(t, "edited.md"); !maps.Equal(got, want) || maps.Equal(next, want) {
		t.Errorf("the edited deck lost one of %q, or the next deck has the same charts", slices.Sorted(maps.Keys(want)))
	}

	// Once no deck links to the old charts, they go.
	if err := os.Remove("edited.md"); err != nil {
		t.Fatal(err)
	}
	gangplan(t, exitOK, words(plot+"twice")...)
	if files, _ := filepath.Glob("review-charts/*"); !slices.Equal(files, slices.Sorted(maps.Keys(next))) {
		t.Errorf("the folder has %q, want only %q", files, slices.Sorted(maps.Keys(next)))
	}
}
