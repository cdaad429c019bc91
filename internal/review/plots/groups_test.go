package plots

import (
	"fmt"
	"testing"
)

func TestTenantsAndBacktest(t *testing.T) {
	jobs := []job{jobWithWait(0), jobWithWait(3600), jobWithWait(7200), jobWithWait(-1)}
	in := &Input{Runs: []Run{runOf("gang", jobs...)}}
	c := drawn(t, "tenants", in, Options{})
	hours, wait := c.Panels[0].Bars, c.Panels[1].Bars
	if got := fmt.Sprint(hours.Categories, hours.Layers[0].Values, wait.Layers[0].Values); got != "[team-1 team-0] [16 8] [0 7200]" {
		t.Errorf("tenants, GPU-hours and seconds of waiting: %s", got)
	}
	if lines := drawn(t, "wait-cdf", in, Options{By: "tenant"}).Panels[0].Lines; len(lines) != 2 || lines[0].Name != "team-1" {
		t.Errorf("lines by tenant: %v", lines)
	}
	if c := drawn(t, "backtest", in, Options{}); c.Subtitle != "The log's p95 wait was 3.0m." {
		t.Errorf("subtitle %q", c.Subtitle)
	}
}
