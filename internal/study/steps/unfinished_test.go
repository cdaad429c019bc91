package steps

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// passable adds jobs that could pass a waiting one, which a strict queue and a batch scheduler without time limits forbid.
const passable = fragmented + `  - {id: long, submit: 1m, gpus: 6, duration: 10h}
  - {id: both, submit: 2m, gpus: 16, duration: 1m}
  - {id: short, count: 20, submit: 6m, gpus: 1, duration: 10m}
`

func TestAWhatIfStopsOnlyIfTheBriefOmitsItsRow(t *testing.T) {
	for name, c := range map[string]struct {
		scenario string
		replays  int
		want     []string // the policies without figures
	}{
		"spreading is slower":       {fragmented + "today: backfill", 1, []string{"per-pod", "gang"}},
		"another scheduler wins":    {passable + "today: backfill", 1, nil},
		"the user asks for replays": {fragmented + "today: backfill", 2, nil},
		"Kueue is the question":     {fragmented + "today: native-gang", 1, []string{"per-pod"}},
		"the steps lead to Kueue":   {fragmented + "today: per-pod", 1, nil},
		"the steps stand for them":  {fragmented + "today: gang", 1, []string{"per-pod", "gang-topology"}},
		"today's is unknown":        {fragmented, 1, nil},
	} {
		f, err := file.Parse("test", []byte(c.scenario))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		ctx := study.Without(t.Context(), study.SlowerWhatIfs)
		comparison, err := Run(ctx, s, study.Options{Replays: c.replays})
		if err != nil {
			t.Fatal(err)
		}

		var got []string
		for _, run := range study.Compare(s, comparison.Stored()).Runs {
			if run.LacksFigures {
				got = append(got, run.Policy)
			}
			if run.Packed != nil && run.Packed.Setup.StepName() == "" && s.Today().Policy != "per-pod" {
				t.Errorf("%s: the what-if %s has run with packing", name, run.Policy)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: without figures = %q, want %q", name, got, c.want)
		}
	}
}
