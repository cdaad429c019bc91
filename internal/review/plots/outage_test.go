package plots

import (
	"math"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

func TestTheQueueRecoversOnceItIsAsShortAsToday(t *testing.T) {
	panel := func(capacity, wanted [5]float64) *figure.Panel {
		var intervals metrics.Demand
		for i := range capacity {
			intervals = append(intervals, metrics.DemandInterval{EndSeconds: 3600 * float64(i+1), Capacity: capacity[i], Wanted: wanted[i]})
		}
		d := timelinesOf(intervals)
		p, _ := demandPanel(d.accounts, d.queues)
		p.X.Max = 5 * 3600
		return &p
	}
	today := panel([5]float64{8, 8, 8, 8, 8}, [5]float64{2, 2, 2, 2, 2})

	never := math.Inf(1)
	for _, c := range []struct {
		capacity, wanted [5]float64
		want             *outage
	}{
		{[5]float64{8, 4, 8, 8, 8}, [5]float64{2, 9, 5, 2, 50}, &outage{end: 7200, recovery: 10800, peakGPUs: 9}},
		{[5]float64{8, 4, 8, 8, 8}, [5]float64{2, 9, 5, 5, 5}, &outage{end: 7200, recovery: never, peakGPUs: 9}},
		{[5]float64{8, 4, 4, 4, 4}, [5]float64{2, 2, 2, 2, 2}, &outage{end: never, recovery: never, peakGPUs: 2}},
		{[5]float64{4, 4, 4, 4, 4}, [5]float64{9, 9, 9, 9, 9}, nil},
	} {
		if got := findOutage(today, panel(c.capacity, c.wanted)); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v: outage = %+v, want %+v", c.capacity, got, c.want)
		}
	}
}

func TestTheTimeLineOfAnOutageLeads(t *testing.T) {
	side := func(downGPUHours float64) *ranking.Candidate {
		return &ranking.Candidate{Runs: []*metrics.Run{{Metrics: metricValues("window.gpu_hours.down", downGPUHours)}}}
	}

	for gpusInSecondHour, want := range map[float64]bool{0: true, 8: false} {
		e := ranking.NewEffect("a change", side(0), side(8-gpusInSecondHour))
		today := runOfModels("today", map[string][3]float64{"a": {8, 8, 8}})
		whatIf := runOfModels("what-if", map[string][3]float64{"a": {8, gpusInSecondHour, 8}})

		charts, err := effectCharts(e, nil, []ranking.EffectSide{e.Before, e.After}, []Run{today, whatIf})
		if err != nil {
			t.Fatal(err)
		}
		if got := charts.InOrder()[0]; (got == charts.Demand && got.MustLead) != want {
			t.Errorf("with %v of 8 GPUs up, %q leads, want the time line: %t", gpusInSecondHour, got.Title, want)
		}
	}
}
