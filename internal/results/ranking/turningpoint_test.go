package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAWinThatNeedsGuessedFlowsIsNoTurningPoint(t *testing.T) {
	today := fromToday("backfill", metrics.DefaultStep, 25)
	today.Setup.Step.GuessedUplinks = &metrics.Uplinks{Oversubscription: 1}
	today.Setup.Step.Probes = []metrics.Probe{{Oversubscription: 8}, {Oversubscription: 16}}
	steps := besideKubernetes(today, fromToday("backfill", metrics.TopologyStep, 25)).steps
	for flows, want := range map[int]float64{0: 1, 16: 0} {
		steps.Recommendation = &metrics.Recommendation{NarrowUplinks: &metrics.NarrowUplinks{Oversubscription: 1, Flows: flows}}
		if got := steps.turningPoint(); got != want {
			t.Errorf("with %d guessed flows, the turning point is %g, want %g", flows, got, want)
		}
	}
}

func TestProbesGiveTheRatioFromWhichTopologyPays(t *testing.T) {
	loses := func(ratio float64) metrics.Probe {
		return metrics.Probe{Oversubscription: ratio}
	}
	pays := func(ratio float64) metrics.Probe {
		return metrics.Probe{Oversubscription: ratio, Pays: true}
	}
	for _, c := range []struct {
		withTopology float64 // minutes, against 25 without
		probes       []metrics.Probe
		want         string
	}{
		{25, []metrics.Probe{pays(8)}, "shortens delays if the uplinks carry about 1/8 of that bandwidth (8:1)"},
		{25, []metrics.Probe{loses(8), loses(16)}, "does not clearly shorten delays even if the uplinks carry only 1/16 of that bandwidth (16:1)"},
		{25, []metrics.Probe{loses(8), {Oversubscription: 16, MayPay: true}}, "may shorten delays if the uplinks carry 1/16 of that bandwidth (16:1)"},
		{10, []metrics.Probe{loses(2)}, "shortens delays if the uplinks carry about 1/4 of that bandwidth (4:1)"},
		{10, []metrics.Probe{pays(2), loses(1)}, "shortens delays if the uplinks carry about 1/2 of that bandwidth (2:1)"},
	} {
		today := fromToday("backfill", metrics.DefaultStep, 25)
		today.Setup.Step.GuessedUplinks = &metrics.Uplinks{Oversubscription: 4}
		today.Setup.Step.Probes = c.probes
		topology := fromToday("backfill", metrics.TopologyStep, c.withTopology)
		if c.withTopology < 25 {
			recommend(today, topology, "place jobs by topology", "topology")
		}
		f := besideKubernetes(today, topology)
		if got := f.steps.whenTopologyPays(); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q in it", got, c.want)
		}
	}
}
