package cli

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// invalidYAML is no value of any field.
var invalidYAML = []string{"[{when: {minGPUs: 16}", "{a: [", `"unclosed`, "*nowhere", "", "a: b: c"}

// oddValues are YAML, and of the wrong kind for most fields.
var oddValues = []string{"[[]]", "[null]", "[{}]", "{x: null}", "{1: [2]}", "-1", "1e400", "x y", "[a, {b: c}]", "!!binary /w=="}

func TestAnInvalidSetIsRefusedAndNeverCrashes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "jobs.csv", "submit_seconds,duration_seconds,gpus,queue\n0,600,4,a\n60,600,8,b\n")
	write(t, "scenario.yaml", "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: jobs.csv}}")
	inputs := []string{"jobs.csv --nodes 2x2x4", drawnDump(t, false) + " --trace jobs.csv", "scenario.yaml"}

	fields := file.SchemaOf(reflect.TypeFor[file.File]()).Names()
	for _, name := range file.SchemaOf(reflect.TypeFor[file.Workload]()).Names() {
		fields = append(fields, "workload."+name)
	}
	for _, short := range file.ShortNames {
		fields = append(fields, short.Name)
	}

	random := rand.New(rand.NewPCG(1, 0))
	for _, input := range inputs {
		for _, field := range fields {
			exitCode := func(value string) (int, string) {
				args := append(strings.Fields("run --policy gang --steps=false --replays 1 "+input), "--set", field+"="+value)
				return observeRuns(t, args, func(*sim.Config) bool { return false })
			}

			invalid := invalidYAML[random.IntN(len(invalidYAML))]
			if code, errs := exitCode(invalid); code != 2 || !strings.Contains(errs, "--set") {
				t.Errorf("%s with %s=%s: exit code = %d, want 2 and the flag: %s", input, field, invalid, code, errs)
			}
			odd := oddValues[random.IntN(len(oddValues))]
			if code, errs := exitCode(odd); code != 0 && code != 2 {
				t.Errorf("%s with %s=%s: exit code = %d, want 0 or 2: %s", input, field, odd, code, errs)
			}
		}
	}
}
