package sweep

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/format/staging"
)

func TestThePageOfAnotherStudyStaysUntilTheNewOneIsFinished(t *testing.T) {
	dir := finished(t, planOf(t, "matrix: {policy: [gang], seed: [1]}"), 1)
	if err := staging.WriteFiles(dir, []staging.File{{Name: Page, Data: []byte("<!doctype html>\n")}}); err != nil {
		t.Fatal(err)
	}
	hasPage := func() bool {
		_, err := os.Stat(filepath.Join(dir, Page))
		return err == nil
	}

	other := planOf(t, "matrix: {policy: [gang], seed: [2]}")
	run(t, other, Options{Dir: dir})
	finish(t, other, dir)
	if !hasPage() {
		t.Fatal("the page is gone before a new one is written")
	}
	if err := other.RemoveOutdatedPage(dir); err != nil || hasPage() {
		t.Errorf("error = %v, page stays = %v; want it removed by a sweep that writes none", err, hasPage())
	}
}
