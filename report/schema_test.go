package report

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

// YAML and JSON decode to the same value.
func TestYAMLIsTheJSON(t *testing.T) {
	d := sampleDocument()
	d.Warnings = append(d.Warnings, notice.Each("odd", notice.MayChange, "quotes \" ' : # - and\nlines", "", "true", "1e3", "~", "ünï <&>")...)
	var fromJSON, fromYAML any
	if err := json.Unmarshal([]byte(render(t, "json", d)), &fromJSON); err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal([]byte(render(t, "yaml", d)), &fromYAML); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(floats(fromYAML), fromJSON) {
		t.Error("the YAML says something else than the JSON")
	}
}

// floats makes every number a float64, as JSON has them.
func floats(v any) any {
	switch v := v.(type) {
	case int:
		return float64(v)
	case int64: // where int has 32 bits
		return float64(v)
	case []any:
		for i := range v {
			v[i] = floats(v[i])
		}
	case map[string]any:
		for k := range v {
			v[k] = floats(v[k])
		}
	}
	return v
}

// The same runs give the same text in every format, run after run.
func TestDeterminismOfRenderings(t *testing.T) {
	document := func() *Document {
		d := &Document{Scenario: "gridlock"}
		for _, policy := range []string{"per-pod", "gang", "gang-topology"} {
			r, _ := reporttest.Simulate(t, policy, nil, reporttest.DeadlockingJobs()...)
			d.Runs = append(d.Runs, NewRun(policy, r, nil))
		}
		return d
	}
	for _, format := range Formats() {
		first, second := render(t, format, document()), render(t, format, document())
		if first != second {
			t.Errorf("%s differs from one run to the next", format)
		}
	}
}

func TestYAMLKeepsUnicodeAndLongLines(t *testing.T) {
	long := strings.Repeat("word ", 50)
	got := render(t, "yaml", &Document{Scenario: `🚀 \U0001F680 ` + long})
	if want := `scenario: "🚀 \\U0001F680 ` + long + "\"\nruns: null\n"; !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q before the answer", got, want)
	}
}
