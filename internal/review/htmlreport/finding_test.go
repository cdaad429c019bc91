package htmlreport

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestFindings(t *testing.T) {
	run := func(policy string, seed uint64, waste, wait, undone, window float64) sample {
		return sample{policy, seed, metrics.Values{{Name: wasted, Number: waste}, {Name: unfinished, Number: undone},
			{Name: "wait.gpus_2_8.p95_seconds", Number: wait}, {Name: "window.seconds", Number: window}}}
	}
	a, b := run("a", 1, 100, 60, 0, 9), run("b", 1, 25, 600, 0, 9)
	for want, samples := range map[string][]sample{
		"b wastes least: 25.0 GPU-hours. That is 75.0 (75.0%) less than a.":                {a, b},
		"Under b the p95 wait is longer for jobs of 2 to 8 GPUs (10m against 1m under a).": {a, b},
		"a wastes 100.0 GPU-hours. This is one seed":                                       {a},
		"a and c waste the same":                                            {a, run("c", 1, 100, 60, 0, 9)},
		"a wastes 100.0 GPU-hours. Not ranked":                              {a, run("c", 1, 0, 0, 2, 1)},
		"c leaves 2 jobs unfinished, and a 0 jobs.":                         {a, run("c", 1, 0, 0, 2, 9)},
		"The seeds agree":                                                   {a, b, run("a", 2, 9, 0, 0, 9), run("b", 2, 8, 0, 0, 9)},
		"disagree. Of 2 seeds, the least waste is under b in 1 and a in 1.": {a, b, run("a", 2, 8, 0, 0, 9), run("b", 2, 9, 0, 0, 9)},
	} {
		if got := strings.Join(findings(samples, "", nil), " "); !strings.Contains(got, want) {
			t.Errorf("want %q in %q", want, got)
		}
	}
}
