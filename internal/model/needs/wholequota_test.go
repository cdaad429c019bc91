package needs

import (
	"testing"

	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

func TestAQuotaIsTheClusterWithWhatItMayBorrow(t *testing.T) {
	for _, c := range []struct {
		cohort string
		cpu    int64
		want   bool
	}{{"shared", 50, true}, {"", 100, false}, {"shared", 49, false}} {
		half := quota.Queue{Cohort: c.cohort, Nominal: quota.Amounts{topology.GPU: 8, topology.CPU: c.cpu}}
		half.Covers[topology.GPU], half.Covers[topology.CPU] = true, true
		tree := quota.NewTree([]quota.Queue{half, half}, nil)
		if got := QuotaIsCluster(tree, 0, topology.Resources{topology.GPU: 16, topology.CPU: 100, topology.Memory: 1}); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
