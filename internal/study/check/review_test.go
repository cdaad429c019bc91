package check

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAGuessedUnitOrLostWorkPassesNoChange(t *testing.T) {
	f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
policies: [gang]`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	change := gate.Review{Changes: []gate.FieldChange{{Effect: gate.Simulated}}}
	s.Warnings = notice.List{coverage.Hole{Lacks: coverage.Load, Detail: "half of the work"}.Note()}
	_, err = Review(t.Context(), change, s, s, Options{})
	if err == nil || !strings.Contains(err.Error(), "half of the work") {
		t.Errorf("with lost work: %v", err)
	}
	for weight, wantsUnit := range map[notice.Weight]bool{notice.StopsAnswer: true, notice.MayChange: false} {
		s.Warnings = notice.List{{Code: notice.AssumedUnit, Weight: weight, Text: "no unit", Remedy: "give --format"}}
		_, err := Review(t.Context(), change, s, s, Options{})
		if (err != nil) != wantsUnit || wantsUnit && !strings.Contains(err.Error(), "give --format") {
			t.Errorf("with the weight %v: %v", weight, err)
		}
	}
}

func TestAReplayThatWaitsFarLongerThanTheLogTestsNothing(t *testing.T) {
	// Each day, the second job waits for eight hours in the replay.
	for recordedHours, want := range map[int]gate.Decision{8: gate.NoWorse, 1: gate.IsUntested} {
		dir, log := t.TempDir(), "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 10 {
			log += fmt.Sprintf("%d,8,8,0\n%[1]d,1,8,%d\n", 24*day, recordedHours)
		}
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o666); err != nil {
			t.Fatal(err)
		}
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}},
workload: {trace: log.csv}, policies: [gang], replays: 1}`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, dir)
		if err != nil {
			t.Fatal(err)
		}

		change := gate.Review{Changes: []gate.FieldChange{{Effect: gate.Simulated}}}
		report, err := Review(t.Context(), change, s, s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if report.Review.Verdict != want || report.Review.Match == nil {
			t.Errorf("a recorded wait of %dh: verdict = %s with the match %v, want %s", recordedHours, report.Review.Verdict, report.Review.Match, want)
		}
	}
}
