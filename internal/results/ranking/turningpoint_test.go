package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestProbesReplaceTheSentenceOnTopology(t *testing.T) {
	loses := func(ratio float64) metrics.Probe {
		return metrics.Probe{Oversubscription: ratio, Enough: metrics.DefaultStep}
	}
	pays := func(ratio float64) metrics.Probe {
		return metrics.Probe{Oversubscription: ratio, Enough: metrics.TopologyStep}
	}
	for _, c := range []struct {
		withTopology float64 // minutes, against 25 without
		probes       []metrics.Probe
		want         string
	}{
		{25, []metrics.Probe{pays(8)}, "25m late. Topology starts to pay at about 8:1 uplinks; yours are assumed to be 4:1."},
		{25, []metrics.Probe{loses(8), loses(16)}, "25m late. Topology adds no clear gain, even with 16:1 uplinks."},
		{25, []metrics.Probe{loses(8), {Oversubscription: 16, MayPay: true}}, "25m late. Topology may pay at 16:1 uplinks; yours are assumed to be 4:1."},
		{50, []metrics.Probe{loses(8), loses(16)}, "Topology harms: work finishes 50m late instead of 25m."},
		{10, []metrics.Probe{loses(2)}, "Topology starts to pay at about 4:1 uplinks, which yours are assumed to be."},
		{10, []metrics.Probe{pays(2), loses(1)}, "Topology starts to pay at about 2:1 uplinks; yours are assumed to be 4:1."},
		{10, []metrics.Probe{pays(2), pays(1)}, "Topology pays even with 1:1 uplinks."},
	} {
		today := fromToday("backfill", metrics.DefaultStep, 25)
		today.Setup.Step.GuessedUplinks = &metrics.Uplinks{Oversubscription: 4}
		today.Setup.Step.Probes = c.probes
		f := besideKubernetes(today, fromToday("backfill", metrics.TopologyStep, c.withTopology))
		if got := strings.Join(Conclusion(f), " "); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q in it", got, c.want)
		}
	}
}

func TestALowerMeanWithOverlappingReplaysIsNoTurningPoint(t *testing.T) {
	replayed := func(step metrics.StepName, minutes ...float64) metrics.Run {
		r := fromToday("backfill", step, (minutes[0]+minutes[1])/2)
		for _, m := range minutes {
			r.Replays = append(r.Replays, metrics.Replay{Metrics: metrics.Values{{Name: metrics.WorkDelay, Number: 60 * m}, {Name: metrics.JobDelay, Number: 60 * m}}})
		}
		return r
	}
	today := replayed(metrics.DefaultStep, 90, 130)
	today.Setup.Step.GuessedUplinks = &metrics.Uplinks{Oversubscription: 4}
	today.Setup.Step.Probes = []metrics.Probe{{Oversubscription: 8, Enough: metrics.TopologyStep}}

	const want = "Topology may already pay at the assumed 4:1 uplinks, and clearly does at 8:1."
	if got := besideKubernetes(today, replayed(metrics.TopologyStep, 80, 100)).steps.whenTopologyPays(); got != want {
		t.Error(got)
	}
}
