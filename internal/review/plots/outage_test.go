package plots

import (
	"math"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/report/figure"
)

func TestTheQueueRecoversOnceItIsAsShortAsToday(t *testing.T) {
	panel := func(capacity, wanted [5]float64) *figure.Panel {
		var r Run
		for i := range capacity {
			r.intervals = append(r.intervals, metrics.DemandInterval{EndSeconds: 3600 * float64(i+1), Capacity: capacity[i], Wanted: wanted[i]})
		}
		accounts, queues, err := readDemand(&r)
		if err != nil {
			t.Fatal(err)
		}
		p, _ := demandPanel(accounts, queues)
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
