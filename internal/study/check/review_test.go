package check

import (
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
