package cli

import (
	"os"
	"regexp"
	"testing"
)

// The manifests of earlier releases have no notices, so compare derives them from the scenario.
func TestNoticesOfEarlierRuns(t *testing.T) {
	inReleasedFiles(t)
	expectCommand(t, "run -f scenario.yaml --set waitForPodsReady.timeout=5m --out new", exitOK, "notices")
	const path = "new/per-pod/manifest.json"
	manifest, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	earlier := regexp.MustCompile(`,\s+"notices": \[[^]]*\]`).ReplaceAllString(string(manifest), "")
	if earlier == string(manifest) {
		t.Fatalf("no notices in %s", manifest)
	}
	write(t, path, earlier)
	expectCommand(t, "compare new/per-pod new/gang --exit-zero", exitOK, "per-pod ignores waitForPodsReady")
}
