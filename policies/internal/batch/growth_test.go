package batch

import (
	"testing"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

func TestScaledAmountsStayWholeAndPositive(t *testing.T) {
	stated := clauses.Limits{topology.GPU: quota.Max(3000), topology.CPU: quota.Max(10000), topology.Pods: quota.Max(0)}
	for factor, want := range map[float64]clauses.Limits{
		1.25: {topology.GPU: quota.Max(4000), topology.CPU: quota.Max(12500), topology.Pods: quota.Max(0)},
		0.1:  {topology.GPU: quota.Max(1000), topology.CPU: quota.Max(1000), topology.Pods: quota.Max(0)},
	} {
		if got := Scaled(stated, factor); got != want {
			t.Errorf("Scaled(%v) = %v, want %v", factor, got, want)
		}
	}
}
