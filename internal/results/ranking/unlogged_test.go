package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestMissingTimeLimitsQualifyTheConclusion(t *testing.T) {
	for _, c := range []struct {
		withoutLimit float64
		actual       bool
		want         string
	}{
		{1, true, "The log has no time limits, so it cannot show what wrong limits cost. This compares true run times with an assumed limit of 2d"},
		{0.4, true, "The log has no time limit for 40% of the jobs"},
		{0.01, true, "The choice between a and b"},
		{1, false, "The choice between a and b"},
	} {
		a, b := seeds("a", delays(100)...), seeds("b", delays(100)...)
		a.Runs[0].Setup = &metrics.Setup{Estimates: &metrics.Estimates{WithoutLimit: c.withoutLimit, DefaultTime: "2d"}}
		b.Runs[0].Setup = &metrics.Setup{Estimates: &metrics.Estimates{WithoutLimit: c.withoutLimit, DefaultTime: "1d", Actual: c.actual}}
		f := Rank([]Candidate{a, b})
		isOnScreen := strings.HasPrefix(conclusionOf(f)[0], c.want) || Notes(f).Has(notice.NoTimeLimits)
		if !isOnScreen || !strings.Contains(f.Sentences[0], c.want) {
			t.Errorf("%+v: %q, and at length %q", c, conclusionOf(f), f.Sentences[0])
		}
	}
}

func TestDiscardedWorkRestsOnTheLackOfCheckpoints(t *testing.T) {
	for _, c := range []struct {
		lost       float64
		none, want bool
	}{{50, true, true}, {0.5, true, false}, {50, false, false}} {
		a, b := logged("a", 100, 1000, 0), logged("b", 1000, 1000, 0)
		b.Runs[0].Metrics = b.Runs[0].Metrics.With(metrics.Values{{Name: lostWork, Number: c.lost}})
		a.Runs[0].Setup.NoCheckpoints, b.Runs[0].Setup.NoCheckpoints = c.none, true
		if f := Rank([]Candidate{a, b}); f.notes.Has(notice.LostFromStart) != c.want {
			t.Errorf("%+v: %s", c, f.Sentences[0])
		}
	}
}

func TestADetailOnOtherSchedulersLeavesTheDoubtOfAnEffect(t *testing.T) {
	losing := func(r metrics.Run, gpuHours float64) metrics.Run {
		r.Metrics = r.Metrics.With(metrics.Values{{Name: lostWork, Number: gpuHours}, {Name: submittedWork, Number: 100}})
		r.Setup.NoCheckpoints = true
		return r
	}
	for _, isWhatIf := range []bool{false, true} {
		own := losing(fromToday("backfill", metrics.DefaultStep, 20), 30)
		if isWhatIf {
			before := losing(rowOf("backfill", "", "", 10), 0)
			own.Setup.Baseline = &metrics.Baseline{Changes: []string{"failures"}, Runs: []*metrics.Run{&before}}
		}
		runs := []metrics.Run{losing(rowOf("per-pod", "", "", 50), 60), losing(rowOf("gang", "", "", 50), 60), losing(rowOf("gang-topology", "", "", 50), 30)}
		runs[2].Further = []metrics.Run{own}

		f := Rank(ByPolicy(runs))
		isDetail, isDoubt := Notes(f).Has(notice.LostFromStart), EffectIn(f).Notes().Has(notice.LostFromStart)
		if isDoubt != isWhatIf || isDetail == isWhatIf {
			t.Errorf("what-if %t: the lack of checkpoints is a detail: %t, and a doubt of the effect: %t", isWhatIf, isDetail, isDoubt)
		}
	}
}
