package cli

import (
	"slices"
	"testing"
)

func TestTheNextCommandLeavesOutOnlyAHarmfulSetting(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "jobs.csv", "id,submit_seconds,duration_seconds,gpus,tenant\n"+
		"a,0,36000,8,red\nb,60,36000,8,red\nc,120,36000,8,red\nd,180,600,8,blue\ne,90000,600,8,blue\n")
	for change, wantsKept := range map[string]bool{"quota.red=8": false, "quota.red=24": true, "demand=2": true} {
		brief, _ := briefOf(t, "run jobs.csv --nodes 4x8 --quotas red=16,blue=8 --policy kueue --replays 1 --set "+change)
		next := nextLines.FindStringSubmatch(brief)
		if next == nil {
			t.Fatalf("%s: the brief has no next command:\n%s", change, brief)
		}
		if isKept := slices.Contains(words(next[1]), change); isKept != wantsKept {
			t.Errorf("%s: the next command %q keeps the change: %t, want %t", change, next[1], isKept, wantsKept)
		}
	}
}
