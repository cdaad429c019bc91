package record

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/lookback"
)

func TestAQueueWithTheWholeClusterDoesNotStandInForItsTeams(t *testing.T) {
	dir := t.TempDir()
	const log = "tenant,gpus,submit_seconds,duration_seconds\na,8,0,3600\nb,8,60,3600\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	for more, want := range map[string][]string{
		"policies: [slurm]\nslurm: {partitions: [{name: gpu}], mapToQueues: true}": {"a", "b", lookback.Unused},
		"policies: [gang]\nqueues: [{name: default, quota: {gpu: 16}}]":            {"default", lookback.Unused},
	} {
		back := LookBackOf(resolved(t, logIn(t, dir, "log.csv", more)))
		if got := lists.Map(back.Months, func(r lookback.Row) string { return r.Team }); !slices.Equal(got, want) {
			t.Errorf("%s: teams = %q, want %q", more, got, want)
		}
	}
}
