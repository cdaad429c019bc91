package runner

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func TestAChangeThatAnAxisOverridesIsNotShared(t *testing.T) {
	whatIf := &study.WhatIf{Changes: []string{"scale.demand=3", "mtbf=9d"}}
	p := &Plan{Axes: []sweep.Axis{{Name: "demand", Paths: []string{"scale.demand"}, Values: []string{"1.5", "2"}}}, evaluator: &study.Evaluator{WhatIf: whatIf}}
	if got := p.fixedChanges(""); len(got) != 1 || !strings.Contains(got[0], "9d") {
		t.Errorf("changes = %q, want only the failures", got)
	}
}
