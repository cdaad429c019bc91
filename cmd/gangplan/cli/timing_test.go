package cli

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// timingRow matches a row of the documented timing table: fields and their values.
var timingRow = regexp.MustCompile("(?m)^\\| (`[^|]*`) \\| ([^|]*) \\| [^|]+ \\|$")

// timingFields returns the documented fields as YAML overrides.
func timingFields(t *testing.T) (fields []string) {
	t.Helper()
	text, err := os.ReadFile("../../../docs/reference/latencies.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range timingRow.FindAllStringSubmatch(string(text), -1) {
		names, values := strings.Split(m[1], ", "), strings.Split(m[2], ", ")
		if len(names) != len(values) {
			t.Fatalf("%s has the values %s", m[1], m[2])
		}
		for i := range names {
			fields = append(fields, strings.Trim(names[i], "`")+": "+values[i])
		}
	}
	return fields
}

// underPreset writes overrides of a preset. Dotted names become nested mappings.
func underPreset(preset string, fields []string) string {
	var flat, start []string
	for _, f := range fields {
		if inner, ok := strings.CutPrefix(f, "start."); ok {
			start = append(start, inner)
		} else {
			flat = append(flat, f)
		}
	}
	flat = append([]string{"preset: " + preset}, flat...)
	if len(start) > 0 {
		flat = append(flat, "start: {"+strings.Join(start, ", ")+"}")
	}
	return "{" + strings.Join(flat, ", ") + "}"
}

func timingOf(t *testing.T, timing string) sim.Timing {
	t.Helper()
	f, err := file.Parse("timing", fmt.Appendf(nil, `apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: n1, gpus: 8}]}
workload: {jobs: [{id: a, duration: 1h, gpus: 1}]}
policies: [gang]
timing: %s
`, timing))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, "")
	if err != nil {
		t.Fatal(err)
	}
	got := s.Config.Timing
	got.Name = sim.Kubernetes.Name
	return got
}

// Every documented field is valid and has the preset's value.
func TestTimingDocsFields(t *testing.T) {
	for _, field := range timingFields(t) {
		t.Run(field, func(t *testing.T) {
			if got := timingOf(t, underPreset("kubernetes", []string{field})); got != sim.Kubernetes {
				t.Errorf("the preset says otherwise: %+v, with %s %+v", sim.Kubernetes, field, got)
			}
		})
	}
}

// The documented fields cover the whole preset.
func TestTimingDocsComplete(t *testing.T) {
	if got := timingOf(t, underPreset("instant", timingFields(t))); got != sim.Kubernetes {
		t.Errorf("the fields of the docs are %+v\nand the preset is       %+v", got, sim.Kubernetes)
	}
}
