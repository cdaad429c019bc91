package fabric

import "testing"

func TestOnlyAnAllReduceOverTwoNVLinkDomainsKeepsItsBandwidth(t *testing.T) {
	p, _ := Lookup("gb200-nvl72")
	for _, c := range []struct {
		op    Collective
		racks int
		share float64 // of DomainBusBW
	}{{AllReduce, 2, 1}, {AllReduce, 3, p.SpanEfficiency}, {AllGather, 2, p.SpanEfficiency}} {
		points, err := Measure(p, c.op, c.racks*p.DomainHosts, p.HostGPUs(), []int64{1 << 40})
		if err != nil {
			t.Fatal(err)
		}
		if got := points[0].BusBW / p.DomainBusBW; got > c.share || got < 0.99*c.share {
			t.Errorf("%+v: %v of the bus bandwidth", c, got)
		}
	}
}
