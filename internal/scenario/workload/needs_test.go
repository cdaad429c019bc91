package workload_test

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
)

func logWith(column, cell string) string {
	return "submit_s,duration_s,gpus," + column + "\n0,60,4," + cell + "\n"
}

func TestALoggedJobWasMeasuredOnTheModelThatItNeeds(t *testing.T) {
	const speeds = "reference: {gpuModel: h100}, speeds: {h100: 2, a100: 1}"
	const pool = ", rules: [{when: {class: {partition: all}}, set: {gpuModels: [a100]}}]"
	const move = ", rules: [{set: {gpuModels: [h100]}}]"
	for name, c := range map[string]struct {
		log, rules string
		measuredOn string
		typical    int64 // of 60 ns
	}{
		"a column":    {logWith("gpu_model", "a100"), "", "a100", 60},
		"a selector":  {logWith("node_selector", "pool=old"), "", "a100", 60},
		"a partition": {logWith("partition", "old"), "", "a100", 60},
		"a pool":      {logWith("partition", "all"), pool, "a100", 60},
		"a moved job": {logWith("partition", "old"), move, "a100", 30},
		"any model":   {logWith("partition", "all"), "", "h100", 67}, // 40 GPUs do the work of 36
	} {
		config := onTwoSizes(t, "trace: log"+c.rules, c.log, speeds).Config
		job := config.Template(0)
		measuredOn, typical := hardware.Of(config).Speeds.MeasuredOn(job), scenario.TypicalTimes(config)(job, 60)
		if measuredOn != c.measuredOn || typical != c.typical {
			t.Errorf("%s: measured on %s, with a typical time of %d, want %s and %d", name, measuredOn, typical, c.measuredOn, c.typical)
		}
	}
}

func TestATrainingModelComputesOnTheModelThatItsJobNeeds(t *testing.T) {
	computeOf := func(column, cell string) int64 {
		return onTwoSizes(t, "trace: log, models: llm", logWith(column, cell)).Config.Template(0).Model.Compute
	}

	onA100, onH100 := computeOf("gpu_model", "a100"), computeOf("gpu_model", "h100")
	if onA100 <= onH100 {
		t.Fatalf("compute time = %d on the A100 and %d on the H100", onA100, onH100)
	}
	if got := computeOf("partition", "old"); got != onA100 {
		t.Errorf("compute time in the partition of the A100s = %d, want %d", got, onA100)
	}
}

func TestSmallNodesMatterOnlyToJobsThatCouldUseThem(t *testing.T) {
	for terms, want := range map[string]bool{
		"":                    true,
		", gpuModels: [h100]": false,
		", partition: new":    false,
	} {
		s := onTwoSizes(t, "jobs: [{id: j, gpus: 8, duration: 1h"+terms+"}]", "")
		if got := s.Warnings.Has("pods-exceed-nodes"); got != want {
			t.Errorf("job with %q: caveat = %t, want %t", terms, got, want)
		}
	}
}
