package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEachSweepOfALogGetsANewFolder(t *testing.T) {
	writeDays(t, true)
	for _, folder := range []string{"sweep", "sweep-2"} {
		oneLineBrief(t, "sweep log.csv --nodes 4x8 --policy backfill --vary nodes=4,5 --plots=false")
		if _, err := os.Stat(filepath.Join(folder, "sweep.json")); err != nil {
			t.Error(err)
		}
	}
}

func TestTheNextCommandSpellsThePolicyAsTheUserDid(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	brief := oneLineBrief(t, "sweep log.csv --nodes 4x8 --policy kueue --vary nodes=4,5")
	if !strings.Contains(brief, "gangplan plan log.csv --nodes 4x8 --policy kueue") {
		t.Error(brief)
	}
}
