package compare

import (
	"fmt"
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// delayedBy returns a version whose replays have distinct digests, and some job delays in hours.
func delayedBy(hours ...float64) *Version {
	var replays [][3]float64
	for _, h := range hours {
		replays = append(replays, [3]float64{h, h, h})
	}
	v := versionOf(replays)
	for i := range v.Runs[0].Replays {
		v.Runs[0].Replays[i].Digest = fmt.Sprint(i)
	}
	return v
}

func TestTheBoundPairsTheReplays(t *testing.T) {
	// The changes are -2 to 2 hours. Their standard error is √0.5, and t is 2.776 for five values.
	o := Outcome(delayedBy(10, 20, 30, 40, 50), delayedBy(8, 19, 30, 41, 52), Rules{})
	want := 2.776 * math.Sqrt(0.5) * 3600
	if got := o.JobDelay.LargestRise; got == nil || math.Abs(*got/want-1) > 0.001 || o.Replays != 5 {
		t.Errorf("job delay = %+v in %d replays, want a largest rise of %.0f s in 5", o.JobDelay, o.Replays, want)
	}
	if o.WorkDelay.LargestRise != nil {
		t.Errorf("the unknown work delay has the bound %v", *o.WorkDelay.LargestRise)
	}
}

func TestTooFewReplaysGiveNoBound(t *testing.T) {
	repeated := delayedBy(1, 1, 1, 1, 1)
	for i := range repeated.Runs[0].Replays {
		repeated.Runs[0].Replays[i].Digest = "same"
	}
	for name, sides := range map[string][2]*Version{
		"four":               {delayedBy(1, 2, 3, 4), delayedBy(2, 1, 4, 3)},
		"an old baseline":    {delayedBy(1), delayedBy(1, 2, 3, 4, 5)},
		"one run five times": {repeated, repeated},
	} {
		if got := Outcome(sides[0], sides[1], Rules{}).JobDelay.LargestRise; got != nil {
			t.Errorf("%s: bound = %v, want none", name, *got)
		}
	}
}

func TestStudentsT(t *testing.T) {
	for degrees, want := range map[int]float64{4: 2.776, 5: 2.571, 9: 2.262, 19: 2.093, 99: 1.984} {
		if got := studentsT(degrees); math.Abs(got-want) > 0.01 {
			t.Errorf("t(%d) = %.3f, want %.3f", degrees, got, want)
		}
	}
}

func TestFiguresAreMeansUnlessABaselineLacksThem(t *testing.T) {
	requeuing := func(counts ...float64) *Version {
		v := delayedBy(make([]float64, len(counts))...)
		run := v.Runs[0]
		run.Metrics = run.Metrics.With(metrics.Values{{Name: metrics.Requeues, Number: counts[0]}})
		for i, n := range counts {
			run.Replays[i].Figures = metrics.Values{{Name: metrics.Requeues, Number: n}}
		}
		return v
	}
	before, after := requeuing(4, 0), requeuing(1, 9)
	expect := func(wantBefore, wantAfter float64, isOfFirst bool) {
		t.Helper()
		o := Outcome(before, after, Rules{})
		if *o.Requeues.Before != wantBefore || *o.Requeues.After != wantAfter || o.FiguresOfFirstReplay != isOfFirst {
			t.Errorf("requeues go from %v to %v, of the first replay: %v; want %v to %v, %v",
				*o.Requeues.Before, *o.Requeues.After, o.FiguresOfFirstReplay, wantBefore, wantAfter, isOfFirst)
		}
	}
	expect(2, 5, false)

	before.Runs[0].Replays[1].Figures = nil
	expect(4, 1, true)
}
