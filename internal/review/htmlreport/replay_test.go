package htmlreport

import (
	"errors"
	"io"
	"testing"

	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/replay"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func oneJobOf(t *testing.T, duration string) *file.File {
	t.Helper()
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, policies: [gang],
workload: {jobs: [{id: j, gpus: 8, duration: `+duration+`}]}}`))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// storedWith stores the run of one scenario with the text of another, as if a later version simulated that text differently.
func storedWith(t *testing.T, run, text *file.File) []*rundir.Run {
	t.Helper()
	s, err := scenario.ResolveWith(run, nil)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	other, err := scenario.ResolveWith(text, nil)
	if err != nil {
		t.Fatal(err)
	}
	source, err := other.Text()
	if err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	outcomes[0].Source = rundir.NewSource(source, other.KueueRelease())
	if _, err := study.Save(dir, *study.Manifest("v1", s), outcomes); err != nil {
		t.Fatal(err)
	}
	runs, err := rundir.OpenAll(dir)
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

func TestARunKeepsATimelineIfItsReplayDiffers(t *testing.T) {
	for duration, differs := range map[string]bool{"2h": false, "1h": true, "5h": true} {
		runs := storedWith(t, oneJobOf(t, "2h"), oneJobOf(t, duration))
		p, err := Runs(t.Context(), [][]*rundir.Run{runs}, Options{})
		if err != nil || p.timeline == nil || p.timeline.isLater != differs {
			t.Fatalf("a replay of %s gives the error %v, or no timeline with isLater = %t", duration, err, differs)
		}
		if err := p.Write(io.Discard); err != nil {
			t.Error(err)
		}
	}
}

func TestAnotherScenarioThanThatOfTheRunIsAnError(t *testing.T) {
	runs := storedWith(t, oneJobOf(t, "2h"), oneJobOf(t, "2h"))
	_, err := Runs(t.Context(), [][]*rundir.Run{runs}, Options{Replay: replay.Options{File: oneJobOf(t, "1h")}})
	if !errors.Is(err, replay.ErrDiffers) {
		t.Errorf("error = %v, want %v", err, replay.ErrDiffers)
	}
}
